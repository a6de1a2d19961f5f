//! Replays recordings of real servers on a simulated system, and lists the differences
//! (`docs/reference/recording.md`).

mod session;
mod terminal;

use std::fmt;

pub use session::Session;
pub use terminal::{Comparison, Recorded, Terminal, in_terminal};

/// Replays the text of a recording.
pub type ReplayFn = fn(&str) -> Result<Replayed, BadRecording>;

/// The result of a replay.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Replayed {
    /// How many steps were played, including set-up.
    pub steps: u64,
    /// How many of them have a result or events to compare.
    pub compared: u64,
    /// The differences, in the order of the file.
    pub differences: Vec<Difference>,
    /// The lines that record a known bug of the real server, which is not simulated, with the bug.
    pub upstream_bugs: Vec<(u64, &'static str)>,
}

/// A step whose outcome differs from the recording.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Difference {
    /// The line of the file, counted from 1.
    pub line: u64,
    /// The command: `create /a`.
    pub command: String,
    /// The part that differs: `result` or `events`.
    pub what: &'static str,
    /// The simulated outcome.
    pub is: String,
    /// The recorded outcome.
    pub was: String,
}

/// An error in a recording.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BadRecording {
    /// The line, counted from 1.
    pub line: u64,
    /// Why it cannot be played.
    pub why: String,
}

impl fmt::Display for Difference {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { line, command, what, is, was } = self;
        write!(f, "line {line}: {command}: {what} {is}, recorded {was}")
    }
}

impl fmt::Display for BadRecording {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}: {}", self.line, self.why)
    }
}
