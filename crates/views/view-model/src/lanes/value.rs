//! The topics of lanes, and the values that they take.

use std::mem::discriminant;
use std::rc::Rc;

use protocol::{NodeId, NodeSet};
use sim::Sentence;

/// What a lane is about. It identifies the lane, also in another version of the run.
///
/// The order is that of importance: a run with an election among clients is about its holder, and
/// not about the leader of the servers.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Topic {
    /// A lane that the run's problem defines, by its position and its title.
    Custom(u8, Rc<str>),
    /// Which client acts as the holder of a lock, or as the winner of an election.
    Holder(Resource),
    /// Whether this caller's list of instances is right.
    List(NodeId),
    /// The value that a quorum has accepted.
    Chosen,
    /// The established leader of the servers.
    Leader,
    /// Whether the requests of this client succeed, or those of all clients together.
    Requests(Option<NodeId>),
    /// Which clients wait for a lock or in an election.
    Queue(Resource),
    /// Which clients the servers consider alive.
    Sessions(SessionKind),
    /// The servers that still act as leader after another has been established.
    StaleLeaders,
    /// The masters that accept writes, where there is no failover.
    Masters,
    /// The servers that have learned the chosen value.
    Learned,
}

/// What clients compete for.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Resource {
    /// A lock or an election.
    pub kind: ResourceKind,
    /// Its path or key.
    pub name: Rc<str>,
}

/// The kinds of resources.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ResourceKind {
    /// The holder leads.
    Election,
    /// The holder works, and releases it.
    Lock,
}

/// What expires on the servers when a client falls silent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum SessionKind {
    /// A session, with its ephemeral nodes.
    Session,
    /// A lease, with its keys.
    Lease,
    /// The key of a lock, with its TTL.
    Key,
}

/// The value of a lane in one interval.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LaneValue {
    /// Nothing is asked of the service: nobody wants the lock, or no request is made.
    Idle,
    /// What the users need is missing: a leader, a holder, a chosen value or a list.
    Nobody,
    /// This server leads, and commits what it proposes.
    Leader {
        /// The server.
        node: NodeId,
        /// The rank of its term, ballot or view.
        epoch: u64,
    },
    /// This server has a quorum behind it, but has committed nothing for too long.
    Stuck {
        /// The server.
        node: NodeId,
        /// The rank of its term, ballot or view.
        epoch: u64,
    },
    /// This client alone acts as the holder.
    Holder(NodeId),
    /// These clients all act as the holder, although only one may.
    Conflict(NodeSet),
    /// The readers of a shared lock, the stale leaders, the masters, or those that have learned.
    Nodes(NodeSet),
    /// The clients that wait, in the order of their names.
    Queue(Rc<[Waiter]>),
    /// The sessions, leases or keys of the clients.
    Sessions {
        /// The clients that have one.
        open: NodeSet,
        /// The clients of which one has expired, and that have not opened another since.
        expired: NodeSet,
        /// The znodes or keys that the latest expiry has deleted.
        deleted: Rc<[String]>,
    },
    /// The chosen values, each with the ballot that chose it. More than one violates the protocol.
    Chosen(Rc<[Proposal]>),
    /// A caller has a list. It is right if both sets are empty.
    List {
        /// The instances that it uses, although they cannot serve it.
        dead: NodeSet,
        /// The instances that it lacks, although they could.
        missing: NodeSet,
    },
    /// Requests succeed.
    Served,
    /// Some requests fail, or some clients wait while others are served.
    Failing,
    /// Clients try, and none has succeeded for much longer than a request takes.
    Stalled,
    /// What a problem says of its lane, as a clause in the present tense, and how good that is.
    Custom(Sentence, Health),
}

/// A value in a ballot of Paxos.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Proposal {
    /// The value.
    pub value: String,
    /// The label of the ballot.
    pub ballot: String,
}

/// A client that waits for a resource.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Waiter {
    /// The client.
    pub node: NodeId,
    /// The znode or key whose deletion it waits for, by its name in the picture.
    pub watches: Option<String>,
}

