//! The actions without parameters, which a key or a button can name.

use super::comparison::ComparisonAction;
use super::dialog::{DialogAction, ExportAction, ToolAction};
use super::fault::FaultAction;
use super::learn::LearnAction;
use super::page::PageAction;
use super::playback::{PlaybackAction, QuestionAction};
use super::run::RunAction;
use super::view::ViewAction;

macro_rules! actions {
    ($($feature:ident($own:ident),)*) => {
        /// An action of any feature. [`action_info`](super::action_info) describes each.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub(crate) enum Action {
            $($feature($own),)*
        }

        $(impl From<$own> for Action {
            fn from(action: $own) -> Self {
                Self::$feature(action)
            }
        })*
    };
}

actions! {
    Playback(PlaybackAction),
    Question(QuestionAction),
    Fault(FaultAction),
    Comparison(ComparisonAction),
    View(ViewAction),
    Run(RunAction),
    Dialog(DialogAction),
    Export(ExportAction),
    Tool(ToolAction),
    Page(PageAction),
    Learn(LearnAction),
}

impl Action {
    /// Whether it leaves the run as it is: it moves the playhead, or shows or hides something.
    pub(super) const fn only_shows(self) -> bool {
        match self {
            Self::Playback(_)
            | Self::View(_)
            | Self::Export(_)
            | Self::Page(_)
            | Self::Learn(_) => true,
            Self::Fault(_) | Self::Run(_) | Self::Question(_) => false,
            Self::Dialog(action) => !matches!(action, DialogAction::NewTalk),
            Self::Comparison(action) => !matches!(action, ComparisonAction::EndComparison),
            Self::Tool(action) => matches!(action, ToolAction::Editor),
        }
    }
}
