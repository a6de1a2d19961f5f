//! `synod fuzz`: a correct system passes, and one with an injected bug fails.

use std::ops::Range;

use test_tier::{is_long, pick};

use crate::common::synod;

/// The violations in the output: each message, and the link below it.
fn violations(stdout: &str) -> Vec<(&str, &str)> {
    let lines: Vec<&str> = stdout.lines().collect();
    let pairs = lines.windows(2).filter(|pair| pair[0].starts_with("Seed "));
    pairs.map(|pair| (pair[0], pair[1].trim())).collect()
}

/// Fuzzes a correct system, asserts that no invariant is violated, and returns the report.
fn fuzz_without_violations(system: &str, seeds: Range<u64>) -> String {
    let count = seeds.end - seeds.start;
    let output = synod(&["fuzz", system, "--seeds", &format!("{seeds:?}")], "");
    assert_eq!((output.status, violations(&output.stdout)), (0, vec![]));
    output.assert_starts_with(&format!("{count} runs, "));
    output.assert_stderr(&format!("{count} of {count} seeds, 0 failed"));
    output.stdout
}

#[test]
#[ignore = "slow: plays many seeds"]
fn raft_passes_fuzzing_with_full_coverage() {
    let seeds = pick(100, 5_000);
    let report = fuzz_without_violations("raft", 0..seeds);
    for (name, runs) in counts(&report, "Faults injected") {
        assert!(seeds / 100 <= runs, "{name} in {runs} of {seeds} runs");
    }
    // The rest needs thousands of seeds.
    if !is_long() {
        return;
    }
    for (name, runs) in counts(&report, "Coverage goals reached") {
        assert!(1 <= runs || RARE_IN_RAFT.contains(&name), "{name} in no run");
    }
    // Faults outside a healthy majority can stall it, but seldom do.
    let stalls = counts(&report, "Expected stalls with a healthy majority");
    let excused: u64 = stalls.iter().map(|(_, runs)| runs).sum();
    assert!((50..200).contains(&excused), "{excused} of 5000 runs: {stalls:?}");
    for name in ["disruptive server", "leader cannot receive", "leader partly connected"] {
        assert!(stalls.iter().any(|(stall, runs)| *stall == name && 0 < *runs), "{name}");
    }
}

#[test]
#[ignore = "slow: plays many seeds"]
fn zookeeper_passes_fuzzing_with_full_coverage() {
    for seeds in pick([0..10, 10..20], [0..1_500, 1_500..3_000]) {
        let report = fuzz_without_violations("zookeeper", seeds);
        if is_long() {
            assert_zookeeper_coverage(&report);
        }
    }
}

fn assert_zookeeper_coverage(report: &str) {
    for (name, runs) in counts(report, "Faults injected") {
        assert_eq!(runs < 15, ADMIN_FAULTS.contains(&name), "{name} in {runs} of 1500 runs");
    }
    for (name, runs) in counts(report, "Coverage goals reached") {
        assert!(1 <= runs || RARE_IN_ZOOKEEPER.contains(&name), "{name} in no run");
    }
    let missed = report.lines().find_map(|line| line.strip_prefix("Not covered: ")).unwrap_or("");
    for missed in missed.split("; ").filter(|missed| !missed.is_empty()) {
        assert!(RARE_IN_ZOOKEEPER.contains(&missed), "{missed} is not covered");
    }
    let stalls = counts(report, "Expected stalls with a healthy majority");
    let excused: u64 = stalls.iter().map(|(_, runs)| runs).sum();
    assert!((1..30).contains(&excused), "{excused} of 1500 runs: {stalls:?}");
}

/// ZooKeeper servers get no administrative commands, because their membership does not change.
const ADMIN_FAULTS: [&str; 2] =
    ["administrative command to a leader", "conflicting commands to two successive leaders"];

/// Coverage goals that 1,500 seeds may miss; 20,000 reach them.
const RARE_IN_ZOOKEEPER: [&str; 1] = ["back to election: stale leader epoch"];

/// Coverage goals that 5,000 seeds may miss; 20,000 reach them.
const RARE_IN_RAFT: [&str; 2] = ["client rejected by every server", "session expired"];

