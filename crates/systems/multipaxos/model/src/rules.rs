//! The values that `rules.txt` needs beyond the fields of a note.

use protocol::NodeId;
use sim::World;
use system_api::{Cluster, Data, data};

use crate::system::server;

/// The values for the rules of a node, from the world before its step.
pub(crate) fn values(before: &World<Cluster>, node: NodeId) -> Data {
    let promised = server(before, node).and_then(|it| it.acceptor().promised());
    data! { promised: promised.map_or_else(|| "nothing".to_owned(), |it| it.to_string()) }
}
