//! Holds back the actions that move between stops while those of what-if mode are being
//! planned. What such an action does depends on where the next stop is, or whether there is one.

use crate::session::open_runs::OpenRuns;
use crate::ui::intent::{Action, Intent, PlaybackAction};

/// The actions that wait for the plan, in order.
#[derive(Default)]
pub(super) struct HeldActions(Vec<Action>);

impl HeldActions {
    /// Returns the intent if it can be handled now, and otherwise keeps it.
    pub(super) fn admit(&mut self, intent: Intent, runs: &OpenRuns) -> Option<Intent> {
        if let Intent::Do(
            action @ Action::Playback(PlaybackAction::NextStop | PlaybackAction::PreviousStop),
        ) = intent
            && runs.is_planning()
        {
            self.0.push(action);
            return None;
        }
        // The user has turned to something else, which a late jump would only disturb.
        self.0.clear();
        Some(intent)
    }

    pub(super) const fn is_waiting(&self) -> bool {
        !self.0.is_empty()
    }

    /// Returns the actions, once the plan is complete.
    pub(super) fn release(&mut self, runs: &OpenRuns) -> Vec<Action> {
        if runs.is_planning() { Vec::new() } else { std::mem::take(&mut self.0) }
    }
}
