//! Committed entries stay committed: a server's commit index never decreases between restarts, and
//! all committed prefixes, of every server and at every time, agree with the longest one
//! (`CommittedLogAppendOnlyProp` and `LogInv` of CCF's specification).

use protocol::{NodeId, SortedMap};
use sim::{Event, Reference, Sentence, World, sentence};
use system_api::{Cluster, Events, Unhashed};

use super::{ServerLog, touched_server};
use crate::has_raft::HasRaft;

/// The longest committed prefix, and how much of each server's log has been compared with it.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct CommittedStaysCommitted<T: HasRaft> {
    longest: ServerLog<T>,
    /// A running server's state is part of the world, and a stopped one's is reset at restart.
    servers: Unhashed<SortedMap<NodeId, ServerState<T>>>,
}

/// One server after its last step. Up to its commit index, its log agreed with the longest prefix.
#[derive(Clone, Debug, Default)]
struct ServerState<T: HasRaft> {
    commit: u64,
    log: ServerLog<T>,
}

/// A violation in the committed part of a server's log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum CommitViolation {
    /// Its commit index decreased.
    Decreased { from: u64, to: u64 },
    /// It has a different entry at this index, or none.
    Differs { index: u64 },
}

impl<T: HasRaft> CommittedStaysCommitted<T> {
    pub(super) fn check(&mut self, world: &World<Cluster>, events: &Events) -> Option<Sentence> {
        let (node, raft) = touched_server::<T>(world, events)?;
        if events.contains(&Event::Started(node)) {
            self.on_restart(node);
        }
        let violation = self.check_commit(node, raft.commit().0, &raft.log().uncompacted())?;
        Some(match violation {
            CommitViolation::Decreased { from, to } => {
                sentence!(world, "The commit index of {} decreased from {from} to {to}", node)
            }
            CommitViolation::Differs { index } => {
                let entry = Reference::entry(index);
                let lost = sentence!(world, "the entry that was committed at index {}", entry);
                sentence!(world, "{} no longer has {}", node, lost)
            }
        })
    }

    /// Forgets the state of a server that restarted.
    fn on_restart(&mut self, node: NodeId) {
        self.servers.remove(node);
    }

    /// Checks a server that regards the entries up to `commit` as committed.
    fn check_commit(
        &mut self,
        node: NodeId,
        commit: u64,
        log: &ServerLog<T>,
    ) -> Option<CommitViolation> {
        let state = self.servers.entry(node);
        let before = state.commit;
        let kept = state.log.common_prefix_len(log);
        if commit == before && kept == log.len() && kept == state.log.len() {
            return None;
        }
        *state = ServerState { commit, log: log.clone() };
        if commit < before {
            return Some(CommitViolation::Decreased { from: before, to: commit });
        }
        if kept < before {
            return Some(CommitViolation::Differs { index: kept + 1 });
        }
        let overlap = commit.min(self.longest.len());
        let differs = (before + 1..=overlap).find(|index| !self.longest.matches_at(log, *index));
        if let Some(index) = differs.or((log.len() < commit).then_some(log.len() + 1)) {
            return Some(CommitViolation::Differs { index });
        }
        if commit > self.longest.len() {
            self.longest = log.clone();
            self.longest.truncate(commit);
        }
        None
    }
}

#[cfg(test)]
mod tests {
    use super::super::tests::{BareRaft, log};
    use super::*;

    const SERVER: NodeId = NodeId(0);
    const OTHER: NodeId = NodeId(1);

    #[test]
    fn detects_commit_index_decrease() {
        let mut state = CommittedStaysCommitted::<BareRaft>::default();
        assert_eq!(state.check_commit(SERVER, 2, &log(&[1, 1, 1])), None);
        state.on_restart(SERVER);
        assert_eq!(state.check_commit(SERVER, 0, &log(&[1, 1])), None);
        assert_eq!(state.check_commit(SERVER, 1, &log(&[1, 1])), None);
        let decreased = Some(CommitViolation::Decreased { from: 1, to: 0 });
        assert_eq!(state.check_commit(SERVER, 0, &log(&[1, 1])), decreased);
    }

    #[test]
    fn detects_changed_committed_entry() {
        type Case<'a> = (NodeId, u64, &'a [u64], Option<u64>);
        let cases: [Case<'_>; 8] = [
            (OTHER, 2, &[1, 1, 9], None),
            (OTHER, 4, &[1, 1, 2, 2], None),
            (OTHER, 2, &[1, 3], Some(2)),
            (OTHER, 3, &[3, 3, 3], Some(1)),
            (OTHER, 3, &[1, 1], Some(3)),
            (SERVER, 3, &[1, 1, 2, 2], None),
            (SERVER, 3, &[1, 1, 3], Some(3)),
            (SERVER, 3, &[1, 1], Some(3)),
        ];
        for (node, commit, terms, differs) in cases {
            let mut state = CommittedStaysCommitted::<BareRaft>::default();
            assert_eq!(state.check_commit(SERVER, 3, &log(&[1, 1, 2])), None);
            let expected = differs.map(|index| CommitViolation::Differs { index });
            let found = state.check_commit(node, commit, &log(terms));
            assert_eq!(found, expected, "{node:?} commits {commit} of {terms:?}");
        }
    }

    #[test]
    fn committed_prefix_survives_restart() {
        let mut state = CommittedStaysCommitted::<BareRaft>::default();
        assert_eq!(state.check_commit(SERVER, 2, &log(&[1, 2])), None);
        state.on_restart(SERVER);
        assert_eq!(state.check_commit(SERVER, 0, &log(&[])), None);
        let found = state.check_commit(SERVER, 2, &log(&[1, 3]));
        assert_eq!(found, Some(CommitViolation::Differs { index: 2 }));
    }
}
