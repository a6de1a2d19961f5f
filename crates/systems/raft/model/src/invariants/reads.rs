//! Fresh reads (thesis 6.4): a read, except a local one, sees every write that any client knew to
//! be complete before the read began.

#![expect(clippy::wildcard_enum_match_arm, reason = "a few of many events are looked for")]

use std::hash::{Hash, Hasher};

use kv_server::{How, Note, Output, Serial, ServerNote};
use protocol::{NodeId, SortedMap};
use raft::Index;
use raft_view::HasRaft;
use sim::{Event, World};
use system_api::{BOUNDED_DRIFT, Cluster, ExcessDrift, Node};
use verify::{ChangeSet, Monitor, Property};

use crate::system::RaftKv;

/// The writes that clients know of, and those that their reads must see.
#[derive(Clone, Debug, Default)]
pub(super) struct FreshReads {
    /// The index at which the last request of each client took effect.
    applied: SortedMap<NodeId, (Serial, Index)>,
    /// The last index whose effect a client knows.
    known: Index,
    /// The index that the last read of each client must include.
    floors: SortedMap<NodeId, (Serial, Index)>,
    excess_drift: ExcessDrift,
}

impl FreshReads {
    fn output(&mut self, node: NodeId, output: &Output) {
        match output {
            Output::Applied { index, entry } => {
                if let Some(command) = &entry.op {
                    self.applied(command.client, command.serial, *index);
                }
            }
            Output::Invoked(request) => self.invoked(node, request.serial),
            Output::Answered { serial, .. } => self.answered(node, *serial),
            Output::Failed { .. } | Output::Unknown { .. } => {}
        }
    }

    fn applied(&mut self, client: NodeId, serial: Serial, index: Index) {
        let last = self.applied.get(client).map(|(last, _)| *last);
        if last.is_none_or(|last| last < serial) {
            self.applied.insert(client, (serial, index));
        }
    }

    fn invoked(&mut self, client: NodeId, serial: Serial) {
        self.floors.insert(client, (serial, self.known));
    }

    fn answered(&mut self, client: NodeId, serial: Serial) {
        if let Some((_, index)) = self.applied.get(client).filter(|(last, _)| *last == serial) {
            self.known = self.known.max(*index);
        }
    }

    /// Checks a read. Returns the index that it should have included, which is a violation.
    fn read(&self, client: NodeId, serial: Serial, index: Index) -> Option<Index> {
        let (_, floor) = self.floors.get(client).filter(|(last, _)| *last == serial)?;
        (index < *floor).then_some(*floor)
    }
}

impl Monitor<Cluster> for FreshReads {
    fn property(&self) -> Property {
        Property {
            name: "Fresh reads",
            words: "A read sees every write that completed before the read began",
            source: "Raft thesis §6.4",
        }
    }

    fn assumption(&self) -> Option<&'static str> {
        Some(BOUNDED_DRIFT)
    }

    fn broken_assumption(&self, world: &World<Cluster>) -> Option<String> {
        self.excess_drift
            .during_lease(world.now(), RaftKv::raft_config(world.config()).election.max)
    }

    fn observe(&mut self, world: &World<Cluster>, events: &[Event<Node>]) -> Option<String> {
        if let Some(permille) = RaftKv::raft_config(world.config()).lease_drift_permille {
            self.excess_drift.observe(world, permille, "Raft thesis §6.4.1");
        }
        events.iter().find_map(|event| match event {
            Event::Output { node, output } => {
                self.output(*node, output.get());
                None
            }
            Event::Note { node, note } => {
                let Note::Server(ServerNote::Read { client, serial, key, how, index }) = note.get() else {
                    return None;
                };
                let floor = self.read(*client, *serial, *index).filter(|_| *how != How::Local)?;
                let [name, client] = [*node, *client].map(|node| world.name(node));
                Some(format!(
                    "{name} read {key} for {client} at applied index {}, although the operation at index {} had already completed",
                    index.0, floor.0
                ))
            }
            _ => None,
        })
    }

    /// Every step, because a read without the log changes no state of the server.
    fn looks_at(&self) -> ChangeSet {
        ChangeSet::STEP
    }

    fn remember(&self, into: &mut dyn Hasher) {
        (&self.applied, self.known, &self.floors, &self.excess_drift).hash(&mut { into });
    }

    fn copy(&self) -> Box<dyn Monitor<Cluster>> {
        Box::new(self.clone())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const WRITER: NodeId = NodeId(5);
    const READER: NodeId = NodeId(6);

    #[test]
    fn a_read_without_a_write_that_was_known_before_is_seen() {
        for (known, index, floor) in [(true, 6, Some(7)), (true, 7, None), (false, 6, None)] {
            let mut seen = FreshReads::default();
            seen.invoked(WRITER, Serial(1));
            seen.applied(WRITER, Serial(1), Index(7));
            if known {
                seen.answered(WRITER, Serial(1));
            }
            seen.invoked(READER, Serial(4));
            let found = seen.read(READER, Serial(4), Index(index));
            assert_eq!(found, floor.map(Index), "{known} {index}");
        }
    }

    #[test]
    fn what_became_known_while_it_read_need_not_be_seen() {
        let mut seen = FreshReads::default();
        seen.invoked(WRITER, Serial(1));
        seen.invoked(READER, Serial(4));
        seen.applied(WRITER, Serial(1), Index(7));
        seen.applied(WRITER, Serial(1), Index(9));
        seen.answered(WRITER, Serial(1));
        assert_eq!(seen.read(READER, Serial(4), Index(3)), None);
        seen.invoked(READER, Serial(5));
        assert_eq!(seen.read(READER, Serial(4), Index(3)), None, "its answer is not waited for");
        assert_eq!(seen.read(READER, Serial(5), Index(3)), Some(Index(7)));
    }
}
