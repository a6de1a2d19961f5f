//! User input that moves the playhead.

use playback::TargetEvent;

/// An action that only plays or steps the run. It needs no download.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum PlaybackAction {
    PlayPause,
    StepForward,
    StepBack,
    NextKeyEvent,
    PreviousKeyEvent,
    GoToStart,
    GoToEnd,
    NextStop,
    PreviousStop,
}

/// An input that names a moment, a speed or a branch.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum PlaybackIntent {
    /// Seeks to a time in microseconds.
    Seek(u64),
    /// The same, and plays on from there.
    PlayFrom(u64),
    /// Seeks to just after a step.
    AfterStep(u64),
    /// Plays until an event happens.
    PlayUntil(TargetEvent),
    /// Chooses a speed by its index.
    Speed(usize),
    /// Switches to another branch of the run.
    Branch(u32),
}

/// An action at a question or in a task.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum QuestionAction {
    ShowAnswer,
    CheckTask,
    RetryTask,
}
