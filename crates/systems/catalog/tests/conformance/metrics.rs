//! Metrics have one definition for all systems, counted over the right nodes. There is a leader
//! while writes commit, a node without a quorum is not one, and the summary, the charts and the
//! files agree at the end of a run.

use playback::Seek;
use scene::{Group, Lifecycle};
use view_model::{Csv, Metrics, Series, exact_seconds};

use super::faults::{MenuItem, OUTAGES, sampled_faults};
use crate::harness::{
    Deployment, MS, SECOND, Sim, assert_all_deployments, group_of, scripted, share,
};

/// A run is observed in slices of this length, which is not a multiple of the sampling interval.
const SLICE_US: u64 = 210 * MS;
const SLICES: usize = 16;

/// The totals at the end of a slice.
#[derive(Clone, Copy)]
struct Observation {
    committed: u64,
    leaderless_us: u64,
}

/// The value at the playhead of the metric with this label, if the system has it.
fn current(sim: &Sim, label: &str) -> Option<u64> {
    sim.0.metrics().series().signals.into_iter().find(|signal| signal.label == label)?.current
}

/// Plays these slices. Each client gets a command in each one, in case it has no workload.
fn observe(sim: &mut Sim, slices: usize) -> Vec<Observation> {
    let clients = sim.nodes(Group::Client);
    let mut commands: Vec<String> =
        clients.iter().filter_map(|client| sim.commands(client).into_iter().next()).collect();
    // The log of a registry grows only when instances register.
    let instances = sim.nodes(Group::Server).into_iter().filter(|it| group_of(it) == "i");
    let running = instances
        .filter(|it| it.lifecycle == Lifecycle::Up && current(sim, "Has leader").is_some());
    commands.extend(
        running.flat_map(|it| ["crash", "restart"].map(|verb| format!("{verb} {}", it.name))),
    );
    let observe = |_| {
        // A client that is busy or down may refuse it.
        commands.iter().for_each(|command| drop(sim.0.intervene(command)));
        sim.run_for(SLICE_US);
        let committed = current(sim, "Committed entries").unwrap_or(0);
        Observation { committed, leaderless_us: sim.leadership().leaderless_us }
    };
    (0..slices).map(observe).collect()
}

/// Whether something was committed in a slice without a leader. Acknowledgements may still be in
/// flight during the first two of an outage.
fn commits_without_leader(observations: &[Observation]) -> bool {
    observations.windows(4).any(|it| {
        it[3].leaderless_us - it[0].leaderless_us == 3 * SLICE_US
            && it[2].committed < it[3].committed
    })
}

/// The values in which the summary, the charts and the last line of the CSV file disagree.
fn disagreements(metrics: &Metrics, series: &Series, now_us: u64) -> Vec<String> {
    let csv = Csv(series).to_string();
    let last: Vec<&str> = csv.lines().next_back().unwrap_or_default().split(',').collect();
    let mut mismatches =
        Vec::from_iter((last[0] != exact_seconds(now_us)).then(|| "time".to_owned()));
    let rows = metrics.rows();
    for (signal, field) in series.signals.iter().zip(&last[1..]) {
        let total = match signal.label {
            "Failed requests" => {
                Some((metrics.requests.rejected + metrics.requests.indeterminate).into())
            }
            label => {
                rows.iter().find(|row| row.label == label).map_or(signal.current, |it| it.number)
            }
        };
        let texts = total.map_or_else(Default::default, |it| [it.to_string(), exact_seconds(it)]);
        if total != signal.current || !texts.iter().any(|text| text == field) {
            mismatches.push(format!("{}: {total:?}, {:?}, {field}", signal.label, signal.current));
        }
    }
    mismatches
}

fn check_final_metrics(sim: &mut Sim) -> Vec<String> {
    let (metrics, series) = (sim.frame().metrics, sim.0.metrics().series());
    let mut mismatches = disagreements(&metrics, &series, sim.now());
    let fsyncs = sim
        .0
        .metrics()
        .histograms()
        .remove(0)
        .durations
        .pop()
        .expect("a histogram has a sample")
        .count();
    mismatches
        .extend((fsyncs != metrics.disk_writes).then(|| "the histogram of fsyncs".to_owned()));
    sim.seek(Seek::To(sim.now() / 2));
    let is_unchanged = Csv(&sim.0.metrics().series()).to_string() == Csv(&series).to_string();
    mismatches.extend((!is_unchanged).then(|| "the CSV file after a seek".to_owned()));
    mismatches
}

