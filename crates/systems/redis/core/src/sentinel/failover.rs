//! A failover: the Sentinels elect a leader for a new epoch, and it promotes the best replica.

use std::cmp::Reverse;

use protocol::{Effects, Micros, NodeId, NodeSet, Span};

use super::{Sentinel, SentinelConfig};
use crate::message::Message;
use crate::node::{Node, Timer};
use crate::note::SentinelNote;

/// An election ends after this time, or after `failover-timeout` if that is shorter.
const ELECTION_TIMEOUT: Micros = Micros::from_millis(10_000);
/// A Sentinel starts a failover in its next timer tick, and those are up to this far apart.
const TICK: Micros = Micros::from_millis(100);
/// The next attempt is postponed by up to this, so that a split vote does not repeat.
const MAX_DESYNC: Micros = Micros::from_millis(1_000);
/// A replica that has been silent for more ping intervals is not promoted.
const SILENT_TICKS_MAX: u8 = 2;

/// A Sentinel's part in a failover.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Failover {
    /// No failover is in progress.
    Idle,
    /// The Sentinel starts an election in its next timer tick.
    Scheduled,
    /// The Sentinel is a candidate in this epoch, and has these votes.
    Electing(u64, NodeSet),
    /// The Sentinel leads this epoch, and waits for this replica to report that it is a master.
    Promoting(u64, NodeId),
    /// The Sentinel delays its next election, after a failed attempt or a vote for a peer.
    BackingOff,
}

impl Sentinel {
    pub(super) fn schedule_failover(&mut self, out: &mut impl Effects<Node>) {
        if self.failover == Failover::Idle {
            self.failover = Failover::Scheduled;
            out.set_timer(Timer::Failover, Span { min: Micros(1), max: TICK });
        }
    }

    pub(super) fn failover_timed_out(&mut self, out: &mut impl Effects<Node>) {
        match self.failover {
            Failover::Scheduled if self.is_odown() => self.campaign(out),
            Failover::Electing(epoch, _) | Failover::Promoting(epoch, _) => {
                out.note(SentinelNote::Aborted(epoch).into());
                self.back_off(1, out);
            }
            Failover::Idle | Failover::Scheduled | Failover::BackingOff => {
                self.failover = Failover::Idle;
            }
        }
    }

    /// Waits for this many failover timeouts: attempts are about two of them apart.
    fn back_off(&mut self, timeouts: u64, out: &mut impl Effects<Node>) {
        self.failover = Failover::BackingOff;
        let min = Micros(timeouts * self.config.failover_timeout.0);
        out.set_timer(Timer::Failover, Span { min, max: Micros(min.0 + MAX_DESYNC.0) });
    }

    fn campaign(&mut self, out: &mut impl Effects<Node>) {
        let epoch = self.state.current_epoch + 1;
        self.save_vote(epoch, self.id, out);
        self.failover = Failover::Electing(epoch, NodeSet::default());
        let timeout = ELECTION_TIMEOUT.min(self.config.failover_timeout);
        out.set_timer(Timer::Failover, Span::exactly(timeout));
        out.note(SentinelNote::Campaigned(epoch).into());
        self.ask_peers(out);
        self.count_vote(self.id, Some((epoch, self.id)), out);
    }

    pub(super) fn save_vote(&mut self, epoch: u64, vote: NodeId, out: &mut impl Effects<Node>) {
        let vote = Some((epoch, vote));
        self.save(SentinelConfig { current_epoch: epoch, vote, ..self.state }, out);
    }

    /// Asks whether the others consider the master down. A candidate also asks for their votes.
    pub(super) fn ask_peers(&mut self, out: &mut impl Effects<Node>) {
        let epoch =
            if let Failover::Electing(epoch, _) = self.failover { Some(epoch) } else { None };
        let query = Message::IsMasterDown { master: self.state.master, epoch };
        self.broadcast(self.config.sentinel_ids(), &query, out);
    }

    /// Votes for the first candidate of an epoch, and returns the latest vote.
    pub(super) fn vote(
        &mut self,
        epoch: u64,
        candidate: NodeId,
        out: &mut impl Effects<Node>,
    ) -> Option<(u64, NodeId)> {
        if self.state.current_epoch <= epoch && self.state.vote.is_none_or(|(last, _)| last < epoch)
        {
            self.save_vote(epoch, candidate, out);
            out.note(SentinelNote::Voted(epoch, candidate).into());
            if !matches!(self.failover, Failover::Promoting(..)) {
                self.back_off(2, out);
            }
        }
        self.state.vote
    }

    pub(super) fn count_vote(
        &mut self,
        voter: NodeId,
        vote: Option<(u64, NodeId)>,
        out: &mut impl Effects<Node>,
    ) {
        let Failover::Electing(epoch, ref mut votes) = self.failover else { return };
        if vote == Some((epoch, self.id)) {
            votes.insert(voter);
        }
        if votes.count() < self.config.votes_needed() {
            return;
        }
        let best = self.best_replica();
        out.note(SentinelNote::Elected(epoch, best).into());
        let Some(replica) = best else { return self.back_off(2, out) };
        self.failover = Failover::Promoting(epoch, replica);
        out.set_timer(Timer::Failover, Span::exactly(self.config.failover_timeout));
        self.pending.send(replica, Message::ReplicaOf(None), out);
    }

    /// The replicas that it could promote, with their replication offsets.
    pub fn reachable_replicas(&self) -> impl Iterator<Item = (NodeId, u64)> {
        let replicas = self.servers.iter().filter(|(id, _)| *id != self.state.master);
        let reachable = replicas.filter(|(_, replica)| replica.age <= SILENT_TICKS_MAX);
        reachable.map(|(id, replica)| (id, replica.info.offset))
    }

    /// The reachable replica with the highest offset. It may still lack acknowledged writes.
    pub(super) fn best_replica(&self) -> Option<NodeId> {
        self.reachable_replicas().max_by_key(|(id, offset)| (*offset, Reverse(*id))).map(|it| it.0)
    }

    /// Completes the failover if this server, which reports that it is a master, is the chosen one.
    pub(super) fn confirm_promotion(&mut self, server: NodeId, out: &mut impl Effects<Node>) {
        if let Failover::Promoting(epoch, chosen) = self.failover
            && chosen == server
        {
            let masters = [self.state.master, server].into_iter().collect();
            self.switch(epoch, server, out);
            self.hello(out);
            let replicas = self.config.server_ids().without(masters);
            self.broadcast(replicas, &Message::ReplicaOf(Some(server)), out);
        }
    }
}
