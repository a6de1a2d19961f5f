//! Runs with monitors, which check the properties of a system after every step; fuzz runs; a model
//! checker; and a linearizability checker for client histories.

mod change_set;
mod ddmin;
pub mod fuzz;
mod ignored;
pub mod linear;
mod monitor;
mod plan;
mod random_faults;
mod rng;
mod run;
pub mod search;

pub use change_set::ChangeSet;
pub use ignored::Ignored;
pub use monitor::{Monitor, Property};
pub use plan::{ActionError, Named, Plan, ScriptError, Subject};
pub use random_faults::RandomFaults;
pub use rng::Rng;
pub use run::{ActionState, Run, SkippedIntervention, Turn, Violation};
