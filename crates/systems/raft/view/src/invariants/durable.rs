//! Durable before committed: when an entry is committed for the first time, it is on the disks of a
//! majority (Raft §5.3, thesis §10.2.1; `CommittedIsDurableInv` of etcd's specification). Disks of
//! crashed servers count. A destroyed disk counts with its last content, because the server was
//! right to acknowledge it. The majority is that of the configuration before the step, by which the
//! copies were counted: with etcd's rule, the entry may be the change itself.

use std::marker::PhantomData;

use protocol::{NodeId, NodeSet, SortedMap};
use raft::{Configuration, QuorumRule};
use sim::{Reference, Sentence, World, sentence};
use system_api::{Cluster, Events, Unhashed};

use super::{ServerLog, touched_server};
use crate::has_raft::{HasRaft, last_disk};

/// Number of entries that have been committed so far.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct DurableOnMajority<T: HasRaft> {
    committed: u64,
    /// The effective configuration of each server after its last step.
    configurations: Unhashed<SortedMap<NodeId, Configuration>>,
    system: PhantomData<T>,
}

/// Entries that were committed with too few copies on disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct TooFewCopies {
    index: u64,
    copies: u64,
    servers: u64,
}

impl<T: HasRaft> DurableOnMajority<T> {
    pub(super) fn check(&mut self, world: &World<Cluster>, events: &Events) -> Option<Sentence> {
        let (node, raft) = touched_server::<T>(world, events)?;
        let servers = T::servers(world.config()).iter();
        let disks = servers.map(|server| (server, last_disk::<T>(world, server).log.clone()));
        let current = raft.configuration();
        let is_new = self.configurations.get(node) != Some(current);
        let replaced = if is_new { self.configurations.insert(node, *current) } else { None };
        let before = replaced.as_ref().unwrap_or(current);
        if raft.commit().0 <= self.committed {
            return None;
        }
        let TooFewCopies { index, copies, servers } =
            self.check_commit(raft.commit().0, raft.log(), before, disks)?;
        let entry = Reference::entry(index);
        let committed = sentence!(world, "{} committed entry {}", node, entry);
        Some(sentence!(world, "{}, which is on only {copies} of {servers} disks", committed))
    }

    /// Checks a server that commits `log` up to `commit`; `disks` holds the logs on all disks.
    fn check_commit(
        &mut self,
        commit: u64,
        log: &ServerLog<T>,
        configuration: &Configuration,
        disks: impl Iterator<Item = (NodeId, ServerLog<T>)>,
    ) -> Option<TooFewCopies> {
        if commit <= self.committed {
            return None;
        }
        let new_entries = self.committed + 1..=commit;
        self.committed = commit;
        let has =
            |disk: &ServerLog<T>| new_entries.clone().all(|index| disk.matches_at(log, index));
        let holders: NodeSet = disks.filter(|(_, disk)| has(disk)).map(|(node, _)| node).collect();
        if configuration.has_quorum(QuorumRule::Majorities, holders) {
            return None;
        }
        let voters = configuration.all_voters();
        let copies = voters.intersection(holders).count();
        Some(TooFewCopies { index: commit, copies, servers: voters.count() })
    }
}

#[cfg(test)]
mod tests {
    use super::super::tests::{BareRaft, log};
    use super::*;

    fn with_node_ids(
        disks: Vec<ServerLog<BareRaft>>,
    ) -> impl Iterator<Item = (NodeId, ServerLog<BareRaft>)> {
        (0..u8::MAX).map(NodeId).zip(disks)
    }

    #[test]
    fn detects_commit_without_durable_majority() {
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
        for (commit, terms, copies) in cases {
            let disks: Vec<ServerLog<BareRaft>> = terms.iter().map(|terms| log(terms)).collect();
            let mut state = DurableOnMajority::<BareRaft>::default();
            let all = Configuration::from_voters((0..u8::MAX).take(disks.len()).map(NodeId));
            let found = state.check_commit(commit, &log(&[1, 2, 2]), &all, with_node_ids(disks));
            assert_eq!(found.map(|found| found.copies), copies, "{terms:?}");
        }
    }

    #[test]
    fn checks_only_newly_committed_entries() {
        let mut state = DurableOnMajority::<BareRaft>::default();
        let (short, long) = (log(&[1]), log(&[1, 1, 2]));
        let all = Configuration::from_voters([0, 1, 2].map(NodeId));
        let mut check = |commit: u64, disks: [&ServerLog<BareRaft>; 3]| {
            state.check_commit(commit, &long, &all, with_node_ids(disks.map(Clone::clone).into()))
        };
        assert_eq!(check(1, [&short, &long, &long]), None);
        assert_eq!(check(1, [&log(&[]), &short, &long]), None);
        assert!(check(2, [&short, &short, &long]).is_some());
    }
}
