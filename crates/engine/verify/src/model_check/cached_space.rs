//! A state space of compact states with a step cache, so that most steps need no simulation.
//!
//! Millions of global states are composed of a few thousand host states. The effect of a step
//! depends on its host and its input. The monitors' verdict also depends on their own state, and
//! on the other hosts that they read. So the simulator applies a step the first time that such a
//! combination occurs, and the outcome is cached.
//!
//! Invariant: a model check finds the same states in the same order as with [`WorldSpace`].

use std::rc::Rc;

use protocol::NodeId;
use sim::{Choice, Event, PacketId, World, hash_of};

use super::bounds::Bounds;
use super::compact_state::{
    Command, CompactHost, CompactMessage, CompactState, CompactStep, StepEffect, StepOutcome, mix,
};
use super::explore::{StateSpace, Successor};
use super::path::StatePath;
use super::state::{Failure, State};
use super::step_cache::{DependencyCache, HOSTS_MAX, Table};
use super::tree::{MoveIndex, StateId, Tree};
use super::world_space::{StepResult, WorldSpace};
use super::{Counterexample, ModelCheckable, moves};

pub(super) struct CachedSpace<S: ModelCheckable> {
    path: StatePath<(CompactState, Vec<CompactStep>)>,
    resolver: StepResolver<S>,
    was_simulated: bool,
}

/// Looks steps up in the cache, or simulates them.
struct StepResolver<S: ModelCheckable> {
    fallback: WorldSpace<S>,
    bounds: Bounds,
    cache: Cache,
}

#[derive(Default)]
struct Cache {
    /// Keyed by identity.
    hosts: Table<Rc<CompactHost>>,
    /// Keyed by cause.
    effects: Table<Rc<StepEffect>>,
    /// Keyed by cause and by the state of the monitors.
    outcomes: DependencyCache<StepOutcome>,
    /// Keyed by index in the workload; `None` where the command is not possible.
    commands: DependencyCache<Option<Command>>,
}

impl Cache {
    /// Beyond this size the cache is cleared.
    const BYTES_MAX: usize = 100_000_000;

    fn is_full(&self) -> bool {
        let large = self.hosts.len() + self.effects.len();
        Self::BYTES_MAX < 120 * large + 60 * (self.outcomes.len() + self.commands.len())
    }

    fn outcome(&self, state: &CompactState, step: &CompactStep) -> Option<&StepOutcome> {
        self.outcomes.get(outcome_key(state, step), identities(state))
    }
}

fn outcome_key(state: &CompactState, step: &CompactStep) -> u64 {
    mix([state.cause(step), state.fingerprints.monitors])
}

fn identities(state: &CompactState) -> impl Fn(usize) -> u64 {
    |index| state.hosts[index].identity
}

impl<S: ModelCheckable> CachedSpace<S> {
    /// Whether compact states can represent every world of this model check.
    pub(super) fn supports(fallback: &WorldSpace<S>) -> bool {
        let (world, bounds) = (&fallback.current().state.world, &fallback.bounds);
        // A command that waits for a leader could turn out to be a fault, unless it starts with a
        // node name.
        let is_command = |command: &String| {
            let first = command.split_whitespace().next();
            world.hosts().any(|(node, _)| Some(&*world.name(node)) == first)
                || matches!(S::choice(world, command), Ok(Choice::Command(..)))
        };
        let copies = world.packets().map(|(id, _)| id.copy()).max().unwrap_or(0);
        world.has_local_steps()
            && S::nodes(world.config()) <= HOSTS_MAX
            && bounds.duplicates <= PacketId::COPIES_MAX - copies
            && bounds.workload.iter().all(is_command)
    }

    pub(super) fn new(fallback: WorldSpace<S>) -> Self {
        let (start, mut steps) = (compact(&fallback.current().state, &fallback.bounds), Vec::new());
        let mut resolver =
            StepResolver { bounds: fallback.bounds.clone(), fallback, cache: Cache::default() };
        resolver.list_steps(&Tree::new(), StateId::START, &start, &mut steps);
        Self { path: StatePath::new((start, steps)), resolver, was_simulated: false }
    }
}

impl<S: ModelCheckable> StateSpace for CachedSpace<S> {
    fn start(&self) -> u64 {
        self.path.start().0.fingerprints.key()
    }

    fn go_to(&mut self, tree: &Tree, id: StateId) -> usize {
        let resolver = &mut self.resolver;
        if resolver.cache.is_full() {
            resolver.cache = Cache::default();
        }
        self.path.go_to(tree, id, |id, (parent, possible), (child, steps)| {
            let nth = tree.choice(id);
            let step = &possible[nth.index()];
            let outcome = resolver.cache.outcome(parent, step).cloned().unwrap_or_else(|| {
                let outcome = resolver.simulate(tree, tree.parent(id), parent, possible, nth);
                outcome.expect("a model check ends at the first violation")
            });
            child.become_successor(parent, step, &outcome);
            resolver.list_steps(tree, id, child, steps);
        });
        let (_, (_, steps)) = self.path.end();
        steps.len()
    }

