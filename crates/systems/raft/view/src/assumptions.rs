//! Assumptions of Raft that a run can violate. An invariant violation is then expected, not a bug.

use sim::World;
use system_api::{Cluster, Texts};

use crate::has_raft::{HasRaft, last_disk};

/// The assumptions of all of Raft's invariants.
pub const ASSUMPTIONS: &[&str] = &[Texts::STABLE_STORAGE, "No server is forced into a new cluster"];

/// See [`Spec::lost_disk`](system_api::Spec::lost_disk).
pub const LOST_DISK: &str = "A server that lost its disk must not rejoin under the same name: it may \
    have forgotten a vote (Raft thesis §3.8)";

/// The assumption that this run has violated, in a sentence with its source.
pub fn broken_assumption<T: HasRaft>(world: &World<Cluster>) -> Option<String> {
    let servers = || T::servers(world.config()).iter();
    let rejoined = servers().find(|node| world.host(*node).is_some_and(|host| host.rejoined));
    if let Some(node) = rejoined {
        return Some(format!(
            "Raft does not tolerate this: {} rejoined under its old name with an empty disk, and may have forgotten a vote or an entry (Raft thesis §3.8).",
            world.display_name(node)
        ));
    }
    let forced = servers().find(|node| last_disk::<T>(world, *node).forced)?;
    Some(format!(
        "Raft does not tolerate this: {} was forced into a new cluster without a majority, and may lack committed entries (etcd, --force-new-cluster).",
        world.display_name(forced)
    ))
}
