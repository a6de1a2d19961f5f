//! User input that changes the run.

/// A common fault for the selected node, or a way to take faults back.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum FaultAction {
    Crash,
    Isolate,
    MoveNode,
    Slow,
    PauseNode,
    JumpClock,
    HealAll,
    Undo,
    Redo,
}

/// A fault or command with its arguments.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum FaultIntent {
    /// Applies a fault or command. An error is shown as a notice.
    Intervene(String),
    /// Sends a typed command to a client. An error is shown beside the input field.
    SendCommand(String),
    /// The same for the command of a verb, with the text of its field.
    Verb { command: String, text: String },
    /// Partitions the nodes with these names from the rest.
    Partition(Vec<String>),
    /// Applies one command to the active run, and another to the run that mirrors it.
    InBothRuns(String, String),
    /// Adds a client to the run, and makes it a candidate of the election or lock.
    AddCandidate,
}
