//! The solutions of the built-in tasks, as commands. A deck has its solutions only in words.

use playback::{Seek, Simulation, TargetEvent};
use run_format::{Action, SavedRun};
use view_model::{Task, TaskState};

use super::dry_run::{seek, seek_scripted_stop, seek_time};

/// Commands, each with its delay from the start of the task, in microseconds.
pub type Attempt = &'static [(u64, &'static str)];

/// By the title of the run.
const SOLUTIONS: &[(&str, Attempt)] = &[
    ("Exercise: fail over and rejoin", &[(0, "crash leader"), (1_000_000, "restart crashed")]),
    ("Exercise: lose an acknowledged write", &[(0, "partition minority c1")]),
    ("Exercise: lose a write with five servers", &[(0, "partition minority c1")]),
    ("Exercise: extend a lease without a keep-alive", &[(0, "crash s1")]),
    ("Exercise: break Redlock", &[(0, "crash s3"), (1_000_000, "restart s3")]),
    ("Exercise: fool the failure detector", &[(0, "pause i3")]),
    ("Exercise: restore the service", &[(0, "restart s4")]),
    ("Lose a value", &[(0, "crash a2")]),
    ("Is half enough?", &[(0, "partition s1 s2 c1")]),
    ("Charge Alice twice", &[(0, "crash s1")]),
    ("Save the lock", &[(0, "isolate s1")]),
    ("Exercise: get the other value chosen", &[(0, "crash a1")]),
    ("Exercise: a stale read without a lease", &[(0, "partition s1 c1")]),
    (
        "Exercise: make a client accept a wrong result",
        &[(0, "s1 byzantine wrong-reply"), (0, "s2 byzantine wrong-reply")],
    ),
    (
        "Exercise: elect the server with the lowest id",
        &[(0, "crash s3"), (1_000_000, "crash s2"), (1_000_000, "restart s3")],
    ),
    ("Exercise: make the third candidate lead", &[(0, "crash c1"), (0, "crash c2")]),
    ("Task: abort a transfer that all want", &[(0, "isolate s3")]),
    ("Task: keep the reply waiting", &[(0, "isolate s1")]),
    ("Task: a stale read", &[(0, "cut s1 s3")]),
    ("Task: fool SWIM", &[(0, "pause s2")]),
];

/// The solution of the built-in task that has the title of this run. It need not solve a copy that
/// somebody has changed.
pub fn solution(run: &SavedRun) -> Option<Attempt> {
    SOLUTIONS.iter().find(|(title, _)| *title == run.title).map(|(_, solution)| *solution)
}

/// Plays a run from its start to its first task, makes an attempt, and plays on until it has a
/// verdict. `None` if the task is out of reach, or a command is refused.
pub fn attempt(simulation: &mut Simulation, commands: Attempt) -> Option<Task> {
    let script = simulation.script().actions();
    let index = script.iter().position(Action::is_task)?;
    let number = script[..=index].iter().filter(|action| action.is_stop()).count();
    seek_scripted_stop(simulation, number);
    let start_us = simulation.position().at_us;
    for (delay_us, command) in commands {
        seek_time(simulation, start_us + delay_us);
        simulation.intervene(command).ok()?;
    }
    loop {
        let task = simulation.script().task()?;
        if task.state != TaskState::Open {
            return Some(task);
        }
        // A violation stops the run on the way.
        let before = simulation.position();
        seek(simulation, Seek::Until(TargetEvent::Action(task.goal), task.deadline_us));
        if simulation.position() == before && simulation.script().task().as_ref() == Some(&task) {
            return None;
        }
    }
}
