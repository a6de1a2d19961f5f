//! What a service did for its users, over time.
//!
//! A *lane* follows one [`Topic`], such as who holds a lock, as a list of intervals that each have
//! one [`LaneValue`]. The strip draws lanes, and outcomes, "Why?" and the metrics of outages are
//! derived from them. `claim` says what is true of one, and `text` and `reading` have the words.

mod claim;
mod reading;
mod text;
mod value;

use std::ops::Range;

use protocol::{NodeId, NodeSet};
use run_format::DisplayNames;
use sim::Sentence;

pub use self::claim::{LaneClaim, Recovery};
pub use self::reading::held;
pub(crate) use self::text::key_list;
pub use self::text::rounded_duration;
pub use self::value::{
    Health, LaneValue, Proposal, Resource, ResourceKind, SessionKind, Topic, Waiter,
};

/// The longest ordinary wait for a lock or an election that nobody holds.
const GRANT_US_MAX: u64 = 1_000_000;

/// The lanes of a run up to some time.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Lanes {
    /// The time at which every lane begins, in microseconds. It is zero, unless the run has had more
    /// intervals than are kept.
    pub start_us: u64,
    /// The time at which the last interval of every lane ends, in microseconds.
    pub end_us: u64,
    /// The lanes in the order of their topics, which is that of their importance.
    pub lanes: Vec<Lane>,
    /// The faults, repairs and interventions, in order.
    pub injections: Vec<Injection>,
    /// The id of each node: `s1`.
    pub names: Vec<String>,
    /// What people call the nodes that have another name.
    pub display_names: DisplayNames,
    /// The system's own words.
    pub terms: LaneTerms,
}

/// One topic over time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lane {
    /// What it is about.
    pub topic: Topic,
    /// At least one, in order and without gaps.
    pub intervals: Vec<Interval>,
}

/// A time in which a lane has one value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Interval {
    /// Its start, in microseconds.
    pub from_us: u64,
    /// Its end, in microseconds.
    pub to_us: u64,
    /// The step that began it.
    pub step: u64,
    /// The value.
    pub value: LaneValue,
    /// The requests that ended in it. Only a lane of [`Topic::Requests`] counts them.
    pub requests: RequestTally,
}

/// How the requests of an interval ended.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RequestTally {
    /// How many succeeded.
    pub succeeded: u32,
    /// How many were rejected, and certainly had no effect.
    pub rejected: u32,
    /// How many were given up, and may or may not have taken effect.
    pub indeterminate: u32,
    /// How many of the successes waited for no outage, so that their latency is a typical one.
    pub timed: u32,
    /// The sum of those latencies, in microseconds.
    pub latency_sum_us: u64,
}

/// Something that was done to the run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Injection {
    /// Its time, in microseconds.
    pub at_us: u64,
    /// Its step.
    pub step: u64,
    /// A few words: `c1 crashes`.
    pub label: Sentence,
    /// Whether it ends a fault.
    pub is_repair: bool,
}

/// What a system calls the things that its lanes are about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LaneTerms {
    /// The server that leads: `leader`, `primary` or `master`.
    pub leader: &'static str,
    /// What a client asks for: `request` or `call`. The plural adds an s.
    pub request: &'static str,
    /// Whether clients can elect a leader too, so that a title has to say which one it means.
    pub has_candidates: bool,
}

impl LaneTerms {
    /// `leader` and `request`.
    pub const DEFAULT: Self = Self { leader: "leader", request: "request", has_candidates: false };
}

impl Default for LaneTerms {
    fn default() -> Self {
        Self::DEFAULT
    }
}

impl Lanes {
    /// The lane that the run is about. Of several locks or callers, that is the last one to change.
    pub fn main(&self) -> Option<&Lane> {
        let first = &self.lanes.first()?.topic;
        let peers = self.lanes.iter().filter(|lane| lane.topic.is_like(first));
        peers.rev().max_by_key(|lane| lane.last().step)
    }

    /// Like [`Self::main`], but it passes over a lock that no client has ever wanted.
    pub fn main_in_use(&self) -> Option<&Lane> {
        let is_used = |lane: &&Lane| lane.indices().any(|index| lane.health(index) != Health::Idle);
        let main = self.main()?;
        Some([main].into_iter().chain(&self.lanes).find(is_used).unwrap_or(main))
    }

