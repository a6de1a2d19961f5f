//! A user's node as people see it: its settings, workloads, invariants and pictures.
//!
//! Synod knows nothing about the user's protocol. All that it shows follows from the JSON of the
//! messages and from what the function `report` returns, so every text here may contain the user's,
//! and is shortened and made printable. Start with `system.rs`.

mod clients;
mod commands;
mod conditions;
mod facts;
mod failure;
mod invariants;
mod maelstrom;
mod messages;
mod milestones;
mod node_view;
mod nodes;
mod notes;
mod observations;
mod panels;
mod presentation;
mod problem;
mod scenarios;
mod sets;
mod settings;
mod system;
mod trace;
mod votes;

pub use clients::WITH_VALUES;
pub use conditions::condition_keys;
pub use failure::{NO_ERRORS, ends_without_verdict, has_no_verdict};
pub use invariants::{
    COMPLETE_REPORT, Progress, ProgressWatch, ReportedKeys, has_answered_nothing, invariant_names,
    liveness_names, recovery_us, required_keys,
};
pub use javascript::Log;
pub use javascript::problem::files as problem_files;
pub use javascript::{
    Json, Location, Message, Node, Note, Report, ServerNote, Value, Values, Verdict, Workload,
    essence, install_engine, list, listing, printable,
};
pub use maelstrom::{has_maelstrom_rules, has_services, initialising_until_us, with_program};
pub use nodes::{
    answered_requests, follows_a_leader, has_decided, is_busy, open_requests, uses_maelstrom,
};
pub use problem::{VALID_PROBLEM, with_problem};
pub use scenarios::{ENTRY, run};
pub use votes::{Vote, VoteWatch};
