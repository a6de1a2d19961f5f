//! How nodes and the chart are rendered, and the figures that the scenarios quote.

use playback::{AtStops, Pace};
use scene::Panel;

use crate::deployment::BACKENDS;
use crate::simulation::TestSimulation;

#[test]
fn crashed_instance_shown_as_stale() {
    for backend in BACKENDS {
        let mut run = TestSimulation::new(backend);
        assert!(!run.line("r1").contains("stale"));
        assert!(run.line("c1").contains("sends to i1 / i2 / i3"));
        run.act("crash i3", 500);
        assert!(run.line("r1").contains("i3 passing (stale)"), "{backend}");
        let expected = "i3 (stale), sends to i1 / i2, sends failing requests to i3";
        assert!(run.line("c1").contains(expected));
        run.seek(20_000_000);
        assert!(!run.line("r1").contains("stale") && !run.line("c1").contains("i3"), "{backend}");
    }
}

#[test]
fn only_partitioned_caller_shown_as_stale() {
    let mut run = TestSimulation::new("");
    run.act("cut c1 i2", 100);
    let stale = ["c1", "c2", "r1"].map(|name| run.line(name).contains("stale"));
    assert_eq!(stale, [true, false, false]);
}

#[test]
fn chart_and_metrics_measure_crash() {
    let mut run = TestSimulation::scenario("stale-cache");
    let (chart, requests) = (run.chart(), run.frame().metrics.requests);
    let failed: u32 = chart.bars.iter().map(|bar| bar.failed).sum();
    assert_eq!((chart.total.succeeded, failed), (requests.succeeded, requests.indeterminate));
    assert!(chart.describe().ends_with("failures between 20 s and 77 s"), "{}", chart.describe());
    assert_eq!(run.metric("failed_requests"), Some(failed.into()));
    assert_eq!(run.metric("dead_instance_requests"), Some(failed.into()));
    assert_eq!(run.metric("detection_time"), Some(29_500_000));
    assert_eq!(run.metric("failure_window").map(|us| us / 1_000_000), Some(56));
    assert!(run.metric("i3_requests") < run.metric("i1_requests"));
    assert_eq!(run.metric("i4_requests"), None);
    assert_eq!(run.seek(58_000_000).metric("cache_age").map(|us| us / 1_000_000), Some(10));
}

#[test]
fn chart_waits_for_commanded_request() {
    let mut run = TestSimulation::new("request-interval=off");
    assert!(!run.frame().scene.panels.iter().any(|panel| matches!(panel, Panel::Chart(_))));
    assert_eq!(run.act("c1 request", 500).chart().total.succeeded, 1);
}

#[test]
fn chart_widens_bars_then_scrolls() {
    let mut run =
        TestSimulation::new("callers=1 instances=1 request-interval=1s heartbeat=30s ttl=90s");
    for (second, from_s, interval_s) in [(99, 0, 1), (150, 0, 2), (399, 0, 4), (1_001, 604, 4)] {
        let chart = run.seek(second * 1_000_000 + 500_000).chart();
        assert_eq!((chart.from_s, chart.interval_s), (from_s, interval_s), "{second}");
        assert_eq!(u64::from(chart.peak()), interval_s);
    }
}

#[test]
#[ignore = "slow: lays out many pictures"]
fn lossless_scenarios_fail_no_requests() {
    for slug in [
        "register-and-discover",
        "retry-elsewhere",
        "rolling-deploy",
        "registry-outage",
        "refuse-until-caught-up",
    ] {
        let total = TestSimulation::scenario(slug).chart().total;
        assert!(total.failed == 0 && 300 < total.succeeded, "{slug}: {total:?}");
    }
}

#[test]
fn auto_speed_fast_forwards_through_ttl() {
    let mut run = TestSimulation::scenario("stale-cache");
    let simulation = &mut run.seek(27_000_000).0;
    let (mut pace, mut now_ms) = (Pace::new(simulation, 0.0, Pace::STEPS_AHEAD), 0.0);
    while simulation.position().at_us < 49_000_000 {
        now_ms += 16.0;
        pace.advance(simulation, None, (now_ms, 16.0), AtStops::Continue, &mut || true);
    }
    assert!(now_ms < 7_000.0, "22 simulated seconds take {now_ms} ms");
}

#[test]
fn instance_is_registering_until_the_reply() {
    let mut run = TestSimulation::scenario("register-and-discover");
    assert!(run.seek(15_000).line("i1").contains("registering"));
    assert!(!run.seek(25_000).line("i1").contains("registering"));
}
