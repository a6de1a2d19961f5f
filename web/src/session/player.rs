//! The playback clock: how far each frame advances a simulation, within a time budget.

use playback::{
    AtStops, FreeCaption, FreePace, Headline, MovePace, Pace, PairedRun, Rest, Seek, Simulation,
    StopReason,
};
use view_model::{Frame, Narration};

use crate::base::{round_to_u64, to_f64};
use crate::pane::data::Motion;
use crate::pane::run::{Origin, Run};
use crate::ports::api::Reply;
use crate::ports::frames::AnimationFrame;

/// The speeds to choose from: a label, and simulated seconds per real second. Auto has no fixed
/// rate, because [`Pace`] adapts it to the events.
pub(crate) const SPEEDS: [(&str, Option<f64>); 12] = [
    ("Auto", None),
    ("1/1000×", Some(0.001)),
    ("1/500×", Some(0.002)),
    ("1/200×", Some(0.005)),
    ("1/100×", Some(0.01)),
    ("1/50×", Some(0.02)),
    ("1/20×", Some(0.05)),
    ("1/10×", Some(0.1)),
    ("1/4×", Some(0.25)),
    ("1×", Some(1.0)),
    ("2×", Some(2.0)),
    ("4×", Some(4.0)),
];
/// The engine's time budget in each frame, during playback and during a seek.
pub(crate) const PLAY_BUDGET_MS: f64 = 4.0;
pub(crate) const SEEK_BUDGET_MS: f64 = 10.0;
/// The time between two events with reduced motion.
const EVENT_INTERVAL_MS: f64 = 800.0;
/// A key press this soon after a question appears is ignored: it was intended to skip the
/// animation, not the question.
const DEBOUNCE_MS: f64 = 600.0;

/// Reads the real time in milliseconds. Tests substitute their own.
pub(crate) type Clock = fn() -> f64;

/// A seek that may take several frames.
pub(crate) struct PendingSeek {
    pub(crate) target: Seek,
    /// The `window.synod` call that waits for the seek.
    pub(crate) reply: Option<Reply>,
    /// Whether playback resumes on arrival.
    pub(crate) resumes: bool,
}

/// Whether a run is playing, and up to where.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Mode {
    Paused,
    Playing,
    /// Playing at Auto speed to the next stop, whatever the user's settings.
    ToStop,
    /// Playing through the stops of what-if mode, up to the outcome.
    ToOutcome,
}

/// The state of playback. In a comparison, both runs share it.
pub(crate) struct Player {
    pub(crate) mode: Mode,
    /// Whether the user has paused or stepped, and has not played since.
    pub(crate) is_paused_by_user: bool,
    /// The mode to resume when the open dialog closes.
    pub(crate) suspended: Mode,
    pub(crate) pending_seek: Option<PendingSeek>,
    /// The index into [`SPEEDS`].
    pub(crate) speed_index: usize,
    /// Simulated seconds per real second, or `None` for Auto.
    pub(crate) speed: Option<f64>,
    pub(crate) motion: Motion,
    pub(crate) waits_at_stops: bool,
    /// The user's choice for `waits_at_stops`, which overrides each run's default.
    pub(crate) pause_preference: Option<bool>,
    /// When playback last stopped by itself, such as at a stop.
    pub(super) arrived_ms: f64,
    pub(crate) clock: Clock,
    /// The time beyond which the next frame does not play, because **Show me** has its turn there.
    pub(crate) limit_us: Option<u64>,
    /// The pacing of the active run and of the other one, since the playhead was last moved.
    pace: Option<Pace>,
    other_pace: Option<Pace>,
    /// The same for a playground.
    free_pace: Option<FreePace>,
    move_pace: MovePace,
    /// The narration of the last single step.
    step_narration: Option<Narration>,
    /// The playhead when playback began at this speed, and the real time since. The target is
    /// computed from both, so that it does not depend on the frame rate.
    anchor_us: u64,
    elapsed_ms: f64,
}

