//! A task of the script: a stop at which the reader has to act.

/// The task that the run has reached last.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Task {
    /// The index in the script of the action that sets it.
    pub action: usize,
    /// The index of the next stop, which only a solution reaches.
    pub goal: usize,
    /// The time by which it has to be solved, in microseconds.
    pub deadline_us: u64,
    /// Its state at the playhead.
    pub state: TaskState,
}

/// Whether a task has been solved.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TaskState {
    /// There is time left.
    Open,
    /// The playhead is at the goal.
    Solved,
    /// The deadline has passed.
    Failed,
}
