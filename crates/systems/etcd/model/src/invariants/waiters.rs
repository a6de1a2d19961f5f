//! The invariants about the clients that wait for a lock or for the leadership.

use etcd::{AppNote, CallId, ClientOutput, Form, Note, Output, WatchResponse};
use mvcc::{Bytes, EventKind, KeyRange, Revision};
use protocol::{NodeId, SortedMap};
use sim::{Event, World};
use system_api::{Cluster, Node, notes, outputs};

use super::check::{Check, Committed, Finding};
use super::holders::{contender, queue, replied_revision};
use crate::nodes::Nodes;

/// In a queue, each waiter waits for an older key, and no two that still have their keys are woken
/// by the same deletion.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct SingleWakeUp {
    committed: Committed,
    /// The deletion that last woke each client.
    woken: SortedMap<NodeId, (Bytes, Revision)>,
}

impl SingleWakeUp {
    fn wait(
        &self,
        world: &World<Cluster>,
        node: NodeId,
        key: &Bytes,
        seen: Revision,
    ) -> Option<String> {
        let waiter = contender(world, node)?;
        let queue = queue(world, &self.committed.store, waiter, seen)?;
        let awaited = queue.iter().find(|kv| kv.key == *key)?;
        (waiter.revision()? <= awaited.create_revision)
            .then(|| format!("{} waits for {key}, which is not ahead of it", world.name(node)))
    }

    fn wake(
        &mut self,
        world: &World<Cluster>,
        node: NodeId,
        by: &(Bytes, Revision),
    ) -> Option<String> {
        let waiter = contender(world, node)?;
        let queue = queue(world, &self.committed.store, waiter, by.1)?;
        queue.iter().find(|kv| Some(kv.create_revision) == waiter.revision())?;
        self.woken.insert(node, by.clone());
        let (other, _) = self.woken.iter().find(|(other, it)| *other != node && *it == by)?;
        let (first, second) = (world.name(other), world.name(node));
        Some(format!("The deletion of {} woke both {first} and {second}", by.0))
    }
}

impl Check for SingleWakeUp {
    fn observe(
        &mut self,
        world: &World<Cluster>,
        events: &[Event<Node>],
        found: &mut Vec<Finding>,
    ) {
        if world.etcd().app.form != Form::Queue {
            return;
        }
        for (_, output) in outputs(events) {
            if let Output::Applied(applied) = output {
                self.committed.follow(applied);
            }
        }
        for (node, note) in notes(events) {
            if let Note::App(AppNote::Waiting { key, .. }) = note {
                let seen = replied_revision(events);
                found.extend(
                    seen.and_then(|seen| self.wait(world, node, key, seen)).map(Finding::new),
                );
            } else if let Note::App(AppNote::Woken { key, revision }) = note {
                found.extend(self.wake(world, node, &(key.clone(), *revision)).map(Finding::new));
            }
        }
    }
}

/// Checks that a waiter's watch starts no later than the deletion that it waits for.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct NoLostWakeUp {
    committed: Committed,
    waits: SortedMap<NodeId, Wait>,
}

#[derive(Clone, Debug, Hash)]
struct Wait {
    id: CallId,
    keys: KeyRange,
    /// The revision at which the waiter saw the key.
    seen: Revision,
    start: Revision,
}

impl NoLostWakeUp {
    /// `revision` is that of the member which has confirmed the watch.
    fn missed(&self, wait: &Wait, revision: Revision) -> Option<String> {
        let start = if wait.start == 0 { revision + 1 } else { wait.start };
        let mut events = self.committed.store.events(&wait.keys, wait.seen + 1).ok()?;
        let deleted = events.find(|event| event.kind == EventKind::Delete)?.revision();
        let key = &wait.keys.key;
        (deleted < start).then(|| {
            format!("watches {key} from revision {start}, but it was deleted at {deleted}")
        })
    }
}

impl Check for NoLostWakeUp {
    fn observe(
        &mut self,
        world: &World<Cluster>,
        events: &[Event<Node>],
        found: &mut Vec<Finding>,
    ) {
        let is_wait =
            |(_, note): (NodeId, &Note)| matches!(note, Note::App(AppNote::Waiting { .. }));
        for (node, output) in outputs(events) {
            if let Output::Applied(applied) = output {
                self.committed.follow(applied);
            } else if let Output::Client(ClientOutput::Watching { id, watch }) = output {
                self.waits.retain(|client, wait| (client, wait.id) != (node, *id));
                if let Some(seen) = replied_revision(events).filter(|_| notes(events).any(is_wait))
                {
                    let (keys, start) = (watch.keys.clone(), watch.start);
                    self.waits.insert(node, Wait { id: *id, keys, seen, start });
                }
            } else if let Output::Client(ClientOutput::Watched { id, response }) = output
                && let WatchResponse::Created(revision) = response
                && let Some(wait) = self.waits.get(node).filter(|wait| wait.id == *id)
                && let Some(missed) = self.missed(wait, *revision)
            {
                found.push(Finding::new(format!("{} {missed}", world.name(node))));
            }
        }
    }
}
