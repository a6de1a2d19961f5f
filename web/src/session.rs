//! The open runs on one playback clock.
//!
//! [`OpenRuns`] has the one or two panes, and the [`Player`] has the clock. [`Session`] keeps the two
//! in step: each of its operations changes the runs or the playhead, and then adapts the other.
//! This file replaces runs; the submodules play, change and compare them.

mod candidates;
mod compare;
pub(crate) mod comparison;
mod first_caption;
mod input;
mod intervene;
pub(crate) mod intervention;
pub(crate) mod open_runs;
mod outcome;
mod planning;
mod play;
pub(crate) mod player;
mod rerun;
mod saved;
mod scenario;
pub(crate) mod stops;
#[cfg(test)]
mod tests;
mod variant;
mod what_if;

use playback::{OpensAt, Seek};
use run_format::SavedRun;

use self::open_runs::OpenRuns;
use self::player::{Mode, Player};
pub(crate) use self::rerun::{CodeError, OnFailure};
use crate::pane::Pane;
use crate::pane::run::Run;
use crate::ui::effect::{Derived, Effect, Effects};

/// The open runs and their player.
pub(crate) struct Session {
    pub(crate) runs: OpenRuns,
    pub(crate) player: Player,
    /// Where the user first changed the run.
    pub(crate) first_change: Option<Departure>,
    /// Whether the run has turned out not to reach its next stop, so that a talk can go on without it.
    pub(crate) is_next_stop_unreachable: bool,
    /// When the panels were last refreshed, on the player's clock.
    pub(crate) panels_refreshed_ms: f64,
}

/// The position at which the user has left the script.
#[derive(Clone, Copy)]
pub(crate) struct Departure {
    /// The number of the last stop up to there, and that of the last scripted stop, which links name.
    pub(crate) stop: usize,
    pub(crate) scripted_stop: usize,
    pub(crate) at_us: u64,
}

impl Session {
    pub(crate) fn new(pane: Pane, mut player: Player) -> Self {
        player.load(&pane.run);
        Self {
            runs: OpenRuns::new(pane),
            player,
            first_change: None,
            is_next_stop_unreachable: false,
            panels_refreshed_ms: 0.0,
        }
    }

    /// The time of the playhead.
    pub(crate) fn at_us(&self) -> u64 {
        self.runs.active.position().at_us
    }

    /// Whether the run is that of a playground, which only the user or an unexpected violation pauses.
    pub(crate) fn is_free(&self) -> bool {
        self.runs.active.run.simulation.playground().is_some()
    }

    /// Replaces all open runs by this one.
    pub(crate) fn load(&mut self, run: Run, fx: &mut Effects) {
        self.end_comparison(fx);
        self.first_change = None;
        self.replace_active(run, fx);
    }

    /// Replaces the active run. It opens paused at its saved position, or plays from its start.
    pub(crate) fn replace_active(&mut self, run: Run, fx: &mut Effects) {
        fx.push(Effect::Notify(None));
        fx.push(Effect::ScrollDrawerToTop);
        fx.push(Effect::ResetEventLogScroll);
        fx.invalidate(Derived::Title);
        fx.invalidate(Derived::SavedRun);
        let (has_saved_position, is_manual) = (run.saved.position.is_some(), run.is_manual());
        fx.invalidate(Derived::Answers);
        self.is_next_stop_unreachable = false;
        self.player.load(&run);
        self.runs.load(run);
        if has_saved_position {
            self.seek(Seek::SavedPosition, fx);
        } else if is_manual {
            // Only the nodes start by themselves. The user schedules every later event.
            self.player.mode = Mode::Paused;
            self.seek(Seek::To(0), fx);
        } else {
            self.play();
        }
    }

    /// Replaces the active run by the same one with another script, and pauses where that is.
    pub(crate) fn load_script(&mut self, run: Run, fx: &mut Effects) {
        self.runs.active.load_script(run);
        self.is_next_stop_unreachable = false;
        self.player.pending_seek = None;
        self.player.suspended = Mode::Paused;
        self.player.waits_at_stops = true;
        self.player.reset(self.at_us());
        self.refresh_frames();
        self.pause(fx);
        fx.invalidate(Derived::SavedRun);
        fx.invalidate(Derived::Answers);
    }

    /// The open runs in their saved form, from left to right.
    pub(crate) fn save(&self, opens_at: OpensAt) -> (SavedRun, Option<SavedRun>) {
        let seek = self.player.pending_seek.as_ref();
        let is_opening = seek.is_some_and(|seek| seek.target == Seek::SavedPosition);
        let mut saved = self.runs.in_order().into_iter().map(|pane| {
            let mut saved = pane.run.save(opens_at);
            // A run keeps its saved position until it has reached it.
            if opens_at == OpensAt::Playhead && (is_opening || pane.is_restoring) {
                saved.position = pane.run.saved.position;
            }
            saved
        });
        (saved.next().expect("there is always an active pane"), saved.next())
    }

    /// Reads the frames at the playhead. Other data is derived from them once per message.
    pub(crate) fn refresh_frames(&mut self) {
        self.runs.plan_consequences(self.player.clock);
        for (pane, caption) in self.runs.iter_mut().zip(self.player.captions()) {
            pane.refresh_frame(caption);
        }
    }

    /// Lays out the stages again if their main picture, or what a tree shows, has changed.
    pub(crate) fn refresh_main_pictures(&mut self, fx: &mut Effects) {
        if self.runs.choose_main_pictures() {
            self.refresh_frames();
            fx.invalidate(Derived::Panels);
            fx.invalidate(Derived::AltText);
        }
    }

    /// Reads the frames, and invalidates the panels.
    pub(crate) fn refresh(&mut self, fx: &mut Effects) {
        self.refresh_frames();
        self.invalidate_panels(fx);
    }

    /// Invalidates the panels. A paused run gets a summary even if it resumes in the same message.
    fn invalidate_panels(&self, fx: &mut Effects) {
        fx.invalidate(Derived::Panels);
        if !self.player.is_playing() {
            fx.invalidate(Derived::PauseSummary);
        }
    }
}
