//! Finds where the lanes of a run differ from those of its baseline.
//!
//! An intervention shifts the timing of everything after it, so lanes are not compared exactly. What
//! counts is an *incident* that only one run has, or another value at the end.

use std::ops::Range;

use protocol::NodeSet;
use view_model::{Health, Interval, Lane, LaneValue, Lanes, Topic};

use crate::lanes::STALL_US_MAX;

/// What the baseline has this often is routine, whenever it happens.
pub(super) const ROUTINE_COUNT: usize = 3;

/// The lanes of one run since the first intervention.
#[derive(Clone, Copy)]
pub(super) struct Window<'a> {
    pub(super) lanes: &'a Lanes,
    /// The time of that intervention.
    pub(super) from_us: u64,
    /// Its step. The baseline has the same steps before it.
    pub(super) from_step: u64,
    /// Whether an intervention changes how long messages or disks take.
    pub(super) changes_delays: bool,
    /// Whether all interventions end faults.
    pub(super) is_repair: bool,
    /// How far apart two times may be, and still count as the same.
    pub(super) tolerance_us: u64,
    /// The lanes of the baseline as far as it was played, which show what is routine.
    pub(super) usual: &'a Lanes,
}

/// A run and its baseline, up to the same time.
#[derive(Clone, Copy)]
pub(super) struct Comparison<'a> {
    pub(super) actual: Window<'a>,
    pub(super) baseline: Window<'a>,
}

impl<'a> Window<'a> {
    /// The intervals of a lane that reach into the window, each with its index.
    pub(super) fn intervals(
        self,
        topic: &Topic,
    ) -> impl Iterator<Item = (usize, &'a Interval)> + use<'a> {
        let intervals = self.lanes.get(topic).map_or(&[][..], |lane| &lane.intervals);
        let reaches = move |(_, it): &(usize, &Interval)| {
            self.from_us < it.to_us || self.from_step <= it.step
        };
        intervals.iter().enumerate().filter(reaches)
    }

    /// Those in which something is wrong, and that are not routine.
    pub(super) fn incidents(self, topic: &Topic) -> Vec<(usize, &'a Interval)> {
        let is_incident = |(index, it): &(usize, &Interval)| {
            Health::Normal < topic.health(&it.value)
                && !self.is_routine(topic, it)
                && !self.is_start_up(topic, *index)
                && !self.is_handover(topic, it)
        };
        self.intervals(topic).filter(is_incident).collect()
    }

    /// The times without a working leader, even routine ones.
    pub(super) fn outages(self) -> Vec<Range<u64>> {
        let mut outages = self.lanes.get(&Topic::Leader).map(Lane::outages).unwrap_or_default();
        outages.retain(|it| self.from_us < it.end || self.from_us == it.start);
        outages
    }

    /// Their total length.
    pub(super) fn leaderless_us(self) -> u64 {
        self.outages().iter().map(|it| it.end - it.start).sum()
    }

    /// The value of a lane at the end.
    pub(super) fn last_value(self, topic: &Topic) -> &'a LaneValue {
        self.lanes.get(topic).map_or(&LaneValue::Idle, |lane| &lane.last().value)
    }

    /// Whether a lock changes hands all the time, so that its holder at one moment is chance.
    pub(super) fn is_busy(self, topic: &Topic) -> bool {
        let (Topic::Holder(resource) | Topic::Queue(resource)) = topic else { return false };
        let topic = Topic::Holder(resource.clone());
        let intervals = self.usual.get(&topic).into_iter().flat_map(|lane| &lane.intervals);
        let is_turn = |it: &&Interval| topic.health(&it.value) == Health::Normal;
        let turns = intervals.filter(|it| self.from_us < it.to_us).filter(is_turn);
        ROUTINE_COUNT <= turns.take(ROUTINE_COUNT).count()
    }

    /// The intervals that begin because a session expires, each with its index and the clients.
    pub(super) fn expiries(self) -> Vec<(usize, &'a Interval, NodeSet)> {
        let Some((_, lane)) = self.lanes.sessions() else { return Vec::new() };
        let expiry = |(index, pair): (usize, &'a [Interval])| {
            let clients = pair[1].value.expired().without(pair[0].value.expired());
            (self.from_step <= pair[1].step && !clients.is_empty()).then_some((
                index + 1,
                &pair[1],
                clients,
            ))
        };
        lane.intervals.windows(2).enumerate().filter_map(expiry).collect()
    }

