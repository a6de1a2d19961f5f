//! Compares a claim, as a whole, with the intervals of a replayed lane.

use std::ops::Range;

use protocol::{NodeId, NodeSet};
use view_model::{Health, Interval, Lane, LaneClaim, LaneValue, Outcome, Recovery, Topic};

use super::slide;
use super::truth::Replayed;
use crate::harness::{Sim, scenario};

/// Decides whether the claims of an outcome about one lane are true.
pub(super) struct Judge<'a> {
    lane: &'a Lane,
    run: &'a Replayed,
    baseline: &'a Replayed,
    from_us: u64,
    from_step: u64,
}

impl<'a> Judge<'a> {
    pub(super) fn new(
        outcome: &Outcome,
        topic: &Topic,
        [run, baseline]: [&'a Replayed; 2],
    ) -> Self {
        let lane = run.lanes.get(topic).expect("the replay has the same lanes");
        Self { lane, run, baseline, from_us: outcome.from_us, from_step: outcome.from_step }
    }

    /// `previous` is the claim of the sentence before.
    pub(super) fn accepts(&self, claim: &LaneClaim, previous: Option<&LaneClaim>) -> bool {
        let (intervals, last) = (&self.lane.intervals, self.lane.last());
        match claim {
            // The success that ends one stall may begin the next, so adjacent ones are not joined.
            LaneClaim::Lasted(LaneValue::Stalled, span) => {
                self.interval(&LaneValue::Stalled, span).is_some() && self.from_us <= span.end
            }
            LaneClaim::Lasted(value, span) => {
                self.spells(value).contains(span) && self.from_us <= span.end
            }
            LaneClaim::Waited { waiters, wait, vacancy } => {
                self.has_wait(*waiters, wait, vacancy.as_ref())
            }
            LaneClaim::Failed(requests, span) => self
                .interval(&LaneValue::Failing, span)
                .is_some_and(|failing| failing.requests == *requests),
            LaneClaim::Repeated { value, count, total_us } => {
                self.repeats(value) == (*count, *total_us)
            }
            LaneClaim::Then(value, recovery) => {
                previous.and_then(|trouble| self.sequel(trouble)) == Some((value, *recovery))
            }
            LaneClaim::Change(index) => intervals[*index].to_us == last.to_us,
            // It has no figure or name of its own.
            LaneClaim::Now => true,
            LaneClaim::Earlier(past) => {
                span_of(past).is_none_or(|span| span.end < last.to_us) && self.accepts(past, None)
            }
            LaneClaim::Leads { node, is_unchanged, only_believes, moved } => {
                self.leads(*node)
                    && *is_unchanged == (last.step < self.from_step)
                    && *only_believes == self.has_lost_session(*node)
                    && moved.iter().all(|moved| self.queue().last().value.waiters().contains(moved))
            }
            LaneClaim::TookOver(node, former) => {
                let holders = intervals.iter().rev().map(|interval| interval.value.nodes());
                self.leads(*node)
                    && holders.filter(|nodes| !nodes.is_empty()).nth(1) == Some(*former)
            }
            LaneClaim::Turns(holders) => {
                let turns = intervals.windows(2).filter(|pair| self.from_step < pair[1].step);
                last.value == LaneValue::Idle
                    && turns.map(|pair| pair[0].value.nodes()).reduce(NodeSet::union)
                        == Some(*holders)
            }
            LaneClaim::Latency(requests) => {
                let mut tallies = intervals.iter().map(|interval| interval.requests);
                tallies.rfind(|tally| 0 < tally.timed) == Some(*requests)
            }
            LaneClaim::OtherLatency { mean_us, usual_us } => {
                [self.run, self.baseline].map(latency_us) == [Some(*mean_us), Some(*usual_us)]
            }
        }
    }

    fn health(&self, value: &LaneValue) -> Health {
        self.lane.topic.health(value)
    }

    fn leads(&self, node: NodeId) -> bool {
        let value = &self.lane.last().value;
        self.health(value) == Health::Normal && value.nodes().iter().eq([node])
    }

    fn has_lost_session(&self, node: NodeId) -> bool {
        let Some((_, sessions)) = self.run.lanes.sessions() else { return false };
        let open = sessions.intervals.iter().rposition(|part| part.value.nodes().contains(node));
        open.is_some_and(|index| index + 1 < sessions.intervals.len())
    }

    fn queue(&self) -> &Lane {
        let Topic::Holder(resource) = &self.lane.topic else { panic!("only clients wait") };
        self.run.lanes.get(&Topic::Queue(resource.clone())).unwrap()
    }

    fn interval(&self, value: &LaneValue, span: &Range<u64>) -> Option<&Interval> {
        let mut intervals = self.lane.intervals.iter();
        intervals.find(|part| part.value == *value && (part.from_us..part.to_us) == *span)
    }

    /// The whole times in which this holds of the lane's value.
    fn spans(&self, holds: impl Fn(&LaneValue) -> bool) -> Vec<Range<u64>> {
        let rows =
            self.lane.intervals.chunk_by(|one, next| holds(&one.value) == holds(&next.value));
        let rows = rows.filter(|row| holds(&row[0].value));
        rows.map(|row| row[0].from_us..row[row.len() - 1].to_us).collect()
    }

    /// The whole times in which the words for this value are true.
    fn spells(&self, told: &LaneValue) -> Vec<Range<u64>> {
        let is_among = |some: &NodeSet, all: &NodeSet| some.without(*all).is_empty();
        self.spans(|actual| match (told, actual) {
            (LaneValue::Nobody, LaneValue::Idle) => matches!(self.lane.topic, Topic::Holder(_)),
            (LaneValue::Nobody, LaneValue::Stuck { .. }) => true,
            (LaneValue::Conflict(some), LaneValue::Conflict(all)) => is_among(some, all),
            (LaneValue::List { dead, .. }, LaneValue::List { dead: all, .. })
                if !dead.is_empty() =>
            {
                is_among(dead, all)
            }
            (LaneValue::List { missing, .. }, LaneValue::List { missing: all, .. }) => {
                is_among(missing, all)
            }
            _ => told == actual,
        })
    }

    fn has_wait(&self, waiters: NodeSet, wait: &Range<u64>, vacancy: Option<&Range<u64>>) -> bool {
        let vacancies = self.spells(&LaneValue::Nobody);
        let around = vacancies.iter().find(|span| span.start <= wait.start && wait.end <= span.end);
        let queue = self.queue().intervals.iter();
        let mut during = queue.filter(|part| wait.start < part.to_us && part.from_us < wait.end);
        self.interval(&LaneValue::Nobody, wait).is_some()
            && around.filter(|span| 0 < span.start) == vacancy
            && during.all(|part| waiters.without(part.value.nodes()).is_empty())
    }

    /// How often such trouble has come and gone, and for how long, as the manual counts it.
    fn repeats(&self, told: &LaneValue) -> (usize, u64) {
        let length_us = |span: &Range<u64>| span.end - span.start;
        let mut spans = self.spans(|actual| {
            std::mem::discriminant(actual) == std::mem::discriminant(told)
                && self.health(actual) == self.health(told)
        });
        let is_of_servers = self.lane.topic == Topic::Leader;
        if is_of_servers {
            spans = self.spells(&LaneValue::Nobody);
        } else if *told == LaneValue::Nobody {
            // A time without a holder counts in whole, if anybody has waited in it.
            let waits = std::mem::replace(&mut spans, self.spells(told));
            spans.retain(|span| waits.iter().any(|wait| span.contains(&wait.start)));
        }
        spans.retain(|span| self.from_us < span.end && span.end < self.run.lanes.end_us);
        let ready_us = self.lane.ready_us();
        let mut faults = self.run.lanes.injections.iter();
        if !(is_of_servers && faults.any(|fault| (1..ready_us).contains(&fault.at_us))) {
            spans.retain(|span| ready_us < span.end);
        }
        let longest_us = spans.iter().map(length_us).max().unwrap_or(0);
        spans.retain(|span| is_of_servers || longest_us <= 4 * length_us(span));
        (spans.len(), spans.iter().map(length_us).sum())
    }

    /// The first good value after the trouble of this claim.
    fn sequel(&self, trouble: &LaneClaim) -> Option<(&LaneValue, Recovery)> {
        if let LaneClaim::Earlier(past) = trouble {
            return self.sequel(past);
        }
        let span = span_of(trouble)?;
        let mut good =
            self.lane.intervals.iter().filter(|part| self.health(&part.value) == Health::Normal);
        let next = &good.clone().find(|part| span.end <= part.from_us)?.value;
        let recovery = match good.rfind(|part| part.to_us <= span.start) {
            _ if matches!(trouble, LaneClaim::Lasted(LaneValue::Conflict(_), _)) => {
                Recovery::Remaining
            }
            Some(former) if former.value.nodes() == next.nodes() => Recovery::Same,
            Some(_) => Recovery::Other,
            None => Recovery::First,
        };
        Some((next, recovery))
    }
}

/// The time of the trouble that a claim tells, if that is one span.
#[expect(clippy::wildcard_enum_match_arm, reason = "the other claims have no span")]
pub(super) fn span_of(claim: &LaneClaim) -> Option<&Range<u64>> {
    match claim {
        LaneClaim::Lasted(_, span) | LaneClaim::Failed(_, span) => Some(span),
        LaneClaim::Waited { wait, vacancy, .. } => Some(vacancy.as_ref().unwrap_or(wait)),
        _ => None,
    }
}

/// The mean latency of the last requests that were served, without those before the intervention.
fn latency_us(run: &Replayed) -> Option<u64> {
    let [all, earlier] = [&run.lanes, &run.before]
        .map(|lanes| lanes.get(&Topic::Requests(None)).map_or(&[][..], |lane| &lane.intervals));
    let is_served = |part: &&Interval| part.value == LaneValue::Served && 0 < part.requests.timed;
    let whole = all.iter().rfind(is_served)?;
    let part = earlier.iter().filter(is_served).find(|part| part.step == whole.step);
    let part = part.map_or_default(|part| part.requests);
    (whole.requests.latency_sum_us - part.latency_sum_us)
        .checked_div((whole.requests.timed - part.timed).into())
}

/// The lock is free for 358, 369, 156 and 31 ms. Only the last of them may be left out.
#[test]
fn miscounted_repeats_are_detected() {
    let saved = scenario("five-workers");
    let summary = Sim::played(&saved).0.summary();
    let run = Replayed::of(&saved, 1, summary.lanes.end_us);
    let (lane, claim) = summary.claims().remove(0);
    let LaneClaim::Repeated { count: 3, total_us, .. } = claim else { panic!("{claim:?}") };
    assert_eq!(view_model::rounded_duration(total_us), "883 ms");
    let judge = Judge::new(&summary, &lane.topic, [&run, &run]);
    let accepts = |count, total_us| {
        judge.accepts(&LaneClaim::Repeated { value: LaneValue::Nobody, count, total_us }, None)
    };
    assert!(accepts(3, total_us));
    assert!(!accepts(2, total_us) && !accepts(4, total_us));
    for one_us in lane.outages().iter().map(|outage| outage.end - outage.start) {
        assert!(!accepts(3, one_us) && !accepts(3, total_us - one_us));
    }
}

#[test]
fn wrong_vacancy_is_detected() {
    let mut sim = slide("redis", "first-lock", 4);
    let outcome = sim.outcome_of(&["crash c1"]);
    let runs = sim.replayed();
    let (lane, claim) = outcome.claims().remove(0);
    let LaneClaim::Waited { wait, vacancy: Some(vacancy), .. } = claim else { panic!("{claim:?}") };
    let judge = Judge::new(&outcome, &lane.topic, runs.each_ref());
    let accepts = |span| judge.accepts(&LaneClaim::Lasted(LaneValue::Nobody, span), None);
    assert!(!accepts(wait) && !accepts(vacancy.start..outcome.lanes.end_us));
    assert!(accepts(vacancy));
}
