//! Keeps the intervals that have ended, and joins them with the open ones into lanes.

use std::collections::{BTreeMap, VecDeque};

use protocol::{Micros, NodeId};
use system_api::Config;
use view_model::{Injection, Interval, Lane, LaneValue, Lanes, RequestTally, Topic};

use super::requests::IDLE_US_MAX;
use super::{LaneTracker, STALL_US_MAX, begin};
use crate::input::control::StopReason;
use crate::observe::marks::step_mark;
use crate::observe::replay::{Moment, Observation, Observer};

/// The most intervals and the most injections that are kept. The oldest are dropped first.
const RECORDS_MAX: usize = 8_192;
/// How many intervals count as recent. They show who has just lost a session.
const RECENT_MAX: usize = 16;
/// Failures belong to one interval if at most this many requests succeed between them.
const SUCCESSES_BETWEEN_MAX: u32 = 5;

/// The past of the lanes.
#[derive(Clone, Debug, Default)]
pub(crate) struct LaneLog {
    /// Each with the step that ended it.
    ended: VecDeque<(u64, Topic, Interval)>,
    /// Those of them with two holders, which outlast the others because they raise alerts.
    conflicts: Vec<(u64, Topic, Interval)>,
    injections: VecDeque<Injection>,
    /// The end of the latest interval that was dropped, in microseconds.
    start_us: u64,
}

/// Follows the lanes of a replay.
#[derive(Clone, Debug)]
pub(crate) struct LaneRecorder {
    tracker: LaneTracker,
    log: LaneLog,
}

impl LaneLog {
    /// Adds what the tracker has read in this step.
    pub(crate) fn record(&mut self, step: u64, tracker: &LaneTracker) {
        for (topic, interval) in &tracker.ended {
            let record = (step, topic.clone(), interval.clone());
            if is_conflict(interval) && self.conflicts.len() < RECORDS_MAX {
                self.conflicts.push(record.clone());
            }
            self.ended.push_back(record);
        }
        while RECORDS_MAX < self.ended.len()
            && let Some((_, _, dropped)) = self.ended.pop_front()
        {
            self.start_us = self.start_us.max(dropped.to_us);
        }
        self.injections.extend(tracker.injection.clone());
        if RECORDS_MAX < self.injections.len() {
            self.injections.pop_front();
        }
    }

    /// The last fault up to this step that is no repair.
    pub(crate) fn last_fault(&self, step: u64) -> Option<&Injection> {
        self.injections.iter().rfind(|injection| injection.step <= step && !injection.is_repair)
    }

    /// Forgets what came after this moment.
    pub(crate) fn truncate(&mut self, here: Moment) {
        self.ended.truncate(self.ended.partition_point(|(step, ..)| *step <= here.step));
        self.conflicts.retain(|(step, ..)| *step <= here.step);
        self.injections.truncate(self.injections.partition_point(|it| it.step <= here.step));
        self.start_us = self.start_us.min(here.at.0);
    }

    /// The intervals with two holders, up to the last step. The tracker is at that step.
    pub(crate) fn conflicts(&self, tracker: &LaneTracker, now: Micros) -> Vec<(Topic, Interval)> {
        let ended = self.conflicts.iter().map(|(_, topic, it)| (topic.clone(), it.clone()));
        let open = tracker.open.iter().filter(|(_, it)| is_conflict(it));
        let open = open.map(|(topic, it)| (topic.clone(), Interval { to_us: now.0, ..it.clone() }));
        ended.chain(open).collect()
    }

    /// Only the last few intervals that have ended up to this step, and no injections.
    pub(crate) fn recent(&self, step: u64) -> Self {
        let end = self.ended.partition_point(|(ended, ..)| *ended <= step);
        let ended = self.ended.range(end.saturating_sub(RECENT_MAX)..end).cloned().collect();
        Self { ended, start_us: self.start_us, ..Self::default() }
    }

