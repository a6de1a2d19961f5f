//! The notice: the one message to the user that is on screen at a time.

pub(crate) mod view;

use catalog::links::Form;
use yew::AttrValue;

/// A message to the user.
#[derive(Clone, PartialEq)]
pub(crate) enum Notice {
    /// A link or file failed to open.
    LoadFailed(LoadError),
    /// An error or a confirmation.
    Text(AttrValue),
    /// The key of an invalid setting, and the error.
    InvalidSetting(AttrValue, AttrValue),
    /// The author's note of a run from a link or file.
    AuthorNote(AttrValue),
    /// Names the runs of a link that this version replays differently.
    Diverged(AttrValue),
}

/// Why a link or file failed to open.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct LoadError {
    pub(crate) cause: String,
    pub(crate) form: Form,
}

impl Notice {
    /// Whether the user's next action dismisses the notice.
    pub(crate) const fn is_transient(&self) -> bool {
        matches!(self, Self::Text(_) | Self::AuthorNote(_))
    }

    /// Whether a timer dismisses the notice.
    pub(crate) const fn expires(&self) -> bool {
        matches!(self, Self::AuthorNote(_))
    }

    /// The text that an open dialog repeats, because it covers the notice.
    pub(crate) fn dialog_text(&self) -> Option<AttrValue> {
        match self {
            Self::Text(text) => Some(text.clone()),
            Self::LoadFailed(error) => Some(error.cause.clone().into()),
            Self::AuthorNote(_) | Self::Diverged(_) | Self::InvalidSetting(..) => None,
        }
    }
}
