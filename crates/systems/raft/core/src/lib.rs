//! The Raft consensus algorithm, as a pure state machine.
//!
//! Raft keeps the same log of operations on every server of a cluster. If each server applies that
//! log in order to a deterministic state machine, all compute the same state. The cluster stays
//! available while a majority can communicate, and stays consistent under any crashes, partitions,
//! and lost, delayed or duplicated messages.
//!
//! Section numbers refer to Ongaro and Ousterhout, "In Search of an Understandable Consensus
//! Algorithm (Extended Version)", 2014. "Thesis" is Ongaro's dissertation of the same year.
//!
//! # Roles and terms
//!
//! A server is a follower, a candidate or the leader ([`Role`]). Time is divided into numbered
//! [`Term`]s, each with at most one leader. Every message carries a term: a server that sees a
//! higher one adopts it and becomes a follower, and a request with a lower one is rejected (§5.1).
//!
//! # Elections
//!
//! A follower that has no contact with a leader for a random election timeout starts the next term
//! and sends [`RequestVote`]. Each server has one vote per term, so only one candidate can win a
//! majority. After a split vote, the random timeouts let one candidate go first (§5.2). A server
//! votes only for a log that is at least as up to date as its own, so the winner has every
//! committed entry (§5.4.1).
//!
//! Two options in [`Config`] protect a healthy leader from a server that was partitioned: pre-vote
//! (thesis §9.6) and leader stickiness (thesis §4.2.3). A third makes a leader step down when it
//! loses its quorum (thesis §6.2).
//!
//! # Replication
//!
//! The leader appends each proposal to its log and sends it in [`Append`] (`AppendEntries`), with
//! the index and term of the preceding entry. A follower accepts it only if it has that entry, so
//! two logs that share an entry are identical up to it. After a rejection, the leader retries from
//! an earlier index until the logs match, and the follower overwrites its conflicting entries
//! (§5.3). The leader tracks each follower in a [`Progress`], with etcd's flow control.
//!
//! # Commitment
//!
//! An entry of the leader's current term is committed once a majority has it on disk, and so are
//! all entries before it. An entry of an earlier term is never committed by counting replicas,
//! because another leader could still overwrite it (§5.4.2, figure 8). A new leader therefore
//! appends a no-op. Followers learn the commit index from the next `AppendEntries`.
//!
//! # Snapshots
//!
//! The caller saves its state machine with [`Raft::save_snapshot`], which compacts the log. A
//! follower that needs compacted entries receives [`InstallSnapshot`] instead (§7).
//!
//! # Membership
//!
//! A [`Configuration`] of voters and learners is a log entry too. [`Raft::change`] either adds or
//! removes one server, so that old and new majorities overlap (thesis §4.1), or passes through a
//! joint configuration that needs both majorities (§6). [`Raft::transfer`] hands leadership to
//! another voter (thesis §3.10). [`Raft::force_new_cluster`] recovers from a lost majority, at the
//! risk of losing committed entries.
//!
//! # Reads
//!
//! A leader may have been replaced without knowing it, so its state may be stale. With
//! [`Raft::read_index`] it notes its commit index and confirms its leadership with a quorum; the
//! read is served once that index is applied (thesis §6.4). [`Raft::has_lease`] saves the round
//! trip, by assuming bounded clock drift (thesis §6.4.1).
//!
//! # Inputs and effects
//!
//! [`Raft`] is a [`protocol::Process`]: it has no threads, sockets, clock or random numbers. Each
//! step takes one [`protocol::Input`] (a message, a timer, a proposal or a completed fsync) and
//! emits effects: sends, disk writes, timers, [`Output`]s for the caller, and [`Note`]s for the
//! event log. A send can wait for a write, so a vote or an acknowledgement leaves only when it is
//! durable. The leader sends entries in parallel with its own write, and counts its copy only
//! after the fsync (thesis §10.2.1).
//!
//! This single-server cluster elects itself and commits one operation:
//!
//! ```
//! use protocol::{Effect, EffectList, Effects, Input, Micros, NodeId, Now, Process, WriteId};
//! use synod_raft::{Config, Disk, Index, Output, Raft, Timer};
//!
//! let config = Config::paper(vec![NodeId(0)]);
//! let mut raft = Raft::<u64>::boot(config.into(), NodeId(0), &Disk::default());
//! let now = Now { monotonic: Micros(0), wall: Micros(0) };
//! let mut out = EffectList::after(WriteId(0));
//!
//! // The candidate's own vote counts once it is on disk.
//! raft.step(now, Input::Start, &mut out);
//! raft.step(now, Input::Timer(Timer::Election), &mut out);
//! assert_eq!(raft.leader(), None);
//! raft.step(now, Input::Synced(out.last_write()), &mut out);
//! assert_eq!(raft.leader(), Some(NodeId(0)));
//!
//! // Entry 1 is the leader's no-op. Both entries are committed by the next fsync.
//! raft.step(now, Input::Command(42), &mut out);
//! assert_eq!(raft.commit(), Index(0));
//! raft.step(now, Input::Synced(out.last_write()), &mut out);
//! let committed = out.list.iter().filter_map(|effect| match effect {
//!     Effect::Output(Output::Committed { entry, .. }) => Some(entry.op),
//!     _ => None,
//! });
//! assert!(committed.eq([None, Some(42)]));
//! ```
//!
//! # Files
//!
//! | file | source |
//! | --- | --- |
//! | `server.rs`, `message.rs` | figure 2: state and RPCs |
//! | `election.rs`, `tally.rs`, `pre_vote.rs` | §5.1, §5.2, §5.4.1; thesis §9.6 |
//! | `replication.rs`, `log.rs`, `progress.rs` | §5.3, §5.4.2 |
//! | `configuration.rs`, `membership.rs`, `reconfigure.rs` | §6; thesis §4 |
//! | `snapshot.rs`, `state.rs` | §7, figure 13 |
//! | `reads.rs`, `transfer.rs` | thesis §6.4; thesis §3.10 |
//! | `ticks.rs`, `recovery.rs` | etcd's ticks and `--force-new-cluster` |
//! | `bug.rs` | [`Bug`]: rules that can be disabled, to show why they are needed |
//!
//! Chunked snapshots and witnesses are not implemented.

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
pub use configuration::{Change, ChangeError, Configuration, QuorumRule};
pub use election::NoCampaignReason;
pub use membership::{Activation, Membership};
pub use message::{
    Append, AppendReply, AppendResult, Confirm, InstallSnapshot, Message, ReadIndexReply,
    ReadIndexRequest, RequestVote, TimeoutNow, VoteReply,
};
pub use note::{AppendRefusal, CampaignReason, IgnoreReason, Note, VoteRefusal};
pub use numbers::{Index, Position, Term};
pub use progress::{Flow, Progress};
pub use reads::{ReadId, Reads};
pub use reconfigure::ChangeRefusal;
pub use server::{Disk, Entry, NotLeader, Output, Payload, Raft, Record, Role, Timer};
pub use snapshot::Snapshot;
pub use state::{Encoded, State};
pub use tally::{Tally, Vote, VoteResult};
pub use transfer::{Transfer, TransferRefusal};
