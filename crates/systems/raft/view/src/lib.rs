//! Raft's event log texts, views, commands and invariants, for any system that embeds Raft.
//!
//! A system implements [`HasRaft`], and calls these functions from its description for the nodes,
//! messages and notes that are Raft's: `raft_view::status::<Etcd>(world, node)`.

mod admin;
mod assumptions;
mod conditions;
mod evidence;
mod facts;
mod fuzzing;
mod has_raft;
mod invariants;
mod key_notes;
mod kinds;
mod log_panel;
mod menu;
mod message_view;
mod messages;
mod milestones;
mod node_view;
mod notes;
mod quorum;
mod rules;
mod status;
mod waits;

pub use admin::{Admin, server_named};
pub use assumptions::{ASSUMPTIONS, LOST_DISK, broken_assumption};
pub use conditions::condition;
pub use evidence::evidence;
pub use facts::{facts, message_facts};
pub use fuzzing::{
    conflicting_admin_commands, is_fault_trigger, is_quorum_in_all, possible_configurations,
    quorum_test, random_admin_command,
};
pub use has_raft::{HasRaft, disk, has_spare_servers, leader, log_of, server, servers};
pub use invariants::{Changes, LEADERSHIP, LOG, OUTPUT, ServerLog, invariants, touched_server};
pub use key_notes::{ENDS_WAIT, KEY_NOTES, key_note_values};
pub use kinds::{KINDS, kind, sends};
pub use log_panel::{discarded, log_panel};
pub use menu::{admin_actions, ignores_timeout};
pub use message_view::message_view;
pub use messages::{entry_data, message_data, message_name};
pub use milestones::milestone;
pub use node_view::{entry_cell, entry_text, node_view};
pub use notes::{SENTENCES, mark, note};
pub use quorum::{effective_quorums, quorum_panel, quorums};
pub use rules::{RULES, rule_values};
pub use status::{candidate, epoch, has_uncommitted, status};
pub use waits::wait;
