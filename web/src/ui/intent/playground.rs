//! User input from the row of the playground.

/// A change of the whole cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum PlaygroundIntent {
    /// Adds or removes members while the run goes on, until it has this many.
    Members(u64),
    /// Starts again with this value for the setting with this key.
    Setting(&'static str, String),
    ToggleChaos,
    StartOver,
}
