//! Phase 2: a leader proposes a value for each slot, several at a time (§3; PMMC §2, `commander`).

use std::rc::Rc;

use paxos::Ballot;
use protocol::{Effects, NodeId, NodeSet};

use crate::message::Message;
use crate::node::Node;
use crate::note::{Note, ValueSource};
use crate::role::{InFlight, Role};
use crate::server::Server;
use crate::slot::{Proposal, Slot, Value};

impl Server {
    /// Proposes values as long as there are any and the window is not full.
    pub(crate) fn propose(&mut self, out: &mut impl Effects<Node>) {
        while let Some((proposal, source)) = self.next_proposal() {
            if let (Value::Request(request), ValueSource::Queue) = (&proposal.value, source) {
                self.waiting.insert(proposal.slot, Rc::clone(request));
            }
            out.note(Note::Proposed { proposal: proposal.clone(), source });
            let members = self.replica.state().members_of(proposal.slot, &self.config);
            self.send_all(members, &Message::Accept(proposal), out);
        }
    }

    fn next_proposal(&mut self) -> Option<(Proposal, ValueSource)> {
        let last = self.window_end();
        let Role::Leading(leading) = &mut self.role else { return None };
        leading.next = leading.next.max(self.replica.executed().next());
        while self.replica.is_chosen(leading.next) {
            leading.next = leading.next.next();
        }
        let (slot, state) = (leading.next, self.replica.state());
        let promises = &mut leading.promises;
        let is_compacted = promises.compacted().is_some_and(|(compacted, _)| slot <= compacted);
        // The members of later slots are not known yet (§3).
        if last < slot
            || is_compacted
            || !promises.has_quorum(state.members_of(slot, &self.config), &self.config)
        {
            return None;
        }
        let changes_later = state.changes().iter().any(|(from, _)| slot <= from);
        let (value, source) = if let Some((report, acceptor)) = promises.take(slot) {
            (report.value, ValueSource::Reported { acceptor, ballot: report.ballot })
        } else if slot < promises.last() {
            (Value::NoOp, ValueSource::Gap)
        } else if let Some(value) = leading.queue.pop_front() {
            (value, ValueSource::Queue)
        } else if changes_later {
            (Value::NoOp, ValueSource::Change)
        } else {
            return None;
        };
        let proposal = Proposal { slot, ballot: promises.ballot(), value };
        let pending = InFlight { proposal: proposal.clone(), accepted: NodeSet::default() };
        leading.in_flight.insert(slot, pending);
        leading.next = slot.next();
        Some((proposal, source))
    }

    /// Emits a note if queued values are waiting for the window to advance.
    pub(crate) fn note_full_window(&self, out: &mut impl Effects<Node>) {
        let (last, Role::Leading(leading)) = (self.window_end(), &self.role) else { return };
        if last < leading.next && !leading.queue.is_empty() {
            out.note(Note::WindowFull { last, waiting: leading.queue.len() as u64 });
        }
    }

    /// Counts an acceptor that has accepted a proposal. With the last one of a quorum the value is
    /// chosen, and all servers are notified.
    pub(crate) fn on_accepted(
        &mut self,
        acceptor: NodeId,
        ballot: Ballot,
        slot: Slot,
        out: &mut impl Effects<Node>,
    ) {
        let Role::Leading(leading) = &mut self.role else { return };
        let is_current = leading.promises.ballot() == ballot;
        let Some(pending) = leading.in_flight.get_mut(slot).filter(|_| is_current) else { return };
        if !pending.accepted.insert(acceptor) {
            return;
        }
        let members = self.replica.state().members_of(slot, &self.config);
        let quorum = pending.accepted.intersection(members);
        let (have, need) = (quorum.count(), self.config.quorums.acceptances(members));
        out.note(Note::CountedAccepted { acceptor, ballot, slot, have, need });
        if have < need {
            return;
        }
        let Some(InFlight { proposal, .. }) = leading.in_flight.remove(slot) else { return };
        let value = proposal.value.clone();
        out.note(Note::FoundChosen { proposal, quorum });
        let chosen: Rc<[(Slot, Value)]> = Rc::from([(slot, value.clone())]);
        for server in self.config.servers.iter().filter(|server| *server != self.id) {
            // The value is durable on a quorum, so the message need not wait for the local disk.
            out.send_immediately(server, Message::Chosen(Rc::clone(&chosen)));
        }
        self.replica.learn(slot, &value, out);
        self.execute(out);
    }

    /// Retransmits the requests that an acceptor has not acknowledged since the previous heartbeat.
    pub(crate) fn retransmit(&mut self, out: &mut impl Effects<Node>) {
        if self.prepare_new_members(out) {
            self.request_chosen_from_all(out);
        }
        let Role::Leading(leading) = &self.role else { return };
        let mut lost = Vec::new();
        let is_old = |slot: Slot| slot < leading.at_last_heartbeat.next;
        for (slot, pending) in leading.in_flight.iter().filter(|(slot, _)| is_old(*slot)) {
            let members = self.replica.state().members_of(slot, &self.config);
            lost.push((
                members.without(pending.accepted),
                Message::Accept(pending.proposal.clone()),
            ));
        }
        lost.iter().for_each(|(to, message)| self.send_all(*to, message, out));
    }

    /// Proposes a membership change, which takes effect a window later (§3).
    pub(crate) fn change_members(&mut self, members: NodeSet, out: &mut impl Effects<Node>) {
        let is_possible = !members.is_empty() && members.without(self.config.servers).is_empty();
        match &mut self.role {
            Role::Leading(leading) if is_possible => {
                leading.queue.push_back(Value::Members(members));
                self.propose(out);
                self.note_full_window(out);
            }
            Role::Leading(_) | Role::Following { .. } | Role::Preparing(_) => {
                out.note(Note::RefusedMembers { members });
            }
        }
    }
}
