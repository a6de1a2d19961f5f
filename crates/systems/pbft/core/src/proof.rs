//! The proofs that replicas show each other: signed messages of a quorum.

use protocol::NodeSet;

use crate::authentication::{Digest, Signed};
use crate::config::Config;
use crate::encode::{Encode, Encoder};
use crate::ids::SeqNo;
use crate::message::{Checkpoint, Entry, Prepare, Proposal, SignedProposal};

/// The proof that a request is prepared: its pre-prepare and 2f prepares (4.2). The paper leaves out
/// the request itself, and lets replicas that miss it fetch it (4.4).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Certificate<O> {
    /// What the primary has proposed.
    pub proposed: SignedProposal<O>,
    /// The prepares of different backups.
    pub prepares: Vec<Signed<Prepare>>,
}

/// A stable checkpoint: the digest of a state, signed by a quorum (4.3).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct StableCheckpoint {
    /// The sequence number of the last request that is in it.
    pub number: SeqNo,
    /// The digest of the state.
    pub digest: Digest,
    /// The checkpoint messages of different replicas. The state before the first request needs none.
    pub proof: Vec<Signed<Checkpoint>>,
}

impl<O: Encode> Entry<O> {
    /// Is it the request of a client?
    fn is_valid(&self, config: &Config) -> bool {
        config.is_client(self.request.signer()) && self.request.is_valid()
    }
}

impl<O: Encode> SignedProposal<O> {
    /// Is it signed by the primary of its view, and its digest that of a client's request or of the
    /// null request?
    pub(crate) fn is_valid(&self, config: &Config) -> bool {
        let Proposal { view, digest, .. } = self.proposal();
        let digest_matches = match &self.entry {
            Some(entry) => entry.digest() == digest && entry.is_valid(config),
            None => digest == Digest::NULL,
        };
        digest_matches
            && self.pre_prepare.signer() == config.primary(view)
            && self.pre_prepare.is_valid()
    }
}

impl<O: Encode> Certificate<O> {
    /// Does it prove that the request is prepared?
    pub(crate) fn is_valid(&self, config: &Config) -> bool {
        let proposal = self.proposed.proposal();
        let matching = self.prepares.iter().filter(|prepare| {
            prepare.0 == proposal
                && config.counts_prepare(prepare.signer(), proposal.view)
                && prepare.is_valid()
        });
        let backups: NodeSet = matching.map(Signed::signer).collect();
        config.prepares_needed() <= backups.count() && self.proposed.is_valid(config)
    }
}

impl StableCheckpoint {
    /// The state before the first request.
    pub(crate) const fn initial() -> Self {
        Self { number: SeqNo(0), digest: Digest::NULL, proof: Vec::new() }
    }

    /// Does it prove that a quorum has this state?
    pub(crate) fn is_valid(&self, config: &Config) -> bool {
        let expected = Checkpoint { number: self.number, digest: self.digest };
        let matching = self.proof.iter().filter(|checkpoint| {
            ***checkpoint == expected
                && config.is_replica(checkpoint.signer())
                && checkpoint.is_valid()
        });
        let replicas: NodeSet = matching.map(Signed::signer).collect();
        *self == Self::initial() || config.quorum() <= replicas.count()
    }
}

impl<O> Encode for Certificate<O> {
    fn encode(&self, sink: &mut impl Encoder) {
        (&self.proposed, self.prepares.as_slice()).encode(sink);
    }
}

impl Encode for StableCheckpoint {
    fn encode(&self, sink: &mut impl Encoder) {
        (self.number, self.digest, self.proof.as_slice()).encode(sink);
    }
}
