//! Play, pause, seek, and the work of each animation frame.

use playback::{Seek, StopReason, TargetEvent};
use view_model::{Selection, TaskState};

use super::Session;
use super::player::{Mode, PendingSeek, SEEK_BUDGET_MS};
use crate::base::to_f64;
use crate::ports::api::Reply;
use crate::ports::frames::AnimationFrame;
use crate::ui::effect::{Derived, Effect, Effects};

/// The time between two refreshes of the panels during playback.
const PANEL_REFRESH_MS: f64 = 125.0;
/// The same while every frame has a step. Until then the panels wait for one that has less to do.
const BUSY_PANEL_REFRESH_MS: f64 = 300.0;
/// How long a seek works in each further frame. Only its progress is drawn, and Esc can wait that long.
const LONG_SEEK_BUDGET_MS: f64 = 30.0;
/// The longest simulated time to wait for an event: ten minutes.
const UNTIL_US_MAX: u64 = 600_000_000;
/// The memory limit. WebAssembly has at most 4 GB, and a growing vector briefly needs two copies.
const MEMORY_MB_MAX: usize = 2_048;

impl Session {
    /// Whether the runs need animation frames.
    pub(crate) fn is_busy(&self) -> bool {
        self.player.is_busy() || self.runs.is_out_of_sync() || self.runs.is_planning()
    }

    pub(crate) fn play(&mut self) {
        self.runs.iter_mut().for_each(|pane| pane.diagram.reset_pan());
        self.player.play(self.at_us());
    }

    /// Lets a playground go on, unless the user has paused it.
    pub(crate) fn go_on_if_free(&mut self) {
        if self.is_free() && !self.player.is_paused_by_user {
            self.play();
        }
    }

    /// Plays, once any pending seek has arrived.
    pub(crate) fn play_on_arrival(&mut self) {
        match &mut self.player.pending_seek {
            Some(seek) => seek.resumes = true,
            None => self.play(),
        }
    }

    pub(crate) fn pause(&mut self, fx: &mut Effects) {
        self.player.mode = Mode::Paused;
        self.runs.find_divergence();
        self.invalidate_panels(fx);
        fx.invalidate(Derived::AltText);
    }

    pub(crate) fn toggle_playing(&mut self, fx: &mut Effects) {
        if self.runs.active.run.simulation.is_held() {
            return fx.notify("The code has not run yet. Press Run first");
        }
        if self.player.will_play() { self.pause_by_user(fx) } else { self.play() }
    }

    /// Pauses, so that in a playground the next action does not resume.
    pub(crate) fn pause_by_user(&mut self, fx: &mut Effects) {
        self.player.is_paused_by_user = true;
        if let Some(seek) = &mut self.player.pending_seek {
            seek.resumes = false;
        }
        self.pause(fx);
    }

    /// Pauses while a dialog is open.
    pub(crate) fn suspend(&mut self, fx: &mut Effects) {
        if self.player.is_playing() {
            self.player.suspended = self.player.mode;
            self.pause(fx);
        }
    }

    /// Resumes what [`Self::suspend`] has paused.
    pub(crate) fn resume(&mut self) {
        match std::mem::replace(&mut self.player.suspended, Mode::Paused) {
            Mode::Paused => {}
            Mode::Playing => self.play(),
            Mode::ToStop => self.play_towards_stop(),
            Mode::ToOutcome => {
                self.play();
                self.player.mode = Mode::ToOutcome;
            }
        }
    }

    /// Seeks at once if the target is near, or else over the next frames.
    pub(crate) fn seek(&mut self, target: Seek, fx: &mut Effects) {
        self.seek_and_reply(target, None, fx);
    }

    /// Seeks, and resolves a `window.synod` call on arrival.
    pub(crate) fn seek_and_reply(&mut self, target: Seek, reply: Option<Reply>, fx: &mut Effects) {
        self.player.cancel_play_to_stop();
        self.is_next_stop_unreachable = false;
        // Dragging the playhead does not stop playback.
        let resumes = self.player.will_play() && matches!(target, Seek::To(_));
        self.player.is_paused_by_user |= !matches!(target, Seek::To(_) | Seek::SavedPosition);
        // Closing a dialog must not move the playhead away from the target.
        (self.player.mode, self.player.suspended) = (Mode::Paused, Mode::Paused);
        self.player.reset(self.at_us());
        self.player.pending_seek = Some(PendingSeek { target, reply, resumes });
        self.continue_seek(SEEK_BUDGET_MS, fx);
        // A drag of the playhead may replace each seek before it arrives, and the picture must follow.
        if self.player.pending_seek.is_some() {
            self.refresh(fx);
        }
    }