impl Player {
    /// A paused player at Auto speed.
    pub(crate) const fn new(clock: Clock, motion: Motion, pause_preference: Option<bool>) -> Self {
        Self {
            mode: Mode::Paused,
            is_paused_by_user: false,
            suspended: Mode::Paused,
            pending_seek: None,
            speed_index: 0,
            speed: None,
            motion,
            waits_at_stops: false,
            pause_preference,
            arrived_ms: f64::NEG_INFINITY,
            clock,
            limit_us: None,
            pace: None,
            other_pace: None,
            free_pace: None,
            move_pace: MovePace::NEW,
            step_narration: None,
            anchor_us: 0,
            elapsed_ms: 0.0,
        }
    }

    /// Prepares for a run that was just opened. By default, a run with a question stops at it.
    pub(crate) fn load(&mut self, run: &Run) {
        (self.pending_seek, self.suspended) = (None, Mode::Paused);
        self.reset(run.simulation.position().at_us);
        let has_question = run.saved.script.iter().any(|action| !action.question.is_empty());
        self.waits_at_stops =
            self.pause_preference.unwrap_or(has_question) || self.stops_for_origin(run.origin);
    }

    /// Whether a run without questions waits at its stops.
    pub(crate) fn stops_for_origin(&self, origin: Origin) -> bool {
        self.pause_preference.unwrap_or(matches!(
            origin,
            Origin::Scenario | Origin::LinkWithStops | Origin::EditedSlide
        ))
    }

    /// Returns the new setting, which also applies to later runs.
    pub(crate) const fn toggle_waiting_at_stops(&mut self) -> bool {
        self.waits_at_stops = !self.waits_at_stops;
        self.pause_preference = Some(self.waits_at_stops);
        self.waits_at_stops
    }

    pub(crate) fn is_playing(&self) -> bool {
        self.mode != Mode::Paused
    }

    /// Whether playback returns at each stop.
    pub(super) fn heeds_stops(&self) -> bool {
        self.waits_at_stops || self.mode != Mode::Playing
    }

    /// Whether a reader who follows the stops is on the way from one to the next. A single step has
    /// its own narration.
    pub(crate) fn is_between_stops(&self, frame: &Frame) -> bool {
        let follows_stops = self.waits_at_stops || self.mode == Mode::ToStop;
        follows_stops && !self.has_stepped() && (self.is_playing() || frame.stops.here.is_none())
    }

    /// Whether the playhead last moved by a single step.
    pub(crate) const fn has_stepped(&self) -> bool {
        self.step_narration.is_some()
    }

    /// Whether the player needs animation frames.
    pub(crate) fn is_busy(&self) -> bool {
        self.is_playing() || self.pending_seek.is_some()
    }

    /// Whether playback is on, or resumes after the pending seek.
    pub(crate) fn will_play(&self) -> bool {
        self.is_playing() || self.pending_seek.as_ref().is_some_and(|seek| seek.resumes)
    }

    /// Pauses if the run is playing to a stop, and returns whether it was.
    pub(super) fn cancel_play_to_stop(&mut self) -> bool {
        let was_playing = self.mode == Mode::ToStop;
        if was_playing {
            self.mode = Mode::Paused;
        }
        was_playing
    }

    /// Whether playback has only just stopped by itself.
    pub(super) fn has_just_arrived(&self) -> bool {
        (self.clock)() - self.arrived_ms < DEBOUNCE_MS
    }

    /// Chooses one of [`SPEEDS`] from this time on.
    pub(crate) fn set_speed(&mut self, index: usize, at_us: u64) {
        self.speed_index = index.min(SPEEDS.len() - 1);
        self.speed = SPEEDS[self.speed_index].1;
        self.anchor(at_us);
    }

    /// Chooses the kind of animation from this time on.
    pub(crate) const fn set_motion(&mut self, motion: Motion, at_us: u64) {
        self.motion = motion;
        self.anchor(at_us);
    }