fn check_fault(deployment: &Deployment, item: &MenuItem) -> Vec<String> {
    let MenuItem { action, node } = item;
    let mut sim = deployment.warm_up();
    let before = sim.leadership();
    sim.intervene(&action.command);
    let observations = observe(&mut sim, SLICES);
    let is_down = before.leaderless_us < sim.leadership().leaderless_us;
    let is_outage = OUTAGES.contains(&action.verb.as_str());
    let has_leader = sim.frame().metrics.leader.is_some();
    // A stalled leader works for an instant between two writes, which no slice can show.
    let is_stalled = action.verb == "stall";
    let commits = commits_without_leader(&observations);
    let is_leader_outage = is_outage && node.as_ref().is_some_and(|it| it.is_leader);
    let is_client_fault = node.as_ref().is_some_and(|it| it.group == Group::Client);
    let checks = [
        (has_leader && !is_stalled && commits, "commits without a leader"),
        (has_leader && is_leader_outage && !is_down, "an outage of the leader causes no downtime"),
        (is_client_fault && is_down, "a client fault causes leader downtime"),
    ];
    let broken =
        checks.into_iter().filter(|(is_broken, _)| *is_broken).map(|(_, it)| it.to_owned());
    let all = broken.chain(check_final_metrics(&mut sim));
    all.map(|message| format!("{deployment}, “{}”: {message}", action.command)).collect()
}

/// A leader that receives no messages must stop counting as the leader, whatever the cause.
fn check_unreachable_leader(deployment: &Deployment) -> Vec<String> {
    let mut sim = deployment.warm_up();
    let Some(leader) = sim.leader().map(|leader| leader.name) else { return Vec::new() };
    observe(&mut sim, SLICES);
    let frame = sim.frame();
    let others = frame.scene.actors.iter().map(|it| &it.name).filter(|name| **name != leader);
    let clients: Vec<String> = sim.nodes(Group::Client).into_iter().map(|it| it.name).collect();
    let servers = others.clone().filter(|name| !clients.contains(name));
    let lose = |from| {
        frame.metrics.sent.iter().map(move |(kind, _)| format!("lose {kind} 1000 from {from}"))
    };
    let mut fault_sets: Vec<Vec<String>> = vec![
        vec!["loss 1000".to_owned()],
        vec![format!("flap {leader} off 60s on 10ms")],
        others.clone().map(|other| format!("cut {other} > {leader}")).collect(),
        others.map(|other| format!("clog {other} {leader}")).collect(),
    ];
    // A leader that needs no quorum keeps serving its clients, and may not wait for its disk.
    if sim.0.metrics().failures_tolerated().is_some() {
        fault_sets.push(servers.clone().flat_map(lose).collect());
        fault_sets.push(vec![format!("stall {leader} constant 30s")]);
        fault_sets.push(servers.map(|other| format!("stall {other} constant 30s")).collect());
    }
    let still_leads = |fault_set: &Vec<String>| {
        let mut sim = deployment.warm_up();
        fault_set.iter().for_each(|command| sim.intervene(command));
        observe(&mut sim, SLICES);
        sim.leadership().downtime_us == 0
    };
    let failure = |faults: &Vec<String>| format!("{deployment}: still leads after “{}”", faults[0]);
    share(deployment.entry, fault_sets, 4)
        .iter()
        .filter(|faults| still_leads(faults))
        .map(failure)
        .collect()
}

/// The other servers crash one by one. There is a leader exactly as long as writes commit.
fn check_quorum(deployment: &Deployment) -> Vec<String> {
    let larger = deployment.with(&synod_catalog::size_key(deployment.entry), "7");
    let opens = synod_catalog::open(&larger.run).is_ok();
    let mut sim = if opens { larger.warm_up() } else { deployment.warm_up() };
    let (Some(leader), Some(tolerated)) = (sim.leader(), sim.0.metrics().failures_tolerated())
    else {
        return Vec::new();
    };
    let mut peers = sim.nodes(Group::Server);
    peers.retain(|it| group_of(it) == group_of(&leader) && it.id != leader.id);
    let mut failures = Vec::new();
    for (down, peer) in (1..=tolerated + 1).zip(peers) {
        sim.intervene(&format!("crash {}", peer.name));
        let observations = observe(&mut sim, 2 * SLICES);
        let commits = observations[1].committed < observations[observations.len() - 1].committed;
        let has_leader = current(&sim, "Has leader") == Some(1);
        if [commits, has_leader] != [down <= tolerated; 2] {
            failures
                .push(format!("{deployment}, {down} down: commits {commits}, leads {has_leader}"));
        }
    }
    failures
}

