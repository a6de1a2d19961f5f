//! Executes committed requests in sequence order (§4.2), and replies to clients (§4.1).

use std::rc::Rc;

use protocol::{Effects, NodeId};

use crate::bug::Bug;
use crate::ids::{SeqNo, Timestamp};
use crate::message::{Entry, Message, Reply};
use crate::node::{Node, Output};
use crate::note::Note;
use crate::replica::Replica;
use crate::service::Service;

impl<S: Service> Replica<S> {
    /// Executes committed requests up to the first gap.
    pub(crate) fn execute(&mut self, out: &mut impl Effects<Node<S>>) {
        while let Some(number) = self.next_committed() {
            let slot = self.slots.get_mut(number).expect("a committed number has a slot");
            slot.is_executed = true;
            let committed = slot.committed.as_ref().expect("the slot is committed");
            let entry = committed.entry.clone();
            self.state.executed = self.state.executed.max(number);
            self.execute_one(number, entry, out);
            if number.0.is_multiple_of(self.config.checkpoint_interval) {
                self.take_checkpoint(out);
            }
        }
    }

    fn next_committed(&self) -> Option<SeqNo> {
        if self.config.has_bug(Bug::OutOfOrder) {
            let mut slots = self.slots.iter();
            let next = slots.find(|(_, slot)| slot.committed.is_some() && !slot.is_executed);
            return next.map(|(number, _)| number);
        }
        let next = self.state.executed.next();
        self.slots.get(next).and_then(|slot| slot.committed.as_ref()).map(|_| next)
    }

    fn execute_one(
        &mut self,
        number: SeqNo,
        entry: Option<Rc<Entry<S::Operation>>>,
        out: &mut impl Effects<Node<S>>,
    ) {
        let Some(entry) = entry else {
            out.note(Note::ExecutedNull { number });
            out.output(Output::Executed { number, request: None, is_first: false });
            return;
        };
        let (client, timestamp) = (entry.request.signer(), entry.request.timestamp);
        let is_first = !self.state.has_executed(client, timestamp);
        out.output(Output::Executed { number, request: Some((client, timestamp)), is_first });
        if !is_first {
            out.note(Note::SkippedDuplicate { number, client, timestamp });
            return;
        }
        let result = self.state.apply(&entry);
        let operation = entry.request.operation.clone();
        out.note(Note::Executed { number, client, timestamp, operation, result: result.clone() });
        self.reply(client, timestamp, result, out);
        self.failed_view_changes = 0;
        self.drop_executed_requests();
    }

    /// Removes executed requests from the pending ones.
    pub(crate) fn drop_executed_requests(&mut self) {
        let state = &self.state;
        self.pending.retain(|request| !state.has_executed(request.signer(), request.timestamp));
    }

    /// Resends the last reply to a client, which has already received all earlier ones (§4.1).
    pub(crate) fn resend_reply(
        &self,
        client: NodeId,
        timestamp: Timestamp,
        out: &mut impl Effects<Node<S>>,
    ) {
        let last = self.state.last_replies.get(client).filter(|last| last.timestamp == timestamp);
        if let Some(last) = last {
            out.note(Note::ResentReply { client, timestamp });
            self.reply(client, timestamp, last.result.clone(), out);
        }
    }

    fn reply(
        &self,
        client: NodeId,
        timestamp: Timestamp,
        result: S::Output,
        out: &mut impl Effects<Node<S>>,
    ) {
        let id = self.config.request_id(client, timestamp);
        let reply = Reply { id, view: self.view, client, timestamp, result };
        out.send(client, Message::Reply(self.key.sign(reply)));
    }
}
