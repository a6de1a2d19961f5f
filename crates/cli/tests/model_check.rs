//! `synod model-check` and `synod shrink`: a counterexample can be replayed, and a check without a
//! violation reports its bounds.

use run_format::{ClockMode, Intervention, SavedRun, link};

use crate::common::{Output, read_file, synod};

fn model_check(system: &str, args: &[&str]) -> Output {
    synod(&[&["model-check", system], args].concat(), "")
}

/// The link in the output.
fn link_in(stdout: &str) -> &str {
    stdout.lines().map(str::trim).find(|line| line.starts_with("#s=")).unwrap()
}

#[test]
#[ignore = "slow: explores many states"]
fn reports_explored_states_and_bounds() {
    let output = model_check("raft", &["--servers", "3"]).assert_status(0);
    output.assert_only_progress(" states/s");
    output.assert_starts_with("Raft: no violation in 8329 states, which are all reachable states within the bounds; the maximum depth is 24 steps.\n");
    output.assert_prints("\nStates 8329, steps 26550, depth 24.\n");
    output.assert_prints("servers 3, clients 1, think off, 1 election timeout");
    for (args, message) in [
        (["--max-states", "500", "--crashes", "1"], "in 500 states, up to the state limit; "),
        (["--max-depth", "4", "--drops", "1"], "up to the depth limit of 4 steps; "),
    ] {
        model_check("raft", &args).assert_status(2).assert_prints(message);
    }
}

#[test]
#[ignore = "slow: explores many states"]
fn counterexample_link_replays() {
    let check =
        |args: &[&str]| model_check("raft", &[&["--bug", "vote-not-durable"], args].concat());
    let output = check(&[]).assert_status(1);
    let first =
        "One vote per term is violated after 5 steps: s2 voted for both s1 and s2 in term 1.\n";
    output.assert_starts_with(first).assert_prints("\n   3  power off s2\n");
    let replay = synod(&["run", link_in(&output.stdout)], "").assert_status(1);
    replay.assert_prints("\nOne vote per term at 0s, step 9: s2 voted for both");
    assert!(!replay.stdout.contains("Skipped"), "{}", replay.stdout);

    let two_leaders = check(&["--invariant", "Election Safety"]);
    two_leaders.assert_starts_with("Election Safety is violated after 8 steps: ");
    // With one timeout there is no second candidate.
    let safe = check(&["--timeouts", "1", "--ask", "-", "--set", "noop=off"]).assert_status(0);
    safe.assert_prints("1 timeout, 1 crash,").assert_prints("all reachable states");
}

/// Fuzz runs: bug, invariant and link.
const LONG_RUNS: &str = include_str!("long_runs.tsv");

/// Shrinks a run. The result must violate the same invariant, also when it is replayed from its
/// link. Returns the output and the run.
fn shrink(bug: &str, invariant: &str, run: &str) -> (String, SavedRun) {
    let output = synod(&["shrink", run], "").assert_status(0);
    output.assert_starts_with(&format!("{invariant}: "));
    let shrunk_run = link::decode(link_in(&output.stdout)).unwrap();
    let replay = synod(&["run", link_in(&output.stdout)], "");
    replay.assert_prints(&format!("\n{invariant} at "));
    assert!(!replay.stdout.contains("Skipped"), "{bug}: {}", replay.stdout);
    (output.stdout, shrunk_run)
}

/// The other runs take longer; the tests of the Raft model compare them with scripts.
#[test]
#[ignore = "slow: plays long runs"]
fn shrinks_long_runs() {
    for (bug, limit) in test_tier::share([("half-quorum", 3), ("vote-not-durable", 5)], 2, 0) {
        let line = LONG_RUNS.lines().find(|line| line.split('\t').next() == Some(bug)).unwrap();
        let [_, invariant, run] = line.split('\t').collect::<Vec<_>>().try_into().unwrap();
        let (output, shrunk_run) = shrink(bug, invariant, run);
        assert_eq!(shrunk_run.clock, ClockMode::Stopped, "{bug}");
        assert!(shrunk_run.interventions.len() <= limit, "{bug}: {output}");
    }
}

/// The link of a bug in `crates/cli/tests/bugs/raft.md`.
fn documented(bug: &str) -> String {
    let document = read_file("crates/cli/tests/bugs/raft.md", "`synod fuzz raft --bugs` writes it");
    let (_, section) = document.split_once(&format!("\n## {bug}\n")).unwrap();
    link_in(section).to_owned()
}

