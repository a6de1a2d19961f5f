//! What is claimed about a lane, as data. `reading` has the words for it.

use std::ops::Range;

use protocol::{NodeId, NodeSet};

use super::{Health, Lane, LaneValue, Lanes, RequestTally, Resource, Topic, Waiter};

/// From this many outages on, their number says more than the longest of them.
const REPEATS_MIN: usize = 3;

/// What one sentence says about a lane. A span is in microseconds, and goes on if it ends where the
/// lanes do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LaneClaim {
    /// This was so for this whole span: `nobody led for 2.1 s`.
    Lasted(LaneValue, Range<u64>),
    /// `nobody led for 9.6 s, of which c2 waited 6.6 s`.
    Waited {
        /// The clients that waited throughout.
        waiters: NodeSet,
        /// The span of their wait.
        wait: Range<u64>,
        /// The whole span since the last holder, if there was one.
        vacancy: Option<Range<u64>>,
    },
    /// Requests failed or waited in this span: `in 2 s, 3 requests failed`.
    Failed(RequestTally, Range<u64>),
    /// Trouble came and went: `3 times, nobody led, for 883 ms in all`.
    Repeated {
        /// One of its values.
        value: LaneValue,
        /// How often.
        count: usize,
        /// For how long in all, in microseconds.
        total_us: u64,
    },
    /// This value ended the trouble of the claim before: `then c2 took over`.
    Then(LaneValue, Recovery),
    /// What the interval with this index has changed, in the present tense.
    Change(usize),
    /// The same for the last interval, after a claim about the past: `now no candidate is left`.
    Now,
    /// A claim about the past, after one about the present.
    Earlier(Box<Self>),
    /// `c1 still leads, and c3 now watches n-0`.
    Leads {
        /// The leader or holder at the end.
        node: NodeId,
        /// Whether it has been since before the fault.
        is_unchanged: bool,
        /// Whether its session, lease or key is gone.
        only_believes: bool,
        /// A client that has turned to another predecessor since the fault.
        moved: Option<Waiter>,
    },
    /// The last leader or holder has followed these: `c1 led, and then c2 took over`.
    TookOver(NodeId, NodeSet),
    /// `c1 and c2 held the lock in turn`.
    Turns(NodeSet),
    /// `a request takes 41 ms on average`.
    Latency(RequestTally),
    /// `a request takes 144 ms instead of 66 ms`.
    OtherLatency {
        /// The mean latency, in microseconds.
        mean_us: u64,
        /// That in the baseline.
        usual_us: u64,
    },
}

/// How a value that ends some trouble relates to those before.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Recovery {
    /// The service had not worked yet.
    First,
    /// It is the one from before the trouble.
    Same,
    /// It is another one.
    Other,
    /// It is what is left of a conflict.
    Remaining,
}

#[expect(clippy::wildcard_enum_match_arm, reason = "each topic takes only a few of the values")]
impl Lanes {
    /// What has lasted in the interval with this index, and for how long.
    pub(crate) fn duration(&self, lane: &Lane, index: usize) -> LaneClaim {
        let (interval, span) = (&lane.intervals[index], lane.told_span(index));
        let own = interval.from_us..interval.to_us;
        match (&interval.value, &lane.topic) {
            // A conflict matters however short it was, and a change would be told as still true.
            (LaneValue::Conflict(_), _) if own.end < lane.last().to_us => {
                LaneClaim::Lasted(interval.value.clone(), span)
            }
            _ if span.is_empty() => LaneClaim::Change(index),
            (_, Topic::Requests(_)) => requests_in(lane, index),
            (LaneValue::Nobody, Topic::Holder(resource))
                if lane.vacancy(index).is_none() || span.start < own.start =>
            {
                let vacancy = lane.vacancy(index).map(|_| span);
                LaneClaim::Waited { waiters: self.waiters(resource, &own), wait: own, vacancy }
            }
            (LaneValue::Stuck { .. }, _) if span != own => {
                LaneClaim::Lasted(LaneValue::Nobody, span)
            }
            (LaneValue::List { .. }, _) if lane.health(index) == Health::Normal => {
                LaneClaim::Change(index)
            }
            (
                LaneValue::Nobody
                | LaneValue::Stuck { .. }
                | LaneValue::Holder(_)
                | LaneValue::Conflict(_)
                | LaneValue::List { .. }
                | LaneValue::Queue(_)
                | LaneValue::Custom(..),
                _,
            ) => LaneClaim::Lasted(interval.value.clone(), span),
            _ => LaneClaim::Change(index),
        }
    }

