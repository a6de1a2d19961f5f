//! What-if mode in the open runs: their stops, the comparison with the *baseline* (the same run
//! without the user's interventions), and the return to the script.

use playback::{OpensAt, RunEdit};
use run_format::SavedRun;
use view_model::ActionStatus;

use super::Session;
use super::open_runs::OpenRuns;
use crate::pane::Pane;
use crate::ui::effect::{Derived, Effects};
use crate::ui::intent::{Action, action_info};

impl OpenRuns {
    /// In a comparison of a run with its baseline, the run that has the interventions.
    pub(crate) fn changed_run(&self) -> Option<&Pane> {
        let (active, other) = (&self.active, self.other()?);
        let mut orders = [(active, other), (other, active)].into_iter();
        orders.find(|(a, b)| a.run.simulation.has_baseline(&b.run.simulation)).map(|(pane, _)| pane)
    }

    /// Whether the user's faults and commands apply to both runs. A baseline never gets them.
    pub(crate) fn is_mirrored(&self) -> bool {
        self.mirrors_interventions && self.changed_run().is_none()
    }
}

impl Session {
    /// Lets playback pause at the consequences of the interventions in either run.
    pub(super) fn plan_consequences(&mut self) {
        let (active, mut other) = self.runs.simulations();
        active.plan_consequences();
        if let Some(other) = &mut other {
            other.plan_consequences();
            other.share_stops(None);
        }
        active.share_stops(other.as_deref());
    }

    /// Whether the script has a pause point that only a return to it can reach.
    pub(crate) fn has_suspended_pause_point(&self) -> bool {
        let script = &self.runs.active.data.frame.script;
        script.iter().any(|action| action.pause_point && action.state == ActionStatus::Suspended)
    }

    /// Says how to go on after the outcome.
    pub(super) fn notify_of_end(fx: &mut Effects) {
        let [back, compare] = [Action::BackToScript, Action::CompareWithBaseline]
            .map(|action| action_info(action).keys[0].label());
        fx.notify(format!(
            "That was the outcome. {back} returns to the script, and {compare} compares"
        ));
    }

    /// Shows the baseline beside the run, or removes it.
    pub(crate) fn toggle_baseline(&mut self, fx: &mut Effects) {
        if self.activate_changed_run(fx) {
            return self.remove_baseline(fx);
        }
        let Some(baseline) = self.runs.active.run.simulation.baseline() else {
            return fx.notify(
                "Inject a fault into a scenario first, to compare with the run without it",
            );
        };
        let displaced = self.runs.other().map(|it| it.run.simulation.save(OpensAt::Start));
        self.open_baseline(baseline, displaced, fx);
    }

    /// Makes the run beside the baseline the active one. Returns whether there is a baseline.
    pub(super) fn activate_changed_run(&mut self, fx: &mut Effects) -> bool {
        let slot = self.runs.changed_run().map(|pane| pane.slot);
        slot.inspect(|slot| _ = self.activate(*slot, fx)).is_some()
    }

    /// After an edit of the active run, replaces its baseline, or removes it if none is left.
    pub(super) fn renew_baseline(&mut self, fx: &mut Effects) {
        self.plan_consequences();
        match self.runs.active.run.simulation.baseline() {
            Some(_) if self.runs.changed_run().is_some() => {}
            Some(baseline) => {
                let displaced = self.runs.comparison.as_mut().and_then(|it| it.displaced.take());
                self.open_baseline(baseline, displaced, fx);
            }
            None => self.remove_baseline(fx),
        }
    }

    fn open_baseline(&mut self, baseline: SavedRun, displaced: Option<SavedRun>, fx: &mut Effects) {
        let result = self.compare_with(baseline, fx);
        if let (Some(()), Some(comparison)) = (fx.report(result), &mut self.runs.comparison) {
            comparison.displaced = displaced;
        }
    }

    /// Removes the baseline, and reopens the run that it displaced.
    fn remove_baseline(&mut self, fx: &mut Effects) {
        match self.runs.comparison.as_mut().and_then(|it| it.displaced.take()) {
            Some(saved) => {
                let result = self.compare_with(saved, fx);
                fx.report(result);
            }
            None => self.end_comparison(fx),
        }
        self.refresh(fx);
    }

    /// Undoes the user's changes in both runs, and pauses where they began. Those that came with a
    /// link or a file stay, unless they have suspended the script.
    pub(crate) fn return_to_script(&mut self, fx: &mut Effects) {
        if self.leave_replay(fx) || self.activate_changed_run(fx) {
            self.remove_baseline(fx);
        }
        for pane in self.runs.iter_mut() {
            pane.run.simulation.return_to_script();
            if pane.run.saved.interventions.is_empty() {
                while pane.run.simulation.change(RunEdit::Undo).is_ok() {}
            }
        }
        self.player.reset(self.at_us());
        self.pause(fx);
        self.refresh_frames();
        fx.invalidate(Derived::SavedRun);
    }
}
