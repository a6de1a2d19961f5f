//! An interval of a lane as the subject of an explanation, with the intervals around it.

use std::ops::{Range, RangeInclusive};
use std::rc::Rc;

use protocol::NodeSet;
use sim::Sentence;
use view_model::{
    Finding, Health, Injection, Interval, Lane, LaneValue, Lanes, Outcome, Topic, Waiter,
};

use crate::simulation::Simulation;
use crate::story::what_if;

/// One interval among the lanes of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Period {
    lanes: Rc<Lanes>,
    /// The number of steps up to the end of the lanes.
    steps: u64,
    lane: usize,
    index: usize,
    /// Whether the question is why it lasted, rather than why it began.
    is_lasting: bool,
    /// The system's diagnosis, if this is an outage that lasts up to the playhead.
    pub(super) diagnosis: Option<String>,
    /// What the system says is in the way in such an outage, although its servers work.
    pub(super) impairment: Option<Sentence>,
}

impl Period {
    /// Whether it is a time without a leader that has ended without any repair.
    pub(super) fn has_ended_by_itself(&self) -> bool {
        let steps = self.interval().step..=self.last_step();
        let mut during = self.lanes().injections.iter().filter(|it| steps.contains(&it.step));
        *self.topic() == Topic::Leader
            && self.is_trouble()
            && !self.is_ongoing()
            && !during.any(|injection| injection.is_repair)
    }

    pub(super) fn new(lanes: &Rc<Lanes>, steps: u64, lane: usize, index: usize) -> Self {
        let lanes = Rc::clone(lanes);
        let period = Self {
            lanes,
            steps,
            lane,
            index,
            is_lasting: false,
            diagnosis: None,
            impairment: None,
        };
        let is_lasting = match period.health() {
            Health::Degraded | Health::Outage => true,
            Health::Normal if matches!(period.topic(), Topic::Queue(_)) => {
                period.new_waiters().all(|it| it.watches.is_none())
            }
            Health::Normal => period.is_about_requests(),
            Health::Idle | Health::Unsafe => false,
        };
        Self { is_lasting, ..period }
    }

    /// The interval of these lanes that begins as this one does.
    pub(super) fn find(
        lanes: &Rc<Lanes>,
        steps: u64,
        topic: &Topic,
        interval: &Interval,
    ) -> Option<Self> {
        let lane = lanes.lanes.iter().position(|it| it.topic == *topic)?;
        let is_it = |it: &Interval| it.from_us <= interval.from_us && it.value == interval.value;
        let index = lanes.lanes[lane].intervals.iter().rposition(is_it)?;
        Some(Self::new(lanes, steps, lane, index))
    }

    /// The interval that an outcome reads aloud.
    pub(super) fn of_outcome(outcome: &Outcome) -> Option<Self> {
        let index = outcome.incident()?;
        let lane = outcome.lane()?;
        Self::find(
            &Rc::new(outcome.lanes.clone()),
            outcome.step,
            &lane.topic,
            &lane.intervals[index],
        )
    }

    /// The incident that the summary of a run tells, if it has ended by the playhead. Without an
    /// incident, the latest expiry that it tells.
    pub fn ended_incident(simulation: &Simulation) -> Option<Self> {
        let summary = what_if::summary_of_lanes(simulation.timeline());
        let Some(incident) = Self::of_outcome(&summary) else {
            let (_, lane) = summary.lanes.sessions()?;
            let index = summary.expiries(lane).pop()?;
            let lanes = Rc::new(summary.lanes.clone());
            return Self::find(&lanes, summary.step, &lane.topic, &lane.intervals[index]);
        };
        (incident.span().end < incident.lanes.end_us).then_some(incident)
    }

    /// Whether both are in one lane, and tell of the same time.
    pub fn overlaps(&self, other: &Self) -> bool {
        let (one, another) = (self.span(), other.span());
        self.topic() == other.topic() && one.start <= another.end && another.start <= one.end
    }

