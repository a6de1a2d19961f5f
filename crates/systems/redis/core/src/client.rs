//! A client: a worker that acquires the lock, works, writes to the storage and releases the lock.
//!
//! One algorithm serves all deployments: a single master is Redlock with a majority of one.

mod console;
mod lock;
mod state;

use std::collections::VecDeque;
use std::rc::Rc;

pub use console::Exchange;
use fenced_storage::{Outcome, Write};
use protocol::{Effects, Input, Micros, NodeId, NodeSet, Span};
pub use state::{Action, Attempt, EndReason, Output, Phase};

use crate::config::{Bug, Config};
use crate::message::{Message, Purpose};
use crate::node::{Node, Timer};
use crate::note::ClientNote;
use crate::pending::Pending;

/// A client.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Client {
    config: Rc<Config>,
    id: NodeId,
    /// The last serial number used. The upper half is the incarnation, so none is reused after a
    /// restart.
    serial: u64,
    phase: Phase,
    /// The number of the unfinished acquire call, and whether it retries.
    call: Option<(u64, bool)>,
    attempt: Option<Attempt>,
    end_reason: Option<EndReason>,
    /// The masters that granted the last attempt. Only explanations read it.
    last_granted: NodeSet,
    /// The server that the client believes to be the master.
    master: NodeId,
    /// The index of the Sentinel to query next.
    next_sentinel: u8,
    pending: Pending,
    console: VecDeque<Exchange>,
    queue: VecDeque<Action>,
}

impl Client {
    pub(crate) fn boot(config: Rc<Config>, id: NodeId, incarnation: u32) -> Self {
        Self {
            config,
            id,
            serial: u64::from(incarnation) << 32,
            phase: Phase::Idle,
            call: None,
            attempt: None,
            end_reason: None,
            last_granted: NodeSet::default(),
            master: Config::FIRST_MASTER,
            next_sentinel: 0,
            pending: Pending::default(),
            console: VecDeque::new(),
            queue: VecDeque::new(),
        }
    }

    /// The state of the worker.
    pub const fn phase(&self) -> Phase {
        self.phase
    }

    /// The current attempt, or the lock that the client holds.
    pub const fn attempt(&self) -> Option<&Attempt> {
        self.attempt.as_ref()
    }

    /// The masters that had granted the last attempt when it ended.
    pub const fn last_granted(&self) -> NodeSet {
        self.last_granted
    }

    /// How the last attempt ended.
    pub const fn end_reason(&self) -> Option<EndReason> {
        self.end_reason
    }

    /// The server that the client believes to be the master.
    pub const fn master(&self) -> NodeId {
        self.master
    }

