//! Plays a run for the page and the command line.
//!
//! A [`Simulation`] owns a run of any system, with its history. It moves a playhead forwards and
//! backwards through that history, adds the user's interventions, and builds the values of the crate
//! `view-model` for the state at the playhead. It reaches the system only through the traits of
//! `system-api`.
//!
//! The *playhead* is the position that is shown, and the *tip* the furthest one played so far. The
//! *script* lists the actions of a scenario; a *pause point* is one at which playback pauses. An
//! *intervention* is a command of the user. One made before the tip starts a new *branch*.
//!
//! - [`Simulation::what_if`] suspends the script, and [`Simulation::plan_consequences`] narrates
//!   what follows instead.
//! - [`Pace`] chooses the playback speed for an audience.
//! - [`spotlight`] finds the parts of a scene that a sentence is about.
//! - [`trace`] and [`history`] write a run for external tools.
//! - [`CauseTest`] replays a run without each fault, to find the causes of an event.
//! - [`Host`] lets the page hold back a user's program.
//! - [`first_difference`] finds where two runs diverge.
//!
//! Invariant: nothing here names a protocol or a browser.

mod causes;
mod control;
mod difference;
mod error;
mod faults;
pub mod history;
mod host;
mod metrics;
mod pace;
mod simulation;
mod split;
pub mod spotlight;
pub mod trace;

pub use causes::{Cause, CauseKind, CauseTest, Causes, Finding, Necessity};
pub use control::{
    NarratedAdvance, NextNarration, NextPausePoint, Novelty, OpensAt, RecordedScenario, RunEdit,
    Seek, SeekResult, StopReason, TargetEvent,
};
pub use difference::{Difference, first_difference};
pub use error::{OpenError, Refused};
pub use host::Host;
pub use pace::{AtPausePoints, Pace, PairedRun};
pub use simulation::Simulation;