    pub(crate) fn seek_until(&mut self, target: TargetEvent, fx: &mut Effects) {
        fx.push(Effect::CloseDialog);
        self.seek(Seek::Until(target, self.at_us() + UNTIL_US_MAX), fx);
    }

    /// Skips to the end of the move that is playing.
    pub(crate) fn finish_move(&mut self, fx: &mut Effects) {
        self.runs.active.run.simulation.finish_move();
        self.refresh(fx);
    }

    /// Abandons the pending seek, and returns whether there was one.
    pub(crate) fn cancel_seek(&mut self, fx: &mut Effects) -> bool {
        self.player.pending_seek.take().inspect(|_| self.pause(fx)).is_some()
    }

    /// Completes the pending seek at once, for a caller that goes on from its target.
    pub(crate) fn finish_seek(&mut self, fx: &mut Effects) {
        while self.player.pending_seek.is_some() {
            self.continue_seek(f64::INFINITY, fx);
        }
    }

    /// The playhead's time as a share of the pending seek's target, if that time is known.
    pub(crate) fn seek_progress(&self) -> Option<f64> {
        let target = self.player.pending_seek.as_ref()?.target;
        let target_us = if let Seek::To(at_us) = target {
            at_us
        } else if target == Seek::SavedPosition {
            self.runs.active.run.saved.position?.at_us
        } else {
            return None;
        };
        Some(to_f64(self.at_us()) / to_f64(target_us.max(1)))
    }

    /// Brings the picture to the playhead, if a seek was given up on its way.
    pub(crate) fn show_abandoned_seek(&mut self, fx: &mut Effects) {
        let pane = &self.runs.active;
        let is_behind = pane.data.frame.position.step != pane.position().step;
        if is_behind && self.player.pending_seek.is_none() {
            self.refresh(fx);
        }
    }

    /// The picture stays until the seek arrives. Drawing the states on the way would take several
    /// times as long as reaching them.
    fn continue_seek(&mut self, budget_ms: f64, fx: &mut Effects) {
        let finished = self.player.continue_seek(&mut self.runs.active.run.simulation, budget_ms);
        let Some((seek, stop)) = finished else { return };
        self.refresh(fx);
        if seek.target == Seek::NextStop
            && stop == StopReason::Violation
            && self.is_violation_scripted()
        {
            self.player.pending_seek = Some(seek);
            return self.continue_seek(budget_ms, fx);
        }
        let PendingSeek { reply, resumes, .. } = seek;
        if stop == StopReason::TimedOut && self.runs.stops().task_state() != Some(TaskState::Failed)
        {
            fx.notify("The event did not occur within 10 minutes of simulated time");
        }
        if let Some(reply) = reply {
            self.sync_fully(fx);
            self.finish_planning(fx);
            fx.push(Effect::Resolve(reply));
        }
        if resumes { self.play() } else { fx.invalidate(Derived::AltText) }
    }

    /// Advances by one animation frame. Returns whether the virtual DOM must be rendered.
    pub(crate) fn tick(&mut self, frame: AnimationFrame, fx: &mut Effects) -> bool {
        if self.player.pending_seek.is_some() {
            self.continue_seek(LONG_SEEK_BUDGET_MS, fx);
            return true;
        }
        if self.runs.is_out_of_sync() {
            // The shared clock waits for the slower run.
            return self.sync(fx);
        }
        if self.runs.is_planning() {
            // Playback waits, because it could pass a stop that is not known yet. So the plan
            // may use as much of a frame as a seek.
            return self.continue_planning(SEEK_BUDGET_MS, fx);
        }
        if !self.player.is_playing() || self.holds_message() {
            return false;
        }
        // The active run sets the clock, but playback has to wait at the stops of the talk.
        let shown = self.runs.active.slot;
        let has_swapped = self.player.heeds_stops() && self.swap_to(self.runs.stops().slot());
        let needs_render = self.play_frame(frame, fx);
        if has_swapped {
            self.sync_fully(fx);
            self.swap_to(shown);
        }
        needs_render
    }

