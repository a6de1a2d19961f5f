//! A search over moves, for a way to the goal of a task.
//!
//! It makes the moves that the whiteboard offers (`candidates`) on copies of the run, whose script
//! decides when the goal is reached. It goes on from the states that look newest (`look`, `frontier`), and
//! shortens what it finds. Moves leave out most orders of events, so finding nothing proves nothing.
//!
//! Invariant: the result and the count depend only on the run, and not on the slices of the search.

mod candidates;
mod frontier;
mod look;
mod symmetry;

use std::collections::BTreeSet;
use std::hash::Hasher;
use std::rc::Rc;

use protocol::NodeSet;
use run_format::verbs::Verb;
use run_format::{Action, Trigger};
use sim::{FixedHasher, Step, World};
use system_api::whiteboard::{Position, steps_of_move, waiting_messages};
use system_api::{Cluster, Node};
use verify::{Run, Script};

use self::candidates::{Breadth, Candidate, Candidates, Rules, Tricks};
use self::frontier::{Distance, Frontier};
use self::look::Look;
use self::symmetry::Classes;
use crate::input::command::{Command, next_time};
use crate::story::script::ScriptProgress;
use crate::timeline::Timeline;
use crate::timeline::moves::{NamedNodes, has_request};

/// The most steps that the script may make between two moves. It could go back to the running clock.
const SCRIPT_STEPS_MAX: usize = 100_000;

/// A search that tries one move at a time.
pub struct Solver {
    script: Script<Cluster>,
    /// The index of the action that only a solution reaches.
    goal: usize,
    rules: Rules,
    /// The nodes that the goal names.
    named: NodeSet,
    start: Rc<State>,
    frontier: Frontier<Waiting>,
    /// The state whose moves are being tried.
    current: Option<(Rc<State>, Candidates)>,
    seen: BTreeSet<u64>,
    tried: u64,
}

#[derive(Clone)]
struct State {
    run: Run<Cluster>,
    /// The moves that have led to it.
    path: Vec<Rc<Candidate>>,
    distance: Distance,
    tricks: Tricks,
    /// The number of the value that the next request gets.
    next_example: usize,
    classes: Classes,
}

/// A state whose moves are yet to be tried.
enum Waiting {
    /// Most states never get their turn, so one is played again from its parent instead of being kept.
    Child(Rc<State>, Rc<Candidate>),
    Kept(Rc<State>, Breadth),
}

impl Solver {
    /// `None` unless a task is open on the whiteboard.
    pub(crate) fn new(timeline: &Timeline, next_example: usize) -> Option<Self> {
        let progress = ScriptProgress::of(timeline);
        let run = &timeline.playhead().run;
        let world = run.world();
        let task = progress.open_task().filter(|_| world.is_whiteboard())?;
        let goal = progress.task()?.goal;
        let mut script = timeline.script().clone();
        script.interventions.truncate(run.interventions_done());

        let conditions = conditions(&progress.actions()[task..=goal]);
        let named = conditions.iter().map(|text| NamedNodes::of_text(world, text).actors);
        let named = named.fold(NodeSet::default(), NodeSet::union);
        let mut classes = Classes::after(timeline, progress.actions(), task);
        classes.refine(NamedNodes { actors: named, hearers: NodeSet::default() });
        let mut start = State {
            run: run.clone(),
            path: Vec::new(),
            distance: Distance::default(),
            tricks: Tricks::default(),
            next_example,
            classes,
        };
        follow_script(&mut start.run, &script);

        let start = Rc::new(start);
        let frontier = Frontier::new(Waiting::Kept(Rc::clone(&start), Breadth::Usual));
        Some(Self {
            script,
            goal,
            rules: Rules::new(world, progress.allowed_moves(), &conditions),
            named,
            start,
            frontier,
            current: None,
            seen: BTreeSet::new(),
            tried: 0,
        })
    }

    /// The number of moves that it has tried.
    pub const fn tried(&self) -> u64 {
        self.tried
    }

    /// Whether no move leads to a state that it has not seen.
    pub fn is_exhausted(&self) -> bool {
        self.current.is_none() && self.frontier.is_empty()
    }

    /// Whether these commands reach the goal from the start of the search.
    pub fn is_solved_by(&self, commands: &[String]) -> bool {
        let mut state = State::clone(&self.start);
        for text in commands {
            let at = next_time(state.run.world(), state.run.world().now());
            let Ok((command, steps)) = Command::read(Position::of(&state.run), at, text) else {
                return false;
            };
            let is_allowed = command.is_allowed(&self.rules.allowed);
            let next = self.after_steps(&state, steps).filter(|_| is_allowed);
            let Some(next) = next else { return false };
            state = next;
        }
        self.is_goal(&state)
    }

    /// Tries one more move. Returns the commands of a solution, if that move reaches the goal.
    pub fn advance(&mut self) -> Option<Vec<String>> {
        let (state, candidate) = self.next_candidate()?;
        self.tried += 1;
        let next = self.after(&state, &candidate)?;
        let candidate = Rc::new(candidate);
        if self.is_goal(&next) {
            let path = self.shortened([&state.path[..], &[candidate]].concat());
            let config = next.run.world().config();
            return Some(path.iter().map(|candidate| candidate.text(config)).collect());
        }
        if self.seen.insert(self.fingerprint(&next.run)) {
            let costs = self.frontier.costs(&Look::of(&next, self.named), next.distance);
            self.frontier.push(costs, Waiting::Child(state, candidate));
        }
        None
    }

