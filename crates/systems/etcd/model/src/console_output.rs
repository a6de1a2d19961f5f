//! The output of `etcdctl` in one step, for reports and traces.

use etcd::{AppNote, Note};
use sim::World;
use system_api::{Cluster, Events};
use view_model::ConsoleOutput;

/// Standard output precedes standard error, as on the page.
pub(crate) fn collect(world: &World<Cluster>, events: &Events) -> Vec<ConsoleOutput> {
    let printed = system_api::notes(events).filter_map(|(node, note)| {
        let Note::App(AppNote::Printed { line, output }) = note else { return None };
        let text = [&*output.stdout, &output.stderr].concat();
        let output = text.strip_suffix('\n').unwrap_or(&text).to_owned();
        Some(ConsoleOutput { node: world.name(node), command: line.to_string(), output })
    });
    printed.collect()
}
