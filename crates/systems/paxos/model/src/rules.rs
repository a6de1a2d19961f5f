//! The values that `rules.txt` needs beyond the fields of a note.

use paxos::{Acceptor, Node, Server};
use protocol::NodeId;
use sim::World;
use system_api::{Cluster, Data, data};

use crate::notes::or_nothing;

/// The values for the rules of a node, from the world before its step.
pub(crate) fn values(before: &World<Cluster>, node: NodeId) -> Data {
    let server = before.process(node).and_then(|it| it.get::<Node>().server());
    data! { promised: or_nothing(server.and_then(Server::acceptor).and_then(Acceptor::promised)) }
}
