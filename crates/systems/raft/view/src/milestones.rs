//! The states of Raft that a figure writes on the rows.

use protocol::NodeId;
use raft::Note;
use scene::Tone;
use sim::World;
use system_api::{Cluster, Evidence};
use view_model::Milestone;

use crate::evidence::evidence;
use crate::has_raft::{HasRaft, server};

/// See [`system_api::NoteData::milestone`]. Each has the colour of the server's term.
#[expect(clippy::wildcard_enum_match_arm, reason = "few notes change what a figure shows")]
pub fn milestone<T: HasRaft>(
    world: &World<Cluster>,
    node: NodeId,
    note: &system_api::Note,
) -> Option<Milestone> {
    let present_term = server::<T>(world, node)?.term();
    let tone = Tone::Term(present_term.0);
    let in_term = |text: &str, term: raft::Term| Milestone {
        epoch: Some(format!("term {}", term.0)),
        ..Milestone::new(text, tone)
    };
    let stored = |first: u64, last: u64| {
        let text = if first == last {
            format!("entry {last}")
        } else {
            format!("entries {first}–{last}")
        };
        Milestone { supports: Some(("entry", first..=last)), ..Milestone::new(text, tone) }
    };
    Some(match *T::raft_note(note.get())? {
        Note::Campaigned { term, .. } => in_term("candidate", term).supporting("vote", term.0),
        Note::GrantedVote { candidate, term } => {
            let text = format!("votes {}", world.display_name(candidate));
            Milestone::new(text, tone).supporting("vote", term.0)
        }
        Note::WonElection { term, voters, .. } => {
            Milestone::new("elected", tone).deciding("vote", term.0, voters)
        }
        // These notes name the term that has ended.
        Note::SteppedDown { .. } | Note::LostQuorum { .. } => in_term("follower", present_term),
        Note::Appended { at, .. } | Note::AppendedConfiguration { at, .. } => {
            stored(at.index.0, at.index.0)
        }
        Note::Stored { kept, added: added @ 1.., .. } => stored(kept.0 + 1, kept.0 + added),
        Note::InstalledSnapshot { last, .. } => {
            Milestone::new(format!("snapshot to {}", last.index.0), tone)
        }
        Note::Committed { at, .. } => {
            let committed = Milestone::new(format!("commits {}", at.index.0), Tone::Good);
            match evidence::<T>(world, node, note) {
                Some(Evidence::Quorum(nodes, _)) => committed.deciding("entry", at.index.0, nodes),
                _ => committed,
            }
        }
        _ => return None,
    })
}
