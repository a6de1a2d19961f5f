//! The notes that people are shown.

use protocol::NodeId;
use system_api::{Cluster, Note, NoteData, key_note, note_data};
use verify::Run;
use view_model::{NoteText, Weight};

/// The text of a note, if the record of its step lists it. That includes a key note whose kind is
/// too frequent for the event log.
pub(crate) fn listed_note(run: &Run<Cluster>, node: NodeId, note: &Note) -> Option<NoteText> {
    listed_text(run, node, note, &note_data(run.world(), node, note))
}

/// Like [`listed_note`], for a caller that already has the data of the note.
pub(crate) fn listed_text(
    run: &Run<Cluster>,
    node: NodeId,
    note: &Note,
    data: &NoteData,
) -> Option<NoteText> {
    let world = run.world();
    if !data.is_silent(world.config()) {
        return Some(data.text(world.config()));
    }
    if key_note(world, run.observed(), node, note)?.is_routine {
        return None;
    }
    Some(NoteText { weight: Weight::KeyEvent, ..data.text(world.config()) })
}
