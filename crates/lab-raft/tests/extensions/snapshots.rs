//! Snapshots and compaction under random faults.

use kv::Note;
use raft::{Flaw, Note as Raft};
use synod_lab_raft::ClusterConfig;
use verify::RandomFaults;

use crate::extensions::random_faults::{RandomFaultRuns, busy, nobody};

fn compacting(rng: &mut RandomFaults, flaw: Option<Flaw>) -> ClusterConfig {
    let servers = u8::try_from(3 + rng.below(3)).expect("it is small");
    let count = 1 + rng.below(6);
    busy(servers, rng).with_raft(|raft| (raft.snapshot_count, raft.flaw) = (Some(count), flaw))
}

#[test]
fn clusters_that_compact_their_logs_keep_every_invariant() {
    let random_faults = RandomFaultRuns { config: &|rng| compacting(rng, None), person: nobody };
    random_faults.is_tolerated(
        300,
        &[
            ("saved", |note| matches!(note, Note::Raft(Raft::SavedSnapshot { .. }))),
            ("sent", |note| matches!(note, Note::Raft(Raft::SentSnapshot { .. }))),
            ("installed", |note| {
                matches!(note, Note::Raft(Raft::InstalledSnapshot { dropped: 0, .. }))
            }),
            ("in the place of a log", |note| {
                matches!(note, Note::Raft(Raft::InstalledSnapshot { dropped: 1.., .. }))
            }),
            ("kept", |note| matches!(note, Note::Raft(Raft::KeptLog { .. }))),
        ],
    );
}

#[test]
fn a_snapshot_without_sessions_lets_servers_apply_different_things() {
    let flaw = Some(Flaw::SessionsNotSaved);
    let random_faults = RandomFaultRuns { config: &|rng| compacting(rng, flaw), person: nobody };
    assert!(random_faults.first_to_break(300, &["State Machine Safety"]).is_some());
}
