//! No lost writes: a write that was acknowledged to a client is in the log of every leader of a
//! later term than the one in which it was acknowledged.
//!
//! This follows from Leader Completeness only if servers reply after they have applied the write
//! (Raft figure 2). Entries before an acknowledged one need no check of their own: logs that have
//! the same entry at an index agree up to it.

use std::rc::Rc;

use kv_server::{Request, Serial};
use protocol::{NodeId, SortedMap};
use raft::Term;
use raft_view::touched_server;
use sim::{Reference, Sentence, World, sentence};
use system_api::{Cluster, Events};

use crate::acked_writes;
use crate::system::RaftKv;

type ServerLog = raft_view::ServerLog<RaftKv>;

/// The writes that were acknowledged to clients, and the last leader.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct AcknowledgedWrites {
    /// The last reply to each client that is still in flight.
    sent: Rc<SortedMap<NodeId, Acknowledged>>,
    /// The delivered reply with the longest log.
    acked: Option<Acknowledged>,
    /// The leader of the latest term, with its log at its election.
    leader: Option<(Term, NodeId, ServerLog)>,
}

/// A write that a server acknowledged.
#[derive(Clone, Debug, Hash)]
struct Acknowledged {
    request: Request,
    /// The term of the server that replied.
    term: Term,
    /// The log of that server, up to this write.
    log: ServerLog,
}

impl AcknowledgedWrites {
    pub(super) fn check(&mut self, world: &World<Cluster>, events: &Events) -> Option<Sentence> {
        let lost_write = if let Some((node, raft)) = touched_server::<RaftKv>(world, events) {
            if let Some((request, len)) = acked_writes::acknowledged_write(events, raft.log().len())
            {
                let mut log = raft.log().uncompacted();
                log.truncate(len);
                self.on_reply_sent(Acknowledged { request, term: raft.term(), log });
            }
            raft.is_leader()
                .then(|| self.on_leader(raft.term(), node, raft.log().uncompacted()))
                .flatten()
        } else {
            acked_writes::received_reply(events)
                .and_then(|(client, serial)| self.on_reply_received(client, serial))
        };
        let request = Rc::clone(&lost_write?.request);
        let (term, leader, _) = self.leader.as_ref()?;
        let (term, operation) = (Reference::epoch(term.0), request.operation);
        let lost = sentence!(world, "“{operation}”, which was acknowledged to {}", request.client);
        Some(sentence!(world, "{} was elected in term {} without {}", leader, term, lost))
    }

    fn on_reply_sent(&mut self, write: Acknowledged) {
        Rc::make_mut(&mut self.sent).insert(write.request.client, write);
    }

    /// Returns the acknowledged write if the last leader does not have it.
    fn on_reply_received(&mut self, client: NodeId, serial: Serial) -> Option<&Acknowledged> {
        self.sent.get(client).filter(|write| write.request.serial == serial)?;
        let write = Rc::make_mut(&mut self.sent).remove(client)?;
        if self.acked.as_ref().is_none_or(|acked| acked.log.len() < write.log.len()) {
            self.acked = Some(write);
        }
        self.lost_write()
    }

    /// Returns an acknowledged write that this leader did not have at its election.
    fn on_leader(&mut self, term: Term, node: NodeId, log: ServerLog) -> Option<&Acknowledged> {
        if self.leader.as_ref().is_some_and(|(last, ..)| term <= *last) {
            return None;
        }
        self.leader = Some((term, node, log));
        self.lost_write()
    }

    fn lost_write(&self) -> Option<&Acknowledged> {
        let (term, _, log) = self.leader.as_ref()?;
        let acked = self.acked.as_ref().filter(|acked| acked.term < *term)?;
        (log.common_prefix_len(&acked.log) < acked.log.len()).then_some(acked)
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

    /// The last entry of a log of these terms, acknowledged in `term`.
    fn write(terms: &[u64], term: u64) -> Acknowledged {
        let log = log(terms);
        let request = log.get(log.len()).and_then(|entry| entry.op).unwrap();
        Acknowledged { request, term: Term(term), log }
    }

    #[test]
    fn detects_lost_write() {
        for (terms, term, is_lost) in [
            (&[1, 1, 1][..], 2, false),
            (&[1, 1], 2, false),
            (&[1], 2, true),
            (&[1, 2], 3, true),
            // The leader's term is not later than that of the reply.
            (&[1], 1, false),
        ] {
            let (client, serial) = (NodeId(9), Serial(2));
            let mut state = AcknowledgedWrites::default();
            state.on_reply_sent(write(&[1, 1], 1));
            assert!(state.on_reply_received(client, serial).is_none());
            let lost = state.on_leader(Term(term), NodeId(2), log(terms));
            assert_eq!(lost.is_some(), is_lost, "{terms:?}");

            let mut state = AcknowledgedWrites::default();
            state.on_reply_sent(write(&[1, 1], 1));
            let before = state.on_leader(Term(term), NodeId(2), log(terms)).is_some();
            assert!(!before, "no client has received the reply yet");
            let lost = state.on_reply_received(client, serial);
            assert_eq!(lost.is_some(), is_lost, "{terms:?}, late reply");
        }
    }
}
