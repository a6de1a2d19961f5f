//! Under every fault, the metrics show the outages that clients observed, and no others.
//!
//! Clients write continuously, so the gaps between their successes are the outages. Those are read
//! from the steps of the run, which the metrics do not use.

use std::collections::BTreeMap;
use std::ops::Range;

use playback::RunEdit;
use scene::{Actor, ActorId, Group};
use view_model::{Leadership, Metrics, RequestEvent};

use super::faults::{faults, menu_items};
use crate::harness::{Deployment, MS, SECOND, Sim, assert_all_systems, group_of, scripted, share};

/// The interval between two writes of a client.
const SLICE_US: u64 = 200 * MS;
const SLICES: u64 = 30;
/// The maximum time between a success of a client and its next write.
const IDLE_US: u64 = 500 * MS;
/// The maximum time that clients need to find a working leader.
const RECOVERY_US: u64 = 700 * MS;
const STALL_ALERT: &str = "No write succeeded for more than 1 s";
const FAILURE_WINDOW: &str = "failure_window";

/// The faults of a run, which begin together.
struct Case {
    faults: Vec<String>,
    /// The affected client, if any.
    client: Option<ActorId>,
}

impl Case {
    fn has_fault(&self, prefixes: &[&str]) -> bool {
        self.faults.iter().any(|command| prefixes.iter().any(|it| command.starts_with(it)))
    }

    /// Whether only clients and their messages are affected.
    fn affects_only_clients(&self) -> bool {
        self.client.is_some() || self.has_fault(&["lose request ", "lose reply ", "lose command "])
    }
}

/// What the clients of a run observed.
#[derive(Default)]
struct Observed {
    /// When each client began its first write, and when each of its writes succeeded.
    progress: BTreeMap<ActorId, Vec<u64>>,
    /// From the beginning to the end of each successful write.
    successes: Vec<Range<u64>>,
    /// When requests failed.
    failures: Vec<u64>,
    /// The longest time under load in which nothing was committed. Unbounded without a log.
    uncommitted_us: u64,
    end_us: u64,
}

/// What the metrics of a run report.
#[derive(Clone)]
struct Reported {
    metrics: Metrics,
    has_alert: bool,
    /// The slices in which there was no leader at any time.
    leaderless: Vec<Range<u64>>,
}

/// The deployments of a system, with write-only clients and short timeouts.
fn deployments(entry: &'static system_api::SystemEntry) -> Vec<Deployment> {
    let settings: &[(&str, &str)] = match entry.name {
        // One client, because waiting for another lock holder is not an outage.
        "redis" => &[
            ("clients", "1"),
            ("think", "50ms"),
            ("work", "50ms"),
            ("ttl", "500ms"),
            ("timeout", "350ms"),
            ("retry-delay", "50ms"),
            ("persistence", "always"),
        ],
        "registry" => &[("request-interval", "100ms"), ("request-timeout", "200ms")],
        "zookeeper" => &[("clients", "3")],
        "etcd" => &[("think", "off"), ("timeout", "300ms"), ("failover-after", "200ms")],
        _ => &[("clients", "2"), ("think", "off"), ("timeout", "200ms")],
    };
    let mut all = Deployment::variants(entry);
    let topology_keys = ["think", "deployment", "backend", "roles"];
    all.retain(|it| {
        it.run.config.iter().all(|setting| topology_keys.contains(&setting.key.as_str()))
    });
    let loaded = |it| settings.iter().fold(it, |it: Deployment, (key, value)| it.with(key, value));
    let all: Vec<Deployment> = all.into_iter().map(loaded).collect();
    let is_valid = all.iter().all(|it| synod_catalog::open(&it.run).is_ok());
    assert!(is_valid, "add the settings of {} to `deployments` in {}", entry.name, file!());
    all
}

/// Whether the settings make clients send requests by themselves. Otherwise the test does.
fn has_automatic_load(deployment: &Deployment) -> bool {
    deployment.run.config.iter().any(|setting| {
        ["think", "request-interval"].contains(&setting.key.as_str()) && setting.value != "off"
    })
}

