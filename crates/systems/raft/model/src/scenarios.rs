//! The entry of this system in the catalog, and its scenario files.

use run_format::SavedRun;
use system_api::{Scenario, SystemEntry};

use crate::bugs::BUGS;
use crate::fuzz::FUZZER;
use crate::model_check::MODEL_CHECKER;
use crate::system::{RaftKv, SPEC};

/// This system in the catalog.
pub const ENTRY: SystemEntry = SystemEntry {
    scenarios: SCENARIOS,
    bugs: BUGS,
    has_leader: true,
    fuzz: Some(FUZZER),
    model_check: Some(MODEL_CHECKER),
    tracer: Some(system_api::tracer::<crate::trace::StateTracer>),
    has_history: true,
    ..SystemEntry::new(&RaftKv, &SPEC, default_run)
};

/// The scenario files, in the order of the gallery.
pub const SCENARIOS: &[Scenario] = system_api::scenarios![
    "Raft basics":
        "introduction" at 309_000,
        "first-election" at 166_000,
        "split-vote" at 120_000,
        "leader-crash" at 562_000,
        "log-repair" at 600_000,
        "minority-leader" at 450_000,
        "election-restriction" at 166_000,
        "task-leader-returns" at 400_000;
    "Clients and linearizability":
        "answered-too-early" at 400_000,
        "task-lose-a-write" at 300_000,
        "task-lose-a-write-of-five" at 300_000,
        "lost-answer" at 330_000,
        "lost-answer-broken" at 725_000,
        "read-index" at 500_000,
        "read-too-early" at 205_000,
        "stale-lease" at 4_090_000,
        "lease-too-long" at 3_545_000;
    "Why each safety rule is needed":
        "forgotten-term" at 247_000,
        "double-vote" at 103_000,
        "acknowledged-not-on-disk" at 300_000,
        "returned-server" at 95_000,
        "deposed-leader" at 246_000,
        "stale-entry-kept" at 345_000,
        "late-heartbeat" at 121_000,
        "wrong-entry-committed" at 148_000,
        "two-votes" at 165_000,
        "vote-forgotten" at 140_000,
        "outdated-winner" at 176_000,
        "longest-log-wins" at 206_000,
        "half-is-no-majority" at 190_000,
        "vote-counted-twice" at 158_000,
        "reply-from-an-old-term" at 150_000,
        "old-term-entry" at 256_000,
        "old-term-entry-broken" at 420_000;
    "Availability under faults":
        "first-minute" at 599_000,
        "same-timeout" at 249_000,
        "healed-server" at 1_155_000,
        "healed-server-pre-vote" at 1_150_000,
        "pre-vote-is-no-vote" at 24_000,
        "one-way-cut" at 500_000,
        "one-way-cut-check-quorum" at 800_000,
        "leader-will-not-go" at 206_000,
        "bridge" at 603_000,
        "nine-three-three-three" at 900_000,
        "nine-five-two-two" at 560_000,
        "slow-disk" at 350_000,
        "stalled-leader" at 900_000;
    "Membership, snapshots and leadership transfer":
        "members-one-by-one" at 165_000,
        "learner-must-vote" at 217_000,
        "change-too-early" at 230_000,
        "joint-consensus" at 410_000,
        "one-majority-of-all" at 205_000,
        "removed-server" at 400_000,
        "removed-server-ignored" at 400_000,
        "snapshot-to-a-laggard" at 581_000,
        "snapshot-drops-entries" at 147_000,
        "snapshot-without-sessions" at 227_000,
        "transfer" at 216_000;
];

/// The run that the page starts with: five servers, two clients, no script, and a seed that elects
/// its first candidate.
pub fn default_run() -> SavedRun {
    SavedRun { title: "A Raft cluster".to_owned(), seed: 7, ..SavedRun::new(SPEC.name) }
}
