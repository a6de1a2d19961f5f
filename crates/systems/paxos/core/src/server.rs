//! A server: the roles that it plays, and the messages between them.

use std::collections::VecDeque;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

use protocol::{Effects, Input, NodeId, NodeSet, WriteId};

use crate::acceptor::Acceptor;
use crate::ballot::{Ballot, Proposal};
use crate::config::Config;
use crate::learner::Learner;
use crate::message::Message;
use crate::node::{Command, Disk, Node, Timer};
use crate::note::{BallotReason, Note};
use crate::proposer::{Phase, Proposer};
use crate::value::Value;

/// A server with one role or more. Its proposer and its acceptor know nothing of each other's
/// ballots (PMMC §4.3).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Server {
    config: Rc<Config>,
    id: NodeId,
    proposer: Option<Proposer>,
    acceptor: Option<Acceptor>,
    learner: Option<Learner>,
    /// Messages between this server's own roles. Each waits for a write, like those to other
    /// servers.
    loopback: VecDeque<(WriteId, Message)>,
    synced: WriteId,
    /// The proposer that it last asked for a ballot.
    asked: NodeId,
}

impl Server {
    /// Starts a server from its disk.
    pub(crate) fn boot(config: Rc<Config>, id: NodeId, disk: &Disk) -> Self {
        let proposes = config.proposers.contains(id);
        let learns = proposes || config.learners.contains(id);
        Self {
            id,
            proposer: proposes.then(|| Proposer::boot(id, disk.round)),
            acceptor: config.acceptors.contains(id).then_some(disk.acceptor),
            learner: learns.then(Learner::default),
            config,
            loopback: VecDeque::new(),
            synced: WriteId(0),
            asked: id,
        }
    }

    /// The proposer, if the server has this role.
    pub const fn proposer(&self) -> Option<&Proposer> {
        self.proposer.as_ref()
    }

    /// The acceptor, if the server has this role.
    pub const fn acceptor(&self) -> Option<&Acceptor> {
        self.acceptor.as_ref()
    }

    /// The learner, if the server has this role or proposes.
    pub const fn learner(&self) -> Option<&Learner> {
        self.learner.as_ref()
    }

    /// See [`Node::hash_state`].
    pub(crate) fn hash_state(&self, hasher: &mut impl Hasher) {
        let Self { config: _, id, proposer, acceptor, learner, loopback, synced: _, asked } = self;
        (id, proposer, acceptor, learner, asked).hash(hasher);
        loopback.iter().for_each(|(_, message)| message.hash(hasher));
    }

    pub(crate) fn step(&mut self, input: &Input<Node>, out: &mut impl Effects<Node>) {
        match *input {
            Input::Start => self.start(out),
            Input::Message { from, message } => self.receive(from, message, out),
            Input::Timer(Timer::Ballot) => self.on_ballot_timeout(out),
            Input::Timer(Timer::Ask) | Input::Command(Command::Ask) => self.ask(out),
            Input::Command(Command::Ballot) => self.start_ballot(BallotReason::Manual, out),
            Input::Command(Command::Prepare(ballot)) => {
                self.start_round(ballot.round, BallotReason::Manual, out);
            }
            Input::Synced(write) => self.synced = write,
            Input::Timer(Timer::Think | Timer::Timeout)
            | Input::Command(Command::Propose { .. })
            | Input::Closed { .. } => {}
        }
        self.deliver_loopback(out);
    }

    fn start(&mut self, out: &mut impl Effects<Node>) {
        // Writes from before a restart are on its disk or lost.
        self.synced = out.last_write();
        let round = self.proposer.as_ref().map_or(0, Proposer::round);
        let disk = Disk { round, acceptor: self.acceptor.unwrap_or_default() };
        out.note(Note::Started { disk, is_acceptor: self.acceptor.is_some() });
        self.set_ask_timer(out);
    }

    fn receive(&mut self, from: NodeId, message: Message, out: &mut impl Effects<Node>) {
        match message {
            Message::Propose(value) => self.on_request(from, Some(value), out),
            Message::Ask => self.on_request(from, None, out),
            Message::Prepare(ballot) => self.on_prepare(from, ballot, out),
            Message::Promise { ballot, accepted } => self.on_promise(from, ballot, accepted, out),
            Message::Accept(proposal) => self.on_accept(from, proposal, out),
            Message::Accepted(proposal) => self.on_accepted(from, proposal, out),
            Message::Refused { ballot, promised } => self.on_refusal(from, ballot, promised, out),
            Message::Chosen(value) => {
                out.note(Note::ReceivedChosen { value, from });
                self.learn(value, out);
            }
        }
    }

    /// Replies with the chosen value if it is known, and otherwise starts a ballot.
    fn on_request(&mut self, from: NodeId, value: Option<Value>, out: &mut impl Effects<Node>) {
        let Some(proposer) = &mut self.proposer else { return };
        if let Some(chosen) = self.learner.as_ref().and_then(Learner::chosen) {
            self.send_chosen(from, chosen, out);
            return;
        }
        proposer.on_request(from, value, out);
        if proposer.phase() == Phase::Idle {
            self.start_ballot(BallotReason::Asked(from), out);
        }
    }

