//! A monitored run. It takes each step from the interventions (commands that a user entered), the
//! script (the planned actions of a scenario) or the clock, and records violations. A *stop*
//! is a scripted action after which playback stops.
//!
//! Invariant: a run depends only on its script and the initial state of its world. A clone
//! continues exactly like the original.
//!
//! A longer run tends to have a longer script, so a step of the clock never searches the script.

mod control;
mod moves;
mod suspension;

use std::collections::BTreeSet;

use protocol::{Micros, NodeId};
use run_format::{ClockMode, SavedRun};
use sim::{Choice, Event, Sentence, Step, World};

use self::control::ControlRuns;
pub use self::moves::{Audience, Flight, MoveCaption, PlannedMove};
use crate::change_set::ChangeSet;
use crate::ignored::{Ignored, NodeSnapshot};
use crate::monitor::{Monitor, Property, broken_assumption};
use crate::script::{ActionError, ParsedTrigger, Script, SystemUnderTest};
use crate::wait::WaitingActions;

/// A world with its monitors and its position in the script. A clone is a checkpoint.
#[derive(Clone)]
pub struct Run<S: SystemUnderTest> {
    world: World<S>,
    monitors: Vec<(ChangeSet, Box<dyn Monitor<S>>)>,
    observed: S::ObservedState,
    violations: Vec<Violation>,
    control: ControlRuns<S>,
    actions: Vec<ActionState>,
    /// The actions to try next, in the order of the file: those whose condition has held, those
    /// that follow a finished one immediately, and those whose wait may be over.
    ready: BTreeSet<usize>,
    /// The waiting actions that are not ready.
    waiting: WaitingActions,
    /// No action before this index is open.
    first_open: usize,
    /// The last action whose condition has to hold newly, and was found not to hold.
    unmet: Option<usize>,
    /// The last search for a timed action, unless the pending actions have changed since.
    timed: Option<TimedSearch>,
    /// When an action was last tried. A caption or a refused action makes no step, so the world's
    /// time may be earlier.
    last_action_at: Micros,
    next_intervention: usize,
    skipped: Vec<SkippedIntervention>,
    ignored: Vec<Ignored<S>>,
    scripted_stops: Vec<usize>,
    /// The number of actions so far that only showed a caption.
    captions: usize,
    /// See [`Self::has_idled`].
    idled: bool,
    is_suspended: bool,
    /// See [`Self::held`].
    is_held: bool,
    /// See [`Self::rescheduled`]. Empty before the suspension.
    rescheduled: Vec<Option<Micros>>,
    last_move: Option<moves::Progress<S>>,
}

/// The result of advancing a run once.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Advance<S: SystemUnderTest> {
    /// A step.
    Step(Step<S::Node>),
    /// The script showed a caption at this time, without a step. It may be a stop.
    Caption(Micros),
}

impl<S: SystemUnderTest> Advance<S> {
    /// The time of the step or the caption.
    pub const fn at(&self) -> Micros {
        match self {
            Self::Step(step) => step.at,
            Self::Caption(at) => *at,
        }
    }
}

/// A violation of a property.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Violation {
    /// The violated property.
    pub invariant: Property,
    /// A description of the violation.
    pub message: Sentence,
    /// The time of the violation.
    pub at: Micros,
    /// The number of steps up to then.
    pub step: u64,
    /// The assumption that was broken at that step, if any, in a sentence.
    pub broken_assumption: Option<String>,
}

impl Violation {
    /// Whether it happened outside the assumptions of its property, and so is not a bug.
    pub const fn is_expected(&self) -> bool {
        self.broken_assumption.is_some()
    }
}

/// The state of a scripted action.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ActionState {
    /// The action is not due yet.
    Pending,
    /// The action is due, but is not possible yet for this reason.
    Waiting(String),
    /// The action was applied at this time. Its node may have ignored it: see [`Run::ignored`].
    Done(Micros),
    /// The action failed for this reason.
    Refused(String),
    /// The action is left out, because the script was suspended before it.
    Suspended,
}

impl ActionState {
    /// Whether the action may still happen.
    pub const fn is_open(&self) -> bool {
        matches!(self, Self::Pending | Self::Waiting(_))
    }
}

/// An intervention that was skipped, since it was no longer possible.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SkippedIntervention {
    /// The index of the intervention.
    pub index: usize,
    /// The reason.
    pub reason: String,
}

