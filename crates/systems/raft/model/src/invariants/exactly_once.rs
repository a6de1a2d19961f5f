//! Exactly once (thesis 6.3): if clients have sessions, a write takes effect at most at one index
//! of the log, however often it was sent or appended.

use std::hash::{Hash, Hasher};

use kv_server::{Command, Note, Serial, ServerNote};
use protocol::NodeId;
use raft::Index;
use raft_view::{HasRaft, OUTPUT};
use rpds::RedBlackTreeMap;
use sim::{Event, World};
use system_api::{Cluster, Node, notes, outputs};
use verify::{ChangeSet, Monitor, Property};

use crate::system::RaftKv;

/// The index at which each request took effect.
#[derive(Clone, Debug, Default)]
pub(super) struct ExactlyOnce {
    done: RedBlackTreeMap<(NodeId, Serial), Index>,
}

impl ExactlyOnce {
    /// Records an applied entry. Returns another index that applied its request: a violation.
    fn done(&mut self, index: Index, command: &Command) -> Option<Index> {
        if command.session.is_none() || command.operation.only_reads() {
            return None;
        }
        let request = (command.client, command.serial);
        if let Some(first) = self.done.get(&request) {
            return Some(*first).filter(|first| *first != index);
        }
        self.done.insert_mut(request, index);
        None
    }
}

/// True if the server applied the entry at this index, and did not only repeat an answer.
fn is_done(events: &[Event<Node>], at: Index) -> bool {
    notes(events).any(
        |(_, note)| matches!(note, Note::Server(ServerNote::Applied { index, .. }) if *index == at),
    )
}

impl Monitor<Cluster> for ExactlyOnce {
    fn property(&self) -> Property {
        Property {
            name: "Exactly once",
            words: "A client request takes effect at most once, however often it is retried",
            source: "Raft thesis §6.3",
        }
    }

    fn observe(&mut self, world: &World<Cluster>, events: &[Event<Node>]) -> Option<String> {
        outputs(events).find_map(|(node, output)| {
            let (index, entry) = RaftKv::applied(output)?;
            let command = entry.op.as_ref().filter(|_| is_done(events, index))?;
            let first = self.done(index, command)?;
            let [name, client] = [node, command.client].map(|node| world.name(node));
            Some(format!(
                "{name} applied “{}” from {client} at index {}, although it was already applied at index {}",
                command.operation, index.0, first.0
            ))
        })
    }

    fn looks_at(&self) -> ChangeSet {
        OUTPUT
    }

    fn remember(&self, into: &mut dyn Hasher) {
        self.done.hash(&mut { into });
    }

    fn copy(&self) -> Box<dyn Monitor<Cluster>> {
        Box::new(self.clone())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use kv_server::{Operation, SessionId};

    #[test]
    fn a_request_that_is_done_at_two_places_is_seen() {
        let key = "x".parse().unwrap();
        let (append, get) = (Operation::Append { key, value: key }, Operation::Get { key });
        let mut seen = ExactlyOnce::default();
        for (index, serial, operation, session, first) in [
            (1, 1, append, Some(1), None),
            (1, 1, append, Some(1), None),
            (2, 2, append, Some(1), None),
            (3, 1, append, Some(1), Some(1)),
            (4, 3, get, Some(1), None),
            (5, 3, get, Some(1), None),
            (6, 4, append, None, None),
            (7, 4, append, None, None),
        ] {
            let session = session.map(SessionId);
            let command = Command { client: NodeId(5), serial: Serial(serial), operation, session };
            assert_eq!(seen.done(Index(index), &command), first.map(Index), "at {index}");
        }
    }
}
