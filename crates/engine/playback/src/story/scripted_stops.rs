//! Plays and seeks between stops: the actions of a script at which playback pauses to show a
//! caption or ask a question. The stops of what-if mode count as scripted stops.
//!
//! Invariant: a stop changes nothing in the run. The steps are the same whether playback
//! pauses or not.

use protocol::Micros;

use crate::input::control::{NextStop, StopReason};
use crate::observe::replay::{Moment, Observation, Observer};
use crate::story::script::ScriptProgress;
use crate::story::what_if::{StopPosition, Stops};
use crate::timeline::{Granularity, Timeline, has_new_violation};

/// Ends a replay at its next scripted stop.
pub(crate) struct PauseFinder {
    /// The number of the script's stops that the run had passed before.
    passed: usize,
    /// The next stop of what-if mode.
    stop: Option<StopPosition>,
}

impl PauseFinder {
    /// Looks for the first stop after the playhead.
    pub(crate) fn new(timeline: &Timeline, stops: &Stops) -> Self {
        let playhead = timeline.playhead();
        Self { passed: playhead.run.scripted_stops().len(), stop: stops.next(playhead.moment()) }
    }

    /// This time, or that of the stop if it is earlier. A stop may lie between two steps.
    pub(crate) fn limit(&self, until: Micros) -> Micros {
        self.stop.map_or(until, |stop| stop.at.min(until))
    }

    /// Whether the run is at the stop that this waits for.
    pub(crate) fn has_arrived(&self, here: Moment) -> bool {
        self.stop.is_some_and(|stop| stop.is_reached(here))
    }

    /// Completes a [`Timeline::play`] that has ended for this reason, and returns the reason to
    /// report.
    pub(crate) fn finish(&self, timeline: &mut Timeline, reason: StopReason) -> StopReason {
        if self.has_arrived(timeline.playhead().moment()) {
            timeline.arrive();
            return if reason == StopReason::Violation { reason } else { StopReason::ScriptedStop };
        }
        // A run in which nothing is scheduled still goes on to its stop.
        let is_waiting = reason == StopReason::Idle && self.stop.is_some();
        if reason == StopReason::TimedOut || is_waiting { StopReason::Reached } else { reason }
    }
}

impl Observer for PauseFinder {
    fn observe(&mut self, seen: Observation<'_>) -> Option<StopReason> {
        let is_paused =
            self.passed < seen.run.scripted_stops().len() || self.has_arrived(seen.moment());
        is_paused.then_some(StopReason::ScriptedStop)
    }
}

/// Moves the playhead of a timeline between its stops.
pub(crate) struct Navigator<'a> {
    pub(crate) timeline: &'a mut Timeline,
    pub(crate) stops: &'a Stops,
}

impl Navigator<'_> {
    /// Plays until this time, or until the next stop.
    pub(crate) fn play(self, until: Micros, steps_max: u32) -> StopReason {
        let mut finder = PauseFinder::new(self.timeline, self.stops);
        let until = finder.limit(until);
        let budget = self.timeline.budget(steps_max);
        let reason = self.timeline.play(until, budget, Granularity::ScriptedStops, &mut finder);
        finder.finish(self.timeline, reason)
    }

    pub(crate) fn seek_next(self, steps_max: u32) -> StopReason {
        let playhead = self.timeline.playhead();
        if let Some(stop) = self.stops.next(playhead.moment()) {
            return self.play(stop.at, steps_max);
        }
        let passed = playhead.run.scripted_stops().len();
        if passed < self.timeline.history().scripted_stops.len() {
            return self.timeline.seek_scripted_stop(passed);
        }
        let script = ScriptProgress::of(self.timeline);
        let end = script.end();
        if end <= playhead.at || !script.has_scripted_stop_left() {
            return StopReason::Reached;
        }
        self.play(end, steps_max)
    }

    pub(crate) fn seek_previous(self) -> StopReason {
        let Self { timeline, stops } = self;
        let playhead = timeline.playhead();
        let is_paused = ScriptProgress::of(timeline).scripted_stop_here().is_some();
        let scripted = playhead.run.scripted_stops().len().checked_sub(1 + usize::from(is_paused));
        let scripted_at = scripted.map(|index| timeline.history().scripted_stops[index].at);
        let stop = stops.previous(playhead.moment()).filter(|it| scripted_at <= Some(it.at));
        if let Some(StopPosition { at, step }) = stop {
            timeline.go_to(Moment { step: step.unwrap_or_else(|| timeline.steps_until(at.0)), at });
            timeline.arrive();
            return StopReason::ScriptedStop;
        }
        if let Some(index) = scripted {
            return timeline.seek_scripted_stop(index);
        }
        timeline.go_to(Moment { step: 0, at: Micros(0) });
        StopReason::Reached
    }
}

