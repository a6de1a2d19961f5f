//! Reads a claim about a lane aloud, with one template for each kind of value.

use std::ops::Range;

use protocol::NodeSet;
use sim::{Sentence, sentence};

use super::{
    Lane, LaneClaim, LaneValue, Lanes, Recovery, RequestTally, ResourceKind, Topic, Waiter,
    rounded_duration,
};

impl Lanes {
    /// What has lasted in the interval with this index, and for how long: `nobody led for 2.1 s`.
    pub fn duration_clause(&self, lane: &Lane, index: usize) -> Sentence {
        self.clause(lane, &self.duration(lane, index))
    }

    /// A claim about this lane, in words.
    pub fn clause(&self, lane: &Lane, claim: &LaneClaim) -> Sentence {
        let topic = &lane.topic;
        let kind = resource_kind(topic);
        let (leader, request) = (self.leader_noun(), self.terms.request);
        match claim {
            LaneClaim::Lasted(value, span) => self.lasted_clause(topic, value, span),
            LaneClaim::Waited { waiters, wait, vacancy: None } => {
                sentence!(self, "{} for {}", self.wait_clause(*waiters, wait), awaited(kind))
            }
            LaneClaim::Waited { waiters, wait, vacancy: Some(vacancy) } => {
                let whole = self.lasted_clause(topic, &LaneValue::Nobody, vacancy);
                sentence!(self, "{}, of which {}", whole, self.wait_clause(*waiters, wait))
            }
            LaneClaim::Failed(requests, span) => self.failed_clause(topic, *requests, span),
            LaneClaim::Repeated { value, count, total_us } => {
                let trouble = self.repeated_clause(topic, value, *count);
                let total = rounded_duration(*total_us);
                sentence!(self, "{}, for {total} in all", trouble)
            }
            LaneClaim::Then(value, recovery) => self.recovery_clause(kind, value, *recovery),
            LaneClaim::Change(index) => self.change(lane, *index),
            LaneClaim::Now => {
                sentence!(self, "now {}", self.change(lane, lane.intervals.len() - 1))
            }
            LaneClaim::Earlier(claim) => sentence!(self, "earlier, {}", self.clause(lane, claim)),
            LaneClaim::Leads { node, is_unchanged, only_believes, moved } => {
                let still = if *is_unchanged { "still " } else { "" };
                let verb = match kind {
                    _ if *topic == Topic::Leader => {
                        return sentence!(self, "{} is {still}the {leader}", node);
                    }
                    ResourceKind::Election if *only_believes => "believes that it leads",
                    ResourceKind::Election => "leads",
                    ResourceKind::Lock => "acts as the lock's holder",
                };
                let clause = sentence!(self, "{} {still}{verb}", node);
                let Some(Waiter { node, watches: Some(name) }) = moved else { return clause };
                sentence!(self, "{}, and {} now watches {name}", clause, node)
            }
            LaneClaim::TookOver(node, former) => {
                let role =
                    if *topic == Topic::Leader { &format!("was the {leader}") } else { held(kind) };
                sentence!(self, "{} {role}, and then {} took over", self.list(*former), node)
            }
            LaneClaim::Turns(holders) if holders.count() == 1 => {
                sentence!(self, "only {} acted as {}", self.list(*holders), role(kind))
            }
            LaneClaim::Turns(holders) => {
                sentence!(self, "{} {} in turn", self.list(*holders), held(kind))
            }
            LaneClaim::Latency(requests) => {
                let latency = rounded_duration(requests.latency_us().unwrap_or(0));
                let mean = if 1 < requests.timed { " on average" } else { "" };
                sentence!(self, "a {request}{} takes {latency}{mean}", self.whose(topic))
            }
            LaneClaim::OtherLatency { mean_us, usual_us } => {
                let [mean, usual] = [*mean_us, *usual_us].map(rounded_duration);
                format!("a {request} takes {mean} instead of {usual}").into()
            }
        }
    }

    /// An outage of the servers, as the reason for the trouble of their clients.
    pub(crate) fn outage_sentence(&self, outage: &Range<u64>) -> Sentence {
        let had = if outage.end == self.end_us { "have had" } else { "had" };
        let (leader, length) = (self.terms.leader, rounded_duration(outage.end - outage.start));
        format!("The servers {had} no working {leader} for {length}.").into()
    }

