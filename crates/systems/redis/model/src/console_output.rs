//! What `redis-cli` printed in a step, for reports and traces.

use redis::{ClientNote, Note, join_line};
use sim::World;
use system_api::{Cluster, Events};
use view_model::ConsoleOutput;

pub(crate) fn collect(world: &World<Cluster>, events: &Events) -> Vec<ConsoleOutput> {
    let printed = system_api::notes(events).filter_map(|(node, note)| {
        let Note::Client(ClientNote::Printed(args, reply)) = note else { return None };
        let (command, output) = (join_line(args), reply.to_string());
        Some(ConsoleOutput { node: world.name(node), command, output })
    });
    printed.collect()
}
