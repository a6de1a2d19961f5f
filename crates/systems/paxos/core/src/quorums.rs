//! The quorum sizes of the two phases (Howard, Malkhi and Spiegelman, "Flexible Paxos").
//!
//! Safety needs only that every phase 1 quorum intersects every phase 2 quorum. Majorities are the
//! symmetric way to get that.

use protocol::{NodeSet, majority};

/// The size of a quorum in each phase. `None` means a majority.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Quorums {
    /// Promises.
    pub phase_1: Option<u64>,
    /// Acceptances.
    pub phase_2: Option<u64>,
}

impl Quorums {
    /// How many of these acceptors must promise a ballot.
    pub fn promises(self, acceptors: NodeSet) -> u64 {
        size(self.phase_1, acceptors)
    }

    /// How many of these acceptors must accept a proposal.
    pub fn acceptances(self, acceptors: NodeSet) -> u64 {
        size(self.phase_2, acceptors)
    }

    /// How many of these acceptors are needed for both phases.
    pub fn both(self, acceptors: NodeSet) -> u64 {
        self.promises(acceptors).max(self.acceptances(acceptors))
    }

    /// Whether any two quorums of different phases share one of these acceptors.
    pub fn intersect(self, acceptors: NodeSet) -> bool {
        acceptors.count() < self.promises(acceptors) + self.acceptances(acceptors)
    }
}

/// A reconfiguration may leave fewer acceptors than the size; then all of them are needed.
fn size(wanted: Option<u64>, acceptors: NodeSet) -> u64 {
    wanted.map_or(majority(acceptors.count()), |size| size.min(acceptors.count()))
}

#[cfg(test)]
mod tests {
    use protocol::NodeId;

    use super::*;

    #[test]
    fn intersection_depends_on_quorum_sizes() {
        let four: NodeSet = (0..4).map(NodeId).collect();
        for (phase_1, phase_2, intersect) in [
            (None, None, true),
            (None, Some(2), true),
            (Some(2), Some(2), false),
            (Some(7), Some(1), true),
            (None, Some(1), false),
        ] {
            let quorums = Quorums { phase_1, phase_2 };
            assert_eq!(quorums.intersect(four), intersect, "{quorums:?}");
            assert!(quorums.both(four) <= 4);
        }
    }
}