/// The result of a search for the earliest pending action that has a time.
#[derive(Clone, Copy)]
struct TimedSearch {
    /// The index and the time of that action, if there is one.
    earliest: Option<(usize, Micros)>,
    /// The revision of the script that was searched.
    revision: u32,
}

/// The source and the time of the next step.
enum Next<S: SystemUnderTest> {
    Move(Micros),
    Intervention(Micros),
    Suspension(Micros),
    Script(usize, Micros),
    Clock(Step<S::Node>),
}

impl<S: SystemUnderTest> Next<S> {
    fn at(&self) -> Micros {
        match self {
            Self::Clock(step) => step.at,
            Self::Move(at)
            | Self::Intervention(at)
            | Self::Suspension(at)
            | Self::Script(_, at) => *at,
        }
    }
}

impl<S: SystemUnderTest> Run<S> {
    /// Starts a saved run, and returns it with its script.
    pub fn open(system: S::SystemRef, saved: &SavedRun) -> Result<(Self, Script<S>), String> {
        let world = World::new(S::read(system, saved)?, saved.setup());
        let script = Script::read(saved, &world).map_err(|error| error.to_string())?;
        Ok((Self::new(world, &script), script))
    }

    /// Starts a run in this world.
    pub fn new(world: World<S>, script: &Script<S>) -> Self {
        let monitors = S::monitors(world.config()).into_iter();
        Self {
            monitors: monitors.map(|monitor| (monitor.depends_on(), monitor)).collect(),
            observed: S::ObservedState::default(),
            control: ControlRuns::new(&world),
            world,
            violations: Vec::new(),
            actions: vec![ActionState::Pending; script.actions.len()],
            ready: BTreeSet::new(),
            waiting: WaitingActions::default(),
            first_open: 0,
            unmet: None,
            timed: None,
            last_action_at: Micros(0),
            next_intervention: 0,
            skipped: Vec::new(),
            ignored: Vec::new(),
            scripted_stops: Vec::new(),
            captions: 0,
            idled: false,
            is_suspended: false,
            is_held: false,
            rescheduled: Vec::new(),
            last_move: None,
        }
    }

    /// The same run, in which nothing is ever due.
    #[must_use]
    pub fn held(self) -> Self {
        Self { is_held: true, ..self }
    }

    /// Whether the run is [`Self::held`].
    pub const fn is_held(&self) -> bool {
        self.is_held
    }

    /// See [`SystemUnderTest::ObservedState`].
    pub const fn observed(&self) -> &S::ObservedState {
        &self.observed
    }

    /// The current world.
    pub const fn world(&self) -> &World<S> {
        &self.world
    }

    /// The monitors, in the order of their properties.
    pub fn monitors(&self) -> impl Iterator<Item = &dyn Monitor<S>> {
        self.monitors.iter().map(|(_, monitor)| &**monitor)
    }

    /// The first violation that no broken assumption explains.
    pub fn unexpected(&self) -> Option<&Violation> {
        self.violations.iter().find(|violation| !violation.is_expected())
    }

    /// The violations in order of time: the first of each property and, if that was expected, also
    /// its first unexpected one.
    pub fn violations(&self) -> &[Violation] {
        &self.violations
    }

    /// The state of each scripted action.
    pub fn actions(&self) -> &[ActionState] {
        &self.actions
    }

    /// The interventions that were skipped.
    pub fn skipped(&self) -> &[SkippedIntervention] {
        &self.skipped
    }

    /// The actions and interventions that their nodes ignored or rejected, in order of time.
    pub fn ignored(&self) -> &[Ignored<S>] {
        &self.ignored
    }

    /// The number of interventions that were applied or skipped.
    pub const fn interventions_done(&self) -> usize {
        self.next_intervention
    }

    /// The indices of the actions that are stops and happened, in order.
    pub fn scripted_stops(&self) -> &[usize] {
        &self.scripted_stops
    }

    /// Whether a scripted action or an intervention ran after the last step, but caused no step
    /// itself. On replay, an intervention added now could run before it.
    pub const fn has_idled(&self) -> bool {
        self.idled
    }

    /// Applies the next step that is due at or before `until`, from the interventions, the script
    /// or the clock. Fills `events` with the events of the step. Returns `None` if nothing is due
    /// by then.
    pub fn step(
        &mut self,
        script: &Script<S>,
        until: Micros,
        events: &mut Vec<Event<S::Node>>,
    ) -> Option<Step<S::Node>> {
        events.clear();
        loop {
            match self.advance(script, until, events)? {
                Advance::Step(step) => return Some(step),
                Advance::Caption(_) => {}
            }
        }
    }

