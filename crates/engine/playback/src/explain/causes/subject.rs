//! What "Why?" can explain at the playhead, and which of that is the most useful.

use std::rc::Rc;

use protocol::NodeId;
use view_model::{Health, Interval, LaneValue, Lanes, Outcome, Topic};

use super::period::Period;
use crate::observe::lanes::STALL_US_MAX;
use crate::simulation::Simulation;

/// The most subjects that come before a wait, the latest change and the last event.
const URGENT_MAX: usize = 2;

/// Something to explain.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Subject {
    /// The violation in this step.
    Violation(u64),
    /// An interval of a lane.
    Period(Period),
    /// The system's diagnosis of a stall that no lane shows, because no user has noticed it yet.
    Diagnosis(String),
    /// The outcome of the user's intervention.
    Outcome(Rc<Outcome>),
    /// The decision or the fault in this step.
    Event(u64),
}

/// The latest decision, fault or violation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LastEvent {
    /// Its step.
    pub step: u64,
    /// Its time, in microseconds.
    pub at_us: u64,
    /// The node that decided. None for a fault.
    pub node: Option<NodeId>,
}

impl Subject {
    /// What can be explained at the playhead, the most useful first.
    pub fn offered(simulation: &Simulation, event: Option<LastEvent>) -> Vec<Self> {
        let timeline = simulation.timeline();
        let lanes = Rc::new(timeline.lanes());
        let periods = || latest_periods(&lanes, simulation);
        let violation = timeline.playhead().run.violations().last().map(|it| it.step);
        let main = lanes.main_in_use();
        // The recent steps may have no event. A fault is then the last one, unless it had an effect.
        let last_fault = lanes.injections.last().map(|it| it.step);
        let last_fault = last_fault.filter(|it| main.is_none_or(|lane| lane.last().step <= *it));
        let step = event.map(|it| it.step).or(last_fault);
        let outcome = Self::of_outcome(simulation);

        let takeover = periods().find(|it| it.is_takeover() && Some(it.interval().step) == step);
        let wait = event.filter(|_| takeover.is_none()).and_then(|it| wait_of(it, periods()));
        let incident = periods().find(|it| is_incident(it, event));
        let is_diagnosed = incident.as_ref().is_some_and(|it| it.diagnosis.is_some());
        let stall = simulation.inspector().diagnosis().filter(|_| !is_diagnosed);
        // Requests still wait when the election that they wait for ends.
        let precedes_incident =
            |it: &Period| incident.as_ref().is_none_or(|other| it.topic() < other.topic());
        let main = main.map(|lane| &lane.topic);
        let change = periods().find(|it| Some(it.topic()) == main).and_then(Period::latest_change);
        let is_news = |it: &Period| step < Some(it.interval().step) && !it.is_trouble();
        // A wait tells its last event, and a violation is one.
        let event = step.filter(|it| wait.is_none() && Some(*it) != violation);

        let urgent = [
            violation.filter(|it| Some(*it) == step).map(Self::Violation),
            takeover.clone().filter(precedes_incident).map(Self::Period),
            incident.clone().map(Self::Period),
            stall.map(Self::Diagnosis),
        ];
        let rest = [
            takeover.or(wait).map(Self::Period),
            change.clone().filter(is_news).map(Self::Period),
            event.map(Self::Event),
            change.map(Self::Period),
            violation.map(Self::Violation),
        ];
        let mut offered: Vec<Self> = outcome.into_iter().collect();
        let is_new = |offered: &[Self], new: &Self| {
            // Of two intervals with one name, the more useful one suffices.
            offered.iter().all(|it| it.label() != new.label())
        };
        let urgent = urgent.into_iter().flatten().filter(|it| is_new(&offered, it));
        let urgent: Vec<Self> = urgent.take(URGENT_MAX - offered.len()).collect();
        for subject in urgent.into_iter().chain(rest.into_iter().flatten()) {
            if is_new(&offered, &subject) {
                offered.push(subject);
            }
        }
        offered
    }

    /// An interval of the run, which may reach beyond the playhead. None if the run has no such interval.
    pub fn of_interval(
        simulation: &Simulation,
        topic: &Topic,
        interval: &Interval,
    ) -> Option<Self> {
        let timeline = simulation.timeline();
        let playhead = timeline.playhead();
        let period = if interval.to_us <= playhead.at.0 {
            let period =
                Period::find(&Rc::new(timeline.lanes()), playhead.steps(), topic, interval);
            period.map(|it| it.diagnosed(simulation))
        } else {
            let steps = timeline.history().steps.len();
            Period::find(&Rc::new(timeline.lanes_to_tip()), steps, topic, interval)
        };
        period.map(Self::Period)
    }

    /// Whether both are about the same step or interval.
    pub fn is_same(&self, other: &Self) -> bool {
        if let (Self::Period(one), Self::Period(other)) = (self, other) {
            one.is_same(other)
        } else {
            self == other
        }
    }

    /// Its name among the others: `Outage`.
    pub fn label(&self) -> String {
        match self {
            Self::Violation(_) => "Violation".to_owned(),
            Self::Period(period) => period.label(),
            Self::Diagnosis(_) => "Stall".to_owned(),
            Self::Outcome(_) => "Outcome".to_owned(),
            Self::Event(_) => "Last event".to_owned(),
        }
    }

    /// What the headline of the outcome at the playhead is about.
    fn of_outcome(simulation: &Simulation) -> Option<Self> {
        let outcome = simulation.outcome()?;
        Some(match outcome.told_violation() {
            Some(violation) => Self::Violation(violation.step),
            None => Self::Outcome(Rc::clone(outcome)),
        })
    }
}

/// The last two intervals of each lane, the most important lane and the later interval first.
fn latest_periods<'a>(
    lanes: &'a Rc<Lanes>,
    simulation: &'a Simulation,
) -> impl Iterator<Item = Period> + 'a {
    let steps = simulation.timeline().playhead().steps();
    lanes.lanes.iter().enumerate().flat_map(move |(lane, it)| {
        let latest = (0..it.intervals.len()).rev().take(2);
        latest.map(move |index| Period::new(lanes, steps, lane, index).diagnosed(simulation))
    })
}

/// Whether it is current trouble, and more than the first election or the handover of a lock.
fn is_incident(period: &Period, event: Option<LastEvent>) -> bool {
    // The failure of a request also ends its interval, and each success interrupts a long time of
    // waits.
    let (to_us, is_long) =
        (period.interval().to_us, STALL_US_MAX < period.interval().duration_us());
    let has_just_ended = period.is_about_requests()
        && (event.is_some_and(|it| it.at_us == to_us)
            || is_long
                && period.interval().value == LaneValue::Failing
                && period.lanes().end_us - to_us < STALL_US_MAX);
    let is_serious = period.diagnosis.is_some()
        || period.health() == Health::Unsafe
        || period.trigger().is_some()
        || 0 < period.interval().requests.failed()
        || is_long;
    period.is_trouble() && (period.is_ongoing() || has_just_ended) && is_serious
}

/// The wait in which a client has made this event, while another one was the holder.
fn wait_of(event: LastEvent, mut periods: impl Iterator<Item = Period>) -> Option<Period> {
    let client = event.node?;
    periods.find(|period| {
        let interval = period.interval();
        let is_held = |it: &Interval| it.value.nodes().iter().any(|holder| holder != client);
        matches!(interval.value, LaneValue::Queue(_))
            && interval.value.nodes().contains(client)
            && event.at_us <= interval.to_us
            && period.tenure().is_some_and(|it| is_held(it.interval()))
    })
}
