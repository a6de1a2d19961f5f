//! A stall despite a healthy majority is expected only if a fault outside that majority caused it.

use run_format::SavedRun;
use system_api::Cluster;
use verify::fuzz::{FuzzRun, PROGRESS, Stall, stall_at_end};

use crate::harness::{Sim, assert_all_systems, scripted};

fn stall(run: &SavedRun) -> Option<Stall> {
    let entry = synod_catalog::find(&run.system).expect("the name is in the catalog");
    stall_at_end::<Cluster>(entry.system, run)
}

const fn expected(cause: &'static str) -> Stall {
    Stall { cause, is_expected: true }
}

const fn unexpected(cause: &'static str) -> Stall {
    Stall { cause, is_expected: false }
}

/// A run on a network that is fast enough to count as healthy.
fn run(system: &str, config: &str, seconds: u64, actions: &[(u64, &str)]) -> SavedRun {
    let fields = format!(
        "system = '{system}'\nuntil = '{seconds}s'\nnetwork = {{ delay = 'uniform 1ms 4ms' }}\nconfig = {{ {config} }}"
    );
    scripted(&fields, actions)
}

/// Idle clients cause a stall that is unrelated to any server.
#[test]
#[ignore = "slow: plays runs until they stall"]
fn unrelated_fault_does_not_hide_liveness_bug() {
    assert_all_systems(|entry| {
        let (config, seconds) = match entry.name {
            "raft" => ("think = 'off', timers = 'etcd', timeout = '100ms'", 60),
            "pbft" => ("think = 'off', view-change-timeout = '100ms', status = '10s'", 600),
            "redis" => ("think = 'off', deployment = 'redlock', ttl = '1s', timeout = '800ms'", 60),
            "registry" => (
                "backend = 'consistent', poll-interval = '10min', heartbeat = '1s', ttl = '3s'",
                60,
            ),
            "zookeeper" => ("", 700),
            "etcd" | "paxos" | "multipaxos" => ("think = 'off'", 120),
            other => panic!("add settings with idle clients for {other} to {}", file!()),
        };
        let mut sim = Sim::played(&SavedRun { seed: 0, ..run(entry.name, config, 5, &[]) });
        let server = sim.leader().unwrap_or_else(|| sim.frame().scene.actors.remove(1)).name;
        let failure = |verb| {
            let fault = format!("{verb} {server}");
            // With this seed, PBFT's first primary is the replica that need not be correct.
            let run = run(entry.name, config, seconds, &[(5_000, &fault)]);
            let stall = stall(&SavedRun { seed: 0, ..run });
            stall
                .is_none_or(|it| it.is_expected)
                .then(|| format!("{}, “{fault}”: {stall:?}", entry.name))
        };
        ["crash", "pause", "isolate", "clog"].into_iter().filter_map(failure).collect()
    });
}

#[test]
#[ignore = "slow: plays runs until they stall"]
fn multipaxos_stalls_have_causes() {
    let fuzzer = multipaxos_model::ENTRY.fuzz.unwrap();
    for (seed, cause) in [
        (372, "competing ballots"),
        (8, "leader partly connected"),
        (986, "membership change missed"),
        (385, "no requests reach the leader"),
    ] {
        let FuzzRun { excuses, failure, .. } = (fuzzer.run)(seed, None);
        assert_eq!((excuses.iter().find_map(|it| it.stall), failure), (Some(cause), None));
    }
}

/// With equal timeouts, Raft's servers split their votes whether or not a faulty server disrupts
/// them.
#[test]
#[ignore = "slow: plays runs until they stall"]
fn split_votes_not_blamed_on_faulty_server() {
    let fuzzer = raft_model::ENTRY.fuzz.unwrap();
    let ends_in_isolation = |outcome: &FuzzRun| {
        let commands = outcome.run.interventions.iter().map(|it| &it.command);
        let mut faults = commands.filter(|it| !it.starts_with('c') || it.starts_with("cut"));
        outcome.failure.as_ref().is_some_and(|it| it.invariant == PROGRESS)
            && faults.next_back().is_some_and(|it| it.starts_with("isolate"))
    };
    // The search starts at the first seed that ends in this way.
    let mut outcomes = (110..2_000).map(|seed| (fuzzer.run)(seed, Some("fixed-timeout")));
    let outcome =
        outcomes.find(ends_in_isolation).expect("some run stalls with an isolated server");
    assert!(stall(&outcome.run).is_some_and(|it| !it.is_expected));
}

#[test]
#[ignore = "slow: plays runs until they stall"]
fn short_retry_delay_livelocks_redlock() {
    let stalls = |timeout: &str, retry_delay: &str| -> Vec<Stall> {
        let config = format!(
            "deployment = 'redlock', servers = 3, clients = 3, ttl = '1s', work = '20ms', think = '20ms', \
             timeout = '{timeout}', retry-delay = '{retry_delay}'"
        );
        let run = run("redis", &config, 30, &[(1_000, "clog s3")]);
        (0..12).filter_map(|seed| stall(&SavedRun { seed, ..run.clone() })).collect()
    };
    let mut split = stalls("450ms", "10ms");
    split.dedup();
    assert_eq!(split, [expected("split majority")]);
    assert_eq!(stalls("450ms", "500ms"), []);
}

#[test]
fn lock_stalls_only_if_quorum_of_clocks_jumps_back() {
    let after = |actions: &[(u64, &str)]| {
        let config = "deployment = 'redlock', servers = 3, ttl = '1s', think = 'off', work = 'off'";
        let holder = [(100, "c1 acquire"), (200, "crash c1")];
        stall(&run("redis", config, 30, &[&holder, actions].concat()))
    };
    let (first, second) = ((300, "jump s1 -600s"), (300, "jump s2 -600s"));
    let contender = (25_000, "c2 acquire");
    assert_eq!(after(&[first, second, contender]), Some(expected("clock set back")));
    assert_eq!(after(&[first, contender]), None);
    assert_eq!(after(&[first]), Some(unexpected("no acquisition")));
    let manual =
        [(300, "c2 -h s1 PEXPIRE lock 600000"), (300, "c2 -h s2 PEXPIRE lock 600000"), contender];
    assert_eq!(after(&manual), Some(unexpected("no acquisition")));
}

#[test]
fn missing_failover_violates_liveness() {
    let after = |actions: &[(u64, &str)]| {
        let config = "deployment = 'sentinel', ttl = '1s', think = '100ms', work = '20ms', down-after = '60s'";
        stall(&run("redis", config, 55, actions))
    };
    let cut_off = after(&[(1_000, "cut s1 c1"), (1_000, "cut s1 c2")]);
    assert_eq!(cut_off, Some(expected("master unusable")));
    for fault in ["pause s1", "isolate s1"] {
        assert_eq!(after(&[(1_000, fault)]), Some(unexpected("no acquisition")), "{fault}");
    }
}

#[test]
#[ignore = "slow: plays runs until they stall"]
fn slow_leader_starves_callers() {
    let config = "backend = 'consistent', heartbeat = '1s', ttl = '3s', poll-interval = '1s', \
        registry-timeout = '100ms'";
    let after = |actions| stall(&run("registry", config, 60, actions));
    assert_eq!(after(&[(5_000, "slow leader 100")]), Some(expected("slow leader")));
    assert_eq!(after(&[(5_000, "pause leader")]), None);
}
