//! The Raft consensus algorithm, after "In Search of an Understandable Consensus Algorithm
//! (Extended Version)", Ongaro and Ousterhout 2014 (here "Raft"). Some parts are from Ongaro's
//! dissertation (here "thesis"): the leader writes to its own disk while it sends (10.2.1), servers
//! redirect clients (6.2), and, as options, pre-vote (9.6) and the two rules of check-quorum (4.2.3, 6.2). Flow control is
//! etcd's.
//!
//! [`Raft`] is the process. Three parts are separate: [`Tally`] counts the votes of a candidate,
//! [`Progress`] is the leader's view of a follower, and [`log`] holds the rules about logs.
//!
//! Invariant: a server tells others of a vote, or acknowledges an entry, only when it is on its
//! disk. A candidate counts its own vote, and a leader its own entry, only then.
//!
//! One rule at a time can be switched off: see [`Bug`].
//!
//! Snapshots compact the log (7). Membership changes one server at a time (thesis 4.1) or through a
//! joint configuration (6); [`Effective`] says when a change takes effect. A leader transfers its
//! leadership on request (thesis 3.10). Reads need no log entry: a leader proves that
//! it still leads by a round of messages or by a lease (thesis 6.4).
//!
//! If a majority is permanently lost, an operator can make one server a cluster of its own
//! ([`Raft::force_new_cluster`]).
//!
//! Left out: snapshots in several chunks, and witnesses, which vote and keep no data.

mod bug;
mod canonical;
mod config;
mod configuration;
mod election;
pub mod log;
mod membership;
mod message;
mod note;
mod numbers;
mod pre_vote;
mod progress;
mod reads;
mod reconfigure;
mod recovery;
mod replication;
mod server;
mod snapshot;
mod state;
mod tally;
mod ticks;
mod transfer;

pub use bug::Bug;
pub use config::Config;
pub use configuration::{BadChange, Change, Configuration, Counting};
pub use election::Abstention;
pub use membership::{Effective, Membership};
pub use message::{
    Append, AppendReply, AppendResult, Confirm, InstallSnapshot, Message, ReadIndexReply,
    ReadIndexRequest, RequestVote, TimeoutNow, VoteReply,
};
pub use note::{AppendRefusal, CampaignReason, IgnoreReason, Note, VoteRefusal};
pub use numbers::{Index, Position, Term};
pub use progress::{Flow, Progress};
pub use reads::{ReadId, Reads};
pub use reconfigure::ChangeRefusal;
pub use server::{Disk, Entry, NotLeader, Output, Raft, Record, Role, Timer};
pub use snapshot::Snapshot;
pub use state::{Encoded, State};
pub use tally::{Tally, Vote, VoteResult};
pub use transfer::{Transfer, TransferRefusal};