    fn lasted_clause(&self, topic: &Topic, value: &LaneValue, span: &Range<u64>) -> Sentence {
        let length = match span.end - span.start {
            0..1_000 => "a moment".to_owned(),
            length_us => rounded_duration(length_us),
        };
        let goes_on = span.end == self.end_us;
        let tense = |ongoing, ended| if goes_on { ongoing } else { ended };
        let (has, was) = (tense("has ", ""), tense("has been", "was"));
        let names = self.list(value.nodes());
        let (leader, request) = (self.leader_noun(), self.terms.request);
        match (value, topic) {
            (LaneValue::Stalled, _) => {
                sentence!(self, "no {request}{} {has}succeeded for {length}", self.whose(topic))
            }
            (LaneValue::Conflict(holders), Topic::Holder(resource)) => {
                let all = if holders.count() == 2 { "both" } else { "all" };
                let (have, verb) =
                    (tense("have ", ""), tense(hold(resource.kind), held(resource.kind)));
                sentence!(self, "{} {have}{all} believed for {length} that they {verb}", names)
            }
            (LaneValue::Nobody | LaneValue::Holder(_), Topic::Holder(resource)) => {
                sentence!(self, "{} {has}{} for {length}", names, held(resource.kind))
            }
            (LaneValue::Stuck { .. }, _) => {
                sentence!(self, "the {leader} {} {has}committed nothing for {length}", names)
            }
            (LaneValue::Nobody, Topic::Chosen) => {
                format!("no value {was} chosen for {length} after the first proposal").into()
            }
            (LaneValue::Nobody, Topic::List(caller)) => {
                sentence!(self, "{} {has}had no list of instances for {length}", caller)
            }
            (LaneValue::List { dead, .. }, Topic::List(caller)) if !dead.is_empty() => {
                let (dead, cannot) = (self.list(*dead), tense("cannot", "could not"));
                sentence!(
                    self,
                    "for {length}, {} {has}kept listing {}, which {cannot} serve it",
                    caller,
                    dead
                )
            }
            (LaneValue::List { missing, .. }, Topic::List(caller)) => {
                let missing = self.list(*missing);
                sentence!(self, "the list of {} {has}lacked {} for {length}", caller, missing)
            }
            (LaneValue::Queue(_), _) => {
                let verbs = ["has to wait", "have to wait"].map(|verb| tense(verb, "had to wait"));
                self.subject_and_verb(value.nodes(), verbs)
            }
            (LaneValue::Custom(clause, _), _) => {
                sentence!(self, "for {length}{}, {}", tense(" so far", ""), clause)
            }
            _ => format!("there {was} no working {leader} for {length}").into(),
        }
    }

    /// `c2 waited 6.6 s`.
    fn wait_clause(&self, waiters: NodeSet, wait: &Range<u64>) -> Sentence {
        let verbs =
            if wait.end == self.end_us { ["has waited", "have waited"] } else { ["waited"; 2] };
        let subject = if waiters.is_empty() {
            format!("clients {}", verbs[1]).into()
        } else {
            self.subject_and_verb(waiters, verbs)
        };
        sentence!(self, "{} {}", subject, rounded_duration(wait.end - wait.start))
    }

    fn failed_clause(&self, topic: &Topic, requests: RequestTally, span: &Range<u64>) -> Sentence {
        let (request, whose) = (self.terms.request, self.whose(topic));
        let length = rounded_duration(span.end - span.start);
        let (has, have) = if span.end == self.end_us { ("has ", "have ") } else { ("", "") };
        let fate = if self.is_unknown(requests) { "got no answer" } else { "failed" };
        match requests.failed() {
            0 => sentence!(self, "for {length}, some {request}s{} {have}had to wait", whose),
            1 => sentence!(self, "one {request}{} {has}{fate}", whose),
            count => sentence!(self, "in {length}, {count} {request}s{} {have}{fate}", whose),
        }
    }

    fn repeated_clause(&self, topic: &Topic, value: &LaneValue, count: usize) -> Sentence {
        let trouble = match (topic, value) {
            (Topic::Holder(resource), LaneValue::Conflict(_)) => {
                format!("several clients believed that they {}", held(resource.kind)).into()
            }
            (Topic::Holder(resource), _) => format!("nobody {}", held(resource.kind)).into(),
            (Topic::Requests(_), _) => format!("no {} succeeded", self.terms.request).into(),
            (Topic::List(caller), _) => {
                sentence!(self, "{} listed instances that could not serve it", caller)
            }
            _ => {
                return format!("there was no working {} {count} times", self.leader_noun()).into();
            }
        };
        sentence!(self, "{count} times, {}", trouble)
    }

    fn recovery_clause(
        &self,
        kind: ResourceKind,
        value: &LaneValue,
        recovery: Recovery,
    ) -> Sentence {
        let names = self.list(value.nodes());
        let verb = match (value, kind, recovery) {
            (LaneValue::Served, ..) => {
                return format!("then {}s succeeded again", self.terms.request).into();
            }
            (LaneValue::Chosen(values), ..) => {
                return format!("then {} was chosen", values[0].value).into();
            }
            (.., Recovery::Remaining) => return sentence!(self, "then only {} did", names),
            (_, ResourceKind::Lock, Recovery::Same) => "got it again",
            (_, ResourceKind::Lock, _) => "got it",
            (.., Recovery::Same) => "led again",
            (.., Recovery::First) => "was elected",
            (.., Recovery::Other) => "took over",
        };
        sentence!(self, "then {} {verb}", names)
    }

    /// ` of c1`, for the requests of one client.
    fn whose(&self, topic: &Topic) -> Sentence {
        let Topic::Requests(Some(client)) = topic else { return Sentence::default() };
        sentence!(self, " of {}", client)
    }
}

/// What the nodes of a lane compete for. Servers only have elections.
const fn resource_kind(topic: &Topic) -> ResourceKind {
    if let Topic::Holder(resource) = topic { resource.kind } else { ResourceKind::Election }
}

const fn awaited(kind: ResourceKind) -> &'static str {
    match kind {
        ResourceKind::Election => "a first leader",
        ResourceKind::Lock => "the lock",
    }
}

const fn hold(kind: ResourceKind) -> &'static str {
    match kind {
        ResourceKind::Election => "lead",
        ResourceKind::Lock => "hold the lock",
    }
}

pub(super) const fn role(kind: ResourceKind) -> &'static str {
    match kind {
        ResourceKind::Election => "the leader",
        ResourceKind::Lock => "the lock's holder",
    }
}

/// `led`, or `held the lock`.
pub const fn held(kind: ResourceKind) -> &'static str {
    match kind {
        ResourceKind::Election => "led",
        ResourceKind::Lock => "held the lock",
    }
}
