//! Reads the lanes of a run from its steps: what the service does for its users.
//!
//! A [`LaneTracker`] has the open interval of each lane. It reads the leader (`leader`) and the
//! requests (`requests`, `stalls`) by one definition for all systems, and asks the system for the
//! rest. The intervals that it ends go into a [`LaneLog`], and both together give the
//! [`view_model::Lanes`]. The timeline keeps the two apart, because only the tracker is part of a
//! checkpoint. A replay has both in a [`LaneRecorder`].
//!
//! Lanes and metrics are read during play and not on demand, because the timeline always shows the
//! alerts that follow from them.
//!
//! Invariant: the size of a tracker does not grow with the length of the run.

mod injections;
mod leader;
mod log;
mod requests;
mod stalls;

use std::rc::Rc;

use protocol::Micros;
use sim::{Choice, Event, Step};
use system_api::{AnyState, Cluster, Config, Node, Reading};
use verify::Run;
use view_model::{Injection, Interval, LaneValue, MarkKind, RequestTally, Topic};

pub(crate) use self::leader::LeaderReader;
pub(crate) use self::log::{LaneLog, LaneRecorder};
use self::requests::RequestReader;
pub(crate) use self::stalls::Stalls;
use crate::observe::replay::Moment;

/// A write stall is an outage at the latest after this time, and raises an alert.
pub(crate) const STALL_US_MAX: u64 = 1_000_000;
/// The most lanes, apart from those of requests. Further locks and elections get none.
const LANES_MAX: usize = 256;

/// The intervals that a step has ended.
type Ended = Vec<(Topic, Interval)>;

/// The current value of every lane, and since when it has it.
#[derive(Clone, Debug, Default)]
pub(crate) struct LaneTracker {
    pub(crate) leader: LeaderReader,
    requests: RequestReader,
    /// The open intervals of all lanes but those of requests.
    open: Rc<Vec<(Topic, Interval)>>,
    /// What the system keeps between its readings.
    system_state: AnyState,
    interventions_done: usize,
    /// What the last step has ended, and what it has injected.
    ended: Ended,
    injection: Option<Injection>,
}

impl LaneTracker {
    /// The lanes at the start of a run.
    pub(crate) fn new(config: &Config) -> Self {
        let start = Moment { step: 0, at: Micros(0) };
        let leader = config.election().map(|_| (Topic::Leader, begin(LaneValue::Nobody, start)));
        Self {
            requests: RequestReader::new(config),
            open: Rc::new(leader.into_iter().collect()),
            ..Self::default()
        }
    }

    /// Reads the step that the run has just made. `mark` is its mark on the timeline.
    pub(crate) fn observe(
        &mut self,
        run: &Run<Cluster>,
        step: &Step<Node>,
        events: &[Event<Node>],
        mark: Option<MarkKind>,
    ) {
        let world = run.world();
        let here = Moment { step: world.steps(), at: world.now() };
        self.ended.clear();
        self.injection = injections::of_step(run, step, self.interventions_done);
        self.interventions_done = run.interventions_done();

        let had_leader = self.leader.has_had_leader();
        self.requests.observe(world, step, events, &mut self.ended);
        if self.leader.observe(world, step.choice.node(), events, mark) {
            self.set(Topic::Leader, self.leader.value(), here);
            self.set(Topic::StaleLeaders, LaneValue::of_nodes(self.leader.stale()), here);
        }
        if !had_leader && self.leader.has_had_leader() {
            self.requests.start(here);
        }
        let may_matter = |event: &Event<Node>| {
            matches!(event, Event::Note { .. } | Event::Output { .. } | Event::Started(_))
        };
        // A sync needs no note to matter: it can make the deciding vote durable.
        if matches!(step.choice, Choice::Fault(_) | Choice::Sync(_))
            || events.iter().any(may_matter)
        {
            let system = world.config().system;
            let readings = system.lanes(world, run.observed(), events, &mut self.system_state);
            self.set_system_lanes(readings, here);
        }
    }

    /// The value of a lane that is not about requests.
    pub(crate) fn value(&self, topic: &Topic) -> Option<&LaneValue> {
        self.open.iter().find(|(it, _)| it == topic).map(|(_, interval)| &interval.value)
    }

    /// Whether the last step has ended an interval.
    pub(crate) const fn has_changed(&self) -> bool {
        !self.ended.is_empty()
    }

    /// The lanes in which the last step has begun an interval.
    pub(crate) fn changed_topics(&self, step: u64) -> impl Iterator<Item = &Topic> {
        self.open.iter().filter(move |(_, open)| open.step == step).map(|(topic, _)| topic)
    }

    /// The write stalls. None during the wait for the first leader, which is leaderless time.
    pub(crate) fn stalls(&self) -> Option<&Stalls> {
        self.requests.stalls()
    }

