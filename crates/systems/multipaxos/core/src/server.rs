//! A server: acceptor, replica, and leader if it has the highest ballot.

use std::hash::{Hash, Hasher};
use std::rc::Rc;

use kv_store::Request;
use paxos::Ballot;
use protocol::{Effects, Input, Micros, NodeId, NodeSet, Now, SortedMap};

use crate::acceptor::Acceptor;
use crate::bug::Bug;
use crate::config::Config;
use crate::lease::Grant;
use crate::loopback::Loopback;
use crate::message::Message;
use crate::node::{Command, Disk, Node, Timer};
use crate::note::{BallotReason, Note};
use crate::replica::Replica;
use crate::role::Role;
use crate::slot::{Proposal, Slot};

/// A server.
///
/// Invariant: its own ballot and that of its acceptor are separate (PMMC §4.3).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Server {
    pub(crate) config: Rc<Config>,
    pub(crate) id: NodeId,
    /// The highest round that it has used or seen.
    pub(crate) round: u32,
    pub(crate) role: Role,
    pub(crate) acceptor: Acceptor,
    grant: Option<Grant>,
    pub(crate) replica: Replica,
    /// The requests that it has proposed, by slot. It replies to them even after stepping down.
    pub(crate) waiting: SortedMap<Slot, Request>,
    /// The slot after which each server last asked for many chosen values.
    pub(crate) last_catch_up: SortedMap<NodeId, Slot>,
    loopback: Loopback,
}

impl Server {
    /// Starts a server from its disk.
    pub(crate) fn boot(config: Rc<Config>, id: NodeId, disk: &Disk) -> Self {
        Self {
            config,
            id,
            round: disk.round.max(disk.acceptor.promised().map_or(0, |ballot| ballot.round)),
            role: Role::Following { leader: None },
            acceptor: disk.acceptor.clone(),
            grant: None,
            replica: Replica::boot(Rc::clone(&disk.checkpoint)),
            waiting: SortedMap::default(),
            last_catch_up: SortedMap::default(),
            loopback: Loopback::default(),
        }
    }

    /// The current role.
    pub const fn role(&self) -> &Role {
        &self.role
    }

    /// The acceptor.
    pub const fn acceptor(&self) -> &Acceptor {
        &self.acceptor
    }

    /// The lease that its acceptor has granted, if leases are enabled.
    pub const fn grant(&self) -> Option<Grant> {
        self.grant
    }

    /// The replica.
    pub const fn replica(&self) -> &Replica {
        &self.replica
    }

    /// The last slot that a leader in its state may propose (§3).
    pub fn window_end(&self) -> Slot {
        self.replica.executed().after(self.config.window)
    }

    /// The acceptors of the next slot to execute.
    pub fn members(&self) -> NodeSet {
        self.replica.state().members_of(self.replica.executed().next(), &self.config)
    }

    /// See [`Node::hash_state`].
    pub(crate) fn hash_state(&self, hasher: &mut impl Hasher) {
        let Self {
            config: _,
            id,
            round,
            role,
            acceptor,
            grant,
            replica,
            waiting,
            last_catch_up,
            loopback,
        } = self;
        (id, round, role, acceptor, grant, replica, waiting, last_catch_up).hash(hasher);
        loopback.hash_state(hasher);
    }

    pub(crate) fn step(&mut self, now: Now, input: Input<Node>, out: &mut impl Effects<Node>) {
        match input {
            Input::Start => self.start(now, out),
            Input::Message { from, message } => self.receive(now, from, message, out),
            Input::Timer(Timer::Election) => self.on_election_timeout(out),
            Input::Timer(Timer::Heartbeat) => self.send_heartbeats(now, out),
            Input::Command(Command::Ballot) => self.prepare(BallotReason::Manual, out),
            Input::Command(Command::Members(members)) => self.change_members(members, out),
            Input::Synced(write) => self.loopback.synced(write),
            Input::Timer(Timer::Client(_))
            | Input::Command(Command::Client(_))
            | Input::Closed { .. } => {}
        }
        while let Some(message) = self.loopback.deliver() {
            self.receive(now, self.id, message, out);
        }
    }

