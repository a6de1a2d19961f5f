//! A key-value state machine and its clients, shared by Raft and Multi-Paxos.
//!
//! A [`Machine`] applies [`Operation`]s. A [`Client`] sends one [`Request`] at a time, follows
//! redirects and retries. The servers are part of each protocol, such as `kv_server` for Raft.
//!
//! A client node runs a [`Client`] through [`Forward`].
//!
//! Without a session, a client retries only reads and rejected requests, because a write could be
//! applied twice. With a session (Raft thesis §6.3) it retries everything, and the machine
//! deduplicates.

mod client;
mod client_io;
mod forward;
mod machine;
mod message;
mod note;
mod request;
mod snapshot;
mod text;
mod workload;

pub use client::{Client, Phase};
pub use client_io::{ClientCommand, ClientOutput, ClientTimer};
pub use forward::{Forward, NoRecord};
pub use machine::{Answer, Applied, Machine, Operation, SessionId};
pub use message::{Message, Outcome, ReadMode};
pub use note::ClientNote;
pub use request::{Command, Request, Serial};
pub use snapshot::Sessions;
pub use workload::{Workload, generated_operation};

/// A key or a value.
pub type ShortString = protocol::ShortString<15>;
