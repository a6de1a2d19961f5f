//! Replays recordings of real servers on a simulated system, and lists the differences
//! (`crates/systems/RECORDINGS.md`).

mod session;
mod terminal;

use std::fmt;

pub use session::Session;
pub use terminal::{Comparison, RecordedCommand, Terminal, replay_in_terminal};

/// Replays the text of a recording.
pub type ReplayFn = fn(&str) -> Result<ReplayReport, RecordingError>;

/// The result of a replay.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ReplayReport {
    /// How many steps were played, including set-up.
    pub steps: u64,
    /// How many of them have a result or events to compare.
    pub compared: u64,
    /// The differences, in the order of the file.
    pub differences: Vec<Mismatch>,
    /// The lines that record a known bug of the real server, which is not simulated, with the bug.
    pub upstream_bugs: Vec<(u64, &'static str)>,
}

/// A step whose outcome differs from the recording.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mismatch {
    /// The line of the file, counted from 1.
    pub line: u64,
    /// The command: `create /a`.
    pub command: String,
    /// The part that differs: `result` or `events`.
    pub part: &'static str,
    /// The simulated outcome.
    pub simulated: String,
    /// The recorded outcome.
    pub recorded: String,
}

/// An error in a recording.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("line {line}: {reason}")]
pub struct RecordingError {
    /// The line, counted from 1.
    pub line: u64,
    /// Why it cannot be played.
    pub reason: String,
}

impl fmt::Display for Mismatch {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { line, command, part, simulated, recorded } = self;
        write!(f, "line {line}: {command}: {part} {simulated}, recorded {recorded}")
    }
}
