//! The invariants about the holders of a lock and the leaders of an election.

use std::hash::{Hash, Hasher};

use etcd::{App, ClientOutput, Contender, Milestone, Note, Origin, Output};
use fenced_storage::{Fencing, Outcome, Write};
use mvcc::{Bytes, Compare, KeyValue, LeaseId, Request, Revision, Store};
use protocol::{NodeId, NodeSet};
use rpds::RedBlackTreeMap;
use sim::{Event, World};
use system_api::{Cluster, Node, notes, outputs};

use super::check::{Check, Committed, Finding};
use crate::nodes::Nodes;

pub(super) fn contender(world: &World<Cluster>, node: NodeId) -> Option<&Contender> {
    world.app(node).and_then(App::contender)
}

/// The revision of the store's last reply to a client in this step.
pub(super) fn replied_revision(events: &[Event<Node>]) -> Option<Revision> {
    let revision = |(_, output): (NodeId, &Output)| {
        let Output::Client(ClientOutput::Completed { result, .. }) = output else { return None };
        let etcd::Response::Store(response) = &result.as_ref().ok()?.response else { return None };
        Some(response.revision())
    };
    outputs(events).filter_map(revision).last()
}

/// The keys of all rivals of a contender at a revision, oldest first. None if that is compacted.
pub(super) fn queue(
    world: &World<Cluster>,
    store: &Store,
    contender: &Contender,
    revision: Revision,
) -> Option<Vec<KeyValue>> {
    let keys = world.etcd().app.form.keys(&contender.contest().name);
    let mut queue = store.keys_at(&keys, revision).ok()?;
    queue.sort_by_key(|kv| kv.create_revision);
    Some(queue)
}

/// Checks that a new holder had the oldest key at the revision of the reply that it acted on.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Ownership(Committed);

impl Ownership {
    /// The client that has acquired in this step, and what is wrong with that.
    fn acquisition(
        &mut self,
        world: &World<Cluster>,
        events: &[Event<Node>],
    ) -> Option<(NodeId, Option<String>)> {
        let mut acquired = None;
        for (node, output) in outputs(events) {
            if let Output::Applied(applied) = output {
                self.0.follow(applied);
            } else if let Output::Contender(Milestone::Acquired { key, revision }) = output {
                acquired = Some((node, self.fault(world, events, node, (key, *revision))));
            }
        }
        acquired
    }

    fn fault(
        &self,
        world: &World<Cluster>,
        events: &[Event<Node>],
        node: NodeId,
        (key, created): (&Bytes, Revision),
    ) -> Option<String> {
        let (contender, seen) = (contender(world, node)?, replied_revision(events)?);
        let queue = queue(world, &self.0.store, contender, seen)?;
        let why = match queue.iter().position(|kv| kv.create_revision == created) {
            Some(0) => return None,
            Some(_) => format!("{} was ahead of it", queue[0].key),
            None => format!("its key {key} had been deleted"),
        };
        Some(format!("{} became the holder at revision {seen}, but {why}", world.name(node)))
    }
}

impl Check for Ownership {
    fn observe(
        &mut self,
        world: &World<Cluster>,
        events: &[Event<Node>],
        found: &mut Vec<Finding>,
    ) {
        found
            .extend(self.acquisition(world, events).and_then(|(_, fault)| fault).map(Finding::new));
    }
}

/// Two holders are expected if one of them acquired correctly and has lost its key since.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct MutualExclusion {
    ownership: Ownership,
    /// The clients whose last acquisition violated Lock Ownership.
    usurpers: NodeSet,
}

impl MutualExclusion {
    fn loss(&self, world: &World<Cluster>, node: NodeId) -> Option<String> {
        let (holder, store) = (contender(world, node)?, &self.ownership.0.store);
        let created = store.get(holder.key()?).map(|kv| kv.create_revision);
        if created == holder.revision() || self.usurpers.contains(node) {
            return None;
        }
        let has_lease = holder.lease().and_then(|lease| store.lease(lease)).is_some();
        let loss = if has_lease { "key was deleted" } else { "lease ended" };
        Some(format!("{}'s {loss} before it stopped acting as the holder.", world.name(node)))
    }
}

impl Check for MutualExclusion {
    const ASSUMPTION: Option<&'static str> =
        Some("A holder stops before its lease ends or its key is deleted");

