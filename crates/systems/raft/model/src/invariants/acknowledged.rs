//! No lost writes: a write that was acknowledged to a client is in the log of every leader of a
//! later term than the one in which it was answered.
//!
//! This follows from Leader Completeness only if servers answer after they have applied the write
//! (Raft figure 2). Entries before an acknowledged one need no check of their own: logs that have
//! the same entry at an index agree up to it.

use std::hash::{Hash, Hasher};
use std::rc::Rc;

use kv_server::{Request, Serial};
use protocol::{NodeId, SortedMap};
use raft::Term;
use raft_view::{LEADERSHIP, LOG, OUTPUT, touched_server};
use sim::{Event, World};
use system_api::{Cluster, Node};
use verify::{ChangeSet, Monitor, Property};

use crate::acked_writes;
use crate::system::RaftKv;

type ServerLog = raft_view::ServerLog<RaftKv>;

/// The writes that were acknowledged to clients, and the last leader.
#[derive(Clone, Debug, Default)]
pub(super) struct AcknowledgedWrites {
    /// The last answer to each client that it has not received yet.
    sent: Rc<SortedMap<NodeId, Acknowledged>>,
    /// The received answer with the longest log.
    acked: Option<Acknowledged>,
    /// The leader of the latest term, with its log at its election.
    leader: Option<(Term, NodeId, ServerLog)>,
}

/// A write that a server acknowledged.
#[derive(Clone, Debug, Hash)]
struct Acknowledged {
    request: Request,
    /// The term of the server that answered.
    term: Term,
    /// The log of that server, up to this write.
    log: ServerLog,
}

impl AcknowledgedWrites {
    fn answered(&mut self, write: Acknowledged) {
        Rc::make_mut(&mut self.sent).insert(write.request.client, write);
    }

    /// A client receives an answer. Returns the write if the last leader does not have it.
    fn heard(&mut self, client: NodeId, serial: Serial) -> Option<&Acknowledged> {
        self.sent.get(client).filter(|write| write.request.serial == serial)?;
        let write = Rc::make_mut(&mut self.sent).remove(client)?;
        if self.acked.as_ref().is_none_or(|acked| acked.log.len() < write.log.len()) {
            self.acked = Some(write);
        }
        self.lost()
    }

    /// A server leads. Returns an acknowledged write that it did not have at its election.
    fn leads(&mut self, term: Term, node: NodeId, log: ServerLog) -> Option<&Acknowledged> {
        if self.leader.as_ref().is_some_and(|(last, ..)| term <= *last) {
            return None;
        }
        self.leader = Some((term, node, log));
        self.lost()
    }

    fn lost(&self) -> Option<&Acknowledged> {
        let (term, _, log) = self.leader.as_ref()?;
        let acked = self.acked.as_ref().filter(|acked| acked.term < *term)?;
        (log.common(&acked.log) < acked.log.len()).then_some(acked)
    }
}

impl Monitor<Cluster> for AcknowledgedWrites {
    fn property(&self) -> Property {
        Property {
            name: "No lost writes",
            words: "Every later leader has every write that was acknowledged to a client",
            source: "Raft Figure 2, §5.4",
        }
    }

    fn observe(&mut self, world: &World<Cluster>, events: &[Event<Node>]) -> Option<String> {
        let lost = if let Some((node, raft)) = touched_server::<RaftKv>(world, events) {
            if let Some((request, len)) = acked_writes::answer(events, raft.log().len()) {
                let mut log = raft.log().history();
                log.truncate(len);
                self.answered(Acknowledged { request, term: raft.term(), log });
            }
            raft.leads().then(|| self.leads(raft.term(), node, raft.log().history())).flatten()
        } else {
            acked_writes::heard(events).and_then(|(client, serial)| self.heard(client, serial))
        };
        let request = Rc::clone(&lost?.request);
        let (term, leader, _) = self.leader.as_ref()?;
        let [leader, client] = [*leader, request.client].map(|node| world.name(node));
        Some(format!(
            "{leader} was elected in term {} without “{}”, which was acknowledged to {client}",
            term.0, request.operation
        ))
    }

    fn looks_at(&self) -> ChangeSet {
        LOG.and(LEADERSHIP).and(OUTPUT)
    }

    fn remember(&self, into: &mut dyn Hasher) {
        (&self.sent, &self.acked, &self.leader).hash(&mut { into });
    }

    fn copy(&self) -> Box<dyn Monitor<Cluster>> {
        Box::new(self.clone())
    }
}

#[cfg(test)]
mod tests {
    use kv_server::{Command, Operation};
    use raft::Entry;

    use super::*;

    /// A log of these terms, whose entries have their index as their serial number.
    fn log(terms: &[u64]) -> ServerLog {
        let (mut log, operation) =
            (ServerLog::default(), Operation::Get { key: "x".parse().unwrap() });
        for (serial, term) in (1..).zip(terms) {
            let command =
                Command { client: NodeId(9), serial: Serial(serial), operation, session: None };
            log.push(Entry { op: Some(command.into()), ..Entry::noop(Term(*term)) });
        }
        log
    }

    /// The last entry of a log of these terms, answered in `term`.
    fn write(terms: &[u64], term: u64) -> Acknowledged {
        let log = log(terms);
        let request = log.get(log.len()).and_then(|entry| entry.op).unwrap();
        Acknowledged { request, term: Term(term), log }
    }

    #[test]
    fn a_later_leader_without_a_write_that_a_client_heard_of_is_seen() {
        for (terms, term, lost) in [
            (&[1, 1, 1][..], 2, false),
            (&[1, 1], 2, false),
            (&[1], 2, true),
            (&[1, 2], 3, true),
            // It leads the term of the answer, or an earlier one.
            (&[1], 1, false),
        ] {
            let (client, serial) = (NodeId(9), Serial(2));
            let mut seen = AcknowledgedWrites::default();
            seen.answered(write(&[1, 1], 1));
            assert!(seen.heard(client, serial).is_none());
            assert_eq!(seen.leads(Term(term), NodeId(2), log(terms)).is_some(), lost, "{terms:?}");

            let mut seen = AcknowledgedWrites::default();
            seen.answered(write(&[1, 1], 1));
            let before = seen.leads(Term(term), NodeId(2), log(terms)).is_some();
            assert!(!before, "nobody was told anything yet");
            assert_eq!(seen.heard(client, serial).is_some(), lost, "{terms:?}, answered late");
        }
    }
}
