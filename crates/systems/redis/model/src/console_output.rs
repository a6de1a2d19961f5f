//! What `redis-cli` printed in a step, for reports and traces.

use lab::ConsoleOutput;
use lab::kit::{self, Cluster};
use redis::{ClientNote, Note, join_line};
use sim::{Event, World};

pub(crate) fn collect(world: &World<Cluster>, events: &[Event<kit::Node>]) -> Vec<ConsoleOutput> {
    let printed = kit::notes(events).filter_map(|(node, note)| {
        let Note::Client(ClientNote::Printed(args, reply)) = note else { return None };
        let (command, output) = (join_line(args), reply.to_string());
        Some(ConsoleOutput { node: world.name(node), command, output })
    });
    printed.collect()
}
