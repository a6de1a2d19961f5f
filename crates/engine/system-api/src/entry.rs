//! The catalog entry of a system: what the page, the command line and the tests can do with it.

use run_format::SavedRun;
use serde::Serialize;
use verify::fuzz::Fuzzer;
use verify::search::ModelChecker;

use crate::config_file::RecogniseFn;
use crate::contract::{OpenError, Scenario, Simulation};
use crate::history::HistoryFn;
use crate::kit::Sentences;
use crate::replay::ReplayFn;
use crate::trace::TraceFn;

/// One system of the catalog.
///
/// A feature that a system does not have yet is `None`, and the page and the command line say so.
#[derive(Clone, Copy, Debug)]
pub struct SystemEntry {
    /// Its name in files and links: `raft`.
    pub name: &'static str,
    /// Its title on the page: `Raft`.
    pub title: &'static str,
    /// Opens a run at its start. If it has a shared moment,
    /// [`Travel::Moment`](crate::Travel::Moment) goes there.
    pub open: fn(&SavedRun) -> Result<Box<dyn Simulation>, OpenError>,
    /// The run that the page starts with.
    pub first: fn() -> SavedRun,
    /// Its scenario files, in the order of the gallery.
    pub scenarios: &'static [Scenario],
    /// The bugs that can be injected, one at a time, with the setting `bug`.
    pub flaws: &'static [Flaw],
    /// The sentences of its notes.
    pub sentences: Sentences,
    /// Whether it has a tree of names, see [`Simulation::tree`]. A run shows none before its first
    /// server runs.
    pub has_tree: bool,
    /// Whether its servers elect a leader, which a run can be played to.
    pub has_leader: bool,
    /// Plays many random runs with faults.
    pub fuzz: Option<Fuzzer>,
    /// Model-checks a small cluster.
    pub search: Option<ModelChecker>,
    /// Writes a run as lines of JSON.
    pub trace: Option<TraceFn>,
    /// Writes the history of a run's clients.
    pub history: Option<HistoryFn>,
    /// Replays the recording of a real server.
    pub replay: Option<ReplayFn>,
    /// Recognises the configuration files of the real system.
    pub config_file: Option<RecogniseFn>,
}

/// An injected bug: it disables one rule of the protocol, to show why the rule is needed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Flaw {
    /// The value of the setting `bug`: `old-term-commit`.
    pub name: &'static str,
    /// Its label on the page: `Commit entries of earlier terms by counting`.
    pub label: &'static str,
    /// The behaviour in place of the rule, in a sentence.
    #[serde(rename = "instead")]
    pub instead: &'static str,
    /// The expected harm, in a sentence.
    #[serde(rename = "cost")]
    pub cost: &'static str,
    /// The rule's source: `Raft 5.4.2, figure 8`.
    pub source: &'static str,
    /// The invariants that it can violate, by name. One of them is violated first.
    #[serde(rename = "breaks")]
    pub breaks: &'static [&'static str],
    /// Settings that it needs to do harm, as key and value.
    pub needs: &'static [(&'static str, &'static str)],
    /// Whether a model check finds a violation within its default bounds. If not, fuzzing does.
    #[serde(rename = "searched")]
    pub searched: bool,
}
