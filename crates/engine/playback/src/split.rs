//! Gives each command of a pasted script action an action of its own.

use run_format::{Action, SavedRun, Trigger};
use sim::World;
use system_api::{Cluster, may_be_several, read_commands};

/// The run with one command in each action. None if no action has several.
pub(crate) fn split_actions(world: &World<Cluster>, run: &SavedRun) -> Option<SavedRun> {
    let mut script: Vec<Action> = Vec::new();
    for action in &run.script {
        let commands =
            may_be_several(&action.statement).then(|| read_commands(world, &action.statement));
        let commands = commands.and_then(Result::ok).filter(|commands| 1 < commands.len());
        let Some((last, others)) = commands.as_deref().and_then(<[String]>::split_last) else {
            script.push(action.clone());
            continue;
        };
        let (mut trigger, next) = (action.trigger.clone(), next_trigger(&script, &action.trigger));
        for command in others {
            script.push(Action::new(std::mem::replace(&mut trigger, next.clone()), command, ""));
        }
        script.push(Action { trigger, statement: last.clone(), ..action.clone() });
    }
    (run.script.len() < script.len()).then(|| SavedRun { script, ..run.clone() })
}

/// The trigger of the commands after the first. `immediately` keeps them in order even if one has
/// to wait, but it also waits for all actions above, so these must not be due later.
fn next_trigger(above: &[Action], first: &Trigger) -> Trigger {
    let is_later = |action: &Action| match (&action.trigger, first) {
        (_, Trigger::When(_)) => false,
        (Trigger::At(due), Trigger::At(now)) => now < due,
        (Trigger::When(condition), Trigger::At(_)) => condition != Trigger::IMMEDIATELY,
    };
    if above.iter().any(is_later) {
        first.clone()
    } else {
        Trigger::When(Trigger::IMMEDIATELY.to_owned())
    }
}