impl NextStop {
    /// Looks for the next stop, at most `steps_max` steps ahead of the playhead.
    pub(crate) fn find(timeline: &Timeline, stops: &Stops, steps_max: u32) -> Self {
        let scripted = Self::in_script(timeline, steps_max);
        match (scripted, stops.next(timeline.playhead().moment())) {
            (Self::At(us), Some(stop)) => Self::At(us.min(stop.at.0)),
            (_, Some(stop)) => Self::At(stop.at.0),
            (_, None) => scripted,
        }
    }

    /// The same for the stops of the script alone.
    pub(crate) fn in_script(timeline: &Timeline, steps_max: u32) -> Self {
        let passed = timeline.playhead().run.scripted_stops().len();
        if let Some(known) = timeline.history().scripted_stops.get(passed) {
            return Self::At(known.at.0);
        }
        let script = ScriptProgress::of(timeline);
        if !script.has_scripted_stop_left() {
            return Self::NoneLeft;
        }
        let mut finder = PauseFinder { passed, stop: None };
        let mut found = None;
        let mut observer = |seen: Observation<'_>| {
            let is_violated = has_new_violation(seen.run, timeline.violation_reported());
            let reason = finder.observe(seen).or(is_violated.then_some(StopReason::Violation));
            if reason.is_some() {
                found = Some(seen.advance.at());
            }
            reason
        };
        let mut replay = timeline.replay_ahead().until(script.end());
        match (replay.play(&mut timeline.budget(steps_max), &mut observer), found) {
            (_, Some(at)) => Self::At(at.0),
            (StopReason::StepLimit, None) => Self::BeyondLimit,
            (_, None) => Self::Never,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_support::{SECOND_US, scripted_stop, timeline_at};

    fn navigator<'a>(timeline: &'a mut Timeline, stops: &'a Stops) -> Navigator<'a> {
        Navigator { timeline, stops }
    }

    #[test]
    fn finder_ends_replay_at_next_stop() {
        let timeline = timeline_at(2, &[scripted_stop(1), scripted_stop(3), scripted_stop(4)]);
        let mut finder = PauseFinder::new(&timeline, &Stops::default());
        let mut replay = timeline.replay_ahead();
        assert_eq!(
            replay.play(&mut timeline.budget(u32::MAX), &mut finder),
            StopReason::ScriptedStop
        );
        assert_eq!(replay.run().scripted_stops(), [0, 1]);
    }

    #[test]
    fn look_ahead_reports_its_limit() {
        let timeline = timeline_at(0, &[scripted_stop(1)]);
        let find = |steps_max| NextStop::find(&timeline, &Stops::default(), steps_max);
        assert_eq!(find(3), NextStop::BeyondLimit);
        assert_eq!(find(10_000), NextStop::At(SECOND_US));
    }

    #[test]
    fn seeks_both_ways_between_stops() {
        let mut timeline = timeline_at(0, &[scripted_stop(1), scripted_stop(2)]);
        let stops = Stops::default();
        let mut visited = Vec::new();
        for _ in 0..2 {
            assert_eq!(
                navigator(&mut timeline, &stops).seek_next(u32::MAX),
                StopReason::ScriptedStop
            );
            visited.push(timeline.playhead().moment());
        }
        assert_eq!(NextStop::find(&timeline, &stops, 1), NextStop::NoneLeft);
        assert_eq!(navigator(&mut timeline, &stops).seek_previous(), StopReason::ScriptedStop);
        assert_eq!(timeline.playhead().moment(), visited[0]);
        assert_eq!(navigator(&mut timeline, &stops).seek_previous(), StopReason::Reached);
        assert_eq!(timeline.position().step, 0);
    }

    #[test]
    fn stop_between_two_steps_pauses_at_its_time() {
        let mut timeline = timeline_at(1, &[]);
        let at = Micros(SECOND_US + 1);
        let mut finder = PauseFinder { passed: 0, stop: Some(StopPosition { at, step: None }) };
        let until = finder.limit(Micros(2 * SECOND_US));
        let reason = timeline.play(
            until,
            timeline.budget(u32::MAX),
            Granularity::ScriptedStops,
            &mut finder,
        );
        assert_eq!(finder.finish(&mut timeline, reason), StopReason::ScriptedStop);
        assert_eq!(timeline.playhead().at, at);
    }
}
