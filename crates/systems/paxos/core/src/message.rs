//! The messages between proposers, acceptors, learners and clients.

use protocol::{Canonical, Digest};

use crate::ballot::{Ballot, Proposal};
use crate::value::Value;

/// A message on the network.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// A client asks a proposer to propose this value.
    Propose(Value),
    /// A learner asks a proposer to find out the chosen value by a ballot (§2.3).
    Ask,
    /// A proposer asks an acceptor for a promise (§2.2, phase 1a).
    Prepare(Ballot),
    /// An acceptor promises to accept nothing below this ballot (§2.2, phase 1b).
    Promise {
        /// The ballot.
        ballot: Ballot,
        /// The proposal with the highest ballot that it has accepted, if any.
        accepted: Option<Proposal>,
    },
    /// A proposer asks an acceptor to accept this proposal (§2.2, phase 2a).
    Accept(Proposal),
    /// An acceptor has accepted this proposal (§2.2, phase 2b).
    Accepted(Proposal),
    /// The acceptor refuses this ballot, because it has promised a higher one (§2.2).
    Refused {
        /// The refused ballot.
        ballot: Ballot,
        /// The higher ballot that was promised.
        promised: Ballot,
    },
    /// This value is chosen.
    Chosen(Value),
}

impl Canonical for Message {
    fn canonical(&self, digest: &mut Digest) {
        match self {
            Self::Propose(value) => digest.variant(1, value),
            Self::Ask => digest.word(2),
            Self::Prepare(ballot) => digest.variant(3, ballot),
            Self::Promise { ballot, accepted } => {
                digest.variant(4, ballot);
                if let Some(accepted) = accepted {
                    accepted.canonical(digest);
                }
            }
            Self::Accept(proposal) => digest.variant(5, proposal),
            Self::Accepted(proposal) => digest.variant(6, proposal),
            Self::Refused { ballot, promised } => digest.variant(7, &(ballot, promised)),
            Self::Chosen(value) => digest.variant(8, value),
        }
    }
}
