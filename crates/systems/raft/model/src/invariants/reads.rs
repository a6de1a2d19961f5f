//! Fresh reads (Raft thesis §6.4): every read, except a local one, sees all writes that completed
//! before it began.

use kv_server::{Note, Output, ReadMode, Serial, ServerNote};
use protocol::{NodeId, SortedMap};
use raft::Index;
use raft_view::HasRaft;
use sim::{Event, Reference, World, sentence};
use system_api::{Cluster, Events, ExcessDrift, Finding};

use crate::system::RaftKv;

/// The completed writes, and those that each pending read must see.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct FreshReads {
    /// The index at which the last request of each client took effect.
    applied: SortedMap<NodeId, (Serial, Index)>,
    /// The highest index of a completed operation.
    completed: Index,
    /// The index that the last read of each client must include.
    min_index: SortedMap<NodeId, (Serial, Index)>,
    excess_drift: ExcessDrift,
}

impl FreshReads {
    pub(super) fn check(&mut self, world: &World<Cluster>, events: &Events) -> Option<Finding> {
        if let Some(permille) = RaftKv::raft_config(world.config()).lease_drift_permille {
            self.excess_drift.observe(world, permille, "Raft thesis §6.4.1");
        }
        events.iter().find_map(|event| {
            if let Event::Output { node, output } = event {
                self.on_output(*node, output.get());
            }
            let Event::Note { node, note } = event else { return None };
            let Note::Server(ServerNote::Read { client, serial, key, mode, index }) = note.get()
            else {
                return None;
            };
            let required =
                self.check_read(*client, *serial, *index).filter(|_| *mode != ReadMode::Local)?;
            let [index, required] = [index.0, required.0].map(Reference::entry);
            let read = sentence!(world, "{} read {} for {}", node, Reference::key(key), client);
            let missed =
                sentence!(world, "the operation at index {} had already completed", required);
            let text = sentence!(world, "{} at applied index {}, although {}", read, index, missed);
            let lease = RaftKv::raft_config(world.config()).election.max;
            Some(Finding::new(text).because(self.excess_drift.during_lease(world.now(), lease)))
        })
    }

    fn on_output(&mut self, node: NodeId, output: &Output) {
        match output {
            Output::Applied { index, entry } => {
                if let Some(command) = &entry.op {
                    self.applied(command.client, command.serial, *index);
                }
            }
            Output::Invoked(request) => self.on_invoke(node, request.serial),
            Output::Answered { serial, .. } => self.on_reply(node, *serial),
            Output::Failed { .. } | Output::Unknown { .. } => {}
        }
    }

    fn applied(&mut self, client: NodeId, serial: Serial, index: Index) {
        let last = self.applied.get(client).map(|(last, _)| *last);
        if last.is_none_or(|last| last < serial) {
            self.applied.insert(client, (serial, index));
        }
    }

    fn on_invoke(&mut self, client: NodeId, serial: Serial) {
        self.min_index.insert(client, (serial, self.completed));
    }

    fn on_reply(&mut self, client: NodeId, serial: Serial) {
        if let Some((_, index)) = self.applied.get(client).filter(|(last, _)| *last == serial) {
            self.completed = self.completed.max(*index);
        }
    }

    /// Checks a read. Returns the index that it should have included, which is a violation.
    fn check_read(&self, client: NodeId, serial: Serial, index: Index) -> Option<Index> {
        let (_, required) = self.min_index.get(client).filter(|(last, _)| *last == serial)?;
        (index < *required).then_some(*required)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const WRITER: NodeId = NodeId(5);
    const READER: NodeId = NodeId(6);

    #[test]
    fn detects_stale_read() {
        for (completed, index, required) in [(true, 6, Some(7)), (true, 7, None), (false, 6, None)]
        {
            let mut state = FreshReads::default();
            state.on_invoke(WRITER, Serial(1));
            state.applied(WRITER, Serial(1), Index(7));
            if completed {
                state.on_reply(WRITER, Serial(1));
            }
            state.on_invoke(READER, Serial(4));
            let found = state.check_read(READER, Serial(4), Index(index));
            assert_eq!(found, required.map(Index), "{completed} {index}");
        }
    }

    #[test]
    fn read_may_miss_concurrent_write() {
        let mut state = FreshReads::default();
        state.on_invoke(WRITER, Serial(1));
        state.on_invoke(READER, Serial(4));
        state.applied(WRITER, Serial(1), Index(7));
        state.applied(WRITER, Serial(1), Index(9));
        state.on_reply(WRITER, Serial(1));
        assert_eq!(state.check_read(READER, Serial(4), Index(3)), None);
        state.on_invoke(READER, Serial(5));
        let stale = state.check_read(READER, Serial(4), Index(3));
        assert_eq!(stale, None, "that read is no longer pending");
        assert_eq!(state.check_read(READER, Serial(5), Index(3)), Some(Index(7)));
    }
}
