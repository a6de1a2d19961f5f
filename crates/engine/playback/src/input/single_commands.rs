//! Makes each action and each intervention of a stored run one command.

use run_format::{Action, SavedRun, Trigger};
use sim::World;
use system_api::{Cluster, may_be_several, read_commands, requote};

/// The run with one command in each action and intervention. None if it has that already.
pub(crate) fn split(world: &World<Cluster>, run: &SavedRun) -> Option<SavedRun> {
    let script = split_actions(world, run);
    // An intervention records one step that was made, so a separator in it was data.
    let mut interventions = run.interventions.clone();
    for it in interventions.iter_mut().filter(|it| it.command.contains([';', '&', '|', '<', '>'])) {
        if let Some(quoted) = requote(world, &it.command) {
            it.command = quoted;
        }
    }
    let is_changed = run.script.len() < script.len() || interventions != run.interventions;
    is_changed.then(|| SavedRun { script, interventions, ..run.clone() })
}

/// Gives each command of a pasted action an action of its own.
fn split_actions(world: &World<Cluster>, run: &SavedRun) -> Vec<Action> {
    let mut script: Vec<Action> = Vec::new();
    for action in &run.script {
        let commands =
            may_be_several(&action.statement).then(|| read_commands(world, &action.statement));
        let commands = commands.and_then(Result::ok).filter(|commands| 1 < commands.len());
        let Some((last, others)) = commands.as_deref().and_then(<[String]>::split_last) else {
            script.push(action.clone());
            continue;
        };
        let mut trigger = action.trigger.clone();
        for command in others {
            let authorship = action.authorship;
            script.push(Action { authorship, ..Action::new(trigger, command, "") });
            trigger = Trigger::When(Trigger::IMMEDIATELY.to_owned());
        }
        script.push(Action { trigger, statement: last.clone(), ..action.clone() });
    }
    script
}