    /// The lanes up to a moment, at which the tracker is.
    pub(crate) fn lanes(&self, tracker: &LaneTracker, config: &Config, now: Moment) -> Lanes {
        let start_us = self.start_us.min(now.at.0);
        let ended = self.ended.iter().take_while(|(step, ..)| *step <= now.step);
        let ended = ended.map(|(_, topic, interval)| (topic.clone(), interval.clone()));
        let mut by_topic: BTreeMap<Topic, Vec<Interval>> = BTreeMap::new();
        for (topic, interval) in ended.chain(tracker.remaining(now)) {
            if start_us <= interval.to_us {
                let from_us = interval.from_us.max(start_us);
                by_topic.entry(topic).or_default().push(Interval { from_us, ..interval });
            }
        }
        let mut lanes: Vec<Lane> = by_topic
            .into_iter()
            .map(|(topic, it)| lane(topic, it, start_us))
            .filter(is_told)
            .collect();
        let is_of_one_client = |lane: &Lane| matches!(lane.topic, Topic::Requests(Some(_)));
        // The requests of the only client are those of all.
        if lanes.iter().filter(|lane| is_of_one_client(lane)).count() == 1 {
            lanes.retain(|lane| !is_of_one_client(lane));
        }
        let is_in_range = |it: &&Injection| it.step <= now.step && start_us <= it.at_us;
        Lanes {
            start_us,
            end_us: now.at.0,
            lanes,
            injections: self.injections.iter().filter(is_in_range).cloned().collect(),
            display_names: config.roster.display_names().clone(),
            names: (0..config.roster.count()).map(|id| config.roster.name(NodeId(id))).collect(),
            terms: config.system.spec().texts.lane_terms,
        }
    }
}

const fn is_conflict(interval: &Interval) -> bool {
    matches!(interval.value, LaneValue::Conflict(_))
}

/// Whether a lane says anything. A free lock does, and so does a value that nobody has proposed.
fn is_told(lane: &Lane) -> bool {
    matches!(lane.topic, Topic::Holder(_) | Topic::Chosen)
        || lane.intervals.iter().any(|it| it.value != LaneValue::Idle)
}

/// A lane from its intervals as they were recorded.
fn lane(topic: Topic, recorded: Vec<Interval>, start_us: u64) -> Lane {
    let start = begin(LaneValue::Idle, Moment { step: 0, at: Micros(start_us) });
    let padding = Interval { to_us: recorded[0].from_us, ..start };
    let last = recorded.len();
    let is_role = matches!(topic, Topic::Leader | Topic::Holder(_));
    let mut intervals: Vec<Interval> = Vec::new();
    for (index, interval) in [padding].into_iter().chain(recorded).enumerate() {
        // Several steps of one instant may pass through a value that no user could notice. A
        // leader or a holder counts however briefly it lasts.
        let is_fleeting = interval.duration_us() == 0
            && index < last
            && interval.requests == RequestTally::default()
            && (!is_role || interval.value.nodes().is_empty());
        if !is_fleeting {
            intervals.push(interval);
            join_last(&mut intervals);
        }
    }
    Lane { topic, intervals }
}

/// Joins the last interval with the earlier one that it continues, and with those between them.
fn join_last(intervals: &mut Vec<Interval>) {
    // Two stalls become a time of failures, which may continue an earlier one.
    while let Some((first, value)) = continued(intervals) {
        for interval in intervals.split_off(first + 1) {
            intervals[first].to_us = interval.to_us;
            intervals[first].requests = intervals[first].requests.plus(interval.requests);
        }
        intervals[first].value = value;
    }
}

