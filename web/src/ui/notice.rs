//! The notice: the one message to the user that is on screen at a time.

pub(crate) mod view;

use run_format::{SavedRun, file};
use system_api::Scenario;
use yew::AttrValue;

use crate::pane::run::{LoadError, Run};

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

impl Notice {
    /// The description of a run, or else its title. The description of a built-in scenario states
    /// its outcome, so it is left out if the run asks a question.
    pub(crate) fn author_note(run: &Run) -> Option<Self> {
        let SavedRun { about, title, script, .. } = &*run.saved;
        let is_built_in = |it: &Scenario| {
            it.toml.contains(about) && file::read(it.toml).is_ok_and(|it| it.about == *about)
        };
        let gives_answer = script.iter().any(|action| !action.question.is_empty())
            && run.system.scenarios.iter().any(is_built_in);
        let note = if about.is_empty() || gives_answer { title } else { about };
        (!note.is_empty()).then(|| Self::AuthorNote(note.clone().into()))
    }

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
            Self::LoadFailed(error) => Some(error.cause.to_string().into()),
            Self::AuthorNote(_) | Self::Diverged(_) | Self::InvalidSetting(..) => None,
        }
    }
}
