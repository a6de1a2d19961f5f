//! A client: sends one request at a time, follows redirects, retries, and reports the result.

use std::collections::VecDeque;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

use protocol::{Effects, Input, Micros, NodeId, NodeSet, Now, Process, Span};

use crate::client_io::{ClientCommand, ClientOutput, ClientTimer};
use crate::forward::NoRecord;
use crate::machine::{Answer, Operation, SessionId};
use crate::message::{Message, Outcome, ReadMode};
use crate::note::ClientNote;
use crate::request::{Command, Request, Serial};
use crate::workload::{Workload, generated_operation};

/// The current activity of a client.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Phase {
    /// No request is pending.
    Idle,
    /// Waiting for a reply, or for the backoff before a retry.
    Pending {
        /// The pending request.
        request: Request,
        /// The server of the last or next attempt.
        server: NodeId,
        /// Number of attempts so far.
        attempts: u32,
        /// Whether an earlier attempt may still be acknowledged or applied. Without sessions, this
        /// happens to reads only.
        in_doubt: bool,
    },
}

/// The failed attempts since the last reply. Reset once every server has been tried.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
struct Retries {
    /// The number of timeouts, capped at [`Self::MAX_TIMEOUTS`].
    timeouts: u8,
    /// The servers that timed out, or that redirected the client after the first timeout.
    tried: NodeSet,
}

impl Retries {
    /// A leader election causes fewer timeouts than this.
    const MAX_TIMEOUTS: u8 = 4;
}

/// A client.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Client {
    id: NodeId,
    workload: Rc<Workload>,
    serial: Serial,
    phase: Phase,
    leader_hint: NodeId,
    retries: Retries,
    queue: VecDeque<ClientCommand>,
    last: Option<(Operation, Option<Outcome>)>,
    session: Option<SessionId>,
}

impl Client {
    /// Maximum number of queued operations; further ones are dropped.
    pub const QUEUE_MAX: usize = 16;

    /// A client without any state. Each `incarnation` has its own range of serial numbers, so that
    /// none is used twice.
    pub fn boot(workload: Rc<Workload>, id: NodeId, incarnation: u32) -> Self {
        let leader_hint = *workload.servers.first().expect("a cluster has a server");
        let serial = Serial(incarnation << 20);
        let (phase, queue) = (Phase::Idle, VecDeque::new());
        let retries = Retries::default();
        let session = (workload.sessions && !workload.registers).then(|| SessionId::implicit(id));
        Self { id, workload, serial, phase, leader_hint, retries, queue, last: None, session }
    }

    /// The current phase.
    pub const fn phase(&self) -> &Phase {
        &self.phase
    }

    /// The session, if it has registered one.
    pub fn session(&self) -> Option<SessionId> {
        self.session.filter(SessionId::is_registered)
    }

    /// The server that the client presumes to be the leader.
    pub const fn leader_hint(&self) -> NodeId {
        self.leader_hint
    }

    /// The last completed operation and its outcome.
    pub const fn last(&self) -> Option<(Operation, Option<Outcome>)> {
        self.last
    }

    /// Number of queued operations.
    pub fn queued(&self) -> u64 {
        self.queue.len() as u64
    }

    /// Whether the queue is full, so that another command would be dropped.
    pub fn is_full(&self) -> bool {
        Self::QUEUE_MAX <= self.queue.len()
    }

    /// Hashes the state that a model check compares. The last result is only for display.
    pub fn hash_state(&self, hasher: &mut impl Hasher) {
        let Self { id, workload: _, serial, phase, leader_hint, retries, queue, last: _, session } =
            self;
        (id, serial, phase, leader_hint, retries, queue, session).hash(hasher);
    }

    fn command(&mut self, command: ClientCommand, out: &mut impl Effects<Self>) {
        if self.phase == Phase::Idle {
            self.submit(command, out);
        } else if !self.is_full() {
            self.queue.push_back(command);
        }
    }

    fn on_timer(&mut self, timer: ClientTimer, out: &mut impl Effects<Self>) {
        match timer {
            ClientTimer::Think => {
                if self.phase == Phase::Idle {
                    let operation = generated_operation(self.id, self.serial);
                    self.submit(ClientCommand { operation, server: None }, out);
                }
            }
            ClientTimer::Timeout => self.on_timeout(out),
            ClientTimer::Backoff => self.retry(out),
        }
    }

