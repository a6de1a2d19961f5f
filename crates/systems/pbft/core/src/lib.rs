//! Practical Byzantine Fault Tolerance: replicas that execute the same requests in the same order,
//! although up to f of them are Byzantine. Section numbers refer to Castro and Liskov, OSDI 1999.
//!
//! A [`Replica`] follows the protocol, and its files follow the paper: `ordering` (§4.2),
//! `execution` (§4.2), `checkpoint` (§4.3), `view_change` and `new_view` (§4.4). An [`Adversary`]
//! sits between it and the network, and alters its messages while it is Byzantine. A [`Client`]
//! accepts a result once f + 1 replicas have sent it.
//!
//! Invariant: a node signs only as itself, even if it is Byzantine.
//!
//! Invariant: a vote is on disk before it is sent, and before its own replica counts it.
//!
//! Beyond the paper: a replica may restart, because its votes and certificates are on its [`Disk`]. A
//! stalled replica requests retransmission (`recovery`). The primary runs a view-change timer like a
//! backup (`timers`).
//!
//! One bug at a time can be injected: see [`Bug`].
//!
//! Not simulated: tentative execution, read-only requests, digest replies (§5.1), message
//! authentication codes instead of signatures (§5.2), and batching.

mod adversary;
mod authentication;
mod behaviour;
mod bug;
mod canonical;
mod checkpoint;
mod client;
mod config;
mod encode;
mod equivocation;
mod execution;
mod ids;
mod message;
mod new_view;
mod node;
mod note;
mod ordering;
mod proof;
mod recovery;
mod replica;
mod service;
mod slot;
mod state;
mod timers;
mod twins;
mod view_change;

pub use adversary::{Adversary, Deviation};
pub use authentication::{Digest, Signed};
pub use behaviour::Behaviour;
pub use bug::Bug;
pub use client::Client;
pub use config::Config;
pub use encode::{Encode, Encoder};
pub use ids::{RequestId, SeqNo, Timestamp, View};
pub use message::{
    Checkpoint, Commit, Entry, Message, PrePrepare, Prepare, Proposal, Reply, Request,
    SignedProposal, Status,
};
pub use new_view::{NewView, ViewChange};
pub use node::{Command, Disk, Node, Output, Record, Timer};
pub use note::{Note, Rejection, ViewChangeReason};
pub use proof::{Certificate, StableCheckpoint};
pub use replica::Replica;
pub use service::Service;
pub use slot::{Phase, SlotStatus};
pub use state::{LastReply, State};
pub use timers::Awaited;