    /// The intervals that no step has ended, as they are at this time.
    fn remaining(&self, now: Moment) -> Vec<(Topic, Interval)> {
        let until_now = |(topic, it): &(Topic, Interval)| {
            (topic.clone(), Interval { to_us: now.at.0, ..it.clone() })
        };
        self.open.iter().map(until_now).chain(self.requests.remaining(now)).collect()
    }

    fn set_system_lanes(&mut self, readings: Vec<Reading>, here: Moment) {
        let is_left_out = |(topic, interval): &&(Topic, Interval)| {
            !matches!(topic, Topic::Leader | Topic::StaleLeaders)
                && interval.value != LaneValue::Idle
                && readings.iter().all(|(read, _)| read != topic)
        };
        let idle = self.open.iter().filter(is_left_out);
        let idle: Vec<Reading> = idle.map(|(topic, _)| (topic.clone(), LaneValue::Idle)).collect();
        for (topic, value) in idle.into_iter().chain(readings) {
            self.set(topic, value, here);
        }
    }

    fn set(&mut self, topic: Topic, value: LaneValue, here: Moment) {
        match self.open.iter().position(|(it, _)| *it == topic) {
            Some(index) if self.open[index].1.value == value => {}
            // A value stays chosen by its first ballot, even if a lower one gets its quorum later.
            Some(index) if topic == Topic::Chosen && self.open[index].1.value.is_like(&value) => {}
            Some(index) => {
                let open = &mut Rc::make_mut(&mut self.open)[index].1;
                let ended = std::mem::replace(open, begin(value, here));
                self.ended.push((topic, Interval { to_us: here.at.0, ..ended }));
            }
            None if self.open.len() < LANES_MAX => {
                Rc::make_mut(&mut self.open).push((topic, begin(value, here)));
            }
            None => {}
        }
    }
}

/// An interval that begins at this moment.
fn begin(value: LaneValue, at: Moment) -> Interval {
    let Moment { step, at: Micros(us) } = at;
    Interval { from_us: us, to_us: us, step, value, requests: RequestTally::default() }
}

#[cfg(test)]
mod tests {
    use view_model::{LaneValue, Lanes, Topic};

    use crate::test_support::{SECOND_US, action, intervene, seek, timeline_at};

    /// The labels of a lane, without their figures.
    fn labels(lanes: &Lanes, topic: &Topic) -> Vec<String> {
        let intervals = &lanes.get(topic).unwrap().intervals;
        intervals.iter().map(|it| lanes.short_label(topic, it)).collect()
    }

    #[test]
    fn crash_of_leader_begins_outage() {
        let lanes = timeline_at(3, &[action(2, "crash leader")]).lanes();
        let [_, old, outage, new] = &lanes.main().unwrap().intervals[..] else {
            panic!("{lanes:?}")
        };
        assert_eq!((&outage.value, outage.from_us), (&LaneValue::Nobody, 2 * SECOND_US));
        assert_eq!(outage.step, lanes.injections[0].step);
        assert_eq!(lanes.injections[0].label.nodes(), old.value.nodes());
        assert_ne!(old.value.nodes(), new.value.nodes());
        assert_eq!(new.to_us, 3 * SECOND_US);
    }

    #[test]
    fn deposed_leader_is_stale_until_it_notices() {
        let lanes = timeline_at(4, &[action(2, "isolate leader"), action(3, "heal")]).lanes();
        let old = lanes.main().unwrap().intervals[1].value.nodes().first().unwrap();
        assert_eq!(labels(&lanes, &Topic::StaleLeaders), ["", &lanes.name(old), ""]);
    }

    #[test]
    fn write_during_failover_is_stalled() {
        let script = [action(1, "c1 put x 1"), action(2, "crash leader"), action(2, "c1 put x 2")];
        let lanes = timeline_at(9, &script).lanes();
        let requests = Topic::Requests(None);
        assert_eq!(labels(&lanes, &requests), ["", "succeed", "", "none succeeds", ""]);
        assert_eq!(lanes.get(&requests).unwrap().intervals[3].from_us, 2 * SECOND_US);
    }

    #[test]
    fn lanes_follow_playhead_and_edits() {
        let script = [action(2, "crash leader")];
        let mut timeline = timeline_at(3, &script);
        let whole = timeline.lanes();
        seek(&mut timeline, 1);
        assert_eq!(timeline.lanes(), timeline_at(1, &script).lanes());
        assert_eq!(timeline.lanes_to_tip(), whole);
        intervene(&mut timeline, "crash leader");
        timeline.undo().unwrap();
        seek(&mut timeline, 3);
        assert_eq!(timeline.lanes(), whole);
    }
}
