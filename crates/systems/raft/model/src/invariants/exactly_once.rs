//! Exactly once (Raft thesis §6.3): if clients have sessions, a write takes effect at most at one
//! index of the log, however often it was sent or appended.

use kv_server::{Command, Note, Serial, ServerNote};
use protocol::{NodeId, SortedSet};
use raft::Index;
use raft_view::HasRaft;
use rpds::RedBlackTreeMap;
use sim::{Reference, Sentence, World, sentence};
use system_api::{Cluster, Events, notes, outputs};

use crate::system::RaftKv;

/// The index at which each request took effect.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct ExactlyOnce {
    applied: RedBlackTreeMap<(NodeId, Serial), Index>,
}

impl ExactlyOnce {
    pub(super) fn check(&mut self, world: &World<Cluster>, events: &Events) -> Option<Sentence> {
        // Collected once, because a restarted server applies its whole log in one step.
        let executed = executed(events);
        outputs(events).find_map(|(node, output)| {
            let (index, entry) = RaftKv::applied(output)?;
            let command = entry.op.as_ref().filter(|_| executed.contains(index))?;
            let first = self.applied(index, command)?;
            let (operation, client) = (command.operation, command.client);
            let [index, first] = [index.0, first.0].map(Reference::entry);
            let again = sentence!(world, "“{operation}” from {} at index {}", client, index);
            let earlier = sentence!(world, "it was already applied at index {}", first);
            Some(sentence!(world, "{} applied {}, although {}", node, again, earlier))
        })
    }

    /// Records an applied entry. Returns another index that applied its request: a violation.
    fn applied(&mut self, index: Index, command: &Command) -> Option<Index> {
        if command.session.is_none() || command.operation.is_read_only() {
            return None;
        }
        let request = (command.client, command.serial);
        if let Some(first) = self.applied.get(&request) {
            return Some(*first).filter(|first| *first != index);
        }
        self.applied.insert_mut(request, index);
        None
    }
}

/// The entries that the server applied in a step, instead of skipping them as duplicates.
fn executed(events: &Events) -> SortedSet<Index> {
    let mut indices = SortedSet::default();
    for (_, note) in notes(events) {
        if let Note::Server(ServerNote::Applied { index, .. }) = note {
            indices.insert(*index, ());
        }
    }
    indices
}

#[cfg(test)]
mod tests {
    use kv_server::{Operation, SessionId};

    use super::*;

    #[test]
    fn detects_duplicate_apply() {
        let key = "x".parse().unwrap();
        let (append, get) = (Operation::Append { key, value: key }, Operation::Get { key });
        let mut state = ExactlyOnce::default();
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
            assert_eq!(state.applied(Index(index), &command), first.map(Index), "at {index}");
        }
    }
}