    /// Adds the diagnosis at the playhead, at which the lanes end.
    pub(super) fn diagnosed(self, simulation: &Simulation) -> Self {
        // Masters that are no quorum have an outage, although each of them works.
        let is_down = self.health() == Health::Outage || *self.topic() == Topic::Masters;
        if !(self.is_ongoing() && is_down) {
            return self;
        }
        let world = simulation.timeline().playhead().world();
        let system = world.config().system;
        Self { diagnosis: system.diagnosis(world), impairment: system.impairment(world), ..self }
    }

    /// All lanes of the run.
    pub fn lanes(&self) -> &Lanes {
        &self.lanes
    }

    /// What its lane is about.
    pub fn topic(&self) -> &Topic {
        &self.lane().topic
    }

    /// The interval itself.
    pub fn interval(&self) -> &Interval {
        &self.lane().intervals[self.index]
    }

    /// The time for which its value holds, in microseconds. It may exceed the interval.
    pub(super) fn span(&self) -> Range<u64> {
        self.lane().told_span(self.index)
    }

    /// The interval with which its trouble began. A holder may have gone before anybody waited.
    #[must_use]
    pub fn onset(&self) -> Self {
        self.sibling(self.lane().onset(self.index))
    }

    /// The key note with which its trouble began. It replays the steps that led to it.
    pub fn opening_note(&self, simulation: &Simulation) -> Option<Finding> {
        what_if::opening_note(simulation.timeline(), &self.lanes, self.lane(), self.index)
    }

    /// Whether both begin alike. One may know more of what follows.
    pub(super) fn is_same(&self, other: &Self) -> bool {
        let (one, another) = (self.interval(), other.interval());
        self.topic() == other.topic()
            && (one.step, one.from_us, &one.value)
                == (another.step, another.from_us, &another.value)
    }

    /// Whether the question is why it lasted, rather than why it began.
    pub const fn is_lasting(&self) -> bool {
        self.is_lasting
    }

    /// Whether it lasts up to the end of the lanes.
    pub fn is_ongoing(&self) -> bool {
        self.index + 1 == self.lane().intervals.len()
    }

    /// Whether something is wrong in it.
    pub fn is_trouble(&self) -> bool {
        Health::Normal < self.health()
    }

    /// The interval after it.
    pub fn next(&self) -> Option<Self> {
        (!self.is_ongoing()).then(|| self.sibling(self.index + 1))
    }

    /// The step at which its story begins: its own start, or that of the interval which it ends.
    pub fn first_step(&self) -> u64 {
        let previous = self.previous().filter(|_| !self.is_lasting);
        previous.as_ref().unwrap_or(self).interval().step
    }

    /// The step at which its story ends.
    pub fn last_step(&self) -> u64 {
        if self.is_lasting {
            self.next().map_or(self.steps, |next| next.interval().step)
        } else {
            self.interval().step
        }
    }

    /// The time at which its story ends, in microseconds.
    pub(super) fn last_us(&self) -> u64 {
        if self.is_lasting { self.interval().to_us } else { self.interval().from_us }
    }

    /// The trouble that it is, or that it ends.
    pub fn trouble(&self) -> Option<Self> {
        let previous = || self.previous().filter(|it| it.is_trouble() && !self.is_lasting);
        if self.is_trouble() { Some(self.clone()) } else { previous() }
    }

    /// The fault or intervention whose own step began its trouble.
    pub fn trigger(&self) -> Option<&Injection> {
        let step = self.trouble()?.onset().interval().step;
        self.lanes.injections.iter().find(|it| it.step == step && !it.is_repair)
    }

    /// For a wait, the turn of the holder at its end.
    pub fn tenure(&self) -> Option<Self> {
        let Topic::Queue(resource) = self.topic() else { return None };
        let topic = Topic::Holder(resource.clone());
        let interval = self.interval();
        let ended_us = interval.to_us.saturating_sub(1).max(interval.from_us);
        let at_us = if self.is_ongoing() { interval.to_us } else { ended_us };
        let turn = self.lanes.get(&topic)?.at(at_us).filter(|it| !it.value.nodes().is_empty())?;
        Self::find(&self.lanes, self.steps, &topic, turn)
    }

