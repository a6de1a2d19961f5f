//! The invariants of Raft, checked after every step (Raft figure 3, and the rules for what must be
//! on disk).
//!
//! Each monitor is a checker with plain inputs, and an `observe` that reads them from the world.
//! Checkers are incremental: a step runs one node, so they check only that node and the new part of
//! its log.
//!
//! Left out: published invariants that correct runs break, such as "a leader has every entry of
//! earlier terms" (see the test of `completeness`).

mod acknowledged;
mod append_only;
mod commit;
mod completeness;
mod durable;
mod election;
mod exactly_once;
mod machine;
mod matching;
mod observed_state;
mod reads;
mod vote;

pub use self::observed_state::ObservedState;
use self::observed_state::{COMMIT, LEADERSHIP, LOG, OUTPUT};

use kv::Request;
use protocol::{Log, NodeId};
use raft::{Entry, Raft};
use sim::{Event, World, touched};
use verify::Monitor;

use crate::config::ClusterConfig;
use crate::system::{Cluster, server};

/// The log of a server.
type ServerLog = Log<Entry<Request>>;

/// One monitor for each invariant, in the order of the page.
pub(crate) fn all(config: &ClusterConfig) -> Vec<Box<dyn Monitor<Cluster>>> {
    let mut all: Vec<Box<dyn Monitor<Cluster>>> = vec![
        Box::new(election::ElectionSafety::default()),
        Box::new(vote::OneVote::default()),
        Box::new(append_only::LeaderAppendOnly::default()),
        Box::new(matching::LogMatching::default()),
        Box::new(completeness::LeaderCompleteness::default()),
        Box::new(machine::StateMachineSafety::default()),
        Box::new(commit::CommittedStays::default()),
        Box::new(durable::DurableOnMajority::default()),
        Box::new(acknowledged::AcknowledgedWrites::default()),
    ];
    // Without sessions, requests may be applied twice.
    if config.store.workload.sessions {
        all.push(Box::new(exactly_once::ExactlyOnce::default()));
    }
    // Log reads are ordinary entries, and local reads may be stale.
    if matches!(config.store.workload.reads, kv::How::ReadIndex | kv::How::Lease) {
        all.push(Box::new(reads::FreshReads::default()));
    }
    all
}

/// The server that a step ran, if it ran one and that is still up.
fn touched_server<'a>(
    world: &'a World<Cluster>,
    events: &[Event<kv::Node>],
) -> Option<(NodeId, &'a Raft<Request>)> {
    let node = touched(events)?;
    Some((node, server(world, node)?.raft()))
}

/// Did this step boot this node?
fn started(events: &[Event<kv::Node>], node: NodeId) -> bool {
    events.contains(&Event::Started(node))
}

/// True if two logs have the same entry at an index. Compacted entries count too: see
/// [`Log::history`].
fn same_at(a: &ServerLog, b: &ServerLog, index: u64) -> bool {
    a.with(index, |x| b.with(index, |y| x == y)).flatten().unwrap_or(false)
}

#[cfg(test)]
mod tests {
    use super::*;
    use kv::{Command, Operation, Serial};
    use raft::Term;

    /// An entry of this term, different for each `serial`.
    pub(super) fn entry(term: u64, serial: u32) -> Entry<Request> {
        let operation = Operation::Get { key: "x".parse().unwrap() };
        let command =
            Command { client: NodeId(9), serial: Serial(serial), operation, session: None };
        Entry { op: Some(command.into()), ..Entry::noop(Term(term)) }
    }

    /// A log of these terms; entries of one term at one index are the same in every log.
    pub(super) fn log(terms: &[u64]) -> ServerLog {
        let mut log = ServerLog::default();
        for (serial, term) in (1..).zip(terms) {
            log.push(entry(*term, serial));
        }
        log
    }

    #[test]
    fn every_invariant_has_a_name_of_its_own() {
        let invariants: Vec<_> =
            all(&ClusterConfig::new(3, 1)).iter().map(|monitor| monitor.property()).collect();
        for (i, invariant) in invariants.iter().enumerate() {
            assert!(invariants[i + 1..].iter().all(|other| other.name != invariant.name));
            assert!(
                !invariant.words.ends_with('.') && !invariant.source.is_empty(),
                "{invariant:?}"
            );
        }
    }
}
