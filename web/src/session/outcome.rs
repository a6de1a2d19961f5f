//! Playback that passes the stops of what-if mode, and pauses only at the outcome.

use playback::Seek;
use view_model::WhatIf;

use super::Session;
use super::player::Mode;
use crate::ui::effect::Effects;

impl Session {
    /// Plays a run that was just opened at an intervention, and pauses at the outcome.
    pub(crate) fn play_to_outcome(&mut self, fx: &mut Effects) {
        self.finish_seek(fx);
        self.player.mode = Mode::ToOutcome;
        let (active, other) = self.runs.simulations();
        self.player.narrate_change(active, other);
        self.refresh(fx);
    }

    /// Lets a run that plays without an author's stops go on after a fault, up to its outcome.
    pub(super) fn pass_stops_in_free_play(&mut self) {
        let stops = self.runs.stops();
        let is_free = stops.what_if().is_some() && !stops.has_scripted_stops();
        let may_pause = self.player.pause_preference != Some(false);
        if is_free && may_pause && self.player.mode == Mode::Playing {
            self.player.mode = Mode::ToOutcome;
        }
    }

    /// Whether the run is playing to an outcome that it has yet to reach.
    pub(super) fn is_outcome_ahead(&self) -> bool {
        self.player.mode == Mode::ToOutcome
            && self.runs.stops().what_if().is_some_and(|it| !it.is_finished())
    }

    /// Jumps over the stops before the outcome, so that it is the next one.
    pub(super) fn skip_consequences(&mut self) {
        let pane = &mut self.runs.active;
        let Some(WhatIf { reached, count: Some(count), .. }) = pane.data.frame.what_if else {
            return;
        };
        for _ in reached + 1..count {
            pane.run.simulation.seek(Seek::NextStop, u32::MAX);
        }
    }
}
