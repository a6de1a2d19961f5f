//! The connection to one endpoint at a time.
//!
//! Requests wait until the member has accepted the connection, so a write is never lost to a member
//! that was already down when the call started.

use protocol::{Effects, Micros, NodeId, Span};

use super::{Client, ClientNote, ClientTimer};
use crate::api::CallError;
use crate::message::Message;

/// The backoff doubles with each failure, from 1/64 to 1/2 of `failover_after`.
const DOUBLINGS_MAX: u8 = 5;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Connection {
    endpoint: NodeId,
    state: State,
    /// The failovers since the last success, up to [`DOUBLINGS_MAX`].
    failures: u8,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum State {
    Idle,
    Connecting,
    Ready,
    Backoff,
}

impl Connection {
    pub(super) const fn new(endpoint: NodeId) -> Self {
        Self { endpoint, state: State::Idle, failures: 0 }
    }

    pub(super) const fn reset_backoff(&mut self) {
        self.failures = 0;
    }
}

impl Client {
    /// The current endpoint, or the next one to try.
    pub const fn endpoint(&self) -> NodeId {
        self.connection.endpoint
    }

    /// Whether that member has accepted the connection.
    pub fn is_connected(&self) -> bool {
        self.connection.state == State::Ready
    }

    /// The endpoint, if it is connected. Dials if the connection is idle.
    pub(super) fn ready_endpoint(&mut self, out: &mut impl Effects<Self>) -> Option<NodeId> {
        if self.connection.state == State::Idle {
            self.dial(out);
        }
        self.is_connected().then_some(self.endpoint())
    }

    pub(super) fn dial(&mut self, out: &mut impl Effects<Self>) {
        self.connection.state = State::Connecting;
        out.send_immediately(self.endpoint(), Message::Connect);
        out.set_timer(ClientTimer::Connect, Span::exactly(self.config.failover_after));
    }

    pub(super) fn on_connected(&mut self, member: NodeId, out: &mut impl Effects<Self>) {
        if member == self.endpoint() && self.connection.state == State::Connecting {
            self.connection.state = State::Ready;
            out.cancel_timer(ClientTimer::Connect);
        }
    }

    pub(super) fn on_connect_timer(&mut self, out: &mut impl Effects<Self>) {
        match self.connection.state {
            State::Connecting => self.fail_over(self.endpoint(), CallError::DeadlineExceeded, out),
            State::Backoff => self.connection.state = State::Idle,
            State::Idle | State::Ready => {}
        }
    }

    /// Fails over to the next endpoint, unless the client has already left `from`.
    pub(super) fn fail_over(
        &mut self,
        from: NodeId,
        reason: CallError,
        out: &mut impl Effects<Self>,
    ) {
        let Connection { endpoint, state, failures } = self.connection;
        if from != endpoint || matches!(state, State::Idle | State::Backoff) {
            return;
        }
        let endpoints = &self.config.endpoints;
        let mut later = endpoints.iter().skip_while(|endpoint| **endpoint != from);
        let to = *later.nth(1).unwrap_or(&endpoints[0]);
        out.note(ClientNote::FailedOver { from, to, reason });
        let backoff = Micros((self.config.failover_after.0 / 64) << failures);
        out.set_timer(ClientTimer::Connect, Span::exactly(backoff));
        let failures = DOUBLINGS_MAX.min(failures + 1);
        self.connection = Connection { endpoint: to, state: State::Backoff, failures };
    }
}
