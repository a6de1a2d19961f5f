//! The discovery metrics under link faults and etcd faults.

use run_format::file;
use view_model::Leadership;

use crate::simulation::TestSimulation;

const SECOND: u64 = 1_000_000;

/// Runs for 20 s, injects the faults, and runs for `seconds` more.
fn run_with_faults(config: &str, faults: &[&str], seconds: u64) -> TestSimulation {
    let saved = file::read(&format!("system = 'registry'\nconfig = {{ {config} }}")).expect(config);
    let mut run = TestSimulation::at(&saved, 20 * SECOND);
    for fault in faults {
        run.act(fault, 0);
    }
    run.seek((20 + seconds) * SECOND);
    run
}

fn seconds(run: &mut TestSimulation, metric: &str) -> u64 {
    run.metric(metric).expect(metric) / SECOND
}

fn leadership(run: &mut TestSimulation) -> Leadership {
    run.frame().metrics.leader.expect("etcd has a leader")
}

#[test]
#[ignore = "slow: plays long or many runs"]
fn unreachable_instance_counts_as_failed() {
    let losses =
        ["lose request 1000 to i2", "lose response 1000 from i2", "delay c1 i2 constant 2s"];
    for fault in ["cut c1 i2", "cut c1 > i2", "cut i2 > c1", "clog c1 i2"].into_iter().chain(losses)
    {
        let mut run = run_with_faults("discovery = 'watch'", &["cut c1 r1", fault], 100);
        assert_eq!(seconds(&mut run, "failure_window"), 99, "{fault}");
    }
    let mut run = run_with_faults("discovery = 'watch'", &["cut c1 r1"], 100);
    assert_eq!(run.metric("failure_window"), Some(0));
}

#[test]
#[ignore = "slow: plays long or many runs"]
fn isolation_and_crash_have_equal_metrics() {
    for backend in ["single", "consistent", "available"] {
        let config = format!("backend = '{backend}', self-preservation = 'off'");
        let [crashed, isolated] = ["crash i2", "isolate i2"].map(|fault| {
            let mut run = run_with_faults(&config, &[fault], 150);
            ["detection_time", "failure_window"].map(|metric| seconds(&mut run, metric))
        });
        assert!(crashed == isolated && 20 <= crashed[0], "{backend}: {crashed:?}, {isolated:?}");
    }
}

#[test]
#[ignore = "slow: plays long or many runs"]
fn etcd_outage_raises_downtime_alert() {
    let mut run =
        run_with_faults("backend = 'consistent'", &["crash r1", "crash r2", "crash r3"], 80);
    run.act("restart r1", 0).act("restart r2", 0).act("restart r3", 100_000);
    let downtime_us = leadership(&mut run).downtime_us;
    assert!((81 * SECOND..83 * SECOND).contains(&downtime_us), "{downtime_us}");
    let alerts = run.0.metrics().series().alerts;
    let alerts: Vec<_> = alerts.iter().map(|it| (it.label, it.from_us / SECOND)).collect();
    assert_eq!(alerts, [("Has leader", 50)]);
}

#[test]
fn only_etcd_has_leader_metrics() {
    for backend in ["single", "available"] {
        let mut run = run_with_faults(&format!("backend = '{backend}'"), &[], 1);
        assert_eq!(run.frame().metrics.leader, None);
    }
}

#[test]
#[ignore = "slow: plays long or many runs"]
fn cache_age_grows_while_watch_misses_changes() {
    let config = "backend = 'consistent', spares = 2, callers = 3, discovery = 'watch', \
                  poll-interval = '1s'";
    let mut hung = run_with_faults(config, &["fsync r2 constant 60s"], 1);
    // The first write blocks the leader r2, and the second comes after it is deposed.
    hung.act("i4 register", 4_000).act("i5 register", 50_000);
    assert!((40..50).contains(&seconds(&mut hung, "cache_age")), "{:?}", hung.metric("cache_age"));
    assert_eq!(leadership(&mut hung).changes, 1);
    assert!(seconds(hung.act("fsync r2 normal", 40_000), "cache_age") <= 1);

    let mut healthy = run_with_faults(config, &[], 1);
    healthy.act("i4 register", 4_000).act("i5 register", 50_000);
    assert!(seconds(&mut healthy, "cache_age") <= 1);
}

#[test]
fn cache_age_grows_behind_partitioned_peer() {
    let config = "backend = 'available', spares = 1, poll-interval = '1s', response-cache = 'off'";
    let mut run = run_with_faults(config, &["partition r2 c2 i2"], 1);
    assert_eq!(seconds(run.act("i4 register", 20_500), "cache_age"), 20);
    let mut connected = run_with_faults(config, &[], 1);
    assert!(seconds(connected.act("i4 register", 20_500), "cache_age") <= 1);
}
