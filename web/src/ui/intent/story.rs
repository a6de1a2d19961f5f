//! User input in the strip of a whiteboard, and in its whole story.

/// A change of what the story shows. A move is named by its id.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum StoryIntent {
    /// Goes to the end of a move, in whichever ending it is.
    GoTo(u32),
    /// Shows the whole story in place of the whiteboard.
    Open,
    Close,
    /// Gives a move a panel in the figure, or takes it away.
    Toggle(u32),
    Reword(u32, String),
    Retitle(String),
}