/// The index of the interval that the last one continues, and the value of both together.
#[expect(clippy::wildcard_enum_match_arm, reason = "only requests are joined across other values")]
fn continued(intervals: &[Interval]) -> Option<(usize, LaneValue)> {
    let (last, earlier) = intervals.split_last()?;
    // A short pause of the client interrupts the record of a stall, but not the stall.
    if let Some(previous) = earlier.last()
        && [previous, last].iter().all(|it| it.value == LaneValue::Stalled)
        && previous.requests.succeeded == 0
    {
        return Some((earlier.len() - 1, LaneValue::Stalled));
    }
    let mut successes = 0;
    for (index, candidate) in earlier.iter().enumerate().rev() {
        let gap_us = last.from_us - candidate.to_us;
        if IDLE_US_MAX < gap_us {
            return None;
        }
        if is_hiccup(candidate) && is_hiccup(last) {
            return recurs(candidate, last, successes).then_some((index, LaneValue::Failing));
        }
        // Two stalls have a success between them.
        if candidate.value == last.value && last.value != LaneValue::Stalled {
            return has_similar_latency(candidate, last).then(|| (index, last.value.clone()));
        }
        successes += candidate.requests.succeeded;
        let may_lie_between = match candidate.value {
            LaneValue::Idle => last.value == LaneValue::Served || is_hiccup(last),
            LaneValue::Served => is_hiccup(last) && successes <= SUCCESSES_BETWEEN_MAX,
            _ => false,
        };
        if !may_lie_between {
            return None;
        }
    }
    None
}

/// Whether requests fail, or stall too briefly for an alert.
fn is_hiccup(interval: &Interval) -> bool {
    interval.value == LaneValue::Failing
        || interval.value == LaneValue::Stalled && interval.duration_us() <= STALL_US_MAX
}

/// Whether two hiccups with this many successes between them are one time of failures, as when
/// every third call goes to a dead instance. The stall of a failover keeps its own interval.
fn recurs(earlier: &Interval, later: &Interval, successes: u32) -> bool {
    let is_close = later.from_us - earlier.to_us <= STALL_US_MAX;
    match [earlier, later].map(|it| it.value == LaneValue::Stalled) {
        [false, false] => true,
        [true, true] => is_close && 0 < successes + earlier.requests.succeeded,
        [true, false] => is_close && 0 < successes,
        [false, true] => is_close && (0 < successes || later.duration_us() < earlier.duration_us()),
    }
}

/// A fault begins a new interval of served requests, which stays apart if it changed their latency.
fn has_similar_latency(one: &Interval, other: &Interval) -> bool {
    let latencies = one.requests.latency_us().zip(other.requests.latency_us());
    one.value != LaneValue::Served || latencies.is_none_or(|(a, b)| 2 * a.max(b) <= 3 * a.min(b))
}

impl LaneRecorder {
    /// For a replay from the start of a run.
    pub(crate) fn new(config: &Config) -> Self {
        Self { tracker: LaneTracker::new(config), log: LaneLog::default() }
    }

    /// For a replay from the moment at which this tracker is, in a run with this log.
    pub(crate) fn resume(tracker: &LaneTracker, log: &LaneLog, here: Moment) -> Self {
        let mut log = log.clone();
        log.truncate(here);
        Self { tracker: tracker.clone(), log }
    }

    /// Whether the last step has changed a lane that is not about requests.
    pub(crate) fn has_changed_service(&self) -> bool {
        self.tracker.ended.iter().any(|(topic, _)| !matches!(topic, Topic::Requests(_)))
    }

    /// The lanes of the replay, which has been played up to this moment.
    pub(crate) fn lanes(&self, config: &Config, now: Moment) -> Lanes {
        self.log.lanes(&self.tracker, config, now)
    }
}

impl Observer for LaneRecorder {
    fn observe(&mut self, seen: Observation<'_>) -> Option<StopReason> {
        let step = seen.step()?;
        let world = seen.run.world();
        let mark = step_mark(world.config().system, &step.choice, seen.events);
        self.tracker.observe(seen.run, step, seen.events, mark);
        self.log.record(world.steps(), &self.tracker);
        None
    }
}

#[cfg(test)]
mod tests {
    use LaneValue::{Failing, Idle, Served, Stalled};
    use view_model::{Resource, ResourceKind};

    use super::*;

