//! Total order with agreement and primary order (Zab §III), and the order of each client's
//! requests.

use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

use sim::{Event, World};
use system_api::{Cluster, Node};
use verify::{Monitor, Property};
use zab::{Entry, Zxid};
use zookeeper::{Cxid, SessionId, TxnBody};

use super::history::History;
use super::{ServerLog, touched_server};

/// Total order and agreement: the delivered logs of all servers are prefixes of one history.
#[derive(Clone, Debug, Default)]
pub(super) struct TotalOrder(History);

impl Monitor<Cluster> for TotalOrder {
    fn property(&self) -> Property {
        Property {
            name: "Total order",
            words: "All servers deliver the same transactions in the same order",
            source: "Zab §III total order, agreement; ZooKeeper's TLA+ specification, PrefixConsistency",
        }
    }

    fn observe(&mut self, world: &World<Cluster>, events: &[Event<Node>]) -> Option<String> {
        let (node, server) = touched_server(world, events)?;
        let zab = server.zab();
        let differs = self.0.take(zab.log(), zab.delivered()).err()?;
        Some(format!(
            "{} delivered {} at a position where {} was already delivered",
            world.name(node),
            differs.theirs,
            differs.known
        ))
    }

    fn remember(&self, into: &mut dyn Hasher) {
        self.0.hash(&mut { into });
    }

    fn copy(&self) -> Box<dyn Monitor<Cluster>> {
        Box::new(self.clone())
    }
}

/// Local and global primary order: epochs increase, and within an epoch the counter has no gap.
#[derive(Clone, Debug, Default)]
pub(super) struct PrimaryOrder(History);

impl PrimaryOrder {
    /// The first new transaction that does not follow its predecessor, after that predecessor.
    fn take(&mut self, log: &ServerLog, delivered: u64) -> Option<(Zxid, Zxid)> {
        let new = self.0.take(log, delivered).ok()?;
        let known = self.0.log.len() - new;
        let mut before = self.0.log.with(known, |entry| entry.zxid);
        for (_, entry) in self.0.last(new) {
            let zxid = entry.zxid;
            if let Some(last) = before.filter(|last| !follows(*last, zxid)) {
                return Some((last, zxid));
            }
            before = Some(zxid);
        }
        None
    }
}

fn follows(before: Zxid, after: Zxid) -> bool {
    before.epoch() < after.epoch() || after.0 == before.0 + 1
}

impl Monitor<Cluster> for PrimaryOrder {
    fn property(&self) -> Property {
        Property {
            name: "Primary order",
            words: "A leader's transactions are delivered in order, without gaps, and before \
                    those of later leaders",
            source: "Zab §III local and global primary order",
        }
    }

    fn observe(&mut self, world: &World<Cluster>, events: &[Event<Node>]) -> Option<String> {
        let (node, server) = touched_server(world, events)?;
        let zab = server.zab();
        let (before, after) = self.take(zab.log(), zab.delivered())?;
        Some(format!("{} delivered {after} right after {before}", world.name(node)))
    }

    fn remember(&self, into: &mut dyn Hasher) {
        self.0.hash(&mut { into });
    }

    fn copy(&self) -> Box<dyn Monitor<Cluster>> {
        Box::new(self.clone())
    }
}

/// The requests of one client take effect in the order in which it sent them.
#[derive(Clone, Debug, Default)]
pub(super) struct ClientOrder {
    history: History,
    /// The last request of each session that became a transaction.
    last: Rc<BTreeMap<SessionId, Cxid>>,
}

impl ClientOrder {
    /// The first new transaction whose client had requested it before an earlier one.
    fn take(&mut self, log: &ServerLog, delivered: u64) -> Option<Zxid> {
        let new = self.history.take(log, delivered).ok().filter(|new| 0 < *new)?;
        let last = Rc::make_mut(&mut self.last);
        for (_, Entry { zxid, txn }) in self.history.last(new) {
            // A leader's own transaction has no request number. A failed one has no effect and may
            // be late: a request to a server that the session has left can arrive after later ones.
            let failed = matches!(txn.body, TxnBody::Failed(_) | TxnBody::FailedMulti(_));
            if failed || txn.cxid == Cxid(0) {
                continue;
            }
            if last.get(&txn.session).is_some_and(|before| txn.cxid <= *before) {
                return Some(zxid);
            }
            last.insert(txn.session, txn.cxid);
        }
        None
    }
}

impl Monitor<Cluster> for ClientOrder {
    fn property(&self) -> Property {
        Property {
            name: "FIFO client order",
            words: "A client's requests take effect in FIFO order",
            source: "Hunt et al. §2.3, FIFO client order",
        }
    }

    fn observe(&mut self, world: &World<Cluster>, events: &[Event<Node>]) -> Option<String> {
        let (node, server) = touched_server(world, events)?;
        let zab = server.zab();
        let late = self.take(zab.log(), zab.delivered())?;
        Some(format!(
            "{} delivered {late} after a later request of the same client",
            world.name(node)
        ))
    }

    fn remember(&self, into: &mut dyn Hasher) {
        // `last` follows from the history.
        self.history.hash(&mut { into });
    }

    fn copy(&self) -> Box<dyn Monitor<Cluster>> {
        Box::new(self.clone())
    }
}

#[cfg(test)]
mod tests {
    use super::super::tests::log;
    use super::*;
    use zookeeper::Txn;

    #[test]
    fn a_request_that_takes_effect_after_a_later_one_of_its_client_is_seen() {
        let of = |requests: &[(u64, u32)]| {
            let mut log = ServerLog::default();
            for (nth, (session, cxid)) in (1..).zip(requests) {
                let (session, cxid) = (SessionId(*session), Cxid(*cxid));
                let txn = Rc::new(Txn { session, cxid, time_ms: 0, body: TxnBody::Close });
                log.push(Entry { zxid: Zxid(nth), txn });
            }
            log
        };
        for (requests, late) in [
            (&[(1, 0), (1, 1), (2, 1), (1, 2), (2, 7), (1, 0)][..], None),
            (&[(1, 1), (1, 3), (1, 2)], Some(3)),
            (&[(1, 1), (2, 2), (1, 1)], Some(3)),
        ] {
            let mut order = ClientOrder::default();
            assert_eq!(order.take(&of(requests), 9), late.map(Zxid), "{requests:?}");
        }
        let mut order = ClientOrder::default();
        assert_eq!(order.take(&of(&[(1, 5)]), 1), None);
        assert!(order.take(&of(&[(1, 5), (1, 4)]), 2).is_some(), "also over two steps");
    }

    #[test]
    fn a_gap_or_a_step_back_is_seen() {
        for (zxids, violation) in [
            (&[(1, 1), (1, 2), (3, 1)][..], false),
            (&[(1, 1), (1, 3)], true),
            (&[(2, 1), (1, 2)], true),
            (&[(1, 1), (1, 1)], true),
            (&[(1, 1), (2, 5)], false),
        ] {
            let mut order = PrimaryOrder::default();
            assert_eq!(order.take(&log(zxids), 9).is_some(), violation, "{zxids:?}");
        }
        let mut order = PrimaryOrder::default();
        assert_eq!(order.take(&log(&[(1, 1)]), 1), None);
        assert!(order.take(&log(&[(1, 1), (1, 3)]), 2).is_some(), "also over two steps");
    }
}
