//! A user's JavaScript as a [`Process`](protocol::Process), and the clients of its workloads.
//!
//! A JavaScript heap cannot be cloned, compared or hashed. So the value of a [`Server`] is its
//! history of inputs, and each step of a history remembers what the code did in it. Rewinding and
//! looking ahead only follow histories that exist. A new input goes to the context of the engine
//! that has had exactly this history, and if there is none, a fresh one executes the history again.
//!
//! Start with `server.rs`, then `history.rs` and `engine.rs`.
//!
//! Invariant: what a server does depends only on its code, the seed and its inputs: never on what
//! is cached, on comments, or on the numbers of lines. The engine's backstops are the exception.

mod action;
mod client;
mod config;
mod engine;
mod history;
mod hold;
mod json;
pub mod limits;
mod log;
mod maelstrom;
mod message;
mod names;
mod node;
mod note;
mod outline;
pub mod problem;
mod report;
mod server;
mod service;
mod timers;
mod values;
mod workload;

pub use client::{
    Call, Client, ClientConfig, ClientNote, ClientOutput, ClientTimer, Completion, ErrorCode,
    FieldType, InvalidReply, Operation, Outcome, Request,
};
pub use config::{Config, ElectionTimer, NoEngine, Source, server_name};
pub use engine::{install_engine, list};
pub use javascript_wire::tokens::reads_standard_input;
pub use javascript_wire::{Failure, FailureKind, Location, ServerSet, Tone, listing};
pub use json::{Json, printable};
pub use log::Log;
pub use maelstrom::INIT_TIME;
pub use message::{Message, Verdict};
pub use names::kind_name;
pub use node::Node;
pub use note::{Note, RoleChange, ServerNote};
pub use outline::{Outline, essence};
pub use report::Report;
pub use server::{Server, Shown};
pub use service::{Service, ServiceKind, ServiceNote};
pub use timers::{NamedTimer, Timer};
pub use values::{Edit, Record, Value, Values};
pub use workload::Workload;
