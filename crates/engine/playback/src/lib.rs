//! Plays a run for the page and the command line: forwards and backwards, with the user's faults, and
//! with a sentence for what happens. It reaches a system only through the traits of `system-api`.
//!
//! # How the parts fit
//!
//! ```text
//! text ──► command ──► Timeline ──► views ──► Frame, Scene, Inspection, …
//!                       │    │
//!                 plays │    └─ copies ──► Replay
//!                       ▼                    │ plays
//!                    observers ◄─────────────┘
//!     narration, scripted stops, what-if, tested causes
//! ```
//!
//! Its modules are layers. Each uses only those below it, which `xtask`'s tidy tests check.
//!
//! | layer | its job |
//! | --- | --- |
//! | `present` | drives a simulation for a talk: [`Pace`], and [`record`] for an author's faults |
//! | `explain` | tests causes, and finds the [`first_difference`] of two runs |
//! | `simulation` | holds a timeline with the state of its observers |
//! | `solver` | searches for the moves that solve a task: [`Solver`] |
//! | `write` | [`trace`], [`history`], and a run as a scenario |
//! | `views` | the frame, the picture and the inspector, as plain data |
//! | `story` | the script, stops, faults, consequences and captions |
//! | `timeline` | the run with its past and its branches |
//! | `observe` | a replay, and what reads its steps: lanes, metrics and requests |
//! | `wording` | the sentence for one fault, command or note |
//! | `input` | opens a run and reads commands. [`Host`] lets the page hold back a user's program |
//! | `membership` | tells the members of a cluster from its spares |
//!
//! **The [`Timeline`]** is the run with its past. Its *playhead* is the position that is shown, and
//! its *tip* the furthest one played so far. It goes back by restoring a checkpoint and playing on from
//! there. An *intervention* is a command of the user, and one made before the tip starts a new
//! *branch*. Text is read once, when a run is opened (`open`) or a command is entered (`command`).
//!
//! **A `Replay`** plays a copy of a run, perhaps with an edited script. That is how the future, the
//! past and other versions of the run are looked at. Given a budget of steps it stops, and can be
//! resumed, so that the page can spread the work over frames.
//!
//! **An `Observer`** sees each step of a replay or of the timeline, keeps what it needs, and may stop it:
//!
//! | module | what it observes |
//! | --- | --- |
//! | `lanes` | what the service does for its users: who leads, who holds a lock, whether requests succeed |
//! | `scripted_stops` | the next *stop*: an action of the scenario's *script* at which playback pauses |
//! | `narration` | which steps are new to the audience. [`Pace`] turns that into a speed |
//! | `request` | which reply answers which of the user's commands |
//! | `timeline::headlines` | in a free run, the steps that the caption tells while it plays. [`FreePace`] slows down for the deciding ones |
//! | `what_if` | how its lanes differ from those of a run without the user's faults: the [`Consequences`] |
//! | `causes` | what to explain, and whether it still occurs without each fault: a [`Subject`] and its [`CauseTest`] |
//!
//! **The views** only read. [`ScriptProgress`], [`Faults`], [`Inspector`], [`Captions`], [`RunMetrics`]
//! and [`RunSetup`] each borrow what they need, and build the plain data of the crate `view-model`.
//! [`spotlight`] finds the parts of a scene that a sentence is about.
//!
//! **A [`Simulation`]** holds a timeline with the state of its observers, and keeps them consistent:
//! an edit discards what they had learned about the future.
//!
//! # Example
//!
//! Crash the leader of a Raft cluster, and take that back.
//!
//! ```
//! use run_format::SavedRun;
//! use synod_playback::{RunEdit, Seek, Simulation, TargetEvent};
//!
//! let mut simulation = Simulation::open(&raft_model::RaftKv, &SavedRun::new("raft")).unwrap();
//! simulation.seek(Seek::Until(TargetEvent::Leader, 10_000_000), u32::MAX);
//! let before = simulation.position().digest;
//!
//! simulation.intervene("crash leader").unwrap();
//! assert!(simulation.captions().narration().headline.contains("crashes"));
//!
//! simulation.change(RunEdit::Undo).unwrap();
//! assert_eq!(simulation.position().digest, before);
//! ```
//!
//! Invariant: nothing here names a protocol or a browser.

mod explain;
mod input;
mod membership;
mod observe;
mod present;
mod simulation;
mod solver;
mod story;
#[cfg(test)]
mod test_support;
mod timeline;
mod views;
mod wording;
mod write;

pub use explain::causes::{
    Cause, CauseKind, CauseSet, CauseTest, Causes, Decision, FailedAttempt, LastEvent, Necessity,
    Period, Subject,
};
pub use explain::difference::{Difference, first_difference};
pub use input::control::{
    NarratedAdvance, NextNarration, NextStop, Novelty, OpensAt, RecordedScenario, RunEdit, Seek,
    SeekResult, StopReason, TargetEvent,
};
pub use input::error::{OpenError, Refused};
pub use input::host::Host;
pub use input::names::drop_unused_names;
pub use observe::request::RequestStatus;
pub use present::free_caption::{FreeCaption, Rest};
pub use present::free_pace::FreePace;
pub use present::move_pace::MovePace;
pub use present::pace::{AtStops, Pace, PairedRun};
pub use present::recording::{generated_stop, record};
pub use simulation::{Meaning, Simulation};
pub use solver::Solver;
pub use story::faults::{Faults, MemberChange};
pub use story::narration::Captions;
pub use story::script::ScriptProgress;
pub use story::spotlight;
pub use story::what_if::Consequences;
pub use timeline::Timeline;
pub use timeline::headlines::Headline;
pub use views::{
    AppliedRule, Fate, Inspector, ListedMove, Reply, RunMetrics, RunSetup, WhiteboardView, replies,
};
pub use write::scenario::captioned_scenario;
pub use write::{history, trace};