/// The faults of the menu, and their worst forms for the leader or else the first server.
fn cases(sim: &mut Sim) -> Vec<Case> {
    let mut from_menu = faults(sim);
    let losses =
        menu_items(sim).into_iter().filter(|it| it.node.is_none() && it.action.verb == "lose");
    from_menu.extend(losses.filter(|it| it.action.disabled.is_none() && !test_tier::is_long()));
    let from_menu = from_menu.into_iter().map(|item| Case {
        faults: vec![item.action.command],
        client: item.node.filter(|it| it.group == Group::Client).map(|it| it.id),
    });
    let servers = sim.nodes(Group::Server);
    let target = sim.leader().unwrap_or_else(|| servers[0].clone());
    let peers = servers.iter().filter(|it| group_of(it) == group_of(&target) && it.id != target.id);
    let (name, peers) = (&target.name, peers.map(|it| it.name.as_str()).collect::<Vec<_>>());
    let each = |fault: &dyn Fn(&str) -> String| peers.iter().map(|peer| fault(peer)).collect();
    let worst: [Vec<String>; 11] = [
        vec![format!("fsync {name} constant 3s")],
        vec![format!("stall {name} constant 3s")],
        vec![format!("slow {name} 1000")],
        vec![format!("flap {name} off 1500ms on 500ms")],
        vec![format!("partition {name} c1")],
        vec!["loss 1000".to_owned()],
        each(&|peer| format!("fsync {peer} constant 3s")),
        each(&|peer| format!("cut {name} > {peer}")),
        each(&|peer| format!("cut {peer} > {name}")),
        each(&|peer| format!("pause {peer}")),
        Vec::new(),
    ];
    from_menu.chain(worst.map(|faults| Case { faults, client: None })).collect()
}

/// Plays 1 s of load, 4 s with the faults, and 1 s after they are healed. `None` if they are
/// refused, such as a fault of a missing disk or a command to a busy client.
fn play(deployment: &Deployment, case: &Case) -> Option<(Sim, Reported)> {
    let mut sim = deployment.warm_up();
    let is_automatic = has_automatic_load(deployment);
    if is_automatic {
        sim.run_for(3 * SECOND);
    }
    let clients: Vec<Actor> = if is_automatic { Vec::new() } else { sim.nodes(Group::Client) };
    let writes: Vec<String> = clients.iter().map(|it| sim.commands(it).remove(0)).collect();
    let (mut leaderless, mut leaderless_us) = (Vec::new(), sim.leadership().leaderless_us);
    for slice in 0..SLICES {
        if slice == 5 {
            case.faults.iter().try_for_each(|command| sim.0.intervene(command)).ok()?;
        } else if slice == 25 {
            // Some faults cannot be healed.
            drop(sim.0.change(RunEdit::HealAll));
        }
        // A client that is busy or down may refuse it.
        writes.iter().for_each(|command| drop(sim.0.intervene(command)));
        sim.run_for(SLICE_US);
        let before_us = std::mem::replace(&mut leaderless_us, sim.leadership().leaderless_us);
        if leaderless_us - before_us == SLICE_US {
            leaderless.push(sim.now() - SLICE_US..sim.now());
        }
    }
    let has_alert = sim.0.metrics().series().alerts.iter().any(|alert| alert.rule == STALL_ALERT);
    let reported = Reported { metrics: sim.frame().metrics, has_alert, leaderless };
    Some((sim, reported))
}

fn uncommitted_us(sim: &Sim) -> u64 {
    let series = sim.0.metrics().series();
    let committed = series.signals.iter().find(|signal| signal.label == "Committed entries");
    committed.map_or(u64::MAX, |signal| {
        let samples = usize::try_from(SLICES * SLICE_US / series.interval_us)
            .expect("the sample count is small");
        let unchanged = signal.values[signal.values.len() - samples..].chunk_by(PartialEq::eq);
        unchanged.map(|same| same.len() as u64).max().unwrap_or(0) * series.interval_us
    })
}

