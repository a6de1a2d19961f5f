//! Forwards the effects of a client to the node that contains it.

use std::marker::PhantomData;

use protocol::{Canonical, Clock, Digest, Effects, NodeId, Process, Span, WriteId};

use crate::client::Client;
use crate::client_io::{ClientOutput, ClientTimer};
use crate::message::Message;
use crate::note::ClientNote;

/// Forwards every effect of a client to its node. Unlike [`protocol::Nested`], it forwards outputs
/// too, because the node does not consume them.
#[derive(Debug)]
pub struct Forward<'a, P, E> {
    owner: &'a mut E,
    process: PhantomData<P>,
}

/// The record of a client, which writes nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum NoRecord {}

impl<'a, P: Process, E: Effects<P>> Forward<'a, P, E> {
    /// Forwards the effects of a client to its node.
    pub const fn to(owner: &'a mut E) -> Self {
        Self { owner, process: PhantomData }
    }
}

impl<P: Process, E: Effects<P>> Effects<Client> for Forward<'_, P, E>
where
    P::Message: From<Message>,
    P::Output: From<ClientOutput>,
    P::Note: From<ClientNote>,
    P::Timer: From<ClientTimer>,
{
    fn last_write(&self) -> WriteId {
        self.owner.last_write()
    }

    fn send_after(&mut self, write: WriteId, to: NodeId, message: Message) {
        self.owner.send_after(write, to, message.into());
    }

    fn persist(&mut self, record: NoRecord) -> WriteId {
        match record {}
    }

    fn output(&mut self, output: ClientOutput) {
        self.owner.output(output.into());
    }

    fn note(&mut self, note: ClientNote) {
        self.owner.note(note.into());
    }

    fn set_timer_with_clock(&mut self, clock: Clock, timer: ClientTimer, after: Span) {
        self.owner.set_timer_with_clock(clock, timer.into(), after);
    }

    fn cancel_timer(&mut self, timer: ClientTimer) {
        self.owner.cancel_timer(timer.into());
    }

    fn exit(&mut self) {
        self.owner.exit();
    }
}

impl Canonical for NoRecord {
    fn canonical(&self, _: &mut Digest) {
        match *self {}
    }
}
