//! The contract between a system and the page.
//!
//! Each system implements the typed side, [`SystemView`]. [`RunController`] implements the other
//! side, [`Simulation`], once for all systems. A [`Simulation`] takes and returns owned,
//! serialisable values only, so that it can move to a worker or to a Wasm module of its own.
//!
//! Invariant: nothing here names a protocol or a browser.

pub mod config_file;
mod contract;
mod difference;
pub mod history;
pub mod json_lines;
pub mod kit;
mod metrics;
mod pace;
pub mod replay;
mod run_controller;
mod status;
mod system_entry;
mod system_view;
pub mod trace;
pub mod tree;

pub use contract::{
    Asks, Band, Branch, Change, Fact, FactGroup, FaultLine, Frame, Goal, Inspection,
    InvariantState, InvariantStatus, LaneBar, LaneState, Mark, MarkKind, MenuAction, MenuGroup,
    NarratedAdvance, Narration, Need, NextNarration, NextPausePoint, Novelty, OpenError, OpensAt,
    Plan, PlanState, Position, RecordedScenario, Refused, Scenario, SeekResult, Selection,
    SettingForm, SettingKind, Shows, Simulation, Skipped, StepInput, StepRecord, Stop, Story,
    StoryLine, Timeline, Transmission, Travel, TreeLook, TreeView, ViolationReport, Waiting,
};
pub use contract::{ConsoleOutput, Transcript, Warning, WarningKind};
pub use difference::{Difference, first_difference};
pub use metrics::{
    Alert, Counter, Csv, Durations, Histogram, Leadership, LongestStalls, MetricRow, MetricTable,
    Metrics, RequestEvent, Requests, Series, Signal, Unit, exact_seconds, spaced,
};
pub use pace::{AtPausePoints, Companion, Pace};
pub use run_controller::{RunController, loss_text, open};
/// Model checks, linearizability checks, and fuzz runs for the command line.
pub use verify::{Rng, fuzz, linear, search};

pub use scene::{Tone, Window};
pub use status::{Epoch, Role, Status};
pub use system_entry::{Flaw, SystemEntry};
pub use system_view::{MessageView, NodeView, NoteText, SystemView, Texts, Weight};