    fn on_reply(
        &mut self,
        from: NodeId,
        serial: Serial,
        outcome: Outcome,
        out: &mut impl Effects<Self>,
    ) {
        let Phase::Pending { request, attempts, .. } = &self.phase else { return };
        if serial != request.serial {
            return;
        }
        let (request, attempts) = (Rc::clone(request), *attempts);
        if matches!(outcome, Outcome::Applied(_) | Outcome::Read { .. }) {
            self.retries = Retries::default();
        }
        match outcome {
            Outcome::Applied(Answer::Registered(session)) => {
                self.leader_hint = from;
                self.session = Some(session);
                out.note(ClientNote::Registered { session });
                self.finish(request.operation, Some(outcome), out);
            }
            Outcome::Applied(Answer::NoSession) => {
                self.session = None;
                out.note(ClientNote::SessionExpired { request });
                self.end_unknown(out);
            }
            Outcome::Applied(answer) => {
                self.leader_hint = from;
                let operation = request.operation;
                out.note(ClientNote::ReceivedReply { request, answer });
                out.output(ClientOutput::Answered { serial, answer });
                self.finish(operation, Some(outcome), out);
            }
            Outcome::Read { value, mode } => {
                self.leader_hint = from;
                let operation = request.operation;
                out.note(ClientNote::ReceivedRead { request, value, mode });
                out.output(ClientOutput::Answered { serial, answer: Answer::Value(value) });
                self.finish(operation, Some(outcome), out);
            }
            Outcome::NotLeader(leader) => self.on_redirect(from, leader, attempts, out),
            Outcome::Unknown if self.may_retry(request.operation) => {
                self.retry_in_doubt(self.next_server(from), out);
            }
            Outcome::Unknown => self.end_unknown(out),
        }
    }

    /// Whether a request that may have been applied can be retried. Reads are idempotent, and
    /// servers deduplicate the requests of a session (Raft thesis §6.3).
    fn may_retry(&self, operation: Operation) -> bool {
        operation.is_read_only() || self.workload.sessions
    }

    fn submit(&mut self, command: ClientCommand, out: &mut impl Effects<Self>) {
        if self.workload.sessions && self.session.is_none() {
            self.queue.push_front(command);
            self.begin(ClientCommand { operation: Operation::Register, ..command }, out);
        } else {
            self.begin(command, out);
        }
    }

    fn begin(&mut self, command: ClientCommand, out: &mut impl Effects<Self>) {
        let ClientCommand { operation, server } = command;
        let server = server.unwrap_or(self.leader_hint);
        self.serial.0 += 1;
        let request = self.request(operation);
        out.note(ClientNote::Sent { request: Rc::clone(&request), server });
        Self::report(ClientOutput::Invoked(Rc::clone(&request)), operation, out);
        out.cancel_timer(ClientTimer::Think);
        self.phase = Phase::Pending { request, server, attempts: 0, in_doubt: false };
        self.send(out);
    }

    /// Builds a request with the current serial number.
    fn request(&self, operation: Operation) -> Request {
        let (client, serial, session) = (self.id, self.serial, self.session);
        Rc::new(Command { client, serial, operation, session })
    }

    /// Reports an output, unless it is for a session registration.
    fn report(output: ClientOutput, operation: Operation, out: &mut impl Effects<Self>) {
        if operation != Operation::Register {
            out.output(output);
        }
    }

    fn retry(&mut self, out: &mut impl Effects<Self>) {
        let Phase::Pending { request, server, .. } = &self.phase else { return };
        let (request, server) = (Rc::clone(request), *server);
        out.note(ClientNote::Retried { request, server });
        self.send(out);
    }

    fn send(&mut self, out: &mut impl Effects<Self>) {
        let Phase::Pending { request, server, attempts, .. } = &mut self.phase else { return };
        *attempts += 1;
        let message = match (request.operation, self.workload.reads) {
            (
                Operation::Get { key },
                mode @ (ReadMode::ReadIndex | ReadMode::Lease | ReadMode::Local),
            ) => Message::Read { serial: request.serial, key, mode },
            (_, _) => Message::Request(Rc::clone(request)),
        };
        out.send_immediately(*server, message);
        out.set_timer(ClientTimer::Timeout, Span::exactly(self.workload.timeout));
    }

    /// Retries at the leader that the server named, or else at the next server.
    fn on_redirect(
        &mut self,
        by: NodeId,
        leader: Option<NodeId>,
        attempts: u32,
        out: &mut impl Effects<Self>,
    ) {
        let to = leader.filter(|leader| *leader != by).unwrap_or_else(|| self.next_server(by));
        self.leader_hint = to;
        if 0 < self.retries.timeouts {
            self.retries.tried.insert(by);
        }
        if attempts >= self.workload.attempts {
            self.end_failed(out);
            return;
        }
        out.note(ClientNote::Redirected { by, to });
        self.schedule_retry(to, attempts, out);
    }

    fn schedule_retry(&mut self, to: NodeId, attempts: u32, out: &mut impl Effects<Self>) {
        let Phase::Pending { server, .. } = &mut self.phase else { return };
        *server = to;
        let wait = Micros(self.workload.backoff.0 << attempts.saturating_sub(1).min(5));
        out.cancel_timer(ClientTimer::Timeout);
        out.set_timer(ClientTimer::Backoff, Span::exactly(wait));
    }

