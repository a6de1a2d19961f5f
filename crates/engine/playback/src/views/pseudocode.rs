//! The rule behind a past note or step. Its values come from a replay of that step.

use protocol::NodeId;
use sim::Event;
use system_api::{Note, headline_note, note_text, pseudocode};
use view_model::{Pseudocode, Weight};

use super::Inspector;
use super::step_records::arrival;
use crate::observe::replay::Replay;
use crate::timeline::Timeline;
use crate::timeline::event_buffer::EventKind;
use crate::wording::notes::listed_note;

/// A rule with the lines that a node has just applied.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AppliedRule {
    /// The display name of the node.
    pub node: String,
    /// The rule, with its values.
    pub rule: Pseudocode,
}

/// The rule behind the most telling note of a step, even if that is silent.
pub(crate) fn of_step(timeline: &Timeline, step: u64) -> Option<AppliedRule> {
    let previous = step.checked_sub(1).filter(|_| step <= timeline.history().steps.len())?;
    let mut replay = timeline.replay_before(previous).skip_to(previous)?;
    let before = replay.world().clone();
    let made = replay.step()?;
    let world = replay.world();
    let mut notes: Vec<(NodeId, &Note)> = Vec::new();
    for event in replay.events() {
        if let Event::Note { node, note } = event {
            notes.push((*node, note));
        }
    }
    // Of equal notes the last one counts: a node adopts a term, and then votes.
    notes.sort_by_cached_key(|(node, note)| {
        let rank = headline_note(world, replay.run().observed(), *node, note).map(|key| key.rank);
        (note_text(world, *node, note).weight, rank)
    });
    notes.into_iter().rev().find_map(|(node, note)| {
        let rule = pseudocode((&before, world), arrival(&made.choice), node, note)?;
        Some(AppliedRule { node: world.display_name(node), rule })
    })
}

/// The last step up to the playhead in which a node did something that the event log lists.
pub(crate) fn last_step_of(timeline: &Timeline, node: NodeId) -> Option<u64> {
    let playhead = timeline.playhead();
    let world = playhead.world();
    let mut past = playhead.log.newest_first().filter(|logged| logged.step <= world.steps());
    let last = past.find(|logged| {
        let EventKind::Note(writer, note) = logged.kind else { return false };
        writer == node && note_text(world, node, note).weight != Weight::Silent
    });
    last.map(|logged| logged.step)
}

impl Inspector<'_> {
    /// The rule behind each of these notes, which are given as a step and an index into its
    /// [`notes`](view_model::StepRecord::notes). The playhead does not move. Steps in ascending
    /// order share their replay.
    pub fn pseudocode(&self, notes: &[(u64, usize)]) -> Vec<Option<Pseudocode>> {
        let mut kept: Option<Replay> = None;
        let history = self.timeline.history();
        let rule = |&(step, index): &(u64, usize)| {
            let previous = step.checked_sub(1).filter(|_| step <= history.steps.len())?;
            let checkpoint = history.checkpoint(previous).run.world().steps();
            let closer =
                kept.take().filter(|it| (checkpoint..=previous).contains(&it.world().steps()));
            let replay = closer.unwrap_or_else(|| self.timeline.replay_before(previous));
            let replay = kept.insert(replay.skip_to(previous)?);
            let before = replay.world().clone();
            let made = replay.step()?;
            let mut listed = replay.events().iter().filter_map(|event| {
                let Event::Note { node, note } = event else { return None };
                listed_note(replay.run(), *node, note).map(|_| (*node, note))
            });
            let (node, note) = listed.nth(index)?;
            pseudocode((&before, replay.world()), arrival(&made.choice), node, note)
        };
        notes.iter().map(rule).collect()
    }
}