    fn start_ballot(&mut self, reason: BallotReason, out: &mut impl Effects<Node>) {
        let Some(proposer) = &self.proposer else { return };
        self.start_round(proposer.round() + 1, reason, out);
    }

    fn start_round(&mut self, round: u32, reason: BallotReason, out: &mut impl Effects<Node>) {
        let Some(proposer) = &mut self.proposer else { return };
        // A ballot that is used twice could be sent with two values (§2.5).
        if round <= proposer.last_used() {
            return;
        }
        let request = proposer.prepare(round, reason, &self.config, out);
        self.send_all(self.config.acceptors, request, out);
    }

    fn on_prepare(&mut self, from: NodeId, ballot: Ballot, out: &mut impl Effects<Node>) {
        let Some(acceptor) = &mut self.acceptor else { return };
        if let Some(reply) = acceptor.prepare(ballot, &self.config, out) {
            self.send(from, reply, out);
        }
    }

    fn on_promise(
        &mut self,
        from: NodeId,
        ballot: Ballot,
        accepted: Option<Proposal>,
        out: &mut impl Effects<Node>,
    ) {
        let Some(proposer) = &mut self.proposer else { return };
        if let Some(request) = proposer.count_promise(from, ballot, accepted, &self.config, out) {
            self.send_all(self.config.acceptors, request, out);
        }
    }

    fn on_accept(&mut self, from: NodeId, proposal: Proposal, out: &mut impl Effects<Node>) {
        let Some(acceptor) = &mut self.acceptor else { return };
        let (reply, to) = acceptor.accept(from, proposal, &self.config, out);
        self.send_all(to, reply, out);
    }

    fn on_accepted(&mut self, from: NodeId, proposal: Proposal, out: &mut impl Effects<Node>) {
        let Some(learner) = &mut self.learner else { return };
        if let Some(value) = learner.count(from, proposal, &self.config, out) {
            self.learn(value, out);
            let mut others = self.config.chosen_recipients(self.id);
            others.remove(self.id);
            self.send_all(others, Message::Chosen(value), out);
        }
    }

    fn on_refusal(
        &mut self,
        from: NodeId,
        ballot: Ballot,
        promised: Ballot,
        out: &mut impl Effects<Node>,
    ) {
        let Some(proposer) = &mut self.proposer else { return };
        if proposer.on_refusal(from, ballot, promised, &self.config, out) {
            self.start_ballot(BallotReason::Refused, out);
        }
    }

    fn on_ballot_timeout(&mut self, out: &mut impl Effects<Node>) {
        match self.proposer.as_ref().map(Proposer::phase) {
            Some(Phase::BackingOff) => self.start_ballot(BallotReason::Refused, out),
            Some(Phase::Preparing { .. } | Phase::Proposing(_)) => {
                self.start_ballot(BallotReason::TimedOut, out);
            }
            Some(Phase::Idle) | None => {}
        }
    }

    /// Learns the chosen value, stops proposing, and notifies the waiting nodes.
    fn learn(&mut self, value: Value, out: &mut impl Effects<Node>) {
        self.learner.iter_mut().for_each(|learner| learner.learn(value, out));
        let Some(proposer) = &mut self.proposer else { return };
        let mut waiting = proposer.stop(out);
        waiting.remove(self.id);
        waiting.iter().for_each(|to| self.send_chosen(to, value, out));
    }

    fn send_chosen(&mut self, to: NodeId, value: Value, out: &mut impl Effects<Node>) {
        out.note(Note::Answered { to, value });
        self.send(to, Message::Chosen(value), out);
    }

    /// Requests a ballot to learn the chosen value (§2.3), from its own proposer if it has one.
    fn ask(&mut self, out: &mut impl Effects<Node>) {
        if self.learner.as_ref().is_none_or(|learner| learner.chosen().is_some()) {
            return;
        }
        if self.proposer.is_none() {
            self.asked = self.config.proposer_after(self.asked);
        }
        out.note(Note::AskedForBallot { proposer: self.asked });
        self.send(self.asked, Message::Ask, out);
        self.set_ask_timer(out);
    }

    fn set_ask_timer(&self, out: &mut impl Effects<Node>) {
        if let Some(ask) = self.config.poll_interval
            && self.config.learners.contains(self.id)
        {
            out.set_timer(Timer::Ask, ask);
        }
    }

    fn send_all(&mut self, to: NodeSet, message: Message, out: &mut impl Effects<Node>) {
        to.iter().for_each(|to| self.send(to, message, out));
    }

    /// Sends a message once everything written so far is durable, to its own roles too.
    fn send(&mut self, to: NodeId, message: Message, out: &mut impl Effects<Node>) {
        if to == self.id {
            self.loopback.push_back((out.last_write(), message));
        } else {
            out.send(to, message);
        }
    }

    fn deliver_loopback(&mut self, out: &mut impl Effects<Node>) {
        let synced = self.synced;
        while let Some((_, message)) = self.loopback.pop_front_if(|(write, _)| *write <= synced) {
            self.receive(self.id, message, out);
        }
    }
}
