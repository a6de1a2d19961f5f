//! Liveness: if a quorum of the current members is connected and a client can reach it, the client
//! gets replies within a bound.

use playback::RunEdit;
use scene::{Actor, Group};

use super::faults::{MenuItem, sampled_faults};
use crate::harness::{
    Deployment, MS, SECOND, Sim, assert_all_deployments, assert_all_systems, group_of, scripted,
};

const BOUND_US: u64 = 90 * SECOND;
const OUTAGE_US: u64 = 3 * SECOND;

/// Whether the first client gets three replies in time. The other clients are crashed, and it gets
/// a command every second, in case it has no workload.
fn gets_replies(sim: &mut Sim) -> bool {
    let clients = sim.nodes(Group::Client);
    let Some((client, others)) = clients.split_first() else { return true };
    for other in others.iter().filter(|it| !it.lifecycle.is_down()) {
        sim.intervene(&format!("crash {}", other.name));
    }
    let command = sim.commands(client).into_iter().next();
    let (before, end) = (sim.frame().metrics.requests.succeeded, sim.now() + BOUND_US);
    while sim.now() < end {
        // A busy client may refuse it.
        command.iter().for_each(|command| drop(sim.0.intervene(command)));
        sim.run_for(SECOND);
        if before + 3 <= sim.frame().metrics.requests.succeeded {
            return true;
        }
    }
    false
}

/// The servers in this node's group, if there are enough to tolerate one failure.
fn replicas(sim: &mut Sim, node: &Actor) -> Option<Vec<String>> {
    let peers = sim.nodes(Group::Server).into_iter().filter(|it| group_of(it) == group_of(node));
    Some(peers.map(|it| it.name).collect::<Vec<_>>()).filter(|peers| 3 <= peers.len())
}

fn check_progress(deployment: &Deployment, mut sim: Sim, context: &str) -> Option<String> {
    (!gets_replies(&mut sim)).then(|| format!("{deployment}: no reply {context}"))
}

/// Clients get replies after any fault is healed, and during an outage of one replica.
fn check_fault(deployment: &Deployment, item: &MenuItem) -> Option<String> {
    let (mut sim, command) = (deployment.warm_up(), &item.action.command);
    sim.intervene(command);
    sim.run_for(OUTAGE_US);
    let is_replica = item.node.as_ref().is_some_and(|node| replicas(&mut sim, node).is_some());
    if is_replica && item.is_outage() {
        return check_progress(deployment, sim, &format!("during “{command}”"));
    }
    let is_lasting = sim.0.change(RunEdit::HealAll).is_err() && !sim.frame().faults.is_empty();
    (is_replica || !is_lasting)
        .then(|| check_progress(deployment, sim, &format!("after “{command}”")))?
}

/// A minority with the leader is cut off from the other servers, but not from clients, so its
/// redirects are misleading.
fn check_minority(deployment: &Deployment) -> Option<String> {
    let mut sim = deployment.warm_up();
    let leader = sim.leader()?;
    let mut servers = replicas(&mut sim, &leader)?;
    let index = servers.iter().position(|name| *name == leader.name)?;
    servers.rotate_left(index);
    let (minority, majority) = servers.split_at((servers.len() - 1) / 2);
    sim.run_for(OUTAGE_US);
    for one in minority {
        majority.iter().for_each(|other| sim.intervene(&format!("cut {one} {other}")));
    }
    sim.run_for(OUTAGE_US);
    check_progress(deployment, sim, &format!("while {minority:?} are partitioned"))
}

/// All servers lose power together.
fn check_restart(deployment: &Deployment) -> Option<String> {
    let mut sim = deployment.warm_up();
    sim.run_for(OUTAGE_US);
    restart(&mut sim);
    check_progress(deployment, sim, "after all servers have restarted")
}

fn restart(sim: &mut Sim) {
    let running: Vec<Actor> =
        sim.nodes(Group::Server).into_iter().filter(|it| !it.lifecycle.is_down()).collect();
    for verb in ["power off", "restart"] {
        running.iter().for_each(|server| sim.intervene(&format!("{verb} {}", server.name)));
    }
}

/// In a system with spare servers, adds two of them. Then two of the original members crash, and
/// the others restart.
fn check_reconfiguration(deployment: &Deployment) -> Option<String> {
    let grown = deployment.with("servers", "3").with("spare", "2");
    synod_catalog::open(&grown.run).ok()?;
    let mut sim = grown.warm_up();
    let leader = sim.leader()?;
    let servers = replicas(&mut sim, &leader)?;
    let spares = servers[3..].iter().map(|name| format!("member add {name}"));
    let mut changes = 0;
    for command in spares.chain([format!("{} members all", leader.name)]) {
        changes += u32::from(sim.0.intervene(&command).is_ok());
        sim.run_for(OUTAGE_US);
    }
    servers[..2].iter().for_each(|name| sim.intervene(&format!("crash {name}")));
    restart(&mut sim);
    (0 < changes).then(|| check_progress(&grown, sim, "after the new members have restarted"))?
}

