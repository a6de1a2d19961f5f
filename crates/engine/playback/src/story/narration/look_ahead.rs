//! Searches a copy of the run for the next narrated event that is not a repeat.

use super::Narrator;
use crate::input::control::{NextNarration, Novelty, StopReason};
use crate::observe::replay::{Observation, Observer, Replay};
use crate::story::scripted_stops::PauseFinder;
use crate::story::what_if::Stops;
use crate::timeline::{Timeline, has_new_violation};

/// A search from the playhead on, which can be spread over several frames.
pub(crate) struct LookAhead {
    /// What it has found. Until then the novelty is none, and the time is how far it has come.
    pub(crate) next: NextNarration,
    /// `None` once it has ended.
    search: Option<Search>,
}

struct Search {
    narrator: Narrator,
    replay: Replay,
    steps_left: u32,
}

impl LookAhead {
    /// Prepares a search of at most `steps_max` steps.
    pub(crate) fn new(
        narrator: &Narrator,
        timeline: &Timeline,
        stops: &Stops,
        steps_max: u32,
    ) -> Self {
        let here = timeline.playhead().moment();
        let hop_us = hop_us(timeline);
        if let Some(stop) = stops.awaited(here) {
            return Self { next: by_message(stop.at.0, Novelty::Scripted, hop_us), search: None };
        }
        let search = (0 < steps_max).then(|| Search {
            narrator: narrator.clone(),
            replay: timeline.replay_ahead(),
            steps_left: steps_max,
        });
        Self { next: sudden(here.at.0, Novelty::None, hop_us), search }
    }

    pub(crate) const fn is_searching(&self) -> bool {
        self.search.is_some()
    }

    /// Searches on for at most `steps_max` steps, or until it has passed `until_us`.
    pub(crate) fn resume(&mut self, timeline: &Timeline, steps_max: u32, until_us: u64) {
        let Some(Search { narrator, replay, steps_left }) = &mut self.search else { return };
        let next = &mut self.next;
        let mut budget = timeline.budget(steps_max.min(*steps_left));
        let mut observer = |seen: Observation<'_>| {
            *steps_left -= 1;
            narrator.observe(seen);
            let at_us = next.at_us.max(seen.advance.at().0);
            if narrator.novelty < Novelty::New
                && !has_new_violation(seen.run, timeline.violation_reported())
            {
                *next = sudden(at_us, Novelty::None, next.hop_us);
                return (until_us < at_us).then_some(StopReason::StepLimit);
            }
            let novelty = narrator.novelty.max(Novelty::New);
            *next = narration_of(seen, at_us, novelty, next.hop_us);
            Some(StopReason::Reached)
        };
        let reason = replay.play(&mut budget, &mut observer);
        if reason == StopReason::TimedOut {
            *next = sudden(u64::MAX, Novelty::None, next.hop_us);
        }
        if reason != StopReason::StepLimit || *steps_left == 0 {
            self.search = None;
        }
    }
}

/// See [`crate::Simulation::way_to_stop`].
pub(crate) fn way_to_stop(
    narrator: &Narrator,
    timeline: &Timeline,
    stops: &Stops,
    until_us: u64,
    steps_max: u32,
) -> Vec<NextNarration> {
    let hop_us = hop_us(timeline);
    if let Some(stop) = stops.awaited(timeline.playhead().moment()) {
        return vec![by_message(stop.at.0.min(until_us), Novelty::Scripted, hop_us)];
    }
    let mut narrator = narrator.clone();
    let mut finder = PauseFinder::new(timeline, stops);
    let mut way = Vec::new();
    let mut observer = |seen: Observation<'_>| {
        let at_us = seen.advance.at().0;
        if at_us > until_us {
            return Some(StopReason::Reached);
        }
        let arrival = finder.observe(seen);
        if narrator.observe(seen).or(arrival).is_some() {
            way.push(narration_of(seen, at_us, narrator.novelty, hop_us));
        }
        arrival
    };
    timeline.replay_ahead().play(&mut timeline.budget(steps_max), &mut observer);
    way
}

fn hop_us(timeline: &Timeline) -> u64 {
    timeline.saved().network.delay.draw(u64::MAX / 2)
}

fn narration_of(seen: Observation<'_>, at_us: u64, novelty: Novelty, hop_us: u64) -> NextNarration {
    if seen.follows_message() {
        by_message(at_us, novelty, hop_us)
    } else {
        sudden(at_us, novelty, hop_us)
    }
}

/// An event that nothing on the stage leads up to.
const fn sudden(at_us: u64, novelty: Novelty, hop_us: u64) -> NextNarration {
    NextNarration { at_us, from_us: at_us, novelty, hop_us }
}

/// An event whose cause can be watched for one hop before it.
const fn by_message(at_us: u64, novelty: Novelty, hop_us: u64) -> NextNarration {
    NextNarration { at_us, from_us: at_us.saturating_sub(hop_us), novelty, hop_us }
}

#[cfg(test)]
mod tests {
    use protocol::Micros;

    use super::*;
    use crate::test_support::{SECOND_US, action, timeline_at};

    fn start(timeline: &Timeline, steps_max: u32) -> (Narrator, LookAhead) {
        let narrator = Narrator::new(&timeline.saved().script, timeline.playhead().run.actions());
        let look_ahead = LookAhead::new(&narrator, timeline, &Stops::default(), steps_max);
        (narrator, look_ahead)
    }

    #[test]
    fn predicts_where_play_stops() {
        let mut timeline = timeline_at(1, &[action(2, "crash leader")]);
        let (mut narrator, mut look_ahead) = start(&timeline, u32::MAX);
        look_ahead.resume(&timeline, u32::MAX, u64::MAX);
        let next = look_ahead.next;
        assert_eq!((next.at_us, next.novelty), (2 * SECOND_US, Novelty::New));
        let until = Micros(9 * SECOND_US);
        let played = narrator.play(&mut timeline, &Stops::default(), until, u32::MAX);
        assert_eq!((played.at_us, played.novelty), (next.at_us, next.novelty));
    }

    #[test]
    fn slices_do_not_change_the_result() {
        let timeline = timeline_at(1, &[action(2, "crash leader")]);
        let search = |steps_max: u32, slice: u32| {
            let (_, mut look_ahead) = start(&timeline, steps_max);
            while look_ahead.is_searching() {
                look_ahead.resume(&timeline, slice, look_ahead.next.at_us);
            }
            (look_ahead.next.at_us, look_ahead.next.novelty)
        };
        assert_eq!(search(u32::MAX, 3), (2 * SECOND_US, Novelty::New));
        assert_eq!(search(20, 3), search(20, u32::MAX));
        assert_eq!(search(20, 3).1, Novelty::None);
    }
}
