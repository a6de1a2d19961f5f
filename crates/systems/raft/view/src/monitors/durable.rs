//! Durable before committed: when an entry is committed for the first time, it is on the disks of a
//! majority (Raft 5.3, thesis 10.2.1; `CommittedIsDurableInv` of etcd's specification). Disks of
//! crashed servers count. A destroyed disk counts with its last content, because the server was
//! right to acknowledge it. The majority is that of the configuration before the step, by which the
//! copies were counted: with etcd's rule, the entry may be the change itself.

use std::hash::Hasher;
use std::marker::PhantomData;

use protocol::{NodeId, NodeSet, SortedMap};
use raft::{Configuration, Counting};
use sim::{Event, World};
use system_api::{Cluster, Node};
use verify::{ChangeSet, Monitor, Property};

use super::{COMMIT, LOG, ServerLog, touched_server};
use crate::has_raft::{HasRaft, last_disk};

/// Number of entries that have been committed so far.
#[derive(Clone, Debug, Default)]
pub(super) struct DurableOnMajority<T: HasRaft> {
    committed: u64,
    /// The configuration in force at each server after its last step.
    in_force: SortedMap<NodeId, Configuration>,
    system: PhantomData<T>,
}

/// Entries that were committed with too few copies on disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct TooFew {
    index: u64,
    copies: u64,
    servers: u64,
}

impl<T: HasRaft> DurableOnMajority<T> {
    /// Checks a server that commits `log` up to `commit`; `disks` holds the logs on all disks.
    fn committed(
        &mut self,
        commit: u64,
        log: &ServerLog<T>,
        configuration: &Configuration,
        disks: impl Iterator<Item = (NodeId, ServerLog<T>)>,
    ) -> Option<TooFew> {
        if commit <= self.committed {
            return None;
        }
        let fresh = self.committed + 1..=commit;
        self.committed = commit;
        let has = |disk: &ServerLog<T>| fresh.clone().all(|index| disk.agrees_at(log, index));
        let have: NodeSet = disks.filter(|(_, disk)| has(disk)).map(|(node, _)| node).collect();
        if configuration.has_quorum(Counting::Majorities, have) {
            return None;
        }
        let voters = configuration.all_voters();
        let copies = voters.intersection(have).count();
        Some(TooFew { index: commit, copies, servers: voters.count() })
    }
}

impl<T: HasRaft> Monitor<Cluster> for DurableOnMajority<T> {
    fn property(&self) -> Property {
        Property {
            name: "Durable before committed",
            words: "A committed entry is on the disks of a majority",
            source: "Raft §5.3; Raft thesis §10.2.1",
        }
    }

    fn observe(&mut self, world: &World<Cluster>, events: &[Event<Node>]) -> Option<String> {
        let (node, raft) = touched_server::<T>(world, events)?;
        let servers = T::servers(world.config()).iter();
        let disks = servers.map(|server| (server, last_disk::<T>(world, server).log.clone()));
        let now = raft.configuration();
        let is_new = self.in_force.get(node) != Some(now);
        let replaced = if is_new { self.in_force.insert(node, *now) } else { None };
        let before = replaced.as_ref().unwrap_or(now);
        if raft.commit().0 <= self.committed {
            return None;
        }
        let TooFew { index, copies, servers } =
            self.committed(raft.commit().0, raft.log(), before, disks)?;
        let name = world.name(node);
        Some(format!(
            "{name} committed entry {index}, which is on only {copies} of {servers} disks"
        ))
    }

    /// A configuration comes into force with an entry of the log, or when that is committed.
    fn looks_at(&self) -> ChangeSet {
        LOG.and(COMMIT)
    }

    fn remember(&self, into: &mut dyn Hasher) {
        into.write_u64(self.committed);
    }

    fn copy(&self) -> Box<dyn Monitor<Cluster>> {
        Box::new(self.clone())
    }
}

#[cfg(test)]
mod tests {
    use super::super::tests::{Plain, log};
    use super::*;

    fn numbered(disks: Vec<ServerLog<Plain>>) -> impl Iterator<Item = (NodeId, ServerLog<Plain>)> {
        (0..u8::MAX).map(NodeId).zip(disks)
    }

    #[test]
    fn an_entry_committed_before_a_majority_has_it_on_disk_is_seen() {
        type Case<'a> = (u64, &'a [&'a [u64]], Option<u64>);
        let cases: [Case<'_>; 7] = [
            (2, &[&[1, 2], &[1, 2], &[]], None),
            (2, &[&[1], &[1, 2], &[1, 2]], None),
            (2, &[&[1, 2], &[1], &[1]], Some(1)),
            (2, &[&[1, 2], &[1, 3], &[1, 3]], Some(1)),
            (2, &[&[1, 2], &[1, 2], &[1], &[1]], Some(2)),
            (2, &[&[1]], Some(0)),
            (2, &[&[1, 2]], None),
        ];
        for (commit, disks, copies) in cases {
            let terms = disks;
            let disks: Vec<ServerLog<Plain>> = terms.iter().map(|terms| log(terms)).collect();
            let mut seen = DurableOnMajority::<Plain>::default();
            let all = Configuration::of((0..u8::MAX).take(disks.len()).map(NodeId));
            let found = seen.committed(commit, &log(&[1, 2, 2]), &all, numbered(disks));
            assert_eq!(found.map(|found| found.copies), copies, "{terms:?}");
        }
    }

    #[test]
    fn only_entries_committed_for_the_first_time_are_judged() {
        let mut seen = DurableOnMajority::<Plain>::default();
        let (short, long) = (log(&[1]), log(&[1, 1, 2]));
        let all = Configuration::of([0, 1, 2].map(NodeId));
        let mut seen = |commit: u64, disks: [&ServerLog<Plain>; 3]| {
            seen.committed(commit, &long, &all, numbered(disks.map(Clone::clone).into()))
        };
        assert_eq!(seen(1, [&short, &long, &long]), None);
        assert_eq!(seen(1, [&log(&[]), &short, &long]), None);
        assert!(seen(2, [&short, &short, &long]).is_some());
    }
}