    /// Measures playback from this time on, because the playhead or the speed has changed.
    pub(crate) const fn anchor(&mut self, at_us: u64) {
        (self.anchor_us, self.elapsed_ms) = (at_us, 0.0);
    }

    /// Anchors playback and restarts the narration, because the playhead has jumped.
    pub(crate) fn reset(&mut self, at_us: u64) {
        self.anchor(at_us);
        (self.pace, self.other_pace, self.step_narration) = (None, None, None);
        self.free_pace = None;
    }

    /// Plays from this time on, at the usual speed.
    pub(super) fn play(&mut self, at_us: u64) {
        self.anchor(at_us);
        self.mode = Mode::Playing;
        self.move_pace = MovePace::NEW;
        self.pending_seek = None;
        self.is_paused_by_user = false;
        self.pace.iter_mut().chain(&mut self.other_pace).for_each(Pace::end_way);
    }

    /// Follows a swap of the active run and the other one.
    pub(super) fn swap_runs(&mut self) {
        std::mem::swap(&mut self.pace, &mut self.other_pace);
        self.step_narration = None;
    }

    /// Whether the caption comes from a narration that has begun since the playhead last jumped.
    pub(super) const fn is_narrating(&self) -> bool {
        self.pace.is_some()
    }

    /// What Auto speed has chosen for the caption of a playground.
    pub(crate) fn free_caption(&self) -> Option<&FreeCaption> {
        self.free_pace.as_ref().map(FreePace::caption)
    }

    /// How often that has changed since the playhead last jumped.
    pub(super) fn caption_changes(&self) -> Option<u64> {
        self.free_pace.as_ref().map(FreePace::caption_changes)
    }

    /// Counts a frame in which a playground does not play. Returns whether its caption has had its
    /// time.
    pub(crate) fn stand_still(&mut self, elapsed_ms: f64) -> bool {
        self.free_pace.as_mut().is_none_or(|pace| pace.stand_still(elapsed_ms))
    }

    /// The headline that Auto speed keeps in the caption. The playhead may have passed newer ones.
    pub(crate) fn held_headline(&self) -> Option<&Headline> {
        match self.free_caption()? {
            FreeCaption::Headline(headline) => Some(headline),
            FreeCaption::Rest(_) => None,
        }
    }

    /// The step up to which the caption of a playground has told the headlines.
    pub(crate) fn caption_step(&self, frame: &Frame) -> u64 {
        self.held_headline().map_or(frame.position.step, |headline| headline.step)
    }

    /// The lines of a playground, if it is at rest. Only Auto speed knows what lies ahead.
    pub(crate) fn rest(&self, run: &Simulation) -> Option<Rest> {
        match self.free_caption() {
            Some(FreeCaption::Rest(rest)) => Some(rest.clone()),
            None if !self.has_stepped() && run.is_quiet() => Some(Rest::of(run)),
            Some(FreeCaption::Headline(_)) | None => None,
        }
    }

    /// Whether Auto speed has nothing more to show in a playground. A fixed speed waits for nothing.
    pub(crate) fn has_settled(&self) -> bool {
        self.free_pace.as_ref().is_none_or(FreePace::has_settled)
    }

    /// Starts the narration with the intervention that was just made.
    pub(super) fn narrate_change(
        &mut self,
        active: &mut Simulation,
        other: Option<&mut Simulation>,
    ) {
        self.reset(active.position().at_us);
        // A playground has its headlines instead, and a move its own caption.
        if active.playground().is_some() || active.is_on_whiteboard() {
            return;
        }
        let (now_ms, lookahead) = ((self.clock)(), lookahead(other.as_deref()));
        self.pace = Some(Pace::after_change(active, now_ms, lookahead));
        self.other_pace = other.map(|other| Pace::after_change(other, now_ms, lookahead));
    }

