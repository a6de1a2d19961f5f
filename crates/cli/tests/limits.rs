//! Commands stop at the memory limit, and an export at its own limit, with a message and status 2.

use crate::common::{Output, synod};

/// A run that needs gigabytes.
const LARGE: &str = "system = 'multipaxos'\nuntil = '24h'\nconfig = { think = '1ms', clients = 4 }\n\
    action = [{ at = '3s', do = 'pause s1' }]\n";

fn with_memory_limit(line: &str, input: &str) -> Output {
    synod(&line.split(' ').chain(["--max-memory", "1"]).collect::<Vec<_>>(), input)
}

#[test]
#[ignore = "slow: plays a run up to its limit"]
fn commands_stop_at_memory_limit() {
    let deck = format!("deck = 1\n[[slide]]\n[slide.run]\n{LARGE}");
    for (line, input) in [
        ("draw -", LARGE),
        ("draw - --view sequence --from 23h", LARGE),
        ("run -", &deck),
        ("shrink -", LARGE),
        ("fuzz etcd --seeds 0..100000", ""),
        ("fuzz etcd --bugs", ""),
        ("experiment servers --seeds 10000", ""),
    ] {
        with_memory_limit(line, input)
            .assert_status(2)
            .assert_stderr("Stopped at the 1 MB memory limit");
    }
}

#[test]
#[ignore = "slow: plays a run up to its limit"]
fn stopped_run_keeps_report_and_files() {
    for line in ["run - --trace -", "history -", "run - --seeds 4 --metrics -"] {
        let output = with_memory_limit(line, LARGE).assert_status(2);
        output.assert_stderr("stopped early at the 1 MB memory limit").assert_stderr("Digest");
        assert!(output.stdout.ends_with('\n'), "{line}");
    }
}

#[test]
#[ignore = "slow: explores many states"]
fn model_check_reports_at_memory_limit() {
    let line = "model-check raft --servers 5 --timeouts 9";
    with_memory_limit(line, "").assert_status(2).assert_prints("up to the 1 MB memory limit");
    with_memory_limit(&format!("{line} --json"), "")
        .assert_status(2)
        .assert_prints("\"memory-limit\"");
}

#[test]
#[ignore = "slow: plays a run up to its limit"]
fn short_commands_finish_within_limit() {
    for line in ["run duel", "run paxos", "draw duel", "fuzz paxos --seeds 0..2 --jobs 1"] {
        let arguments: Vec<_> = line.split(' ').chain(["--max-memory", "200"]).collect();
        assert_eq!(synod(&arguments, "").status, 0, "{line}");
    }
    for command in ["replay", "check-history"] {
        assert!(synod(&["help", command], "").stdout.contains("--max-memory"), "{command}");
    }
}

/// Playing the whole run would exceed the memory limit.
#[test]
fn oversized_diagram_export_fails_early() {
    // The default tier has the limit that is reached sooner.
    let limits = [("svg", "1000 messages"), ("shiviz", "100000 steps")];
    for (format, limit) in test_tier::share(limits, 2, 0) {
        let line = format!("draw - --view sequence --format {format} --max-memory 400");
        let output = synod(&line.split(' ').collect::<Vec<_>>(), LARGE);
        output.assert_error(&format!("more than {limit}"));
    }
}
