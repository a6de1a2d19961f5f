//! The acceptor: phases 1b and 2b (§2.2).

use protocol::{Effects, NodeId, NodeSet};

use crate::ballot::{Ballot, Proposal};
use crate::bug::Bug;
use crate::config::Config;
use crate::message::Message;
use crate::node::{Node, Record};
use crate::note::Note;

/// An acceptor. All its state is on its disk (§2.5).
///
/// Invariant: the accepted ballot is at most the promised one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Acceptor {
    promised: Option<Ballot>,
    accepted: Option<Proposal>,
}

impl Acceptor {
    /// The highest ballot that it has promised or accepted.
    pub const fn promised(&self) -> Option<Ballot> {
        self.promised
    }

    /// The last proposal that it has accepted, which has the highest ballot of all.
    pub const fn accepted(&self) -> Option<Proposal> {
        self.accepted
    }

    /// Promises a ballot that is higher than any before, and reports the accepted proposal. Refuses
    /// a lower ballot (phase 1b).
    pub(crate) fn prepare(
        &mut self,
        ballot: Ballot,
        config: &Config,
        out: &mut impl Effects<Node>,
    ) -> Option<Message> {
        if let Some(promised) = self.promised.filter(|promised| ballot < *promised) {
            out.note(Note::RefusedPrepare { ballot, promised });
            return Some(Message::Refused { ballot, promised });
        }
        if self.promised == Some(ballot) && !config.has_bug(Bug::BallotsCollide) {
            out.note(Note::IgnoredPrepare { ballot });
            return None;
        }
        // The proposer picks its value from what is reported here. The promise keeps that report
        // true, by ruling out any later acceptance of a lower ballot (P2c).
        if !config.has_bug(Bug::PrepareNotPromised) {
            self.save(Record::Promised(ballot), config, out);
        }
        out.note(Note::Promised { ballot, accepted: self.accepted });
        Some(Message::Promise { ballot, accepted: self.accepted })
    }

    /// Accepts a proposal, unless it has promised a higher ballot (phase 2b). Returns the reply and
    /// its recipients. A duplicate request gets the same reply.
    pub(crate) fn accept(
        &mut self,
        from: NodeId,
        proposal: Proposal,
        config: &Config,
        out: &mut impl Effects<Node>,
    ) -> (Message, NodeSet) {
        let ballot = proposal.ballot;
        // The higher ballot has not heard of this value, and may choose another one (P1a).
        if let Some(promised) = self.promised.filter(|promised| ballot < *promised) {
            out.note(Note::RefusedAccept { proposal, promised });
            return (Message::Refused { ballot, promised }, [from].into_iter().collect());
        }
        if self.accepted != Some(proposal) {
            let record = if config.has_bug(Bug::AcceptWithoutPromise) {
                Record::AcceptedWithoutPromise(proposal)
            } else {
                Record::Accepted(proposal)
            };
            self.save(record, config, out);
        }
        out.note(Note::Accepted { proposal });
        (Message::Accepted(proposal), config.accepted_recipients(from))
    }

    /// Updates the state and persists the change. The reply waits for the write, because an acceptor
    /// that forgot what it has said could be part of two quorums for different values (§2.5).
    fn save(&mut self, record: Record, config: &Config, out: &mut impl Effects<Node>) {
        self.write(record);
        if !config.has_bug(Bug::AcceptorForgets) {
            out.persist(record);
        }
    }

    /// Applies a record, to the state in memory or to the disk.
    pub(crate) fn write(&mut self, record: Record) {
        match record {
            Record::Promised(ballot) => self.promised = Some(ballot),
            Record::Accepted(proposal) => {
                // Accepting a ballot implies promising it. Otherwise a lower one could replace it
                // here, and hide a chosen value from the next proposer.
                self.promised = Some(proposal.ballot);
                self.accepted = Some(proposal);
            }
            Record::AcceptedWithoutPromise(proposal) => self.accepted = Some(proposal),
            Record::Round(_) => {}
        }
    }
}
