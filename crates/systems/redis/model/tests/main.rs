//! Tests of Redis locks, through the interface that the page uses.

mod console;
mod growth;
mod harness;
mod locking;
mod model_check;
mod picture;
mod recordings;
mod sentinel;
mod sentinel_timers;
mod server;
mod tutorial;
mod verdicts;