    /// The znodes or keys that an expiry deletes at the start of the interval with this index. Those
    /// of a lock or an election are left out, because its own lane shows what becomes of them.
    pub fn deleted_by_expiry<'a>(&self, lane: &'a Lane, index: usize) -> &'a [String] {
        let LaneValue::Sessions { deleted, .. } = &lane.intervals[index].value else { return &[] };
        let owners = lane.newly_expired(index);
        let is_contest = |other: &&Lane| matches!(other.topic, Topic::Holder(_) | Topic::Queue(_));
        let mut turns = self.lanes.iter().filter(is_contest).flat_map(|contest| &contest.intervals);
        if owners.is_empty()
            || turns.any(|turn| !turn.value.nodes().intersection(owners).is_empty())
        {
            return &[];
        }
        deleted
    }

    /// Whether the trouble in this interval is only the ordinary wait for a first leader, holder or
    /// list, which every run has.
    pub fn is_start_up(&self, lane: &Lane, index: usize) -> bool {
        let Some(first) = lane.first_normal() else { return false };
        if first <= index || lane.health(index) == Health::Unsafe {
            return false;
        }
        if let Topic::Holder(_) = lane.topic {
            // A client may ask at any time, and is served at once if the servers are up.
            let servers_us = self.get(&Topic::Leader).map_or(0, Lane::ready_us);
            let wait = &lane.intervals[index];
            return wait.to_us <= wait.from_us.max(servers_us) + GRANT_US_MAX;
        }
        // The first value is all that Paxos is about, and only a problem knows what its lane means.
        if matches!(lane.topic, Topic::Chosen | Topic::Custom(..)) {
            return false;
        }
        // What is injected at time zero sets the run up.
        !self.injections.iter().any(|injection| (1..lane.ready_us()).contains(&injection.at_us))
    }

    /// The lane of this topic.
    pub fn get(&self, topic: &Topic) -> Option<&Lane> {
        self.lanes.iter().find(|lane| lane.topic == *topic)
    }

    /// The lane of the clients' sessions, leases or keys, with their kind.
    pub fn sessions(&self) -> Option<(SessionKind, &Lane)> {
        self.lanes.iter().find_map(|lane| {
            if let Topic::Sessions(kind) = lane.topic { Some((kind, lane)) } else { None }
        })
    }

    /// What people call a node, as [`sim::sentence!`] needs it.
    pub fn display_name(&self, node: NodeId) -> String {
        let id = self.name(node);
        self.display_names.get(&id).unwrap_or(&id).to_owned()
    }

    /// The id of a node.
    pub fn name(&self, node: NodeId) -> String {
        self.names.get(usize::from(node.0)).cloned().unwrap_or_default()
    }
}

impl Lane {
    /// The clients whose sessions expire at the start of the interval with this index.
    pub fn newly_expired(&self, index: usize) -> NodeSet {
        let previous = self.intervals[..index].last().map(|previous| previous.value.expired());
        self.intervals[index].value.expired().without(previous.unwrap_or_default())
    }

    /// The interval that is still open at the end of the lanes.
    pub fn last(&self) -> &Interval {
        self.intervals.last().expect("a lane has an interval")
    }

    /// The last interval that begins at or before this time.
    pub fn at(&self, at_us: u64) -> Option<&Interval> {
        self.intervals[..self.intervals.partition_point(|it| it.from_us <= at_us)].last()
    }

    /// The times in which the service is down, in microseconds. Adjacent intervals are one outage, as
    /// when a time without a leader is followed by a leader that commits nothing.
    pub fn outages(&self) -> Vec<Range<u64>> {
        let is_down = |it: &Interval| self.topic.health(&it.value) == Health::Outage;
        let runs = self.intervals.chunk_by(|one, next| is_down(one) == is_down(next));
        let down = runs.filter(|run| is_down(&run[0]));
        down.map(|run| run[0].from_us..run[run.len() - 1].to_us).collect()
    }

    /// The indices of its intervals.
    pub const fn indices(&self) -> Range<usize> {
        0..self.intervals.len()
    }

    /// How good the interval with this index is.
    pub fn health(&self, index: usize) -> Health {
        self.topic.health(&self.intervals[index].value)
    }

    /// The index of the first interval in which the service did its job.
    pub fn first_normal(&self) -> Option<usize> {
        self.indices().find(|index| self.health(*index) == Health::Normal)
    }

    /// When that interval begins, in microseconds, or zero if there is none.
    pub fn ready_us(&self) -> u64 {
        self.first_normal().map_or(0, |index| self.intervals[index].from_us)
    }

    /// The index of the interval that ends the trouble in this one. Only a holder ends a vacancy.
    pub fn recovery(&self, index: usize) -> Option<usize> {
        let next = self.vacancy(index).map_or(index + 1, |vacancy| vacancy.end);
        (next..self.intervals.len()).find(|later| self.health(*later) <= Health::Normal)
    }

