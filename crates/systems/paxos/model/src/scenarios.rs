//! The entry of this system in the catalog, and its scenario files.

use run_format::{SavedRun, Setting};
use system_api::{Scenario, SystemEntry};
use verify::fuzz::Fuzzer;
use verify::model_check::ModelChecker;

use crate::bugs::BUGS;
use crate::fuzz::FUZZ;
use crate::system::{Paxos, SPEC};
use crate::trace::StateTracer;

/// This system in the catalog.
pub const ENTRY: SystemEntry = SystemEntry {
    scenarios: SCENARIOS,
    bugs: BUGS,
    fuzz: Some(Fuzzer {
        // It needs a copy of an early Promise to arrive just after its proposer has restarted and
        // been given another value. A fault profile for that would change the runs of stored seeds.
        unreachable_bugs: &["ballot-reused"],
        ..Fuzzer::of::<Paxos>(FUZZ.coverage_goals, FUZZ.stall_causes)
    }),
    model_check: Some(ModelChecker::of::<Paxos>()),
    tracer: Some(system_api::tracer::<StateTracer>),
    ..SystemEntry::new(&Paxos, &SPEC, default_run)
};

/// The scenario files, in the order of the gallery.
pub const SCENARIOS: &[Scenario] = system_api::scenarios![
    "Paxos basics":
        "two-phases" at 57_000,
        "adopted-value" at 116_000,
        "late-proposer" at 99_000,
        "duel" at 61_000,
        "duel-back-off" at 111_000,
        "unknown-choice" at 56_000;
    "Why Paxos needs each rule":
        "forgetful-acceptor" at 107_000,
        "colliding-ballots" at 49_000,
        "empty-promise" at 46_000,
        "stubborn-proposer" at 110_000,
        "oldest-report" at 139_000,
        "mixed-ballots" at 139_000,
        "overwritten-acceptance" at 125_000,
        "reused-ballot" at 119_000;
    "Flexible quorums":
        "flexible-quorums" at 57_000,
        "disjoint-quorums" at 57_000;
];

/// The run that the page starts with: one client proposes one value, and each server has one role.
pub fn default_run() -> SavedRun {
    let setting = |key: &str, value: &str| Setting { key: key.to_owned(), value: value.to_owned() };
    SavedRun {
        title: "Acceptors choose a value".to_owned(),
        config: vec![setting("roles", "apart"), setting("clients", "1")],
        seed: 3,
        ..SavedRun::new(SPEC.name)
    }
}
