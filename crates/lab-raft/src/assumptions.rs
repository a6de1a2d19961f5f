//! Assumptions of Raft that a run can violate. Then a violated invariant is the lesson of the run,
//! not a bug.

use protocol::NodeId;
use sim::{Host, World};

use crate::system::Cluster;

/// The assumption that this run has violated, in a sentence with its source.
pub(crate) fn broken(world: &World<Cluster>) -> Option<String> {
    let servers = || (0..world.config().servers).map(NodeId);
    let returned = servers().find(|node| world.host(*node).is_some_and(|host| host.returned));
    if let Some(node) = returned {
        return Some(format!(
            "Raft does not tolerate this: {} rejoined under its old name with an empty disk, and may have forgotten a vote or an entry (Raft thesis §3.8).",
            world.name(node)
        ));
    }
    let disk = |host: &Host<kv::Node>| host.lost.as_ref().unwrap_or(&host.disk).forced;
    let forced = servers().find(|node| world.host(*node).is_some_and(disk));
    if let Some(node) = forced {
        return Some(format!(
            "Raft does not tolerate this: {} was forced into a new cluster without a majority, and may lack committed entries (etcd, --force-new-cluster).",
            world.name(node)
        ));
    }
    None
}
