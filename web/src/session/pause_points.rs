//! Playback up to the next stop. `workspace::paging` decides when that is what a press does.

use playback::{NextPausePoint, Seek};

use super::Session;
use super::player::Mode;
use crate::ui::effect::Effects;

const UNREACHABLE: &str = "The next stop is not reached before the scenario ends, so the run keeps playing. \
    Undo your changes or restart to reach it.";

impl Session {
    /// Plays to the next stop, or jumps there if the run is playing.
    pub(crate) fn next_stop(&mut self, fx: &mut Effects) {
        if self.player.is_debouncing(&self.runs.active.data.frame) {
            return;
        }
        if self.player.mode == Mode::ToOutcome {
            self.skip_consequences();
        }
        if !self.is_stop_ahead() {
            self.is_next_stop_unreachable = true;
            self.play();
            fx.notify(UNREACHABLE);
        } else if self.player.is_playing() {
            self.seek(Seek::NextPausePoint, fx);
            self.player.arrived_ms = (self.player.clock)();
        } else {
            self.play();
            self.player.mode = Mode::ToPausePoint;
        }
    }

    /// Plays to the next stop, or without a limit if there is none.
    pub(crate) fn play_towards_stop(&mut self) {
        self.play();
        if self.is_stop_ahead() {
            self.player.mode = Mode::ToPausePoint;
        }
    }

    fn is_stop_ahead(&self) -> bool {
        let next = self.runs.active.find_next_pause_point();
        matches!(next, NextPausePoint::At(_) | NextPausePoint::BeyondLimit)
    }
}
