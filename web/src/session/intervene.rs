//! The user's faults and commands, with undo and redo.

use playback::{RunEdit, Simulation};

use super::Session;
use super::comparison::{Intervene, latest_intervention_us};
use crate::ui::effect::{Derived, Effects};

impl Session {
    /// Applies a fault or command, and lets the script go on. The error is a message for the user.
    pub(crate) fn intervene(&mut self, command: &str, fx: &mut Effects) -> Result<(), String> {
        self.intervene_in_both(Simulation::intervene, [command; 2], fx)
    }

    /// Applies a fault or command from the page's controls. All but reads suspend the script.
    pub(crate) fn what_if(&mut self, command: &str, fx: &mut Effects) -> Result<(), String> {
        self.intervene_in_both(Simulation::what_if, [command; 2], fx)
    }

    /// Like [`Self::what_if`], and shows an error as a notice.
    pub(crate) fn inject(&mut self, command: &str, fx: &mut Effects) {
        let result = self.what_if(command, fx);
        fx.report(result);
    }

    /// Applies the fault of a button, such as `crash`, to the selection or else to the leader.
    pub(crate) fn inject_fault(&mut self, verb: &str, fx: &mut Effects) {
        let pane = &self.runs.active;
        let Some(action) = pane.data.actions.iter().find(|action| action.verb == verb) else {
            return fx.notify("This fault does not apply to the selection");
        };
        if let Some(reason) = &action.disabled {
            return fx.notify(reason.clone());
        }
        let command = action.command.clone();
        let comparison = self.runs.comparison.as_ref().filter(|_| pane.selection.is_none());
        let mirrored = comparison.and_then(|it| it.equivalent_command(verb));
        let commands = [command.as_str(), mirrored.as_deref().unwrap_or(&command)];
        let result = self.intervene_in_both(Simulation::what_if, commands, fx);
        fx.report(result);
    }

    /// Applies `command` to the active run, and `mirrored` to the other run of a comparison.
    fn intervene_in_both(
        &mut self,
        intervene: Intervene,
        [command, mirrored]: [&str; 2],
        fx: &mut Effects,
    ) -> Result<(), String> {
        self.player.pending_seek = None;
        let (is_mirrored, had_baseline) = (self.runs.is_mirrored(), self.activate_changed_run(fx));
        intervene(&mut self.runs.active.run.simulation, command)
            .map_err(|error| error.to_string())?;
        if had_baseline {
            self.renew_baseline(fx);
        } else if is_mirrored {
            let is_mirrored = !catalog::names_message(command);
            self.sync_fully(fx);
            if let Some(comparison) = self.runs.comparison.as_mut().filter(|_| is_mirrored) {
                fx.report(comparison.mirror_command(intervene, mirrored, command));
            }
        }
        self.after_change(fx);
        Ok(())
    }

    /// Undoes, redoes, heals all faults, or switches to another branch.
    pub(crate) fn change(&mut self, change: RunEdit, fx: &mut Effects) {
        let (is_mirrored, had_baseline) = (self.runs.is_mirrored(), self.activate_changed_run(fx));
        let latest_us = latest_intervention_us(&mut self.runs.active);
        if let Err(error) = self.runs.active.run.simulation.change(change) {
            return fx.notify(error.to_string());
        }
        if had_baseline {
            self.renew_baseline(fx);
        }
        if let Some(comparison) = self.runs.comparison.as_mut().filter(|_| is_mirrored) {
            comparison.mirror_change(change, latest_us);
        }
        self.after_change(fx);
    }

    pub(crate) fn record_change(&mut self) {
        self.first_change.get_or_insert(self.runs.active.pause_points_passed());
    }

    fn after_change(&mut self, fx: &mut Effects) {
        self.record_change();
        self.plan_consequences();
        let was_playing_to_pause_point = self.player.cancel_play_to_pause_point();
        let (active, other) = self.runs.simulations();
        self.player.narrate_change(active, other);
        self.refresh(fx);
        fx.invalidate(Derived::AltText);
        fx.invalidate(Derived::SavedRun);
        if was_playing_to_pause_point {
            // The change may have moved or removed the next pause point.
            self.play_towards_pause_point(fx);
        }
    }
}
