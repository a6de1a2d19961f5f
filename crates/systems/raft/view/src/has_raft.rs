//! How a system exposes its Raft servers, and accessors built on that.

use std::borrow::Cow;
use std::fmt::Debug;
use std::hash::Hash;

use protocol::{Canonical, NodeId, NodeSet, Process};
use raft::{Entry, Index, Raft};
use sim::World;
use system_api::{Cluster, Config, Data, Protocol};

use crate::invariants::ServerLog;

/// A system in which some nodes run Raft.
pub trait HasRaft: Protocol + Clone + Debug + Default + Hash {
    /// The operation in a log entry.
    type Op: Clone + Debug + Eq + Hash + Canonical + 'static;

    /// The nodes that run Raft, whether they are members or not.
    fn servers(config: &Config) -> NodeSet;
    /// The settings of Raft.
    fn raft_config(config: &Config) -> &raft::Config;

    /// The Raft server in a node.
    fn raft(node: &Self::Node) -> Option<&Raft<Self::Op>>;
    /// Raft's part of a disk.
    fn disk(disk: &<Self::Node as Process>::Disk) -> Option<&raft::Disk<Self::Op>>;
    /// The message, if it is Raft's.
    fn raft_message(message: &<Self::Node as Process>::Message)
    -> Option<&raft::Message<Self::Op>>;
    /// The note, if it is Raft's.
    fn raft_note(note: &<Self::Node as Process>::Note) -> Option<&raft::Note>;
    /// The applied entry that an output reports. A server reports every entry that it applies.
    fn applied(output: &<Self::Node as Process>::Output) -> Option<(Index, &Entry<Self::Op>)>;
    /// The index of an applied entry that this note reports as skipped, such as a duplicate. All
    /// servers must skip the same entries.
    fn skipped(_: &<Self::Node as Process>::Note) -> Option<Index> {
        None
    }

    /// An operation in a sentence: `put x 1`.
    fn op_text(op: &Self::Op) -> String;
    /// An operation with its value in a few characters, for a cell of the log: `x=1`.
    fn op_cell(op: &Self::Op) -> String;
    /// The client to name in that cell, if equal operations of several clients compete.
    fn op_author(_: &Self::Op) -> Option<NodeId> {
        None
    }
    /// An operation in a trace.
    fn op_data(op: &Self::Op) -> Data;
}

/// The Raft server on this node, if it runs.
pub fn server<T: HasRaft>(world: &World<Cluster>, node: NodeId) -> Option<&Raft<T::Op>> {
    T::raft(world.process(node)?.get())
}

/// Every Raft server that runs, with its node.
pub fn servers<T: HasRaft>(world: &World<Cluster>) -> impl Iterator<Item = (NodeId, &Raft<T::Op>)> {
    T::servers(world.config()).iter().filter_map(|node| Some((node, server::<T>(world, node)?)))
}

/// The leader: of all servers that run and lead, the one with the highest term.
pub fn leader<T: HasRaft>(world: &World<Cluster>) -> Option<(NodeId, &Raft<T::Op>)> {
    servers::<T>(world).filter(|(_, raft)| raft.is_leader()).max_by_key(|(_, raft)| raft.term())
}

/// The Raft state on this node's disk.
pub fn disk<T: HasRaft>(world: &World<Cluster>, node: NodeId) -> Cow<'_, raft::Disk<T::Op>> {
    content::<T>(&world.host(node).expect("every node has a host").disk)
}

/// Like [`disk`], but a lost disk yields its last content.
pub(crate) fn last_disk<T: HasRaft>(
    world: &World<Cluster>,
    node: NodeId,
) -> Cow<'_, raft::Disk<T::Op>> {
    let host = world.host(node).expect("every node has a host");
    content::<T>(host.lost_disk.as_ref().unwrap_or(&host.disk))
}

fn content<T: HasRaft>(disk: &system_api::Disk) -> Cow<'_, raft::Disk<T::Op>> {
    disk.content().and_then(T::disk).map_or_else(Cow::default, Cow::Borrowed)
}

/// A server's log; if the server is down, the log on its disk.
pub fn log_of<T: HasRaft>(world: &World<Cluster>, node: NodeId) -> ServerLog<T> {
    match server::<T>(world, node) {
        Some(raft) => raft.log().clone(),
        None => disk::<T>(world, node).log.clone(),
    }
}

/// Whether there are servers that can be added. Only then is the membership shown.
pub fn has_spare_servers<T: HasRaft>(config: &Config) -> bool {
    (T::raft_config(config).members.len() as u64) < T::servers(config).count()
}
