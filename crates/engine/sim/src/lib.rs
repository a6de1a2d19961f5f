//! The simulator: a world of processes, their network, disks and clocks, the faults that can happen
//! to them, and the history of a run.
//!
//! Left out: disk corruption.

mod active_faults;
mod apply;
mod apply_fault;
mod check;
mod clocks;
mod cpu_queue;
pub mod delay;
mod due;
pub mod duration;
mod effect_handler;
mod engine;
mod fault;
pub mod fault_words;
mod fingerprint;
mod history;
mod hooks;
mod host;
mod hosts;
mod lookahead;
mod packet;
mod random;
mod reads;
mod sample;
mod shared_queue;
mod step_error;
mod stream;
mod system;
mod wire;
mod world;

pub use active_faults::ActiveFaults;
pub use clocks::Clocks;
pub use engine::{Engine, Network, Setup};
pub use fault::{Bridge, Fault, KindLoss, Place, Rhythm};
pub use fingerprint::FixedHasher;
pub use history::{Checkpoints, StepKind, Steps, Trace};
pub use host::{ArmedTimer, Host, Machine, PendingWrite, Syncing};
pub use packet::{Packet, PacketId, PacketState};
pub use reads::Reads;
pub use sample::LinkSample;
pub use shared_queue::SharedQueue;
pub use step_error::StepError;
pub use system::{
    Choice, CommandOf, DiskOf, Event, Link, Loss, MessageOf, NoteOf, OutputOf, Step, System,
    TimerOf, touched,
};
pub use world::World;