impl Observed {
    fn of(sim: &mut Sim) -> Self {
        let mut observed =
            Self { uncommitted_us: uncommitted_us(sim), end_us: sim.now(), ..Self::default() };
        let mut invoked = BTreeMap::new();
        let last = sim.steps();
        for step in sim.0.step_records(1..=last) {
            for (number, event) in &step.requests {
                let (client, at_us) = (step.node.expect("a request has a client"), step.at_us);
                let progress = observed.progress.entry(client).or_insert_with(|| vec![at_us]);
                match event {
                    RequestEvent::Invoked => drop(invoked.insert((client, *number), at_us)),
                    RequestEvent::Succeeded => {
                        progress.push(at_us);
                        observed.successes.push(invoked[&(client, *number)]..at_us);
                    }
                    RequestEvent::Rejected | RequestEvent::Indeterminate => {
                        observed.failures.push(at_us);
                    }
                }
            }
        }
        observed
    }

    /// The longest time without a success of one of these clients. Zero if there are none.
    fn gap_us(&self, is_counted: impl Fn(ActorId) -> bool) -> u64 {
        let counted = || self.progress.iter().filter(|(client, _)| is_counted(**client));
        let first = counted().map(|(_, times)| times[0]).min();
        let successes = counted().flat_map(|(_, times)| &times[1..]).copied();
        let mut times: Vec<u64> = successes.chain(first).chain([self.end_us]).collect();
        times.sort_unstable();
        times.windows(2).map(|pair| pair[1] - pair[0]).max().unwrap_or(0)
    }

    /// The longest gap of any one of these clients.
    fn client_gap_us(&self, is_counted: impl Fn(ActorId) -> bool) -> u64 {
        let clients = self.progress.keys().filter(|client| is_counted(**client));
        clients.map(|client| self.gap_us(|it| it == *client)).max().unwrap_or(0)
    }
}

/// The reported stalls match the gaps, apart from the time in which clients were idle.
fn check_stalls(case: &Case, observed: &Observed, reported: &Reported) -> Vec<String> {
    let stalls = reported.metrics.stalls.unwrap_or_default();
    let stopped = case.client.filter(|_| case.has_fault(&["crash", "power", "pause"]));
    let is_active = |client| Some(client) != stopped;
    let [active_us, any_us] = [observed.client_gap_us(is_active), observed.client_gap_us(|_| true)];
    let bounds = [
        ("write", stalls.all_clients_us, observed.gap_us(is_active), observed.gap_us(|_| true)),
        ("client", stalls.one_client_us, active_us, any_us),
    ];
    let mismatches =
        bounds.into_iter().filter(|(_, stall, low, high)| stall + IDLE_US < *low || high < stall);
    let mut failures: Vec<String> = mismatches
        .map(|(name, stall, low, high)| format!("{name} stall {stall}, gap {low} to {high}"))
        .collect();
    if reported.has_alert != (SECOND < stalls.all_clients_us) {
        failures.push(format!("the alert disagrees with a stall of {}", stalls.all_clients_us));
    }
    let requests = reported.metrics.requests;
    let counted =
        [requests.succeeded, requests.rejected + requests.indeterminate].map(|it| it as usize);
    if counted != [observed.successes.len(), observed.failures.len()] {
        failures.push(format!("it counts {requests:?}"));
    }
    failures
}

/// No write succeeds without a leader. If the servers are at fault, a gap is downtime.
fn check_downtime(case: &Case, observed: &Observed, reported: &Reported) -> Vec<String> {
    let Some(leader) = reported.metrics.leader else { return Vec::new() };
    let is_leaderless = |write: &Range<u64>| {
        reported.leaderless.iter().any(|it| it.start <= write.start && write.end <= it.end)
    };
    // Replies that come too late for the clients do not count as downtime.
    let gap_us = observed.gap_us(|_| true).min(observed.uncommitted_us);
    // These leave the leader in contact with a quorum, so only a missing commit reveals them.
    let is_silent_fault = case.has_fault(&["lose ", "ring", "s1 byzantine"]);
    let allowed_us = leader.downtime_us + RECOVERY_US + if is_silent_fault { SECOND } else { 0 };
    let checks = [
        (observed.successes.iter().any(is_leaderless), "a write succeeds without a leader"),
        (!case.affects_only_clients() && allowed_us < gap_us, "downtime is missing"),
        (case.affects_only_clients() && 0 < leader.downtime_us, "a fault of clients is downtime"),
        (leader.elections < leader.changes, "a leader changes without an election"),
    ];
    let broken = checks.into_iter().filter(|(is_broken, _)| *is_broken);
    broken.map(|(_, message)| format!("{message}: gap {gap_us}, {leader:?}")).collect()
}

