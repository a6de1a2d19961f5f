//! What a service did for its users, over time.
//!
//! A *lane* follows one [`Topic`], such as who holds a lock, as a list of intervals that each have
//! one [`LaneValue`]. The strip draws lanes, and outcomes, "Why?" and the metrics of outages are
//! derived from them. `text` and `reading` have the words for them.

mod reading;
mod text;
mod value;

use std::ops::Range;

use protocol::NodeId;
use sim::Sentence;

pub use self::reading::held;
pub use self::text::rounded_duration;
pub use self::value::{Health, LaneValue, Resource, ResourceKind, SessionKind, Topic, Waiter};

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
    /// The name of each node.
    pub names: Vec<String>,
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
    /// The node that it pauses, if it is a pause.
    pub paused: Option<NodeId>,
}

/// What a system calls the things that its lanes are about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LaneTerms {
    /// The server that leads: `leader`, `primary` or `master`.
    pub leader: &'static str,
    /// What a client asks for: `request` or `call`. The plural adds an s.
    pub request: &'static str,
}

impl LaneTerms {
    /// `leader` and `request`.
    pub const DEFAULT: Self = Self { leader: "leader", request: "request" };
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

    /// The name of a node, as [`sim::sentence!`] needs it.
    pub fn name(&self, node: NodeId) -> String {
        self.names.get(usize::from(node.0)).cloned().unwrap_or_default()
    }
}

impl Lane {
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
