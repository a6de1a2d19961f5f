//! A state space of full worlds, in which the simulator applies each step.

use std::collections::VecDeque;

use run_format::SavedRun;
use sim::{Choice, Event, Reads};

use super::bounds::Bounds;
use super::explore::{StateSpace, Successor};
use super::moves::{self, Transition};
use super::path::StatePath;
use super::state::{Checked, Failure, Fingerprints, State};
use super::tree::{MoveIndex, StateId, Tree};
use super::{Counterexample, ModelCheckable, steps};

/// The maximum number of frontier states that are kept in memory. Each takes two or three
/// kilobytes.
const KEPT_MAX: usize = 4_096;

/// A state, and all steps that are possible in it.
#[derive(Clone)]
pub(super) struct Expansion<S: ModelCheckable> {
    pub(super) state: Box<State<S>>,
    pub(super) moves: Vec<Transition<S>>,
}

pub(super) struct StepResult<'a, S: ModelCheckable> {
    pub(super) state: &'a State<S>,
    pub(super) events: &'a [Event<S::Node>],
    /// What the monitors have read of the world after the step.
    pub(super) reads: Reads,
    pub(super) violates_as_expected: bool,
}

pub(super) struct WorldSpace<S: ModelCheckable> {
    saved: SavedRun,
    pub(super) bounds: Bounds,
    path: StatePath<Expansion<S>>,
    /// Some of the states that were found and not expanded yet, in their order.
    frontier: VecDeque<(StateId, Box<State<S>>)>,
    /// The current state if it came from `frontier`. Otherwise it is at the end of `path`.
    detached: Option<(StateId, Expansion<S>)>,
    /// The fingerprints of the state that is expanded.
    fingerprints: Fingerprints,
    /// States whose memory is reused. The last one is the successor of the last step.
    spare: VecDeque<Box<State<S>>>,
    events: Vec<Event<S::Node>>,
}

impl<S: ModelCheckable> WorldSpace<S> {
    pub(super) fn new(start: State<S>, saved: SavedRun, bounds: Bounds) -> Self {
        let (moves, fingerprints) = (moves::all(&start, &bounds), start.fingerprints());
        let path = StatePath::new(Expansion { state: Box::new(start), moves });
        let (frontier, spare, events) = Default::default();
        Self { saved, bounds, path, frontier, detached: None, fingerprints, spare, events }
    }

    pub(super) fn current(&self) -> &Expansion<S> {
        &self.detached.as_ref().unwrap_or(self.path.end()).1
    }

    /// Moves to a state, which is taken from the frontier or rebuilt.
    pub(super) fn move_to(&mut self, tree: &Tree, id: StateId) {
        if self.detached.as_ref().is_some_and(|(detached, _)| *detached == id) {
            return;
        }
        self.spare.extend(self.detached.take().map(|(_, expansion)| expansion.state));
        while let Some((_, passed)) = self.frontier.pop_front_if(|(kept, _)| *kept < id) {
            self.spare.push_back(passed);
        }
        if let Some((_, state)) = self.frontier.pop_front_if(|(kept, _)| *kept == id) {
            let moves = moves::all(&state, &self.bounds);
            self.detached = Some((id, Expansion { state, moves }));
            return;
        }
        self.path.go_to(tree, id, |id, parent, child| {
            child.state.clone_from(&parent.state);
            let result =
                child.state.take_move(&parent.moves[tree.choice(id).index()], &mut self.events);
            debug_assert!(result.is_ok(), "a model check ends at the first violation");
            child.moves = moves::all(&child.state, &self.bounds);
        });
    }

    /// Applies a step in a copy of the current state.
    pub(super) fn simulate(&mut self, nth: MoveIndex) -> Result<StepResult<'_, S>, Failure> {
        let (_, current) = self.detached.as_ref().unwrap_or(self.path.end());
        match self.spare.back_mut() {
            Some(copy) => copy.clone_from(&current.state),
            None => self.spare.push_back(current.state.clone()),
        }
        let state = self.spare.back_mut().expect("a copy was just stored");
        let Checked { reads, expected } =
            state.take_move(&current.moves[nth.index()], &mut self.events)?;
        let violates_as_expected = expected.is_some();
        Ok(StepResult { state, events: &self.events, reads, violates_as_expected })
    }
}

impl<S: ModelCheckable> StateSpace for WorldSpace<S> {
    fn start(&self) -> u64 {
        self.path.start().state.fingerprints().key()
    }

    fn go_to(&mut self, tree: &Tree, id: StateId) -> usize {
        self.move_to(tree, id);
        self.fingerprints = self.current().state.fingerprints();
        self.current().moves.len()
    }

    fn try_step(&mut self, _: &Tree, nth: MoveIndex) -> Result<Successor, Failure> {
        let is_delivery = matches!(self.current().moves[nth.index()].choice, Choice::Deliver(_));
        let StepResult { state, events, violates_as_expected, .. } = self.simulate(nth)?;
        let sends = events.iter().any(|event| matches!(event, Event::Sent(_)));
        let after = state.fingerprints();
        let is_ignored =
            is_delivery && !sends && after.differs_in_messages_only(&self.fingerprints);
        Ok(Successor { key: (!is_ignored).then(|| after.key()), violates_as_expected })
    }

    fn on_new_state(&mut self, id: StateId) {
        if self.frontier.len() < KEPT_MAX {
            self.frontier.extend(self.spare.pop_back().map(|state| (id, state)));
        }
    }

    fn counterexample(&self, path: &[MoveIndex]) -> Counterexample {
        let start = &self.path.start().state;
        let (mut state, mut events) = (start.clone(), Vec::new());
        let mut commands = Vec::new();
        let mut violation = None;
        for nth in path {
            let next = &moves::all(&state, &self.bounds)[nth.index()];
            commands.push(S::command_for(&state.world, &next.choice));
            violation = match state.take_move(next, &mut events) {
                Ok(checked) => checked.expected.map(|(failure, reason)| (failure, Some(reason))),
                Err(failure) => Some((failure, None)),
            };
        }
        let (Failure { invariant, message }, broken_assumption) =
            violation.expect("the last step is the violation");
        let run =
            steps::continued_run::<S>(&self.saved, start.world.config(), commands.into_iter());
        Counterexample { invariant, message, broken_assumption, run }
    }
}
