//! User input about the page around the run.

/// An action that needs the browser, or changes a preference.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum PageAction {
    WaitAtStops,
    Menu,
    System,
    OpenFile,
    Theme,
    FullScreen,
    Escape,
    Present,
    StartPresenting,
    Blank,
    Speaker,
    Print,
}

/// Whether shortcuts of a single character are enabled.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SingleKeys {
    On,
    /// Shortcuts with Ctrl, the arrows, Space and Escape still work.
    Off,
}

/// What the arrow keys move between in a run with stops.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Arrows {
    Stops,
    Events,
}
