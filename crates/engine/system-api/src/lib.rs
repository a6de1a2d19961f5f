//! The kit for systems: what would otherwise be repeated in each of them.
//!
//! A system implements [`Protocol`], [`Description`] and [`Presentation`], and any of the optional
//! parts [`LeaderElection`], [`ReplicatedLog`], [`CommandLine`], [`Fuzzing`] and [`ModelChecking`].
//! A new hook takes two edits: declare it in its trait, and call it.
//!
//! A description is mostly tables and plain values ([`Spec`]). Each fact is
//! said once: a setting is a row ([`SettingSpec`]), a note has a sentence in a text file
//! ([`Sentences`]), a message is a value ([`MessageText`]), an invariant is a property with a function
//! ([`Invariant`]).
//!
//! [`Cluster`] makes from it all that the simulator, the verifier and the page ask for. It is one
//! type for all described systems: their nodes, messages and notes are trait objects ([`Value`]), and
//! [`SystemRef`] says whose they are.
//!
//! Invariant: only `adapter.rs`, `value.rs` and `invariants.rs` are generic over a system, because
//! each system adds a copy of such code to the page.

mod adapter;
mod any_state;
mod cluster;
mod command_line;
pub mod config_file;
mod data;
mod description;
mod diagnosis;
mod drift;
mod entry;
mod fuzzing;
mod invariants;
pub mod json_lines;
mod model_checking;
mod paste;
#[cfg(debug_assertions)]
mod precompile;
mod presentation;
pub mod recording;
mod roles;
mod roster;
mod rounds;
mod scenario;
mod script;
mod settings;
mod spec;
mod status;
mod templates;
mod terms;
mod trace;
mod unknown_nodes;
mod value;
mod waits;

pub use adapter::{Protocol, TimerSpec};
pub use any_state::AnyState;
pub use cluster::{Cluster, Config, Observed};
pub use command_line::CommandLine;
pub use data::{Data, Datum, FieldOrder, TraceData};
pub use description::{Description, LeaderElection, ReplicatedLog, SystemRef};
pub use diagnosis::{Quorum, can_deliver, diagnose_election, outage, round_trip_us};
pub use drift::{BOUNDED_DRIFT, ExcessDrift};
pub use entry::SystemEntry;
pub use fuzzing::{FuzzSpec, Fuzzing, draw_settings, pick_node};
pub use invariants::{Events, Finding, Invariant, InvariantBuilder, Unhashed, invariant};
pub use model_checking::{CheckPreset, ModelChecking};
pub use paste::{Layout, PastedLine, QUEUED, Syntax, is_dash, read_commands};
#[cfg(debug_assertions)]
pub use precompile::precompile;
pub use presentation::{Presentation, node_facts, note_text};
pub use roles::RoleAlias;
pub use roster::{NodeGroup, Roster, Zone};
pub use rounds::{RoundEvent, RoundEventKind, Rounds};
pub use scenario::{Scenario, ThumbnailView};
pub use script::{Condition, Predicate, buttons, command_text, menu_action, unknown_command};
pub use settings::{SettingSpec, SettingValues, Settings};
pub use spec::{Spec, Texts};
pub use status::{Epoch, Role, Status};
pub use templates::{
    Fields, MessageText, NoteData, Sentences, data_facts, facts, fields_to_data, fill,
};
pub use terms::InspectorTerm;
pub use trace::{FactTracer, Json, Tracer, json, tracer};
pub use unknown_nodes::{action_warning, condition_warning};
pub use value::{Disk, Message, Node, Note, Timer, Value, notes, outputs};
pub use waits::{Exchange, Requirement, Wait};
