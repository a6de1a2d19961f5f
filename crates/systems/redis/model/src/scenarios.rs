//! This system's entry in the catalog, and its scenario files.

use run_format::{Action, SavedRun, Setting, Trigger};
use system_api::{InspectorTracer, Scenario, SystemEntry};
use verify::fuzz::Fuzzer;
use verify::model_check::ModelChecker;

use crate::bugs::BUGS;
use crate::fuzz::FUZZ;
use crate::replay::RedisCli;
use crate::system::{Redis, SPEC};

/// This system's entry in the catalog.
pub const ENTRY: SystemEntry = SystemEntry {
    scenarios: SCENARIOS,
    bugs: BUGS,
    fuzz: Some(Fuzzer::of::<Redis>(FUZZ.coverage_goals, FUZZ.stall_causes)),
    model_check: Some(ModelChecker::of::<Redis>()),
    tracer: Some(system_api::tracer::<InspectorTracer>),
    replay: Some(system_api::recording::replay_in_terminal::<RedisCli>),
    ..SystemEntry::new(&Redis, &SPEC, default_run)
};

/// The scenario files, in the order of the gallery.
pub const SCENARIOS: &[Scenario] = system_api::scenarios![
    "One Redis server":
        "first-lock" at 1_000_000,
        "five-workers" at 600_000,
        "holder-crash" at 5_000_000,
        "paused-holder" at 13_015_000,
        "fencing-token" at 13_015_000,
        "plain-del" at 12_100_000,
        "compare-and-delete" at 12_100_000,
        "watchdog" at 7_000_000;
    "Replication and Sentinel":
        "failover-loses-lock" at 9_500_000,
        "wait-for-replicas" at 1_450_000,
        "fence-goes-back" at 11_500_000,
        "split-brain" at 12_500_000,
        "min-replicas" at 12_500_000,
        "empty-master" at 6_000_000,
        "restart-after-failover" at 9_000_000;
    "Redlock":
        "redlock-two-crashes" at 5_500_000,
        "redlock-clock-jump" at 4_000_000,
        "redlock-monotonic" at 4_000_000,
        "redlock-restart" at 4_500_000,
        "redlock-delayed-restart" at 5_000_000,
        "redlock-slow-reply" at 4_600_000,
        "redlock-pause" at 13_015_000;
    "Lock bugs":
        "orphan-watchdog" at 22_000_000,
        "release-after-interrupt" at 2_000_000,
        "get-then-del" at 12_100_000,
        "full-validity" at 4_600_000,
        "no-restart-delay" at 4_500_000,
        "wall-clock-expiry" at 4_000_000,
        "fence-unchecked" at 13_015_000,
        "wait-ignored" at 9_500_000,
        "expiry-ignored" at 7_000_000;
];

/// The run that the page starts with: one server, and two clients that use the lock in turn.
pub fn default_run() -> SavedRun {
    let mut run = SavedRun::new(SPEC.name);
    "Clients take the lock in turn".clone_into(&mut run.title);
    run.config.push(Setting { key: "think".to_owned(), value: "off".to_owned() });
    run.script = vec![
        Action::new(Trigger::At(100_000), "c1 acquire", ""),
        Action::new(Trigger::At(4_000_000), "c2 acquire", ""),
    ];
    run
}
