//! The invariants of Raft, checked after every step (Raft figure 3, and the rules for what must be
//! on disk).
//!
//! Each `check` reads plain values from the world and passes them to a method that the unit tests
//! call directly. Checks are incremental: a step runs one node, so they look only at that node and
//! at the new part of its log.
//!
//! Left out: published invariants that correct runs break, such as "a leader has every entry of
//! earlier terms" (see the test of `completeness`).

mod append_only;
mod changes;
mod commit;
mod completeness;
mod durable;
mod election;
mod matching;
mod state_machine;
mod vote;

use protocol::{Log, NodeId};
use raft::{Entry, Raft};
use sim::{World, executing_node};
use system_api::{Cluster, Events, Invariant, invariant};
use verify::ChangeSet;

use self::append_only::LeaderAppendOnly;
use self::changes::COMMIT;
pub use self::changes::{Changes, LEADERSHIP, LOG, OUTPUT};
use self::commit::CommittedStaysCommitted;
use self::completeness::LeaderCompleteness;
use self::durable::DurableOnMajority;
use self::election::ElectionSafety;
use self::matching::LogMatching;
use self::state_machine::StateMachineSafety;
use self::vote::OneVote;
use crate::has_raft::{HasRaft, server};

/// The log of a server.
pub type ServerLog<T> = Log<Entry<<T as HasRaft>::Op>>;

/// All invariants, in display order.
pub fn invariants<T: HasRaft>() -> Vec<Invariant> {
    vec![
        invariant("Election Safety", "At most one leader per term", "Raft Figure 3, §5.2")
            .depends_on(LEADERSHIP)
            .stateful(ElectionSafety::default(), ElectionSafety::check::<T>),
        invariant(
            "One vote per term",
            "A server votes for at most one candidate per term",
            "Raft §5.2, Figure 2",
        )
        // A message alone can violate it, whatever the state of its sender.
        .depends_on(ChangeSet::STEP)
        .stateful(OneVote::default(), OneVote::check::<T>),
        invariant(
            "Leader Append-Only",
            "A leader never overwrites or deletes entries of its log",
            "Raft Figure 3, §5.3",
        )
        .depends_on(LOG.union(LEADERSHIP))
        .stateful(LeaderAppendOnly::<T>::default(), LeaderAppendOnly::check),
        invariant(
            "Log Matching",
            "Two logs with an entry of the same index and term are identical up to that index",
            "Raft Figure 3, §5.3",
        )
        .depends_on(LOG)
        .stateful(LogMatching::<T>::default(), LogMatching::check),
        invariant(
            "Leader Completeness",
            "A new leader has every entry that was committed in an earlier term",
            "Raft Figure 3, §5.4",
        )
        .depends_on(LOG.union(COMMIT).union(LEADERSHIP))
        .stateful(LeaderCompleteness::<T>::default(), LeaderCompleteness::check),
        invariant(
            "State Machine Safety",
            "Every server applies the same entries in the same order",
            "Raft Figure 3, §5.4.3",
        )
        .depends_on(OUTPUT)
        .stateful(StateMachineSafety::<T>::default(), StateMachineSafety::check),
        invariant(
            "Committed stays committed",
            "Committed entries are never lost or changed",
            "Raft §5.3, §5.4",
        )
        .depends_on(LOG.union(COMMIT))
        .stateful(CommittedStaysCommitted::<T>::default(), CommittedStaysCommitted::check),
        invariant(
            "Durable before committed",
            "A committed entry is on the disks of a majority",
            "Raft §5.3; Raft thesis §10.2.1",
        )
        // A configuration takes effect when its entry is appended or committed.
        .depends_on(LOG.union(COMMIT))
        .stateful(DurableOnMajority::<T>::default(), DurableOnMajority::check),
    ]
}

/// The server that a step ran, if there is one and it is still up.
pub fn touched_server<'a, T: HasRaft>(
    world: &'a World<Cluster>,
    events: &Events,
) -> Option<(NodeId, &'a Raft<T::Op>)> {
    let node = executing_node(events)?;
    Some((node, server::<T>(world, node)?))
}

#[cfg(test)]
mod tests;
