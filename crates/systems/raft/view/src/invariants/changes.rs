//! The parts of a server's state that a step changed. Most invariants are checked only if a part
//! that they read has changed.

use protocol::NodeId;
use raft::{Index, Term};
use sim::{Event, World, executing_node};
use system_api::{Cluster, Events};
use verify::ChangeSet;

use super::ServerLog;
use crate::has_raft::{HasRaft, server};

/// The state of each server after its last step; none for one that is down.
#[derive(Clone, Debug, Default)]
pub struct Changes<T: HasRaft> {
    servers: Vec<Option<NodeState<T>>>,
}

#[derive(Clone, Debug)]
struct NodeState<T: HasRaft> {
    log: ServerLog<T>,
    commit: Index,
    term: Term,
    is_leader: bool,
}

/// The log of a server.
pub const LOG: ChangeSet = ChangeSet::flag(0);
/// The commit index of a server.
pub(super) const COMMIT: ChangeSet = ChangeSet::flag(1);
/// The term of a server, and whether it leads.
pub const LEADERSHIP: ChangeSet = ChangeSet::flag(2);
/// The outputs of a node.
pub const OUTPUT: ChangeSet = ChangeSet::flag(3);

impl<T: HasRaft> Changes<T> {
    /// The parts of the state that this step changed; all parts if it started or stopped a node.
    /// See [`Description::changes`](system_api::Description::changes).
    pub fn observe(&mut self, world: &World<Cluster>, events: &Events) -> ChangeSet {
        let Some(node) = executing_node(events) else { return ChangeSet::NONE };
        let mut changed = self.diff(world, node);
        for event in events {
            match event {
                Event::Started(_) | Event::Stopped(_) => changed = ChangeSet::ALL,
                Event::Output { .. } => changed = changed.union(OUTPUT),
                Event::Sent(_)
                | Event::Wrote { .. }
                | Event::Synced { .. }
                | Event::Lost { .. }
                | Event::TimerSet { .. }
                | Event::TimerCancelled { .. }
                | Event::Note { .. } => {}
            }
        }
        changed
    }

    fn diff(&mut self, world: &World<Cluster>, node: NodeId) -> ChangeSet {
        let index = usize::from(node.0);
        if self.servers.len() <= index {
            self.servers.resize(index + 1, None);
        }
        let previous = &mut self.servers[index];
        let Some(raft) = server::<T>(world, node) else {
            return if previous.take().is_some() { ChangeSet::ALL } else { ChangeSet::NONE };
        };
        let leadership = (raft.term(), raft.is_leader());
        let changed = previous.as_ref().map_or(ChangeSet::ALL, |previous| {
            let mut changed = ChangeSet::NONE;
            if !previous.log.ptr_eq(raft.log()) {
                changed = changed.union(LOG);
            }
            if previous.commit != raft.commit() {
                changed = changed.union(COMMIT);
            }
            if (previous.term, previous.is_leader) != leadership {
                changed = changed.union(LEADERSHIP);
            }
            changed
        });
        if changed != ChangeSet::NONE {
            let (log, commit, (term, is_leader)) = (raft.log().clone(), raft.commit(), leadership);
            *previous = Some(NodeState { log, commit, term, is_leader });
        }
        changed
    }
}
