//! The layer between a replica and the network, which makes the replica Byzantine.
//!
//! The replica behind it always follows the protocol. Only the messages between it and the
//! network are changed or dropped.

use std::collections::VecDeque;
use std::hash::{Hash, Hasher};
use std::mem;
use std::rc::Rc;

use protocol::{Clock, Effects, Input, NodeId, NodeSet, Now, SortedMap, Span, WriteId};

use crate::authentication::{Digest, Key};
use crate::behaviour::{Behaviour, Falsifier, proposal_of};
use crate::bug::Bug;
use crate::config::Config;
use crate::ids::{SeqNo, View};
use crate::message::{Message, Prepare, Proposal, SignedProposal};
use crate::node::{Command, Node, Output, Record, Timer};
use crate::note::Note;
use crate::replica::Replica;
use crate::service::Service;

/// Applies a Byzantine [`Behaviour`] to the messages of a replica, or passes them through.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Adversary<S: Service> {
    pub(crate) config: Rc<Config>,
    pub(crate) key: Key,
    behaviour: Option<Behaviour>,
    /// The messages being delayed.
    delayed: Vec<(NodeId, Message<S>)>,
    /// Proposals withheld until a second request arrives.
    pub(crate) withheld: Vec<SignedProposal<S::Operation>>,
    /// The last proposal that the replica equivocated on.
    pub(crate) last_equivocation: Option<SignedProposal<S::Operation>>,
    /// The last proposal received.
    received: Option<SignedProposal<S::Operation>>,
    /// The first messages received since the replica began to replay.
    replay_buffer: VecDeque<Message<S>>,
    sent: SortedMap<(View, SeqNo), SortedMap<Digest, NodeSet>>,
    /// Like `sent`, but with each recipient only under the first digest that it was sent.
    first_sent: SortedMap<(View, SeqNo), SortedMap<Digest, NodeSet>>,
    last_deviations: SortedMap<NodeId, Deviation<S>>,
    /// See [`Behaviour::Twins`].
    pub(crate) twin: Option<Box<Replica<S>>>,
}

/// A departure from the protocol towards one node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Deviation<S: Service> {
    /// The message that the protocol requires, if any.
    pub correct: Option<Message<S>>,
    /// The message that was sent, if any.
    pub sent: Option<Message<S>>,
}

impl<S: Service> Adversary<S> {
    const REPLAY_MAX: usize = 16;
    const SENT_MAX: usize = 32;

    pub(crate) fn boot(config: Rc<Config>, id: NodeId) -> Self {
        let colluders = config.excess_faulty();
        let colludes = config.has_bug(Bug::TooManyFaults) && colluders.contains(id);
        Self {
            config,
            key: Key::new(id),
            behaviour: colludes.then_some(Behaviour::Equivocate(colluders)),
            delayed: Vec::new(),
            withheld: Vec::new(),
            last_equivocation: None,
            received: None,
            replay_buffer: VecDeque::new(),
            sent: SortedMap::default(),
            first_sent: SortedMap::default(),
            last_deviations: SortedMap::default(),
            twin: None,
        }
    }

    /// The current behaviour, or `None` if the replica follows the protocol.
    pub const fn behaviour(&self) -> Option<Behaviour> {
        self.behaviour
    }

    /// The second copy of the replica, while it runs as twins.
    pub fn twin(&self) -> Option<&Replica<S>> {
        self.twin.as_deref()
    }

    /// The recipients of each digest that the replica proposed or voted for while Byzantine, for
    /// the most recent sequence numbers.
    pub fn sent(&self) -> impl Iterator<Item = ((View, SeqNo), &SortedMap<Digest, NodeSet>)> {
        self.sent.iter()
    }

    /// The first digest sent to each node for a view and sequence number, which is the one that a
    /// correct backup accepts.
    pub fn first_sent(&self, view: View, number: SeqNo) -> Option<&SortedMap<Digest, NodeSet>> {
        self.first_sent.get((view, number))
    }

    /// The last deviation towards each node.
    pub const fn last_deviations(&self) -> &SortedMap<NodeId, Deviation<S>> {
        &self.last_deviations
    }

    /// See [`Node::hash_state`].
    pub(crate) fn hash_state(&self, hasher: &mut impl Hasher) {
        // The record of sent messages is only for display.
        let Self {
            config: _,
            key,
            behaviour,
            delayed,
            withheld,
            last_equivocation,
            received,
            replay_buffer,
            sent: _,
            first_sent: _,
            last_deviations: _,
            twin,
        } = self;
        (key, behaviour, delayed, withheld, last_equivocation, received, replay_buffer)
            .hash(hasher);
        twin.iter().for_each(|twin| twin.hash_state(hasher));
    }

