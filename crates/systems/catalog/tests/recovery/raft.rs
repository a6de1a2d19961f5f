//! Fuzz runs of Raft reach the rare cases of elections, snapshots, reads and membership changes.

use kv_server::{Note, ReadMode, ServerNote};
use raft::Note as Raft;
use raft_model::{ClusterConfig, RaftKv};
use system_api::notes;
use verify::NamedSystem;

use super::{fuzz, missed_goals};

/// Seeds that together reach every case and goal. In the last, an election needs the vote of a
/// non-voter.
const SEEDS: [u64; 7] = [0, 2, 16, 18, 51, 141, 496];

/// A case without a coverage goal, recognised by a protocol event (a `Note`) and the settings.
type Case = (&'static str, fn(&Note, &raft::Config) -> bool);

const CASES: [Case; 7] = [
    ("snapshot saved", |it, _| matches!(it, Note::Raft(Raft::SavedSnapshot { .. }))),
    ("snapshot sent", |it, _| matches!(it, Note::Raft(Raft::SentSnapshot { .. }))),
    ("snapshot extends a log", |it, _| {
        matches!(it, Note::Raft(Raft::InstalledSnapshot { dropped: 0, .. }))
    }),
    ("snapshot replaces a log", |it, _| {
        matches!(it, Note::Raft(Raft::InstalledSnapshot { dropped: 1.., .. }))
    }),
    ("joint configuration in force", |it, _| {
        matches!(it, Note::Raft(Raft::ConfigurationActivated { joint: true, .. }))
    }),
    ("TimeoutNow received", |it, _| matches!(it, Note::Raft(Raft::ReceivedTimeoutNow { .. }))),
    ("read index without a valid lease", |it, config| {
        config.lease_drift_permille.is_some()
            && matches!(it, Note::Server(ServerNote::Read { mode: ReadMode::ReadIndex, .. }))
    }),
];

#[test]
#[ignore = "slow: plays many seeds"]
fn fuzzing_reaches_rare_cases() {
    let mut uncovered = CASES.to_vec();
    let seeds = SEEDS.into_iter().chain(test_tier::pick(0..0, 0..150));
    let report = fuzz("raft", RaftKv::SYSTEM, seeds, |run| {
        let config = &ClusterConfig::of(run.world().config()).store.raft;
        uncovered.retain(|(_, is_case)| !notes(&run.events).any(|(_, note)| is_case(note, config)));
    });
    assert_eq!(uncovered.iter().map(|(name, _)| *name).collect::<Vec<_>>(), [""; 0]);
    assert_eq!(missed_goals(&report), ["session expired"], "only this takes thousands of seeds");
}
