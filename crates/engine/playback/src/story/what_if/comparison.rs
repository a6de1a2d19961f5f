//! Finds the lane in which a run differs from its baseline.
//!
//! An intervention shifts the timing of everything after it, so lanes are not compared exactly. What
//! counts is an *incident* that only one run has, or another value at the end.

use std::cmp::Reverse;

use view_model::{Effect, Health, Interval, Lane, LaneValue, Lanes, Topic};

/// A mean of fewer latencies is chance, because reads are quicker than writes.
const SAMPLE_MIN: u32 = 4;

/// The lanes of a run and of its baseline, from the intervention on.
#[derive(Clone, Copy)]
pub(super) struct Comparison<'a> {
    pub(super) actual: &'a Lanes,
    /// Empty for a run without an intervention, in which everything is news.
    pub(super) baseline: &'a Lanes,
    /// The lanes that both have, up to the intervention.
    pub(super) before: &'a Lanes,
    /// The time of the intervention, in microseconds.
    pub(super) from_us: u64,
    /// Its step. Both runs have the same steps before it.
    pub(super) from_step: u64,
    /// Trouble that is over in this time is only a round trip, as for a free lock.
    pub(super) round_trips_us: u64,
    pub(super) has_new_note: bool,
    pub(super) changes_delays: bool,
    /// Whether the ordinary start-up is no incident. A baseline makes this needless, by having it too.
    pub(super) skips_start_up: bool,
}

impl<'a> Comparison<'a> {
    /// The same from the side of the baseline, whose incidents the intervention may have averted.
    pub(super) const fn reversed(self) -> Self {
        Self { actual: self.baseline, baseline: self.actual, ..self }
    }

    /// The lane to read aloud, and what is news in it. None if the run has no lane.
    pub(super) fn effect(self, main: Option<&Topic>) -> Option<(&'a Lane, Effect)> {
        let main = main.and_then(|topic| self.actual.get(topic)).or_else(|| self.actual.main())?;
        let lanes = || self.actual.lanes.iter();
        // Each lock and each caller has a lane of its own.
        let peers = || lanes().filter(|lane| lane.topic.is_like(&main.topic));
        if let Some(found) = self.worst_incident(peers()) {
            return Some(found);
        }
        if let Some(lane) = [main].into_iter().chain(peers()).find(|lane| self.ends_otherwise(lane))
        {
            // The last incident has led to that end.
            let last = self.incidents(lane).last().map(|index| lane.span(index));
            let incident = self.incidents(lane).find(|index| Some(lane.span(*index)) == last);
            return Some((lane, incident.map_or(Effect::Ending, Effect::Incident)));
        }
        let others = lanes().filter(|lane| !lane.topic.is_like(&main.topic));
        let found = self.worst_incident(others.filter(|lane| concerns_users(lane)));
        found.or_else(|| self.latency()).or(Some((main, Effect::None)))
    }

    /// The indices of the intervals in which something is wrong, up to or after the intervention.
    pub(super) fn incidents(self, lane: &'a Lane) -> impl Iterator<Item = usize> + Clone {
        (0..lane.intervals.len()).filter(move |index| {
            let (health, span) = (lane.health(*index), lane.span(*index));
            let is_brief = span.end - span.start <= self.round_trips_us
                && span.end < self.actual.end_us
                && health < Health::Unsafe
                && lane.intervals[*index].requests.failed() == 0;
            Health::Normal < health
                && !is_brief
                && self.from_us <= lane.intervals[*index].to_us
                && !(self.skips_start_up && self.actual.is_start_up(lane, *index))
        })
    }

    /// Those of them that are news.
    pub(super) fn new_incidents(self, lane: &'a Lane) -> Vec<usize> {
        let own = || self.incidents(lane);
        let Some(other) = self.baseline.get(&lane.topic) else { return own().collect() };
        let usual = || self.reversed().incidents(other).map(|index| &other.intervals[index]);
        let is_unusual =
            |index: &usize| usual().all(|usual| !has_trouble_of(usual, &lane.intervals[*index]));
        if own().any(|index| is_unusual(&index)) {
            return own().filter(is_unusual).collect();
        }
        // A mere difference in duration is chance, unless something explains it.
        let own_us: u64 = own().map(|index| lane.intervals[index].duration_us()).sum();
        let usual_us = usual().map(Interval::duration_us).sum();
        let is_explained = self.has_new_note || self.changes_delays;
        if is_explained && differ_clearly(own_us, usual_us) { own().collect() } else { Vec::new() }
    }