/// A registry's failure window lasts as long as an outage of an instance makes requests fail.
fn check_failure_window(case: &Case, observed: &Observed, reported: &Reported) -> Option<String> {
    let mut counters = reported.metrics.counters.iter();
    let (_, window_us) = counters.find(|(counter, _)| counter.name == FAILURE_WINDOW)?;
    // The window is that of the latest outage, and a flapping link has one in every period.
    let is_same_outage = |a: &u64, b: &u64| !case.has_fault(&["flap "]) || b - a < SECOND / 2;
    let latest = observed.failures.chunk_by(is_same_outage).next_back().unwrap_or_default();
    let failing = latest.first().zip(latest.last());
    let failing_us = failing.map_or(0, |(first, last)| last - first);
    // Random loss makes single requests fail at every instance, and none has an outage.
    let expected_us = if case.faults == ["loss 100"] { 0 } else { failing_us };
    let is_wrong = IDLE_US < expected_us.abs_diff(*window_us);
    is_wrong.then(|| format!("window {window_us}, failures for {failing_us}"))
}

fn check_case(deployment: &Deployment, case: &Case) -> Option<Vec<String>> {
    let (mut sim, reported) = play(deployment, case)?;
    let observed = Observed::of(&mut sim);
    assert!(!observed.successes.is_empty(), "{deployment} is under load");
    let mut all = check_stalls(case, &observed, &reported);
    // Requests that go to a registry's instances need no leader, so it has a metric of its own.
    let counters = deployment.entry.system.spec().texts.counters;
    if counters.iter().any(|counter| counter.name == FAILURE_WINDOW) {
        all.extend(check_failure_window(case, &observed, &reported));
    } else {
        all.extend(check_downtime(case, &observed, &reported));
    }
    Some(all.iter().map(|message| format!("{deployment}, {:?}: {message}", case.faults)).collect())
}

#[test]
#[ignore = "slow: plays many runs"]
fn metrics_match_what_clients_observed() {
    assert_all_systems(|entry| {
        let check_deployment = |deployment: &Deployment| -> Vec<String> {
            let cases = share(entry, cases(&mut deployment.warm_up()), 8);
            let played: Vec<_> =
                cases.iter().filter_map(|case| check_case(deployment, case)).collect();
            assert!(8 * cases.len() < 10 * played.len(), "{deployment} refuses many faults");
            played.concat()
        };
        deployments(entry).iter().flat_map(check_deployment).collect()
    });
}

#[test]
#[ignore = "slow: plays the runs of a negative control"]
fn detects_missed_and_invented_outages() {
    let deployment = deployments(synod_catalog::find("raft").unwrap()).remove(0);
    let [(outage, outage_metrics), (healthy, healthy_metrics)] =
        [vec!["loss 1000".to_owned()], Vec::new()].map(|faults| {
            let (mut sim, reported) = play(&deployment, &Case { faults, client: None }).unwrap();
            (Observed::of(&mut sim), reported)
        });
    let case = Case { faults: Vec::new(), client: None };
    for (observed, reported, is_wrong) in [
        (&outage, &outage_metrics, false),
        (&healthy, &healthy_metrics, false),
        (&outage, &healthy_metrics, true),
        (&healthy, &outage_metrics, true),
    ] {
        let stalls = check_stalls(&case, observed, reported);
        assert_eq!(stalls.iter().any(|it| it.starts_with("write stall")), is_wrong);
        assert_eq!(!check_downtime(&case, observed, reported).is_empty(), is_wrong);
    }
}

/// The metrics at the end of a run with these commands, at times in milliseconds.
fn metrics(fields: &str, commands: &[(u64, &str)]) -> Metrics {
    Sim::played(&scripted(fields, commands)).frame().metrics
}