    /// Steps the replica, and intercepts its messages. Each deviation is logged as a [`Note`].
    pub(crate) fn step(
        &mut self,
        replica: &mut Replica<S>,
        now: Now,
        input: Input<Node<S>>,
        out: &mut impl Effects<Node<S>>,
    ) {
        match &input {
            Input::Command(Command::Byzantine(behaviour)) => {
                self.end_behaviour(out);
                self.behaviour = Some(*behaviour);
                self.twin = (*behaviour == Behaviour::Twins).then(|| Box::new(replica.twin()));
                out.note(Note::BecameByzantine { behaviour: *behaviour });
            }
            Input::Command(Command::Honest) => {
                self.end_behaviour(out);
                out.note(Note::BecameHonest);
            }
            Input::Start => {
                if let Some(behaviour) = self.behaviour {
                    out.note(Note::BecameByzantine { behaviour });
                }
            }
            Input::Timer(Timer::Byzantine) => self.on_timer(out),
            Input::Message { message: Message::Request(request), .. }
                if self.censors(request.signer()) =>
            {
                out.note(Note::Censored { client: request.signer(), timestamp: request.timestamp });
                return;
            }
            Input::Message { message, .. } => self.observe(message, out),
            Input::Timer(_)
            | Input::Command(Command::Request(_) | Command::ChangeView)
            | Input::Synced(_)
            | Input::Closed { .. } => {}
        }
        if let Some(input) = self.step_twin(now, input, out) {
            replica.step(now, input, &mut Intercepted { adversary: self, out });
        }
    }

    fn censors(&self, client: NodeId) -> bool {
        matches!(self.behaviour, Some(Behaviour::Censor(clients)) if clients.contains(client))
    }

    pub(crate) fn other_replicas(&self) -> NodeSet {
        let mut others = self.config.replicas();
        others.remove(self.key.owner());
        others
    }

    /// Records a message for later use. A colluding replica votes for every proposal that it
    /// receives.
    fn observe(&mut self, message: &Message<S>, out: &mut impl Effects<Node<S>>) {
        let Some(behaviour) = self.behaviour else { return };
        if behaviour == Behaviour::Replay && self.replay_buffer.len() < Self::REPLAY_MAX {
            self.replay_buffer.push_back(message.clone());
        }
        let Message::PrePrepare(proposed) = message else { return };
        let (previous, proposal) = (self.received.replace(proposed.clone()), proposed.proposal());
        if !matches!(behaviour, Behaviour::Equivocate(_)) {
            return;
        }
        let is_second = previous.is_some_and(|previous| {
            let previous = previous.proposal();
            previous != proposal && Proposal { digest: proposal.digest, ..previous } == proposal
        });
        for to in self.other_replicas().iter() {
            if is_second {
                let sent = Message::Prepare(self.key.sign(Prepare(proposal)));
                self.record_deviation(to, None, Some(sent), out);
            }
            self.vote(to, proposal, out);
        }
    }

    /// Sends, alters, delays or drops an outgoing message, according to the behaviour.
    fn send(
        &mut self,
        after: WriteId,
        to: NodeId,
        message: Message<S>,
        out: &mut impl Effects<Node<S>>,
    ) {
        match self.behaviour {
            None => out.send_after(after, to, message),
            Some(Behaviour::Silent) => self.record_deviation(to, Some(message), None, out),
            Some(Behaviour::Omit(nodes)) if nodes.contains(to) => {
                self.record_deviation(to, Some(message), None, out);
            }
            Some(Behaviour::Twins) => {
                if !self.twin_peers().contains(to) {
                    self.transmit_as_twin(to, message, out);
                }
            }
            Some(Behaviour::Delay) => {
                if self.delayed.is_empty() {
                    let delay = self.config.byzantine_delay();
                    out.note(Note::Delaying { delay });
                    out.set_timer(Timer::Byzantine, Span::exactly(delay));
                }
                self.delayed.push((to, message));
            }
            Some(Behaviour::Equivocate(colluders)) => {
                if let Message::PrePrepare(correct) = &message
                    && correct.pre_prepare.signer() == self.key.owner()
                {
                    self.withhold_proposal(correct, colluders, out);
                } else {
                    self.transmit(to, message, out);
                }
            }
            Some(Behaviour::Replay) => {
                self.transmit(to, message, out);
                self.replay_message(to, out);
            }
            Some(behaviour) => self.falsify(behaviour, to, message, out),
        }
    }

    fn falsify(
        &mut self,
        behaviour: Behaviour,
        to: NodeId,
        correct: Message<S>,
        out: &mut impl Effects<Node<S>>,
    ) {
        let victim = self.other_replicas().iter().find(|other| *other != to).unwrap_or(to);
        let falsifier =
            Falsifier { behaviour, key: &self.key, received: self.received.as_ref(), victim };
        if let Some(sent) = falsifier.falsify(&correct) {
            self.record_deviation(to, Some(correct), Some(sent.clone()), out);
            self.transmit(to, sent, out);
        } else {
            self.transmit(to, correct, out);
        }
    }

