//! The acceptor: phases 1b and 2b, for all slots at once (§3).

use std::rc::Rc;

use paxos::Ballot;
use protocol::Effects;

use crate::bug::Bug;
use crate::config::Config;
use crate::message::{Message, Promise};
use crate::node::{Node, Record};
use crate::note::Note;
use crate::slot::{Proposal, Slot};
use crate::slots::Slots;

/// An acceptor. All its state is on its disk (§2.5).
///
/// Invariant: no accepted ballot is above the promised one, and no accepted slot is dropped before
/// a checkpoint has its result.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Acceptor {
    promised: Option<Ballot>,
    accepted: Slots<Proposal>,
    compacted: Slot,
}

impl Acceptor {
    /// The highest ballot that it has promised or accepted.
    pub const fn promised(&self) -> Option<Ballot> {
        self.promised
    }

    /// For each slot, the last proposal that it has accepted, which has the highest ballot of all.
    pub const fn accepted(&self) -> &Slots<Proposal> {
        &self.accepted
    }

    /// Slots up to this one are covered by a checkpoint, so their proposals are compacted.
    pub const fn compacted(&self) -> Slot {
        self.compacted
    }

    /// Promises a ballot for all slots, and reports every accepted proposal from slot `from` on,
    /// with the compacted prefix (PMMC §4.2). Refuses a lower ballot. A duplicate request gets the
    /// same reply, since only one server uses this ballot (PMMC §2).
    pub(crate) fn prepare(
        &mut self,
        ballot: Ballot,
        from: Slot,
        config: &Config,
        out: &mut impl Effects<Node>,
    ) -> Message {
        if let Some(promised) = self.promised.filter(|promised| ballot < *promised) {
            out.note(Note::RefusedPrepare { ballot, promised });
            return Message::Refused { ballot, promised };
        }
        if self.promised != Some(ballot) && !config.has_bug(Bug::PrepareNotPromised) {
            self.save(Record::Promised(ballot), config, out);
        }
        let reported = self.accepted.after(Slot(from.0.saturating_sub(1)));
        let accepted: Rc<[Proposal]> = reported.map(|(_, proposal)| proposal.clone()).collect();
        out.note(Note::Promised { ballot, from, accepted: Rc::clone(&accepted) });
        Message::Promise(Promise { ballot, compacted: self.compacted, accepted })
    }

    /// Accepts a proposal, unless it has promised a higher ballot. A duplicate request gets the
    /// same reply.
    pub(crate) fn accept(
        &mut self,
        proposal: Proposal,
        config: &Config,
        out: &mut impl Effects<Node>,
    ) -> Message {
        let Proposal { slot, ballot, .. } = proposal;
        if let Some(promised) = self.promised.filter(|promised| ballot < *promised) {
            out.note(Note::RefusedAccept { proposal, promised });
            return Message::Refused { ballot, promised };
        }
        if self.accepted.get(slot) != Some(&proposal) {
            self.save(Record::Accepted(proposal.clone()), config, out);
        }
        out.note(Note::Accepted { proposal });
        Message::Accepted { ballot, slot }
    }

    /// Promises the ballot of a leader that contacts it, so that it follows no earlier one again.
    pub(crate) fn follow(&mut self, ballot: Ballot, config: &Config, out: &mut impl Effects<Node>) {
        if self.promised < Some(ballot) {
            self.save(Record::Promised(ballot), config, out);
        }
    }

    /// Drops the proposals of slots whose result is in a checkpoint.
    pub(crate) fn compact(&mut self, slot: Slot) {
        self.compacted = self.compacted.max(slot);
        self.accepted.drop_up_to(slot);
    }

    /// Updates the state and persists the change. The reply waits for the write (§2.5).
    fn save(&mut self, record: Record, config: &Config, out: &mut impl Effects<Node>) {
        self.write(&record);
        if !config.has_bug(Bug::AcceptorForgets) {
            out.persist(record);
        }
    }

    /// Applies a record, to the state in memory or to the disk.
    pub(crate) fn write(&mut self, record: &Record) {
        match record {
            Record::Promised(ballot) => self.promised = Some(*ballot),
            Record::Accepted(proposal) => {
                // Accepting a ballot implies promising it.
                self.promised = Some(proposal.ballot);
                // A compacted slot is chosen, so the proposal can only have the same value.
                if self.compacted < proposal.slot {
                    self.accepted.insert(proposal.slot, proposal.clone());
                }
            }
            Record::Checkpoint(state) => self.compact(state.executed()),
            Record::Round(_) => {}
        }
    }
}