#[test]
#[ignore = "slow: plays many runs"]
fn reachable_quorum_serves_clients() {
    assert_all_systems(|it| Vec::from_iter(check_reconfiguration(&Deployment::baseline(it))));
    assert_all_deployments(|deployment| {
        let faults = sampled_faults(deployment);
        let failures = faults.iter().filter_map(|item| check_fault(deployment, item));
        failures.chain(check_minority(deployment)).chain(check_restart(deployment)).collect()
    });
}

#[test]
#[ignore = "slow: plays the runs of a negative control"]
fn detects_bug_that_prevents_elections() {
    let fields = "system = 'raft'\nfsync = 'constant 1ms'\nnetwork = { delay = 'constant 10ms' }";
    let correct = Deployment { entry: &synod_catalog::SYSTEMS[0], run: scripted(fields, &[]) };
    assert_eq!(check_restart(&correct), None);
    assert!(check_restart(&correct.with(run_format::BUG_KEY, "fixed-timeout")).is_some());
}

#[test]
fn new_members_restart_without_retired_ones() {
    let run = scripted(
        "system = 'multipaxos'\nuntil = '3s'\nconfig = { spare = 2 }",
        &[
            (10, "s1 prepare"),
            (1_000, "s1 members s3,s4,s5"),
            (2_000, "crash s1"),
            (2_000, "crash s2"),
        ],
    );
    let mut sim = Sim::played(&run);
    restart(&mut sim);
    sim.run_for(SECOND);
    assert!(sim.leader().is_some());
    assert!(gets_replies(&mut sim));
}

#[test]
fn client_escapes_misleading_redirects() {
    let cuts = ["s1 s3", "s1 s4", "s1 s5", "s2 s3", "s2 s4", "s2 s5"].map(|it| format!("cut {it}"));
    let mut commands = vec![(10, "timeout s1 election")];
    commands.extend(cuts.iter().map(|cut| (1_000, cut.as_str())));
    let fields = "system = 'raft'\nuntil = '1100ms'\nconfig = { clients = 1 }";
    let mut sim = Sim::played(&scripted(fields, &commands));
    let before = sim.frame().metrics.requests.succeeded;
    sim.run_for(10 * SECOND);
    assert!(before < sim.frame().metrics.requests.succeeded);
}

#[test]
fn member_replaces_removed_leader() {
    for seed in 1..=10 {
        let fields =
            format!("system = 'multipaxos'\nuntil = '2s'\nseed = {seed}\nconfig = {{ spare = 2 }}");
        let run = scripted(&fields, &[(10, "s1 prepare"), (1_000, "s1 members s3,s4,s5")]);
        let leader = Sim::played(&run).leader().unwrap().name;
        assert!(["s3", "s4", "s5"].contains(&leader.as_str()), "seed {seed}: {leader}");
    }
}

#[test]
fn restarted_server_picks_ballot_above_its_promise() {
    let run = scripted(
        "system = 'multipaxos'\nuntil = '2s'\nconfig = { clients = 0 }",
        &[(10, "s1 prepare"), (500, "s1 prepare"), (1_999, "crash s1")],
    );
    let mut sim = Sim::played(&run);
    restart(&mut sim);
    sim.intervene("s3 prepare");
    sim.run_for(100 * MS);
    assert_eq!(sim.leader().unwrap().epoch.unwrap(), "3.3");
}

#[test]
fn late_replica_gets_full_view_timeout() {
    let run = scripted(
        "system = 'pbft'\nuntil = '1s'\nfsync = 'constant 1ms'\nnetwork = { delay = 'constant 10ms' }\n\
         config = { think = 'off' }",
        &[
            (10, "lose prepare 1000"),
            (10, "lose view-change 1000 to s4"),
            (10, "c1 put x 1"),
            (495, "lose prepare 0"),
            (495, "s1 change-view"),
            (495, "s2 change-view"),
            (495, "s3 change-view"),
        ],
    );
    let mut sim = Sim::played(&run);
    assert_eq!(sim.grep_log("s4 enters view 1")[0].0, 517);
    assert_eq!(sim.grep_log("to view 2"), []);
}

/// Four paused followers of nine servers collect 4,000 heartbeats a second.
#[test]
#[ignore = "slow: plays long runs"]
fn backlog_overflow_affects_only_its_link() {
    let run = scripted(
        "system = 'raft'\nuntil = '26s'\nconfig = { servers = 9, heartbeat-interval = '1ms' }",
        &[
            (10, "timeout s1 election"),
            (100, "pause s2"),
            (100, "pause s3"),
            (100, "pause s4"),
            (100, "pause s5"),
        ],
    );
    let mut sim = Sim::played(&run);
    let before = sim.frame().metrics;
    sim.run_for(SECOND);
    let after = sim.frame();
    assert!(after.scene.message_count() < 101_000 && before.lost + 3_000 < after.metrics.lost);
    assert!(before.requests.succeeded < after.metrics.requests.succeeded);
}