    pub(crate) fn record_deviation(
        &mut self,
        to: NodeId,
        correct: Option<Message<S>>,
        sent: Option<Message<S>>,
        out: &mut impl Effects<Node<S>>,
    ) {
        self.last_deviations.insert(to, Deviation { correct: correct.clone(), sent: sent.clone() });
        out.note(Note::Deviated { to, correct: correct.map(Box::new), sent: sent.map(Box::new) });
    }

    /// Whether a different digest was already sent for the same view and sequence number.
    pub(crate) fn contradicts_itself(&self, message: &Message<S>) -> bool {
        let Some(Proposal { view, number, digest }) = proposal_of(message) else { return false };
        let sent = self.sent.get((view, number));
        sent.is_some_and(|sent| sent.keys().any(|other| other != digest))
    }

    /// Sends a message, and records the recipient of its digest.
    pub(crate) fn transmit(
        &mut self,
        to: NodeId,
        message: Message<S>,
        out: &mut impl Effects<Node<S>>,
    ) {
        if let Some(Proposal { view, number, digest }) = proposal_of(&message) {
            let first = self.first_sent.entry((view, number));
            if first.values().all(|nodes| !nodes.contains(to)) {
                first.entry(digest).insert(to);
            }
            self.sent.entry((view, number)).entry(digest).insert(to);
            let oldest = self.sent.keys().next().filter(|_| Self::SENT_MAX < self.sent.len());
            if let Some(oldest) = oldest {
                self.sent.remove(oldest);
                self.first_sent.remove(oldest);
            }
        }
        out.send(to, message);
    }

    fn replay_message(&mut self, to: NodeId, out: &mut impl Effects<Node<S>>) {
        if let Some(message) = self.replay_buffer.pop_front() {
            self.replay_buffer.push_back(message.clone());
            self.record_deviation(to, None, Some(message.clone()), out);
            self.transmit(to, message, out);
        }
    }

    fn end_behaviour(&mut self, out: &mut impl Effects<Node<S>>) {
        self.flush(out);
        self.behaviour = None;
        if self.twin.take().is_some() {
            [Timer::TwinView, Timer::TwinStatus].into_iter().for_each(|it| out.cancel_timer(it));
        }
    }

    /// Sends all delayed and withheld messages unchanged.
    fn flush(&mut self, out: &mut impl Effects<Node<S>>) {
        for (to, message) in mem::take(&mut self.delayed) {
            self.transmit(to, message, out);
        }
        for correct in mem::take(&mut self.withheld) {
            let message = Message::PrePrepare(correct);
            self.other_replicas().iter().for_each(|to| self.transmit(to, message.clone(), out));
        }
    }

    /// Sends the delayed or withheld messages.
    fn on_timer(&mut self, out: &mut impl Effects<Node<S>>) {
        if let Some(Behaviour::Equivocate(colluders)) = self.behaviour {
            self.equivocate(colluders, out);
        } else {
            self.flush(out);
        }
    }
}

/// The effects of a replica, with its messages passing through the adversary.
struct Intercepted<'a, S: Service, E> {
    adversary: &'a mut Adversary<S>,
    out: &'a mut E,
}

impl<S: Service, E: Effects<Node<S>>> Effects<Node<S>> for Intercepted<'_, S, E> {
    fn last_write(&self) -> WriteId {
        self.out.last_write()
    }

    fn send_after(&mut self, write: WriteId, to: NodeId, message: Message<S>) {
        self.adversary.send(write, to, message, self.out);
    }

    fn persist(&mut self, record: Record<S>) -> WriteId {
        self.out.persist(record)
    }

    fn output(&mut self, output: Output<S>) {
        self.out.output(output);
    }

    fn note(&mut self, note: Note<S>) {
        // These notes claim that a message was sent, which the adversary may have changed or
        // dropped.
        let claims_a_send = matches!(
            note,
            Note::Relayed { .. }
                | Note::ResentReply { .. }
                | Note::SentState { .. }
                | Note::RequestedRetransmission { .. }
        );
        if self.adversary.behaviour.is_none() || !claims_a_send {
            self.out.note(note);
        }
    }

    fn set_timer_with_clock(&mut self, clock: Clock, timer: Timer, after: Span) {
        self.out.set_timer_with_clock(clock, timer, after);
    }

    fn cancel_timer(&mut self, timer: Timer) {
        self.out.cancel_timer(timer);
    }

    fn exit(&mut self) {
        self.out.exit();
    }
}
