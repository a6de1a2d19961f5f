//! A small system for the tests of faults: every node calls all others every 10 ms, and answers a
//! call once it has written it down.

use protocol::{Canonical, Digest, Effects, Input, Micros, NodeId, Now, Process, Span};
use synod_sim::System;

/// Four nodes that call each other.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Echo;

pub(crate) const NODES: u8 = 4;
pub(crate) const INTERVAL: Micros = Micros::from_millis(10);

/// A message, and also the record of a call on disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Message {
    Call(u64),
    Answer(u64),
}

/// A node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Caller {
    id: NodeId,
    calls: u64,
    /// The content of its disk when it booted.
    pub(crate) recovered: u64,
}

impl Process for Caller {
    type Message = Message;
    type Timer = ();
    /// Sends this to the next node, without a write.
    type Command = Message;
    type Record = Message;
    /// How many calls were written down.
    type Disk = u64;
    type Output = Message;
    type Note = ();

    fn step(&mut self, _: Now, input: Input<Self>, out: &mut impl Effects<Self>) {
        match input {
            Input::Start => out.set_timer((), Span::exactly(INTERVAL)),
            Input::Timer(()) => {
                self.calls += 1;
                out.set_timer((), Span::exactly(INTERVAL));
                for peer in (0..NODES).map(NodeId).filter(|peer| *peer != self.id) {
                    out.send_at_once(peer, Message::Call(self.calls));
                }
            }
            Input::Message { from, message: Message::Call(number) } => {
                out.persist(Message::Call(number));
                out.send(from, Message::Answer(number));
            }
            Input::Message { message, .. } => out.output(message),
            Input::Command(message) => out.send(NodeId((self.id.0 + 1) % NODES), message),
            Input::Synced(_) | Input::Closed { .. } => {}
        }
    }

    fn write(disk: &mut u64, _: Message) {
        *disk += 1;
    }
}

impl System for Echo {
    type Config = ();
    type Node = Caller;

    fn nodes((): &()) -> u8 {
        NODES
    }

    fn name((): &(), node: NodeId) -> String {
        format!("n{}", node.0 + 1)
    }

    fn kinds((): &()) -> &'static [&'static str] {
        &["call", "answer"]
    }

    fn kind(message: &Message) -> &'static str {
        match message {
            Message::Call(_) => "call",
            Message::Answer(_) => "answer",
        }
    }

    /// The last node has no disk to lose.
    fn lost_disk((): &(), node: NodeId) -> Option<&'static str> {
        (node.0 + 1 < NODES).then_some("It would answer anew what it answered before")
    }

    fn boot((): &(), id: NodeId, disk: &u64, _: u32) -> Caller {
        Caller { id, calls: 0, recovered: *disk }
    }
}

impl Canonical for Message {
    fn canonical(&self, digest: &mut Digest) {
        let (kind, number) = match self {
            Self::Call(number) => (1, *number),
            Self::Answer(number) => (2, *number),
        };
        digest.word(kind);
        digest.word(number);
    }
}