/// A lease needs the clock, so shrinking must not stop it.
#[test]
#[ignore = "slow: shrinks runs, or replays their variants"]
fn shrinking_keeps_clock_for_timing_bugs() {
    let (output, shrunk_run) =
        shrink("lease-without-drift", "Fresh reads", &documented("lease-without-drift"));
    assert_eq!(shrunk_run.clock, ClockMode::Running);
    assert!(shrunk_run.interventions.len() <= 3, "{output}");
}

/// No monitor checks progress, so the shrunk run must still stall at its end.
#[test]
#[ignore = "slow: shrinks runs, or replays their variants"]
fn shrinks_stalled_run() {
    let mut stalled = link::decode(&documented("no-check-quorum")).unwrap();
    let needed = stalled.interventions.clone();
    let irrelevant = Intervention { command: "skew s1 1s".to_owned(), ..needed[0].clone() };
    stalled.interventions.insert(0, irrelevant);
    let output = synod(&["shrink", &format!("#{}", link::encode(&stalled))], "").assert_status(0);
    let first =
        "Progress: shrunk from 3 to 2 interventions; the violation depends on timing.\nViolation: ";
    output.assert_starts_with(first).assert_prints("but the cluster makes no progress: ");
    let shrunk_run = link::decode(link_in(&output.stdout)).unwrap();
    assert_eq!((shrunk_run.clock, &shrunk_run.interventions), (ClockMode::Running, &needed));
    let reshrunk = synod(&["shrink", link_in(&output.stdout)], "");
    reshrunk.assert_starts_with("Progress: shrunk from 2 to 2 interventions; ");
    // Without the bug, the same run makes progress.
    stalled.config.retain(|setting| setting.key != run_format::BUG_KEY);
    let correct = synod(&["shrink", &format!("#{}", link::encode(&stalled))], "");
    correct.assert_error("This run violates no invariant");
}

#[test]
#[ignore = "slow: explores many states"]
fn warns_about_model_limits() {
    let hint = "Fuzzing finds it: synod fuzz raft --bug";
    model_check("raft", &["--bug", "fixed-timeout"]).assert_status(0).assert_prints(hint);
    let correct = model_check("raft", &["--max-states", "100"]);
    assert!(!correct.stdout.contains(hint), "{}", correct.stdout);
    let scripted = "system = \"raft\"\n[[action]]\nat = \"1s\"\ndo = \"crash s1\"\n";
    let from = synod(&["model-check", "raft", "--from", "-", "--max-states", "100"], scripted);
    from.assert_error("has a script, which a model check cannot play");
    let lease = model_check("raft", &["--bug", "lease-without-drift"]);
    lease.assert_error("leases need a running clock");
}

#[test]
fn reports_expected_violations() {
    let disjoint = ["--servers", "2", "--set", "phase1-quorum=1", "--set", "phase2-quorum=1"];
    let options = [&disjoint[..], &["--max-depth", "11"]].concat();
    let text = model_check("paxos", &options).assert_status(2);
    text.assert_starts_with("Paxos: no unexpected violation in ");
    text.assert_prints("The first violates “Agreement”: Two values are chosen");
    text.assert_prints("can be disjoint.");
    synod(&["run", link_in(&text.stdout)], "").assert_prints("\nAgreement at ");

    let json = model_check("paxos", &[&options[..], &["--json"]].concat()).json();
    assert!(json["counterexample"].is_null());
    assert!(json["expected_violations"]["count"].as_u64().unwrap() > 1);
    assert_eq!(json["expected_violations"]["first"]["steps"].as_array().unwrap().len(), 10);

    let majorities = model_check("paxos", &["--servers", "2", "--max-depth", "11", "--json"]);
    assert!(majorities.json()["expected_violations"].is_null());
}

#[test]
fn missed_bug_comes_first() {
    let check = |args: &[&str]| model_check("raft", &[args, &["--max-states", "20"]].concat());
    for (args, reason) in [
        (["--bug", "longer-log-only"], "it needs a longer run"),
        (["--set", "bug=old-term-commit"], "it needs a longer run"),
        (["--bug", "vote-not-durable"], "it lies beyond this search"),
        (["--bug", "fixed-timeout"], "it stalls the cluster"),
    ] {
        let output = check(&args).assert_status(2);
        let first_line = output.stdout.lines().next().unwrap();
        assert!(first_line.contains(&format!("is real, but was not found: {reason}")), "{args:?}");
    }
    let missed = &check(&["--bug", "old-term-commit", "--json"]).json()["missed_bug"];
    assert_eq!(missed["example"], "old-term-entry-broken");
    assert!(check(&["--json"]).json()["missed_bug"].is_null());
}

