//! Multi-Paxos: a sequence of slots, each an instance of Basic Paxos, for the key-value store and
//! the clients of [`kv_store`], after "Paxos Made Simple", Lamport 2001, §3. Section numbers
//! refer to that paper; "PMMC" is "Paxos Made Moderately Complex", van Renesse 2011.
//!
//! A [`Server`] is an [`Acceptor`], a [`Replica`] that executes what is chosen, and at times the
//! leader: see [`Role`]. One prepare request covers all slots. A new leader proposes again what
//! acceptors report, and fills gaps with no-ops. From then on it needs phase 2 only, for a window
//! of slots at a time.
//!
//! Invariant: no message reveals a ballot, a promise or an acceptance before it is durable on its
//! server. That holds for the other roles of the same server too.
//!
//! Invariant: slots are executed in order, and each request only once, however many slots hold it.
//!
//! One bug at a time can be injected: see [`Bug`].
//!
//! Quorum reads are not implemented: without a lease, a read takes a slot.

mod acceptor;
mod bug;
mod canonical;
mod config;
mod election;
mod learning;
mod lease;
mod loopback;
mod message;
mod node;
mod note;
mod promises;
mod proposing;
mod replica;
mod role;
mod server;
mod serving;
mod slot;
mod slots;
mod state;

pub use acceptor::Acceptor;
pub use bug::Bug;
pub use config::{Config, LeaseConfig};
pub use lease::{Grant, Lease};
pub use message::{Message, Promise};
pub use node::{Command, Disk, Node, Output, Record, Timer};
pub use note::{BallotReason, LostRequest, Note, ValueSource};
pub use promises::Promises;
pub use replica::Replica;
pub use role::{InFlight, Leadership, Role};
pub use server::Server;
pub use slot::{Proposal, Slot, Value};
pub use slots::Slots;
pub use state::State;
