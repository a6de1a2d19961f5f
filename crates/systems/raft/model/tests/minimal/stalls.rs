//! Hand-written minimal runs for the liveness bugs. They are checked like a fuzz run: a healthy
//! majority must commit something new in time.

use std::path::Path;

use run_format::SavedRun;
use synod_raft_model::{ENTRY, FUZZER};
use verify::fuzz::PROGRESS;

use super::timed;
use crate::common::{settings, without_bug};

/// A cluster with an injected bug, and interventions with their times in milliseconds.
struct StallScript {
    bug: &'static str,
    settings: &'static [(&'static str, &'static str)],
    interventions: &'static [(u64, &'static str)],
}

const SCRIPTS: &[StallScript] = &[
    // All time out at once, again and again, from the beginning.
    StallScript {
        bug: "fixed-timeout",
        settings: &[("servers", "3"), ("clients", "1")],
        interventions: &[],
    },
    // s3 is elected first. The others receive its messages, but it receives none.
    StallScript {
        bug: "no-check-quorum",
        settings: &[("servers", "3"), ("clients", "1"), ("check-quorum", "on")],
        interventions: &[(1_000, "cut s1 > s3"), (1_000, "cut s2 > s3")],
    },
    // s4 becomes a voter without learning of it, and then its vote is needed.
    StallScript {
        bug: "learner-refuses-vote",
        settings: &[("servers", "3"), ("clients", "1"), ("spare", "1")],
        interventions: &[
            (1_000, "member learn s4"),
            (1_540, "isolate s4"),
            (1_540, "member promote s4"),
            (3_000, "crash leader"),
            (3_100, "reconnect s4"),
        ],
    },
];

impl StallScript {
    fn run(&self) -> SavedRun {
        SavedRun {
            config: settings(self.settings.iter().chain(&[(run_format::BUG_KEY, self.bug)])),
            interventions: timed(self.interventions),
            until_us: 40_000_000,
            ..SavedRun::new("raft")
        }
    }
}

#[test]
#[ignore = "slow: shrinks runs, or replays their variants"]
fn stall_scripts_are_minimal() {
    // The default tier has the script with two faults. Each bug's stall is also checked with its
    // report in `crates/cli/tests/bugs`.
    for stall in test_tier::share(SCRIPTS, test_tier::ONE, 1) {
        let (run, bug) = (stall.run(), stall.bug);
        let spec = ENTRY.bugs.iter().find(|spec| spec.name == bug).unwrap();
        assert_eq!(spec.violates, [PROGRESS], "{bug}");
        let (short, found) = (FUZZER.shrink)(&run, PROGRESS);
        assert_eq!(found.map(|found| found.invariant), Some(PROGRESS), "{bug}");
        assert_eq!(short.interventions, run.interventions, "{bug}: some can be left out");
        assert_eq!((FUZZER.shrink)(&without_bug(run), PROGRESS).1, None, "without {bug}");
    }
}

#[test]
fn shrunk_stalls_are_near_minimal() {
    let path =
        Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../../crates/cli/tests/bugs/raft.md");
    let document = std::fs::read_to_string(path).unwrap();
    for stall in SCRIPTS {
        let prefix = format!("| `{}` |", stall.bug);
        let row = document.lines().find(|line| line.starts_with(&prefix)).unwrap();
        let count: usize = row.split('|').nth(5).unwrap().trim().parse().unwrap();
        let minimum = stall.interventions.len();
        assert!(5 * count <= 6 * minimum, "{}: {count}, and {minimum} by hand", stall.bug);
    }
}
