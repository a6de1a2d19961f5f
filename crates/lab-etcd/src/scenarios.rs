//! The entry of this lab in the catalog, and its scenario files.

use lab::kit::AsFacts;
use lab::search::ModelChecker;
use lab::{Scenario, Shows, SystemEntry};
use sim::saved::{Action, SavedRun, Trigger};

use crate::flaws::FLAWS;
use crate::fuzzing::FUZZER;
use crate::system::{Etcd, SPEC};

/// This lab in the catalog.
pub const ENTRY: SystemEntry = SystemEntry {
    name: SPEC.name,
    title: SPEC.title,
    open: lab::open::<Etcd>,
    first,
    scenarios: SCENARIOS,
    flaws: FLAWS,
    sentences: SPEC.sentences,
    has_tree: true,
    has_leader: true,
    fuzz: Some(FUZZER),
    search: Some(ModelChecker::of::<Etcd>()),
    trace: Some(lab::trace::write::<AsFacts<Etcd>>),
    history: Some(lab::history::write::<Etcd>),
    replay: Some(lab::replay::in_terminal::<crate::replay::Etcdctl>),
};

/// The scenario files, in the order of the gallery.
pub const SCENARIOS: &[Scenario] = &with_keys(lab::scenarios![
    "The etcd store":
        "first-put" at 800_000;
]);

/// Makes each scenario open with the key tree, which is shown together with the logs.
const fn with_keys<const N: usize>(scenarios: &[Scenario; N]) -> [Scenario; N] {
    let (mut scenarios, mut place) = (*scenarios, 0);
    while place < N {
        scenarios[place].shows = Shows::Tree;
        place += 1;
    }
    scenarios
}

/// The run that the page starts with: one client watches a key, and another writes it.
pub fn first() -> SavedRun {
    let mut run = SavedRun::new(SPEC.name);
    "One client writes a key, and another watches it".clone_into(&mut run.title);
    run.script = vec![
        Action::new(Trigger::At(2_200_000), "c2 watch color", ""),
        Action::new(Trigger::At(2_500_000), "c1 put color blue", ""),
    ];
    run
}
