//! The observers of what-if mode, which record of a replay what its narration may mention.

use std::cmp::Reverse;

use protocol::{Micros, NodeId, NodeSet};
use run_format::Intervention;
use sim::{Choice, Event, Step, World};
use system_api::{Cluster, Node, Role, note_text};
use verify::Run;
use view_model::{MarkKind, NoteText, Weight};

use super::STEPS_MAX;
use super::requests::RequestLog;
use crate::StopReason;
use crate::replay::{Observation, Observer};

/// A run at the end of a replay, with its record.
pub(super) struct LookAhead {
    pub(super) run: Run<Cluster>,
    pub(super) record: Record,
}

/// What happened since the *origin*: the state just before the first narrated intervention.
#[derive(Clone)]
pub(super) struct Record {
    /// The time up to which the record is complete.
    pub(super) end: Micros,
    /// The median network latency, in microseconds.
    pub(super) hop_us: u64,
    /// The interventions, each with the number of its step.
    pub(super) interventions: Vec<(u64, Step<Node>)>,
    pub(super) events: Vec<KeyEvent>,
    pub(super) takeovers: Vec<Takeover>,
    pub(super) requests: RequestLog,
    /// The time of the last command.
    pub(super) last_command: Micros,
    /// Whether the run has reached the pause point after its task.
    pub(super) is_solved: bool,
    /// The nodes that have each of [`ExclusiveRole::ALL`].
    holders: [NodeSet; 2],
}

/// The most important note of a step.
#[derive(Clone)]
pub(super) struct KeyEvent {
    pub(super) step: u64,
    pub(super) at: Micros,
    pub(super) node: NodeId,
    pub(super) note: NoteText,
    pub(super) mark: Option<MarkKind>,
    /// Whether the node is a candidate whose timer has just expired.
    pub(super) is_timeout: bool,
    pub(super) is_takeover: bool,
}

/// What at most one node should be at a time.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ExclusiveRole {
    /// A client that holds a lock, or has won an election among clients.
    Holder,
    Leader,
}

/// A node gains a role.
#[derive(Clone, Copy)]
pub(super) struct Takeover {
    pub(super) at: Micros,
    pub(super) node: NodeId,
    pub(super) role: ExclusiveRole,
}

impl ExclusiveRole {
    pub(super) const ALL: [Self; 2] = [Self::Holder, Self::Leader];

    /// The nodes that act with it.
    pub(super) fn nodes(self, world: &World<Cluster>) -> NodeSet {
        let (config, system) = (world.config(), world.config().system);
        match self {
            Self::Holder => {
                config.roster.clients().filter(|it| system.is_holder(world, *it)).collect()
            }
            Self::Leader if config.election().is_none() => NodeSet::default(),
            Self::Leader => {
                let leads = |node: &NodeId| system.status(world, *node).role == Role::Leader;
                config.roster.servers().filter(leads).collect()
            }
        }
    }
}

/// Follows a replay up to an intervention, and notes the requests that are pending there.
pub(super) struct Approach {
    /// The time of the intervention, and the number of steps before it at that time.
    at: Micros,
    nth: u32,
    /// It gives up after this step.
    step_limit: u64,
    hop_us: u64,
    requests: RequestLog,
}

impl Approach {
    pub(super) fn new(intervention: &Intervention, step_limit: u64, hop_us: u64) -> Self {
        let at = Micros(intervention.at_us);
        Self { at, nth: intervention.nth, step_limit, hop_us, requests: RequestLog::default() }
    }

    /// The time limit of the replay.
    pub(super) const fn until(&self) -> Micros {
        if self.nth == 0 { Micros(self.at.0.saturating_sub(1)) } else { self.at }
    }

    /// Whether the next step may be the intervention itself.
    pub(super) fn has_arrived(&self, world: &World<Cluster>) -> bool {
        self.at <= world.now() && self.nth <= world.nth()
    }

