//! The catalog entry and the scenario files of etcd.

use run_format::{Action, SavedRun, Trigger};
use system_api::{InspectorTracer, Scenario, SystemEntry};
use verify::model_check::ModelChecker;

use crate::bugs::BUGS;
use crate::fuzz::FUZZER;
use crate::system::{Etcd, SPEC};

/// The catalog entry for etcd.
pub const ENTRY: SystemEntry = SystemEntry {
    scenarios: SCENARIOS,
    bugs: BUGS,
    has_tree: true,
    has_leader: true,
    fuzz: Some(FUZZER),
    model_check: Some(ModelChecker::of::<Etcd>()),
    tracer: Some(system_api::tracer::<InspectorTracer>),
    has_history: true,
    replay: Some(system_api::recording::replay_in_terminal::<crate::replay::Etcdctl>),
    ..SystemEntry::new(&Etcd, &SPEC, default_run)
};

/// The scenario files, in the order of the gallery.
pub const SCENARIOS: &[Scenario] = system_api::scenarios![
    "The etcd store":
        "first-put" at 1_046_000 showing Tree,
        "past-revisions" at 1_600_000 showing Tree,
        "compare-and-swap-txn" at 1_100_000 showing Tree,
        "prefix-watch" at 1_546_000 showing Tree,
        "leased-keys" at 2_500_000 showing Tree,
        "linearizable-get" at 1_100_000;
    "Members and Raft":
        "forwarded-put" at 600_000,
        "serializable-get" at 1_600_000,
        "member-snapshot" at 2_000_000,
        "replace-member" at 1_500_000,
        "move-leader" at 1_500_000;
    "Leases and watches":
        "lease-leader-change" at 8_000_000 showing Tree,
        "watch-resume" at 2_000_000 showing Tree,
        "history-compaction" at 1_600_000 showing Tree,
        "watch-compacted" at 2_500_000 showing Tree;
    "Recipes":
        "election-queue" at 3_000_000 showing Tree,
        "single-key-election" at 3_046_000 showing Tree,
        "mutex-without-fencing" at 6_500_000 showing Tree,
        "mutex-with-fencing" at 6_500_000 showing Tree,
        "etcd-discovery" at 2_000_000 showing Tree;
    "Incidents and their fixes":
        "expired-waiter" at 6_500_000 showing Tree,
        "recheck-after-wait" at 6_500_000 showing Tree,
        "deposed-leader-revokes" at 9_050_000 showing Tree,
        "revocations-dropped" at 9_100_000 showing Tree,
        "detached-lock-key" at 6_000_000 showing Tree,
        "lock-key-keeps-lease" at 3_000_000 showing Tree,
        "immortal-leases" at 18_500_000 showing Tree,
        "lease-checkpoints" at 7_000_000 showing Tree,
        "lost-delete" at 4_000_000 showing Tree,
        "tombstone-kept" at 1_100_000 showing Tree,
        "silent-watch" at 5_000_000 showing Tree,
        "require-leader" at 7_000_000 showing Tree,
        "deleted-pod-returns" at 3_500_000 showing Tree,
        "linearizable-list" at 4_500_000 showing Tree,
        "half-a-switch" at 5_000_000,
        "switch-with-pre-vote" at 5_000_000;
    "Injected bugs":
        "get-without-read-index" at 1_600_000,
        "failed-txn-revision" at 1_100_000,
        "keep-alive-once" at 5_000_000 showing Tree,
        "resume-from-now" at 1_300_000 showing Tree,
        "watch-from-now" at 2_000_000 showing Tree,
        "all-watch-the-holder" at 2_046_000 showing Tree;
];

/// The default run: one client watches a key, and another writes it.
pub fn default_run() -> SavedRun {
    let mut run = SavedRun::new(SPEC.name);
    "One client writes a key, and another watches it".clone_into(&mut run.title);
    run.script = vec![
        Action::new(Trigger::At(2_200_000), "c2 watch mode", ""),
        Action::new(Trigger::At(2_500_000), "c1 put mode fast", ""),
    ];
    run
}
