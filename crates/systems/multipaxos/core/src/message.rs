//! The messages between servers, and those between servers and clients.

use std::rc::Rc;

use paxos::Ballot;

use crate::slot::{Proposal, Slot, Value};
use crate::state::State;

/// A message on the network.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// Between a client and a server. A server that does not lead forwards a request if it had
    /// proposed it and another value was chosen for the slot (PMMC figure 1).
    Client(kv_store::Message),
    /// A server asks an acceptor for a promise that covers all slots (§3; §2.2, phase 1a).
    Prepare {
        /// The ballot.
        ballot: Ballot,
        /// The first slot that the server has not executed.
        from: Slot,
    },
    /// The acceptor promises it (§2.2, phase 1b).
    Promise(Promise),
    /// A leader asks an acceptor to accept a proposal (§2.2, phase 2a).
    Accept(Proposal),
    /// The acceptor has accepted it (§2.2, phase 2b).
    Accepted {
        /// The ballot.
        ballot: Ballot,
        /// The slot.
        slot: Slot,
    },
    /// The acceptor refuses this ballot, because it has promised a higher one (§2.2).
    Refused {
        /// The refused ballot.
        ballot: Ballot,
        /// The higher ballot that was promised.
        promised: Ballot,
    },
    /// These values are chosen.
    Chosen(Rc<[(Slot, Value)]>),
    /// A leader's heartbeat.
    Heartbeat {
        /// The leader's ballot.
        ballot: Ballot,
        /// The last slot that it had executed at the previous heartbeat.
        executed: Slot,
        /// The round of its lease, if leases are on (PMMC §4.4).
        round: Option<u64>,
    },
    /// An acceptor extends the lease of a leader (PMMC §4.4).
    LeaseExtended {
        /// The leader's ballot.
        ballot: Ballot,
        /// The acknowledged round.
        round: u64,
    },
    /// A server asks for what is chosen after this slot.
    CatchUp {
        /// The last slot that it has executed.
        executed: Slot,
    },
    /// A checkpoint, for a server that needs slots which the sender has compacted (PMMC §4.2).
    Checkpoint(Rc<State>),
}

/// A promise to accept nothing below a ballot, in any slot.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Promise {
    /// The ballot.
    pub ballot: Ballot,
    /// Slots up to this one are chosen, and the acceptor has compacted them (PMMC §4.2).
    pub compacted: Slot,
    /// What the acceptor has accepted, from the requested slot on.
    pub accepted: Rc<[Proposal]>,
}
