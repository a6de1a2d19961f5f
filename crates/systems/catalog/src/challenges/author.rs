//! Turns the moves that a teacher has played into a challenge.

use playback::{OpensAt, Simulation};
use run_format::check::{clean_text, validate};
use run_format::{Action, SavedRun, Solution, Trigger, normalize};
use view_model::TaskState;

use super::{task, win};
use crate::decks::tasks;

/// What the author of a challenge chooses.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Draft {
    /// The number of interventions that set it up.
    pub start: usize,
    /// The condition that wins, or several with `, then` between them.
    pub condition: String,
    /// The goal in words. Without any, the condition stands for it.
    pub goal: String,
    /// Its hints. Empty ones are left out.
    pub hints: Vec<String>,
}

/// The challenge that begins within a run on the whiteboard. The later moves are its solution, if they
/// reach the goal. The error is a message for the user.
pub fn from_moves(played: &Simulation, draft: &Draft) -> Result<SavedRun, String> {
    let condition = normalize::condition(&draft.condition);
    if condition.is_empty() {
        return Err("Enter the condition that wins".to_owned());
    }
    let goal = match clean_text(&draft.goal) {
        goal if goal.is_empty() => format!("Make this happen: {condition}."),
        goal => goal,
    };
    let mut run = tasks::unplayed(&played.save(OpensAt::Start));
    let entered = played.interventions();
    let (setup, later) = entered.split_at(draft.start.min(entered.len()));
    let immediately = || Trigger::When(Trigger::IMMEDIATELY.to_owned());
    let first_move =
        played.whiteboard().moves().first().map_or(entered.len(), |made| made.intervention);
    let was_live = entered.iter().skip(first_move).any(|it| it.command == "live");
    for (index, intervention) in setup.iter().enumerate() {
        // What was done while the clock ran depends on its time.
        let is_timed = index < first_move || was_live;
        let trigger = if is_timed { Trigger::At(intervention.at_us) } else { immediately() };
        run.script.push(Action::new(trigger, &intervention.command, ""));
    }

    let hints =
        draft.hints.iter().map(|hint| clean_text(hint)).filter(|hint| !hint.is_empty()).collect();
    let index = run.script.len();
    run.script.push(task(immediately(), &goal, Solution { hints, ..Solution::default() }));
    let mut steps = condition.split(", then ");
    let mut last = steps.next().unwrap_or_default().to_owned();
    for step in steps {
        run.script.push(Action::new(Trigger::When(last), "", "So far, so good."));
        // A state that was reached before the step above does not come after it.
        last = if step.ends_with(" violated") {
            step.to_owned()
        } else {
            format!("{}{step}", Trigger::NEWLY)
        };
    }
    run.script.push(win(&last, "The goal is reached."));
    "Challenge".clone_into(&mut run.title);
    // A spotlight on the nodes that the goal names would dim those that have to move.
    run.presentation.focus = Some(Vec::new());
    validate(&run).map_err(|error| error.to_string())?;

    let commands: Vec<String> = later.iter().map(|it| it.command.clone()).collect();
    let mut simulation = crate::open(&run)?;
    if tasks::attempt(&mut simulation, &commands[..0])?.state == TaskState::Solved {
        return Err("The goal is reached at the start. Let it start earlier".to_owned());
    }
    let solver = simulation.solver().ok_or("A challenge has to start on the whiteboard")?;
    let length = (1..=commands.len()).find(|length| solver.is_solved_by(&commands[..*length]));
    run.script[index].solution.commands = commands[..length.unwrap_or(0)].to_vec();
    Ok(run)
}
