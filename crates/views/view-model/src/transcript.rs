//! What the consoles of a run printed.

use serde::Serialize;

/// Text that a command printed in one step. A command that keeps running, such as a watch, prints
/// several times.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ConsoleOutput {
    /// The node whose console it is: `c1`.
    pub node: String,
    /// The command: `get greeting`.
    pub command: String,
    /// The lines, without a final line break.
    pub output: String,
}

/// The output of all consoles, oldest first.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Transcript {
    /// At most [`Self::OUTPUTS_MAX`] outputs, each with its time in microseconds.
    pub outputs: Vec<(u64, ConsoleOutput)>,
    /// Whether later outputs are left out.
    pub is_truncated: bool,
}

impl Transcript {
    /// The most outputs that a run keeps. A trace has all of them.
    pub const OUTPUTS_MAX: usize = 1_000;
}
