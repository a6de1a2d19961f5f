//! A line of the program that a run carries, and what happened there.

/// A line of a user's program.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SourceLine {
    /// The name of its file: `node.js`.
    pub file: String,
    /// Its number, from 1.
    pub line: u32,
    /// What happened there.
    pub kind: SourceKind,
    /// The same in a few words: `sends RequestVote`, or the message of a failure.
    pub label: String,
}

/// What happened at a [`SourceLine`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SourceKind {
    /// It sent a message.
    Sent,
    /// The code failed, and its node stopped.
    Failed,
    /// The code has a syntax error, so its node could not start.
    Syntax,
}

impl SourceKind {
    /// Whether the line has stopped its node.
    pub const fn is_failure(self) -> bool {
        matches!(self, Self::Failed | Self::Syntax)
    }
}