    /// The clients of which a session has expired.
    pub(super) fn expired(self) -> NodeSet {
        self.expiries()
            .into_iter()
            .fold(NodeSet::default(), |all, (.., clients)| all.union(clients))
    }

    /// The interval in which most requests have a latency, with their mean latency.
    pub(super) fn latency(self) -> Option<(&'a Interval, u64)> {
        let intervals = self.intervals(&Topic::Requests(None)).map(|(_, it)| it);
        let served =
            intervals.filter(|it| matches!(it.value, LaneValue::Served | LaneValue::Failing));
        // One that began before the intervention has the old latency, unless it is the only one.
        let interval = served.max_by_key(|it| {
            (0 < it.requests.timed, self.from_us <= it.from_us, it.requests.timed)
        })?;
        Some((interval, interval.requests.latency_us()?))
    }

    /// Whether an interval is the short wait of the first client to ask for a lock or a list.
    fn is_start_up(self, topic: &Topic, index: usize) -> bool {
        let Some(Lane { topic: Topic::Holder(_) | Topic::List(_), intervals }) =
            self.lanes.get(topic)
        else {
            return false;
        };
        let is_first = index
            .checked_sub(1)
            .is_none_or(|previous| intervals[previous].value == LaneValue::Idle);
        let interval = &intervals[index];
        is_first && interval.value == LaneValue::Nobody && interval.duration_us() < STALL_US_MAX
    }

    /// Whether a lock was free only while a request for it was on its way. If a fault itself has
    /// taken the lock from its holder, even that is news.
    fn is_handover(self, topic: &Topic, interval: &Interval) -> bool {
        matches!(topic, Topic::Holder(_))
            && interval.value == LaneValue::Nobody
            && interval.to_us < self.lanes.end_us
            && interval.duration_us() <= self.tolerance_us
            && self.lanes.injections.iter().all(|it| it.step != interval.step)
    }

    /// Whether the baseline keeps having intervals like this one, such as the handover of a lock.
    fn is_routine(self, topic: &Topic, interval: &Interval) -> bool {
        if topic.health(&interval.value) == Health::Unsafe || matches!(topic, Topic::Requests(_)) {
            return false;
        }
        let is_peer = |it: &&Interval| {
            is_same_trouble(topic, it, interval)
                && interval.duration_us() <= 2 * it.duration_us() + self.tolerance_us
        };
        let usual = self.usual.get(topic).into_iter().flat_map(|lane| &lane.intervals);
        usual.filter(is_peer).nth(ROUTINE_COUNT - 1).is_some()
    }
}

impl<'a> Comparison<'a> {
    /// The same from the side of the baseline, whose incidents the interventions may have averted.
    pub(super) const fn reversed(self) -> Self {
        Self { actual: self.baseline, baseline: self.actual }
    }

    /// The incidents of the run that the baseline does not have, or has for a different time.
    pub(super) fn new_incidents(self, topic: &Topic) -> Vec<(usize, &'a Interval)> {
        let is_near = |a: u64, b: u64, length_us: u64| {
            a.abs_diff(b) <= self.actual.tolerance_us.max(length_us / 3)
        };
        let has_counterpart = |it: &Interval| {
            if let LaneValue::List { .. } = it.value {
                let is_mostly_earlier =
                    3 * (it.to_us - it.from_us.max(self.actual.from_us)) < it.duration_us();
                let is_shared =
                    self.new_faults_in_list(topic, it).iter().all(|nodes| nodes.is_empty());
                return is_shared || is_mostly_earlier && it.to_us < self.actual.lanes.end_us;
            }

            self.baseline.intervals(topic).any(|(_, other)| {
                let length_us = it.duration_us().max(other.duration_us());
                is_same_trouble(topic, it, other)
                    && is_near(it.from_us, other.from_us, length_us)
                    && is_near(it.to_us, other.to_us, length_us)
            })
        };
        self.actual.incidents(topic).into_iter().filter(|(_, it)| !has_counterpart(it)).collect()
    }

