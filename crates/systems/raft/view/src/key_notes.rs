//! The key notes of Raft, and the values that only their sentences need.

use protocol::{NodeId, NodeSet};
use raft::Note;
use sim::World;
use system_api::{Cluster, Data, Role, data, outage};

/// A file for [`KeyNotes`](system_api::KeyNotes).
pub const KEY_NOTES: &str = include_str!("key_notes.txt");

/// See [`system_api::Presentation::key_note_values`].
pub fn key_note_values(world: &World<Cluster>, node: NodeId, note: &Note) -> Data {
    if let Note::WonElection { voters, .. } = note {
        let leads = |server: &NodeId| {
            let is_running = outage(world, *server, NodeSet::default()).is_none();
            is_running && world.config().system.status(world, *server).role == Role::Leader
        };
        let former = world.config().roster.servers().filter(|server| *server != node).find(leads);
        return data! { votes: voters.count(), former: former };
    }
    if !matches!(note, Note::Heartbeat { .. }) {
        return Data::new();
    }
    let status = world.config().system.status(world, node);
    let leader: NodeSet = [node].into_iter().collect();
    let is_reached = |voter: &NodeId| *voter == node || outage(world, *voter, leader).is_none();
    let reached: NodeSet = status.voters.iter().filter(is_reached).collect();
    // That a leader reaches all voters explains nothing.
    if reached == status.voters || !status.is_quorum(reached) {
        return Data::new();
    }
    data! { reached: reached.count(), servers: status.voters.count() }
}
