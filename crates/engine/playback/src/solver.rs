//! A breadth-first search over moves, for the shortest way to the goal of a task.
//!
//! It makes the moves that the whiteboard offers on copies of the run, whose script decides when the
//! goal is reached. Moves leave out most orders of events, so finding nothing proves nothing.
//!
//! Invariant: the result and the counts depend only on the run, and not on the slices of the search.

mod candidates;
mod symmetry;

use std::collections::{BTreeSet, VecDeque};
use std::hash::Hasher;

use run_format::Solution;
use sim::{FixedHasher, World};
use system_api::Cluster;
use system_api::whiteboard::{Position, waiting_messages};
use verify::{Run, Script};

use self::candidates::Breadth;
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
    start: State,
    frontier: VecDeque<State>,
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
        let listed = &progress.actions()[task].solution.moves;
        Some(Self {
            breadth: if listed.is_empty() { Breadth::Plain } else { Breadth::Listed },
            script,
            goal: progress.task()?.goal,
            task: progress.actions()[task].solution.clone(),
            frontier: VecDeque::from([start.clone()]),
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
        self.frontier.is_empty()
    }

    /// Whether these commands reach the goal from the start of the search.
    pub fn is_solved_by(&self, commands: &[String]) -> bool {
        let end = commands
            .iter()
            .try_fold(self.start.clone(), |state, command| self.after(&state, command));
        end.is_some_and(|state| self.is_goal(&state))
    }

    /// Searches until it has [tried](Self::tried) this many moves in all. Returns the commands of a
    /// shortest solution, if it finds one.
    pub fn search(&mut self, tried_max: u64) -> Option<Vec<String>> {
        while self.tried < tried_max
            && let Some(state) = self.frontier.pop_front()
        {
            self.depth = state.depth;
            let example = example(state.run.world(), state.requests);
            for command in candidates::all(
                Position::of(&state.run),
                (&self.task, self.breadth),
                &state.classes,
                example,
            ) {
                self.tried += 1;
                let Some(mut next) = self.after(&state, &command) else { continue };
                if self.is_goal(&next) {
                    return Some(self.path(state.index, command));
                }
                if self.seen.insert(self.fingerprint(&next.run)) {
                    next.index = Some(self.tree.len());
                    next.classes.refine(next.run.world(), &command);
                    self.tree.push((state.index, command));
                    self.frontier.push_back(next);
                }
            }
        }
        None
    }

    /// The state after a command. `None` if that is refused.
    fn after(&self, state: &State, command: &str) -> Option<State> {
        let world = state.run.world();
        let at = next_time(world, world.now());
        let (_, steps) = Command::read(Position::of(&state.run), at, command).ok()?;
        let mut next = state.clone();
        next.depth += 1;
        next.requests += usize::from(has_request(world, &steps));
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
        hasher.write_u64(run.actions().iter().filter(|action| action.is_open()).count() as u64);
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
