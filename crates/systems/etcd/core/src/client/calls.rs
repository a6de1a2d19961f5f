//! Unary calls: attempts, timeouts and the retry policy.

use std::rc::Rc;

use mvcc::Error;
use protocol::{Effects, Micros, NodeId};

use super::{Call, CallId, Client, ClientNote, ClientOutput, ClientTimer};
use crate::api::{Failure, Reply, Request};
use crate::message::{Message, Serial};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct OpenCall {
    call: Call,
    /// Whether the application chose the member. Such a call is never retried.
    is_pinned: bool,
    is_retry: bool,
    /// The member of the current attempt; `None` while the call waits for a connection.
    member: Option<NodeId>,
    deadline: Micros,
    /// When the current attempt times out and is retried.
    retry_at: Option<Micros>,
}

impl OpenCall {
    fn send(&mut self, member: NodeId, out: &mut impl Effects<Client>) {
        self.member = Some(member);
        out.note(ClientNote::Sent { call: self.call.clone(), member, is_retry: self.is_retry });
        let request = Rc::clone(&self.call.request);
        out.send_at_once(member, Message::Request(self.call.serial, request));
    }

    fn may_retry(&self, failure: Failure) -> bool {
        let was_refused = matches!(failure, Failure::Etcd(error) if is_refusal(error));
        !self.is_pinned && (was_refused || self.call.request.is_repeatable())
    }
}

/// Whether the member rejected the request without effect, so another member may serve it.
const fn is_refusal(error: Error) -> bool {
    matches!(error, Error::NoLeader | Error::NotLeader | Error::NotSupportedForLearner)
}

impl Client {
    /// The pending calls, oldest first, each with the member of its current attempt.
    pub fn calls(&self) -> impl Iterator<Item = (&Call, Option<NodeId>)> {
        self.calls.iter().map(|open| (&open.call, open.member))
    }

    pub(super) fn call(
        &mut self,
        now: Micros,
        id: CallId,
        request: Request,
        to: Option<NodeId>,
        out: &mut impl Effects<Self>,
    ) {
        let call = Call { id, serial: self.next_serial(), request: Rc::new(request) };
        out.output(ClientOutput::Invoked(call.clone()));
        let mut open = OpenCall {
            call,
            is_pinned: to.is_some(),
            is_retry: false,
            member: None,
            deadline: Micros(now.0 + self.config.timeout.0),
            retry_at: None,
        };
        if let Some(member) = to {
            open.send(member, out);
        }
        self.calls.push(open);
    }

    pub(super) fn has_unsent_call(&self) -> bool {
        self.calls.iter().any(|open| open.member.is_none())
    }

    pub(super) fn send_calls(&mut self, now: Micros, to: NodeId, out: &mut impl Effects<Self>) {
        // Retry early enough for every lease to survive one lost attempt.
        let limit = self.renewal_intervals().fold(self.config.failover_after, Micros::min);
        for open in self.calls.iter_mut().filter(|open| open.member.is_none()) {
            open.retry_at = open.call.request.is_repeatable().then_some(Micros(now.0 + limit.0));
            open.send(to, out);
        }
    }

    pub(super) fn take_reply(
        &mut self,
        now: Micros,
        from: NodeId,
        serial: Serial,
        result: Result<Rc<Reply>, Error>,
        out: &mut impl Effects<Self>,
    ) {
        let is_awaited = |open: &OpenCall| open.call.serial == serial && open.member == Some(from);
        let Some(place) = self.calls.iter().position(is_awaited) else { return };
        match result.map_err(Failure::Etcd) {
            Err(failure @ Failure::Etcd(error))
                if is_refusal(error)
                    || failure.is_indeterminate()
                    || error == Error::LeaderChanged =>
            {
                self.fail_attempt(now, place, failure, out);
            }
            result => {
                self.connection.succeeded();
                self.complete(now, place, result, out);
            }
        }
    }

    /// Handles a broken connection.
    pub(super) fn lose_calls(&mut self, now: Micros, peer: NodeId, out: &mut impl Effects<Self>) {
        while let Some(place) = self.calls.iter().position(|open| open.member == Some(peer)) {
            self.fail_attempt(now, place, Failure::Unavailable, out);
        }
    }

    pub(super) fn set_call_timer(&mut self, now: Micros, out: &mut impl Effects<Self>) {
        let deadlines = self.calls.iter().flat_map(|open| [Some(open.deadline), open.retry_at]);
        self.timeout.set(ClientTimer::Call, now, deadlines.flatten(), out);
    }

    pub(super) fn time_out_calls(&mut self, now: Micros, out: &mut impl Effects<Self>) {
        let due = self.timeout.ring(now);
        while let Some(place) = self.calls.iter().position(|open| open.deadline <= due) {
            self.leave_member(place, Failure::DeadlineExceeded, out);
            self.complete(now, place, Err(Failure::DeadlineExceeded), out);
        }
        let is_late = |open: &OpenCall| open.retry_at.is_some_and(|at| at <= due);
        while let Some(place) = self.calls.iter().position(is_late) {
            self.fail_attempt(now, place, Failure::DeadlineExceeded, out);
        }
    }

    fn leave_member(&mut self, place: usize, why: Failure, out: &mut impl Effects<Self>) {
        if let OpenCall { member: Some(member), is_pinned: false, .. } = self.calls[place] {
            self.fail_over(member, why, out);
        }
    }

    fn fail_attempt(
        &mut self,
        now: Micros,
        place: usize,
        why: Failure,
        out: &mut impl Effects<Self>,
    ) {
        if why != Failure::Etcd(Error::LeaderChanged) {
            self.leave_member(place, why, out);
        }
        let open = &mut self.calls[place];
        if open.may_retry(why) {
            (open.member, open.retry_at, open.is_retry) = (None, None, true);
        } else {
            self.complete(now, place, Err(why), out);
        }
    }

    fn complete(
        &mut self,
        now: Micros,
        place: usize,
        result: Result<Rc<Reply>, Failure>,
        out: &mut impl Effects<Self>,
    ) {
        let call = self.calls.remove(place).call;
        out.note(ClientNote::Completed { call: call.clone(), result: result.clone() });
        let (id, request, reply) = (call.id, Rc::clone(&call.request), result.clone().ok());
        out.output(ClientOutput::Completed { call, result });
        if id == CallId::WORKLOAD {
            self.memory.learn(&request, reply.as_deref());
            self.think(out);
        } else if let (CallId::KEEP_ALIVE, Request::LeaseKeepAlive(lease)) = (id, &*request) {
            self.take_renewal(now, *lease, reply.as_deref(), out);
        }
    }
}
