//! Which notes of a step are news in a free run. The headlines and the pace both ask.

use protocol::{NodeId, NodeSet};
use sim::{Event, Reference};
use system_api::{Cluster, Node, headline_note};
use verify::Run;
use view_model::KeyNote;

use crate::observe::request::Request;

/// A note of this rank is news by itself.
const RANK_MIN: u8 = 3;
/// A note of this rank is a stage of a request, such as a commit. It is news only while the user
/// waits for a reply.
const STAGE_RANK: u8 = 2;
/// How many terms, ballots or entries are told with one kind of note, until the user acts again.
const ROUNDS_MAX: usize = 3;

/// A key note, with what tells it from a repeat.
pub(crate) struct NoteEvent {
    pub(crate) node: NodeId,
    pub(crate) note: KeyNote,
    pub(crate) identity: Identity,
}

/// Notes with one identity are repeats of each other, even if other servers write them.
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct Identity {
    kind: String,
    /// The clients that the note names.
    pub(crate) clients: NodeSet,
    /// Its term, ballot or view, and its entry.
    round: Vec<Reference>,
}

impl NoteEvent {
    /// The key notes of the step that a run has just made.
    pub(crate) fn all(run: &Run<Cluster>, events: &[Event<Node>]) -> Vec<Self> {
        let world = run.world();
        let roster = &world.config().roster;
        let mut notes = Vec::new();
        for event in events {
            let Event::Note { node, note } = event else { continue };
            let Some(note) = headline_note(world, run.observed(), *node, note) else { continue };
            let is_round =
                |subject: &&Reference| matches!(subject, Reference::Epoch(_) | Reference::Entry(_));
            let identity = Identity {
                kind: note.kind.clone(),
                clients: note
                    .present
                    .nodes()
                    .iter()
                    .filter(|node| roster.is_client(*node))
                    .collect(),
                round: note.present.subjects().filter(is_round).cloned().collect(),
            };
            notes.push(Self { node: *node, note, identity });
        }
        notes
    }

    pub(super) const fn is_news(&self) -> bool {
        self.note.rank >= RANK_MIN
    }

    pub(super) const fn is_stage(&self) -> bool {
        self.note.rank == STAGE_RANK
    }

    /// `awaited` is the user's request, if it has no reply yet.
    pub(crate) const fn is_told(&self, awaited: Option<&Request>) -> bool {
        self.is_news() || self.is_stage() && awaited.is_some()
    }
}

impl Identity {
    /// Whether both are one event, apart from their rounds.
    pub(super) fn is_like(&self, other: &Self) -> bool {
        self.kind == other.kind && self.clients == other.clients
    }

    pub(super) const fn has_round(&self) -> bool {
        !self.round.is_empty()
    }

    /// Whether it adds nothing to those since the user's last action.
    pub(crate) fn is_repeat<'a>(&self, earlier: impl Iterator<Item = &'a Self>) -> bool {
        let alike: Vec<&Self> = earlier.filter(|other| other.is_like(self)).collect();
        alike.contains(&self) || alike.len() >= ROUNDS_MAX
    }
}
