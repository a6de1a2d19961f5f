//! Tests of Redis locks, through the interface that the page uses.
//! A correct lock fails only if an assumption has failed for one of its two holders.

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