    fn observe(
        &mut self,
        world: &World<Cluster>,
        events: &[Event<Node>],
        found: &mut Vec<Finding>,
    ) {
        let Some((new, fault)) = self.ownership.acquisition(world, events) else { return };
        self.usurpers.remove(new);
        if fault.is_some() {
            self.usurpers.insert(new);
        }
        let held = |node| contender(world, node).filter(|it| it.phase().holds());
        let Some(name) = held(new).map(|holder| &holder.contest().name) else { return };
        for old in world.etcd().client_ids().iter().filter(|old| *old != new) {
            if held(old).is_some_and(|holder| holder.contest().name == *name) {
                let (first, second) = (world.name(old), world.name(new));
                let text = format!("{first} and {second} both act as the holder of “{name}”");
                let cause = self.loss(world, old).or_else(|| self.loss(world, new));
                found.push(Finding::new(text).because(cause));
            }
        }
    }
}

/// Holders follow each other in the order of the create revisions of their keys.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct NoStaleWrite {
    /// The write that the storage node holds.
    last: Option<Write>,
}

impl Check for NoStaleWrite {
    const ASSUMPTION: Option<&'static str> =
        Some("Fencing is on, or each write arrives while its lock is held");

    fn observe(
        &mut self,
        world: &World<Cluster>,
        events: &[Event<Node>],
        found: &mut Vec<Finding>,
    ) {
        let Some(node) = world.etcd().storage_id() else { return };
        if events.contains(&Event::Started(node))
            && let Some(etcd::Node::Storage(_, storage)) = world.process(node).map(Node::get)
        {
            self.last = storage.last();
        }
        for (_, note) in notes(events) {
            if let Note::Storage(write, Outcome::Accepted) = *note
                && let Some(last) = self.last.replace(write)
                && write.acquisition < last.acquisition
            {
                let (stale, newer) = (world.name(write.client), world.name(last.client));
                let text = format!(
                    "{stale}, the holder from revision {}, overwrote {newer}, the holder from revision {}",
                    write.acquisition, last.acquisition
                );
                let cause = (world.etcd().storage == Some(Fencing::Off))
                    .then(|| format!("{stale}'s write came after its turn, and fencing is off."));
                found.push(Finding::new(text).because(cause));
            }
        }
    }
}

/// Checks that the key of a holder ends with its session.
#[derive(Clone, Debug, Default)]
pub(super) struct NoOrphanedLock {
    committed: Committed,
    /// The holders' keys, by the lease of their session.
    held: RedBlackTreeMap<LeaseId, Held>,
}

#[derive(Clone, Debug, Hash)]
struct Held {
    key: Bytes,
    created: Revision,
    /// The client that has overwritten the key outside the recipe.
    overwritten_by: Option<NodeId>,
}

impl Hash for NoOrphanedLock {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.committed.hash(hasher);
        self.held.iter().for_each(|held| held.hash(hasher));
    }
}

impl NoOrphanedLock {
    fn apply(&mut self, world: &World<Cluster>, applied: &etcd::Applied) -> Option<Finding> {
        let (events, op) = (self.committed.follow(applied)?, applied.entry.op.as_ref()?);
        for before in events.iter().filter_map(|event| event.prev_kv.as_ref()) {
            let guard = [Compare::created_at(before.key.clone(), before.create_revision)];
            let is_recipe = matches!(&op.request, Request::Txn(txn) if txn.compare == guard);
            if let (Origin::Client(caller), false) = (op.origin, is_recipe)
                && let Some(held) = before.lease.and_then(|lease| self.held.get_mut(&lease))
            {
                held.overwritten_by = Some(caller.client);
            }
        }
        let Request::LeaseRevoke(lease) = op.request else { return None };
        let Held { key, created, overwritten_by } = self.held.get(&lease)?.clone();
        self.held.remove_mut(&lease);
        applied.store.get(&key).filter(|kv| kv.create_revision == created)?;
        let cause = overwritten_by.map(|client| {
            format!("{} overwrote {key} without naming its lease.", world.name(client))
        });
        let text = format!("Lease {lease} has ended, but its holder's key {key} remains");
        Some(Finding::new(text).because(cause))
    }
}

impl Check for NoOrphanedLock {
    const ASSUMPTION: Option<&'static str> = Some("No console command overwrites a holder's key");

    fn observe(
        &mut self,
        world: &World<Cluster>,
        events: &[Event<Node>],
        found: &mut Vec<Finding>,
    ) {
        for (node, output) in outputs(events) {
            if let Output::Applied(applied) = output {
                found.extend(self.apply(world, applied));
            } else if let Output::Contender(Milestone::Acquired { key, revision }) = output
                && let Some(lease) = contender(world, node).and_then(Contender::lease)
                && self.committed.store.get(key).is_some_and(|kv| kv.lease == Some(lease))
            {
                let held = Held { key: key.clone(), created: *revision, overwritten_by: None };
                self.held.insert_mut(lease, held);
            }
        }
    }
}
