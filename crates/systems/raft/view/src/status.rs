//! The typed status of a server.

use protocol::NodeId;
use raft::{Raft, Term};
use sim::World;
use system_api::{Cluster, Epoch, Role, RoleAlias, Status};

use crate::has_raft::{HasRaft, disk, server, servers};

/// The script alias `candidate`: the first server that requests votes, not pre-votes.
pub const fn candidate<T: HasRaft>() -> RoleAlias {
    RoleAlias {
        name: "candidate",
        find: |world| {
            let mut all = servers::<T>(world);
            let found = all.find(|(_, raft)| matches!(raft.role(), raft::Role::Candidate { .. }));
            found.map(|(node, _)| node)
        },
    }
}

/// The highest term of any running server.
pub fn epoch<T: HasRaft>(world: &World<Cluster>) -> Option<Epoch> {
    term_epoch(servers::<T>(world).map(|(_, raft)| raft.term()).max()?)
}

/// The status of a server. One that is down has the term on its disk.
pub fn status<T: HasRaft>(world: &World<Cluster>, node: NodeId) -> Status {
    let Some(raft) = server::<T>(world, node) else {
        let epoch = term_epoch(disk::<T>(world, node).term);
        return Status { epoch, ..Status::new(Role::Down) };
    };
    let role = match raft.role() {
        raft::Role::Leader { .. } => Role::Leader,
        raft::Role::Candidate { .. } | raft::Role::PreCandidate { .. } => Role::Candidate,
        raft::Role::Follower => Role::Follower,
    };
    let mut sets = raft.configuration().majorities(raft.quorum_rule()).map(|(voters, _)| voters);
    Status {
        epoch: term_epoch(raft.term()),
        voters: sets.next().unwrap_or_default(),
        joint_voters: sets.next().unwrap_or_default(),
        ..Status::new(role)
    }
}

/// Whether a leader has uncommitted entries of its own term. It cannot commit older ones by
/// themselves (Raft §5.4.2).
pub fn has_uncommitted<T: HasRaft>(raft: &Raft<T::Op>) -> bool {
    let last = raft.log().len();
    raft.is_leader()
        && raft.commit().0 < last
        && raft.log().with(last, |entry| entry.term) == Some(raft.term())
}

/// Term 0 precedes the first election, and is no epoch.
fn term_epoch(term: Term) -> Option<Epoch> {
    (term.0 > 0).then(|| Epoch::new(term.0))
}
