//! Shows the *baseline* (the same run without the last intervention) or a replay without a cause
//! beside the active run, and returns to the script.

use playback::{OpensAt, RunEdit};
use run_format::SavedRun;

use super::Session;
use super::comparison::Comparison;
use crate::ui::effect::{Derived, Effects};

impl Session {
    /// Shows the baseline beside the run, or removes it.
    pub(crate) fn toggle_baseline(&mut self, fx: &mut Effects) {
        if self.activate_changed_run(fx) {
            return self.remove_baseline(fx);
        }
        let Some(baseline) = self.runs.active.run.simulation.consequences().baseline() else {
            return fx.notify(
                "Inject a fault into a scenario first, to compare with the run without it",
            );
        };
        let displaced = self.runs.other().map(|it| it.run.simulation.save(OpensAt::Start));
        self.displace(baseline, displaced, fx);
    }

    /// Makes the run beside the baseline the active one. Returns whether there is a baseline.
    pub(super) fn activate_changed_run(&mut self, fx: &mut Effects) -> bool {
        let slot = self.runs.changed_run().map(|pane| pane.slot);
        slot.inspect(|slot| _ = self.activate(*slot, fx)).is_some()
    }

    /// After an edit of the active run, replaces its baseline, or removes it if none is left.
    pub(super) fn renew_baseline(&mut self, fx: &mut Effects) {
        self.runs.plan_consequences(self.player.clock);
        match self.runs.active.run.simulation.consequences().baseline() {
            Some(_) if self.runs.changed_run().is_some() => {}
            Some(baseline) => {
                let displaced = self.runs.take_displaced();
                self.displace(baseline, displaced, fx);
            }
            None => self.remove_baseline(fx),
        }
    }

    /// Opens a replay without a cause beside the active run. Returns whether it opened.
    pub(crate) fn compare_with_replay(&mut self, saved: SavedRun, fx: &mut Effects) -> bool {
        let displaced = self.runs.own_second_run();
        let Some(comparison) = self.displace(saved, displaced, fx) else { return false };
        comparison.replay = Some(comparison.other.slot);
        true
    }

    /// Opens a baseline or a replay in the place of `displaced`, which returns when it closes.
    fn displace(
        &mut self,
        mut saved: SavedRun,
        displaced: Option<SavedRun>,
        fx: &mut Effects,
    ) -> Option<&mut Comparison> {
        // The nodes may have been renamed since it was planned.
        saved.names.clone_from(self.runs.active.run.simulation.names());
        catalog::drop_unused_names(&mut saved);
        let result = self.compare_with(saved, fx);
        fx.report(result)?;
        let comparison = self.runs.comparison.as_mut()?;
        comparison.displaced = displaced;
        Some(comparison)
    }

    /// Removes the baseline, and reopens the run that it displaced.
    fn remove_baseline(&mut self, fx: &mut Effects) {
        match self.runs.take_displaced() {
            Some(saved) => {
                let result = self.compare_with(saved, fx);
                fx.report(result);
            }
            None => self.end_comparison(fx),
        }
        self.refresh(fx);
    }

    /// Makes the open runs wait at their stops. A fault is then the audience's, which no later
    /// caption has foreseen, so it suspends those of the talk's own author too.
    pub(crate) fn play_as_slide(&mut self) {
        self.player.waits_at_stops = true;
        for pane in self.runs.iter_mut() {
            pane.run.simulation.added_stops_mut().clear();
        }
    }

    /// Undoes the user's changes in both runs, and pauses where they began. Those that came with a
    /// link or a file stay, unless they have suspended the script.
    pub(crate) fn return_to_script(&mut self, fx: &mut Effects) {
        if let Some(slot) = self.runs.original_slot() {
            self.activate(slot, fx);
            self.remove_baseline(fx);
        }
        for pane in self.runs.iter_mut() {
            pane.run.simulation.return_to_script();
            if pane.run.saved.interventions.is_empty() {
                while pane.run.simulation.change(RunEdit::Undo).is_ok() {}
            }
        }
        self.remove_added_clients(fx);
        self.player.reset(self.at_us());
        self.pause(fx);
        self.refresh_frames();
        fx.invalidate(Derived::SavedRun);
    }
}
