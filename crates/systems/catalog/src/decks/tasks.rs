//! Plays attempts at a task, such as its written solution.

use playback::{Seek, Simulation, TargetEvent};
use run_format::solution::split_delay;
use run_format::{Action, SavedRun};
use view_model::{Task, TaskState};

use super::dry_run::{seek, seek_scripted_stop, seek_time};

/// The commands that solve the first task of a run. There are none if its author gave none.
pub fn solution(run: &SavedRun) -> &[String] {
    run.script.iter().find(|action| action.is_task()).map_or(&[], |task| &task.solution.commands)
}

/// Plays a run from its start to its first task. The error is a message for the user.
pub fn seek_task(simulation: &mut Simulation) -> Result<Task, String> {
    let script = simulation.script().actions();
    let index = script.iter().position(Action::is_task).ok_or("This run has no task")?;
    let number = script[..=index].iter().filter(|action| action.is_stop()).count();
    seek_scripted_stop(simulation, number);
    simulation.script().task().ok_or_else(|| "The run does not reach its task".to_owned())
}

/// Goes to the first task, makes an attempt, and plays on until it has a verdict. On the whiteboard
/// the task may stay open. The error is a message for the user.
pub fn attempt(simulation: &mut Simulation, commands: &[impl AsRef<str>]) -> Result<Task, String> {
    seek_task(simulation)?;
    for text in commands {
        let (delay_us, command) = split_delay(text.as_ref());
        seek_time(simulation, simulation.position().at_us + delay_us);
        simulation
            .intervene(command)
            .map_err(|reason| format!("“{command}” is refused: {reason}"))?;
        simulation.finish_move();
    }
    loop {
        let task = simulation.script().task().ok_or("The run goes past its goal")?;
        if task.state != TaskState::Open {
            return Ok(task);
        }
        // A violation stops the run on the way.
        let before = simulation.position();
        seek(simulation, Seek::Until(TargetEvent::Action(task.goal), task.deadline_us));
        if simulation.position() == before && simulation.script().task().as_ref() == Some(&task) {
            return Ok(task);
        }
    }
}

/// What is wrong with the written solution of a run, if it has one that does not reach the goal.
pub fn fault_of_solution(run: &SavedRun) -> Option<String> {
    let commands = Some(solution(run)).filter(|commands| !commands.is_empty())?;
    let played =
        crate::open(&unplayed(run)).and_then(|mut simulation| attempt(&mut simulation, commands));
    match played {
        Ok(task) if task.state == TaskState::Solved => None,
        Ok(_) => Some("The solution does not reach the goal of its task".to_owned()),
        Err(reason) => Some(format!("The solution fails. {reason}")),
    }
}

/// A run as its author wrote it, without anybody's attempt.
pub fn unplayed(run: &SavedRun) -> SavedRun {
    SavedRun {
        interventions: Vec::new(),
        suspension: None,
        digests: Vec::new(),
        position: None,
        ..run.clone()
    }
}
