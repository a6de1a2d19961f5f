//! A client: proposes one value at a time, and learns which value is chosen.
//!
//! Retrying is always safe, because only one value is ever chosen.

use std::hash::{Hash, Hasher};
use std::rc::Rc;

use protocol::{Effects, Input, NodeId, Span};

use crate::config::Config;
use crate::message::Message;
use crate::node::{Command, Node, Output, Timer};
use crate::note::Note;
use crate::value::{Value, default_value};

/// A client.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Client {
    config: Rc<Config>,
    /// The value that the client proposes when its think time ends.
    default_value: Value,
    /// The proposed value, while the reply is pending.
    pending: Option<Value>,
    chosen: Option<Value>,
    proposer: NodeId,
}

impl Client {
    /// Boots a client. The nth client starts with the nth proposer.
    pub(crate) fn boot(config: Rc<Config>, id: NodeId) -> Self {
        let servers = u8::try_from(config.servers().count()).expect("a set has at most 128 nodes");
        let nth = id.0 - servers;
        let first = config.proposers.first().expect("a cluster has a proposer");
        let proposer = (0..nth).fold(first, |proposer, _| config.proposer_after(proposer));
        Self { config, default_value: default_value(nth), pending: None, chosen: None, proposer }
    }

    /// The proposed value, while the reply is pending.
    pub const fn pending(&self) -> Option<Value> {
        self.pending
    }

    /// The chosen value, once it has learned it.
    pub const fn chosen(&self) -> Option<Value> {
        self.chosen
    }

    /// The proposer of the last or next attempt.
    pub const fn proposer(&self) -> NodeId {
        self.proposer
    }

    /// See [`Node::hash_state`].
    pub(crate) fn hash_state(&self, hasher: &mut impl Hasher) {
        let Self { config: _, default_value, pending, chosen, proposer } = self;
        (default_value, pending, chosen, proposer).hash(hasher);
    }

    pub(crate) fn step(&mut self, input: &Input<Node>, out: &mut impl Effects<Node>) {
        match *input {
            Input::Start => {
                self.config.think_time.iter().for_each(|think| out.set_timer(Timer::Think, *think));
            }
            Input::Message { from: _, message: Message::Chosen(value) } => self.learn(value, out),
            Input::Timer(Timer::Think) => self.on_think_timer(out),
            Input::Timer(Timer::Timeout) => self.retry(out),
            Input::Command(Command::Propose { value, proposer }) => {
                self.propose(value, proposer, out);
            }
            // Misdirected inputs are ignored.
            Input::Message { .. }
            | Input::Timer(Timer::Ballot | Timer::Ask)
            | Input::Command(Command::Ballot | Command::Prepare(_) | Command::Ask)
            | Input::Synced(_)
            | Input::Closed { .. } => {}
        }
    }

    /// Proposes the default value, unless a command came first.
    fn on_think_timer(&mut self, out: &mut impl Effects<Node>) {
        if self.pending.is_none() && self.chosen.is_none() {
            self.propose(self.default_value, None, out);
        }
    }

    fn propose(&mut self, value: Value, to: Option<NodeId>, out: &mut impl Effects<Node>) {
        if let Some(earlier) = self.pending {
            out.note(Note::StillPending { own: earlier, refused: value });
            return;
        }
        self.pending = Some(value);
        self.proposer = to.unwrap_or(self.proposer);
        out.note(Note::AskedToPropose { value, proposer: self.proposer });
        out.output(Output::Invoked(value));
        self.send(value, out);
    }

    fn retry(&mut self, out: &mut impl Effects<Node>) {
        let Some(value) = self.pending else { return };
        self.proposer = self.config.proposer_after(self.proposer);
        out.note(Note::AskedNextProposer { value, proposer: self.proposer });
        self.send(value, out);
    }

    fn send(&self, value: Value, out: &mut impl Effects<Node>) {
        out.send(self.proposer, Message::Propose(value));
        out.set_timer(Timer::Timeout, Span::exactly(self.config.client_timeout));
    }

    fn learn(&mut self, chosen: Value, out: &mut impl Effects<Node>) {
        let Some(earlier) = self.pending.take() else { return };
        self.chosen = Some(chosen);
        out.note(Note::ReceivedReply { own: earlier, chosen });
        out.output(Output::Answered(chosen));
        out.cancel_timer(Timer::Timeout);
    }
}
