//! Raft's sentences, pictures, commands and invariants, for any system that embeds Raft.
//!
//! A system implements [`HasRaft`], and calls these functions from its description for the nodes,
//! messages and notes that are Raft's: `raft_view::status::<Etcd>(world, node)`.

mod admin;
mod assumptions;
mod conditions;
mod depict;
mod facts;
mod fuzzing;
mod has_raft;
mod kinds;
mod log_panel;
mod menu;
mod message_view;
mod messages;
mod monitors;
mod narration;
mod notes;
mod quorum;
mod status;
mod waits;

pub use admin::{Admin, server_named};
pub use assumptions::{ASSUMPTIONS, LOST_DISK, broken_assumption};
pub use conditions::condition;
pub use depict::{entry_cell, entry_text, node_view};
pub use facts::{facts, message_facts};
pub use fuzzing::{
    conflicting_admin_commands, decides, deciding, is_decisive, possible_configurations,
    random_admin_command,
};
pub use has_raft::{HasRaft, disk, has_spare_servers, leader, log_of, server, servers};
pub use kinds::{KINDS, kind, sends};
pub use log_panel::log_panel;
pub use menu::{admin_actions, ignores_timeout};
pub use message_view::message_view;
pub use messages::{entry_data, message_data, message_name};
pub use monitors::{Changes, LEADERSHIP, LOG, OUTPUT, ServerLog, monitors, touched_server};
pub use narration::narrate;
pub use notes::{SENTENCES, mark, note};
pub use quorum::{quorum_panel, quorums};
pub use status::{candidate, epoch, has_uncommitted, status};
pub use waits::wait;