    fn next_candidate(&mut self) -> Option<(Rc<State>, Candidate)> {
        loop {
            if let Some((state, candidates)) = &mut self.current
                && let Some(candidate) = candidates.next(state, &self.rules)
            {
                return Some((Rc::clone(state), candidate));
            }
            self.current = None;
            let (costs, waiting) = self.frontier.pop()?;
            let (state, breadth) = match waiting {
                Waiting::Kept(state, breadth) => (state, breadth),
                Waiting::Child(parent, candidate) => {
                    let mut state = self.after(&parent, &candidate).expect("it was made before");
                    state.classes.refine(candidate.named(state.run.world()));
                    state.path = [&parent.path[..], &[candidate]].concat();
                    (Rc::new(state), Breadth::Usual)
                }
            };
            if breadth == Breadth::Usual && self.rules.has_rare_moves {
                let rare = Waiting::Kept(Rc::clone(&state), Breadth::Rare);
                self.frontier.push(costs.of_rare_moves(), rare);
            }
            let candidates = Candidates::new(&state, breadth);
            self.current = Some((state, candidates));
        }
    }

    /// Leaves out every move, and every two moves, without which the rest still reaches the goal.
    fn shortened(&self, mut path: Vec<Rc<Candidate>>) -> Vec<Rc<Candidate>> {
        while let Some(shorter) = self.shorter(&path) {
            path = shorter;
        }
        path
    }

    fn shorter(&self, path: &[Rc<Candidate>]) -> Option<Vec<Rc<Candidate>>> {
        let mut before = State::clone(&self.start);
        // The last move reaches the goal, so it stays.
        for first in 0..path.len() - 1 {
            let mut state = before.clone();
            // `state` has all moves before `second` but the first. If the two are equal, only one is
            // left out.
            for second in first..path.len() - 1 {
                let rest = &path[second + 1..];
                if let Some(length) = self.moves_to_goal(&state, rest) {
                    let between = &path[(first + 1).min(second)..second];
                    return Some([&path[..first], between, &rest[..length]].concat());
                }
                if second > first {
                    let Some(next) = self.after(&state, &path[second]) else { break };
                    state = next;
                }
            }
            before = self.after(&before, &path[first])?;
        }
        None
    }

    /// After how many of these moves the goal is reached, if it is.
    fn moves_to_goal(&self, from: &State, moves: &[Rc<Candidate>]) -> Option<usize> {
        let mut state = self.after(from, &moves[0])?;
        let mut made = 1;
        while !self.is_goal(&state) {
            state = self.after(&state, moves.get(made)?)?;
            made += 1;
        }
        Some(made)
    }

    /// The state after a command that the search has chosen. `None` if that is refused.
    fn after(&self, state: &State, candidate: &Candidate) -> Option<State> {
        let world = state.run.world();
        let at = next_time(world, world.now());
        let steps = match candidate {
            Candidate::Move(made) => steps_of_move(Position::of(&state.run), at, made)?,
            Candidate::Fault(fault) => vec![Step { at, choice: fault.clone().into() }],
        };
        let mut next = self.after_steps(state, steps)?;
        let system = world.config().system;
        next.distance.moves += 1;
        next.distance.epochs += u64::from(system.epoch(next.run.world()) > system.epoch(world));
        next.distance.faults += u64::from(candidate.is_fault(world));
        next.tricks.add(candidate);
        Some(next)
    }

    /// The state after the steps of a command, without its path.
    fn after_steps(&self, state: &State, steps: Vec<Step<Node>>) -> Option<State> {
        let next_example = state.next_example + usize::from(has_request(state.run.world(), &steps));
        let mut run = state.run.clone();
        let mut events = Vec::new();
        for step in steps {
            run.apply(&self.script, step, &mut events).ok()?;
        }
        follow_script(&mut run, &self.script);
        Some(State {
            run,
            path: Vec::new(),
            next_example,
            classes: state.classes.clone(),
            ..*state
        })
    }

    fn is_goal(&self, state: &State) -> bool {
        state.run.scripted_stops().contains(&self.goal)
    }

    /// Tells states apart by all that can still matter. A late message matters only if it is offered.
    fn fingerprint(&self, run: &Run<Cluster>) -> u64 {
        let world = run.world();
        let messages = if self.rules.allowed.allows(&Verb::Late) {
            world.fingerprint_of_messages()
        } else {
            waiting_messages(world)
                .map(|id| world.fingerprint_of_message(id))
                .fold(0, u64::wrapping_add)
        };
        let mut hasher = FixedHasher::default();
        hasher.write_u64(world.fingerprint_without_messages());
        hasher.write_u64(messages);
        hasher.write_usize(closed_actions(run));
        if world.config().system.spec().whiteboard.is_timed() {
            hasher.write_u64(world.now().0);
        }
        run.monitors().for_each(|monitor| monitor.hash_state(&mut hasher));
        hasher.finish()
    }
}

/// The conditions for which these actions wait, each without `and`.
fn conditions(actions: &[Action]) -> Vec<&str> {
    let mut conditions = Vec::new();
    for action in actions {
        if let Trigger::When(text) = &action.trigger {
            conditions.extend(text.trim_start_matches(Trigger::NEWLY).split(" and "));
        }
    }
    conditions
}

fn closed_actions(run: &Run<Cluster>) -> usize {
    run.actions().iter().filter(|action| !action.is_open()).count()
}

/// Plays the rest of an open move, and the actions whose conditions have come to hold.
fn follow_script(run: &mut Run<Cluster>, script: &Script<Cluster>) {
    let mut events = Vec::new();
    for _ in 0..SCRIPT_STEPS_MAX {
        if run.advance(script, World::<Cluster>::TIME_MAX, &mut events).is_none() {
            return;
        }
        events.clear();
    }
}
