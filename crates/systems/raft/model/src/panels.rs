//! The state machines of all servers, side by side.

use protocol::{NodeId, SortedSet};
use scene::TablePanel;
use sim::World;
use system_api::Cluster;

use crate::system::{server, servers};

pub(crate) fn contents(world: &World<Cluster>) -> TablePanel {
    let all = servers(world).flat_map(|(_, server)| server.machine().contents());
    let keys: SortedSet<kv_server::ShortString> = all.map(|(key, _)| (key, ())).collect();
    let row = |node: NodeId| {
        let machine = server(world, node).map(kv_server::Server::machine);
        let value = |(key, ()): (kv_server::ShortString, &())| {
            let found = machine.and_then(|machine| machine.contents().find(|(at, _)| *at == key));
            found.map_or(String::new(), |(_, value)| value.to_string())
        };
        (node.0, keys.iter().map(value).collect())
    };
    TablePanel {
        title: "State machines".to_owned(),
        columns: keys.iter().map(|(key, ())| key.to_string()).collect(),
        rows: world.config().roster.servers().map(row).collect(),
    }
}
