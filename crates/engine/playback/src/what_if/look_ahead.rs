//! Plays a copy of a run ahead, and records what its narration may mention.

use std::cmp::Reverse;

use protocol::{Micros, NodeId, NodeSet};
use run_format::{Intervention, SavedRun};
use sim::{Choice, Event, Step, World};
use system_api::{Cluster, Node, Role, note_text};
use verify::{Run, Script};
use view_model::{MarkKind, NoteText, Weight};

use super::STEPS_MAX;
use super::requests::RequestLog;
use crate::Simulation;
use crate::host::Deadline;

/// The requests that are pending at an intervention are looked for in this many steps before it.
const LOOK_BACK_STEPS: u64 = 1_024;

/// A copy of a run, with its record since the *origin*: the first narrated intervention.
#[derive(Clone)]
pub(super) struct LookAhead {
    pub(super) run: Run<Cluster>,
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

impl LookAhead {
    /// The run just before an intervention. None if that is too far beyond the tip.
    pub(super) fn before(simulation: &Simulation, intervention: &Intervention) -> Option<Self> {
        let (at, nth) = (Micros(intervention.at_us), intervention.nth);
        let earlier = simulation.steps_until(at.0).saturating_sub(LOOK_BACK_STEPS + u64::from(nth));
        let (_, (run, _)) = simulation.checkpoints.before(earlier)?;
        let (mut run, mut requests, mut events) = (run.clone(), RequestLog::default(), Vec::new());
        let until = if nth == 0 { at.0.checked_sub(1).map(Micros) } else { Some(at) };
        let deadline = Deadline::new(&simulation.saved, STEPS_MAX);
        while let Some(until) = until
            && (run.world().now() < at || run.world().nth() < nth)
            && run.step(&simulation.script, until, &mut events).is_some()
        {
            requests.record(run.world(), &events);
            if earlier + 2 * STEPS_MAX < run.world().steps() || deadline.has_passed() {
                return None;
            }
        }
        requests.forget_finished();
        Some(Self {
            end: at,
            hop_us: simulation.saved.network.delay.draw(u64::MAX / 2).max(1_000),
            interventions: Vec::new(),
            events: Vec::new(),
            takeovers: Vec::new(),
            requests,
            last_command: at,
            is_solved: false,
            holders: ExclusiveRole::ALL.map(|it| it.nodes(run.world())),
            run,
        })
    }

    /// Plays up to this time, or until the task is solved or the steps are used up. None if they are
    /// used up before the last intervention.
    pub(super) fn play(
        mut self,
        saved: &SavedRun,
        script: &Script<Cluster>,
        until: Micros,
        task: Option<usize>,
    ) -> Option<Self> {
        let (mut events, mut limit) = (Vec::new(), self.run.world().steps() + 2 * STEPS_MAX);
        let deadline = Deadline::new(saved, STEPS_MAX);
        self.end = until;
        loop {
            let done = self.run.interventions_done();
            events.clear();
            let Some(advance) = self.run.advance(script, until, &mut events) else { break };
            let steps = self.run.world().steps();
            if let verify::Advance::Step(step) = &advance {
                self.record(step, &events);
                if done < self.run.interventions_done() {
                    self.interventions.push((steps, step.clone()));
                    limit = steps + STEPS_MAX;
                }
            }
            self.is_solved = task.is_some_and(|task| self.run.pause_points().last() > Some(&task));
            if self.is_solved || limit <= steps || deadline.has_passed() {
                self.end = advance.at();
                self.events.retain(|event| event.step < steps);
                break;
            }
        }
        let is_complete = self.run.interventions_done() == script.interventions.len();
        (is_complete || self.is_solved).then_some(self)
    }

    fn record(&mut self, step: &Step<Node>, events: &[Event<Node>]) {
        let world = self.run.world();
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
    use super::duration;

    #[test]
    fn rounds_durations() {
        let texts = [380, 950, 310_499, 999_500, 10_249_999].map(duration);
        assert_eq!(texts, ["0.4 ms", "1 ms", "310 ms", "1 s", "10.2 s"]);
    }
}