    /// Why the client cannot execute this action now, as a predicate to follow its name: `is idle`.
    pub fn rejection(&self, action: &Action) -> Option<&'static str> {
        match (action, self.phase) {
            (Action::Queued(action), _) => self.queue_rejection(action),
            (Action::Acquire(_), Phase::Acquiring | Phase::Waiting) => {
                Some("is already acquiring the lock")
            }
            (Action::Acquire(_), Phase::Holding) => Some("already holds the lock"),
            (Action::Interrupt, Phase::Idle) => Some("is idle"),
            (Action::Console { .. }, _)
            | (Action::Acquire(_), Phase::Idle)
            | (Action::Interrupt, Phase::Acquiring | Phase::Waiting)
            | (_, Phase::Holding) => None,
            (_, Phase::Writing { .. }) => Some("is waiting for the storage"),
            (_, Phase::Orphaned) => Some("has no running worker"),
            (_, Phase::Idle | Phase::Acquiring | Phase::Waiting) => Some("does not hold the lock"),
        }
    }

    pub(crate) fn step(&mut self, now: Micros, input: Input<Node>, out: &mut impl Effects<Node>) {
        match input {
            Input::Start => self.idle(out),
            Input::Command(action) if self.rejection(&action).is_none() => {
                self.execute(now, action, out);
            }
            Input::Message { from, message } => self.receive(now, from, message, out),
            Input::Closed { peer } => {
                self.pending.closed(peer);
                self.console_closed(peer, out);
                self.connection_lost(now, peer, out);
            }
            Input::Timer(Timer::Think) => self.acquire(now, self.config.acquire_timeout, out),
            Input::Timer(Timer::Retry) => self.try_lock(now, out),
            Input::Timer(Timer::Acquire) => self.finish(EndReason::TimedOut, out),
            Input::Timer(Timer::Reply) => self.round_failed(EndReason::Unavailable, out),
            Input::Timer(Timer::Work) => self.write(Phase::Writing { then_release: true }, out),
            Input::Timer(Timer::Write) => self.finish(EndReason::WriteTimedOut, out),
            Input::Timer(Timer::Validity) => self.validity_ended(out),
            Input::Timer(Timer::Watchdog) => self.renew(now, out),
            Input::Timer(_) | Input::Command(_) | Input::Synced(_) => {}
        }
        self.run_queued(now, out);
    }

    fn execute(&mut self, now: Micros, action: Action, out: &mut impl Effects<Node>) {
        match action {
            Action::Acquire(timeout) => self.acquire(now, timeout, out),
            Action::Extend => self.extend(now, out),
            Action::Write => self.write(Phase::Writing { then_release: false }, out),
            Action::Release => self.finish(EndReason::Released, out),
            Action::Interrupt
                if self.config.has_bug(Bug::OrphanWatchdog) && self.attempt.is_some() =>
            {
                self.stop_worker(EndReason::Interrupted, out);
                self.phase = Phase::Orphaned;
            }
            Action::Interrupt => self.finish(EndReason::Interrupted, out),
            Action::Console { server, args } => self.console_send(server, args, out),
            Action::Queued(action) => self.queue.push_back(*action),
        }
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "the other messages are for other nodes")]
    fn receive(
        &mut self,
        now: Micros,
        from: NodeId,
        message: Message,
        out: &mut impl Effects<Node>,
    ) {
        if let Message::Reply(command_id, reply) = &message
            && command_id.purpose == Purpose::Console
        {
            return self.console_print(command_id.serial, reply.clone(), out);
        }
        self.pending.answered(from);
        match message {
            Message::Reply(command_id, reply) => {
                self.lock_reply(now, from, command_id, &reply, out);
            }
            Message::Written(write, outcome) => self.on_write_reply(write, outcome, out),
            Message::Master(master) if master != self.master => {
                self.master = master;
                out.note(ClientNote::Redirected(master).into());
            }
            _ => {}
        }
    }

    fn idle(&mut self, out: &mut impl Effects<Node>) {
        self.phase = Phase::Idle;
        if let Some(think) = self.config.think {
            out.set_timer(Timer::Think, randomized(think));
        }
    }

    fn acquire(&mut self, now: Micros, timeout: Option<Micros>, out: &mut impl Effects<Node>) {
        out.cancel_timer(Timer::Think);
        if let Some(timeout) = timeout {
            out.set_timer(Timer::Acquire, Span::exactly(timeout));
        }
        let call = self.serial + 1;
        self.call = Some((call, timeout.is_some()));
        self.end_reason = None;
        out.output(Output::Requested(call));
        self.try_lock(now, out);
    }

    fn start_work(&mut self, out: &mut impl Effects<Node>) {
        self.phase = Phase::Holding;
        self.end_reason = None;
        self.end_call(Output::Acquired, out);
        if let Some(work) = self.config.work {
            out.set_timer(Timer::Work, Span::exactly(work));
        }
    }

    /// Writes without reading the clock again: a pause could just as well come after that check.
    fn write(&mut self, phase: Phase, out: &mut impl Effects<Node>) {
        let Some(&Attempt { number, fence, .. }) = self.attempt.as_ref() else { return };
        if std::mem::replace(&mut self.phase, phase) == Phase::Holding {
            out.note(ClientNote::Writing(fence).into());
            let write = Write { client: self.id, acquisition: number, fence };
            self.pending.send(self.config.storage_id(), Message::Write(write), out);
            out.set_timer(Timer::Write, Span::exactly(self.config.timeout));
        }
    }

    fn on_write_reply(&mut self, write: Write, outcome: Outcome, out: &mut impl Effects<Node>) {
        let (Phase::Writing { then_release }, Some(attempt)) = (self.phase, &self.attempt) else {
            return;
        };
        if attempt.number != write.acquisition {
            return;
        }
        match outcome {
            Outcome::Rejected { .. } => self.finish(EndReason::Fenced, out),
            Outcome::Accepted if attempt.is_overdue => self.finish(EndReason::Expired, out),
            Outcome::Accepted if then_release => self.finish(EndReason::Released, out),
            Outcome::Accepted => {
                self.phase = Phase::Holding;
                out.cancel_timer(Timer::Write);
            }
        }
    }

    /// Aborts the work. A write in flight cannot be recalled, so the worker still waits for it.
    fn validity_ended(&mut self, out: &mut impl Effects<Node>) {
        match (self.phase, &mut self.attempt) {
            (Phase::Writing { .. }, Some(attempt)) => attempt.is_overdue = true,
            (Phase::Holding, _) if self.config.has_bug(Bug::ExpiryIgnored) => {}
            _ => self.finish(EndReason::Expired, out),
        }
    }

    /// A blocking call tries again after a random delay, so that contenders stop colliding.
    fn attempt_failed(&mut self, end_reason: EndReason, out: &mut impl Effects<Node>) {
        let Some((_, true)) = self.call else { return self.finish(end_reason, out) };
        self.end_reason = Some(end_reason);
        out.note(ClientNote::Ended(end_reason).into());
        self.unlock(end_reason, out);
        self.phase = Phase::Waiting;
        out.set_timer(Timer::Retry, randomized(self.config.retry_delay));
    }

    fn finish(&mut self, end_reason: EndReason, out: &mut impl Effects<Node>) {
        self.stop_worker(end_reason, out);
        self.unlock(end_reason, out);
        self.idle(out);
    }

    fn stop_worker(&mut self, end_reason: EndReason, out: &mut impl Effects<Node>) {
        self.end_reason = Some(end_reason);
        out.note(ClientNote::Ended(end_reason).into());
        self.end_call(Output::Failed, out);
        [Timer::Retry, Timer::Work, Timer::Write].into_iter().for_each(|it| out.cancel_timer(it));
    }

    fn end_call(&mut self, result: fn(u64) -> Output, out: &mut impl Effects<Node>) {
        if let Some((call, _)) = self.call.take() {
            out.output(result(call));
            out.cancel_timer(Timer::Acquire);
        }
    }

    /// Queries the next Sentinel for the master's address, if there are Sentinels.
    fn find_master(&mut self, out: &mut impl Effects<Node>) {
        if let Some(sentinel) = self.config.sentinel_ids().iter().nth(self.next_sentinel.into()) {
            self.next_sentinel = (self.next_sentinel + 1) % self.config.sentinels;
            self.pending.send(sentinel, Message::GetMaster, out);
        }
    }

    const fn next_serial(&mut self) -> u64 {
        self.serial += 1;
        self.serial
    }
}

const fn randomized(shortest: Micros) -> Span {
    Span { min: shortest, max: Micros(2 * shortest.0) }
}
