//! Explains the actions that nodes ignored or rejected, for the script and the event log.

use sim::{Choice, Reference, Sentence, World};
use system_api::{Cluster, Node, command_text, note_text};
use verify::{Ignored, Run};
use view_model::{NoteText, Weight};

/// A sentence about the last step of a run, if it was ignored and no key event explains it.
pub(crate) fn sentence(run: &Run<Cluster>, choice: &Choice<Node>) -> Option<Sentence> {
    let world = run.world();
    let ignored = run.ignored().last().filter(|it| it.step == world.steps())?;
    let has_note = main_note(world, ignored).is_some_and(|it| it.weight == Weight::KeyEvent);
    (ignored.reason.is_some() || !has_note).then(|| {
        let command = command_text(world.config(), choice);
        let text = format!("“{command}” has no effect. {}.", reason(world, ignored));
        Sentence::from(text).referring_to(Reference::Node(ignored.node))
    })
}

/// Why an action had no effect, as a sentence without its full stop.
pub(crate) fn reason(world: &World<Cluster>, ignored: &Ignored<Cluster>) -> String {
    let name = world.display_name(ignored.node);
    match (&ignored.reason, main_note(world, ignored)) {
        (Some(reason), _) => reason.clone(),
        (None, Some(note)) => format!("{name} {}", note.text.trim_end_matches('.')),
        (None, None) => format!("{name} ignores this in its current state"),
    }
}

fn main_note(world: &World<Cluster>, ignored: &Ignored<Cluster>) -> Option<NoteText> {
    let text = ignored.notes.iter().map(|note| note_text(world, ignored.node, note));
    text.max_by_key(|text| text.weight)
}
