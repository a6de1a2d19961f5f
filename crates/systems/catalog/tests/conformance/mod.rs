//! The contracts that every system in the catalog must satisfy, in every deployment, for every node
//! group and kind of fault. Registering a system is enough to have it checked.
//!
//! Each file has one contract, a negative control that violates it, and regression tests.
//! `SYNOD_SYSTEM=raft` restricts the contracts to one system.

mod actions;
mod captions;
mod console_output;
mod diagrams;
mod excuses;
mod explanations;
mod faults;
mod fuzz;
mod fuzz_replay;
mod growth;
mod invalid_commands;
mod lanes;
mod metrics;
mod outages;
mod paste;
mod progress;
mod rules;
mod rules_panel;
mod scripts;
mod stalls;
mod verdicts;
mod waits;
mod warnings;
