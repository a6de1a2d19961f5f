//! Single system image: within one session, a client never sees an older state than before.

use std::hash::Hasher;

use protocol::NodeId;
use sim::{Event, World};
use system_api::{Cluster, Node};
use verify::{Monitor, Property};
use zookeeper::{Attachment, Link};

use super::touched;
use crate::system::{client, config, server, servers};

/// A server that serves a client has applied at least everything that the client has seen.
#[derive(Clone, Copy, Debug)]
pub(super) struct SingleSystemImage;

impl SingleSystemImage {
    /// The server that serves this client, if it has applied less than the client has seen.
    fn behind(world: &World<Cluster>, client: NodeId) -> Option<NodeId> {
        let known = self::client(world, client)?;
        let Link::Connected(at) = known.link() else { return None };
        let server = server(world, at)?;
        let (_, attached) = server.clients().find(|(node, _)| *node == client)?;
        let serves = attached.attachment == Attachment::Served
            && Some(attached.session) == known.session().map(|session| session.id);
        (serves && server.applied() < known.seen()).then_some(at)
    }
}

impl Monitor<Cluster> for SingleSystemImage {
    fn property(&self) -> Property {
        Property {
            name: "Single system image",
            words: "A server is never behind the last zxid that one of its clients has seen",
            source: "Hunt et al. §4.4; ZooKeeper Programmer's Guide, Consistency Guarantees",
        }
    }

    fn observe(&mut self, world: &World<Cluster>, events: &[Event<Node>]) -> Option<String> {
        let node = touched(events)?;
        let of_server = servers(world).find(|(id, _)| *id == node).map(|(_, server)| server);
        let attached = of_server.into_iter().flat_map(|server| server.clients().map(|(id, _)| id));
        let itself = (!config(world).zab.servers().contains(node)).then_some(node);
        let (client, at) = attached
            .chain(itself)
            .find_map(|client| Some((client, Self::behind(world, client)?)))?;
        Some(format!(
            "{} serves {}, which has seen a later zxid",
            world.name(at),
            world.name(client)
        ))
    }

    fn remember(&self, _: &mut dyn Hasher) {}

    fn copy(&self) -> Box<dyn Monitor<Cluster>> {
        Box::new(*self)
    }
}