    /// The origin, with an empty record.
    pub(super) fn finish(mut self, run: &Run<Cluster>) -> LookAhead {
        self.requests.forget_finished();
        let record = Record {
            end: self.at,
            hop_us: self.hop_us.max(1_000),
            interventions: Vec::new(),
            events: Vec::new(),
            takeovers: Vec::new(),
            requests: self.requests,
            last_command: self.at,
            is_solved: false,
            holders: ExclusiveRole::ALL.map(|it| it.nodes(run.world())),
        };
        LookAhead { run: run.clone(), record }
    }
}

impl Observer for Approach {
    fn observe(&mut self, seen: Observation<'_>) -> Option<StopReason> {
        let world = seen.run.world();
        self.requests.record(world, seen.events);
        (self.has_arrived(world) || self.step_limit < world.steps()).then_some(StopReason::Reached)
    }
}

/// Records a replay from the origin on, until its task is solved or its steps are used up.
pub(super) struct Recorder {
    record: Record,
    /// The action of the task.
    task: Option<usize>,
    step_limit: u64,
    /// As of the last observation.
    interventions_done: usize,
    now: Micros,
}

impl Recorder {
    /// For a replay with this time limit.
    pub(super) fn new(origin: &LookAhead, until: Micros, task: Option<usize>) -> Self {
        Self {
            record: Record { end: until, ..origin.record.clone() },
            task,
            step_limit: origin.run.world().steps() + 2 * STEPS_MAX,
            interventions_done: origin.run.interventions_done(),
            now: origin.record.end,
        }
    }

    /// The result of a replay that has ended for this reason.
    pub(super) fn finish(mut self, run: &Run<Cluster>, reason: StopReason) -> LookAhead {
        // A replay that was stopped early has not shown what follows from its last step.
        if reason != StopReason::TimedOut {
            self.record.end = self.now;
            self.record.events.retain(|event| event.step < run.world().steps());
        }
        LookAhead { run: run.clone(), record: self.record }
    }
}

impl Observer for Recorder {
    fn observe(&mut self, seen: Observation<'_>) -> Option<StopReason> {
        let run = seen.run;
        let steps = run.world().steps();
        if let Some(step) = seen.step() {
            self.record.add(run.world(), step, seen.events);
            if self.interventions_done < run.interventions_done() {
                self.record.interventions.push((steps, step.clone()));
                self.step_limit = steps + STEPS_MAX;
            }
        }
        self.interventions_done = run.interventions_done();
        self.now = seen.advance.at();
        self.record.is_solved =
            self.task.is_some_and(|task| Some(&task) < run.pause_points().last());
        (self.record.is_solved || self.step_limit <= steps).then_some(StopReason::Reached)
    }
}

impl Record {
    fn add(&mut self, world: &World<Cluster>, step: &Step<Node>, events: &[Event<Node>]) {
        let system = world.config().system;
        self.requests.record(world, events);
        if matches!(step.choice, Choice::Command(..)) {
            self.last_command = step.at;
        }
        let may_change = |it: &Event<Node>| {
            matches!(it, Event::Note { .. } | Event::Stopped(_) | Event::Started(_))
        };
        if !events.iter().any(may_change) {
            return;
        }
        let takeovers = self.takeovers.len();
        for (role, before) in ExclusiveRole::ALL.into_iter().zip(&mut self.holders) {
            let now = role.nodes(world);
            let new = now.without(std::mem::replace(before, now));
            self.takeovers.extend(new.iter().map(|node| Takeover { at: step.at, node, role }));
        }
        let notes = events.iter().filter_map(|event| {
            let Event::Note { node, note } = event else { return None };
            let (text, mark) = (note_text(world, *node, note), system.mark(note));
            let is_key =
                text.weight == Weight::KeyEvent || text.weight == Weight::Routine && mark.is_some();
            is_key.then_some((*node, text, mark))
        });
        let rank = |(_, text, mark): &(_, NoteText, Option<MarkKind>)| {
            (Reverse(text.weight), mark.is_none(), *mark)
        };
        self.events.extend(notes.min_by_key(rank).map(|(node, note, mark)| KeyEvent {
            step: world.steps(),
            at: step.at,
            node,
            note,
            mark,
            is_timeout: matches!(&step.choice, Choice::Expire(_, timer) if timer.shows_countdown())
                && system.status(world, node).role == Role::Candidate,
            is_takeover: takeovers < self.takeovers.len(),
        }));
    }

