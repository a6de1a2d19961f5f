//! Builds the values of the crates `scene` and `view-model` for the playhead.
//!
//! Invariant: a view changes nothing in the run. One that needs the past gets it from a replay.

mod bottleneck;
pub(crate) mod event_log;
mod fate;
pub(crate) mod frame;
mod hide;
mod inspect;
pub(crate) mod mechanism;
mod metrics;
mod network;
pub(crate) mod operations;
mod picture;
pub(crate) mod pseudocode;
mod replies;
mod setup;
mod spares;
pub(crate) mod step_records;
pub(crate) mod tables;
mod traffic;
pub(crate) mod waiting;
pub(crate) mod whiteboard;

pub use self::fate::Fate;
pub use self::inspect::Inspector;
pub use self::metrics::RunMetrics;
pub(crate) use self::picture::Picture;
pub use self::pseudocode::AppliedRule;
pub use self::replies::{Reply, replies};
pub use self::setup::RunSetup;
pub use self::whiteboard::{ListedMove, WhiteboardView};
