//! The entries that a server has compared, and the servers that it has counted.

use protocol::NodeId;
use raft::{AppendRefusal, Index, Note, VoteRefusal};
use scene::{LogComparison, LogVerdict};
use sim::World;
use system_api::{Cluster, Evidence};

use crate::has_raft::{HasRaft, server};
use crate::quorum::{replicas, tally_of};

/// See [`system_api::Presentation::evidence`].
#[expect(clippy::wildcard_enum_match_arm, reason = "the other notes compare and count nothing")]
pub fn evidence<T: HasRaft>(
    world: &World<Cluster>,
    node: NodeId,
    note: &system_api::Note,
) -> Option<Evidence> {
    let compared = |own: Index, other: NodeId, index: Index, verdict| {
        let (own, other) = ((node.0, own.0), (other.0, index.0));
        Some(Evidence::Comparison(LogComparison { own, other, verdict }))
    };
    match *T::raft_note(note.get())? {
        Note::RefusedAppend {
            leader,
            reason: AppendRefusal::NoMatch { previous, local_term },
            ..
        } => {
            let verdict = match local_term {
                Some(own) => LogVerdict::Conflict(own.0, previous.term.0),
                None => LogVerdict::Missing,
            };
            compared(previous.index, leader, previous.index, verdict)
        }
        Note::Stored { leader, kept, .. } => compared(kept, leader, kept, LogVerdict::Match),
        Note::RefusedVote {
            candidate,
            reason: VoteRefusal::LogBehind { voter_last, candidate_last },
            ..
        } => {
            let verdict = if candidate_last.term < voter_last.term {
                LogVerdict::EarlierTerm(voter_last.term.0, candidate_last.term.0)
            } else {
                LogVerdict::Shorter
            };
            compared(voter_last.index, candidate, candidate_last.index, verdict)
        }
        Note::WonElection { voters, .. } => Some(Evidence::Quorum(
            voters,
            tally_of::<T>(server::<T>(world, node)?, "votes", voters)?,
        )),
        Note::Committed { at, .. } => {
            // A leader that commits its own removal has forgotten whom it counted.
            let leader = server::<T>(world, node).filter(|raft| raft.is_leader())?;
            let counted = replicas::<T>(leader, at.index.0);
            Some(Evidence::Quorum(counted, tally_of::<T>(leader, "acks", counted)?))
        }
        _ => None,
    }
}
