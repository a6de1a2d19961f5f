//! The user's faults and commands, with undo and redo.

use playback::RunEdit;

use super::Session;
use crate::app::comparison::latest_intervention_us;
use crate::app::effect::{Derived, Effects};

impl Session {
    /// Applies a fault or command. The error is a message for the user.
    pub(crate) fn intervene(&mut self, command: &str, fx: &mut Effects) -> Result<(), String> {
        self.intervene_in_both(command, command, fx)
    }

    /// Applies a fault or command, and shows an error as a notice.
    pub(crate) fn inject(&mut self, command: &str, fx: &mut Effects) {
        let result = self.intervene(command, fx);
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
        let result = self.intervene_in_both(&command, mirrored.as_ref().unwrap_or(&command), fx);
        fx.report(result);
    }

    /// Applies `command` to the active run, and `mirrored` to the other run of a comparison.
    fn intervene_in_both(
        &mut self,
        command: &str,
        mirrored: &str,
        fx: &mut Effects,
    ) -> Result<(), String> {
        self.player.pending_seek = None;
        self.runs.active.run.simulation.intervene(command).map_err(|error| error.to_string())?;
        if self.runs.mirrors_interventions {
            let is_mirrored = !catalog::names_message(command);
            self.sync_fully(fx);
            if let Some(comparison) = self.runs.comparison.as_mut().filter(|_| is_mirrored) {
                fx.report(comparison.mirror_command(mirrored, command));
            }
        }
        self.after_change(fx);
        Ok(())
    }

    /// Undoes, redoes, heals all faults, or switches to another branch.
    pub(crate) fn change(&mut self, change: RunEdit, fx: &mut Effects) {
        let latest_us = latest_intervention_us(&mut self.runs.active);
        if let Err(error) = self.runs.active.run.simulation.change(change) {
            return fx.notify(error.to_string());
        }
        let is_mirrored = self.runs.mirrors_interventions;
        if let Some(comparison) = self.runs.comparison.as_mut().filter(|_| is_mirrored) {
            comparison.mirror_change(change, latest_us);
        }
        self.after_change(fx);
    }

    /// Undoes all interventions, and pauses at the time of the first.
    pub(crate) fn undo_all(&mut self, fx: &mut Effects) {
        while self.runs.active.run.simulation.change(RunEdit::Undo).is_ok() {}
        self.player.reset(self.at_us());
        self.pause(fx);
        self.refresh_frames();
        fx.invalidate(Derived::SavedRun);
    }

    pub(crate) fn record_change(&mut self) {
        self.first_change.get_or_insert(self.runs.active.pause_points_passed());
    }

    fn after_change(&mut self, fx: &mut Effects) {
        self.record_change();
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
