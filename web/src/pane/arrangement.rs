//! The views that the script of a run chooses.

use run_format::{Arrangement, Trigger};
use view_model::ActionStatus;

use super::Pane;

impl Pane {
    /// The arrangements that the script has chosen so far. One at time 0 applies from the start.
    pub(crate) fn scripted_arrangements(&self) -> impl Iterator<Item = Arrangement> {
        let script = self.run.saved.script.iter().zip(&self.data.frame.script);
        let done = script.filter(|(action, status)| {
            matches!(status.state, ActionStatus::Done(_)) || action.trigger == Trigger::At(0)
        });
        done.filter_map(|(action, _)| action.view())
    }
}
