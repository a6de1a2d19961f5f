//! Scenes and metrics follow from node groups and typed status.

use view_model::Frame;

use crate::harness::{SECOND, Sim, scripted};

/// The frame after these commands, one per second, and one more second.
fn after(system: &str, config: &str, commands: &[&str]) -> Frame {
    let mut sim = Sim::open(&scripted(&format!("system = \"{system}\"\n[config]\n{config}"), &[]));
    for command in commands {
        sim.run_for(SECOND);
        sim.intervene(command);
    }
    sim.run_for(SECOND);
    sim.frame()
}

#[test]
fn paxos_roles_are_drawn_as_columns() {
    let scene = after("paxos", "roles = \"apart\"", &["isolate a1"]).scene;
    let tiers: Vec<_> = scene.tiers.iter().map(|tier| (tier.title, tier.actors.len())).collect();
    assert_eq!(tiers, [("Clients", 2), ("Proposers", 2), ("Acceptors", 3), ("Learner", 1)]);
    assert_eq!(scene.channels.len(), 2 * 2 + 2 * 3 + 3);
    let cut: Vec<_> = scene.links.iter().map(|link| (link.from, link.to)).collect();
    assert_eq!(cut, [(0, 2), (1, 2), (2, 5)]);
    assert_eq!(after("paxos", "", &[]).scene.tiers, []);
}

#[test]
fn leader_needs_only_voter_majority() {
    for (system, others) in [("raft", "spare"), ("multipaxos", "spare"), ("zookeeper", "observers")]
    {
        let config = format!("servers = 1\n{others} = 2");
        let healthy = after(system, &config, &[]);
        let alone = after(system, &config, &["crash s2", "crash s3"]);
        assert!(alone.scene.actors[0].is_leader, "{system}");
        assert_eq!(alone.metrics.leader, healthy.metrics.leader, "{system}");
    }
}

#[test]
fn membership_change_can_lose_majority() {
    let frame = after("raft", "servers = 1\nspare = 1", &["crash s2", "member add s2"]);
    assert!((1_000_000..2_000_000).contains(&frame.metrics.leader.unwrap().leaderless_us));
}

#[test]
fn zookeeper_failover_counts_once() {
    let frame = after("zookeeper", "", &["crash leader", "restart crashed"]);
    assert_eq!(frame.metrics.leader.unwrap().changes, 1);
}

#[test]
fn byzantine_primary_remains_leader() {
    let frame = after("pbft", "", &["s1 byzantine wrong-reply", "slow s4 2"]);
    assert!(frame.scene.actors[0].is_leader);
    assert_eq!(frame.metrics.leader.unwrap().leaderless_us, 0);
}

#[test]
fn total_loss_cuts_off_every_client() {
    let mut sim = Sim::open(&synod_catalog::playground::start("raft").unwrap());
    sim.run_for(SECOND);
    sim.intervene("loss 1000");
    sim.run_for(SECOND);
    let status = sim.0.status().text().to_string();
    assert!(status.contains("c1") && status.contains("c2"), "{status}");
}