    fn play_frame(&mut self, frame: AnimationFrame, fx: &mut Effects) -> bool {
        let had_time = self.runs.stops().task_state() == Some(TaskState::Open);
        let caption_changes = self.player.caption_changes();
        let (active, other) = self.runs.simulations();
        let stop = self.player.advance(active, other, frame);
        if self.runs.is_out_of_sync() {
            self.sync(fx);
        }
        let is_out_of_time = had_time && self.runs.stops().task_state() == Some(TaskState::Failed);
        if is_out_of_time || stop.is_some_and(|reason| self.halts_at(reason)) {
            self.player.arrived_ms = frame.started_ms;
            self.refresh_frames();
            if stop == Some(StopReason::ScriptedStop) && self.is_outcome_ahead() {
                self.invalidate_panels(fx);
            } else {
                self.pause(fx);
            }
            return true;
        }
        let has_stepped = self.runs.iter_mut().any(|pane| pane.is_frame_stale());
        // The turn of a playground's next caption can come between two steps.
        if caption_changes != self.player.caption_changes() {
            self.refresh(fx);
            return true;
        }
        if has_stepped {
            self.refresh_stale_frames();
        }
        let interval_ms = if has_stepped { BUSY_PANEL_REFRESH_MS } else { PANEL_REFRESH_MS };
        let are_panels_due = interval_ms <= frame.started_ms - self.panels_refreshed_ms;
        if are_panels_due {
            self.invalidate_panels(fx);
        }
        has_stepped || are_panels_due
    }

    /// Reads the frames that have changed. Two compared runs seldom take a step in the same one.
    fn refresh_stale_frames(&mut self) {
        self.runs.plan_consequences(self.player.clock);
        for (pane, caption) in self.runs.iter_mut().zip(self.player.captions()) {
            let has_new_caption = caption.is_some_and(|it| *it != pane.data.frame.narration);
            if pane.is_frame_stale() || has_new_caption {
                pane.refresh_frame(caption);
            }
        }
    }

    fn halts_at(&self, reason: StopReason) -> bool {
        match reason {
            StopReason::ScriptedStop => true,
            // Only its goal ends a task.
            StopReason::Violation if self.runs.stops().task_state() == Some(TaskState::Open) => {
                false
            }
            StopReason::Violation
                if self.is_free()
                    && self.runs.active.run.simulation.is_last_violation_expected() =>
            {
                false
            }
            StopReason::Violation => !(self.player.heeds_stops() && self.is_violation_scripted()),
            // A playground in which nothing is due waits for the user.
            StopReason::Idle => !self.is_free() || self.runs.active.run.takes_moves(),
            StopReason::Reached | StopReason::StepLimit | StopReason::TimedOut => false,
        }
    }

    /// Goes back to when the user saw a message, if it has arrived while they aimed at it.
    pub(crate) fn catch_message(&mut self, id: &str, seen_us: u64, fx: &mut Effects) {
        if !self.runs.active.is_in_flight(id) {
            // Only a playground waits by itself while a message is selected.
            if !self.is_free() {
                self.pause(fx);
            }
            self.seek(Seek::To(seen_us), fx);
        }
    }

    /// Whether the user has caught a message in a playground. Time waits until they let go of it.
    pub(crate) fn holds_message(&self) -> bool {
        let pane = &self.runs.active;
        let Some(Selection::Packet(id)) = &pane.selection else { return false };
        self.is_free() && pane.is_in_flight(id) && !pane.run.takes_moves()
    }

    /// Pauses before the page runs out of memory and loses the run. Returns whether it paused.
    pub(crate) fn enforce_memory_limit(&mut self, used_mb: usize, fx: &mut Effects) -> bool {
        if used_mb < MEMORY_MB_MAX || !self.player.is_busy() {
            return false;
        }
        // Replaying the past needs no further memory.
        if self.at_us() < self.runs.active.position().tip_us {
            return false;
        }
        if let Some(PendingSeek { reply: Some(reply), .. }) = self.player.pending_seek.take() {
            fx.push(Effect::Resolve(reply));
        }
        self.refresh_frames();
        self.pause(fx);
        fx.notify(
            "The run stopped at the 2 GB memory limit. You can still rewind, share or save it",
        );
        true
    }
}
