//! Monitors for the invariants of Zab (Zab §III, and ZooKeeper's TLA+ specification) and of
//! ZooKeeper. They run after every step.
//!
//! A monitor is a checker of plain values, and an `observe` that reads them from the world. A step
//! runs one node, so most monitors look only at that node and at new entries of its log.
//!
//! Left out: two clients that act at the same time. This is no violation, because a client cannot
//! know that its session has ended before it is told.

mod arrivals;
mod clients;
mod durable;
mod history;
mod image;
mod integrity;
mod leadership;
mod lost_wakeup;
mod order;
mod recipe;
mod sequence;
mod timely;
mod trees;
mod watches;

use protocol::{Log, NodeId};
use sim::{Event, World, touched};
use system_api::{Cluster, Node};
use verify::Monitor;
use zab::Entry;
use zookeeper::{Server, Transaction};

use crate::system::server;

/// The log of a server.
type ServerLog = Log<Entry<Transaction>>;

/// One monitor for each invariant, in the order of the page.
pub fn all() -> Vec<Box<dyn Monitor<Cluster>>> {
    vec![
        Box::new(leadership::OneLeader::default()),
        Box::new(order::TotalOrder::default()),
        Box::new(order::PrimaryOrder::default()),
        Box::new(integrity::Integrity::default()),
        Box::new(integrity::PrimaryIntegrity::default()),
        Box::new(durable::DurableOnQuorum::default()),
        Box::new(trees::ReplicaConsistency::default()),
        Box::new(trees::LiveOwners::default()),
        Box::new(sequence::SequenceNumbers::default()),
        Box::new(image::SingleSystemImage),
        Box::new(recipe::OwnSession),
        Box::new(recipe::StopsInDoubt),
        Box::new(lost_wakeup::NoLostWakeup::default()),
        Box::new(watches::WatchBeforeData::default()),
        Box::new(clients::LinearizableWrites::default()),
        Box::new(timely::LiveQuorum::default()),
        Box::new(timely::NoEarlyExpiry::default()),
        Box::new(recipe::MutualExclusion::default()),
        Box::new(watches::OneTimeWatches::default()),
        Box::new(order::ClientOrder::default()),
        Box::new(leadership::MonotonicEpochs::default()),
    ]
}

/// The server that a step ran, if there is one and it still runs.
fn touched_server<'a>(
    world: &'a World<Cluster>,
    events: &[Event<Node>],
) -> Option<(NodeId, &'a Server)> {
    let node = touched(events)?;
    Some((node, server(world, node)?))
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::rc::Rc;
    use zab::{Epoch, Zxid};
    use zookeeper::{Cxid, SessionId, Txn, TxnBody};

    /// A log with these epochs and counters, and a different transaction for each.
    pub(super) fn log(zxids: &[(u32, u32)]) -> ServerLog {
        let mut log = ServerLog::default();
        for (epoch, counter) in zxids {
            let session = SessionId(u64::from(epoch * 100 + counter));
            let body = TxnBody::Open { timeout_ms: 1 };
            let txn = Rc::new(Txn { session, cxid: Cxid(0), time_ms: 0, body });
            log.push(Entry { zxid: Zxid::new(Epoch(*epoch), *counter), txn });
        }
        log
    }

    #[test]
    fn invariant_names_are_unique() {
        let invariants: Vec<_> = all().iter().map(|monitor| monitor.property()).collect();
        for (i, invariant) in invariants.iter().enumerate() {
            assert!(invariants[i + 1..].iter().all(|other| other.name != invariant.name));
            assert!(
                !invariant.words.ends_with('.') && !invariant.source.is_empty(),
                "{invariant:?}"
            );
        }
    }
}
