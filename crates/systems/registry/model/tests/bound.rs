//! The measured failure window stays within the computed bound, and comes close to it.

use verify::Rng;

use crate::deployment::{Deployment, LATENCY};

/// Checks the time from a crash to the last request to that instance, for random crash times.
fn check(settings: &str) {
    let settings = format!("instances=2 callers=2 request-interval=200ms {settings}");
    let bound = Deployment::seeded(&settings, 0).config().failure_window(LATENCY).0;
    let window = |seed| {
        let mut run = Deployment::seeded(&settings, seed);
        let crashed = run.wait(Rng::new(seed).between(4_000, 9_000)).now;
        let requests = run.act("crash i1").wait(bound / 1_000 + 1_500).requests_to("i1");
        // Each caller may have had a request in flight.
        let failures = requests.len()..=requests.len() + 2;
        assert!(failures.contains(&run.failed), "seed {seed}: {settings}");
        assert!(run.violations().is_empty(), "seed {seed}: {settings}");
        requests.last().map_or(0, |last| last.0 - crashed.0)
    };
    let longest = (0..test_tier::pick(25, 400)).map(window).max().expect("at least one seed");
    let percent = longest * 100 / bound;
    assert!(longest <= bound && 70 <= percent, "{longest} of {bound} µs: {settings}");
}

#[test]
#[ignore = "slow: plays many seeds"]
fn single_server_drops_dead_instance_in_time() {
    check("discovery=poll");
    check("discovery=watch");
    check("discovery=watch ttl=30s check-interval=1s check-timeout=500ms");
}

#[test]
#[ignore = "slow: plays many seeds"]
fn etcd_drops_dead_instance_in_time() {
    check("backend=consistent discovery=poll");
    check("backend=consistent discovery=poll stale-reads=on");
    check("backend=consistent discovery=watch");
}

#[test]
#[ignore = "slow: plays many seeds"]
fn eureka_drops_dead_instance_in_time() {
    let peers = "backend=available self-preservation=off response-cache=700ms";
    check(peers);
    check(&format!("{peers} doubled-lease=on balancer-cache=1300ms"));
}
