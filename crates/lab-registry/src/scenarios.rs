//! The entry of this lab in the catalog, and its scenario files.

use lab::fuzz::Fuzzer;
use lab::kit::AsFacts;
use lab::{Scenario, SystemEntry};
use sim::saved::{SavedRun, Setting};

use crate::flaws::FLAWS;
use crate::fuzzing::FUZZ;
use crate::system::{Registry, SPEC};

/// This lab in the catalog.
pub const ENTRY: SystemEntry = SystemEntry {
    name: SPEC.name,
    title: SPEC.title,
    open: lab::open::<Registry>,
    first,
    scenarios: SCENARIOS,
    flaws: FLAWS,
    sentences: SPEC.sentences,
    has_tree: false,
    has_leader: false,
    fuzz: Some(Fuzzer::of::<Registry>(FUZZ.goals, FUZZ.stalls)),
    search: None,
    trace: Some(lab::trace::write::<AsFacts<Registry>>),
    history: None,
    replay: None,
};

/// The scenario files, in the order of the gallery.
pub const SCENARIOS: &[Scenario] = lab::scenarios![
    "Service discovery":
        "register-and-discover" at 12_000_000,
        "stale-cache" at 60_000_000,
        "retry-elsewhere" at 60_000_000;
];

/// The run that the page starts with: three instances register, and two callers use them.
pub fn first() -> SavedRun {
    let mut run = SavedRun::new(SPEC.name);
    "Two callers discover three instances".clone_into(&mut run.title);
    run.config.push(Setting { key: "spares".to_owned(), value: "1".to_owned() });
    run
}
