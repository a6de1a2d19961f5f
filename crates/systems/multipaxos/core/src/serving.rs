//! How a server handles client requests (PMMC figure 1).

use std::rc::Rc;

use kv_store::{Answer, Command, Operation, Outcome, ReadMode, Request, Serial};
use protocol::{Effects, NodeId, Now};

use crate::bug::Bug;
use crate::message::Message;
use crate::node::Node;
use crate::note::{LostRequest, Note};
use crate::role::Role;
use crate::server::Server;
use crate::slot::{Slot, Value};

impl Server {
    pub(crate) fn serve(
        &mut self,
        now: Now,
        from: NodeId,
        message: kv_store::Message,
        out: &mut impl Effects<Node>,
    ) {
        match message {
            kv_store::Message::Request(request) => self.on_request(request, out),
            kv_store::Message::Read { serial, key, mode } => {
                let operation = Operation::Get { key };
                let command = Command { client: from, serial, operation, session: None };
                self.read(now, command, mode, out);
            }
            // Misdirected messages are ignored.
            kv_store::Message::Reply { .. } => {}
        }
    }

    /// Proposes a request as leader, and otherwise redirects the client. A duplicate gets the
    /// cached result, and is never proposed twice.
    fn on_request(&mut self, request: Request, out: &mut impl Effects<Node>) {
        if !self.config.has_bug(Bug::DuplicatesExecuted) {
            if let Some(answer) = self.replica.state().cached_answer(&request) {
                Self::reply_applied(request, answer, out);
                return;
            }
            if self.is_pending(&request) {
                out.note(Note::AlreadyPending { request });
                return;
            }
        }
        match &mut self.role {
            Role::Leading(leading) => {
                // A client has one request at a time, so it has abandoned an earlier one.
                let is_earlier = |value: &Value| {
                    matches!(value, Value::Request(queued)
                        if queued.client == request.client && queued.serial < request.serial)
                };
                leading.queue.retain(|value| !is_earlier(value));
                leading.queue.push_back(Value::Request(request));
                self.propose(out);
                self.note_full_window(out);
            }
            Role::Following { leader } => Self::redirect(&request, *leader, out),
            Role::Preparing(_) => Self::redirect(&request, None, out),
        }
    }

    /// Whether this request is queued or proposed. A retry must then not be reported as rejected.
    fn is_pending(&self, request: &Request) -> bool {
        let is_same = |value: &Value| matches!(value, Value::Request(queued) if queued == request);
        let queued =
            matches!(&self.role, Role::Leading(leading) if leading.queue.iter().any(is_same));
        queued || self.waiting.values().any(|waiting| waiting == request)
    }

    /// Reads from its own state if the client wants that or a lease allows it (PMMC §4.4).
    /// Otherwise the read takes a slot.
    fn read(&mut self, now: Now, command: Command, mode: ReadMode, out: &mut impl Effects<Node>) {
        let may_read = match mode {
            ReadMode::Local => true,
            ReadMode::Lease => self.may_read(now),
            ReadMode::ReadIndex | ReadMode::Log => false,
        };
        let Some(key) = command.operation.key().filter(|_| may_read) else {
            self.on_request(Rc::new(command), out);
            return;
        };
        let (client, state) = (command.client, self.replica.state());
        out.note(Note::Read { client, key, mode, slot: state.executed() });
        let outcome = Outcome::Read { value: state.machine().read(key), mode };
        reply(client, command.serial, outcome, out);
    }

    /// Replies to the requests that it has proposed for executed slots. One that has lost its slot
    /// needs another (PMMC figure 1).
    pub(crate) fn reply_to_waiting(&mut self, out: &mut impl Effects<Node>) {
        let executed = self.replica.executed();
        let ready = self.waiting.iter().take_while(|(slot, _)| *slot <= executed);
        let ready: Vec<(Slot, Request)> =
            ready.map(|(slot, request)| (slot, Rc::clone(request))).collect();
        self.waiting.retain(|slot, _| executed < slot);
        for (slot, request) in ready {
            match self.replica.state().cached_answer(&request) {
                Some(answer) => Self::reply_applied(request, answer, out),
                None => self.reassign(slot, request, out),
            }
        }
    }

    fn reassign(&mut self, slot: Slot, request: Request, out: &mut impl Effects<Node>) {
        let outcome = match &self.role {
            Role::Leading(_) => LostRequest::Requeued,
            Role::Following { leader: Some(leader) } => LostRequest::Forwarded(*leader),
            Role::Following { leader: None } | Role::Preparing(_) => LostRequest::Refused,
        };
        out.note(Note::LostSlot { request: Rc::clone(&request), slot, outcome });
        match (outcome, &mut self.role) {
            (LostRequest::Forwarded(leader), _) => {
                out.send_immediately(leader, Message::Client(kv_store::Message::Request(request)));
            }
            (LostRequest::Requeued, Role::Leading(leading)) => {
                leading.queue.push_back(Value::Request(request));
            }
            (LostRequest::Requeued | LostRequest::Refused, _) => {
                Self::redirect(&request, None, out);
            }
        }
    }

    fn reply_applied(request: Request, answer: Answer, out: &mut impl Effects<Node>) {
        let (client, serial) = (request.client, request.serial);
        out.note(Note::Answered { request, answer });
        reply(client, serial, Outcome::Applied(answer), out);
    }

    pub(crate) fn redirect(
        request: &Command,
        leader: Option<NodeId>,
        out: &mut impl Effects<Node>,
    ) {
        out.note(Note::Redirected { client: request.client, leader });
        reply(request.client, request.serial, Outcome::NotLeader(leader), out);
    }
}

/// Replies without waiting for the local disk: executed slots are durable on a quorum, and a
/// rejection makes no durability promise.
fn reply(client: NodeId, serial: Serial, outcome: Outcome, out: &mut impl Effects<Node>) {
    out.send_immediately(client, Message::Client(kv_store::Message::Reply { serial, outcome }));
}