/// How good a value is for the users, from best to worst.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Health {
    /// Nothing is asked of the service.
    Idle,
    /// It does its job.
    Normal,
    /// It works, but something is wrong that may hurt.
    Degraded,
    /// It does not do its job.
    Outage,
    /// It does what must never happen.
    Unsafe,
}

impl Topic {
    /// Whether both differ at most in their resource or client.
    pub fn is_like(&self, other: &Self) -> bool {
        if matches!(self, Self::Custom(..)) {
            return self == other;
        }
        let is_total = |topic: &Self| *topic == Self::Requests(None);
        discriminant(self) == discriminant(other) && is_total(self) == is_total(other)
    }

    /// How good a value of this topic is.
    pub fn health(&self, value: &LaneValue) -> Health {
        match value {
            LaneValue::Idle => Health::Idle,
            LaneValue::Custom(_, health) => *health,
            LaneValue::Nobody | LaneValue::Stuck { .. } | LaneValue::Stalled => Health::Outage,
            LaneValue::List { dead, .. } if !dead.is_empty() => Health::Outage,
            LaneValue::List { missing, .. } if !missing.is_empty() => Health::Degraded,
            LaneValue::Failing => Health::Degraded,
            LaneValue::Nodes(_) if *self == Self::StaleLeaders => Health::Degraded,
            LaneValue::Conflict(_) => Health::Unsafe,
            LaneValue::Chosen(values) if 1 < values.len() => Health::Unsafe,
            LaneValue::Leader { .. }
            | LaneValue::Holder(_)
            | LaneValue::Nodes(_)
            | LaneValue::Queue(_)
            | LaneValue::Sessions { .. }
            | LaneValue::Chosen(_)
            | LaneValue::List { .. }
            | LaneValue::Served => Health::Normal,
        }
    }
}

impl SessionKind {
    /// `session`, `lease` or `key`.
    pub const fn noun(self) -> &'static str {
        match self {
            Self::Session => "session",
            Self::Lease => "lease",
            Self::Key => "key",
        }
    }
}

impl LaneValue {
    /// [`Self::Nodes`], or [`Self::Idle`] if there are none.
    pub const fn of_nodes(nodes: NodeSet) -> Self {
        if nodes.is_empty() { Self::Idle } else { Self::Nodes(nodes) }
    }

    /// The nodes that lead, hold, wait or have a session.
    pub fn nodes(&self) -> NodeSet {
        match self {
            Self::Leader { node, .. } | Self::Stuck { node, .. } | Self::Holder(node) => {
                [*node].into_iter().collect()
            }
            Self::Conflict(nodes) | Self::Nodes(nodes) | Self::Sessions { open: nodes, .. } => {
                *nodes
            }
            Self::Queue(waiters) => waiters.iter().map(|waiter| waiter.node).collect(),
            Self::Custom(clause, _) => clause.nodes(),
            Self::Idle
            | Self::Nobody
            | Self::Chosen(_)
            | Self::List { .. }
            | Self::Served
            | Self::Failing
            | Self::Stalled => NodeSet::default(),
        }
    }

    /// The clients whose session has expired. Empty unless this is [`Self::Sessions`].
    pub fn expired(&self) -> NodeSet {
        if let Self::Sessions { expired, .. } = self { *expired } else { NodeSet::default() }
    }

    /// The clients that wait. Empty unless this is [`Self::Queue`].
    pub fn waiters(&self) -> &[Waiter] {
        if let Self::Queue(waiters) = self { waiters } else { &[] }
    }

    /// The chosen values. Empty unless this is [`Self::Chosen`].
    pub fn chosen(&self) -> Vec<&str> {
        let Self::Chosen(proposals) = self else { return Vec::new() };
        proposals.iter().map(|proposal| proposal.value.as_str()).collect()
    }

    /// Whether users could not tell the two apart. They do not see the epoch of a leader, the ballot
    /// of a value, or what an earlier expiry has deleted.
    pub fn is_like(&self, other: &Self) -> bool {
        if let Self::Leader { .. } | Self::Stuck { .. } | Self::Sessions { .. } | Self::Chosen(_) =
            self
        {
            discriminant(self) == discriminant(other)
                && self.nodes() == other.nodes()
                && self.expired() == other.expired()
                && self.chosen() == other.chosen()
        } else {
            self == other
        }
    }
}
