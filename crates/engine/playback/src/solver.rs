//! A breadth-first search over moves, for the shortest way to the goal of a task.
//!
//! It makes the moves that the whiteboard offers on copies of the run, whose script decides when the
//! goal is reached. Moves leave out most orders of events, so finding nothing proves nothing.
//!
//! Invariant: the result and the counts depend only on the run, and not on the slices of the search.

mod candidates;
mod symmetry;

use std::cmp::Reverse;
use std::collections::{BTreeSet, VecDeque};
use std::hash::Hasher;
use std::rc::Rc;

use run_format::Solution;
use scene::Order;
use sim::{FixedHasher, Step, World};
use system_api::whiteboard::{Position, Sketcher, waiting_messages};
use system_api::{Cluster, Node, is_move};
use verify::{Run, Script};

use self::candidates::{Breadth, Candidate};
use self::symmetry::Classes;
use crate::input::command::{Command, next_time};
use crate::story::script::ScriptProgress;
use crate::timeline::Timeline;
use crate::timeline::moves::has_request;
use crate::views::whiteboard::example;

/// The most steps that the script may make between two moves. It could go back to the running clock.
const SCRIPT_STEPS_MAX: usize = 100_000;

/// A search that runs in slices.
#[derive(Clone)]
pub struct Solver {
    script: Script<Cluster>,
    /// The index of the action that only a solution reaches.
    goal: usize,
    task: Solution,
    breadth: Breadth,
    sketcher: Sketcher,
    start: Rc<State>,
    /// The states of one depth that are yet to be expanded, the most promising first.
    level: VecDeque<Waiting>,
    /// The states of the next depth.
    next_level: Vec<Waiting>,
    seen: BTreeSet<u64>,
    /// The last move of each state that was kept, with the index of the one before it.
    tree: Vec<(Option<usize>, String)>,
    tried: u64,
    depth: usize,
}

#[derive(Clone)]
struct State {
    run: Run<Cluster>,
    /// Its index in the tree. `None` for the start.
    index: Option<usize>,
    depth: usize,
    requests: usize,
    classes: Classes,
}

/// A state that is yet to be expanded. Most never are, so it is played again instead of being kept.
#[derive(Clone)]
struct Waiting {
    parent: Rc<State>,
    /// Its index in the tree. `None` for the start, which is its own parent.
    index: Option<usize>,
    rank: Rank,
}

/// The order of the states of one depth, lowest first. It changes only how soon a solution is found.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Rank {
    /// The violations so far and the actions that are done, which are often steps towards the goal.
    progress: Reverse<usize>,
    /// The moves that were heard by all or by nobody. Most harm needs nodes that disagree.
    uniform_moves: usize,
}

impl Solver {
    /// `None` unless a task is open on the whiteboard.
    pub(crate) fn new(timeline: &Timeline, requests: usize) -> Option<Self> {
        let progress = ScriptProgress::of(timeline);
        let run = &timeline.playhead().run;
        let task = progress.open_task().filter(|_| run.world().is_whiteboard())?;
        let mut script = timeline.script().clone();
        script.interventions.truncate(run.interventions_done());
        let classes =
            Classes::after(run.world(), progress.actions(), &script.saved_interventions());
        let mut start = State { run: run.clone(), index: None, depth: 0, requests, classes };
        follow_script(&mut start.run, &script);
        let start = Rc::new(start);
        let listed = &progress.actions()[task].solution.moves;
        Some(Self {
            breadth: if listed.is_empty() { Breadth::Plain } else { Breadth::Listed },
            script,
            goal: progress.task()?.goal,
            task: progress.actions()[task].solution.clone(),
            sketcher: Sketcher::new(run.world().config()),
            level: VecDeque::from([Waiting {
                parent: Rc::clone(&start),
                index: None,
                rank: Rank::default(),
            }]),
            next_level: Vec::new(),
            start,
            seen: BTreeSet::new(),
            tree: Vec::new(),
            tried: 0,
            depth: 0,
        })
    }

    /// The same search with late messages, if this one leaves them out because its task lists no moves.
    pub fn with_late_messages(&self) -> Option<Self> {
        (self.breadth == Breadth::Plain).then(|| Self { breadth: Breadth::Late, ..self.clone() })
    }

    /// The number of moves that it has tried.
    pub const fn tried(&self) -> u64 {
        self.tried
    }

    /// It has found no solution with this many moves or fewer.
    pub const fn depth(&self) -> usize {
        self.depth
    }