    /// The interval since which its holder or leader has had that role. A time with a second holder,
    /// or one in which a leader cannot commit, does not interrupt it.
    #[expect(clippy::wildcard_enum_match_arm, reason = "only these values are roles")]
    #[must_use]
    pub fn tenure_start(&self) -> Self {
        let (intervals, value) = (&self.lane().intervals, &self.interval().value);
        let start = match *value {
            LaneValue::Leader { epoch, .. } if 0 < epoch => {
                intervals.iter().position(|it| it.value == *value)
            }
            LaneValue::Holder(holder) => {
                let earlier = intervals[..self.index].iter().rev();
                let held = earlier.take_while(|it| it.value.nodes().contains(holder)).count();
                Some(self.index - held)
            }
            _ => None,
        };
        start.map_or_else(|| self.clone(), |index| self.sibling(index))
    }

    /// Whether a node gets a role at its start, rather than going on in it after trouble.
    pub(super) fn is_takeover(&self) -> bool {
        matches!(self.topic(), Topic::Holder(_) | Topic::Leader | Topic::Chosen)
            && self.health() == Health::Normal
            && self.tenure_start().index == self.index
    }

    /// The intervals of another lane that begin in these steps.
    pub fn changes_of(&self, topic: &Topic, steps: &RangeInclusive<u64>) -> Vec<Self> {
        let Some(lane) = self.lanes.lanes.iter().position(|it| it.topic == *topic) else {
            return Vec::new();
        };
        let intervals = self.lanes.lanes[lane].intervals.iter().enumerate();
        let within = intervals.filter(|(_, it)| steps.contains(&it.step));
        within.map(|(index, _)| Self::new(&self.lanes, self.steps, lane, index)).collect()
    }

    /// The clients whose sessions expire at its start.
    pub fn newly_expired(&self) -> NodeSet {
        self.lane().newly_expired(self.index)
    }

    /// The latest interval up to this one that is worth a question. A list that is right again is
    /// not: the time in which it was wrong is.
    pub(super) fn latest_change(self) -> Option<Self> {
        let (topic, intervals) = (self.topic(), &self.lane().intervals[..=self.index]);
        let latest =
            |least: Health| intervals.iter().rposition(|it| least <= topic.health(&it.value));
        let is_recovery = matches!(topic, Topic::List(_) | Topic::Requests(_));
        let trouble = latest(Health::Degraded).filter(|_| is_recovery);
        let index = trouble.or_else(|| latest(Health::Normal))?;
        let change = if index == self.index { self } else { self.sibling(index) };
        // Before the first step nothing has changed.
        (0 < change.last_step()).then_some(change)
    }

    pub(super) fn lane(&self) -> &Lane {
        &self.lanes.lanes[self.lane]
    }

    pub(super) const fn index(&self) -> usize {
        self.index
    }

    pub(super) fn health(&self) -> Health {
        self.topic().health(&self.interval().value)
    }

    pub(super) fn is_about_requests(&self) -> bool {
        matches!(self.topic(), Topic::Requests(_))
    }

    pub(super) fn previous(&self) -> Option<Self> {
        Some(self.sibling(self.index.checked_sub(1)?))
    }

    /// The last earlier interval in which the service did its job.
    pub(super) fn predecessor(&self) -> Option<&Interval> {
        let mut earlier = self.lane().intervals[..self.index].iter();
        earlier.rfind(|it| self.topic().health(&it.value) == Health::Normal)
    }

    /// The clients that begin to wait at its start, or to watch something else.
    pub(super) fn new_waiters(&self) -> impl Iterator<Item = &Waiter> {
        let earlier = self.previous_value().waiters();
        self.interval().value.waiters().iter().filter(|it| !earlier.contains(it))
    }

    fn previous_value(&self) -> &LaneValue {
        self.lane().intervals[..self.index].last().map_or(&LaneValue::Idle, |it| &it.value)
    }

    fn sibling(&self, index: usize) -> Self {
        Self::new(&self.lanes, self.steps, self.lane, index)
    }
}
