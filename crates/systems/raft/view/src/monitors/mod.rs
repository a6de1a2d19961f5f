//! The invariants of Raft, checked after every step (Raft figure 3, and the rules for what must be
//! on disk).
//!
//! Each monitor is a checker with plain inputs, and an `observe` that reads them from the world.
//! Checkers are incremental: a step runs one node, so they check only that node and the new part of
//! its log.
//!
//! Left out: published invariants that correct runs break, such as "a leader has every entry of
//! earlier terms" (see the test of `completeness`).

mod append_only;
mod changes;
mod commit;
mod completeness;
mod durable;
mod election;
mod machine;
mod matching;
mod vote;

use self::changes::COMMIT;
pub use self::changes::{Changes, LEADERSHIP, LOG, OUTPUT};

use protocol::{Log, NodeId};
use raft::{Entry, Raft};
use sim::{Event, World, touched};
use system_api::{Cluster, Node};
use verify::Monitor;

use crate::has_raft::{HasRaft, server};

/// The log of a server.
pub type ServerLog<T> = Log<Entry<<T as HasRaft>::Op>>;

/// One monitor for each invariant, in the order of the page.
pub fn monitors<T: HasRaft>() -> Vec<Box<dyn Monitor<Cluster>>> {
    vec![
        Box::new(election::ElectionSafety::<T>::default()),
        Box::new(vote::OneVote::<T>::default()),
        Box::new(append_only::LeaderAppendOnly::<T>::default()),
        Box::new(matching::LogMatching::<T>::default()),
        Box::new(completeness::LeaderCompleteness::<T>::default()),
        Box::new(machine::StateMachineSafety::<T>::default()),
        Box::new(commit::CommittedStays::<T>::default()),
        Box::new(durable::DurableOnMajority::<T>::default()),
    ]
}

/// The server that a step ran, if it ran one and that is still up.
pub fn touched_server<'a, T: HasRaft>(
    world: &'a World<Cluster>,
    events: &[Event<Node>],
) -> Option<(NodeId, &'a Raft<T::Op>)> {
    let node = touched(events)?;
    Some((node, server::<T>(world, node)?))
}

/// Did this step boot this node?
fn started(events: &[Event<Node>], node: NodeId) -> bool {
    events.contains(&Event::Started(node))
}

#[cfg(test)]
mod tests;