    /// Like [`Self::step`], but also returns at each caption of the script, and appends to
    /// `events`.
    pub fn advance(
        &mut self,
        script: &Script<S>,
        until: Micros,
        events: &mut Vec<Event<S::Node>>,
    ) -> Option<Advance<S>> {
        let first = events.len();
        loop {
            let next = self.next(script, until)?;
            let (at, captions) = (next.at(), self.captions);
            let step = match next {
                Next::Clock(step) => {
                    self.world.apply_due(&step, events);
                    Some(step)
                }
                Next::Move(_) => Some(self.continue_move(script, events)),
                Next::Intervention(at) => self.take_intervention(script, at, events),
                Next::Suspension(_) => {
                    self.suspend(script, script.suspension.as_ref()?);
                    None
                }
                Next::Script(index, at) => self.take_action(script, index, at, events),
            };
            self.idled = step.is_none();
            if let Some(step) = step {
                self.after_step(script, step.choice.node(), &events[first..]);
                return Some(Advance::Step(step));
            }
            if captions < self.captions {
                return Some(Advance::Caption(at));
            }
        }
    }

    /// Applies a step that is not part of the script.
    pub fn apply(
        &mut self,
        script: &Script<S>,
        step: Step<S::Node>,
        events: &mut Vec<Event<S::Node>>,
    ) -> Result<Step<S::Node>, sim::StepError> {
        events.clear();
        self.world.apply(&step, events)?;
        self.idled = false;
        self.after_step(script, step.choice.node(), events);
        Ok(step)
    }

    /// Whether an action of the script is due before any time passes.
    pub fn has_ready_action(&self) -> bool {
        !self.ready.is_empty()
    }

    /// Whether nothing happens by itself.
    pub fn is_clock_stopped(&self, script: &Script<S>) -> bool {
        script.clock == ClockMode::Stopped && !self.world.has_gone_live()
            || self.world.active_faults().is_clock_stopped
    }

    /// Whether nothing more is scripted or due, however late: the run is over.
    pub fn is_finished(&mut self, script: &Script<S>) -> bool {
        self.next(script, World::<S>::TIME_MAX).is_none()
    }

    /// Applies the step of an intervention, or of the action with this index.
    fn apply_scripted(
        &mut self,
        step: Step<S::Node>,
        action: Option<usize>,
        events: &mut Vec<Event<S::Node>>,
    ) -> Result<Step<S::Node>, sim::StepError> {
        let step = Step { choice: self.control.substitute(step.choice), ..step };
        let (before, first) = (NodeSnapshot::of(&self.world, &step), events.len());
        self.world.apply(&step, events)?;
        let ignored =
            before.and_then(|it| it.ignored(&self.world, &step, &events[first..], action));
        self.ignored.extend(ignored);
        Ok(step)
    }

    /// Whether this step starts a node, and the action needs a node that has not started yet.
    fn waits_for_start(&self, script: &Script<S>, index: usize, step: &Step<S::Node>) -> bool {
        matches!(step.choice, Choice::Start(_))
            && self
                .choice_of(script, index)
                .is_some_and(|choice| self.world.check(&choice) == Err(sim::StepError::NotStarted))
    }

    /// The choice that the action with this index would make now.
    pub fn choice_of(&self, script: &Script<S>, index: usize) -> Option<Choice<S::Node>> {
        S::resolve(&self.world, script.actions[index].command.as_ref()?).ok()
    }

    /// Whether the last step was an intervention, given how many were done before that step.
    pub fn is_intervention(&self, done_before: usize) -> bool {
        let done = self.interventions_done();
        done_before < done && self.skipped().last().is_none_or(|skipped| skipped.index + 1 < done)
    }

