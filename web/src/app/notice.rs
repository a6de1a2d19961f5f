//! The notice: the one message to the user that is on screen at a time.

use yew::AttrValue;

use super::run::{Run, Trouble};

/// A message to the user.
#[derive(Clone, PartialEq)]
pub(crate) enum Notice {
    /// A link or file failed to open.
    Trouble(Trouble),
    /// An error or a confirmation.
    Text(AttrValue),
    /// The key of an invalid setting, and the error.
    Setting(AttrValue, AttrValue),
    /// The author's note of a run from a link or file.
    Foreign(AttrValue),
    /// Names the runs of a link that this version replays differently.
    Diverged(AttrValue),
}

impl Notice {
    /// The description of a run, or else its title.
    pub(super) fn author_note(run: &Run) -> Option<Self> {
        let note = [&run.saved.about, &run.saved.title].into_iter().find(|it| !it.is_empty())?;
        Some(Self::Foreign(note.clone().into()))
    }

    /// Whether the user's next action dismisses the notice.
    pub(super) const fn is_transient(&self) -> bool {
        matches!(self, Self::Text(_) | Self::Foreign(_))
    }

    /// Whether a timer dismisses the notice.
    pub(super) const fn expires(&self) -> bool {
        matches!(self, Self::Foreign(_))
    }

    /// The text that an open dialog repeats, because it covers the notice.
    pub(super) fn dialog_text(&self) -> Option<AttrValue> {
        match self {
            Self::Text(text) => Some(text.clone()),
            Self::Trouble(error) => Some(error.cause.clone().into()),
            Self::Foreign(_) | Self::Diverged(_) | Self::Setting(..) => None,
        }
    }
}
