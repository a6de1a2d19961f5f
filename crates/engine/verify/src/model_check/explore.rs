//! The breadth-first search. It stores no states, but only their keys and the step to each; a
//! [`StateSpace`] rebuilds a state by repeating the steps that lead to it.

use run_format::SavedRun;

use super::bounds::{Bounds, BoundsError};
use super::cached_space::CachedSpace;
use super::state::{Failure, State};
use super::tree::{MoveIndex, StateId, Tree};
use super::visited::VisitedSet;
use super::world_space::WorldSpace;
use super::{CheckOutcome, CheckProgress, Counterexample, ExpectedViolations, ModelCheckable};

/// The states of a system, and the steps between them.
pub(super) trait StateSpace {
    fn start(&self) -> u64;
    /// Moves to a state, and returns the number of possible steps.
    fn go_to(&mut self, tree: &Tree, id: StateId) -> usize;
    /// Tries a step of the current state. The error is an unexpected violation.
    fn try_step(&mut self, tree: &Tree, nth: MoveIndex) -> Result<Successor, Failure>;
    /// Called when the successor of the last step is new, with the ID that it gets.
    fn on_new_state(&mut self, id: StateId);
    /// Repeats these steps from the start. The last one must violate an invariant.
    fn counterexample(&self, steps: &[MoveIndex]) -> Counterexample;
}

/// Where a step leads.
pub(super) struct Successor {
    /// The key of the state; `None` for a message that changes nothing.
    pub(super) key: Option<u64>,
    /// Whether the step violates an invariant whose assumption the run has broken.
    pub(super) violates_as_expected: bool,
}

/// Starts a model check, with the step cache if the run supports it.
pub fn start<S: ModelCheckable>(
    system: S::SystemRef,
    run: &SavedRun,
    bounds: &Bounds,
) -> Result<Exploration, BoundsError> {
    let worlds = world_space::<S>(system, run, bounds)?;
    let space: Box<dyn StateSpace> = if CachedSpace::supports(&worlds) {
        Box::new(CachedSpace::new(worlds))
    } else {
        Box::new(worlds)
    };
    Ok(Exploration::new(space, bounds))
}

/// Starts a model check that simulates every step in a full world.
pub(super) fn start_uncached<S: ModelCheckable>(
    system: S::SystemRef,
    run: &SavedRun,
    bounds: &Bounds,
) -> Result<Exploration, BoundsError> {
    Ok(Exploration::new(Box::new(world_space::<S>(system, run, bounds)?), bounds))
}

fn world_space<S: ModelCheckable>(
    system: S::SystemRef,
    run: &SavedRun,
    bounds: &Bounds,
) -> Result<WorldSpace<S>, BoundsError> {
    let start = State::<S>::initial(system, run, bounds)?;
    match S::needs_clock(start.world.config()) {
        Some(reason) => Err(BoundsError::Settings(reason.to_owned())),
        None => Ok(WorldSpace::new(start, run.clone(), bounds.clone())),
    }
}

/// A model check in progress, independent of the type of the system.
pub struct Exploration {
    space: Box<dyn StateSpace>,
    states_max: u64,
    depth_max: u32,
    visited: VisitedSet,
    tree: Tree,
    next: StateId,
    /// The first state of the layer after the current one.
    layer_end: StateId,
    depth: u32,
    steps: u64,
    end: Option<CheckOutcome>,
    counterexample: Option<Counterexample>,
    expected: Option<ExpectedViolations>,
}

impl Exploration {
    fn new(space: Box<dyn StateSpace>, bounds: &Bounds) -> Self {
        let mut visited = VisitedSet::new();
        visited.insert(space.start());
        Self {
            space,
            states_max: bounds.states.min(Bounds::STATES_MAX),
            depth_max: bounds.depth,
            visited,
            tree: Tree::new(),
            next: StateId::START,
            layer_end: StateId::START.next(),
            depth: 0,
            steps: 0,
            end: None,
            counterexample: None,
            expected: None,
        }
    }

    /// Expands one state: tries every step that is possible in it.
    fn expand_next(&mut self) {
        if self.next == self.layer_end && !self.next_layer() {
            return;
        }
        let id = self.next;
        self.next = id.next();
        for nth in (0..).map(MoveIndex).take(self.space.go_to(&self.tree, id)) {
            self.steps += 1;
            let Ok(successor) = self.space.try_step(&self.tree, nth) else {
                self.counterexample = Some(self.replay(id, nth));
                self.end = Some(CheckOutcome::Violation);
                return;
            };
            if successor.violates_as_expected {
                self.count_expected(id, nth);
            }
            if successor.key.is_some_and(|key| self.visited.insert(key)) {
                self.add(id, nth);
            }
            if self.end.is_some() {
                return;
            }
        }
    }

    fn add(&mut self, parent: StateId, nth: MoveIndex) {
        self.space.on_new_state(self.tree.next_id());
        self.tree.add(parent, nth);
        if self.states_max <= self.tree.len() {
            self.end = Some(CheckOutcome::StateLimit);
        }
    }

    fn count_expected(&mut self, from: StateId, last: MoveIndex) {
        if let Some(expected) = &mut self.expected {
            expected.count += 1;
        } else {
            self.expected = Some(ExpectedViolations { count: 1, first: self.replay(from, last) });
        }
    }

    /// The run that ends with this step, which violates an invariant.
    fn replay(&self, from: StateId, last: MoveIndex) -> Counterexample {
        let mut steps = self.tree.steps_to(from);
        steps.push(last);
        self.space.counterexample(&steps)
    }

    /// Starts the next layer. Returns false if there is none within the bounds.
    fn next_layer(&mut self) -> bool {
        let end = self.tree.next_id();
        self.end = if self.layer_end == end {
            Some(CheckOutcome::Complete)
        } else if self.depth_max <= self.depth + 1 {
            Some(CheckOutcome::DepthLimit)
        } else {
            None
        };
        self.depth += u32::from(self.layer_end < end);
        self.layer_end = end;
        self.end.is_none()
    }

    fn progress(&self) -> CheckProgress {
        let (states, steps, end) = (self.tree.len(), self.steps, self.end);
        let frontier = states - u64::from(self.next.0);
        // While a layer is expanded, the next one is already being found.
        let is_deeper = end
            .is_none_or(|end| matches!(end, CheckOutcome::Violation | CheckOutcome::StateLimit))
            && self.layer_end < self.tree.next_id();
        CheckProgress { states, steps, depth: self.depth + u32::from(is_deeper), frontier, end }
    }

    /// Continues until about this many more states are visited, or until the check ends.
    pub fn advance(&mut self, states: u64) -> CheckProgress {
        // States that lead to no new ones take time too, so the number of expanded states is
        // limited as well.
        let (until, expansions) = (self.tree.len().saturating_add(states), states.max(1));
        for _ in 0..expansions {
            if self.end.is_some() || until <= self.tree.len() {
                break;
            }
            self.expand_next();
        }
        self.progress()
    }

    /// The counterexample, once a violation is found.
    pub const fn counterexample(&self) -> Option<&Counterexample> {
        self.counterexample.as_ref()
    }

    /// The expected violations that the search has passed over, if there were any.
    pub const fn expected_violations(&self) -> Option<&ExpectedViolations> {
        self.expected.as_ref()
    }
}
