//! A hand-written minimal run in which a leader serves a stale read under its lease. The
//! interventions are timed, because a lease needs a running clock.

use std::path::Path;

use run_format::{Network, SavedRun, link};
use sim::delay::Delay;
use synod_raft_model::ENTRY;

use super::{first_violation, timed};
use crate::common::{settings, without_bug};

const BUG: &str = "lease-without-drift";
const INVARIANT: &str = "Fresh reads";

/// The allowed clock drift exceeds that of this run, so without the bug a lease is short enough.
const SETTINGS: &[(&str, &str)] = &[
    ("servers", "3"),
    ("clients", "3"),
    ("timers", "etcd"),
    ("think", "5ms"),
    ("timeout", "20ms"),
    ("check-quorum", "on"),
    ("reads", "lease"),
    ("clock-drift", "223"),
];

/// With this seed s3 leads first, and another server waits hardly longer than the shortest election
/// timeout.
const SEED: u64 = 71;

/// The interventions with their times in ms. Clients also run their generated workload.
const INTERVENTIONS: &[(u64, &str)] = &[
    // A second on the clock of s3 takes 1.11 seconds, and for so long it trusts its lease.
    (3_000, "drift s3 -100000"),
    (3_000, "bridge s3 | s1 s2 over c1"),
    // Another server leads by now, and has acknowledged a write.
    (4_060, "c1 get x to s3"),
];

fn run() -> SavedRun {
    let interventions = timed(INTERVENTIONS);
    SavedRun {
        config: settings(SETTINGS.iter().chain(&[(run_format::BUG_KEY, BUG)])),
        // Elections and writes take much less time than clocks drift apart in a second.
        network: Network { delay: Delay::Constant { us: 1_000 }, loss_permille: 0 },
        seed: SEED,
        interventions,
        ..SavedRun::new("raft")
    }
}

#[test]
#[ignore = "slow: shrinks runs, or replays their variants"]
fn stale_lease_script_is_minimal() {
    let spec = ENTRY.bugs.iter().find(|spec| spec.name == BUG).unwrap();
    assert_eq!(spec.violates, [INVARIANT]);
    assert_eq!(first_violation(&run()).as_deref(), Some(INVARIANT));
    for (index, (_, command)) in test_tier::share(INTERVENTIONS.iter().enumerate(), 8, 1) {
        let mut shorter = run();
        shorter.interventions.remove(index);
        assert_ne!(first_violation(&shorter).as_deref(), Some(INVARIANT), "without {command}");
    }
    assert_eq!(first_violation(&without_bug(run())), None, "without the bug");
}

#[test]
fn shrunk_run_is_near_minimal() {
    let path =
        Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../../crates/cli/tests/bugs/raft.md");
    let document = std::fs::read_to_string(path).unwrap();
    let (_, part) = document.split_once(&format!("\n## {BUG}\n")).unwrap();
    let text = part.lines().find(|line| line.starts_with("#s=")).unwrap();
    let short = link::decode(text).unwrap();
    assert_eq!(first_violation(&short).as_deref(), Some(INVARIANT));
    let (count, minimum) = (short.interventions.len(), INTERVENTIONS.len());
    assert!(5 * count <= 6 * minimum, "{count} interventions, and {minimum} by hand");
}