    /// Whether the baseline has the same trouble at that time, and for clearly longer.
    pub(super) fn is_longer_in_baseline(self, topic: &Topic, interval: &Interval) -> bool {
        let is_longer = |other: &Interval| {
            is_same_trouble(topic, interval, other)
                && (other.from_us..other.to_us).contains(&interval.from_us.midpoint(interval.to_us))
                && is_clearly_more(
                    other.duration_us(),
                    interval.duration_us(),
                    self.actual.tolerance_us,
                )
        };
        Health::Normal < topic.health(&interval.value)
            && interval.to_us < self.actual.lanes.end_us
            && self.new_faults_in_list(topic, interval).iter().all(|nodes| nodes.is_empty())
            && self.baseline.intervals(topic).any(|(_, it)| is_longer(it))
    }

    /// The dead and the missing instances of a list that the baseline has right. The ends of an
    /// interval are not compared, since lists are replaced at slightly different times.
    pub(super) fn new_faults_in_list(self, topic: &Topic, interval: &Interval) -> [NodeSet; 2] {
        let faults = |value: &LaneValue| {
            if let LaneValue::List { dead, missing } = *value {
                [dead, missing]
            } else {
                Default::default()
            }
        };
        let middle_us = interval.from_us.max(self.actual.from_us).midpoint(interval.to_us);
        let usual = self.baseline.lanes.get(topic).and_then(|lane| lane.at(middle_us));
        let [dead, missing] = faults(&interval.value);
        let [usual_dead, usual_missing] = usual.map(|it| faults(&it.value)).unwrap_or_default();
        [dead.without(usual_dead), missing.without(usual_missing)]
    }

    /// The clients of which a session expires only in the run.
    pub(super) fn newly_expired(self) -> NodeSet {
        self.actual.expired().without(self.baseline.expired())
    }

