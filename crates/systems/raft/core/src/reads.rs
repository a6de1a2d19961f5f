//! Reads without the log (thesis §6.4): the read index, and leases (§6.4.1).
//!
//! A leader confirms its leadership in numbered rounds. If a quorum acknowledges a round that
//! started after a read arrived, no other leader existed when the read arrived. Round numbers are
//! unique within a term, so a late reply cannot confirm a later round.
//!
//! A follower requests the read index from its leader, and serves the read once it is applied.

use protocol::{Effects, Micros, NodeId, Now, SortedMap};

use crate::bug::Bug;
use crate::log;
use crate::message::{Confirm, Message, ReadIndexReply, ReadIndexRequest};
use crate::note::{IgnoreReason, Note};
use crate::numbers::Index;
use crate::server::{Output, Payload, Raft, Role};

/// The caller's unique id for a read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ReadId(pub u64);

/// The state of a leader's rounds, lease and waiting reads.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Reads {
    /// The last round started.
    round: u64,
    /// The last round that each server has acknowledged.
    acked: SortedMap<NodeId, u64>,
    /// The start times of unconfirmed rounds. Kept only for leases.
    started: Vec<(u64, Micros)>,
    /// The start time of the last confirmed round.
    lease_start: Option<Micros>,
    pending: Vec<PendingRead>,
}

/// A read that waits for its round to be confirmed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct PendingRead {
    read: ReadId,
    /// The leader itself, or a follower.
    requester: NodeId,
    /// The read index, and the round that confirms it. None until the leader has committed an entry
    /// of its own term.
    index_and_round: Option<(Index, u64)>,
}

impl<O: Payload> Raft<O> {
    /// Requests the index that must be applied before this read is served (thesis §6.4). The result
    /// is an [`Output::ReadReady`]. If a message is lost there is none, and the client must retry.
    pub fn read_index(&mut self, now: Now, read: ReadId, out: &mut impl Effects<Self>) {
        match (self.is_leader(), self.leader) {
            (true, _) => self.begin_read(now, self.id, read, out),
            (false, Some(leader)) => {
                out.note(Note::RequestedReadIndex { leader });
                let request = ReadIndexRequest { term: self.term, read };
                out.send(leader, Message::ReadIndex(request));
            }
            (false, None) => out.output(Output::ReadRefused { read }),
        }
    }

    /// Whether this leader may serve a read locally, because by its clock no other leader can exist
    /// yet (thesis §6.4.1). Sending `TimeoutNow` forfeits the lease.
    pub fn has_lease(&self, now: Now) -> bool {
        self.lease_until().is_some_and(|until| now.monotonic < until)
    }

    /// The end of this leader's latest lease, by its own clock. None if it may not rely on one.
    pub fn lease_until(&self) -> Option<Micros> {
        let Role::Leader { reads, sent_timeout_now, .. } = &self.role else { return None };
        let start = reads.lease_start?;
        (!*sent_timeout_now && !self.is_transferring() && self.has_committed_in_term())
            .then(|| Micros(start.0 + self.lease_us()))
    }

    /// The lease duration: the minimum election timeout, shortened by the maximum clock drift.
    pub fn lease_us(&self) -> u64 {
        let drift = self.config.lease_drift_permille.unwrap_or(0);
        let drift = if self.has_bug(Bug::LeaseWithoutDrift) { 0 } else { drift };
        self.config.election.min.0 * 1_000 / (1_000 + drift)
    }

    /// Whether a leader may still hold a lease that this server granted before it restarted (thesis
    /// §6.4.1).
    pub(crate) const fn is_in_restart_grace(&self, now: Now) -> bool {
        now.monotonic.0 < self.restart_grace_until.0
    }

    /// Whether an entry of the current term is committed. Until then, a new leader's commit index
    /// may be stale.
    pub(crate) fn has_committed_in_term(&self) -> bool {
        log::position(&self.log, self.commit).is_some_and(|at| at.term == self.term)
    }

    fn begin_read(
        &mut self,
        now: Now,
        requester: NodeId,
        read: ReadId,
        out: &mut impl Effects<Self>,
    ) {
        let Role::Leader { reads, .. } = &mut self.role else { return };
        reads.pending.retain(|pending| pending.read != read);
        reads.pending.push(PendingRead { read, requester, index_and_round: None });
        self.assign_read_indexes(now, out);
    }

    /// Assigns the commit index to pending reads once it is current, and starts a round for them.
    pub(crate) fn assign_read_indexes(&mut self, now: Now, out: &mut impl Effects<Self>) {
        let commit_is_current =
            self.has_committed_in_term() || self.has_bug(Bug::ReadBeforeFirstCommit);
        let commit = self.commit;
        let Role::Leader { reads, .. } = &mut self.role else { return };
        let next = reads.round + 1;
        let mut needs_round = false;
        let unassigned = reads.pending.iter_mut().filter(|read| read.index_and_round.is_none());
        for pending in unassigned.filter(|_| commit_is_current) {
            (pending.index_and_round, needs_round) = (Some((commit, next)), true);
        }
        if needs_round {
            self.start_round(now, out);
        }
    }