    /// Whether no move leads to a state that it has not seen.
    pub fn is_exhausted(&self) -> bool {
        self.level.is_empty() && self.next_level.is_empty()
    }

    /// Whether these commands reach the goal from the start of the search.
    pub fn is_solved_by(&self, commands: &[String]) -> bool {
        let mut state = State::clone(&self.start);
        for command in commands {
            let next = steps_of(&state.run, command).and_then(|steps| self.after(&state, steps));
            let Some(next) = next else { return false };
            state = next;
        }
        self.is_goal(&state)
    }

    /// Tries the moves of one more state. Returns the commands of a shortest solution, if one of
    /// them reaches the goal.
    pub fn advance(&mut self) -> Option<Vec<String>> {
        if self.level.is_empty() {
            self.next_level.order_by_key(|waiting| waiting.rank);
            self.level = std::mem::take(&mut self.next_level).into();
        }
        let waiting = self.level.pop_front()?;
        let state = self.restore(&waiting);
        self.depth = state.depth;
        let position = Position::of(&state.run);
        let example = example(position.world, state.requests);
        let offered = (&self.task, self.breadth);
        let candidates =
            candidates::all(&self.sketcher, position, offered, &state.classes, example);
        for Candidate { command, is_uniform } in candidates {
            self.tried += 1;
            let Some(next) = self.sketch(&state, &command) else { continue };
            if self.is_goal(&next) {
                let commands = self.path(state.index, command);
                // The sketch of a wait may have ended too early.
                if self.is_solved_by(&commands) {
                    return Some(commands);
                }
            } else if self.seen.insert(self.fingerprint(&next.run)) {
                let rank = Rank {
                    progress: Reverse(next.run.violations().len() + closed_actions(&next.run)),
                    uniform_moves: waiting.rank.uniform_moves + usize::from(is_uniform),
                };
                let index = Some(self.tree.len());
                self.tree.push((state.index, command));
                self.next_level.push(Waiting { parent: Rc::clone(&state), index, rank });
            }
        }
        None
    }

    fn restore(&self, waiting: &Waiting) -> Rc<State> {
        let Some(index) = waiting.index else { return Rc::clone(&waiting.parent) };
        let (_, command) = &self.tree[index];
        let mut state = self.sketch(&waiting.parent, command).expect("the move was made before");
        state.index = Some(index);
        state.classes.refine(state.run.world(), command);
        Rc::new(state)
    }

    /// The state after a command that the search has chosen. `None` if that is refused.
    fn sketch(&self, state: &State, command: &str) -> Option<State> {
        let world = state.run.world();
        let steps = if is_move(world, command) {
            self.sketcher.steps(Position::of(&state.run), next_time(world, world.now()), command)
        } else {
            steps_of(&state.run, command)
        };
        self.after(state, steps?)
    }

    /// The state after the steps of a command.
    fn after(&self, state: &State, steps: Vec<Step<Node>>) -> Option<State> {
        let mut next = state.clone();
        next.depth += 1;
        next.requests += usize::from(has_request(state.run.world(), &steps));
        let mut events = Vec::new();
        for step in steps {
            next.run.apply(&self.script, step, &mut events).ok()?;
        }
        follow_script(&mut next.run, &self.script);
        Some(next)
    }

    fn is_goal(&self, state: &State) -> bool {
        state.run.scripted_stops().contains(&self.goal)
    }

    /// Tells states apart by all that can still matter. A late message matters only if it is offered.
    fn fingerprint(&self, run: &Run<Cluster>) -> u64 {
        let world = run.world();
        let messages = if self.breadth.has(&self.task, "late") {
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
        if world.config().system.spec().whiteboard.is_timed {
            hasher.write_u64(world.now().0);
        }
        run.monitors().for_each(|monitor| monitor.hash_state(&mut hasher));
        hasher.finish()
    }

    fn path(&self, mut index: Option<usize>, last: String) -> Vec<String> {
        let mut commands = vec![last];
        while let Some((parent, command)) = index.map(|index| &self.tree[index]) {
            commands.push(command.clone());
            index = *parent;
        }
        commands.reverse();
        commands
    }
}

fn closed_actions(run: &Run<Cluster>) -> usize {
    run.actions().iter().filter(|action| !action.is_open()).count()
}

/// The steps that a command has when a user enters it. `None` if it is refused.
fn steps_of(run: &Run<Cluster>, command: &str) -> Option<Vec<Step<Node>>> {
    let at = next_time(run.world(), run.world().now());
    let (_, steps) = Command::read(Position::of(run), at, command).ok()?;
    Some(steps)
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
