//! Turns the moves that a teacher has played into a challenge.

use playback::{OpensAt, Simulation};
use run_format::check::{clean_text, validate};
use run_format::{Action, SavedRun, Solution, Trigger, normalize};
use system_api::whiteboard::NodeId;
use system_api::{Cluster, condition_obstacle};
use verify::SystemUnderTest;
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
    /// The moves that a search has found from its start, if it has.
    pub found: Vec<String>,
}

/// The challenge that begins within a run on the whiteboard. The later moves are its solution if they
/// reach the goal, and else those that were found. The error is a message for the user.
pub fn from_moves(played: &Simulation, draft: &Draft) -> Result<SavedRun, String> {
    let condition = normalize::condition(&draft.condition);
    if condition.is_empty() {
        return Err("Choose a goal".to_owned());
    }
    let goal = match clean_text(&draft.goal) {
        goal if goal.is_empty() => format!("Make this happen: {condition}."),
        goal => goal,
    };
    let mut run = tasks::unplayed(&played.save(OpensAt::Start));
    let entered = played.interventions();
    let (setup, later) = entered.split_at(draft.start.min(entered.len()));
    let immediately = || Trigger::When(Trigger::IMMEDIATELY.to_owned());
    let first_move = played.whiteboard().moves().first().and_then(|made| made.intervention);
    let first_move = first_move.unwrap_or(entered.len());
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
    // The author has written no action, so its number would not help.
    let without_action = |error: String| match error.split_once(": ") {
        Some((action, reason)) if action.starts_with("Action ") => {
            format!("{}. Choose a goal from the list", reason.split(". ").next().unwrap_or(reason))
        }
        Some(_) | None => error,
    };
    let mut simulation = crate::open(&run).map_err(without_action)?;
    super::solve::require_sound(&simulation).map_err(without_action)?;
    if tasks::attempt(&mut simulation, &commands[..0])?.state == TaskState::Solved {
        return Err("The goal is reached at the start. Let it start earlier".to_owned());
    }
    let solver = simulation.solver().ok_or("A challenge has to start on the whiteboard")?;
    let length = (1..=commands.len()).find(|length| solver.is_solved_by(&commands[..*length]));
    run.script[index].solution.commands = match length {
        Some(length) => commands[..length].to_vec(),
        None if solver.is_solved_by(&draft.found) => draft.found.clone(),
        None => Vec::new(),
    };
    Ok(run)
}

/// The goals that an author can choose, in two groups with their titles.
pub fn goals(simulation: &Simulation) -> Vec<(&'static str, Vec<String>)> {
    let config = simulation.setup().config();
    let spec = config.system.spec();
    let values = spec.playground.map_or_default(|playground| playground.examples);
    let mut states = Vec::new();
    for kind in spec.whiteboard.goals {
        for example in kind.examples {
            let mut texts: Vec<String> =
                values.iter().map(|value| example.replace("{value}", value)).collect();
            texts.dedup();
            for text in texts {
                let nodes = (0..config.roster.count()).map(NodeId).filter(|node| {
                    config.roster.group(*node).is_some_and(|it| kind.prefixes.contains(&it.prefix))
                });
                states.extend(nodes.map(|node| format!("{} {text}", config.roster.name(node))));
            }
        }
    }
    // Another deployment may lack a node that an example names.
    states.retain(|state| {
        Cluster::condition(config, state).is_ok() && condition_obstacle(config, state).is_none()
    });
    let monitors = config.system.invariants(config);
    let violations = monitors.iter().map(|monitor| Trigger::violation_of(monitor.property().name));
    vec![("A node reaches a state", states), ("A promise is broken", violations.collect())]
}
