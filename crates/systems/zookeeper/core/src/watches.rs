//! The watches that a server keeps for its clients (`WatchManager`, `DataTree`).

use std::collections::{BTreeMap, BTreeSet};

use protocol::{NodeId, NodeSet, SortedMap};

use crate::op::{AddWatchMode, EventKind, SetWatches, WatchEvent};
use crate::path::Path;
use crate::tree::{Tree, ZnodeEvent};

/// The clients that watch each znode. A client is notified of a change once, even if it set several
/// watches.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Watches {
    data: BTreeMap<Path, NodeSet>,
    child: BTreeMap<Path, NodeSet>,
    persistent: BTreeMap<Path, SortedMap<NodeId, AddWatchMode>>,
}

impl Watches {
    /// Adds a one-time data watch, which also fires when the znode is created.
    pub fn watch_data(&mut self, path: &Path, client: NodeId) {
        self.data.entry(path.clone()).or_default().insert(client);
    }

    /// Adds a one-time child watch.
    pub fn watch_children(&mut self, path: &Path, client: NodeId) {
        self.child.entry(path.clone()).or_default().insert(client);
    }

    /// Adds a persistent watch (since 3.6).
    pub fn watch_persistent(&mut self, path: &Path, mode: AddWatchMode, client: NodeId) {
        self.persistent.entry(path.clone()).or_default().insert(client, mode);
    }

    /// Removes a client's watches on a znode. Returns whether it had any.
    pub fn remove(&mut self, path: &Path, client: NodeId) -> bool {
        let mut removed = false;
        for watched in [&mut self.data, &mut self.child] {
            if let Some(clients) = watched.get_mut(path) {
                removed |= clients.contains(client);
                clients.remove(client);
            }
            watched.retain(|_, clients| !clients.is_empty());
        }
        if let Some(clients) = self.persistent.get_mut(path) {
            removed |= clients.remove(client).is_some();
        }
        self.persistent.retain(|_, clients| !clients.is_empty());
        removed
    }

    /// Removes all watches of a disconnected client.
    pub fn remove_client(&mut self, client: NodeId) {
        for watched in [&mut self.data, &mut self.child] {
            watched.values_mut().for_each(|clients| clients.remove(client));
            watched.retain(|_, clients| !clients.is_empty());
        }
        for clients in self.persistent.values_mut() {
            clients.remove(client);
        }
        self.persistent.retain(|_, clients| !clients.is_empty());
    }

    /// All watches: the znode, the client and the kind.
    pub fn all(&self) -> impl Iterator<Item = (&Path, NodeId, WatchKind)> {
        let kinds = [(&self.data, WatchKind::Data), (&self.child, WatchKind::Child)];
        let one_shot = kinds.into_iter().flat_map(|(watches, kind)| {
            watches.iter().flat_map(move |(path, set)| set.iter().map(move |it| (path, it, kind)))
        });
        let persistent = self.persistent.iter().flat_map(|(path, set)| {
            set.iter().map(move |(client, mode)| (path, client, WatchKind::Persistent(*mode)))
        });
        one_shot.chain(persistent)
    }

    /// The clients to notify of a change, with their events, in order. One-time watches are
    /// removed.
    pub fn trigger(&mut self, change: &ZnodeEvent) -> Vec<(NodeId, WatchEvent)> {
        let mut events = Vec::new();
        match change {
            ZnodeEvent::Changed(path) => {
                let clients = self.take_data_watchers(path);
                emit(clients, EventKind::Changed, path, &mut events);
            }
            ZnodeEvent::Created(path) => {
                let clients = self.take_data_watchers(path);
                emit(clients, EventKind::Created, path, &mut events);
                self.notify_parent(path, &mut events);
            }
            ZnodeEvent::Deleted(path) => {
                let clients = self.take_data_watchers(path);
                emit(clients, EventKind::Deleted, path, &mut events);
                // A client that watched both is notified of the deletion once.
                let children = self.child.remove(path).unwrap_or_default();
                emit(children.without(clients), EventKind::Deleted, path, &mut events);
                self.notify_parent(path, &mut events);
            }
        }
        events
    }

    fn take_data_watchers(&mut self, path: &Path) -> NodeSet {
        let mut watchers = self.data.remove(path).unwrap_or_default();
        for ancestor in path.ancestors() {
            let Some(clients) = self.persistent.get(&ancestor) else { continue };
            for (client, mode) in clients.iter() {
                if ancestor == *path || *mode == AddWatchMode::PersistentRecursive {
                    watchers.insert(client);
                }
            }
        }
        watchers
    }

    /// Reports a change of a list of children. Recursive watches fire for the child itself instead.
    fn notify_parent(&mut self, path: &Path, events: &mut Vec<(NodeId, WatchEvent)>) {
        let Some(parent) = path.parent() else { return };
        let one_shot = self.child.remove(&parent).unwrap_or_default();
        let persistent = self.persistent.get(&parent).map(|clients| {
            let non_recursive =
                clients.iter().filter(|(_, mode)| **mode == AddWatchMode::Persistent);
            non_recursive.map(|(client, _)| client).collect()
        });
        emit(one_shot.union(persistent.unwrap_or_default()), EventKind::Children, &parent, events);
    }

    /// Restores the watches of an earlier connection, and returns events for the changes since
    /// then. A client is never notified of a znode that was created and deleted meanwhile
    /// (`DataTree.setWatches`).
    pub fn restore(&mut self, tree: &Tree, client: NodeId, old: &SetWatches) -> Vec<WatchEvent> {
        let mut events = BTreeSet::new();
        let mut fire =
            |kind, path: &Path| _ = events.insert(WatchEvent { kind, path: path.clone() });
        for path in &old.data {
            match tree.get(path) {
                None => fire(EventKind::Deleted, path),
                Some(node) if old.last_zxid < node.mzxid => fire(EventKind::Changed, path),
                Some(_) => self.watch_data(path, client),
            }
        }
        for path in &old.exist {
            match tree.get(path) {
                Some(_) => fire(EventKind::Created, path),
                None => self.watch_data(path, client),
            }
        }
        for path in &old.child {
            match tree.get(path) {
                None => fire(EventKind::Deleted, path),
                Some(node) if old.last_zxid < node.pzxid => fire(EventKind::Children, path),
                Some(_) => self.watch_children(path, client),
            }
        }
        for (path, mode) in &old.persistent {
            self.watch_persistent(path, *mode, client);
        }
        events.into_iter().collect()
    }
}

/// Kind of a watch.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum WatchKind {
    /// A one-time watch on a znode itself.
    Data,
    /// A one-time watch on its list of children.
    Child,
    /// A persistent watch.
    Persistent(AddWatchMode),
}

fn emit(clients: NodeSet, kind: EventKind, path: &Path, events: &mut Vec<(NodeId, WatchEvent)>) {
    events.extend(clients.iter().map(|client| (client, WatchEvent { kind, path: path.clone() })));
}
