//! Basic Paxos, which chooses one value, after "Paxos Made Simple", Lamport 2001. Section numbers
//! refer to that paper; "PMMC" is "Paxos Made Moderately Complex", van Renesse 2011.
//!
//! The three roles are three types, each in a file of its own: [`Proposer`], [`Acceptor`] and
//! [`Learner`]. A [`Server`] plays any of them and routes their messages. A [`Client`] proposes a
//! value through a proposer and waits until it learns which one is chosen.
//!
//! Invariant: no message reveals a ballot, a promise or an acceptance before it is durable on its
//! server. That holds for the other roles of the same server too.
//!
//! Invariant: a proposer uses no ballot twice, also after a restart.
//!
//! One bug at a time can be injected: see [`Bug`].
//!
//! Not implemented: a sequence of values (§3), an elected distinguished proposer (§2.4).

mod acceptor;
mod ballot;
mod bug;
mod canonical;
mod client;
mod config;
mod learner;
mod message;
mod node;
mod note;
mod proposer;
mod quorums;
mod server;
mod value;

pub use acceptor::Acceptor;
pub use ballot::{Ballot, Proposal};
pub use bug::Bug;
pub use client::Client;
pub use config::{Config, Learning};
pub use learner::Learner;
pub use message::Message;
pub use node::{Command, Disk, Node, Output, Record, Timer};
pub use note::{BallotReason, IgnoreReason, Note, ValueSource};
pub use proposer::{Phase, Proposer, outranks};
pub use quorums::Quorums;
pub use server::Server;
pub use value::Value;