    /// Broadcasts a leadership check.
    fn start_round(&mut self, now: Now, out: &mut impl Effects<Self>) {
        let Role::Leader { reads, .. } = &mut self.role else { return };
        reads.round += 1;
        let round = reads.round;
        if self.config.lease_drift_permille.is_some() {
            reads.started.push((round, now.monotonic));
        }
        out.note(Note::StartedRound { round });
        for peer in self.peers() {
            // The check makes no durability promise, so it need not wait for the disk.
            out.send_immediately(peer, Message::Confirm(Confirm { term: self.term, round }));
        }
        self.complete_rounds(out);
    }

    /// Starts another round with each heartbeat, if reads are pending or leases are enabled.
    pub(crate) fn confirm_on_heartbeat(&mut self, now: Now, out: &mut impl Effects<Self>) {
        let Role::Leader { reads, .. } = &self.role else { return };
        let round = reads.round;
        if reads.pending.is_empty() && self.config.lease_drift_permille.is_none() {
            return;
        }
        self.assign_read_indexes(now, out);
        if matches!(&self.role, Role::Leader { reads, .. } if reads.round == round) {
            self.start_round(now, out);
        }
    }

    /// Acknowledges a leadership check. Like any message from the leader, it resets the election
    /// timer.
    pub(crate) fn on_confirm(
        &mut self,
        now: Now,
        leader: NodeId,
        confirm: Confirm,
        out: &mut impl Effects<Self>,
    ) {
        if confirm.term < self.term || self.is_leader() {
            out.note(Note::IgnoredReply { from: leader, reason: IgnoreReason::OldTerm });
            return;
        }
        self.on_leader_contact(now, leader, out);
        out.send(leader, Message::Confirmed(confirm));
    }

    pub(crate) fn on_confirmed(
        &mut self,
        from: NodeId,
        reply: Confirm,
        out: &mut impl Effects<Self>,
    ) {
        let Role::Leader { reads, active, .. } = &mut self.role else {
            out.note(Note::IgnoredReply { from, reason: IgnoreReason::OldTerm });
            return;
        };
        if reply.term < self.term || reads.round < reply.round {
            out.note(Note::IgnoredReply { from, reason: IgnoreReason::OldTerm });
            return;
        }
        active.insert(from);
        let last = reads.acked.entry(from);
        *last = reply.round.max(*last);
        self.complete_rounds(out);
    }

    /// Releases the reads whose round a quorum has acknowledged, and renews the lease.
    fn complete_rounds(&mut self, out: &mut impl Effects<Self>) {
        let (configuration, rule, id) = (*self.configuration(), self.quorum_rule(), self.id);
        let Role::Leader { reads, .. } = &mut self.role else { return };
        let acked_round = |node: NodeId| {
            if node == id { reads.round } else { reads.acked.get(node).copied().unwrap_or(0) }
        };
        let confirmed = configuration.quorum_value(rule, &acked_round);
        let started = reads.started.iter().rev().find(|(round, _)| *round <= confirmed);
        reads.lease_start = started.map(|(_, at)| *at).or(reads.lease_start);
        reads.started.retain(|(round, _)| confirmed < *round);
        let is_ready = |pending: &PendingRead| {
            pending.index_and_round.is_some_and(|(_, round)| round <= confirmed)
        };
        let ready: Vec<PendingRead> = reads.pending.iter().copied().filter(is_ready).collect();
        reads.pending.retain(|pending| !is_ready(pending));
        for PendingRead { read, requester, index_and_round } in ready {
            let index = index_and_round.map_or(Index(0), |(index, _)| index);
            out.note(Note::ReadReady { requester, index });
            if requester == id {
                out.output(Output::ReadReady { read, index });
            } else {
                let reply = ReadIndexReply { term: self.term, read, index };
                out.send_immediately(requester, Message::ReadIndexReply(reply));
            }
        }
    }

    pub(crate) fn on_read_index(
        &mut self,
        now: Now,
        from: NodeId,
        request: ReadIndexRequest,
        out: &mut impl Effects<Self>,
    ) {
        if self.is_leader() && request.term == self.term {
            self.begin_read(now, from, request.read, out);
        } else {
            out.note(Note::IgnoredReply { from, reason: IgnoreReason::OldTerm });
        }
    }

    /// The read index stays valid even if the leader has changed, since any newer state may be
    /// read.
    pub(crate) fn on_read_index_reply(reply: ReadIndexReply, out: &mut impl Effects<Self>) {
        out.output(Output::ReadReady { read: reply.read, index: reply.index });
    }
}
