//! The notes that people are shown.

use protocol::NodeId;
use system_api::{Cluster, Note, is_silent, key_note, note_text};
use verify::Run;
use view_model::{NoteText, Weight};

/// The text of a note, if the record of its step lists it. That includes a key note whose kind is
/// too frequent for the event log.
pub(crate) fn listed_note(run: &Run<Cluster>, node: NodeId, note: &Note) -> Option<NoteText> {
    let world = run.world();
    if !is_silent(world, node, note) {
        return Some(note_text(world, node, note));
    }
    if key_note(world, run.observed(), node, note)?.is_routine {
        return None;
    }
    Some(NoteText { weight: Weight::KeyEvent, ..note_text(world, node, note) })
}