#[test]
#[ignore = "slow: plays many runs"]
fn hung_etcd_leader_disk_is_downtime() {
    let fields = "system = 'etcd'\nuntil = '20s'\nconfig = { clients = 2, think = '100ms' }";
    for fault in ["fsync leader constant 3s", "stall leader constant 3s"] {
        let hung = metrics(fields, &[(5_000, fault)]);
        let (leader, stalls) = (hung.leader.unwrap(), hung.stalls.unwrap());
        assert!((1_400 * MS..1_700 * MS).contains(&leader.downtime_us), "{fault}: {leader:?}");
        // Both clients are waiting for reads.
        assert!(SECOND < stalls.all_clients_us, "{fault}: {stalls:?}");
    }
    let slow = metrics(fields, &[(5_000, "fsync leader constant 50ms")]);
    assert_eq!(slow.leader.unwrap().downtime_us, 0);
}

#[test]
fn manual_promotion_is_not_leader_change() {
    let fields =
        "system = 'redis'\nuntil = '60s'\n[config]\ndeployment = 'sentinel'\ndown-after = '30s'";
    let promotion = (6_000, "c1 -h s2 REPLICAOF NO ONE");
    let leader = metrics(fields, &[(5_000, "crash s1"), promotion]).leader.unwrap();
    assert_eq!(leader.changes, 1);
    assert!((30 * SECOND..32 * SECOND).contains(&leader.downtime_us), "{leader:?}");
    assert_eq!(metrics(fields, &[promotion]).leader, Some(Leadership::default()));
}

#[test]
fn unreachable_master_is_down() {
    let fields = "system = 'redis'\nuntil = '20s'\nconfig = { deployment = 'sentinel' }";
    let leader = metrics(fields, &[(5_000, "partition s1 s2")]).leader.unwrap();
    assert!(3 * SECOND < leader.downtime_us && leader.changes == 1, "{leader:?}");
}

#[test]
fn master_that_rejects_writes_is_down() {
    let fields = "system = 'redis'\nuntil = '20s'\n[config]\ndeployment = 'sentinel'\n\
                  min-replicas-to-write = 1\nmin-replicas-max-lag = '2s'";
    let downtime_s = |faults| metrics(fields, faults).leader.unwrap().downtime_us / SECOND;
    assert_eq!(downtime_s(&[(5_000, "pause s2")]), 0);
    assert!((11..=13).contains(&downtime_s(&[(5_000, "pause s2"), (5_000, "pause s3")])));
}

#[test]
fn only_orphaned_locks_count_as_write_stall() {
    let run = |fault: Option<&str>| {
        let mut sim = Sim::open(&scripted("system = 'redis'\nconfig = { work = '8s' }", &[]));
        sim.run_for(5 * SECOND);
        fault.into_iter().for_each(|command| sim.intervene(command));
        sim.run_for(20 * SECOND);
        sim.frame().metrics.stalls.unwrap().all_clients_us / SECOND
    };
    assert_eq!(run(None), 0);
    for fault in ["crash holder", "pause holder"] {
        assert!((6..10).contains(&run(Some(fault))), "{fault}: {}", run(Some(fault)));
    }
}

#[test]
#[ignore = "slow: plays many runs"]
fn lock_handover_does_not_stall() {
    for deployment in ["single", "sentinel", "redlock"] {
        let fields =
            format!("system = 'redis'\nuntil = '25min'\nconfig.deployment = '{deployment}'");
        let stalls = metrics(&fields, &[]).stalls.unwrap();
        assert!(stalls.all_clients_us < SECOND, "{deployment}: {stalls:?}");
    }
}

#[test]
fn reads_do_not_end_stall() {
    let fields = "system = 'etcd'\nuntil = '8s'";
    let read = "c2 get x --consistency=s --endpoints=s1";
    let faults = [(3_000, "crash s2"), (3_000, "crash s3"), (3_000, "c1 put x 1")];
    let reads = (4..8).map(|second| (second * 1_000, read));
    let metrics = metrics(fields, &faults.into_iter().chain(reads).collect::<Vec<_>>());
    assert_eq!(metrics.requests.succeeded, 4);
    assert_eq!(metrics.stalls.unwrap().all_clients_us, 5 * SECOND);
}

#[test]
fn counts_storage_timeouts() {
    let timed_out = |faults| {
        let counters = metrics("system = 'redis'\nuntil = '20s'", faults).counters;
        counters.into_iter().find(|(counter, _)| counter.name == "timed_out_writes").unwrap().1
    };
    assert_eq!(timed_out(&[]), 0);
    assert!(3 <= timed_out(&[(1_000, "isolate db1")]));
}
