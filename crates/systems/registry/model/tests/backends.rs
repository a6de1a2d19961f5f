//! Backend-specific behaviour, and the incidents that it causes.

use registry::{Note, ServerNote};

use crate::deployment::Deployment;
use crate::simulation::TestSimulation;

const EUREKA: &str = "backend=available heartbeat=30s ttl=90s eviction-interval=60s response-cache=30s \
    poll-interval=30s request-interval=5s";

#[test]
fn crashed_instance_critical_before_removal() {
    let mut run = Deployment::new("");
    assert_eq!(run.act("crash i2").wait(2_000).table("r1"), "i1 i2 i3");
    assert_eq!(run.wait(2_100).table("r1"), "i1 i2! i3");
    assert_eq!(run.wait(6_000).table("r1"), "i1 i3");
}

#[test]
#[ignore = "slow: plays long or many runs"]
fn critical_instance_is_deregistered_after_timeout() {
    let slow =
        "heartbeat=20s ttl=60s eviction-interval=20s poll-interval=5min request-interval=off";
    for (limit, minutes, is_kept) in [("off", 300, true), ("2h", 120, true), ("2h", 123, false)] {
        let mut run = TestSimulation::new(&format!("{slow} deregister-after={limit}"));
        let table = run.act("crash i3", minutes * 60_000).line("r1");
        assert_eq!(table.contains("i3"), is_kept, "{limit}, after {minutes} min");
    }
}

#[test]
fn health_checks_respect_thresholds() {
    let mut run = Deployment::new(
        "check-interval=1s check-timeout=500ms check-failures=3 check-successes=2 spares=1",
    );
    run.wait(100).act("i1 fail; i2 hang; i4 register");
    assert_eq!(run.wait(1_000).table("r1"), "i1 i2 i3 i4!");
    assert_eq!(run.wait(1_000).table("r1"), "i1 i2 i3 i4");
    assert_eq!(run.wait(1_000).table("r1"), "i1! i2 i3 i4");
    assert_eq!(run.wait(500).table("r1"), "i1! i2! i3 i4");
    assert_eq!(run.act("i1 recover").wait(1_000).table("r1"), "i1! i2! i3 i4");
    assert_eq!(run.wait(1_000).table("r1"), "i1 i2! i3 i4");
}

#[test]
fn only_ap_backend_registers_in_minority() {
    for (backend, targets) in [("consistent", "i1 i2 i3"), ("available", "i1 i2 i3 i4")] {
        let mut run = Deployment::new(&format!("backend={backend} spares=1 response-cache=1s"));
        run.act("partition r1 c1 i4; i4 register").wait(10_000);
        assert_eq!([run.targets("c1"), run.targets("c2")], [targets, "i1 i2 i3"], "{backend}");
        run.act("heal all").wait(10_000);
        assert_eq!([run.targets("c1"), run.targets("c2")], ["i1 i2 i3 i4"; 2], "{backend}");
    }
}

#[test]
fn restarted_peer_copies_registry() {
    let mut run = Deployment::new(EUREKA);
    assert_eq!(run.act("crash r2; restart r2").wait(100).table("r2"), "i1 i2 i3");
    assert!(run.has_note(ServerNote::Ready));
}

#[test]
fn self_preservation_keeps_crashed_instances() {
    let mut run = Deployment::new(&format!("{EUREKA} servers=1 instances=10"));
    run.wait(120_000).act("crash i1; crash i2");
    assert_eq!(run.wait(600_000).node("r1").rows().len(), 10);
    assert_eq!(run.violations(), ["Completeness: r1 suspended eviction for self-preservation."]);
    assert_eq!(run.act("r1 self-preservation off").wait(60_000).node("r1").rows().len(), 8);

    let mut run = Deployment::new(&format!("{EUREKA} servers=1 instances=10 drain=65s"));
    assert_eq!(run.wait(120_000).act("i1 deregister; i2 deregister").wait(600_000).failed, 0);
    assert_eq!(run.violations(), [""; 0]);
}

#[test]
fn fast_heartbeats_defeat_self_preservation() {
    for (expected, is_preserved) in [("30s", false), ("10s", true)] {
        let mut run = Deployment::new(&format!(
            "{EUREKA} servers=1 instances=4 heartbeat=10s expected-heartbeat={expected}"
        ));
        run.wait(120_000).act("cut r1 i1; cut r1 i2").wait(300_000);
        assert_eq!(run.table("r1") == "i1 i2 i3 i4", is_preserved, "{expected}");
    }
}

#[test]
#[ignore = "slow: plays long or many runs"]
fn eureka_cache_delays_add_up() {
    let waits = (0..30).map(|seed| {
        let settings = format!("{EUREKA} instances=1 spares=1 callers=1 register-delay=30s balancer-cache=30s request-interval=1s");
        let mut run = Deployment::seeded(&settings, seed);
        let started = run.wait(100_000 + seed * 1_000).now;
        (run.act("i2 register").wait(123_000).requests_to("i2")[0].0 - started.0) / 1_000_000
    });
    assert!((100..123).contains(&waits.max().unwrap()));
}

#[test]
#[ignore = "slow: plays long or many runs"]
fn restarted_registry_refuses_reads_until_caught_up() {
    for backend in ["consistent stale-reads=on", "available response-cache=off", "single"] {
        for (guard, targets) in [("off", ""), ("on", "i1 i2 i3")] {
            let mut run = Deployment::new(&format!("backend={backend} read-guard={guard} ttl=30s"));
            run.act("partition r1 c1; crash r1; restart r1").wait(20_000);
            assert_eq!(run.targets("c1"), targets, "{backend}");
            let rejection = Note::Server(ServerNote::ReadRejected(run.id("c1")));
            assert_eq!(run.has_note(rejection), guard == "on", "{backend}");
            assert_eq!(run.act("heal all").wait(20_000).targets("c1"), "i1 i2 i3", "{backend}");
        }
    }
}
