//! A replicated key-value store on Raft, and the clients that use it.
//!
//! The state machine, its requests and the clients are those of `kv_store`, and are re-exported. A
//! [`Server`] is a Raft server that applies its log to a [`Machine`] and serves clients. A
//! [`Node`] is a server or a client, as the simulator runs it.
//!
//! The [`Driver`] inside a server works with any [`StateMachine`].
//!
//! Invariant: a client gets a reply only after its entry is applied (Raft figure 2); a request that
//! a deposed leader had appended ends as *unknown*, never as *failed*.
//!
//! Reads can bypass the log: see [`ReadMode`].

mod driver;
mod message;
mod node;
mod node_command;
mod note;
mod reads;
mod server;
mod state_machine;

pub use driver::{Driver, Event, Owner, StateMachine};
pub use kv_store::{
    Answer, Applied, Client, ClientCommand, ClientNote, ClientTimer, Command, Machine, Operation,
    Outcome, Phase, ReadMode, Request, Serial, SessionId, ShortString, Workload,
};
pub use message::Message;
pub use node::{Config, Disk, Duplicates, Node, Output, Record, Timer};
pub use node_command::NodeCommand;
pub use note::{Note, ServerNote};
pub use server::Server;