#[test]
fn parses_disk_mode() {
    let check = |disks| model_check("paxos", &["--max-states", "100", "--disks", disks]);
    check("Fast").assert_prints("0 duplicates, fast disks, “c1");
    check("any").assert_prints("0 duplicates, “c1");
    check("slow").assert_error("choose from any, fast");
}

/// A scenario file with a stopped clock and these steps.
fn prefix_run(settings: &str, steps: &[&str]) -> String {
    let step = |(index, command)| {
        format!("[[intervention]]\nat = \"0s\"\nnth = {index}\ndo = \"{command}\"\n")
    };
    let steps: String = (4..).zip(steps).map(step).collect();
    format!("system = \"raft\"\nclock = \"stopped\"\n{settings}{steps}")
}

#[test]
#[ignore = "slow: explores many states"]
fn starts_from_end_of_run() {
    let settings = "[config]\nservers = 3\nclients = 1\nthink = \"off\"\nnoop = true\n";
    let buggy = format!("{settings}bug = \"vote-not-durable\"\n");
    let steps = ["timeout s1 election", "deliver s1>s2#1", "power off s2"];
    let from = ["model-check", "raft", "--from", "-", "--timeouts", "1", "--crashes", "0"];
    let found = synod(&from, &prefix_run(&buggy, &steps)).assert_status(1);
    found.assert_starts_with("One vote per term is violated after 5 steps: ");
    found.assert_prints("\n   3  power off s2\n   4  restart s2\n");
    found.assert_prints(", a prefix of 3 steps, ");
    let replay = synod(&["run", link_in(&found.stdout)], "");
    assert!(replay.status == 1 && !replay.stdout.contains("Skipped"), "{}", replay.stdout);
    // Without the bug, a server requests votes only after its own vote is on disk.
    let steps = ["timeout s1 election", "sync s1", "deliver s1>s2#1", "power off s2"];
    synod(&from, &prefix_run(settings, &steps)).assert_status(0);

    let (valid, conflict) = (prefix_run(settings, &steps), "takes its settings from the run");
    for (extra_args, file, message) in [
        (&["--servers", "5"][..], valid.clone(), conflict),
        (&["--set", "noop=off"], valid.clone(), conflict),
        (&["--bug", "half-quorum"], valid.clone(), conflict),
        (&[], "system = \"zookeeper\"\n".to_owned(), "is for zookeeper, not raft"),
        (&[], valid.replace("stopped", "runs"), "must have a stopped clock"),
        (&[], prefix_run(settings, &["restart s2"]), "fails at “restart s2”"),
        (
            &[],
            prefix_run(&buggy, &[&steps[..], &["restart s2", "timeout s2 election"]].concat()),
            "“timeout s2 election”: One vote per term is already violated there",
        ),
    ] {
        synod(&[&from[..], extra_args].concat(), &file).assert_error(message);
    }
}

#[test]
#[ignore = "slow: explores many states"]
fn rejects_invalid_arguments() {
    for (args, message) in [
        (&["--bug", "none"][..], "choose from vote-not-durable"),
        (&["--invariant", "Peace"], "Unknown invariant “Peace”"),
        (&["--timeouts", "soon"], "election=2,heartbeat=1"),
        (&["--timeouts", "elections=2"], "Unknown timer “elections” (choose from election"),
        (&["--servers", "12"], "from 1 to 9"),
        (&["--ask", "c1 sing"], "put x 7"),
        (&["--max-states", "0"], "whole number from 1"),
        (&["--seeds", "1..2"], "--seeds"),
    ] {
        model_check("raft", args).assert_error(message);
    }
    synod(&["model-check"], "").assert_error("<SYSTEM>");
    model_check("tides", &[]).assert_error("Unknown system “tides”");
    synod(&["shrink"], "").assert_error("<RUN>");
    let correct = synod(&["shrink", "-"], "system = \"raft\"\nuntil = \"2s\"\n");
    correct.assert_error("This run violates no invariant");
}