    /// Who has waited throughout this span.
    fn waiters(&self, resource: &Resource, span: &Range<u64>) -> NodeSet {
        let queue =
            self.get(&Topic::Queue(resource.clone())).map_or(&[][..], |lane| &lane.intervals);
        let during = queue.iter().filter(|part| span.start < part.to_us && part.from_us < span.end);
        during.map(|part| part.value.nodes()).reduce(NodeSet::intersection).unwrap_or_default()
    }

    /// What has ended the trouble in the interval with this index.
    pub(crate) fn sequel(lane: &Lane, index: usize) -> Option<LaneClaim> {
        if lane.is_abandoned(index) {
            return Some(LaneClaim::Now);
        }
        let value = &lane.intervals[lane.recovery(index)?].value;
        let recovery = match (0..index).rfind(|previous| lane.health(*previous) == Health::Normal) {
            _ if lane.health(index) == Health::Unsafe => Recovery::Remaining,
            Some(previous) if lane.intervals[previous].value.is_like(value) => Recovery::Same,
            Some(_) => Recovery::Other,
            None => Recovery::First,
        };
        match value {
            LaneValue::Custom(..) => Some(LaneClaim::Now),
            LaneValue::Served if lane.health(index) != Health::Outage => None,
            LaneValue::Served
            | LaneValue::Chosen(_)
            | LaneValue::Holder(_)
            | LaneValue::Leader { .. } => Some(LaneClaim::Then(value.clone(), recovery)),
            _ => None,
        }
    }

    /// How often the trouble of this interval has come and gone since this time, if that was often.
    pub(crate) fn repeated_trouble(
        &self,
        lane: &Lane,
        index: usize,
        from_us: u64,
    ) -> Option<LaneClaim> {
        let value = lane.intervals[index].value.clone();
        let mut spans = match (&lane.topic, &value) {
            (Topic::Leader, _) => {
                let mut outages = lane.outages();
                if self.is_start_up(lane, 0) {
                    outages.retain(|outage| lane.ready_us() < outage.end);
                }
                outages
            }
            (Topic::Masters | Topic::Holder(_), _)
            | (Topic::Requests(None), LaneValue::Stalled) => repeats(lane, index),
            (_, LaneValue::List { dead, .. }) if !dead.is_empty() => repeats(lane, index),
            _ => return None,
        };
        spans.retain(|span| from_us < span.end && span.end < self.end_us);
        let (count, total_us) = (spans.len(), spans.iter().map(|span| span.end - span.start).sum());
        (REPEATS_MIN <= count).then_some(LaneClaim::Repeated { value, count, total_us })
    }

    /// The outage of the servers that covers at least half of their clients' trouble in this
    /// interval. One that was over before `from_us` is no news.
    pub(crate) fn outage_below(
        &self,
        lane: &Lane,
        index: usize,
        from_us: u64,
    ) -> Option<Range<u64>> {
        let servers = self.get(&Topic::Leader)?;
        let is_of_clients =
            matches!(lane.topic, Topic::Holder(_) | Topic::List(_) | Topic::Requests(_));
        if !is_of_clients || lane.health(index) == Health::Unsafe {
            return None;
        }
        let trouble = lane.told_span(index);
        let covers_half = |outage: &Range<u64>| {
            let shared_us =
                outage.end.min(trouble.end).saturating_sub(outage.start.max(trouble.start));
            !trouble.is_empty() && trouble.end - trouble.start <= 2 * shared_us
        };
        servers.outages().into_iter().filter(|outage| from_us <= outage.end).find(covers_half)
    }

