//! How a server learns what is chosen, executes it, and catches up (§2.3, §3; PMMC §4.2).

use std::rc::Rc;

use protocol::{Effects, NodeId};

use crate::message::Message;
use crate::node::{Node, Output, Record};
use crate::note::Note;
use crate::role::Role;
use crate::server::Server;
use crate::slot::{Slot, Value};
use crate::state::State;

/// The maximum number of values for a server that requests the same slots again. The last reply was
/// lost, and a lasting fault would otherwise make each reply longer than the one before.
const RETRY_BATCH_MAX: usize = 64;

impl Server {
    pub(crate) fn on_chosen(
        &mut self,
        from: NodeId,
        values: &[(Slot, Value)],
        out: &mut impl Effects<Node>,
    ) {
        for (slot, value) in values {
            if self.replica.learn(*slot, value, out) {
                out.note(Note::ReceivedChosen { slot: *slot, value: value.clone(), from });
            }
        }
        self.execute(out);
    }

    /// Executes every slot that is ready, which replies to clients and advances the window.
    pub(crate) fn execute(&mut self, out: &mut impl Effects<Node>) {
        let before = self.replica.executed();
        let (mut members_change, mut members_take_over, mut is_removed) = (false, false, false);
        while let Some(value) = self.replica.execute(&self.config, out) {
            members_change |= matches!(value, Value::Members(_));
            members_take_over |=
                self.replica.state().changes().contains(self.replica.executed().next());
            is_removed |= self.replica.state().has_removed(self.id);
        }
        if self.replica.executed() == before {
            return;
        }
        if let Role::Leading(leading) = &mut self.role {
            leading.in_flight.retain(|slot, _| !self.replica.is_chosen(slot));
        }
        // The old members may be switched off from now on. Without a checkpoint, a server that
        // restarts would need them to learn the members again.
        if members_take_over || self.replica.is_checkpoint_due(&self.config) {
            let checkpoint = self.replica.save_checkpoint();
            out.note(Note::SavedCheckpoint { slot: checkpoint.executed() });
            self.write_checkpoint(checkpoint, out);
        }
        self.reply_to_waiting(out);
        if is_removed {
            self.resign(out);
        }
        if members_change {
            self.prepare_new_members(out);
        }
        self.propose(out);
    }

    fn write_checkpoint(&mut self, checkpoint: Rc<State>, out: &mut impl Effects<Node>) {
        self.acceptor.compact(checkpoint.executed());
        out.persist(Record::Checkpoint(checkpoint));
    }

    /// Asks the leader for slots that it has executed and this server has not.
    pub(crate) fn catch_up_if_behind(
        &mut self,
        leader: NodeId,
        executed: Slot,
        out: &mut impl Effects<Node>,
    ) {
        if self.replica.executed() < executed {
            self.request_chosen(leader, out);
        }
    }

    /// Requests the slots that an acceptor has compacted and this leader lacks. They are chosen, so
    /// the leader must not propose anything for them (PMMC §4.2).
    pub(crate) fn request_compacted(&mut self, out: &mut impl Effects<Node>) {
        if let Some(acceptor) = self.missing_compacted() {
            self.request_chosen(acceptor, out);
        }
    }

    /// The acceptor that has compacted slots which this leader has not executed, if there is one.
    pub(crate) fn missing_compacted(&self) -> Option<NodeId> {
        let Role::Leading(leading) = &self.role else { return None };
        let (slot, acceptor) = leading.promises.compacted()?;
        (self.replica.executed() < slot).then_some(acceptor)
    }

    /// Requests chosen values from all other servers when promises are missing. They may have
    /// executed the slots of unresponsive members, which may be gone permanently.
    pub(crate) fn request_chosen_from_all(&mut self, out: &mut impl Effects<Node>) {
        let mut others = self.config.servers;
        others.remove(self.id);
        others.iter().for_each(|server| self.request_chosen(server, out));
    }

    fn request_chosen(&mut self, server: NodeId, out: &mut impl Effects<Node>) {
        let executed = self.replica.executed();
        out.note(Note::RequestedChosen { server, executed });
        self.send(server, Message::CatchUp { executed }, out);
    }

    /// Sends what a server lacks: the chosen values, and its checkpoint if it has compacted some.
    pub(crate) fn send_missing(
        &mut self,
        server: NodeId,
        executed: Slot,
        out: &mut impl Effects<Node>,
    ) {
        let state = Rc::clone(self.replica.checkpoint());
        let checkpoint = Some(state.executed()).filter(|slot| executed < *slot);
        let is_long = self.replica.chosen().after(executed).nth(RETRY_BATCH_MAX).is_some();
        let is_retry = is_long && self.last_catch_up.insert(server, executed) == Some(executed);
        let values = self.replica.chosen().after(executed);
        let values = values.take(if is_retry { RETRY_BATCH_MAX } else { usize::MAX });
        let values: Rc<[(Slot, Value)]> =
            values.map(|(slot, value)| (slot, value.clone())).collect();
        if checkpoint.is_none() && values.is_empty() {
            return;
        }
        out.note(Note::SentCatchUp { server, checkpoint, values: values.len() as u64 });
        if checkpoint.is_some() {
            self.send(server, Message::Checkpoint(state), out);
        }
        if !values.is_empty() {
            self.send(server, Message::Chosen(values), out);
        }
    }

    /// Continues from the checkpoint of another server, if that is ahead.
    pub(crate) fn install_checkpoint(
        &mut self,
        from: NodeId,
        checkpoint: Rc<State>,
        out: &mut impl Effects<Node>,
    ) {
        let slot = checkpoint.executed();
        if slot <= self.replica.executed() {
            return;
        }
        out.note(Note::InstalledCheckpoint { slot, from });
        out.output(Output::Installed { slot });
        self.replica.install(Rc::clone(&checkpoint));
        self.write_checkpoint(checkpoint, out);
        self.reply_to_waiting(out);
        self.execute(out);
        self.propose(out);
    }
}
