//! Synod's Raft agrees with the `raft` crate of `TiKV`, called the library here.
//!
//! Each server of a fuzz run has a *shadow*: a server of the library that gets the same messages,
//! timeouts, requests and syncs. After every step, the two must have the same role, term, vote, log
//! and commit index, and must have given the same votes and acknowledgements.
//! `allowance.rs` lists the known differences, and the crate's `README.md` what is not compared.

mod allowance;
mod comparison;
mod shadow;
mod translate;

use raft_model::FUZZER;

use allowance::Allowance;
use comparison::{Counts, compare};

/// Enough for 1,000 runs without a membership change.
const SEEDS: u64 = 1_200;
const SEEDS_PER_BUG: u64 = 200;

#[test]
fn fuzz_runs_agree() {
    let mut counts = Counts::new();
    for seed in 0..SEEDS {
        let run = (FUZZER.run)(seed, None).run;
        if let Err(disagreement) = compare(&run, Allowance::ALL, &mut counts) {
            panic!("seed {seed}, {}: {}", disagreement.subject, disagreement.details);
        }
    }
    eprintln!("{counts:#?}");

    // Agreement means little unless the runs got far, and met every kind of fault.
    for (name, minimum) in [
        ("whole runs", 1_000),
        ("steps", 500_000),
        ("replies", 100_000),
        ("elections won", 4_000),
        ("client requests", 20_000),
        ("commits", 20_000),
        ("commits withheld", 2_000),
        ("truncations", 200),
        ("snapshots installed", 200),
        ("transfers", 100),
        ("quorums lost", 100),
        ("restarts with a log", 4_000),
        ("messages cut off", 40_000),
        ("messages lost", 20_000),
        ("messages duplicated", 4_000),
    ] {
        let count = counts.get(name).copied().unwrap_or(0);
        assert!(minimum <= count, "only {count} {name}");
    }
}

#[test]
fn flags_commit_bugs() {
    for bug in ["old-term-commit", "commit-past-match"] {
        let mut flagged = 0;
        let mut violated = 0;
        for seed in 0..SEEDS_PER_BUG {
            let outcome = (FUZZER.run)(seed, Some(bug));
            if let Err(disagreement) = compare(&outcome.run, Allowance::ALL, &mut Counts::new()) {
                assert_eq!(disagreement.subject, "commit index", "{bug}, seed {seed}");
                flagged += 1;
            }
            if outcome.failure.is_some() {
                violated += 1;
            }
        }
        eprintln!("{bug}: {flagged} runs disagree, {violated} violate an invariant");
        assert!(flagged > 0, "no run with {bug} disagrees");
    }
}

/// An allowance that no run needs could only hide a bug.
#[test]
fn every_allowance_is_needed() {
    for removed in Allowance::ALL {
        let mut others = Allowance::ALL.to_vec();
        others.retain(|allowance| allowance != removed);
        let disagrees = |seed: &u64| {
            let run = (FUZZER.run)(*seed, None).run;
            compare(&run, &others, &mut Counts::new()).is_err()
        };
        let Some(seed) = (0..SEEDS).find(disagrees) else { panic!("no run needs {removed:?}") };
        eprintln!("seed {seed} needs {removed:?}");
    }
}
