//! Commands that an operator gives to a node.

use kv_store::ClientCommand;
use protocol::{Canonical, Digest, NodeId};
use raft::Change;

/// A command to a server or a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum NodeCommand {
    /// Makes a client submit an operation.
    Client(ClientCommand),
    /// Makes the leader change the membership.
    Change(Change),
    /// Makes the leader transfer leadership to this server (thesis §3.10).
    Transfer(NodeId),
    /// Forces a server into a new single-node cluster (etcd's `--force-new-cluster`).
    ForceNewCluster,
}

impl From<ClientCommand> for NodeCommand {
    fn from(command: ClientCommand) -> Self {
        Self::Client(command)
    }
}

impl Canonical for NodeCommand {
    fn canonical(&self, digest: &mut Digest) {
        // A client's command begins with the code of its operation, which is far below 64.
        match self {
            Self::Client(command) => command.canonical(digest),
            Self::Change(change) => digest.variant(64, change),
            Self::Transfer(node) => digest.variant(65, node),
            Self::ForceNewCluster => digest.word(66),
        }
    }
}