    /// The lanes in which users would notice a difference, in the order of their importance.
    pub(super) fn differing(self) -> Vec<&'a Topic> {
        let lanes = self.actual.lanes.lanes.iter().chain(&self.baseline.lanes.lanes);
        let mut topics: Vec<&Topic> = lanes.map(|Lane { topic, .. }| topic).collect();
        topics.sort_unstable();
        topics.dedup();
        topics.retain(|topic| self.differs(topic));
        topics
    }

    /// Whether users would notice a difference in this lane.
    pub(super) fn differs(self, topic: &Topic) -> bool {
        let has_incident =
            [self, self.reversed()].iter().any(|it| !it.new_incidents(topic).is_empty());
        let [actual, baseline] = [self.actual, self.baseline].map(|it| it.last_value(topic));
        match topic {
            Topic::Sessions(_) => self.actual.expired() != self.baseline.expired(),
            Topic::Requests(_) => {
                self.trouble_differs(topic)
                    || *topic == Topic::Requests(None) && self.latency_differs()
            }
            // A caller that is down has no list, which hurts nobody.
            Topic::List(_) => has_incident,
            Topic::Holder(_) if self.actual.is_busy(topic) => {
                has_incident || self.long_turn(topic).is_some()
            }
            Topic::Queue(_) if self.actual.is_busy(topic) => false,
            // Where no leader lasts in either run, only the time without one can be compared.
            Topic::Leader
                if [self.actual, self.baseline]
                    .iter()
                    .all(|it| ROUTINE_COUNT <= it.outages().len())
                    || [actual, baseline].iter().all(|it| topic.health(it) == Health::Outage) =>
            {
                let [actual_us, baseline_us] =
                    [self.actual, self.baseline].map(Window::leaderless_us);
                is_clearly_more(
                    actual_us.max(baseline_us),
                    actual_us.min(baseline_us),
                    self.actual.tolerance_us,
                )
            }
            Topic::Leader | Topic::Holder(_) | Topic::Chosen | Topic::Custom(..) => {
                has_incident || !actual.is_like(baseline)
            }
            Topic::Queue(_) | Topic::StaleLeaders | Topic::Masters | Topic::Learned => {
                actual != baseline
            }
        }
    }

    /// A turn at a busy lock that is much longer than any in the baseline.
    pub(super) fn long_turn(self, topic: &Topic) -> Option<(usize, &'a Interval)> {
        let is_turn = |it: &&Interval| matches!(it.value, LaneValue::Holder(_));
        let usual = self.actual.usual.get(topic)?.intervals.iter().filter(is_turn);
        let limit_us = 2 * usual.map(Interval::duration_us).max()? + self.actual.tolerance_us;
        self.actual.intervals(topic).find(|(_, it)| is_turn(it) && limit_us < it.duration_us())
    }

    /// Whether a fault makes clearly more requests fail or wait, or a repair clearly fewer. A fault
    /// averts trouble only by stopping a client, or by chance.
    pub(super) fn trouble_differs(self, topic: &Topic) -> bool {
        let windows = if self.actual.is_repair {
            [self.baseline, self.actual]
        } else {
            [self.actual, self.baseline]
        };
        let [(failed, held_us), (fewer_failed, less_held_us)] = windows.map(|window| {
            let incidents = window.incidents(topic);
            let failed =
                incidents.iter().map(|(_, it)| u64::from(it.requests.failed())).sum::<u64>();
            (failed, incidents.iter().map(|(_, it)| it.duration_us()).sum::<u64>())
        });
        // Beside many failures, the waits of the other requests are of no interest.
        let has_many = ROUTINE_COUNT as u64 <= failed.min(fewer_failed);
        let is_stuck = windows.map(|it| *it.last_value(topic) == LaneValue::Stalled);
        is_clearly_more(failed, fewer_failed, 0)
            || is_stuck == [true, false] && less_held_us + self.actual.tolerance_us < held_us
            || !has_many && is_clearly_more(held_us, less_held_us, self.actual.tolerance_us)
    }

    /// Whether only the run serves requests, or a fault slows them, or a repair speeds them up.
    pub(super) fn latency_differs(self) -> bool {
        let Some((interval, us)) = self.actual.latency() else { return false };
        let Some((usual, usual_us)) = self.baseline.latency() else {
            let mut usual = self.baseline.intervals(&Topic::Requests(None));
            return self.actual.from_us <= interval.from_us
                && usual.all(|(_, it)| it.requests.succeeded == 0);
        };
        // Reads are quicker than writes, so a mean of other requests would differ by itself.
        let [count, usual_count] = [interval, usual].map(|it| it.requests.timed);
        let is_comparable = self.actual.changes_delays
            || count == usual_count
            || ROUTINE_COUNT < count.min(usual_count) as usize;
        let differs_from = |usual_us: u64| {
            let [quick_us, slow_us] =
                if self.actual.is_repair { [us, usual_us] } else { [usual_us, us] };
            is_clearly_more(slow_us, quick_us, 0)
        };
        is_comparable
            && differs_from(usual_us)
            && self.later_latency_us(usual).is_none_or(differs_from)
    }

    /// The mean latency in an interval of the baseline, without the requests from before the
    /// interventions. A fault divides that interval only in the run, whose first piece has those.
    fn later_latency_us(self, usual: &Interval) -> Option<u64> {
        let lane = self.actual.lanes.get(&Topic::Requests(None))?;
        let earlier = lane.at(usual.from_us).filter(|it| it.to_us <= self.actual.from_us)?.requests;
        let count = usual.requests.timed.checked_sub(earlier.timed)?;
        usual.requests.latency_sum_us.checked_sub(earlier.latency_sum_us)?.checked_div(count.into())
    }
}

/// Whether a figure exceeds another by more than half, and by more than `noise`.
fn is_clearly_more(one: u64, other: u64, noise: u64) -> bool {
    other + noise.max(other / 2) < one
}

/// Whether two intervals are wrong in the same way, whichever nodes they concern.
fn is_same_trouble(topic: &Topic, one: &Interval, other: &Interval) -> bool {
    std::mem::discriminant(&one.value) == std::mem::discriminant(&other.value)
        && topic.health(&one.value) == topic.health(&other.value)
}