    fn on_timeout(&mut self, out: &mut impl Effects<Self>) {
        let Phase::Pending { request, server, attempts, .. } = &self.phase else { return };
        let (operation, server, attempts) = (request.operation, *server, *attempts);
        self.leader_hint = self.server_after_timeout(server);
        if self.may_retry(operation) && attempts < self.workload.attempts {
            self.retry_in_doubt(self.leader_hint, out);
        } else {
            self.end_unknown(out);
        }
    }

    /// Picks the next server after a timeout. Redirects may keep leading back to an unresponsive
    /// server, so after several timeouts it prefers servers that it has not tried (Raft thesis
    /// §6.2).
    fn server_after_timeout(&mut self, unresponsive: NodeId) -> NodeId {
        self.retries.tried.insert(unresponsive);
        self.retries.timeouts = Retries::MAX_TIMEOUTS.min(self.retries.timeouts + 1);
        let round_robin = std::iter::successors(Some(self.next_server(unresponsive)), |it| {
            Some(self.next_server(*it))
        });
        let mut others = round_robin.take(self.workload.servers.len());
        match others.find(|server| !self.retries.tried.contains(*server)) {
            Some(untried) if self.retries.timeouts == Retries::MAX_TIMEOUTS => untried,
            Some(_) => self.next_server(unresponsive),
            None => {
                self.retries = Retries::default();
                self.next_server(unresponsive)
            }
        }
    }

    /// Retries. From now on the request can no longer be reported as failed, because it may have
    /// been applied.
    fn retry_in_doubt(&mut self, next: NodeId, out: &mut impl Effects<Self>) {
        let Phase::Pending { in_doubt, attempts, .. } = &mut self.phase else { return };
        *in_doubt = true;
        let attempts = *attempts;
        self.schedule_retry(next, attempts, out);
    }

    fn end_failed(&mut self, out: &mut impl Effects<Self>) {
        let Phase::Pending { request, in_doubt, .. } = &self.phase else { return };
        if *in_doubt {
            self.end_unknown(out);
            return;
        }
        let Command { serial, operation, .. } = **request;
        out.note(ClientNote::Failed { request: Rc::clone(request) });
        Self::report(ClientOutput::Failed { serial }, operation, out);
        self.finish(operation, Some(Outcome::NotLeader(None)), out);
    }

    fn end_unknown(&mut self, out: &mut impl Effects<Self>) {
        let Phase::Pending { request, .. } = &self.phase else { return };
        let Command { serial, operation, .. } = **request;
        out.note(ClientNote::Unknown { request: Rc::clone(request) });
        Self::report(ClientOutput::Unknown { serial }, operation, out);
        self.finish(operation, Some(Outcome::Unknown), out);
    }

    fn finish(
        &mut self,
        operation: Operation,
        outcome: Option<Outcome>,
        out: &mut impl Effects<Self>,
    ) {
        self.last = Some((operation, outcome));
        self.phase = Phase::Idle;
        if operation == Operation::Register && self.session.is_none() {
            self.fail_waiting(out);
        }
        out.cancel_timer(ClientTimer::Timeout);
        out.cancel_timer(ClientTimer::Backoff);
        match self.queue.pop_front() {
            Some(command) => self.submit(command, out),
            None => self.schedule_next(out),
        }
    }

    /// Fails the operation that waited for a session, since it was never sent.
    fn fail_waiting(&mut self, out: &mut impl Effects<Self>) {
        let Some(ClientCommand { operation, server: _ }) = self.queue.pop_front() else { return };
        self.serial.0 += 1;
        let (serial, request) = (self.serial, self.request(operation));
        out.output(ClientOutput::Invoked(Rc::clone(&request)));
        out.note(ClientNote::Failed { request });
        out.output(ClientOutput::Failed { serial });
        self.last = Some((operation, Some(Outcome::NotLeader(None))));
    }

    fn schedule_next(&self, out: &mut impl Effects<Self>) {
        if let Some(think) = self.workload.think {
            out.set_timer(ClientTimer::Think, think);
        }
    }

    fn next_server(&self, server: NodeId) -> NodeId {
        let servers = &self.workload.servers;
        let at = servers.iter().position(|known| *known == server).unwrap_or(0);
        servers[(at + 1) % servers.len()]
    }
}

impl Process for Client {
    type Message = Message;
    type Timer = ClientTimer;
    type Command = ClientCommand;
    type Record = NoRecord;
    type Disk = ();
    type Output = ClientOutput;
    type Note = ClientNote;

    fn step(&mut self, _: Now, input: Input<Self>, out: &mut impl Effects<Self>) {
        match input {
            Input::Start => self.schedule_next(out),
            Input::Message { from, message: Message::Reply { serial, outcome } } => {
                self.on_reply(from, serial, outcome, out);
            }
            Input::Timer(timer) => self.on_timer(timer, out),
            Input::Command(command) => self.command(command, out),
            // Misdirected messages are ignored.
            Input::Message { message: Message::Request(_) | Message::Read { .. }, .. }
            | Input::Synced(_)
            | Input::Closed { .. } => {}
        }
    }

    fn write((): &mut (), record: NoRecord) {
        match record {}
    }
}
