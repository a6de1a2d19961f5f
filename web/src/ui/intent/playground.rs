//! User input from the bar of the playground.

/// A change of the whole cluster, or of what is suggested.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum PlaygroundIntent {
    /// Adds or removes members while the run goes on, until it has this many.
    Members(u64),
    /// Starts again with this value for the setting with this key.
    Setting(&'static str, String),
    /// Changes the latency or the loss, with this command.
    Network(String),
    /// Adds a client that joins the election, and keeps what the user has done.
    AddCandidate,
    /// Starts again for the experiment with this index, and shows its task.
    Try(usize),
    /// Starts again, and performs it.
    ShowMe(usize),
    /// Takes its task off the screen.
    CloseExperiment,
    /// Ends a show, and pauses.
    StopShow,
    /// Presses the system's button with this id.
    Button(&'static str),
    /// Starts again without the injected bug.
    RestoreRule,
    ToggleChaos,
    StartOver,
}