    /// Returns what is due first. At equal times, an intervention goes first if the world has
    /// reached its step within that instant, then the script, then the clock. An action waits for
    /// its node to start.
    fn next(&mut self, script: &Script<S>, until: Micros) -> Option<Next<S>> {
        if self.is_held {
            return None;
        }
        if let Some(step) = self.next_step_of_move() {
            return (step.at <= until).then_some(Next::Move(step.at));
        }
        let is_stopped = self.is_clock_stopped(script);
        let clock = self.world.next_due();
        let clock = clock.filter(|step| !is_stopped || matches!(step.choice, Choice::Start(_)));
        let next = match (self.next_action(script), clock) {
            (Some((index, at)), Some(step))
                if step.at < at || self.waits_for_start(script, index, &step) =>
            {
                Some(Next::Clock(step))
            }
            (Some((index, at)), _) => Some(Next::Script(index, at)),
            (None, Some(step)) => Some(Next::Clock(step)),
            (None, None) => None,
        };
        if let Some(at) = self.suspension_due(script, next.as_ref()) {
            let shown = self.was_shown(script, next.as_ref()).then_some(next).flatten();
            return Some(shown.unwrap_or(Next::Suspension(at))).filter(|it| it.at() <= until);
        }
        let due = next.as_ref().map(Next::at);
        if let Some(at) = self.intervention_due(script, due) {
            return (at <= until).then_some(Next::Intervention(at));
        }
        (due? <= until).then_some(next).flatten()
    }

    /// The time of the next intervention, if it goes before everything else that is due.
    fn intervention_due(&self, script: &Script<S>, due: Option<Micros>) -> Option<Micros> {
        let intervention = &script.interventions.get(self.next_intervention)?.saved;
        self.point_due((intervention.at_us, intervention.nth), due)
    }

    /// The time of a point, given by its time and its step within that instant, if it comes before
    /// `due`.
    fn point_due(&self, (at_us, nth): (u64, u32), due: Option<Micros>) -> Option<Micros> {
        let at = Micros(at_us).max(self.world.now());
        let steps = if self.world.now() == at { self.world.nth() } else { 0 };
        let first = due.is_none_or(|due| at < due || (at == due && steps >= nth));
        first.then_some(at)
    }

    /// The next action of the script that can be tried, and when: one that is ready, or the earliest
    /// that has a time.
    fn next_action(&mut self, script: &Script<S>) -> Option<(usize, Micros)> {
        if let Some(&index) = self.ready.first() {
            return Some((index, self.world.now().max(self.last_action_at)));
        }
        // Overdue actions go in the order of the file, so a result holds only up to its time.
        if let Some(TimedSearch { earliest, revision }) = self.timed
            && revision == script.revision
            && earliest.is_none_or(|(_, at)| self.world.now() <= at)
        {
            return earliest;
        }
        let earliest = self.find_earliest_timed(script);
        self.timed = Some(TimedSearch { earliest, revision: script.revision });
        earliest
    }

    fn find_earliest_timed(&self, script: &Script<S>) -> Option<(usize, Micros)> {
        let actions = script.actions.iter().zip(&self.actions).enumerate();
        let timed = actions.filter_map(|(index, (action, state))| match (&action.trigger, state) {
            (_, ActionState::Pending) if let Some(at) = self.rescheduled(index) => {
                Some((index, at.max(self.world.now())))
            }
            (ParsedTrigger::At(at), ActionState::Pending) => {
                Some((index, (*at).max(self.world.now())))
            }
            _ => None,
        });
        timed.min_by_key(|(index, at)| (*at, *index))
    }

    /// Shows the next caption or question of the script, if it is due by `until` and nothing else
    /// comes before it. The world does not change. Returns whether it did.
    pub fn show_caption(&mut self, script: &Script<S>, until: Micros) -> bool {
        let Some(Next::Script(index, at)) = self.next(script, until) else { return false };
        let is_caption = script.actions[index].command.is_none();
        if is_caption {
            self.idled = true;
            self.record_caption(script, index, at);
        }
        is_caption
    }

    fn record_caption(&mut self, script: &Script<S>, index: usize, at: Micros) {
        self.captions += 1;
        self.record_attempt(script, index, at, ActionState::Done(at));
        self.scripted_stops.extend(script.actions[index].is_stop.then_some(index));
        self.test_next_trigger(script, &[]);
    }

    /// Records the state in which an attempt has left an action.
    fn record_attempt(&mut self, script: &Script<S>, index: usize, at: Micros, state: ActionState) {
        self.ready.remove(&index);
        self.last_action_at = at;
        if self.actions[index] == ActionState::Pending {
            self.timed = None;
        }
        // `immediately` follows the action above even if earlier ones are open, so that the commands
        // of one action stay together.
        let next_trigger = script.actions.get(index + 1).map(|action| &action.trigger);
        let has_follower = matches!(next_trigger, Some(ParsedTrigger::Immediately));
        if has_follower && !state.is_open() && !self.is_suspended {
            self.ready.insert(index + 1);
        }
        self.actions[index] = state;
    }