    /// The indices of the whole time between two holders, if a client waits for the next one in this
    /// interval. That time includes intervals in which nobody waits.
    pub fn vacancy(&self, index: usize) -> Option<Range<usize>> {
        if !matches!(
            (&self.topic, &self.intervals[index].value),
            (Topic::Holder(_), LaneValue::Nobody)
        ) {
            return None;
        }
        let is_held = |other: &usize| !self.intervals[*other].value.nodes().is_empty();
        let count = self.intervals.len();
        Some((0..index).rfind(is_held)? + 1..(index..count).find(is_held).unwrap_or(count))
    }

    /// Whether no holder follows this interval, and in the end no client waits to become one.
    pub fn is_abandoned(&self, index: usize) -> bool {
        matches!(self.topic, Topic::Holder(_))
            && self.last().value == LaneValue::Idle
            && self.intervals[index..].iter().all(|later| later.value.nodes().is_empty())
    }

    /// Whether it ends in what may be the ordinary wait between two holders of a lock.
    pub fn ends_in_handover(&self) -> bool {
        matches!(&self.topic, Topic::Holder(resource) if resource.kind == ResourceKind::Lock)
            && self.last().value == LaneValue::Nobody
            && self.last().duration_us() <= GRANT_US_MAX
    }

    /// The index of the interval with which the trouble in this one began.
    pub fn onset(&self, index: usize) -> usize {
        self.vacancy(index).map_or(index, |vacancy| vacancy.start)
    }

    /// The time that a sentence about this interval claims: its vacancy, or else its span.
    pub fn told_span(&self, index: usize) -> Range<u64> {
        match self.vacancy(index) {
            Some(Range { start, end }) => {
                self.intervals[start].from_us..self.intervals[end - 1].to_us
            }
            None => self.span(index),
        }
    }

    /// The whole time around the interval at `index` in which the same is wrong: there is no working
    /// leader, or a list has these dead instances, or else lacks these. Other things may change
    /// meanwhile.
    pub fn span(&self, index: usize) -> Range<u64> {
        let is_alike = |other: &&Interval| match (&self.intervals[index].value, &other.value) {
            (LaneValue::List { dead, .. }, LaneValue::List { dead: other, .. })
                if !dead.is_empty() =>
            {
                dead.without(*other).is_empty()
            }
            (LaneValue::List { missing, .. }, LaneValue::List { missing: other, .. }) => {
                !missing.is_empty() && missing.without(*other).is_empty()
            }
            (
                LaneValue::Nobody | LaneValue::Stuck { .. },
                LaneValue::Nobody | LaneValue::Stuck { .. },
            ) => true,
            (LaneValue::Conflict(holders), LaneValue::Conflict(other)) => {
                holders.without(*other).is_empty()
            }
            _ => false,
        };
        let own = &self.intervals[index];
        let first = self.intervals[..index].iter().rev().take_while(is_alike).last();
        let last = self.intervals[index + 1..].iter().take_while(is_alike).last();
        first.unwrap_or(own).from_us..last.unwrap_or(own).to_us
    }
}

impl Interval {
    /// Its length, in microseconds.
    pub const fn duration_us(&self) -> u64 {
        self.to_us - self.from_us
    }
}

impl RequestTally {
    /// How many ended with an error or were given up.
    pub const fn failed(self) -> u32 {
        self.rejected + self.indeterminate
    }

    /// The mean latency in microseconds, without the requests that waited for an outage.
    pub fn latency_us(self) -> Option<u64> {
        self.latency_sum_us.checked_div(self.timed.into())
    }

    /// The requests of both.
    #[must_use]
    pub const fn plus(self, other: Self) -> Self {
        Self {
            succeeded: self.succeeded + other.succeeded,
            rejected: self.rejected + other.rejected,
            indeterminate: self.indeterminate + other.indeterminate,
            timed: self.timed + other.timed,
            latency_sum_us: self.latency_sum_us + other.latency_sum_us,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn adjacent_intervals_are_one_outage() {
        let (node, epoch) = (NodeId(0), 1);
        let leader = LaneValue::Leader { node, epoch };
        let stuck = LaneValue::Stuck { node, epoch };
        let values = [leader.clone(), LaneValue::Nobody, stuck, leader, LaneValue::Nobody];
        let interval = |(step, value)| Interval {
            from_us: 10 * step,
            to_us: 10 * (step + 1),
            step,
            value,
            requests: RequestTally::default(),
        };
        let intervals = (0..).zip(values).map(interval).collect();
        assert_eq!(Lane { topic: Topic::Leader, intervals }.outages(), [10..30, 40..50]);
    }
}
