//! Encodes writes, timers, commands and outputs for the digest of a run.

use protocol::{Canonical, Digest};

use crate::node::{Command, Output, Record, Timer};

impl Canonical for Record {
    fn canonical(&self, digest: &mut Digest) {
        match self {
            Self::Round(round) => digest.variant(1, &u64::from(*round)),
            Self::Promised(ballot) => digest.variant(2, ballot),
            Self::Accepted(proposal) | Self::AcceptedWithoutPromise(proposal) => {
                digest.variant(3, proposal);
            }
        }
    }
}

impl Canonical for Timer {
    fn canonical(&self, digest: &mut Digest) {
        digest.word(match self {
            Self::Ballot => 1,
            Self::Ask => 2,
            Self::Think => 3,
            Self::Timeout => 4,
        });
    }
}

impl Canonical for Command {
    fn canonical(&self, digest: &mut Digest) {
        match self {
            Self::Propose { value, proposer } => {
                digest.variant(1, value);
                digest.word(proposer.map_or(0, |node| u64::from(node.0) + 1));
            }
            Self::Ballot => digest.word(2),
            Self::Ask => digest.word(3),
            Self::Prepare(ballot) => digest.variant(4, ballot),
        }
    }
}

impl Canonical for Output {
    fn canonical(&self, digest: &mut Digest) {
        match self {
            Self::Learned(value) => digest.variant(1, value),
            Self::Invoked(value) => digest.variant(2, value),
            Self::Answered(value) => digest.variant(3, value),
        }
    }
}
