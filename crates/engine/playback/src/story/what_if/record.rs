//! Records of a replay what an outcome may mention: its lanes, its actions and its key notes.

use protocol::{Micros, NodeId};
use run_format::Intervention;
use sim::{Choice, Event, Step, World};
use system_api::{Cluster, Node, key_note, note_text};
use verify::Run;
use view_model::{Finding, FindingKind, Lanes, NoteSource};

use crate::input::control::StopReason;
use crate::observe::lanes::LaneRecorder;
use crate::observe::replay::{Moment, Observation, Observer};
use crate::observe::request::RequestFollower;
use crate::wording::actions::Sentences;
use crate::wording::interventions::narration;
use crate::wording::notes::listed_note;

/// A replay that has ended.
pub(super) struct Record {
    pub(super) run: Run<Cluster>,
    /// They end at the time up to which the record is complete.
    pub(super) lanes: Lanes,
    /// The interventions, and the commands of the script that have changed a lane.
    pub(super) actions: Vec<Finding>,
    /// The first key note of each kind. Unless that is routine, also the first about each other
    /// client or proposal.
    pub(super) notes: Vec<Finding>,
    /// The highest key note of each step that has changed a lane.
    pub(super) notes_at_changes: Vec<Finding>,
    pub(super) request: RequestFollower,
    /// Where the script has paused since the recording began.
    pub(super) scripted_stops: Vec<Moment>,
    /// The time of the last intervention or command, in microseconds.
    pub(super) last_action_us: u64,
    /// Whether the limit on steps or the solution of a task has ended it.
    pub(super) has_stopped_early: bool,
}

/// Follows a replay, until it has used up its steps or has reached its goal.
#[derive(Clone)]
pub(super) struct Recorder {
    request: RequestFollower,
    lanes: LaneRecorder,
    actions: Vec<Finding>,
    notes: Vec<Finding>,
    notes_at_changes: Vec<Finding>,
    last_action_us: u64,
    scripted_stops: Vec<Moment>,
    /// The number of stops before the recording.
    earlier_stops: usize,
    /// The index of the first intervention that is recorded.
    first_intervention: usize,
    /// The interventions of the latest instant that has any.
    simultaneous: Vec<Step<Node>>,
    /// As of the last observation.
    interventions_done: usize,
    now: Micros,
    goal: Goal,
    last_step: u64,
}

/// What ends a replay before its time.
#[derive(Clone, Copy)]
pub(super) enum Goal {
    None,
    /// The next step is the intervention at this time, with this many steps of its instant before it.
    Before(Micros, u32),
    /// The run has passed the stop after the task with this index in the script.
    Solution(usize),
}

impl Goal {
    pub(super) const fn before(intervention: &Intervention) -> Self {
        Self::Before(Micros(intervention.at_us), intervention.nth)
    }

    pub(super) fn is_reached(self, run: &Run<Cluster>) -> bool {
        match self {
            Self::None => false,
            Self::Before(at, nth) => at <= run.world().now() && nth <= run.world().nth(),
            Self::Solution(task) => run.scripted_stops().last().is_some_and(|last| task < *last),
        }
    }
}

impl Recorder {
    /// For a replay that continues this run, which has these lanes.
    pub(super) fn new(run: &Run<Cluster>, lanes: LaneRecorder, first_intervention: usize) -> Self {
        Self {
            lanes,
            actions: Vec::new(),
            notes: Vec::new(),
            notes_at_changes: Vec::new(),
            last_action_us: 0,
            request: RequestFollower::new(run),
            scripted_stops: Vec::new(),
            earlier_stops: run.scripted_stops().len(),
            first_intervention,
            simultaneous: Vec::new(),
            interventions_done: run.interventions_done(),
            now: run.world().now(),
            goal: Goal::None,
            last_step: u64::MAX,
        }
    }

    /// A copy without the notes so far, which stops at a goal or after the step with this number.
    pub(super) fn fork(&self, goal: Goal, last_step: u64) -> Self {
        Self { notes: Vec::new(), notes_at_changes: Vec::new(), goal, last_step, ..self.clone() }
    }

    pub(super) fn has_reached_goal(&self, run: &Run<Cluster>) -> bool {
        self.goal.is_reached(run)
    }

