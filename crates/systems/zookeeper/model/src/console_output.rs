//! What `zkCli` printed in a step, for reports and traces.

use sim::{Event, World};
use system_api::Cluster;
use view_model::ConsoleOutput;
use zookeeper::{ClientCommand, ClientNote, Note, Op, Recipe, WalkAction, command};

use crate::format;

/// The results and watch events of user commands, formatted as in the inspector.
pub(crate) fn collect(
    world: &World<Cluster>,
    events: &[Event<system_api::Node>],
) -> Vec<ConsoleOutput> {
    let outputs = system_api::notes(events).filter_map(|(node, note)| {
        let (command, output) = if let Note::Client(note @ ClientNote::Completed { .. }) = note {
            printed(note)?
        } else if let Note::Client(ClientNote::WatchFired { watcher, event }) = note
            && !Recipe::is_recipe_watcher(watcher)
        {
            ("watch".to_owned(), format!("{} {}", format::event_type(event.kind), event.path))
        } else {
            return None;
        };
        Some(ConsoleOutput { node: world.name(node), command, output })
    });
    outputs.collect()
}

/// The command that a completed request belongs to, and what the console prints for it. None for
/// any other note, and for the requests of a recipe.
pub(crate) fn printed(note: &ClientNote) -> Option<(String, String)> {
    let ClientNote::Completed { op, outcome, command: Some(typed), .. } = note else { return None };
    let output = match (&**typed, &**op) {
        // `deleteall` lists the znodes only to find them.
        (ClientCommand::Walk { action: WalkAction::Delete, .. }, Op::Children { .. })
            if outcome.is_ok() =>
        {
            return None;
        }
        (ClientCommand::Walk { .. }, Op::Children { path, .. } | Op::Delete { path, .. }) => {
            format!("{path}: {}", format::outcome(outcome))
        }
        (ClientCommand::Request { shows_stat: true, .. }, _) | (_, Op::Exists { .. }) => {
            format::outcome_with_stat(outcome)
        }
        _ => format::outcome(outcome),
    };
    // Neither a request nor a walk names a server.
    Some((command::show(typed, &|_| String::new()), output))
}
