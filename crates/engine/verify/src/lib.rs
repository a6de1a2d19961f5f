//! Checks a simulated system: invariant monitors, a fuzzer, a model checker and a linearizability
//! checker.
//!
//! A system implements [`SystemUnderTest`], which parses its settings and commands and lists its
//! [`Monitor`]s. Each monitor checks one invariant after every step. A violation is *expected* if
//! the run has broken an assumption of that invariant, such as bounded clock drift; any other
//! violation is a bug.
//!
//! The tools differ in who picks the steps, and in what they check:
//!
//! | tool | steps | checks |
//! | --- | --- | --- |
//! | [`Run`] | a [`Script`] of actions and interventions, and the clock | invariants |
//! | [`fuzz`] | random faults from a seed, then their repair | invariants, liveness, histories |
//! | [`model_check`] | every interleaving within bounds, with the clock stopped | invariants |
//! | [`linearizability`] | none: it reads a client history, from a run or from Jepsen | linearizability |
//!
//! The fuzzer and the model checker report a violation as a saved run in the commands that a user
//! types, so it can be shrunk, shared as a link and replayed in the page. Start with `run.rs`,
//! which the page and the fuzzer both drive.
//!
//! Two parts can be paused, and also serve the page and the exercises: [`FaultLoop`] plays a run under
//! random faults, and [`Ddmin`] shrinks a list.
//!
//! # Example
//!
//! A read that misses a write is linearizable while the write is open, but not once it has
//! completed.
//!
//! ```
//! use synod_verify::linearizability::{
//!     StateLimit, Completion, History, Key, Model, Operation, Process, Value, Verdict, check,
//! };
//!
//! let (writer, reader, key) = (Process(1), Process(2), Key(Value::from("x")));
//! let mut history = History::new(Model::Kv);
//! history.invoke(writer, key.clone(), Operation::Write(Value::from(1))).unwrap();
//! history.invoke(reader, key.clone(), Operation::Read).unwrap();
//! history.complete(reader, Completion::Ok(Some(Value::Null))).unwrap();
//! history.complete(writer, Completion::Ok(None)).unwrap();
//! assert_eq!(check(&history, StateLimit::DEFAULT), Verdict::Linearizable);
//!
//! let stale_read = history.invoke(reader, key, Operation::Read).unwrap();
//! history.complete(reader, Completion::Ok(Some(Value::Null))).unwrap();
//! assert_eq!(check(&history, StateLimit::DEFAULT), Verdict::NotLinearizable(stale_read));
//! ```

mod change_set;
mod ddmin;
mod fault_loop;
pub mod fuzz;
mod ignored;
pub mod linearizability;
pub mod model_check;
mod monitor;
mod random_faults;
mod rng;
mod run;
mod script;
mod wait;

pub use change_set::ChangeSet;
pub use ddmin::Ddmin;
pub use fault_loop::{FaultLoop, Ties, Turn};
pub use ignored::Ignored;
pub use monitor::{Monitor, Property};
pub use random_faults::RandomFaults;
pub use rng::Rng;
pub use run::{
    ActionState, Advance, Audience, Flight, MoveCaption, PlannedMove, Run, SkippedIntervention,
    Violation,
};
pub use script::{
    ActionError, NamedSystem, ParsedIntervention, Script, ScriptError, SystemUnderTest,
};
pub use wait::Awaited;