    fn start(&mut self, now: Now, out: &mut impl Effects<Node>) {
        // Writes from before a restart are on its disk or lost.
        self.loopback.synced(out.last_write());
        out.note(Note::Started {
            round: self.round,
            promised: self.acceptor.promised(),
            accepted: self.acceptor.accepted().len() as u64,
            checkpoint: self.replica.executed(),
        });
        // It may have granted a lease just before it crashed.
        self.grant_lease(None, now);
        self.reset_election_timer(out);
    }

    fn receive(&mut self, now: Now, from: NodeId, message: Message, out: &mut impl Effects<Node>) {
        match message {
            Message::Client(message) => self.serve(now, from, message, out),
            Message::Prepare { ballot, from: first } => {
                self.on_prepare(now, from, ballot, first, out);
            }
            Message::Promise(promise) => self.on_promise(now, from, &promise, out),
            Message::Accept(proposal) => self.on_accept(from, proposal, out),
            Message::Accepted { ballot, slot } => self.on_accepted(from, ballot, slot, out),
            Message::Refused { ballot, promised } => self.on_refusal(from, ballot, promised, out),
            Message::Chosen(values) => self.on_chosen(from, &values, out),
            Message::Heartbeat { ballot, executed, round } => {
                self.on_heartbeat(now, from, ballot, round, out);
                self.catch_up_if_behind(from, executed, out);
            }
            Message::LeaseExtended { ballot, round } => self.extend_lease(from, ballot, round),
            Message::CatchUp { executed } => self.send_missing(from, executed, out),
            Message::Checkpoint(state) => self.install_checkpoint(from, state, out),
        }
    }

    fn on_prepare(
        &mut self,
        now: Now,
        from: NodeId,
        ballot: Ballot,
        first: Slot,
        out: &mut impl Effects<Node>,
    ) {
        let granted = self.grant.filter(|grant| now.monotonic < grant.until);
        if let Some(Grant { holder, .. }) = granted.filter(|grant| grant.holder != Some(from))
            && !self.config.has_bug(Bug::LeaseIgnored)
        {
            out.note(Note::KeptLease { ballot, holder });
            return;
        }
        let reply = self.acceptor.prepare(ballot, first, &self.config, out);
        if matches!(reply, Message::Promise(_)) {
            self.round = self.round.max(ballot.round);
            if from != self.id && !matches!(self.role, Role::Leading(_)) {
                self.reset_election_timer(out);
            }
        }
        self.send(from, reply, out);
    }

    fn on_accept(&mut self, from: NodeId, proposal: Proposal, out: &mut impl Effects<Node>) {
        let ballot = proposal.ballot;
        let reply = self.acceptor.accept(proposal, &self.config, out);
        if from != self.id && matches!(reply, Message::Accepted { .. }) {
            self.follow(from, ballot, out);
        }
        self.send(from, reply, out);
    }

    /// Follows the leader, unless its acceptor has promised a higher ballot. In that case it
    /// refuses the leader's ballot.
    fn on_heartbeat(
        &mut self,
        now: Now,
        from: NodeId,
        ballot: Ballot,
        round: Option<u64>,
        out: &mut impl Effects<Node>,
    ) {
        if let Some(promised) = self.acceptor.promised().filter(|promised| ballot < *promised) {
            self.send(from, Message::Refused { ballot, promised }, out);
            return;
        }
        self.acceptor.follow(ballot, &self.config, out);
        if from != self.id {
            self.follow(from, ballot, out);
        }
        if let Some(round) = round {
            self.grant_lease(Some(from), now);
            self.send(from, Message::LeaseExtended { ballot, round }, out);
        }
    }

    /// Promises no ballot of another server for some time, if leases are on (PMMC §4.4).
    fn grant_lease(&mut self, holder: Option<NodeId>, now: Now) {
        let until = |length: Micros| Micros(now.monotonic.0 + length.0);
        self.grant = self.config.lease.map(|lease| Grant { holder, until: until(lease.length) });
    }

    pub(crate) fn send_all(
        &mut self,
        to: NodeSet,
        message: &Message,
        out: &mut impl Effects<Node>,
    ) {
        to.iter().for_each(|to| self.send(to, message.clone(), out));
    }

    /// Sends a message once everything written so far is durable, to its own roles too.
    pub(crate) fn send(&mut self, to: NodeId, message: Message, out: &mut impl Effects<Node>) {
        if to == self.id {
            self.loopback.send_after(out.last_write(), message);
        } else {
            out.send(to, message);
        }
    }
}