    /// The record of a replay with this time limit, which has ended for this reason.
    pub(super) fn finish(self, run: &Run<Cluster>, until: Micros, reason: StopReason) -> Record {
        let has_stopped_early = reason != StopReason::TimedOut;
        // The last instant of such a replay may have further steps.
        let at = if has_stopped_early { self.now } else { until };
        let world = run.world();
        Record {
            run: run.clone(),
            lanes: self.lanes.lanes(world.config(), Moment { step: world.steps(), at }),
            actions: self.actions,
            request: self.request,
            scripted_stops: self.scripted_stops,
            notes: self.notes,
            notes_at_changes: self.notes_at_changes,
            last_action_us: self.last_action_us,
            has_stopped_early,
        }
    }

    fn add_intervention(&mut self, run: &Run<Cluster>, step: &Step<Node>) {
        self.simultaneous.retain(|earlier| earlier.at == step.at);
        self.simultaneous.push(step.clone());
        // Interventions at one instant are one.
        self.actions.retain(|action| {
            action.at_us < step.at.0 || !matches!(action.kind, FindingKind::Intervention(_))
        });
        let choices: Vec<_> = self.simultaneous.iter().map(|step| &step.choice).collect();
        let kind = FindingKind::Intervention(narration(run, &choices));
        self.actions.push(finding(run.world(), kind));
    }

    fn add_notes(&mut self, run: &Run<Cluster>, step: &Step<Node>, events: &[Event<Node>]) {
        let world = run.world();
        let roster = &world.config().roster;
        let mut at_change = Vec::new();
        for (position, event) in events.iter().enumerate() {
            let Event::Note { node, note } = event else { continue };
            let Some(key) = key_note(world, run.observed(), *node, note) else { continue };
            let named = if roster.is_client(*node) {
                [*node].into_iter().collect()
            } else {
                key.present.nodes()
            };
            let clients = named.iter().filter(|other: &NodeId| roster.is_client(*other)).collect();
            let is_first = !self.notes.iter().any(|earlier| {
                let FindingKind::Note(other, source) = &earlier.kind else { return false };
                let has_same_subject = source.clients == clients && other.proposal == key.proposal;
                other.kind == key.kind && (key.is_routine || has_same_subject)
            });
            if !is_first && !self.lanes.has_changed_service() {
                continue;
            }
            let earlier = events[..position].iter().filter(|event| is_listed(run, event));
            let source = NoteSource {
                node: *node,
                clients,
                rule: note_text(world, *node, note).rule,
                index: is_listed(run, event).then(|| earlier.count()),
                timer: if let Choice::Expire(_, timer) = &step.choice {
                    Some(timer.name())
                } else {
                    None
                },
            };
            let finding = finding(world, FindingKind::Note(key, source));
            if self.lanes.has_changed_service() {
                at_change.push(finding.clone());
            }
            if is_first {
                self.notes.push(finding);
            }
        }
        self.notes_at_changes.extend(at_change.into_iter().rev().max_by_key(Finding::priority));
    }
}

impl Observer for Recorder {
    fn observe(&mut self, seen: Observation<'_>) -> Option<StopReason> {
        let (run, world) = (seen.run, seen.run.world());
        self.lanes.observe(seen);
        if let Some(step) = seen.step() {
            let is_told = self.first_intervention < run.interventions_done();
            if is_told && run.is_intervention(self.interventions_done) {
                self.add_intervention(run, step);
                self.last_action_us = step.at.0;
            } else if is_told && matches!(step.choice, Choice::Command(..)) {
                if self.lanes.has_changed_service() {
                    let command = Sentences::of(world).choice_sentence(&step.choice);
                    self.actions.push(finding(world, FindingKind::Scripted(command)));
                }
                self.last_action_us = step.at.0;
            }
            self.add_notes(run, step, seen.events);
            self.request.observe(run, &step.choice, seen.events);
        }
        self.interventions_done = run.interventions_done();
        self.scripted_stops.resize(run.scripted_stops().len() - self.earlier_stops, seen.moment());
        self.now = seen.advance.at();
        let is_over = self.goal.is_reached(run) || self.last_step <= world.steps();
        is_over.then_some(StopReason::Reached)
    }
}

/// A finding about the last step. Whether it is new is not known yet.
fn finding(world: &World<Cluster>, kind: FindingKind) -> Finding {
    Finding { step: world.steps(), at_us: world.now().0, is_new: false, kind }
}

fn is_listed(run: &Run<Cluster>, event: &Event<Node>) -> bool {
    matches!(event, Event::Note { node, note } if listed_note(run, *node, note).is_some())
}
