//! Membership changes, learners and leadership transfers under random faults.

use kv::Note;
use lab::kit::Cluster;
use protocol::NodeId;
use raft::{Effective, Flaw, Note as Raft};
use sim::World;
use synod_lab_raft::ClusterConfig;
use verify::RandomFaults;

use crate::extensions::random_faults::{RandomFaultRuns, busy};

fn changing(rng: &mut RandomFaults, flaw: Option<Flaw>) -> ClusterConfig {
    let effective = [Effective::Appended, Effective::Applied][pick(rng, 2)];
    let count = [None, None, Some(1 + rng.below(6))][pick(rng, 3)];
    let (pre_vote, check_quorum) = (rng.below(3) == 0, rng.below(2) == 0);
    let spare = 1 + pick(rng, 3);
    let all = u8::try_from(3 + spare).expect("it is small");
    busy(all, rng).with_spare(u8::try_from(spare).expect("it is small")).with_raft(|raft| {
        raft.flaw = flaw;
        raft.effective = effective;
        raft.snapshot_count = count;
        raft.pre_vote = pre_vote;
        (raft.ignore_candidates, raft.step_down) = (check_quorum, check_quorum);
    })
}

fn pick(rng: &mut RandomFaults, below: u64) -> usize {
    usize::try_from(rng.below(below)).expect("it is small")
}

/// Tells a random membership change now and then, valid or not.
fn changes_their_mind(world: &World<Cluster>, rng: &mut RandomFaults) -> Option<String> {
    let servers = ClusterConfig::of(world.config()).servers;
    let mut name = || {
        let node = u8::try_from(rng.below(u64::from(servers))).expect("it is small");
        world.name(NodeId(node))
    };
    let (one, two, three) = (name(), name(), name());
    Some(match rng.below(10) {
        0 | 1 => format!("member add {one}"),
        2 => format!("member learn {one}"),
        3 => format!("member promote {one}"),
        4 | 5 => format!("member remove {one}"),
        6 => format!("member joint {one},{two},{three}"),
        7 => format!("member joint {one},{two} {three}"),
        8 => format!("transfer {one}"),
        _ => return None,
    })
}

#[test]
fn clusters_whose_members_change_keep_every_invariant() {
    let random_faults =
        RandomFaultRuns { config: &|rng| changing(rng, None), person: changes_their_mind };
    random_faults.is_tolerated(
        1_000,
        &[
            ("one at a time", |note| {
                matches!(note, Note::Raft(Raft::AppendedConfiguration { joint: false, .. }))
            }),
            ("joint", |note| matches!(note, Note::Raft(Raft::InForce { joint: true, .. }))),
            ("left", |note| matches!(note, Note::Raft(Raft::LeftCluster { .. }))),
            ("needed", |note| matches!(note, Note::Raft(Raft::Needed { .. }))),
            ("transfer", |note| matches!(note, Note::Raft(Raft::ReceivedTimeoutNow { .. }))),
            ("aborted", |note| matches!(note, Note::Raft(Raft::TransferAborted { .. }))),
            ("refused", |note| matches!(note, Note::Raft(Raft::RefusedChange { .. }))),
        ],
    );
}

#[test]
fn a_union_majority_elects_two_leaders_or_loses_what_is_committed() {
    let flaw = Some(Flaw::UnionMajority);
    let random_faults =
        RandomFaultRuns { config: &|rng| changing(rng, flaw), person: changes_their_mind };
    let invariants = [
        "Election Safety",
        "Durable before committed",
        "Leader Completeness",
        "Committed stays committed",
    ];
    assert!(random_faults.first_to_break(400, &invariants).is_some());
}

#[test]
fn a_pre_vote_that_is_counted_elects_two_leaders() {
    let flaw = Some(Flaw::PreVoteCounted);
    let config =
        |rng: &mut RandomFaults| changing(rng, flaw).with_raft(|raft| raft.pre_vote = true);
    let random_faults = RandomFaultRuns { config: &config, person: changes_their_mind };
    let invariants = ["Election Safety", "Leader Completeness"];
    assert!(random_faults.first_to_break(1_000, &invariants).is_some());
}