#[test]
#[ignore = "slow: plays many runs"]
fn metrics_hold_under_every_fault() {
    assert_all_deployments(|deployment| {
        let faults = sampled_faults(deployment);
        let under_faults = faults.iter().flat_map(|item| check_fault(deployment, item)).collect();
        [under_faults, check_unreachable_leader(deployment), check_quorum(deployment)].concat()
    });
}

#[test]
fn detects_missed_leader_and_truncated_csv() {
    let mut sim = Deployment::baseline(&synod_catalog::SYSTEMS[0]).warm_up();
    let early = sim.0.metrics().series();
    let mut observations = observe(&mut sim, SLICES);
    assert!(!commits_without_leader(&observations));
    (0..).zip(&mut observations).for_each(|(index, it)| it.leaderless_us = index * SLICE_US);
    assert!(commits_without_leader(&observations));
    let metrics = sim.frame().metrics;
    assert_eq!(disagreements(&metrics, &sim.0.metrics().series(), sim.now()), [""; 0]);
    assert!(1 < disagreements(&metrics, &early, sim.now()).len());
}

#[test]
fn quorum_counts_current_voters() {
    let fields = |config| format!("system = 'raft'\nuntil = '20s'\nconfig = {{ {config} }}");
    for (config, commands) in [
        ("servers = 3", ["wipe s2", "wipe s3", "force-new-cluster s1"]),
        ("servers = 3, spare = 3", ["crash s4", "crash s5", "crash s6"]),
    ] {
        let mut sim = Sim::played(&scripted(&fields(config), &commands.map(|it| (2_000, it))));
        assert!(100 < sim.frame().metrics.requests.succeeded, "{config}");
        assert!(sim.leadership().leaderless_us < 600 * MS, "{config}");
        assert_eq!(current(&sim, "Has leader"), Some(1), "{config}");
    }
}

#[test]
fn message_loss_and_disk_stall_count_as_downtime() {
    let played =
        |command| Sim::played(&scripted("system = 'raft'\nuntil = '10s'", &[(1_000, command)]));
    let mut lost = played("loss 1000");
    assert_eq!(current(&lost, "Has leader"), Some(0));
    assert_eq!(lost.leadership().downtime_us, 9 * SECOND);
    let stalled = played("stall leader constant 30s").leadership();
    assert!((100 * MS..600 * MS).contains(&stalled.downtime_us), "{stalled:?}");
    assert_eq!(stalled.changes, 1);
}

#[test]
fn byzantine_primary_counts_as_leader_unless_silent() {
    for (behaviour, changes) in [("wrong-reply", 0), ("delay", 0), ("silent", 1)] {
        let command = format!("s1 byzantine {behaviour}");
        let mut sim = Sim::played(&scripted("system = 'pbft'\nuntil = '3s'", &[(10, &command)]));
        let leader = sim.leadership();
        assert!(0 < sim.frame().metrics.requests.succeeded, "{behaviour}");
        assert_eq!((leader.changes, leader.elections), (changes, changes), "{behaviour}");
        assert_eq!(0 < leader.leaderless_us, 0 < changes, "{behaviour}");
    }
}

#[test]
fn last_sample_includes_late_leader_change() {
    let fields = "system = 'raft'\nuntil = '60min'\nconfig = { servers = 3, clients = 0, \
                  election-timeout = '20s', heartbeat-interval = '10s' }";
    let sim = Sim::played(&scripted(fields, &[(3_598_000, "timeout follower election")]));
    let series = sim.0.metrics().series();
    let changes = &series.signals[1].values;
    assert_eq!(series.sample_times().last().unwrap().1, 3_600 * SECOND);
    assert_eq!(changes[changes.len() - 2..], [Some(0), Some(1)]);
}

#[test]
fn election_count_ignores_ballot_numbers() {
    let commands = [(10, "s3 prepare"), (500, "s3 prepare"), (1_000, "s2 prepare")];
    let mut sim = Sim::played(&scripted("system = 'multipaxos'\nuntil = '2s'", &commands));
    assert_eq!(sim.leadership().elections, 3);
}

#[test]
fn storage_node_raises_no_fsync_alert() {
    let run = scripted("system = 'redis'\nuntil = '5s'", &[(1, "fsync db1 constant 50ms")]);
    let mut sim = Sim::played(&run);
    assert!(0 < sim.frame().metrics.requests.succeeded);
    assert!(sim.0.metrics().series().alerts.iter().all(|alert| alert.label != "fsync latency"));
}
