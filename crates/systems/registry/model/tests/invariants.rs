//! Each invariant can be violated, and reports a broken assumption only if there is one.

use crate::deployment::{BACKENDS, Deployment};

/// The violations after a script, whose steps are actions and the milliseconds to wait after them.
fn violations(settings: &str, script: &[(&str, u64)]) -> Vec<String> {
    let mut run = Deployment::new(settings);
    for (actions, ms) in script {
        run.act(actions).wait(*ms);
    }
    run.violations()
}

/// Asserts that the script violates `invariant` with the bug, and nothing unexpected without it.
fn assert_detects(bug: &str, invariant: &str, settings: &str, script: &[(&str, u64)]) {
    let with = violations(&format!("{settings} bug={bug}"), script);
    assert!(with.contains(&format!("{invariant}: bug")), "{bug}, {settings}: {with:?}");
    let without = violations(settings, script);
    assert!(!without.iter().any(|it| it.ends_with(": bug")), "{settings}: {without:?}");
}

fn assert_single_violation(all: &[String], prefix: &str, cause: &str) {
    assert!(matches!(all, [it] if it.starts_with(prefix) && it.contains(cause)), "{all:?}");
}

#[test]
fn checks_only_applicable_invariants() {
    let optional = |settings| Deployment::seeded(settings, 0).invariants()[5..].to_vec();
    assert_eq!(optional(""), ["Monotonic Reads", "Healthy Routing"]);
    assert_eq!(optional("backend=available"), ["Bounded Eviction"]);
    let watching = optional("backend=available self-preservation=off discovery=watch");
    assert_eq!(watching, ["Reliable Watch"]);
    let etcd = optional("backend=consistent discovery=watch");
    assert_eq!(etcd[..2], ["Monotonic Reads", "Election Safety"]);
}

#[test]
#[ignore = "slow: plays long or many runs"]
fn detects_incomplete_and_inconsistent_lists() {
    for backend in BACKENDS {
        assert_detects("merge-lists", "Completeness", backend, &[("i1 deregister", 30_000)]);
        assert_detects("merge-lists", "Consistent View", backend, &[("i1 deregister", 5_000)]);
        let isolated =
            violations(backend, &[("isolate c1; crash i1", 30_000), ("heal all", 60_000)]);
        assert_single_violation(&isolated, "Completeness: ", "c1 could not reach r");
    }
}

#[test]
fn healed_fault_does_not_mask_bug() {
    let script = [("isolate c1; crash i1", 20_000), ("heal all", 30_000)];
    assert_detects("merge-lists", "Completeness", "", &script);
}

#[test]
fn delayed_message_explains_stale_list() {
    let clogged =
        violations("discovery=watch poll-interval=60s", &[("clog r1 c1; crash i1", 10_000)]);
    assert_eq!(clogged, ["Completeness: A message from r1 to c1 was delayed."]);
}

#[test]
fn detects_false_eviction() {
    let clock_jump = [("jump r1 1min; timeout r1 eviction", 1_000)];
    assert_detects("wall-clock-expiry", "Accuracy", "", &clock_jump);
    for backend in BACKENDS {
        let paused = violations(backend, &[("pause i1", 6_000)]);
        assert_single_violation(&paused, "Accuracy: r", "no heartbeat from i1 for");
    }
    let drifting = violations("ttl=1050ms eviction-interval=10ms", &[("drift r1 100000", 3_000)]);
    assert_eq!(drifting, ["Accuracy: The clock of r1 ran fast."]);
}

#[test]
fn detects_resurrected_instance() {
    let late_heartbeat =
        [("delay i1 r1 constant 1s; i1 heartbeat; delay i1 r1 normal; i1 deregister", 2_000)];
    assert_detects("heartbeat-resurrects", "No Resurrection", "", &late_heartbeat);
    let lost_deregistration =
        [("cut r1 r2; i1 deregister", 100), ("heal all; crash r1; restart r1", 100)];
    let expected = ["No Resurrection: r1 restarted and forgot the deregistration."];
    assert_eq!(violations("backend=available servers=2", &lost_deregistration), expected);
}

#[test]
fn detects_non_monotonic_reads() {
    let late_reply = [
        ("timeout c1 poll", 0),
        ("delay c1 r1 constant 5s", 10),
        ("delay c1 r1 normal; i1 deregister", 6_000),
    ];
    assert_detects("late-reply", "Monotonic Reads", "", &late_reply);
    let restart = [("partition r1 c1; crash r1; restart r1", 15_000)];
    let emptied = violations("read-guard=off", &restart);
    assert_eq!(emptied, ["Monotonic Reads: r1 restarted with an empty registry."]);
    let stale = violations("backend=consistent stale-reads=on read-guard=off", &restart);
    assert_eq!(stale, ["Monotonic Reads: r1 answered a stale read from its own state."]);
}

#[test]
fn detects_health_watch_and_eviction_bugs() {
    let recovery = [("pause i1", 5_000), ("resume i1", 1_000)];
    assert_detects("silent-recovery", "Reliable Watch", "discovery=watch", &recovery);
    assert_detects("ignore-health", "Healthy Routing", "", &[("crash i1", 8_000)]);
    assert_detects("initially-passing", "Initial Health", "check-interval=2s", &[]);
    for fault in ["cut r1 i1", "isolate r1"] {
        let settings = "backend=available servers=1";
        assert_detects("no-self-preservation", "Bounded Eviction", settings, &[(fault, 8_000)]);
    }
}

#[test]
fn etcd_backend_checks_raft_invariants() {
    let script = [("wipe r1; wipe r2; isolate r3", 100), ("return r1; return r2", 10_000)];
    let found = violations("backend=consistent", &script);
    let expected = "Log Matching: Raft does not tolerate";
    assert!(found.iter().any(|it| it.starts_with(expected)), "{found:?}");
}