/// The rows of a table, each with the number of runs in which it happened.
fn counts<'a>(stdout: &'a str, title: &str) -> Vec<(&'a str, u64)> {
    let table = stdout.split(&format!("| {title} |")).nth(1).unwrap();
    let rows = table.lines().skip(2).take_while(|line| line.starts_with('|'));
    let cells = rows.map(|row| row.split('|').map(str::trim).collect::<Vec<_>>());
    let counts: Vec<_> = cells.map(|cells| (cells[1], cells[3].parse().unwrap())).collect();
    assert!(counts.len() > 7, "{title} has {} rows", counts.len());
    counts
}

#[test]
#[ignore = "slow: plays many seeds"]
fn violation_links_reproduce() {
    let output =
        synod(&["fuzz", "raft", "--bug", "half-quorum", "--seeds", "0..8"], "").assert_status(1);
    let found = violations(&output.stdout);
    assert!(found.len() > 2, "{}", output.stdout);
    for (message, link) in found {
        let invariant = message.split_once(" violates ").unwrap().1.split_once(" at ").unwrap().0;
        let evidence = message.rsplit_once(": ").unwrap().1;
        let replay = synod(&["run", link], "").assert_status(1);
        replay.assert_prints(&format!("\n{invariant} at ")).assert_prints(evidence);
    }
}

#[test]
#[ignore = "slow: plays many seeds"]
fn expected_violations_have_links() {
    let fuzz =
        |flags: &[&str]| synod(&[&["fuzz", "redis", "--seeds", "0..40"], flags].concat(), "");
    let (text, json) = (fuzz(&[]).stdout, fuzz(&["--json"]).json());
    let runs = json["excused_runs"].as_array().unwrap();
    assert!(5 < runs.len() && json["excused"].as_u64() <= Some(runs.len() as u64), "{json}");
    assert!(text.contains(runs[0]["link"].as_str().unwrap()), "{text}");
    for run in runs.iter().filter(|run| run["stall"].is_null()) {
        let replay = synod(&["run", run["link"].as_str().unwrap()], "");
        replay.assert_prints(run["reason"].as_str().unwrap());
    }
}

#[test]
#[ignore = "slow: plays many seeds"]
fn output_ignores_thread_count() {
    let fuzz = |jobs| {
        let args = ["fuzz", "raft", "--bug", "truncate-always", "--seeds", pick("5..20", "5..45")];
        synod(&[&args[..], &["--jobs", jobs]].concat(), "")
    };
    let one = fuzz("1");
    assert_eq!(one.status, 1);
    for jobs in ["2", "7"] {
        assert_eq!(fuzz(jobs).stdout, one.stdout, "{jobs} threads");
    }
}

#[test]
#[ignore = "slow: plays many seeds"]
fn undetected_bug_exits_with_failure() {
    // Neither range finds all bugs. Shrinking takes the time, and seed 1 finds few.
    let seeds = pick("1..2", "0..20");
    let output = synod(&["fuzz", "raft", "--bugs", "--seeds", seeds], "").assert_status(1);
    output.assert_starts_with("# Injected bugs in Raft\n");
    output.assert_prints("| `half-quorum` | Raft ").assert_prints("| not found |");
    assert!(output.stderr.contains(": not found\n"), "{}", output.stderr);
}

#[test]
fn rejects_invalid_arguments() {
    for (args, message) in [
        (&[][..], "<SYSTEM>"),
        (&["viewstamps"], "Unknown system “viewstamps”"),
        (&["raft", "--seeds", "9"], "a non-empty range"),
        (&["raft", "--seeds", "9..9"], "a non-empty range"),
        (&["raft", "--seeds", "9..3"], "a non-empty range"),
        (&["raft", "--seeds", "a..b"], "a non-empty range"),
        (&["raft", "--jobs", "0"], "from 1 to 256"),
        (&["raft", "--bug", "sloth"], "Unknown bug “sloth” (choose from vote-not-durable, "),
        (&["raft", "--bug", "half-quorum", "--bugs"], "cannot be used with"),
        (&["raft", "--write", "x.md"], "--bugs"),
        (&["raft", "--until", "1s"], "--until"),
    ] {
        synod(&[&["fuzz"], args].concat(), "").assert_error(message);
    }
}
