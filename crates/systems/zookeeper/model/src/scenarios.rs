//! The catalog entry of ZooKeeper, and its scenario files.

use run_format::{Action, SavedRun, Trigger};
use system_api::{Scenario, SystemEntry};
use verify::fuzz::Fuzzer;
use verify::model_check::ModelChecker;

use crate::bugs::BUGS;
use crate::fuzz::FUZZ;
use crate::replay::REPLAY;
use crate::system::{SPEC, ZooKeeper};

/// The fuzzer of this system.
pub const FUZZER: Fuzzer = Fuzzer::of::<ZooKeeper>(FUZZ.coverage_goals, FUZZ.stall_causes);
/// The model checker of this system.
pub const MODEL_CHECKER: ModelChecker = ModelChecker::of::<ZooKeeper>();

/// The catalog entry of this system.
pub const ENTRY: SystemEntry = SystemEntry {
    scenarios: SCENARIOS,
    bugs: BUGS,
    has_tree: true,
    has_leader: true,
    fuzz: Some(FUZZER),
    model_check: Some(MODEL_CHECKER),
    tracer: Some(system_api::tracer::<crate::trace::StateTracer>),
    replay: Some(REPLAY),
    ..SystemEntry::new(&ZooKeeper, &SPEC, default_run)
};

/// The scenario files, in the order of the gallery.
pub const SCENARIOS: &[Scenario] = system_api::scenarios![
    "ZooKeeper basics":
        "first-write" at 647_000 showing Tree,
        "server-election" at 19_000,
        "election" at 3_240_000 showing Tree,
        "lock" at 986_360 showing Tree,
        "session-expiry" at 2_442_000 showing Tree,
        "missed-watch" at 1_943_000 showing Tree,
        "leader-crash-in-write" at 655_874,
        "task-third-in-line" at 2_000_000 showing Tree;
    "Recipes and watches":
        "herd" at 3_229_000 showing Tree,
        "two-leaders" at 2_703_918 showing Tree,
        "lost-create-reply" at 779_612 showing Tree,
        "list-then-watch" at 4_000_000 showing Tree,
        "ignore-owner" at 608_778 showing Tree,
        "act-while-suspended" at 3_000_000 showing Tree;
    "Consistency and sessions":
        "stale-read" at 1_367_942,
        "minority-client" at 2_612_082,
        "serve-ahead-client" at 2_799_873,
        "follower-expiry" at 2_403_034 showing Tree,
        "observer" at 604_928;
    "Follower synchronisation":
        "diff" at 352_000,
        "trunc" at 691_000,
        "snap" at 458_000,
        "no-trunc" at 725_727;
    "Edge cases and injected bugs":
        "counter-overflow" at 443_989,
        "ack-before-disk" at 292_170,
        "counter-only" at 1_029_376,
        "serve-without-quorum" at 646_048,
        "global-sequence" at 420_669 showing Tree;
];

/// The first run on the page: the ensemble elects a leader, and notifies a client of a write.
pub fn default_run() -> SavedRun {
    let mut run = SavedRun::new("zookeeper");
    "A write and a watch".clone_into(&mut run.title);
    run.seed = 7;
    let steps = [
        ("all connected", "c1 create /config v1"),
        ("c1 answered", "c2 get -w /config"),
        ("c2 answered", "c1 set /config v2"),
        ("c2 told", "c2 get -w /config"),
    ];
    let action =
        |(when, command): (&str, &str)| Action::new(Trigger::When(when.to_owned()), command, "");
    run.script = steps.map(action).to_vec();
    run
}