    /// Joins intervals of one second, each with its number of successes and their latency.
    fn joined(recorded: &[(LaneValue, u32, u64)]) -> Vec<(LaneValue, u64)> {
        let interval = |(second, (value, succeeded, latency_us)): (u64, &(LaneValue, u32, u64))| {
            let latency_sum_us = u64::from(*succeeded) * latency_us;
            let (succeeded, timed) = (*succeeded, *succeeded);
            Interval {
                from_us: second * 1_000_000,
                to_us: (second + 1) * 1_000_000,
                step: second,
                value: value.clone(),
                requests: RequestTally {
                    succeeded,
                    timed,
                    latency_sum_us,
                    ..RequestTally::default()
                },
            }
        };
        let lane = lane(Topic::Requests(None), (0..).zip(recorded).map(interval).collect(), 0);
        lane.intervals.iter().map(|it| (it.value.clone(), it.duration_us() / 1_000_000)).collect()
    }

    #[test]
    fn few_successes_do_not_end_failures() {
        let failing = (Failing, 0, 0);
        assert_eq!(joined(&[failing.clone(), (Served, 2, 9), failing.clone()]), [(Failing, 3)]);
        assert_eq!(joined(&[failing.clone(), (Served, 6, 9), failing]).len(), 3);
    }

    #[test]
    fn stalls_that_end_in_success_are_not_one_stall() {
        assert_eq!(joined(&[(Stalled, 1, 0), (Stalled, 1, 0), (Stalled, 1, 0)]), [(Failing, 3)]);
        assert_eq!(joined(&[(Stalled, 1, 0), (Failing, 1, 0), (Served, 9, 9)]).len(), 3);
    }

    #[test]
    fn stalls_without_success_between_are_one() {
        assert_eq!(joined(&[(Stalled, 0, 0), (Stalled, 1, 0)]), [(Stalled, 2)]);
    }

    #[test]
    fn only_a_change_of_latency_divides_served_requests() {
        assert_eq!(joined(&[(Served, 3, 40), (Idle, 0, 0), (Served, 3, 50)]), [(Served, 3)]);
        assert_eq!(joined(&[(Served, 3, 40), (Served, 3, 200)]), [(Served, 1), (Served, 1)]);
        assert_eq!(joined(&[(Served, 3, 40), (Stalled, 1, 0), (Served, 3, 40)]).len(), 3);
    }

    #[test]
    fn success_divides_two_long_stalls() {
        let stall = |from_us: u64| Interval {
            from_us,
            to_us: from_us + 2 * STALL_US_MAX,
            step: from_us,
            value: Stalled,
            requests: RequestTally { succeeded: 1, ..RequestTally::default() },
        };
        let stalls = vec![stall(0), stall(2 * STALL_US_MAX)];
        assert_eq!(lane(Topic::Requests(None), stalls.clone(), 0).intervals, stalls);
    }

    #[test]
    fn oldest_intervals_are_dropped() {
        let mut tracker = LaneTracker::default();
        let mut log = LaneLog::default();
        for step in 0..RECORDS_MAX as u64 + 10 {
            let value = if step % 2 == 0 { LaneValue::Nobody } else { Idle };
            tracker.ended.clear();
            tracker.set(Topic::Leader, value, Moment { step, at: Micros(step) });
            log.record(step, &tracker);
        }
        assert_eq!((log.ended.len(), log.start_us), (RECORDS_MAX, 9));
    }

    #[test]
    fn conflict_outlasts_the_dropped_intervals() {
        let lock = Topic::Holder(Resource { kind: ResourceKind::Lock, name: "lock".into() });
        let conflict = LaneValue::Conflict([NodeId(0), NodeId(1)].into_iter().collect());
        let mut tracker = LaneTracker::default();
        let mut log = LaneLog::default();
        let turns = [LaneValue::Nobody, Idle].into_iter().cycle().take(RECORDS_MAX + 10);
        for (step, value) in (0..).zip([conflict.clone()].into_iter().chain(turns)) {
            tracker.ended.clear();
            tracker.set(lock.clone(), value, Moment { step, at: Micros(step) });
            log.record(step, &tracker);
        }
        let [(_, kept)] = &log.conflicts(&tracker, Micros(10_000))[..] else {
            panic!("there is one")
        };
        assert_eq!((&kept.value, kept.from_us, kept.to_us), (&conflict, 0, 1));
    }
}
