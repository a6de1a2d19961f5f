//! Single system image: within one session, a client never sees an older state than before.

use protocol::NodeId;
use sim::{Sentence, World, executing_node, sentence};
use system_api::{Cluster, Events};
use zookeeper::{ConnectionState, Link};

use crate::system::{client, config, server, servers};

/// The server that serves this client, if it has applied less than the client has seen.
fn lagging_server(world: &World<Cluster>, client: NodeId) -> Option<NodeId> {
    let state = self::client(world, client)?;
    let Link::Connected(server_id) = state.link() else { return None };
    let server = server(world, server_id)?;
    let (_, attached) = server.clients().find(|(node, _)| *node == client)?;
    let serves = attached.state == ConnectionState::Served
        && Some(attached.session) == state.session().map(|session| session.id);
    (serves && server.applied() < state.last_zxid()).then_some(server_id)
}

/// A server that serves a client has applied at least everything that the client has seen.
pub(super) fn single_system_image(world: &World<Cluster>, events: &Events) -> Option<Sentence> {
    let node = executing_node(events)?;
    let stepped_server = servers(world).find(|(id, _)| *id == node).map(|(_, server)| server);
    let attached = stepped_server.into_iter().flat_map(|server| server.clients().map(|(id, _)| id));
    let stepped_client = (!config(world).zab.servers().contains(node)).then_some(node);
    let (client, server_id) = attached
        .chain(stepped_client)
        .find_map(|client| Some((client, lagging_server(world, client)?)))?;
    Some(sentence!(world, "{} serves {}, which has seen a later zxid", server_id, client))
}
