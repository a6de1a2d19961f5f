//! A state of a model check: the world, its monitors, and the usage of the bounds.

use std::hash::Hasher;

use protocol::{Micros, NodeId};
use run_format::{ClockMode, SavedRun};
use sim::{Choice, Event, Fault, FixedHasher, Reads, Step, World};

use super::ModelCheckable;
use super::bounds::{Bounds, BoundsError, Timeouts};
use super::compact_state::mix;
use super::moves::{self, Transition};
use crate::monitor::{Monitor, broken_assumption};

pub(super) struct State<S: ModelCheckable> {
    pub(super) world: World<S>,
    pub(super) monitors: Vec<Box<dyn Monitor<S>>>,
    pub(super) used: BoundUsage,
}

/// How often each bounded event has happened so far.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct BoundUsage {
    pub(super) crashes: u8,
    pub(super) drops: u8,
    pub(super) duplicates: u8,
    pub(super) commands: u8,
    pub(super) expired: [u8; Timeouts::NAMES_MAX],
}

/// Each method returns the usage after one more event, or `None` if the bounds do not allow it.
impl BoundUsage {
    /// The argument is the result of [`Timeouts::slot`].
    pub(super) fn after_expiry(mut self, (slot, max): (usize, u8)) -> Option<Self> {
        self.expired[slot] = increment(self.expired[slot], max)?;
        Some(self)
    }

    pub(super) const fn after_command(self) -> Self {
        Self { commands: self.commands + 1, ..self }
    }

    pub(super) fn after_crash(self, bounds: &Bounds) -> Option<Self> {
        Some(Self { crashes: increment(self.crashes, bounds.crashes)?, ..self })
    }

    pub(super) fn after_drop(self, bounds: &Bounds) -> Option<Self> {
        Some(Self { drops: increment(self.drops, bounds.drops)?, ..self })
    }

    pub(super) fn after_duplicate(self, bounds: &Bounds) -> Option<Self> {
        Some(Self { duplicates: increment(self.duplicates, bounds.duplicates)?, ..self })
    }
}

