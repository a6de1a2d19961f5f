//! Navigation between pause points: the actions of a scenario's script at which playback pauses to
//! show a caption or ask a question.
//!
//! Invariant: a pause point changes nothing in the run. The steps are the same whether playback
//! pauses or not.

use protocol::Micros;
use verify::ActionState;

use super::{Simulation, StopCondition};
use crate::{NextPausePoint, SeekResult, StopReason, host};

/// A pause point that the run has reached.
pub(super) struct PausePoint {
    /// The number of steps before it.
    step: u64,
    at: Micros,
}

impl Simulation {
    /// Without an end time, the look-ahead goes this far past the last timed action.
    const LOOK_AHEAD_US: u64 = 10_000_000;

    /// Remembers the pause points that were reached for the first time.
    pub(super) fn record_pause_points(&mut self) {
        if self.run.pause_points().len() <= self.pause_points.len() {
            return;
        }
        let step = self.step_count();
        for number in self.run.pause_points().iter().skip(self.pause_points.len()) {
            if let ActionState::Done(at) = self.run.actions()[*number] {
                self.pause_points.push(PausePoint { step, at });
            }
        }
    }

    /// Runs the script actions due by now that make no step: captions and questions.
    pub(super) fn run_captions(&mut self) {
        while self.run.show_caption(&self.script, self.at) {}
        self.record_pause_points();
    }

    /// The action whose pause point is at the playhead.
    pub(super) fn pause_point_here(&self) -> Option<usize> {
        let number = self.run.pause_points().last()?;
        let pause_point = &self.pause_points[self.run.pause_points().len() - 1];
        (pause_point.step == self.step_count() && pause_point.at == self.at).then_some(*number)
    }

    /// At a pause point, the time of the one before it, or of the start.
    pub(super) fn previous_pause_time(&self) -> Option<Micros> {
        self.pause_point_here()?;
        let previous = self.run.pause_points().len().checked_sub(2);
        Some(previous.map_or(Micros(0), |number| self.pause_points[number].at))
    }

    /// Whether one of the pause points after the first `pause_points` has asked a question.
    pub(super) fn has_asked_question(&self, pause_points: usize) -> bool {
        let new = self.run.pause_points().iter().skip(pause_points);
        new.into_iter().any(|number| !self.saved.script[*number].question.is_empty())
    }

    pub(super) fn seek_next_pause_point(&mut self, steps_max: u32) -> SeekResult {
        if let Some(stop) = self.next_stop() {
            return self.play(stop.at, steps_max, StopCondition::PausePoint);
        }
        let reached = self.run.pause_points().len();
        if reached < self.pause_points.len() {
            return self.seek_pause_point(reached);
        }
        let end = self.look_ahead_end();
        if self.at >= end || !self.has_pause_point_left() {
            return self.result(StopReason::Reached);
        }
        self.play(end, steps_max, StopCondition::PausePoint)
    }

    pub(super) fn has_pause_point_left(&self) -> bool {
        let mut rest = self.run.actions().iter().zip(&self.saved.script).enumerate();
        rest.any(|(index, (state, action))| {
            state.is_open() && action.is_pause_point() && self.run.rescheduled(index).is_none()
        })
    }

    /// Looks for the next pause point, at most `steps_max` steps ahead. The playhead does not move.
    /// The stops of what-if mode count as pause points.
    pub fn next_pause_point(&self, steps_max: u32) -> NextPausePoint {
        match (self.next_scripted_pause_point(steps_max), self.next_stop()) {
            (NextPausePoint::At(us), Some(stop)) => NextPausePoint::At(us.min(stop.at.0)),
            (_, Some(stop)) => NextPausePoint::At(stop.at.0),
            (scripted, None) => scripted,
        }
    }

    fn next_scripted_pause_point(&self, steps_max: u32) -> NextPausePoint {
        let reached = self.run.pause_points().len();
        if let Some(pause_point) = self.pause_points.get(reached) {
            return NextPausePoint::At(pause_point.at.0);
        }
        if !self.has_pause_point_left() {
            return NextPausePoint::NoneLeft;
        }
        let (mut run, end, mut events) = (self.run.clone(), self.look_ahead_end(), Vec::new());
        for _ in host::steps(&self.saved, steps_max) {
            events.clear();
            let Some(advance) = run.advance(&self.script, end, &mut events) else {
                return NextPausePoint::Never;
            };
            if self.has_new_violation(&run) || reached < run.pause_points().len() {
                return NextPausePoint::At(advance.at().0);
            }
        }
        NextPausePoint::BeyondLimit
    }

    pub(super) fn seek_previous_pause_point(&mut self) -> SeekResult {
        let before = self.run.pause_points().len() - usize::from(self.pause_point_here().is_some());
        let scripted = before.checked_sub(1).map(|number| self.pause_points[number].at);
        if let Some(stop) = self.previous_stop().filter(|it| scripted <= Some(it.at)) {
            return self.seek_stop(stop);
        }
        if let Some(number) = before.checked_sub(1) {
            return self.seek_pause_point(number);
        }
        self.rewind(0);
        self.at = Micros(0);
        self.version += 1;
        self.result(StopReason::Reached)
    }

    /// Goes to a pause point that was reached before.
    fn seek_pause_point(&mut self, number: usize) -> SeekResult {
        let PausePoint { step, at } = self.pause_points[number];
        self.rewind(step);
        while self.run.pause_points().len() <= number && self.step_or_pause(at).is_some() {}
        self.at = at;
        self.version += 1;
        self.result(StopReason::PausePoint)
    }

    pub(super) fn look_ahead_end(&self) -> Micros {
        let times = self.saved.script.iter().filter_map(|action| match action.trigger {
            run_format::Trigger::At(us) => Some(us),
            run_format::Trigger::When(_) => None,
        });
        let last = times.max().unwrap_or(0);
        let until = self.saved.until_us;
        Micros(if until == 0 { last + Self::LOOK_AHEAD_US } else { until })
    }
}