    /// The time of the last intervention.
    pub(super) fn last_intervention(&self) -> Micros {
        self.interventions.last().map_or(self.end, |(_, step)| step.at)
    }

    /// How far apart two events may be, and still count as the same one.
    pub(super) const fn tolerance_us(&self) -> u64 {
        4 * self.hop_us
    }

    /// The time from the latest intervention up to this time, as text.
    pub(super) fn elapsed(&self, at: Micros) -> String {
        duration(self.elapsed_us(at))
    }

    /// The same at the start of a sentence: `After 160 ms`.
    pub(super) fn elapsed_phrase(&self, at: Micros) -> String {
        match self.elapsed_us(at) {
            0..50 => "At once".to_owned(),
            us => format!("After {}", duration(us)),
        }
    }

    fn elapsed_us(&self, at: Micros) -> u64 {
        let latest = self.interventions.iter().rfind(|(_, step)| step.at <= at);
        latest.map_or(0, |(_, step)| at.0 - step.at.0)
    }
}

/// A duration as a lecturer would say it: `0.4 ms`, `310 ms` or `10.2 s`.
pub(super) fn duration(us: u64) -> String {
    let tenths = |count: u64, unit| match count % 10 {
        0 => format!("{} {unit}", count / 10),
        tenth => format!("{}.{tenth} {unit}", count / 10),
    };
    match us {
        0..950 => tenths((us + 50) / 100, "ms"),
        950..999_500 => format!("{} ms", (us + 500) / 1_000),
        _ => tenths((us + 50_000) / 100_000, "s"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Timeline;
    use crate::replay::Replay;
    use crate::test_support::{SECOND_US, intervene, timeline_at};

    /// A replay that has arrived just before the last intervention of a timeline.
    fn approach(timeline: &Timeline) -> (Replay, LookAhead) {
        let last = &timeline.script().interventions.last().unwrap().saved;
        let mut approach = Approach::new(last, u64::MAX, 0);
        let mut replay = timeline.replay_before(0).until(approach.until());
        replay.play(&mut timeline.budget(u32::MAX), &mut approach);
        let origin = approach.finish(replay.run());
        (replay, origin)
    }

    #[test]
    fn approach_stops_between_simultaneous_interventions() {
        let mut timeline = timeline_at(1, &[]);
        intervene(&mut timeline, "c1 put x 1\ncrash leader");
        let (_, origin) = approach(&timeline);
        assert_eq!(origin.run.interventions_done(), 1);
        assert!(origin.record.requests.has_write(Micros(SECOND_US)), "the write is pending");
    }

    #[test]
    fn recorder_notes_intervention_and_takeover() {
        let mut timeline = timeline_at(1, &[]);
        intervene(&mut timeline, "crash leader");
        let (replay, origin) = approach(&timeline);
        let until = Micros(3 * SECOND_US);
        let mut replay = replay.until(until);
        let mut recorder = Recorder::new(&origin, until, None);
        let reason = replay.play(&mut timeline.budget(u32::MAX), &mut recorder);
        let record = recorder.finish(replay.run(), reason).record;
        assert_eq!((record.interventions.len(), record.takeovers.len(), record.end), (1, 1, until));
        let leaders = ExclusiveRole::Leader.nodes(replay.world());
        assert_eq!(Some(record.takeovers[0].node), leaders.first());
    }

    #[test]
    fn rounds_durations() {
        let texts = [380, 950, 310_499, 999_500, 10_249_999].map(duration);
        assert_eq!(texts, ["0.4 ms", "1 ms", "310 ms", "1 s", "10.2 s"]);
    }
}
