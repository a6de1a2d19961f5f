//! Distributed locks on Redis: one server, a master with replicas and Sentinel, or Redlock.
//!
//! Read [`Client`] for the lock algorithm, [`Keyspace`] for the commands, [`Server`] for expiry,
//! persistence and replication, and [`Sentinel`] for failover. All links are streams, like TCP.
//!
//! Invariant: no node has more than a fixed number of unanswered messages on one link, so a paused
//! peer does not make a run grow. `docs/systems/redis.md` lists what the model leaves out.

mod bytes;
mod canonical;
mod client;
mod command;
mod config;
mod keyspace;
mod message;
mod node;
mod note;
mod pending;
mod reply;
mod sentinel;
mod server;

pub use bytes::{Bytes, join_line, split_line};
pub use client::{Action, Attempt, Client, EndReason, Exchange, Output, Phase};
pub use command::{Command, Script};
pub use config::{
    Bug, Config, Deployment, FENCE_KEY, LOCK_KEY, Persistence, SENTINEL_PORT, SERVER_PORT,
};
pub use keyspace::{Change, Entry, Keyspace};
pub use message::{CommandId, Info, Message, Purpose};
pub use node::{Disk, Node, Record, Timer};
pub use note::{ClientNote, Note, SentinelNote, ServerNote};
pub use reply::Reply;
pub use sentinel::{Failover, Sentinel, SentinelConfig};
pub use server::{Dataset, History, Server, Upstream};
