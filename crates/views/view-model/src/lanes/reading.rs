//! Reads a lane aloud, with one template for each kind of value.

use std::ops::Range;

use protocol::{NodeId, NodeSet};
use sim::{Sentence, sentence};

use super::{
    Health, Interval, Lane, LaneValue, Lanes, Resource, ResourceKind, Topic, rounded_duration,
};

/// From this many outages on, their number says more than the longest of them.
const REPEATS_MIN: usize = 3;

#[expect(clippy::wildcard_enum_match_arm, reason = "each topic takes only a few of the values")]
impl Lanes {
    /// What has lasted in the interval with this index, and for how long: `nobody led for 2.1 s`.
    pub fn duration_clause(&self, lane: &Lane, index: usize) -> Sentence {
        let (interval, span) = (&lane.intervals[index], lane.told_span(index));
        let length = match span.end - span.start {
            0..1_000 => "a moment".to_owned(),
            length_us => rounded_duration(length_us),
        };
        let goes_on = span.end == self.end_us;
        let tense = |ongoing, ended| if goes_on { ongoing } else { ended };
        let (has, was) = (tense("has ", ""), tense("has been", "was"));
        let names = self.list(interval.value.nodes());
        let leader = self.leader_noun();
        match (&interval.value, &lane.topic) {
            _ if span.is_empty() => self.change(lane, index),
            (_, Topic::Requests(_)) => self.requests_in(lane, index),
            (LaneValue::Conflict(holders), Topic::Holder(resource)) => {
                let all = if holders.count() == 2 { "both" } else { "all" };
                let (have, verb) =
                    (tense("have ", ""), tense(hold(resource.kind), held(resource.kind)));
                sentence!(self, "{} {have}{all} believed for {length} that they {verb}", names)
            }
            // No holder has gone, so the time is only that of the wait.
            (LaneValue::Nobody, Topic::Holder(resource)) if lane.vacancy(index).is_none() => {
                let wait = self.wait_clause(resource, interval);
                sentence!(self, "{} for {}", wait, awaited(resource.kind))
            }
            (LaneValue::Nobody, Topic::Holder(resource)) if span.start < interval.from_us => {
                let wait = self.wait_clause(resource, interval);
                sentence!(
                    self,
                    "nobody {has}{} for {length}, of which {}",
                    held(resource.kind),
                    wait
                )
            }
            (LaneValue::Nobody | LaneValue::Holder(_), Topic::Holder(resource)) => {
                sentence!(self, "{} {has}{} for {length}", names, held(resource.kind))
            }
            (LaneValue::Stuck { .. }, _) if span == (interval.from_us..interval.to_us) => {
                sentence!(self, "the {leader} {} {has}committed nothing for {length}", names)
            }
            (LaneValue::Nobody | LaneValue::Stuck { .. }, Topic::Leader | Topic::Masters) => {
                format!("there {was} no working {leader} for {length}").into()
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
            (LaneValue::List { missing, .. }, Topic::List(caller)) if !missing.is_empty() => {
                let missing = self.list(*missing);
                sentence!(self, "the list of {} {has}lacked {} for {length}", caller, missing)
            }
            (LaneValue::Queue(_), _) => {
                let verbs = ["has to wait", "have to wait"].map(|verb| tense(verb, "had to wait"));
                self.subject_and_verb(interval.value.nodes(), verbs)
            }
            (LaneValue::Custom(clause, _), _) => {
                sentence!(self, "for {length}{}, {}", tense(" so far", ""), clause)
            }
            _ => self.change(lane, index),
        }
    }

    /// Who has waited throughout an interval without a holder: `c2 waited 6.6 s`.
    fn wait_clause(&self, resource: &Resource, vacant: &Interval) -> Sentence {
        let queue =
            self.get(&Topic::Queue(resource.clone())).map_or(&[][..], |lane| &lane.intervals);
        let during =
            queue.iter().filter(|part| vacant.from_us < part.to_us && part.from_us < vacant.to_us);
        let waiters = during.map(|part| part.value.nodes()).reduce(NodeSet::intersection);
        let verbs =
            if vacant.to_us == self.end_us { ["has waited", "have waited"] } else { ["waited"; 2] };
        let subject = match waiters {
            Some(waiters) if !waiters.is_empty() => self.subject_and_verb(waiters, verbs),
            _ => format!("clients {}", verbs[1]).into(),
        };
        sentence!(self, "{} {}", subject, rounded_duration(vacant.duration_us()))
    }

    /// What has ended the trouble in the interval with this index: `then c2 took over`.
    pub(crate) fn sequel(&self, lane: &Lane, index: usize) -> Option<Sentence> {
        let last = lane.intervals.len() - 1;
        if lane.is_abandoned(index) {
            return Some(sentence!(self, "now {}", self.change(lane, last)));
        }
        let next = lane.recovery(index)?;
        let value = &lane.intervals[next].value;
        let names = self.list(value.nodes());
        let previous = (0..index).rfind(|previous| lane.health(*previous) == Health::Normal);
        let is_return =
            previous.is_some_and(|previous| lane.intervals[previous].value.is_like(value));
        let is_lock = matches!(&lane.topic, Topic::Holder(held) if held.kind == ResourceKind::Lock);
        let verb = match value {
            LaneValue::Custom(..) => {
                return Some(sentence!(self, "now {}", self.change(lane, last)));
            }
            LaneValue::Served if lane.health(index) == Health::Outage => {
                return Some(format!("then {}s succeeded again", self.terms.request).into());
            }
            LaneValue::Chosen(values) => {
                return Some(format!("then {} was chosen", values[0]).into());
            }
            LaneValue::Holder(_) if lane.health(index) == Health::Unsafe => {
                return Some(sentence!(self, "then only {} did", names));
            }
            LaneValue::Holder(_) if is_lock && is_return => "got it again",
            LaneValue::Holder(_) if is_lock => "got it",
            LaneValue::Holder(_) | LaneValue::Leader { .. } if is_return => "led again",
            LaneValue::Holder(_) | LaneValue::Leader { .. } if previous.is_none() => "was elected",
            LaneValue::Holder(_) | LaneValue::Leader { .. } => "took over",
            _ => return None,
        };
        Some(sentence!(self, "then {} {verb}", names))
    }

    /// How often the trouble of this interval has come since this time, if that was often.
    pub(crate) fn repeated_trouble(
        &self,
        lane: &Lane,
        index: usize,
        from_us: u64,
    ) -> Option<Sentence> {
        let mut spans = if lane.topic == Topic::Leader {
            let mut outages = lane.outages();
            if self.is_start_up(lane, 0) {
                outages.retain(|outage| lane.ready_us() < outage.end);
            }
            outages
        } else if lane.told_span(index).end == self.end_us {
            // That it has not ended says more.
            return None;
        } else {
            repeats(lane, index)
        };
        spans.retain(|span| from_us < span.end);
        let count = spans.len();
        if count < REPEATS_MIN {
            return None;
        }
        let total = rounded_duration(spans.iter().map(|span| span.end - span.start).sum());
        let trouble = match (&lane.topic, &lane.intervals[index].value) {
            (Topic::Leader, _) => {
                let leader = self.leader_noun();
                let clause =
                    format!("there was no working {leader} {count} times, for {total} in all");
                return Some(clause.into());
            }
            (Topic::Masters, LaneValue::Nobody) => {
                format!("there was no working {}", self.leader_noun()).into()
            }
            (Topic::Holder(resource), LaneValue::Nobody) => {
                format!("nobody {}", held(resource.kind)).into()
            }
            (Topic::Holder(resource), LaneValue::Conflict(_)) => {
                format!("several clients believed that they {}", held(resource.kind)).into()
            }
            (Topic::Requests(None), LaneValue::Stalled) => {
                format!("no {} succeeded", self.terms.request).into()
            }
            (Topic::List(caller), LaneValue::List { dead, .. }) if !dead.is_empty() => {
                sentence!(self, "{} listed instances that could not serve it", caller)
            }
            _ => return None,
        };
        Some(sentence!(self, "{count} times, {}, for {total} in all", trouble))
    }

    /// The outage of the servers that covers at least half of their clients' trouble in this
    /// interval, and whether it has ended. One that was over before `from_us` is no news.
    pub(crate) fn outage_below(
        &self,
        lane: &Lane,
        index: usize,
        from_us: u64,
    ) -> Option<(Sentence, bool)> {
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
        let outage = servers
            .outages()
            .into_iter()
            .filter(|outage| from_us <= outage.end)
            .find(covers_half)?;
        let has_ended = outage.end < self.end_us;
        let had = if has_ended { "had" } else { "have had" };
        let (leader, length) = (self.terms.leader, rounded_duration(outage.end - outage.start));
        Some((format!("The servers {had} no working {leader} for {length}.").into(), has_ended))
    }

    /// How a lane ends: `c1 still leads`, if it has since before this step.
    pub(crate) fn ending(&self, lane: &Lane, from_step: u64) -> Sentence {
        let index = lane.intervals.len() - 1;
        let last = lane.last();
        let still = if last.step < from_step { "still " } else { "" };
        match (&last.value, &lane.topic) {
            _ if Health::Normal < lane.health(index) => self.duration_clause(lane, index),
            _ if let Some(clause) = self.succession(lane, from_step) => clause,
            (LaneValue::Leader { node, .. }, _) => {
                sentence!(self, "{} is {still}the {}", node, self.leader_noun())
            }
            (LaneValue::Holder(node), Topic::Holder(resource))
                if index == 0 || lane.health(index - 1) != Health::Unsafe =>
            {
                // The lane does not know whether the key of a paused holder has expired.
                let verb = match resource.kind {
                    ResourceKind::Election if self.is_paused(*node) => "believes that it leads",
                    ResourceKind::Election => "leads",
                    ResourceKind::Lock => "acts as the lock's holder",
                };
                let clause = sentence!(self, "{} {still}{verb}", node);
                match self.moved_watch(resource, from_step) {
                    Some(watch) if last.step < from_step => {
                        sentence!(self, "{}, and {}", clause, watch)
                    }
                    _ => clause,
                }
            }
            (LaneValue::Idle, Topic::Holder(resource)) => {
                self.turns(lane, resource.kind, from_step)
            }
            (_, Topic::Requests(_)) => {
                let served =
                    lane.intervals.iter().rposition(|interval| 0 < interval.requests.timed);
                self.requests_in(lane, served.unwrap_or(index))
            }
            _ => self.change(lane, index),
        }
    }

    /// Whether the last thing that was done to this node is a pause.
    fn is_paused(&self, node: NodeId) -> bool {
        let last = self.injections.iter().rfind(|it| it.label.nodes().contains(node));
        last.is_some_and(|injection| injection.paused == Some(node))
    }

    /// How the last leader or holder has followed another since this step, if it has.
    fn succession(&self, lane: &Lane, from_step: u64) -> Option<Sentence> {
        let (last, earlier) = lane.intervals.split_last()?;
        let (LaneValue::Leader { node, .. } | LaneValue::Holder(node)) = last.value else {
            return None;
        };
        let previous = earlier.iter().rposition(|interval| !interval.value.nodes().is_empty())?;
        let former = earlier[previous].value.nodes();
        if former.contains(node) || lane.intervals[previous + 1].step < from_step {
            return None;
        }
        let role = match &lane.topic {
            Topic::Holder(resource) => held(resource.kind).to_owned(),
            _ => format!("was the {}", self.leader_noun()),
        };
        Some(sentence!(self, "{} {role}, and then {} took over", self.list(former), node))
    }

    /// A client that waited at this step, and has turned to another predecessor since.
    fn moved_watch(&self, resource: &Resource, from_step: u64) -> Option<Sentence> {
        let queue = self.get(&Topic::Queue(resource.clone()))?;
        let before =
            queue.intervals.iter().rfind(|interval| interval.step < from_step)?.value.waiters();
        let moved = queue.last().value.waiters().iter().find(|now| {
            before.iter().any(|then| then.node == now.node && then.watches != now.watches)
        })?;
        let name = moved.watches.as_ref()?;
        Some(sentence!(self, "{} now watches {name}", moved.node))
    }

    /// Who has had a resource since this step that nobody wants any more.
    fn turns(&self, lane: &Lane, kind: ResourceKind, from_step: u64) -> Sentence {
        let first = lane.intervals.partition_point(|interval| interval.step <= from_step);
        let turns = lane.intervals[first.saturating_sub(1)..].iter();
        let holders = turns.fold(NodeSet::default(), |all, turn| all.union(turn.value.nodes()));
        match holders.count() {
            0 => self.change(lane, lane.intervals.len() - 1),
            1 => sentence!(self, "only {} acted as {}", self.list(holders), role(kind)),
            _ => sentence!(self, "{} {} in turn", self.list(holders), held(kind)),
        }
    }

    /// How the requests of an interval have fared.
    fn requests_in(&self, lane: &Lane, index: usize) -> Sentence {
        let interval = &lane.intervals[index];
        let request = self.terms.request;
        let whose = match lane.topic {
            Topic::Requests(Some(client)) => sentence!(self, " of {}", client),
            _ => Sentence::default(),
        };
        let length = rounded_duration(interval.duration_us());
        let has = if interval.to_us == self.end_us { "has " } else { "" };
        let fate = if self.is_unknown(interval.requests) { "got no answer" } else { "failed" };
        match (&interval.value, interval.requests.failed(), interval.requests.latency_us()) {
            (LaneValue::Stalled, ..) => {
                sentence!(self, "no {request}{} {has}succeeded for {length}", whose)
            }
            (LaneValue::Failing, 0, _) => {
                sentence!(self, "for {length}, some {request}s{} had to wait", whose)
            }
            (LaneValue::Failing, 1, _) => sentence!(self, "one {request}{} {fate}", whose),
            (LaneValue::Failing, count, _) => {
                sentence!(self, "in {length}, {count} {request}s{} {fate}", whose)
            }
            (.., Some(latency_us)) => {
                let mean = if 1 < interval.requests.timed { " on average" } else { "" };
                sentence!(self, "a {request}{} takes {}{mean}", whose, rounded_duration(latency_us))
            }
            _ => self.change(lane, index),
        }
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
