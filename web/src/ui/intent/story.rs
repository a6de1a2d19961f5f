//! User input in the strip of a whiteboard, and in its whole story.

use super::{Image, Intent, WhiteboardIntent};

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

/// Where a story is to go.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum StoryExport {
    Link,
    Image(Image),
    /// The user's talk, as one slide.
    Talk,
}

impl From<StoryIntent> for Intent {
    fn from(intent: StoryIntent) -> Self {
        Self::Whiteboard(WhiteboardIntent::Story(intent))
    }
}