    fn try_step(&mut self, tree: &Tree, nth: MoveIndex) -> Result<Successor, Failure> {
        let (id, (state, steps)) = self.path.end();
        let step = &steps[nth.index()];
        let cached = self.resolver.cache.outcome(state, step);
        self.was_simulated = cached.is_none();
        let successor = |outcome: &StepOutcome| Successor {
            key: state.key_after(step, outcome),
            violates_as_expected: outcome.violates_as_expected,
        };
        Ok(match cached {
            Some(outcome) => successor(outcome),
            None => successor(&self.resolver.simulate(tree, *id, state, steps, nth)?),
        })
    }

    fn on_new_state(&mut self, id: StateId) {
        if self.was_simulated {
            self.resolver.fallback.on_new_state(id);
        }
    }

    fn counterexample(&self, steps: &[MoveIndex]) -> Counterexample {
        self.resolver.fallback.counterexample(steps)
    }
}

impl<S: ModelCheckable> StepResolver<S> {
    fn list_steps(
        &mut self,
        tree: &Tree,
        id: StateId,
        current: &CompactState,
        steps: &mut Vec<CompactStep>,
    ) {
        let has_command =
            usize::from(current.fingerprints.used.commands) < self.bounds.workload.len();
        let command = if has_command { self.next_command(tree, id, current) } else { None };
        current.list_steps(command, &self.bounds, steps);
    }

    /// The next command of the workload, if it is possible in this state.
    fn next_command(
        &mut self,
        tree: &Tree,
        id: StateId,
        current: &CompactState,
    ) -> Option<Command> {
        let key = mix([current.fingerprints.used.commands.into()]);
        if let Some(cached) = self.cache.commands.get(key, identities(current)) {
            return *cached;
        }
        self.fallback.move_to(tree, id);
        let State { world, used, .. } = &*self.fallback.current().state;
        let (choice, reads) = world.reads_of(|| moves::next_command(world, *used, &self.bounds));
        let command = choice.map(|choice| {
            let Choice::Command(node, command) = choice else {
                unreachable!("`supports` accepts only commands")
            };
            (node, hash_of(&command))
        });
        if !reads.network {
            self.cache.commands.insert(key, identities(current), reads.hosts, command);
        }
        command
    }

    /// Simulates one step of this state in its world, and caches the outcome.
    fn simulate(
        &mut self,
        tree: &Tree,
        id: StateId,
        current: &CompactState,
        steps: &[CompactStep],
        nth: MoveIndex,
    ) -> Result<StepOutcome, Failure> {
        let Self { fallback, bounds, cache } = self;
        fallback.move_to(tree, id);
        debug_assert_eq!(*current, compact(&fallback.current().state, bounds));
        let move_count = fallback.current().moves.len();
        assert_eq!(steps.len(), move_count, "a compact state has the moves of its world");
        let step = &steps[nth.index()];
        let StepResult { state, events, mut reads, violates_as_expected } =
            fallback.simulate(nth)?;
        let effect = cache.effects.entry(current.cause(step)).or_insert_with(|| {
            let after = compact_host(&state.world, step.node, bounds);
            let after = cache.hosts.entry(after.identity).or_insert_with(|| Rc::new(after));
            let sent = events.iter().filter_map(|event| {
                if let Event::Sent(id) = event {
                    Some(compact_message(&state.world, *id))
                } else {
                    None
                }
            });
            Rc::new(current.effect(step, Rc::clone(after), sent.collect()))
        });
        let monitors = state.monitor_fingerprint();
        let outcome = StepOutcome { effect: Rc::clone(effect), monitors, violates_as_expected };
        if !reads.network {
            // The stepping host is already part of the key.
            reads.hosts.remove(step.node);
            let key = outcome_key(current, step);
            cache.outcomes.insert(key, identities(current), reads.hosts, outcome.clone());
        }
        Ok(outcome)
    }
}

fn compact<S: ModelCheckable>(state: &State<S>, bounds: &Bounds) -> CompactState {
    let world = &state.world;
    let hosts = world.hosts().map(|(node, _)| Rc::new(compact_host(world, node, bounds)));
    let messages = world.packets().map(|(id, _)| compact_message(world, id));
    let monitors = state.monitor_fingerprint();
    CompactState::new(hosts.collect(), messages.collect(), monitors, state.used)
}

fn compact_host<S: ModelCheckable>(world: &World<S>, node: NodeId, bounds: &Bounds) -> CompactHost {
    let host = world.host(node).expect("every node has a host");
    let is_server = node.0 < S::servers(world.config());
    let names = host.timers.iter().map(|armed| S::timer_name(armed.timer));
    CompactHost {
        identity: world.identity_of_host(node),
        fingerprint: world.fingerprint_of_host(node),
        timers: names.filter_map(|name| bounds.timeouts.slot(name)).collect(),
        can_sync: host.syncing.is_some(),
        can_restart: is_server && host.can_restart(),
        can_crash: is_server && host.is_up(),
        can_lose_power: is_server && host.is_up() && !host.written.is_empty(),
    }
}

fn compact_message<S: ModelCheckable>(world: &World<S>, id: PacketId) -> CompactMessage {
    CompactMessage { link: (id.from(), id.to()), fingerprint: world.fingerprint_of_message(id) }
}
