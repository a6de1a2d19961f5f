//! The catalog entry and the scenario files of the service registry.

use run_format::{SavedRun, Setting};
use system_api::{InspectorTracer, Scenario, SystemEntry};
use verify::fuzz::Fuzzer;
use verify::model_check::ModelChecker;

use crate::bugs::BUGS;
use crate::fuzz::FUZZ;
use crate::system::{Registry, SPEC};

/// The catalog entry for the service registry.
pub const ENTRY: SystemEntry = SystemEntry {
    scenarios: SCENARIOS,
    bugs: BUGS,
    fuzz: Some(Fuzzer::of::<Registry>(FUZZ.coverage_goals, FUZZ.stall_causes)),
    model_check: Some(ModelChecker::of::<Registry>()),
    tracer: Some(system_api::tracer::<InspectorTracer>),
    ..SystemEntry::new(&Registry, &SPEC, default_run)
};

/// The scenario files, in the order of the gallery.
pub const SCENARIOS: &[Scenario] = system_api::scenarios![
    "Service discovery":
        "register-and-discover" at 25_000_000,
        "stale-cache" at 58_000_000,
        "retry-elsewhere" at 40_000_000,
        "watch-for-changes" at 55_000_000,
        "rolling-deploy" at 31_000_000,
        "false-eviction" at 31_000_000,
        "registry-outage" at 60_000_000,
        "gray-failure" at 70_000_000;
    "Health and replication":
        "health-checks" at 40_000_000,
        "outlier-ejection" at 55_000_000,
        "registry-on-etcd" at 30_000_000,
        "twelve-instances" at 50_000_000;
    "Registry incidents":
        "dead-stay-listed" at 280_000_000,
        "four-waits" at 180_000_000,
        "fast-heartbeats" at 240_000_000,
        "empty-list" at 40_000_000,
        "refuse-until-caught-up" at 40_000_000;
    "Registry bugs":
        "heartbeat-resurrects" at 30_000_000,
        "silent-recovery" at 20_000_000,
        "clock-jump-expires-all" at 16_000_000,
        "no-self-preservation" at 70_000_000,
        "initially-passing" at 6_000_000,
        "ignore-health" at 55_000_000,
        "late-reply" at 28_000_000,
        "merge-lists" at 40_000_000,
        "no-reregistration" at 70_000_000;
];

/// The default run: three instances register, and two callers use them.
pub fn default_run() -> SavedRun {
    let mut run = SavedRun::new(SPEC.name);
    "Callers discover instances".clone_into(&mut run.title);
    run.config.push(Setting { key: "spares".to_owned(), value: "1".to_owned() });
    run
}
