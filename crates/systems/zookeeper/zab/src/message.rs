//! The messages between servers: votes, and packets between a leader and its learners. The names
//! are those of the packet types in `Leader.java`.

use std::hash::Hash;
use std::rc::Rc;

use crate::ids::{Connection, Epoch, Round, Zxid};
use crate::store::{Entry, SnapImage};
use crate::vote::{ServerState, Vote};

/// A message between servers.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message<T: Clone + Eq + Hash, S> {
    /// A vote (`FastLeaderElection.Notification`).
    Notification(Notification),
    /// A packet from a learner.
    ToLeader {
        /// The learner's connection.
        connection: Connection,
        /// The packet.
        packet: FromLearner,
    },
    /// A packet from a leader.
    ToLearner {
        /// The learner's connection.
        connection: Connection,
        /// The packet.
        packet: FromLeader<T, S>,
    },
}

/// The vote and the state of a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Notification {
    /// Its vote; an observer that knows of no candidate has none.
    pub vote: Option<Vote>,
    /// The election round that the vote is from.
    pub round: Round,
    /// The state of the sender.
    pub server_state: ServerState,
}

/// A packet from a learner to a leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum FromLearner {
    /// FOLLOWERINFO or OBSERVERINFO (Zab: CEPOCH): it asks to follow, and reports the epoch that it
    /// accepted last.
    Info {
        /// Its accepted epoch.
        accepted: Epoch,
    },
    /// ACKEPOCH: it accepted the leader's epoch.
    AckEpoch {
        /// Its current epoch. None if it had accepted this epoch before: then the packet does not
        /// count for the quorum.
        current: Option<Epoch>,
        /// The last transaction in its log.
        last: Zxid,
    },
    /// ACK: everything up to `zxid` is on its disk. The beginning of an epoch answers NEWLEADER.
    Ack {
        /// The last zxid on its disk.
        zxid: Zxid,
    },
    /// The answer to PING.
    Pong,
    /// It closes the connection.
    Close,
}

/// A packet from a leader to a learner.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum FromLeader<T: Clone + Eq + Hash, S> {
    /// LEADERINFO (Zab: NEWEPOCH).
    Info {
        /// The new epoch, above every epoch that the servers of a quorum had accepted.
        epoch: Epoch,
    },
    /// DIFF: the learner keeps its log, and gets the transactions that it lacks.
    Diff {
        /// The leader's last committed transaction.
        committed: Zxid,
    },
    /// TRUNC: the learner drops its transactions after `to`.
    Trunc {
        /// The last transaction that it keeps.
        to: Zxid,
    },
    /// SNAP: the leader's state, which replaces the learner's.
    Snap(Rc<SnapImage<T, S>>),
    /// PROPOSAL.
    Proposal(Entry<T>),
    /// COMMIT.
    Commit {
        /// The committed transaction. Each is sent once, in order.
        zxid: Zxid,
    },
    /// INFORM: a committed proposal, for observers.
    Inform(Entry<T>),
    /// NEWLEADER: the end of synchronisation. The learner acknowledges it from its disk.
    NewLeader {
        /// The leader's epoch.
        epoch: Epoch,
    },
    /// UPTODATE: a quorum has acknowledged the leader, so the learner may serve.
    UpToDate,
    /// PING.
    Ping,
    /// It closes the connection, or refuses it.
    Close,
}

impl<T: Clone + Eq + Hash, S> Message<T, S> {
    /// Its kind: the name of the packet in `Leader.java`, in lower case.
    pub const fn kind(&self) -> &'static str {
        match self {
            Self::Notification(_) => "notification",
            Self::ToLeader { packet, .. } => packet.kind(),
            Self::ToLearner { packet, .. } => packet.kind(),
        }
    }
}

impl FromLearner {
    const fn kind(self) -> &'static str {
        match self {
            Self::Info { .. } => "followerinfo",
            Self::AckEpoch { .. } => "ackepoch",
            Self::Ack { .. } => "ack",
            Self::Pong => "pong",
            Self::Close => "close",
        }
    }
}

impl<T: Clone + Eq + Hash, S> FromLeader<T, S> {
    const fn kind(&self) -> &'static str {
        match self {
            Self::Info { .. } => "leaderinfo",
            Self::Diff { .. } => "diff",
            Self::Trunc { .. } => "trunc",
            Self::Snap(_) => "snap",
            Self::Proposal(_) => "proposal",
            Self::Commit { .. } => "commit",
            Self::Inform(_) => "inform",
            Self::NewLeader { .. } => "newleader",
            Self::UpToDate => "uptodate",
            Self::Ping => "ping",
            Self::Close => "close",
        }
    }
}
