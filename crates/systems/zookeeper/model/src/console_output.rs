//! What `zkCli` printed in a step, for reports and traces.

use sim::{Event, World};
use system_api::Cluster;
use view_model::ConsoleOutput;
use zookeeper::{ClientNote, Note, Recipe, command};

use crate::format;

/// The results and watch events of user commands, formatted as in the inspector.
pub(crate) fn collect(
    world: &World<Cluster>,
    events: &[Event<system_api::Node>],
) -> Vec<ConsoleOutput> {
    let printed = system_api::notes(events).filter_map(|(node, note)| {
        let (command, output) =
            if let Note::Client(ClientNote::Completed { user_op: Some(op), outcome, .. }) = note {
                (command::show_op(op), format::outcome_with_stat(outcome))
            } else if let Note::Client(ClientNote::WatchFired { watcher, event }) = note
                && !Recipe::is_recipe_watcher(watcher)
            {
                ("watch".to_owned(), format!("{} {}", format::event_type(event.kind), event.path))
            } else {
                return None;
            };
        Some(ConsoleOutput { node: world.name(node), command, output })
    });
    printed.collect()
}
