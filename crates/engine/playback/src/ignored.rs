//! Reports the actions that nodes ignored or rejected, in the script and in the event log.

use sim::{Choice, Reference, Sentence};
use system_api::{Cluster, Node, command_text, note_text};
use verify::Ignored;
use view_model::{ActionStatus, NoteText, ScriptAction, Weight};

use super::Simulation;

impl Simulation {
    /// Marks the ignored actions of the script as refused.
    pub(super) fn mark_ignored(&self, mut actions: Vec<ScriptAction>) -> Vec<ScriptAction> {
        for ignored in self.run.ignored() {
            if let Some(number) = ignored.action {
                actions[number].state = ActionStatus::Refused(self.reason(ignored));
            }
        }
        actions
    }

    /// A sentence about the latest step, if it was ignored and no key event explains it.
    pub(super) fn ignored_sentence(&self, choice: &Choice<Node>) -> Option<Sentence> {
        let ignored = self.run.ignored().last().filter(|it| it.step == self.step_count())?;
        let has_note = self.main_note(ignored).is_some_and(|it| it.weight == Weight::KeyEvent);
        (ignored.reason.is_some() || !has_note).then(|| {
            let command = command_text(self.config(), choice);
            let text = format!("“{command}” has no effect. {}.", self.reason(ignored));
            Sentence::from(text).referring_to(Reference::Node(ignored.node))
        })
    }

    fn reason(&self, ignored: &Ignored<Cluster>) -> String {
        let name = self.world().name(ignored.node);
        match (&ignored.reason, self.main_note(ignored)) {
            (Some(reason), _) => reason.clone(),
            (None, Some(note)) => format!("{name} {}", note.text.trim_end_matches('.')),
            (None, None) => format!("{name} ignores this in its current state"),
        }
    }

    fn main_note(&self, ignored: &Ignored<Cluster>) -> Option<NoteText> {
        let text = ignored.notes.iter().map(|note| note_text(self.world(), ignored.node, note));
        text.max_by_key(|text| text.weight)
    }
}
