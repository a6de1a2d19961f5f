//! The replica: learns what is chosen, and executes it in order (§3; PMMC figure 1).

use std::rc::Rc;

use kv_store::Applied;
use protocol::Effects;

use crate::config::Config;
use crate::node::{Node, Output};
use crate::note::Note;
use crate::slot::{Slot, Value};
use crate::slots::Slots;
use crate::state::State;

/// A replica. Only its checkpoint is on its disk, because chosen values can be learned again.
///
/// Invariant: it executes a slot only after all before it, and never the same one twice.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Replica {
    state: State,
    /// The values that it knows as chosen, executed or not, of slots after the checkpoint.
    chosen: Slots<Value>,
    checkpoint: Rc<State>,
}

impl Replica {
    /// Starts a replica from its checkpoint.
    pub(crate) fn boot(checkpoint: Rc<State>) -> Self {
        Self { state: (*checkpoint).clone(), chosen: Slots::default(), checkpoint }
    }

    /// The state after the last executed slot.
    pub const fn state(&self) -> &State {
        &self.state
    }

    /// The last executed slot.
    pub const fn executed(&self) -> Slot {
        self.state.executed()
    }

    /// The values that it knows as chosen, of slots after the checkpoint.
    pub const fn chosen(&self) -> &Slots<Value> {
        &self.chosen
    }

    /// The latest checkpoint.
    pub const fn checkpoint(&self) -> &Rc<State> {
        &self.checkpoint
    }

    /// Whether the chosen value of this slot is known.
    pub fn is_chosen(&self, slot: Slot) -> bool {
        slot <= self.executed() || self.chosen.get(slot).is_some()
    }

    /// Learns the chosen value of a slot. Returns false if it was already known.
    pub(crate) fn learn(
        &mut self,
        slot: Slot,
        value: &Value,
        out: &mut impl Effects<Node>,
    ) -> bool {
        let known = self.chosen.get(slot);
        if slot <= self.checkpoint.executed() || known == Some(value) {
            return false;
        }
        // A conflicting value is reported for the invariants, but does not replace the first.
        out.output(Output::Chosen { slot, value: value.clone() });
        let is_new = known.is_none();
        if is_new {
            self.chosen.insert(slot, value.clone());
        }
        is_new
    }

    /// Executes the next slot if its value is known, and returns that value.
    pub(crate) fn execute(
        &mut self,
        config: &Config,
        out: &mut impl Effects<Node>,
    ) -> Option<Value> {
        let slot = self.executed().next();
        let value = self.chosen.get(slot)?.clone();
        let applied = self.state.execute(&value, config);
        out.note(match applied {
            Some(Applied::Duplicate(answer)) => {
                Note::SkippedDuplicate { slot, value: value.clone(), answer }
            }
            Some(Applied::Fresh(answer)) => {
                Note::Executed { slot, value: value.clone(), answer: Some(answer) }
            }
            None => Note::Executed { slot, value: value.clone(), answer: None },
        });
        out.output(Output::Executed { slot, value: value.clone() });
        Some(value)
    }

    /// Whether enough slots are executed since the last checkpoint (PMMC §4.2).
    pub(crate) fn is_checkpoint_due(&self, config: &Config) -> bool {
        let due = config.checkpoint_every.map(|every| self.checkpoint.executed().after(every));
        due.is_some_and(|due| due <= self.executed())
    }

    /// Saves its state as a checkpoint.
    pub(crate) fn save_checkpoint(&mut self) -> Rc<State> {
        self.set_checkpoint(Rc::new(self.state.clone()));
        Rc::clone(&self.checkpoint)
    }

    /// Continues from the checkpoint of another server.
    pub(crate) fn install(&mut self, checkpoint: Rc<State>) {
        assert!(self.executed() < checkpoint.executed(), "no slot is executed twice");
        self.state = (*checkpoint).clone();
        self.set_checkpoint(checkpoint);
    }

    fn set_checkpoint(&mut self, checkpoint: Rc<State>) {
        self.chosen.drop_up_to(checkpoint.executed());
        self.checkpoint = checkpoint;
    }
}
