//! Each invariant can be violated, and reports a broken assumption only if there is one.

use crate::deployment::{BACKENDS, Deployment};

/// The violations after a script, whose steps are actions and the milliseconds to wait after them.
fn verdicts(settings: &str, script: &[(&str, u64)]) -> Vec<String> {
    let mut it = Deployment::new(settings);
    for (actions, ms) in script {
        it.act(actions).wait(*ms);
    }
    it.verdicts()
}

/// Asserts that the script violates `invariant` with the bug, and nothing unexpected without it.
fn finds(flaw: &str, invariant: &str, settings: &str, script: &[(&str, u64)]) {
    let with = verdicts(&format!("{settings} flaw={flaw}"), script);
    assert!(with.contains(&format!("{invariant}: bug")), "{flaw}, {settings}: {with:?}");
    let without = verdicts(settings, script);
    assert!(!without.iter().any(|it| it.ends_with(": bug")), "{settings}: {without:?}");
}

#[test]
fn a_run_lists_only_the_invariants_that_it_puts_to_the_test() {
    let further = |settings| Deployment::seeded(settings, 0).invariants()[5..].to_vec();
    assert_eq!(further(""), ["Monotonic Reads", "Healthy Routing"]);
    assert_eq!(further("backend=available"), ["Bounded Eviction"]);
    assert_eq!(
        further("backend=available self-preservation=off discovery=watch"),
        ["Reliable Watch"]
    );
    assert_eq!(
        further("backend=consistent discovery=watch")[..2],
        ["Monotonic Reads", "Election Safety"]
    );
}

#[test]
fn completeness_and_consistent_view() {
    for backend in BACKENDS {
        finds("merge-lists", "Completeness", backend, &[("i1 deregister", 30_000)]);
        finds("merge-lists", "Consistent View", backend, &[("i1 deregister", 5_000)]);
        let cut_off = verdicts(backend, &[("isolate c1; crash i1", 30_000), ("heal all", 60_000)]);
        assert!(
            matches!(&cut_off[..], [it] if it.starts_with("Completeness: ") && it.contains("c1 could not reach r")),
            "{cut_off:?}"
        );
    }
}

#[test]
fn a_healed_fault_stops_excusing_a_stale_list() {
    finds(
        "merge-lists",
        "Completeness",
        "",
        &[("isolate c1; crash i1", 20_000), ("heal all", 30_000)],
    );
}

#[test]
fn a_message_that_is_still_in_flight_excuses_a_stale_list() {
    let clogged =
        verdicts("discovery=watch poll-interval=60s", &[("clog r1 c1; crash i1", 10_000)]);
    assert_eq!(clogged, ["Completeness: A message from r1 to c1 was delayed."]);
}

#[test]
fn accuracy() {
    finds("wall-clock-expiry", "Accuracy", "", &[("jump r1 1min; timeout r1 eviction", 1_000)]);
    for backend in BACKENDS {
        let paused = verdicts(backend, &[("pause i1", 6_000)]);
        assert!(
            matches!(&paused[..], [it] if it.starts_with("Accuracy: r") && it.contains("no heartbeat from i1 for")),
            "{paused:?}"
        );
    }
    let drifting = verdicts("ttl=1050ms eviction-interval=10ms", &[("drift r1 100000", 3_000)]);
    assert_eq!(drifting, ["Accuracy: The clock of r1 ran fast."]);
}

#[test]
fn no_resurrection() {
    let late_heartbeat =
        [("delay i1 r1 constant 1s; i1 heartbeat; delay i1 r1 normal; i1 deregister", 2_000)];
    finds("heartbeat-resurrects", "No Resurrection", "", &late_heartbeat);
    let forgetful = [("cut r1 r2; i1 deregister", 100), ("heal all; crash r1; restart r1", 100)];
    let expected = ["No Resurrection: r1 restarted and forgot the deregistration."];
    assert_eq!(verdicts("backend=available servers=2", &forgetful), expected);
}

#[test]
fn monotonic_reads() {
    let late_reply = [
        ("timeout c1 poll", 0),
        ("delay c1 r1 constant 5s", 10),
        ("delay c1 r1 normal; i1 deregister", 6_000),
    ];
    finds("late-reply", "Monotonic Reads", "", &late_reply);
    let restart = [("partition r1 c1; crash r1; restart r1", 15_000)];
    assert_eq!(
        verdicts("read-guard=off", &restart),
        ["Monotonic Reads: r1 restarted with an empty registry."]
    );
    let stale = verdicts("backend=consistent stale-reads=on read-guard=off", &restart);
    assert_eq!(stale, ["Monotonic Reads: r1 answered a stale read from its own state."]);
}

#[test]
fn the_invariants_without_assumptions() {
    finds(
        "silent-recovery",
        "Reliable Watch",
        "discovery=watch",
        &[("pause i1", 5_000), ("resume i1", 1_000)],
    );
    finds("ignore-health", "Healthy Routing", "", &[("crash i1", 8_000)]);
    finds("initially-passing", "Initial Health", "check-interval=2s", &[]);
    for servers in ["cut r1 i1", "isolate r1"] {
        finds(
            "no-self-preservation",
            "Bounded Eviction",
            "backend=available servers=1",
            &[(servers, 8_000)],
        );
    }
}

#[test]
fn the_invariants_of_raft_watch_the_members() {
    let script = [("wipe r1; wipe r2; isolate r3", 100), ("return r1; return r2", 10_000)];
    let found = verdicts("backend=consistent", &script);
    assert!(
        found.iter().any(|it| it.starts_with("Log Matching: Raft does not tolerate")),
        "{found:?}"
    );
}
