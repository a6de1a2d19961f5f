//! The player: how far each frame advances the run, without ever blocking the page.

use playback::{AtPausePoints, Companion, Pace, Simulation, Stop, Travel};
use view_model::Narration;

use crate::look::{real, whole};
use crate::ports::api::Reply;
use crate::ports::frames::{Frame, now_ms};

/// The speeds to choose from: label, and simulated seconds per second. The first one has none: the
/// run sets its own pace, so that people can follow it.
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
/// How many steps the engine does between two looks at the time budget.
const STEPS_A_SLICE: u32 = 200;
/// How long the engine may work in a frame while it plays.
pub(crate) const PLAY_MS: f64 = 4.0;
/// How long the engine may work in a frame during a seek.
pub(crate) const TRAVEL_MS: f64 = 10.0;
/// With reduced motion, the time between two events.
const DISCRETE_MS: f64 = 800.0;

/// A seek that takes more than one frame.
pub(crate) struct PendingSeek {
    /// The target.
    pub(crate) travel: Travel,
    /// Answered on arrival.
    pub(crate) reply: Option<Reply>,
    /// Play on arrival?
    pub(crate) then_play: bool,
}

/// How far a run plays.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Aim {
    /// Until somebody stops it.
    Open,
    /// To the next pause point, at the run's own pace.
    NextPausePoint,
}

/// Plays a run.
pub(crate) struct Player {
    /// Is the run playing?
    pub(crate) playing: bool,
    /// Simulated seconds per second; none if the run sets its own pace.
    pub(crate) speed: Option<f64>,
    /// Reduced motion: one event at a time, without animation.
    pub(crate) discrete: bool,
    /// Does it stop at pause points?
    pub(crate) pause_points: bool,
    /// The seek in progress.
    pub(crate) pending_seek: Option<PendingSeek>,
    /// How far it plays.
    aim: Aim,
    /// The run's own pace, since the playhead was last moved by hand.
    pace: Option<Pace>,
    /// That of the other run of a comparison.
    pace_beside: Option<Pace>,
    /// What the last single step did.
    step_said: Option<Narration>,
    /// The playhead when playing began at this speed, and how long it has played since. The target
    /// is computed from both, so that it does not depend on the frame rate.
    anchor_us: u64,
    passed_ms: f64,
}

impl Player {
    /// A paused player.
    pub(crate) const fn new(speed: Option<f64>) -> Self {
        Self {
            playing: false,
            speed,
            discrete: false,
            pause_points: false,
            pending_seek: None,
            aim: Aim::Open,
            pace: None,
            pace_beside: None,
            step_said: None,
            anchor_us: 0,
            passed_ms: 0.0,
        }
    }

    /// Counts from this time on, because the playhead or the speed was changed.
    pub(crate) fn anchor(&mut self, at_us: u64) {
        self.anchor_us = at_us;
        self.passed_ms = 0.0;
    }

    /// Forgets what the audience has read, because the playhead or the run was changed by hand.
    pub(crate) fn restart(&mut self, at_us: u64) {
        self.anchor(at_us);
        (self.pace, self.pace_beside) = (None, None);
        self.step_said = None;
    }

    /// The two runs of a comparison have changed their roles.
    pub(crate) fn swap(&mut self) {
        std::mem::swap(&mut self.pace, &mut self.pace_beside);
        self.step_said = None;
    }

    /// Tells the audience how the run was changed, and the one beside it.
    pub(crate) fn tell_change(&mut self, lab: &mut Simulation, beside: Option<&mut Simulation>) {
        self.anchor(lab.position().at_us);
        let ahead = steps_ahead(beside.as_deref());
        self.pace = Some(Pace::after_change(lab, now_ms(), ahead));
        self.pace_beside = beside.map(|lab| Pace::after_change(lab, now_ms(), ahead));
    }

    /// Stops at the next pause point, whatever the user chose.
    pub(crate) const fn stop_at_pause_point(&mut self) {
        self.aim = Aim::NextPausePoint;
    }

    /// Does it play to the next pause point?
    pub(crate) fn is_on_the_way(&self) -> bool {
        self.aim == Aim::NextPausePoint
    }

    /// Takes back [`Self::stop_at_pause_point`] and pauses. Returns whether it was set.
    pub(crate) fn leave_way(&mut self) -> bool {
        let was_set = std::mem::replace(&mut self.aim, Aim::Open) == Aim::NextPausePoint;
        self.playing &= !was_set;
        was_set
    }

    /// Says what the single step did that has just been made.
    pub(crate) fn tell_step(&mut self, lab: &Simulation) {
        self.step_said = Some(lab.step_narration());
    }

    /// The sentence that the audience reads. None at a fixed speed: then the newest one is shown.
    pub(crate) fn sentence(&self) -> Option<&Narration> {
        self.step_said.as_ref().or_else(|| self.pace.as_ref().map(Pace::sentence))
    }

    /// The same for the other run of a comparison.
    pub(crate) fn sentence_beside(&self) -> Option<&Narration> {
        self.pace_beside.as_ref().map(Pace::sentence)
    }

    /// How much simulated time passes in a second.
    pub(crate) fn speed_now(&self) -> f64 {
        let own = || self.pace.as_ref().map_or(0.0, |pace| pace.speed(now_ms()) / 1000.0);
        self.speed.unwrap_or_else(own)
    }

