//! Notes: the events that nodes report for the event log and traces.

use protocol::{Micros, NodeId, NodeSet};

use crate::config::ServiceId;
use crate::instance::Behaviour;
use crate::listing::{Health, Incarnation};
use crate::message::{Operation, Outcome, Status};
use crate::node::Command;
use crate::server::Renewals;

/// A note of any node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Note {
    /// A registry server's note.
    Server(ServerNote),
    /// An instance's note.
    Instance(InstanceNote),
    /// A caller's note.
    Caller(CallerNote),
    /// A note of the Raft server in an etcd member.
    Raft(raft::Note),
    /// The node received this command.
    Command(Command),
}

/// Why the health of an instance changed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HealthCause {
    /// The TTL expired, or a heartbeat arrived after it had expired.
    Ttl,
    /// The health checks reached a threshold.
    Check,
}

/// Why a server removed an instance.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RemovalReason {
    /// The instance deregistered.
    Deregistered,
    /// The lease expired.
    Expired,
    /// The instance was critical for too long.
    Critical,
    /// An operator evicted the instance.
    Operator,
}

/// Why an attempt failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AttemptError {
    /// The instance did not respond in time.
    Timeout,
    /// The instance responded with this status.
    Status(Status),
}

/// A note of a registry server.
#[expect(missing_docs, reason = "each variant documents its fields")]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ServerNote {
    /// An instance or a later incarnation was added. `via` is the peer that replicated it, if any.
    Registered { instance: NodeId, incarnation: Incarnation, health: Health, via: Option<NodeId> },
    /// The lease of this instance was renewed.
    Renewed(NodeId),
    /// The etcd leader found this instance's lease expired, and proposes to revoke it.
    LeaseExpired(NodeId),
    /// A new etcd leader restarted this many leases, each extended by an election timeout.
    LeasesExtended(u64),
    /// An update from this instance was rejected.
    Rejected(NodeId, Operation, Outcome),
    /// A health check of this instance completed; `None` means that it timed out.
    Checked(NodeId, Option<Status>),
    /// The health of this instance changed.
    HealthChanged(NodeId, Health, HealthCause),
    /// This instance was removed.
    Removed(NodeId, Incarnation, RemovalReason),
    /// Self-preservation kept these instances, whose leases have expired.
    Preserved(NodeSet, Renewals),
    /// The eviction limit kept these instances until a later scan.
    EvictionLimited(NodeSet),
    /// An operator switched self-preservation on or off.
    SelfPreservationSet(bool),
    /// The response cache of this service changed, and now has this index.
    CacheRefreshed(ServiceId, u64),
    /// This caller's blocking query was answered, because the index changed to this value.
    Notified(NodeId, u64),
    /// The server restarted with an empty registry.
    Restarted,
    /// This caller's read was rejected, because the server has not caught up since its restart.
    ReadRejected(NodeId),
    /// The server copied this many instances from this peer.
    Synced(NodeId, u64),
    /// The server serves reads again.
    Ready,
    /// An etcd member exits, because it has lost entries that it acknowledged.
    Exited,
}

/// A note of an instance.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum InstanceNote {
    /// The process started.
    Started(Incarnation),
    /// Startup finished.
    Ready,
    /// The registry accepted the registration.
    Registered,
    /// The registry has no record of the instance, which must register again.
    NotRegistered,
    /// This server timed out or, for an etcd member, failed in another way.
    RegistryTimeout(NodeId),
    /// The instance starts to deregister, and keeps serving for this long.
    Draining(Micros),
    /// The registry accepted the deregistration.
    Deregistered,
    /// The process stopped.
    Stopped,
    /// The instance changed how it responds to requests.
    BehaviourChanged(Behaviour),
}

/// A note of a caller.
#[expect(missing_docs, reason = "each variant documents its fields")]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CallerNote {
    /// A list with `passing` instances arrived. `added` and `removed` are the changes among those.
    ListReceived { from: NodeId, index: u64, added: NodeSet, removed: NodeSet, passing: u64 },
    /// The index of the new list is lower than that of the previous one.
    IndexRegressed { from: u64, to: u64 },
    /// The passing instances in the load balancer's copy of the list changed.
    BalancerRefreshed { added: NodeSet, removed: NodeSet },
    /// This server timed out or rejected the query, so the caller keeps its cached list.
    RegistryUnavailable(NodeId),
    /// A console lookup found these passing instances.
    LookedUp(ServiceId, NodeSet),
    /// A request was sent to an instance, after `retry` failed attempts.
    Sent { to: NodeId, retry: u64 },
    /// A request succeeded at an instance, after `retry` failed attempts.
    Succeeded { at: NodeId, retry: u64 },
    /// An attempt failed. `next` is the instance to retry; without one, the request has failed.
    /// `is_first` marks the first failure at this instance since its last success.
    Failed { at: NodeId, reason: AttemptError, next: Option<NodeId>, is_first: bool },
    /// A request failed for lack of a passing instance. `is_first` marks the first in a row.
    NoInstance { is_first: bool },
    /// This instance was ejected.
    Ejected(NodeId),
    /// The ejection of this instance ended.
    Readmitted(NodeId),
}

impl From<ServerNote> for Note {
    fn from(note: ServerNote) -> Self {
        Self::Server(note)
    }
}

impl From<InstanceNote> for Note {
    fn from(note: InstanceNote) -> Self {
        Self::Instance(note)
    }
}

impl From<CallerNote> for Note {
    fn from(note: CallerNote) -> Self {
        Self::Caller(note)
    }
}