    /// The captions of the active run and the other one. Without one, the latest event is shown.
    pub(crate) fn captions(&self) -> [Option<&Narration>; 2] {
        let [active, other] =
            [&self.pace, &self.other_pace].map(|it| it.as_ref().map(Pace::narration));
        let held = self.held_headline().map(|headline| &headline.narration);
        [self.step_narration.as_ref().or(active).or(held), other]
    }

    /// Advances the active run by one frame, and at Auto speed also the other one. Returns the
    /// reason if it stopped early.
    pub(crate) fn advance(
        &mut self,
        active: &mut Simulation,
        other: Option<&mut Simulation>,
        frame: AnimationFrame,
    ) -> Option<StopReason> {
        self.elapsed_ms += frame.elapsed_ms;
        self.step_narration = None;
        let limit_us = self.limit_us.take().unwrap_or(u64::MAX);
        if active.is_on_whiteboard() && other.is_none() {
            return self.advance_moves(active, frame);
        }
        match self.speed.filter(|_| self.mode != Mode::ToStop && self.motion == Motion::Smooth) {
            Some(speed) => {
                (self.pace, self.other_pace, self.free_pace) = (None, None, None);
                let target_us = self.anchor_us + round_to_u64(self.elapsed_ms * speed * 1000.0);
                self.advance_to(active, target_us.min(limit_us), frame)
            }
            None if active.playground().is_some()
                && other.is_none()
                && self.mode == Mode::Playing =>
            {
                self.advance_free(active, limit_us, frame)
            }
            None => self.advance_auto(active, other, frame),
        }
    }

    fn advance_moves(&mut self, run: &mut Simulation, frame: AnimationFrame) -> Option<StopReason> {
        (self.pace, self.other_pace, self.free_pace) = (None, None, None);
        let was_moving = run.whiteboard().open_move_us().is_some();
        // With reduced motion, a move is shown by its result alone.
        let is_jump = self.motion == Motion::Reduced && was_moving;
        let stop = self
            .move_pace
            .advance(run, if is_jump { MovePace::MOVE_MS_MAX } else { frame.elapsed_ms });
        self.anchor(run.position().at_us);
        // Without a script, each of the user's moves is a stop.
        if self.mode == Mode::ToStop
            && run.playground().is_some()
            && run.whiteboard().open_move_us().is_none()
        {
            return stop.or(Some(StopReason::ScriptedStop));
        }
        stop.filter(|stop| *stop != StopReason::ScriptedStop || self.heeds_stops())
    }

    fn advance_free(
        &mut self,
        run: &mut Simulation,
        limit_us: u64,
        frame: AnimationFrame,
    ) -> Option<StopReason> {
        // With reduced motion, the picture changes in jumps, at the same pace.
        if self.motion == Motion::Reduced && self.elapsed_ms < EVENT_INTERVAL_MS {
            return None;
        }
        self.pace = None;
        let playground = run.playground()?;
        let pace = self.free_pace.get_or_insert_with(|| FreePace::new(run, playground));
        let stop =
            pace.advance(run, self.elapsed_ms, limit_us, &mut || has_budget(frame, self.clock));
        self.anchor(run.position().at_us);
        let stop = stop.filter(|stop| *stop != StopReason::ScriptedStop || self.heeds_stops());
        // A stop that the user has added has a caption of its own.
        self.free_pace.take_if(|_| stop == Some(StopReason::ScriptedStop));
        stop
    }