    /// Does it need animation frames?
    pub(crate) fn is_busy(&self) -> bool {
        self.playing || self.pending_seek.is_some()
    }

    /// Advances the run as far as this frame allows, and at its own pace the one beside it too.
    /// Returns why it stopped, if that matters.
    pub(crate) fn advance(
        &mut self,
        lab: &mut Simulation,
        beside: Option<&mut Simulation>,
        frame: Frame,
    ) -> Option<Stop> {
        self.passed_ms += frame.passed_ms;
        self.step_said = None;
        match self.speed.filter(|_| self.aim == Aim::Open && !self.discrete) {
            Some(speed) => {
                (self.pace, self.pace_beside) = (None, None);
                let target_us = self.anchor_us + whole(self.passed_ms * speed * 1000.0);
                self.play_to(lab, target_us, frame)
            }
            None => self.at_own_pace(lab, beside, frame),
        }
    }

    fn at_own_pace(
        &mut self,
        lab: &mut Simulation,
        beside: Option<&mut Simulation>,
        frame: Frame,
    ) -> Option<Stop> {
        let pauses = self.pause_points || self.aim == Aim::NextPausePoint;
        let ahead = steps_ahead(beside.as_deref());
        let pace = self.pace.get_or_insert_with(|| Pace::new(lab, frame.began_ms, ahead));
        let companion = beside.map(|lab| {
            let pace =
                self.pace_beside.get_or_insert_with(|| Pace::new(lab, frame.began_ms, ahead));
            Companion { pace, lab }
        });
        if self.discrete {
            if self.passed_ms < DISCRETE_MS || !pace.is_read(frame.began_ms) {
                return None;
            }
            self.passed_ms = 0.0;
            let stop = pace.step(lab, frame.began_ms);
            if let Some(Companion { pace, lab: beside }) = companion {
                pace.follow(beside, real(lab.position().at_us), frame.began_ms);
            }
            return stop.filter(|stop| *stop != Stop::PausePoint || pauses);
        }
        let mut has_time =
            || frame.budget_ms.is_none_or(|budget| now_ms() - frame.began_ms < budget);
        let times = (frame.began_ms, frame.passed_ms);
        let at_pause_points = if pauses { AtPausePoints::Pause } else { AtPausePoints::GoOn };
        let stop = pace.advance(lab, companion, times, at_pause_points, &mut has_time);
        self.anchor(lab.position().at_us);
        stop
    }

    /// Plays up to a time, as far as this frame allows.
    fn play_to(&mut self, lab: &mut Simulation, target_us: u64, frame: Frame) -> Option<Stop> {
        loop {
            let progress = lab.advance(target_us, STEPS_A_SLICE);
            match progress.stop {
                Stop::Reached => return None,
                Stop::PausePoint if !self.pause_points => {}
                Stop::Budget => {
                    let spent = now_ms() - frame.began_ms;
                    if frame.budget_ms.is_some_and(|budget| budget <= spent) {
                        // The simulated clock slows, the page does not.
                        self.anchor(progress.at_us);
                        return None;
                    }
                }
                Stop::Violation | Stop::Quiet | Stop::PausePoint | Stop::TimedOut => {
                    self.anchor(progress.at_us);
                    return Some(progress.stop);
                }
            }
        }
    }

    /// Continues the pending seek for at most `budget_ms`. Returns it when it has ended, with the
    /// reason.
    pub(crate) fn travel(
        &mut self,
        lab: &mut Simulation,
        budget_ms: f64,
    ) -> Option<(PendingSeek, Stop)> {
        let travel = self.pending_seek.as_ref()?.travel;
        let began_ms = now_ms();
        loop {
            let progress = lab.travel(travel, STEPS_A_SLICE);
            if progress.stop != Stop::Budget {
                self.restart(progress.at_us);
                return self.pending_seek.take().map(|pending_seek| (pending_seek, progress.stop));
            }
            if budget_ms <= now_ms() - began_ms {
                return None;
            }
        }
    }
}

/// How far to look ahead in a run, with or without another one beside it.
fn steps_ahead(beside: Option<&Simulation>) -> u32 {
    if beside.is_some() { Pace::STEPS_AHEAD_OF_TWO } else { Pace::STEPS_AHEAD }
}

/// The length of a timeline that was played up to `tip_us`. It changes seldom, and leaves room to
/// play on.
pub(crate) fn line_end_us(tip_us: u64) -> u64 {
    let mut end_us = 250_000_u64;
    while end_us / 10 * 9 < tip_us {
        end_us = if end_us < 1_000_000 { end_us * 2 } else { end_us.saturating_mul(3) / 2 };
    }
    end_us
}

#[cfg(test)]
mod tests {
    use super::{SPEEDS, line_end_us};

    #[test]
    fn the_line_leaves_room_behind_its_tip() {
        for tip_us in [0, 1, 900_000, 5_000_000, 3_600_000_000] {
            assert!(tip_us < line_end_us(tip_us), "{tip_us}");
        }
    }

    #[test]
    fn speeds_rise() {
        assert!(SPEEDS.windows(2).all(|pair| pair[0].1 < pair[1].1));
    }
}