fn increment(count: u8, max: u8) -> Option<u8> {
    (count < max).then(|| count + 1)
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Failure {
    pub(super) invariant: &'static str,
    pub(super) message: String,
}

/// What the monitors have found after a step without an unexpected violation.
pub(super) struct Checked {
    /// What they have read of the world.
    pub(super) reads: Reads,
    /// The first expected violation, with the broken assumption that explains it.
    pub(super) expected: Option<(Failure, String)>,
}

/// Written by hand, so that a copy can reuse the memory of a state that is no longer needed.
impl<S: ModelCheckable> Clone for State<S> {
    fn clone(&self) -> Self {
        let Self { world, monitors, used } = self;
        Self { world: world.clone(), monitors: monitors.clone(), used: *used }
    }

    fn clone_from(&mut self, from: &Self) {
        let Self { world, monitors, used } = from;
        self.world.clone_from(world);
        self.monitors.clone_from(monitors);
        self.used = *used;
    }
}

impl<S: ModelCheckable> State<S> {
    /// The state after every node has started and the run was replayed. Neither counts against the
    /// bounds.
    pub(super) fn initial(
        system: S::SystemRef,
        run: &SavedRun,
        bounds: &Bounds,
    ) -> Result<Self, BoundsError> {
        if run.network.loss_permille > 0 {
            return Err(BoundsError::RandomFaults);
        }
        let config = S::read(system, run).map_err(BoundsError::Settings)?;
        check_timers(&bounds.timeouts, S::timer_names(&config))?;
        let mut monitors = S::monitors(&config);
        if let Some(name) = &bounds.invariant {
            monitors.retain(|monitor| monitor.property().name == name);
            if monitors.is_empty() {
                return Err(BoundsError::Property(name.clone()));
            }
        }
        let nodes = S::nodes(&config);
        let world = World::new(config, run.setup());
        let mut initial = Self { world, monitors, used: BoundUsage::default() };
        let mut events = Vec::new();
        for node in (0..nodes).map(NodeId) {
            let failure = initial.execute(&Choice::Start(node), &mut events);
            assert!(failure.is_none(), "starting a node violates no invariant");
        }
        initial.replay(run, nodes, &mut events)?;
        moves::check_workload(&initial.world, bounds)?;
        Ok(initial)
    }

    /// Replays the interventions of a run with a stopped clock, in their order, after every node
    /// has started.
    fn replay(
        &mut self,
        run: &SavedRun,
        nodes: u8,
        events: &mut Vec<Event<S::Node>>,
    ) -> Result<(), BoundsError> {
        let Some(first) = run.interventions.first() else { return Ok(()) };
        let starts_early = first.at_us == 0 && first.nth < u32::from(nodes);
        if run.clock == ClockMode::Running || !run.script.is_empty() || starts_early {
            return Err(BoundsError::Start);
        }
        for step in &run.interventions {
            let step_error = |reason| BoundsError::Step(step.command.clone(), reason);
            let choice = S::choice(&self.world, &step.command)
                .map_err(|error| step_error(error.into_reason()))?;
            if let Choice::Fault(fault) = &choice
                && matches!(
                    &**fault,
                    Fault::Loss(_) | Fault::SelectiveLoss(_) | Fault::Duplication(..)
                )
            {
                return Err(BoundsError::RandomFaults);
            }
            self.world.check(&choice).map_err(|reason| step_error(reason.to_string()))?;
            if let Some(failure) = self.execute_at(Micros(step.at_us), &choice, events) {
                let Failure { invariant, message } = failure;
                let reason = format!("{invariant} is already violated there: {message}");
                return Err(step_error(reason));
            }
        }
        Ok(())
    }

    /// Applies a step within the bounds. The error is the first unexpected violation.
    pub(super) fn take_move(
        &mut self,
        next: &Transition<S>,
        events: &mut Vec<Event<S::Node>>,
    ) -> Result<Checked, Failure> {
        self.used = next.used;
        self.apply(Micros(0), &next.choice, events)
    }

    /// Applies a step that is possible. Returns the violation, if there is one.
    pub(super) fn execute(
        &mut self,
        choice: &Choice<S::Node>,
        events: &mut Vec<Event<S::Node>>,
    ) -> Option<Failure> {
        self.execute_at(Micros(0), choice, events)
    }

    /// Like [`Self::execute`], but at this time, or now if that has passed.
    pub(super) fn execute_at(
        &mut self,
        at: Micros,
        choice: &Choice<S::Node>,
        events: &mut Vec<Event<S::Node>>,
    ) -> Option<Failure> {
        self.apply(at, choice, events).err()
    }

    /// Applies a step, and lets every monitor check it. The error is the first unexpected
    /// violation.
    fn apply(
        &mut self,
        at: Micros,
        choice: &Choice<S::Node>,
        events: &mut Vec<Event<S::Node>>,
    ) -> Result<Checked, Failure> {
        events.clear();
        let step = Step { at: at.max(self.world.now()), choice: choice.clone() };
        let is_applied = self.world.apply(&step, events).is_ok();
        assert!(is_applied, "only possible steps are chosen");
        let mut unexpected = None;
        let mut expected = None;
        let ((), reads) = self.world.reads_of(|| {
            for monitor in &mut self.monitors {
                let Some(evidence) = monitor.observe(&self.world, events) else { continue };
                let invariant = monitor.property().name;
                let failure = Failure { invariant, message: evidence.to_string() };
                if let Some(assumption) = broken_assumption(&**monitor, &self.world) {
                    expected.get_or_insert((failure, assumption));
                } else {
                    unexpected.get_or_insert(failure);
                }
            }
        });
        match unexpected {
            Some(failure) => Err(failure),
            None => Ok(Checked { reads, expected }),
        }
    }

    pub(super) fn monitor_fingerprint(&self) -> u64 {
        let mut hasher = FixedHasher::default();
        self.monitors.iter().for_each(|monitor| monitor.hash_state(&mut hasher));
        hasher.finish()
    }

    pub(super) fn fingerprints(&self) -> Fingerprints {
        Fingerprints {
            hosts: self.world.fingerprint_without_messages(),
            messages: self.world.fingerprint_of_messages(),
            monitors: self.monitor_fingerprint(),
            used: self.used,
        }
    }
}

/// The fingerprints that identify a state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Fingerprints {
    /// Everything in the world but the messages in flight.
    pub(super) hosts: u64,
    pub(super) messages: u64,
    pub(super) monitors: u64,
    pub(super) used: BoundUsage,
}

impl Fingerprints {
    /// The key of the state in the set of visited states.
    pub(super) fn key(&self) -> u64 {
        let Self { hosts, messages, monitors, used } = self;
        let BoundUsage { crashes, drops, duplicates, commands, expired } = *used;
        let faults = u32::from_le_bytes([crashes, drops, duplicates, commands]);
        mix([*hosts, *messages, *monitors, faults.into(), u64::from_le_bytes(expired)])
    }

    pub(super) fn differs_in_messages_only(&self, other: &Self) -> bool {
        Self { messages: other.messages, ..*self } == *other
    }
}

fn check_timers(timeouts: &Timeouts, timer_names: Vec<&'static str>) -> Result<(), BoundsError> {
    let Timeouts::Each(list) = timeouts else { return Ok(()) };
    if Timeouts::NAMES_MAX < list.len() {
        return Err(BoundsError::Timers);
    }
    let mut names = list.iter().map(|(name, _)| name);
    match names.find(|name| !timer_names.contains(&name.as_str())) {
        Some(unknown) => Err(BoundsError::Timer(unknown.clone(), timer_names)),
        None => Ok(()),
    }
}
