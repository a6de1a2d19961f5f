//! The words for a [`Period`]: its title, its name, and a clause for a replay without it.

use sim::{Sentence, sentence};
use view_model::{Health, LaneValue, ResourceKind, Topic, format_duration, held, rounded_duration};

use super::period::Period;

impl Period {
    /// The period in one or two sentences.
    pub fn title(&self) -> Sentence {
        let diagnosis = self.diagnosis.as_deref().map(Sentence::from);
        let clauses = diagnosis.into_iter().chain([self.clause()]).chain(self.obstacle());
        Sentence::join(clauses.map(Sentence::finished), " ")
    }

    /// Its time: `At 2 s`, `Since 2 s` or `From 2 s to 3 s`.
    pub fn when(&self) -> String {
        let [from, to] = [self.span().start, self.span().end].map(format_duration);
        // The interval of a request may begin only when an earlier wait ends.
        let latency_us = self.interval().requests.latency_us().filter(|_| !self.is_trouble());
        let is_partial = latency_us.is_some_and(|us| 2 * self.interval().duration_us() < us);
        match (self.is_lasting() || self.is_trouble(), self.goes_on()) {
            (true, false) if is_partial => format!("Until {to}"),
            (false, _) => format!("At {from}"),
            (true, true) => format!("Since {from}"),
            (true, false) if from == to => format!("At {from}"),
            (true, false) => format!("From {from} to {to}"),
        }
    }

    /// What changes at its start, in a sentence.
    pub fn change(&self) -> Sentence {
        self.change_clause().finished()
    }

    /// Its name among other subjects.
    pub(super) fn label(&self) -> String {
        match (self.topic(), self.health()) {
            (Topic::Queue(_), _) => "Wait".to_owned(),
            (Topic::Sessions(_), _) if !self.newly_expired().is_empty() => "Expiry".to_owned(),
            (Topic::Sessions(kind), _) => Sentence::from(kind.noun()).capitalised().into(),
            (Topic::Holder(_) | Topic::Leader, Health::Outage) => "Outage".to_owned(),
            (Topic::Holder(_), Health::Unsafe) => "Conflict".to_owned(),
            (topic, _) => self.lanes().title(topic),
        }
    }

    /// A clause that says that a replay does not have it.
    pub(super) fn absence(&self) -> String {
        let lanes = self.lanes();
        let names = lanes.list(self.interval().value.nodes());
        let request = lanes.terms.request;
        match (&self.interval().value, self.topic()) {
            (LaneValue::List { dead, .. }, _) if !dead.is_empty() => {
                format!("the list does not keep an unusable {} this long", lanes.list(*dead))
            }
            (LaneValue::Conflict(_), _) => "there is one holder at a time".to_owned(),
            (LaneValue::Served, _) => match self.interval().requests.latency_us() {
                Some(us) => format!("a {request} does not take {}", rounded_duration(us)),
                None => format!("no {request} succeeds then"),
            },
            (LaneValue::Failing, _) if 0 < self.interval().requests.failed() => {
                format!("these {request}s do not fail")
            }
            (LaneValue::Nodes(_), Topic::Masters) if self.diagnosis.is_some() => {
                "the masters are a quorum".to_owned()
            }
            (LaneValue::Failing | LaneValue::Stalled, _) => {
                format!("{request}s are not held up this long")
            }
            (_, Topic::Sessions(kind)) if !self.newly_expired().is_empty() => {
                format!("the {} does not expire then", kind.noun())
            }
            (LaneValue::Custom(..), _) if self.is_lasting() => {
                "this does not last as long".to_owned()
            }
            (LaneValue::Chosen(_), _) => "this value is not chosen then".to_owned(),
            (LaneValue::Queue(_), _) => "there is no such wait".to_owned(),
            (_, Topic::List(_)) if self.is_trouble() => {
                "the list is not wrong this long".to_owned()
            }
            (_, Topic::Chosen) if self.is_lasting() => {
                "the choice does not take this long".to_owned()
            }
            _ if self.health() == Health::Outage => "there is no outage this long".to_owned(),
            (LaneValue::Holder(_), _) if self.is_lasting() => {
                format!("the turn of {names} is shorter")
            }
            (LaneValue::Holder(_) | LaneValue::Leader { .. }, _) => {
                format!("{names} does not take over then")
            }
            _ => "this does not happen then".to_owned(),
        }
    }

    fn change_clause(&self) -> Sentence {
        self.lanes().change(self.lane(), self.index())
    }

    fn clause(&self) -> Sentence {
        if self.is_lasting() {
            return self.lanes().duration_clause(self.lane(), self.index());
        }
        if *self.topic() == Topic::Masters && self.diagnosis.is_some() {
            return sentence!(self.lanes(), "only {}", self.change_clause());
        }
        self.takeover().unwrap_or_else(|| self.change_clause())
    }

    fn takeover(&self) -> Option<Sentence> {
        let lanes = self.lanes();
        if !self.is_takeover() {
            return None;
        }
        let (node, verb) = match (&self.interval().value, self.topic()) {
            (LaneValue::Leader { node, .. }, _) => {
                (node, format!("becomes the {}", lanes.leader_noun()))
            }
            (LaneValue::Holder(node), Topic::Holder(it)) => match it.kind {
                ResourceKind::Lock => (node, "gets the lock".to_owned()),
                ResourceKind::Election => (node, "becomes the leader".to_owned()),
            },
            _ => return None,
        };
        Some(sentence!(lanes, "{} {verb}{}", node, self.gap()))
    }

    /// Whether what is told of it lasts up to the end of the lanes.
    fn goes_on(&self) -> bool {
        self.is_ongoing()
            || self.interval().to_us < self.span().end && self.span().end == self.lanes().end_us
    }

    /// How long the outage was that a takeover ends.
    fn gap(&self) -> String {
        let outage = self.previous().filter(|it| it.interval().value == LaneValue::Nobody);
        let (Some(outage), Some(_)) = (outage, self.predecessor()) else { return String::new() };
        let span = outage.span();
        format!(", after a gap of {}", rounded_duration(span.end - span.start))
    }

    /// What keeps clients from a lock or an election: its holder, or the session of an earlier one.
    fn obstacle(&self) -> Option<Sentence> {
        let lanes = self.lanes();
        if let Topic::Queue(resource) = self.topic() {
            let tenure = self.tenure()?;
            let verbs = if tenure.is_ongoing() { ["has", "have"] } else { ["had", "had"] };
            let holders = lanes.subject_and_verb(tenure.interval().value.nodes(), verbs);
            let since = format_duration(tenure.tenure_start().interval().from_us);
            return Some(sentence!(lanes, "{} {} since {since}", holders, held(resource.kind)));
        }
        let is_vacant = matches!(self.topic(), Topic::Holder(_))
            && self.interval().value == LaneValue::Nobody
            && self.is_ongoing()
            && self.diagnosis.is_none();
        if !is_vacant {
            return None;
        }
        if self.impairment.is_some() {
            return self.impairment.clone();
        }
        let (kind, sessions) = lanes.sessions()?;
        let stopped = self.trigger()?.label.nodes().intersection(sessions.last().value.nodes());
        Some(sentence!(lanes, "the {} of {} has not expired yet", kind.noun(), stopped.first()?))
    }
}
