//! The user's faults and commands, with undo and redo.

use playback::RunEdit;
use view_model::Selection;

use super::comparison::latest_intervention_us;
use super::intervention::Intervention;
use super::{Departure, Session};
use crate::pane::Pane;
use crate::ui::effect::{Derived, Effects};

impl Session {
    /// Applies a fault or command. The error is a message for the user.
    pub(crate) fn intervene(
        &mut self,
        intervention: &Intervention,
        fx: &mut Effects,
    ) -> Result<(), String> {
        self.player.pending_seek = None;
        let is_mirrored = self.runs.is_mirrored();
        let had_baseline = self.activate_changed_run(fx);
        intervention.apply(&mut self.runs.active.run)?;
        // An earlier change no longer counts if the script went on after it, or if this replaces it.
        let (at_us, followed_script) =
            (self.at_us(), self.runs.active.data.frame.what_if.is_none());
        self.first_change.take_if(|left| followed_script || at_us < left.at_us);
        self.record_change();
        if had_baseline {
            self.renew_baseline(fx);
        } else if is_mirrored {
            self.sync_fully(fx);
            if let Some(comparison) = &mut self.runs.comparison {
                fx.report(intervention.mirror(&mut comparison.other.run));
            }
        }
        self.after_change(fx);
        Ok(())
    }

    /// Applies a command from the page's controls, and shows an error as a notice.
    pub(crate) fn inject(&mut self, command: &str, fx: &mut Effects) {
        let result = self.intervene(&Intervention::what_if(command), fx);
        fx.report(result);
    }

    /// Applies the common fault with this verb to the selection, and shows an error as a notice.
    pub(crate) fn inject_verb(&mut self, verb: &str, fx: &mut Effects) {
        let intervention = Intervention::of_button(verb, &self.runs);
        let result = intervention.and_then(|intervention| self.intervene(&intervention, fx));
        fx.report(result);
    }

    /// Makes one step of Undo of all the commands that a press needs.
    pub(crate) fn as_one_change(&mut self, inject: impl FnOnce(&mut Self)) {
        let made = |pane: &mut Pane| (pane.slot, pane.run.simulation.interventions_made());
        let before: Vec<_> = self.runs.iter_mut().map(made).collect();
        inject(self);
        for (slot, first) in before {
            if let Some(pane) = self.runs.get_mut(slot) {
                pane.run.simulation.group_interventions(first);
            }
        }
    }

    /// Undoes, redoes, heals all faults, or switches to another branch.
    pub(crate) fn change(&mut self, change: RunEdit, fx: &mut Effects) {
        let (is_mirrored, had_baseline) = (self.runs.is_mirrored(), self.activate_changed_run(fx));
        let latest_us = latest_intervention_us(&mut self.runs.active);
        if let Err(error) = self.runs.active.run.simulation.change(change) {
            return fx.notify(error.to_string());
        }
        self.record_change();
        if had_baseline {
            self.renew_baseline(fx);
        }
        if let Some(comparison) = self.runs.comparison.as_mut().filter(|_| is_mirrored) {
            comparison.mirror_change(change, latest_us);
        }
        if change == RunEdit::Undo {
            self.remove_added_clients(fx);
        }
        self.after_change(fx);
        // The moves that have come back wait for the user, as they did before they were replaced.
        let simulation = &self.runs.active.run.simulation;
        let has_later =
            simulation.interventions_made() < simulation.timeline().intervention_count();
        if change == RunEdit::Undo && has_later && simulation.is_on_whiteboard() {
            self.pause(fx);
        }
    }

    /// Notes where the script is left, if this is the first change. The frame is still that of before.
    pub(crate) fn record_change(&mut self) {
        let stops = self.runs.stops();
        self.first_change.get_or_insert(Departure {
            stop: stops.progress().reached,
            scripted_stop: stops.scripted_stops_passed(),
            at_us: stops.run().simulation.position().at_us,
        });
    }

    fn after_change(&mut self, fx: &mut Effects) {
        self.is_next_stop_unreachable = false;
        if self.is_free() {
            self.runs
                .active
                .selection
                .take_if(|selection| matches!(selection, Selection::Packet(_)));
        }
        self.go_on_if_free();
        // A move is made to be seen, even in a run that the user has paused.
        if self.runs.active.run.simulation.is_on_whiteboard() {
            self.play();
        }
        self.runs.plan_consequences(self.player.clock);
        let was_playing_to_stop = self.player.cancel_play_to_stop();
        let (active, other) = self.runs.simulations();
        self.player.narrate_change(active, other);
        self.refresh(fx);
        fx.invalidate(Derived::AltText);
        fx.invalidate(Derived::SavedRun);
        if was_playing_to_stop {
            // The change may have moved or removed the next stop.
            self.play_towards_stop();
        }
        self.pass_stops_in_free_play();
    }
}
