//! Leases: the time in which no other server can lead (PMMC §4.4; "Paxos Made Live" §5.2).
//!
//! An acceptor that acknowledges a heartbeat promises no ballot of another server for some time.
//! The leader counts that time from before it sent the heartbeat, so by its clock the lease ends
//! first.
//!
//! In PMMC, Prepare also requests a lease. Here a server must be elected first. Otherwise several
//! candidates could keep renewing the leases from their own acceptors, and none would be elected.

use paxos::Quorums;
use protocol::{Micros, NodeId, NodeSet, SortedMap, nth_highest};

/// A lease that an acceptor has granted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Grant {
    /// The server that may still start ballots. None after a restart, because the acceptor does not
    /// remember the holder.
    pub holder: Option<NodeId>,
    /// The end, by the clock of the acceptor.
    pub until: Micros,
}

/// A leader's lease, which is renewed in rounds, one with each heartbeat.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Lease {
    /// The number of rounds so far.
    rounds: u64,
    /// The start time of each round that can still extend the lease.
    started: SortedMap<u64, Micros>,
    /// The last round that each acceptor has acknowledged.
    acked: SortedMap<NodeId, u64>,
}

impl Lease {
    /// Starts the next round and returns its number. An acknowledgement extends the lease to
    /// `length` after the start of its round.
    pub(crate) fn begin(&mut self, now: Micros, length: Micros) -> u64 {
        self.started.retain(|_, started| now.0 < started.0 + length.0);
        let round = self.rounds;
        self.rounds += 1;
        self.started.insert(round, now);
        round
    }

    pub(crate) fn record_ack(&mut self, acceptor: NodeId, round: u64) {
        let last = self.acked.entry(acceptor);
        *last = round.max(*last);
    }

    /// The start of the last round that a quorum of these members has acknowledged.
    pub(crate) fn since(&self, members: NodeSet, quorums: Quorums) -> Option<Micros> {
        self.started.get(self.round(members, quorums)?).copied()
    }

    fn round(&self, members: NodeSet, quorums: Quorums) -> Option<u64> {
        let acked = members.iter().map(|member| self.acked.get(member).copied());
        let mut acked: Vec<Option<u64>> = acked.collect();
        let quorum = usize::try_from(quorums.acceptances(members)).expect("there are few servers");
        nth_highest(&mut acked, quorum).flatten()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lease_starts_at_last_heartbeat_acked_by_quorum() {
        let members: NodeSet = (0..3).map(NodeId).collect();
        let mut lease = Lease::default();
        let begin = |lease: &mut Lease, now| lease.begin(Micros(now), Micros(15));
        let since = |lease: &Lease| lease.since(members, Quorums::default());
        assert_eq!((begin(&mut lease, 10), since(&lease)), (0, None));
        lease.record_ack(NodeId(0), 0);
        assert_eq!(since(&lease), None);
        lease.record_ack(NodeId(2), 0);
        assert_eq!(since(&lease), Some(Micros(10)));
        assert_eq!((begin(&mut lease, 20), begin(&mut lease, 24)), (1, 2));
        lease.record_ack(NodeId(1), 1);
        lease.record_ack(NodeId(0), 2);
        lease.record_ack(NodeId(0), 1);
        assert_eq!(since(&lease), Some(Micros(20)), "only one server has acknowledged round 2");
        begin(&mut lease, 40);
        assert_eq!(since(&lease), None, "the lease has expired");
    }
}