    fn advance_auto(
        &mut self,
        active: &mut Simulation,
        other: Option<&mut Simulation>,
        frame: AnimationFrame,
    ) -> Option<StopReason> {
        self.free_pace = None;
        let pauses = self.heeds_stops();
        let (now_ms, lookahead) = (frame.started_ms, lookahead(other.as_deref()));
        let pace = self.pace.get_or_insert_with(|| Pace::new(active, now_ms, lookahead));
        let mut paired = other.map(|other| {
            let pace = self.other_pace.get_or_insert_with(|| Pace::new(other, now_ms, lookahead));
            PairedRun { pace, simulation: other }
        });
        if self.mode == Mode::ToStop {
            pace.head_for_stop(active, paired.as_mut(), now_ms);
        }
        if self.motion == Motion::Reduced {
            if self.elapsed_ms < EVENT_INTERVAL_MS || !pace.is_read(now_ms) {
                return None;
            }
            self.elapsed_ms = 0.0;
            let stop = pace.step(active, now_ms);
            if let Some(PairedRun { pace, simulation: other }) = paired {
                pace.catch_up(other, to_f64(active.position().at_us), now_ms);
            }
            return stop.filter(|stop| *stop != StopReason::ScriptedStop || pauses);
        }
        let mut has_time = || has_budget(frame, self.clock);
        let at_stops = if pauses { AtStops::Pause } else { AtStops::Continue };
        let times = (now_ms, frame.elapsed_ms);
        let stop = pace.advance(active, paired, times, at_stops, &mut has_time);
        self.anchor(active.position().at_us);
        stop
    }

    fn advance_to(
        &mut self,
        run: &mut Simulation,
        target_us: u64,
        frame: AnimationFrame,
    ) -> Option<StopReason> {
        loop {
            let progress = run.advance(target_us, run.steps_per_slice());
            let stop = match progress.stop {
                StopReason::Reached => return None,
                StopReason::ScriptedStop if !self.heeds_stops() => continue,
                StopReason::StepLimit if has_budget(frame, self.clock) => continue,
                // Simulated time slows down, so that the page stays responsive.
                StopReason::StepLimit => None,
                StopReason::Violation
                | StopReason::Idle
                | StopReason::ScriptedStop
                | StopReason::TimedOut => Some(progress.stop),
            };
            self.anchor(progress.at_us);
            return stop;
        }
    }

    /// Continues the pending seek for this long. If it ends, returns it with the reason.
    pub(super) fn continue_seek(
        &mut self,
        run: &mut Simulation,
        budget_ms: f64,
    ) -> Option<(PendingSeek, StopReason)> {
        let target = self.pending_seek.as_ref()?.target;
        let deadline_ms = (self.clock)() + budget_ms;
        loop {
            let progress = run.seek(target, run.steps_per_slice());
            if progress.stop != StopReason::StepLimit {
                self.reset(progress.at_us);
                if matches!(
                    target,
                    Seek::Step | Seek::Back | Seek::NextNotable | Seek::PreviousNotable
                ) {
                    self.step_narration = Some(run.captions().step_narration());
                }
                return self.pending_seek.take().map(|seek| (seek, progress.stop));
            }
            if deadline_ms <= (self.clock)() {
                return None;
            }
        }
    }
}

fn has_budget(frame: AnimationFrame, clock: Clock) -> bool {
    frame.budget_ms.is_none_or(|budget_ms| clock() - frame.started_ms < budget_ms)
}

/// How many steps Auto speed looks ahead in each run.
fn lookahead(other: Option<&Simulation>) -> u32 {
    if other.is_some() { Pace::STEPS_AHEAD_OF_TWO } else { Pace::STEPS_AHEAD }
}

/// The end of the timeline of a run that was played up to `tip_us`. It grows in large steps, so
/// that the scale seldom changes.
pub(crate) fn timeline_end_us(tip_us: u64) -> u64 {
    let mut end_us = 250_000_u64;
    while end_us / 10 * 9 < tip_us {
        end_us = if end_us < 1_000_000 { end_us * 2 } else { end_us.saturating_mul(3) / 2 };
    }
    end_us
}

#[cfg(test)]
mod tests {
    use super::{SPEEDS, timeline_end_us};

    #[test]
    fn timeline_end_exceeds_played_time() {
        for tip_us in [0, 1, 900_000, 5_000_000, 3_600_000_000] {
            assert!(tip_us < timeline_end_us(tip_us), "{tip_us}");
        }
    }

    #[test]
    fn speeds_are_ascending() {
        assert!(SPEEDS.windows(2).all(|pair| pair[0].1 < pair[1].1));
    }
}
