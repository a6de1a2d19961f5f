//! The proofs that replicas exchange: sets of signed messages from a quorum.

use protocol::NodeSet;

use crate::authentication::{Digest, Signed};
use crate::config::Config;
use crate::encode::{Encode, Encoder};
use crate::ids::SeqNo;
use crate::message::{Checkpoint, Entry, Prepare, Proposal, SignedProposal};

/// A prepared certificate: a PRE-PREPARE and 2f matching PREPAREs (§4.2). The paper omits the
/// request itself, and lets replicas that lack it fetch it (§4.4).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Certificate<O> {
    /// The primary's proposal.
    pub proposed: SignedProposal<O>,
    /// PREPAREs from different backups.
    pub prepares: Vec<Signed<Prepare>>,
}

/// A stable checkpoint: the digest of a state, signed by a quorum (§4.3).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct StableCheckpoint {
    /// The sequence number of the last request reflected in the state.
    pub number: SeqNo,
    /// The digest of the state.
    pub digest: Digest,
    /// CHECKPOINT messages from different replicas. The initial state needs none.
    pub proof: Vec<Signed<Checkpoint>>,
}

impl<O: Encode> Entry<O> {
    /// Whether a client has signed the request.
    fn is_valid(&self, config: &Config) -> bool {
        config.is_client(self.request.signer()) && self.request.is_valid()
    }
}

impl<O: Encode> SignedProposal<O> {
    /// Whether the primary of the view has signed the proposal, and its digest is that of a
    /// client's request or of the null request.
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
    /// Whether the certificate proves that the request is prepared.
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

    /// Whether the proof shows that a quorum has this state.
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