    /// The worst new incident in these lanes, and of equally bad ones the longest.
    pub(super) fn worst_incident(
        self,
        lanes: impl Iterator<Item = &'a Lane>,
    ) -> Option<(&'a Lane, Effect)> {
        let incidents = lanes
            .flat_map(|lane| self.new_incidents(lane).into_iter().map(move |index| (lane, index)));
        // Of the intervals of one outage, the first is chosen.
        let (lane, index) = incidents.min_by_key(|(lane, index)| {
            let span = lane.span(*index);
            Reverse((lane.health(*index), span.end - span.start.max(self.from_us)))
        })?;
        Some((lane, Effect::Incident(index)))
    }

    /// Whether this lane ends in a new incident.
    pub(super) fn ends_in_trouble(self, lane: &'a Lane) -> bool {
        !lane.ends_in_handover()
            && self.new_incidents(lane).last() == Some(&(lane.intervals.len() - 1))
    }

    /// The topic of the reported lane, if it does.
    pub(super) fn lasting(self, reported: Option<(&'a Lane, Effect)>) -> Option<Topic> {
        let (lane, _) = reported?;
        self.ends_in_trouble(lane).then(|| lane.topic.clone())
    }

    /// Whether the lane ends with another value, or had another before it fell idle.
    fn ends_otherwise(self, lane: &Lane) -> bool {
        let Some(other) = self.baseline.get(&lane.topic) else {
            return !self.baseline.lanes.is_empty();
        };
        let [own, usual] = [lane, other].map(|lane| {
            let mut values = lane.intervals.iter().map(|interval| &interval.value);
            values.rfind(|value| **value != LaneValue::Idle).unwrap_or(&LaneValue::Idle)
        });
        !lane.last().value.is_like(&other.last().value) || !own.is_like(usual)
    }

    /// The lane of the requests, if they take clearly more or less time than in the baseline.
    pub(super) fn latency(self) -> Option<(&'a Lane, Effect)> {
        let topic = Topic::Requests(None);
        let (mean_us, usual_us) = (self.latency_us(self.actual)?, self.latency_us(self.baseline)?);
        let lane = self.actual.get(&topic)?;
        differ_clearly(mean_us, usual_us).then_some((lane, Effect::Latency { mean_us, usual_us }))
    }

    /// The mean latency of the last requests that were served, without those before the intervention.
    fn latency_us(self, lanes: &Lanes) -> Option<u64> {
        let served = last_served(lanes)?;
        let earlier = last_served(self.before).filter(|earlier| earlier.step == served.step);
        let earlier = earlier.map_or_default(|interval| interval.requests);
        let count = served.requests.timed.checked_sub(earlier.timed)?;
        if served.to_us <= self.from_us || (count < SAMPLE_MIN && !self.changes_delays) {
            return None;
        }
        served
            .requests
            .latency_sum_us
            .checked_sub(earlier.latency_sum_us)?
            .checked_div(count.into())
    }
}

/// Whether an incident of the baseline makes one of the run no news.
fn has_trouble_of(usual: &Interval, own: &Interval) -> bool {
    match (&usual.value, &own.value) {
        // Timing decides whether the same unanswered requests are one stall, or a row of failures.
        (LaneValue::Stalled, LaneValue::Failing) => {
            own.requests.failed() <= usual.requests.failed()
        }
        (usual, own) => usual.is_like(own),
    }
}

fn last_served(lanes: &Lanes) -> Option<&Interval> {
    let mut intervals = lanes.get(&Topic::Requests(None))?.intervals.iter();
    intervals.rfind(|interval| interval.value == LaneValue::Served && 0 < interval.requests.timed)
}

/// Whether trouble in this lane is worth telling although the main lane has none.
pub(super) const fn concerns_users(lane: &Lane) -> bool {
    !matches!(lane.topic, Topic::Requests(Some(_)) | Topic::StaleLeaders)
}

/// Whether one figure exceeds the other by more than half.
fn differ_clearly(one: u64, other: u64) -> bool {
    3 * one.min(other) < 2 * one.max(other)
}

#[cfg(test)]
mod tests {
    use view_model::LaneValue::{Failing, Stalled};
    use view_model::RequestTally;

    use super::*;

    fn incident(value: LaneValue, indeterminate: u32) -> Interval {
        let requests = RequestTally { indeterminate, ..RequestTally::default() };
        Interval { from_us: 0, to_us: 1_000, step: 0, value, requests }
    }

    #[test]
    fn worse_trouble_than_in_the_baseline_is_news() {
        assert!(has_trouble_of(&incident(Stalled, 2), &incident(Failing, 2)));
        assert!(!has_trouble_of(&incident(Stalled, 2), &incident(Failing, 3)));
        assert!(!has_trouble_of(&incident(Failing, 2), &incident(Stalled, 2)));
    }
}
