//! Practical Byzantine Fault Tolerance: replicas that execute the same requests in the same order,
//! though some of them lie. After Castro and Liskov, OSDI 1999. Sections without another source are
//! of that paper.
//!
//! A [`Replica`] is honest, and its files follow the paper: `ordering` (4.2), `execution` (4.2),
//! `checkpoint` (4.3), `view_change` and `new_view` (4.4). A [`Adversary`] stands between it and the
//! network, and changes what it tells. A [`Client`] accepts an answer that f + 1 replicas give.
//!
//! Invariant: a node signs only as itself, also if it lies.
//!
//! Invariant: nobody hears of a vote before it is on the disk of its replica, which counts its own
//! votes only then.
//!
//! Beyond the paper, a replica may restart, because its votes and proofs are on its disk ([`Disk`]). A replica
//! without progress asks the others for messages that it has lost (`recovery`). The primary watches
//! its requests like a backup (`timers`).
//!
//! One rule at a time can be switched off: see [`Flaw`].
//!
//! Left out: tentative execution, read-only requests, digests instead of replies (5.1), message
//! authentication codes instead of signatures (5.2), batches of requests.

mod adversary;
mod authentication;
mod behaviour;
mod canonical;
mod checkpoint;
mod client;
mod config;
mod encode;
mod equivocation;
mod execution;
mod flaw;
mod message;
mod new_view;
mod node;
mod note;
mod numbers;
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
pub use client::Client;
pub use config::Config;
pub use encode::{Encode, Words};
pub use flaw::Flaw;
pub use message::{
    Checkpoint, Commit, Entry, Message, PrePrepare, Prepare, Proposal, Proposed, Reply, Request,
    Status,
};
pub use new_view::{NewView, ViewChange};
pub use node::{Command, Disk, Node, Output, Record, Timer};
pub use note::{Note, Refusal, ViewChangeReason};
pub use numbers::{Number, RequestId, Timestamp, View};
pub use proof::{Certificate, Stable};
pub use replica::Replica;
pub use service::Service;
pub use slot::{Phase, Progress};
pub use state::{LastAnswer, State};
pub use timers::Watch;
