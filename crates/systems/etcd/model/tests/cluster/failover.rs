//! Compares failover times with those of a real three-member etcd 3.4.16 (200 samples per setting).
//!
//! The method matches the measurement: wait for a leader, then 2 s plus a random 0 to 300 ms; kill
//! the leader; stop the clock when a survivor wins; restart the killed member.

use protocol::{Micros, NodeId};
use raft_view::HasRaft;
use sim::{Step, World};
use synod_etcd_model::Etcd;
use system_api::{Cluster, notes};
use verify::{Rng, SystemUnderTest};

const SAMPLES: usize = 2_000;

/// Runs until a member wins an election, or until the time `until`.
fn next_winner(world: &mut World<Cluster>, until: Micros) -> Option<NodeId> {
    while let Some(step) = world.next_due().filter(|step| step.at <= until) {
        let mut events = Vec::new();
        world.apply_due(&step, &mut events);
        let has_won = |note| matches!(Etcd::raft_note(note), Some(raft::Note::WonElection { .. }));
        if let Some((winner, _)) = notes(&events).find(|(_, note)| has_won(*note)) {
            return Some(winner);
        }
    }
    None
}

fn apply_action(world: &mut World<Cluster>, at: Micros, action: &str) {
    let step = Step { at, choice: Cluster::choice(world, action).expect(action) };
    world.apply(&step, &mut Vec::new()).expect(action);
}

/// The failover times in milliseconds, sorted.
fn failovers(pre_vote: &str) -> Vec<u64> {
    let mut world = super::world(&super::saved_run(&format!("clients=0 pre-vote={pre_vote}")));
    let (mut rng, mut samples) = (Rng::new(1), Vec::new());
    let elect =
        |world: &mut _| next_winner(world, Micros(u64::MAX)).expect("a majority is running");
    let mut leader = elect(&mut world);
    while samples.len() < SAMPLES {
        let killed_at = Micros(world.now().0 + rng.between(2_000_000, 2_300_000));
        assert_eq!(next_winner(&mut world, killed_at), None, "a restart caused an election");
        let name = world.name(leader);
        apply_action(&mut world, killed_at, &format!("crash {name}"));
        leader = elect(&mut world);
        let now = world.now();
        samples.push((now.0 - killed_at.0) / 1_000);
        apply_action(&mut world, now, &format!("restart {name}"));
    }
    samples.sort_unstable();
    samples
}

/// Checks that median and p90 are within 10%. Returns the share of failovers above 2 s, in ‰.
fn check_against_etcd(pre_vote: &str, real_median: u64, real_p90: u64) -> usize {
    let samples = failovers(pre_vote);
    let (median, p90) = (samples[SAMPLES / 2], samples[SAMPLES * 9 / 10]);
    assert!(median.abs_diff(real_median) <= real_median / 10, "median {median} ms");
    assert!(p90.abs_diff(real_p90) <= real_p90 / 10, "p90 {p90} ms");
    let tail = samples.iter().filter(|ms| 2_000 < **ms).count() * 1_000 / SAMPLES;
    eprintln!("pre-vote {pre_vote}: median {median} ms, p90 {p90} ms, {tail}‰ above 2 s");
    tail
}

#[test]
#[ignore = "slow: plays many seeds"]
fn failover_matches_etcd_with_pre_vote() {
    assert!(check_against_etcd("on", 1_260, 1_641) < 15);
}

/// The real share is 18 of 200; the bounds are its 95% confidence interval.
#[test]
#[ignore = "slow: plays many seeds"]
fn failover_matches_etcd_without_pre_vote() {
    assert!((54..=139).contains(&check_against_etcd("off", 1_220, 1_736)));
}
