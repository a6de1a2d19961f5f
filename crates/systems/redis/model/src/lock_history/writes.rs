//! The order in which the storage accepts the writes of successive holders.

use fenced_storage::Write;
use sim::{World, sentence};
use system_api::Cluster;

use super::Finding;
use super::cause::Cause;
use super::lease::Lease;
use crate::invariants::NO_STALE_WRITE;
use crate::nodes::Nodes;

#[derive(Clone, Copy, Hash)]
struct Accepted {
    write: Write,
    /// The write of the latest holder up to here, with the rank of its lease.
    newest: (u64, Write),
}

#[derive(Clone, Default, Hash)]
pub(crate) struct Writes {
    /// The last durable write and those after it, which a power loss can still undo.
    accepted: Vec<Accepted>,
    /// The latest write, if it was rejected.
    pub(crate) rejected: Option<Write>,
}

impl Writes {
    /// Whether the storage holds a stale write now.
    pub(crate) fn is_stale(&self) -> bool {
        self.accepted.last().is_some_and(|last| last.write != last.newest.1)
    }

    fn durable(&self, world: &World<Cluster>) -> Option<usize> {
        let durable = world.disk(world.redis().storage_id()).storage.last()?;
        self.accepted.iter().rposition(|accepted| accepted.write == durable)
    }

    /// Discards the writes that a restart of the storage has lost.
    pub(super) fn recover(&mut self, world: &World<Cluster>) {
        self.accepted.truncate(self.durable(world).map_or(0, |at| at + 1));
    }

    pub(super) fn accept(
        &mut self,
        world: &World<Cluster>,
        write: Write,
        lease: &Lease,
    ) -> Option<Finding> {
        self.rejected = None;
        self.accepted.drain(..self.durable(world).unwrap_or(0));
        let newer =
            self.accepted.last().map(|last| last.newest).filter(|(rank, _)| lease.rank < *rank);
        self.accepted.push(Accepted { write, newest: newer.unwrap_or((lease.rank, write)) });

        let (_, newer) = newer?;
        let cause = match write.fence.zip(newer.fence) {
            Some((first, later)) => (later <= first)
                .then_some(Cause::TokenRegressed((write.client, first), (newer.client, later))),
            None => lease.late_write,
        };
        let (stale, later) = (write.client, newer.client);
        let text = sentence!(
            world,
            "{} overwrote the data of {}, which acquired the lock later",
            stale,
            later
        );
        Some(Finding { invariant: NO_STALE_WRITE, text, cause })
    }
}