    fn take_intervention(
        &mut self,
        script: &Script<S>,
        at: Micros,
        events: &mut Vec<Event<S::Node>>,
    ) -> Option<Step<S::Node>> {
        let index = self.next_intervention;
        self.next_intervention += 1;
        let command = &script.interventions[index].command;
        let result = self.begin(command, at, None, events).map_err(ActionError::into_reason);
        result.map_err(|reason| self.skipped.push(SkippedIntervention { index, reason })).ok()
    }

    fn take_action(
        &mut self,
        script: &Script<S>,
        index: usize,
        at: Micros,
        events: &mut Vec<Event<S::Node>>,
    ) -> Option<Step<S::Node>> {
        let Some(command) = &script.actions[index].command else {
            self.record_caption(script, index, at);
            return None;
        };
        let (state, step) = match self.begin(command, at, Some(index), events) {
            Ok(step) if self.open_move().is_some() => {
                (ActionState::Waiting("The move is under way".to_owned()), Some(step))
            }
            Ok(step) => (ActionState::Done(at), Some(step)),
            Err(ActionError::NotYet { awaited, reason }) => {
                self.waiting.insert(index, awaited);
                (ActionState::Waiting(reason), None)
            }
            Err(error) => (ActionState::Refused(error.into_reason()), None),
        };
        self.record_attempt(script, index, at, state);
        if step.is_none() {
            self.test_next_trigger(script, &[]);
        } else if self.open_move().is_none() {
            self.record_stop(script, index);
        }
        step
    }

    /// Counts an action whose command is done as a stop, if it is one.
    fn record_stop(&mut self, script: &Script<S>, index: usize) {
        let pauses = script.actions[index].is_stop && !self.is_suspended;
        self.scripted_stops.extend(pauses.then_some(index));
    }

    /// Runs after each step: lets the monitors check it, wakes waiting actions, and tests the
    /// next condition.
    fn after_step(&mut self, script: &Script<S>, actor: Option<NodeId>, events: &[Event<S::Node>]) {
        let (at, step) = (self.world.now(), self.world.steps());
        let changed = S::changes(&mut self.observed, &self.world, events).union(ChangeSet::STEP);
        for (reads, monitor) in &mut self.monitors {
            if !reads.intersects(changed) {
                continue;
            }
            let Some(message) = monitor.observe(&self.world, events) else { continue };
            let invariant = monitor.property();
            let broken_assumption =
                match self.control.violation_with_disks(script, &self.world, invariant) {
                    Some(with_intact_disks) => with_intact_disks.broken_assumption.clone(),
                    None => broken_assumption(&**monitor, &self.world),
                };
            let mut violation = Violation { invariant, message, at, step, broken_assumption };
            let last = self.violations.iter().rfind(|earlier| earlier.invariant == invariant);
            if last.is_none_or(|last| last.is_expected() && !violation.is_expected()) {
                let is_refuted =
                    |_: &mut _| self.control.needs_no_excuse(script, &self.world, invariant);
                violation.broken_assumption.take_if(is_refuted);
                self.violations.push(violation);
            }
        }
        for index in self.waiting.wake(&self.world, actor, events) {
            self.ready.insert(index);
        }
        self.test_next_trigger(script, events);
    }

    /// Tests the condition of the first script action that has not finished.
    fn test_next_trigger(&mut self, script: &Script<S>, events: &[Event<S::Node>]) {
        if self.is_suspended {
            return;
        }
        while self.actions.get(self.first_open).is_some_and(|state| !state.is_open()) {
            self.first_open += 1;
        }
        // What the next action waits for may happen in the middle of a move.
        let first = self.first_open + usize::from(self.moving_action() == Some(self.first_open));
        if self.actions.get(first) != Some(&ActionState::Pending) {
            return;
        }
        let holds = match &script.actions[first].trigger {
            ParsedTrigger::At(_) => false,
            ParsedTrigger::Immediately => true,
            ParsedTrigger::InvariantViolated(name) => self
                .violations
                .iter()
                .any(|violation| name.is_none_or(|name| name == violation.invariant.name)),
            ParsedTrigger::When(condition) => S::holds(condition, &self.world, events),
            ParsedTrigger::Newly(condition) if S::holds(condition, &self.world, events) => {
                self.unmet == Some(first)
            }
            ParsedTrigger::Newly(_) => {
                self.unmet = Some(first);
                false
            }
        };
        if holds {
            self.ready.insert(first);
        }
    }
}
