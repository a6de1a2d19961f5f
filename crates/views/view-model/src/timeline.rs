//! The timeline of a run: its epochs, marked events and branches.

use scene::Tone;

/// The timeline of a whole run.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Timeline {
    /// Its end, in microseconds.
    pub tip_us: u64,
    /// The terms or epochs, in order of time.
    pub bands: Vec<Band>,
    /// The marked events, in order of time.
    pub marks: Vec<Mark>,
    /// Other branches of the run.
    pub branches: Vec<Branch>,
}

/// The interval of one term or epoch.
#[derive(Clone, Debug, PartialEq)]
pub struct Band {
    /// Its start, in microseconds.
    pub from_us: u64,
    /// Its end, in microseconds.
    pub to_us: u64,
    /// The number of its epoch; 0 before the first one.
    pub epoch: u64,
    /// Its colour.
    pub tone: Tone,
    /// Its name: `term 3`.
    pub label: String,
    /// Its name where space is short: `3`.
    pub short_label: String,
}

/// An event on the timeline.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mark {
    /// When, in microseconds.
    pub at_us: u64,
    /// The number of its step.
    pub step: u64,
    /// Its kind.
    pub kind: MarkKind,
}

/// Kinds of marks, the more important first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum MarkKind {
    /// An invariant was violated.
    Violation,
    /// A fault was injected.
    Fault,
    /// A fault was healed.
    Healed,
    /// A role changed.
    Role,
    /// A node, usually a client, received a command.
    Request,
    /// Something was committed.
    Commit,
    /// A client received a response.
    Response,
}

/// Another branch of the run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Branch {
    /// Its number, by which playback switches to it.
    pub number: u32,
    /// The time at which it forks from the current branch, in microseconds.
    pub from_us: u64,
    /// How far it was played, in microseconds.
    pub to_us: u64,
    /// How it differs: `without crash s1`.
    pub label: String,
}
