//! Performs the steps of each experiment by hand, as a hasty user and as a slow one. Their runs differ
//! from that of **Show me** in the details, but must have its result, and soon.

use system_api::Experiment;
use view_model::{InvariantState, LaneValue, Topic};

use super::visitor::{Visitor, WAITS_S};

/// The longest time from the last action to the result, in the median of all experiments.
const MEDIAN_S_MAX: f64 = 8.0;

/// Each experiment, with the name of its system.
pub(super) fn all() -> impl Iterator<Item = (&'static str, &'static Experiment)> {
    catalog::loaded_systems().flat_map(|entry| {
        let experiments = entry.system.spec().playground.unwrap().experiments;
        assert!((4..=7).contains(&experiments.len()), "{}", entry.name);
        experiments.iter().map(|experiment| (entry.name, experiment))
    })
}

#[test]
#[ignore = "slow: plays minutes of every playground"]
fn hasty_user_gets_results_in_time() {
    perform_all(WAITS_S[0]);
}

#[test]
#[ignore = "slow: plays minutes of every playground"]
fn slow_user_gets_results_in_time() {
    perform_all(WAITS_S[1]);
}

fn perform_all(wait_s: f64) {
    let mut times_s = Vec::new();
    for (system, experiment) in all() {
        let name = format!("{system}/{}", experiment.id);
        let mut visitor = Visitor::new(system, wait_s);
        visitor.perform(experiment);
        visitor.waits_for(&name, |visitor| has_result(&name, visitor));
        times_s.push(visitor.result_s);
    }
    times_s.sort_by(f64::total_cmp);
    assert!(times_s[times_s.len() / 2] <= MEDIAN_S_MAX, "{times_s:?}");
}

fn has_result(name: &str, visitor: &Visitor) -> bool {
    let frame = &visitor.user.0.pane().data.frame;
    let has_served = |count| visitor.requests() == (count, 0) && !visitor.is_violated();
    match name {
        "raft/election" => leaders(visitor) == [(0, 1)],
        "raft/leader-crash" | "multipaxos/leader-crash" => {
            has_served(2) && visitor.leader() != "s1"
        }
        "raft/minority" | "multipaxos/write" => has_served(2),
        "raft/timeout" => leaders(visitor) == [(0, 1), (3, 2)],
        "raft/split-vote" => matches!(leaders(visitor)[..], [(0, 1), (_, 3..)]),
        "raft/stale-candidate" => matches!(leaders(visitor)[..], [(0, 1), (0..=2 | 4, 3..)]),
        "raft/log-repair" => frame.scene.log_rows().all(|row| row.length == 4),
        "multipaxos/catch-up" => frame.scene.log_rows().all(|row| row.applied == 3),
        "multipaxos/minority" => visitor.requests() == (0, 1) && visitor.leader() != "s1",
        "zookeeper/write" | "etcd/write" | "pbft/write" | "pbft/lying-backup" => has_served(1),
        "zookeeper/leader-crash"
        | "zookeeper/quick-restart"
        | "zookeeper/isolated-leader"
        | "etcd/lease-expiry"
        | "redis/holder-crash" => visitor.holders() == "c2",
        "zookeeper/waiter-crash" => visitor.watched() == ["n-0"] && visitor.holders() == "c1",
        "zookeeper/server-crash" => leaders(visitor).len() == 2 && visitor.holders() == "c1",
        "etcd/watch" => {
            let transcript = visitor.user.0.pane().run.simulation.timeline().transcript();
            format!("{transcript:?}").contains("PUT")
        }
        "etcd/paused-leader" | "redis/paused-holder" | "redis/failover" => {
            visitor.holders() == "c1 and c2"
        }
        "etcd/no-quorum" => visitor.requests() == (0, 1),
        "paxos/one-value" => has_served(1) && visitor.chosen() == ["pizza"],
        "paxos/second-value" | "paxos/adoption" => has_served(2) && visitor.chosen() == ["pizza"],
        "paxos/race" => has_served(2) && visitor.chosen().len() == 1,
        "paxos/no-quorum" => {
            visitor.user.0.pane().diagnosis.is_some() && visitor.chosen().is_empty()
        }
        "pbft/view-change" | "pbft/lying-primary" => has_served(1) && visitor.leader() == "s2",
        "pbft/two-liars" => visitor.is_violated(),
        "redis/lock" => visitor.holders() == "c1",
        "redis/fencing" => {
            let stale = frame.invariants.iter().find(|status| status.name == "No Stale Write");
            visitor.holders() == "nobody" && stale.unwrap().state != InvariantState::Violated
        }
        "registry/deregister" | "registry/instance-crash" => {
            ["c1", "c2"].map(|caller| visitor.listed_by(caller)) == [["i2", "i3"]; 2]
        }
        "registry/failing-instance" => {
            0 < visitor.requests().1 && visitor.listed_by("r1").contains(&"i1")
        }
        "registry/isolated-registry" => visitor.is_violated() && visitor.requests().1 == 0,
        _ => panic!("add the result of {name}"),
    }
}

/// The index of each server that has led, with its term.
fn leaders(visitor: &Visitor) -> Vec<(u8, u64)> {
    let lanes = visitor.lanes();
    let mut leaders = Vec::new();
    for interval in &lanes.get(&Topic::Leader).unwrap().intervals {
        if let LaneValue::Leader { node, epoch } = interval.value {
            leaders.push((node.0, epoch));
        }
    }
    leaders
}
