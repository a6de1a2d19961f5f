//! Reads without the log under random faults: those by read index and by lease are fresh.

use kv::{How, Note, ServerNote};
use raft::Flaw;
use synod_lab_raft::ClusterConfig;
use verify::RandomFaults;

use crate::extensions::random_faults::{RandomFaultRuns, busy, nobody};

fn reading(rng: &mut RandomFaults, how: How, flaw: Option<Flaw>) -> ClusterConfig {
    let servers = u8::try_from(3 + rng.below(3)).expect("it is small");
    let lease = how == How::Lease;
    busy(servers, rng)
        .with_raft(|raft| {
            raft.flaw = flaw;
            raft.noop = true;
            raft.ignore_candidates |= lease;
            raft.step_down |= lease;
            raft.lease_drift_permille = lease.then_some(100);
        })
        .with_workload(|workload| workload.reads = how)
}

#[test]
fn reads_by_read_index_are_fresh() {
    let config = |rng: &mut RandomFaults| reading(rng, How::ReadIndex, None);
    let read =
        |note: &Note| matches!(note, Note::Server(ServerNote::Read { how: How::ReadIndex, .. }));
    RandomFaultRuns { config: &config, person: nobody }.is_tolerated(400, &[("read", read)]);
}

#[test]
fn reads_by_lease_are_fresh_while_clocks_run_alike() {
    let config = |rng: &mut RandomFaults| reading(rng, How::Lease, None);
    let leased =
        |note: &Note| matches!(note, Note::Server(ServerNote::Read { how: How::Lease, .. }));
    let asked =
        |note: &Note| matches!(note, Note::Server(ServerNote::Read { how: How::ReadIndex, .. }));
    let goals: [(&str, crate::extensions::random_faults::CoverageGoal); 2] =
        [("by lease", leased), ("by asking", asked)];
    RandomFaultRuns { config: &config, person: nobody }.is_tolerated(400, &goals);
}

#[test]
fn a_new_leader_that_reads_before_it_has_committed_anything_reads_what_is_old() {
    let flaw = Some(Flaw::ReadWithoutOwnCommit);
    let config = |rng: &mut RandomFaults| reading(rng, How::ReadIndex, flaw);
    let random_faults = RandomFaultRuns { config: &config, person: nobody };
    assert!(random_faults.first_to_break(1_000, &["Fresh reads"]).is_some());
}
