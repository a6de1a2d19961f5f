//! Service discovery: instances register and send heartbeats, and callers look them up.
//!
//! See [`Instance`] for the life cycle of a service process, [`Server`] for leases, health checks
//! and replication, [`Member`] for the registry on etcd, and [`Caller`] for caching and load
//! balancing. [`Config::failure_window`] bounds how long callers keep using a dead instance.
//!
//! `docs/systems/registry.md` lists what is not modelled.

mod bound;
mod caller;
mod canonical;
mod config;
mod consistent;
mod deadlines;
mod http;
mod instance;
mod listing;
mod message;
mod node;
mod note;
mod server;

pub use caller::{Attempt, CachedList, Caller, LookupState};
pub use config::{Backend, Balancing, Bug, Config, Discovery, Ejection, HealthChecks, ServiceId};
pub use consistent::{Member, etcd_config};
pub use instance::{Behaviour, Instance, InstancePhase};
pub use listing::{Endpoint, Health, Incarnation, Listing, Registration, Row};
pub use message::{Message, Operation, Outcome, Status};
pub use node::{Command, Disk, Node, Output, Record, Timer};
pub use note::{
    AttemptError, CallerNote, HealthCause, InstanceNote, Note, RemovalReason, ServerNote,
};
pub use server::{Renewals, Server};
