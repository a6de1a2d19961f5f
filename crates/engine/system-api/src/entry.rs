//! The catalog entry of a system: what the page, the command line and the tests can do with it.

use run_format::SavedRun;
use verify::fuzz::Fuzzer;
use verify::model_check::ModelChecker;
use view_model::Bug;

use crate::recording::ReplayFn;
use crate::{Scenario, Sentences, Spec, SystemRef, Tracer};

/// One system of the catalog.
///
/// A feature that a system does not have yet is `None`, and is reported as unsupported.
#[derive(Clone, Copy, Debug)]
pub struct SystemEntry {
    /// Its name in files and links: `raft`.
    pub name: &'static str,
    /// Its title on the page: `Raft`.
    pub title: &'static str,
    /// The system itself.
    pub system: SystemRef,
    /// The run that the page starts with.
    pub default_run: fn() -> SavedRun,
    /// Its scenario files, in the order of the gallery.
    pub scenarios: &'static [Scenario],
    /// The bugs that can be injected, one at a time, with the setting `bug`.
    pub bugs: &'static [Bug],
    /// The sentence templates of its event log.
    pub sentences: Sentences,
    /// Whether it has a tree of znodes or keys. A run shows none before its first server runs.
    pub has_tree: bool,
    /// Whether its servers elect a leader, which a run can be played to.
    pub has_leader: bool,
    /// Plays many random runs with faults.
    pub fuzz: Option<Fuzzer>,
    /// Model-checks a small cluster.
    pub model_check: Option<ModelChecker>,
    /// Creates the tracer for one trace: see [`tracer`](crate::tracer).
    pub tracer: Option<fn() -> Box<dyn Tracer>>,
    /// Whether its clients report a history of their operations.
    pub has_history: bool,
    /// Replays the recording of a real server.
    pub replay: Option<ReplayFn>,
}

impl SystemEntry {
    /// The entry of a system with none of the optional features.
    pub const fn new(system: SystemRef, spec: &Spec, default_run: fn() -> SavedRun) -> Self {
        Self {
            name: spec.name,
            title: spec.title,
            system,
            default_run,
            scenarios: &[],
            bugs: &[],
            sentences: spec.sentences,
            has_tree: false,
            has_leader: false,
            fuzz: None,
            model_check: None,
            tracer: None,
            has_history: false,
            replay: None,
        }
    }
}