    /// How a lane ends, as seen from this step.
    pub(crate) fn ending(&self, lane: &Lane, from_step: u64) -> LaneClaim {
        let index = lane.intervals.len() - 1;
        let is_unchanged = lane.last().step < from_step;
        match (&lane.last().value, &lane.topic) {
            _ if Health::Normal < lane.health(index) => self.duration(lane, index),
            _ if let Some(claim) = succession(lane, from_step) => claim,
            (&LaneValue::Leader { node, .. }, _) => {
                LaneClaim::Leads { node, is_unchanged, only_believes: false, moved: None }
            }
            (&LaneValue::Holder(node), Topic::Holder(resource))
                if index == 0 || lane.health(index - 1) != Health::Unsafe =>
            {
                let moved = if is_unchanged { self.moved_watch(resource, from_step) } else { None };
                LaneClaim::Leads {
                    node,
                    is_unchanged,
                    only_believes: self.has_lost_session(node),
                    moved,
                }
            }
            (LaneValue::Idle, Topic::Holder(_)) => turns(lane, from_step),
            (_, Topic::Requests(_)) => {
                let served =
                    lane.intervals.iter().rposition(|interval| 0 < interval.requests.timed);
                requests_in(lane, served.unwrap_or(index))
            }
            _ => LaneClaim::Change(index),
        }
    }

    /// Whether this client had a session, lease or key on the servers, and has none at the end.
    pub(super) fn has_lost_session(&self, client: NodeId) -> bool {
        let Some((_, lane)) = self.sessions() else { return false };
        !lane.last().value.nodes().contains(client)
            && lane.intervals.iter().any(|interval| interval.value.nodes().contains(client))
    }

    /// A client that waited at this step, and has turned to another predecessor since.
    fn moved_watch(&self, resource: &Resource, from_step: u64) -> Option<Waiter> {
        let queue = self.get(&Topic::Queue(resource.clone()))?;
        let before =
            queue.intervals.iter().rfind(|interval| interval.step < from_step)?.value.waiters();
        let has_moved = |now: &&Waiter| {
            before.iter().any(|then| then.node == now.node && then.watches != now.watches)
        };
        queue.last().value.waiters().iter().find(has_moved).cloned()
    }
}

/// How the last leader or holder has followed another since this step, if it has.
fn succession(lane: &Lane, from_step: u64) -> Option<LaneClaim> {
    let (last, earlier) = lane.intervals.split_last()?;
    let (LaneValue::Leader { node, .. } | LaneValue::Holder(node)) = last.value else {
        return None;
    };
    let previous = earlier.iter().rposition(|interval| !interval.value.nodes().is_empty())?;
    let former = earlier[previous].value.nodes();
    if former.contains(node) || lane.intervals[previous + 1].step < from_step {
        return None;
    }
    Some(LaneClaim::TookOver(node, former))
}

/// Who has had a resource since this step that nobody wants any more.
fn turns(lane: &Lane, from_step: u64) -> LaneClaim {
    let first = lane.intervals.partition_point(|interval| interval.step <= from_step);
    let turns = lane.intervals[first.saturating_sub(1)..].iter();
    let holders = turns.fold(NodeSet::default(), |all, turn| all.union(turn.value.nodes()));
    if holders.is_empty() {
        LaneClaim::Change(lane.intervals.len() - 1)
    } else {
        LaneClaim::Turns(holders)
    }
}

/// How the requests of an interval have fared.
fn requests_in(lane: &Lane, index: usize) -> LaneClaim {
    let interval = &lane.intervals[index];
    let span = interval.from_us..interval.to_us;
    if interval.value == LaneValue::Stalled {
        LaneClaim::Lasted(LaneValue::Stalled, span)
    } else if interval.value == LaneValue::Failing {
        LaneClaim::Failed(interval.requests, span)
    } else if 0 < interval.requests.timed {
        LaneClaim::Latency(interval.requests)
    } else {
        LaneClaim::Change(index)
    }
}

/// The times with the same trouble as this interval, after the start-up. Much shorter ones are left
/// out: a lock has no holder for a moment whenever it is handed over.
fn repeats(lane: &Lane, index: usize) -> Vec<Range<u64>> {
    let has_dead =
        |value: &LaneValue| matches!(value, LaneValue::List { dead, .. } if !dead.is_empty());
    let is_same = |other: &usize| {
        let (own, value) = (&lane.intervals[index].value, &lane.intervals[*other].value);
        lane.health(*other) == lane.health(index) && has_dead(own) == has_dead(value)
    };
    let mut spans: Vec<Range<u64>> = Vec::new();
    for span in lane.indices().filter(is_same).map(|other| lane.told_span(other)) {
        match spans.last_mut() {
            Some(last) if span.start <= last.end => last.end = last.end.max(span.end),
            _ => spans.push(span),
        }
    }
    let own = lane.told_span(index);
    spans.retain(|span| {
        lane.ready_us() < span.end && own.end - own.start <= 4 * (span.end - span.start)
    });
    spans
}
