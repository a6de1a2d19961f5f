//! The hosts of a world. Copies of a world share each host until one of them changes it, because a
//! model check makes many copies, and each step changes one host.

use std::cell::Cell;
use std::ops::{Index, IndexMut};
use std::rc::Rc;

use protocol::{NodeId, Process};

use crate::host::Host;

#[derive(Debug)]
pub(crate) struct Hosts<P: Process> {
    hosts: Vec<Shared<P>>,
}

/// Invariant: a cached fingerprint is that of `host`. Mutable access to the host clears it.
#[derive(Clone, Debug)]
struct Shared<P: Process> {
    host: Rc<Host<P>>,
    fingerprint: Cell<Option<u64>>,
}

/// Written by hand, so that `clone_from` reuses the memory of the old copy.
impl<P: Process> Clone for Hosts<P> {
    fn clone(&self) -> Self {
        Self { hosts: self.hosts.clone() }
    }

    fn clone_from(&mut self, from: &Self) {
        self.hosts.clone_from(&from.hosts);
    }
}

impl<P: Process> Hosts<P> {
    pub(crate) fn new(count: usize, mut disks: Vec<P::Disk>) -> Self {
        // All empty disks are clones of one, so that equal logs can share their entries.
        disks.resize(count, P::Disk::default());
        let shared = |disk| Shared { host: Rc::new(Host::new(disk)), fingerprint: Cell::new(None) };
        Self { hosts: disks.into_iter().map(shared).collect() }
    }

    pub(crate) const fn len(&self) -> usize {
        self.hosts.len()
    }

    pub(crate) fn get(&self, node: NodeId) -> Option<&Host<P>> {
        self.hosts.get(usize::from(node.0)).map(|shared| &*shared.host)
    }

    pub(crate) fn ids(&self) -> impl Iterator<Item = NodeId> + use<P> {
        (0..).map(NodeId).take(self.len())
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = &Host<P>> {
        self.hosts.iter().map(|shared| &*shared.host)
    }

    /// The fingerprint of each host, computed by `compute` unless it is cached.
    pub(crate) fn fingerprints(
        &self,
        compute: impl Fn(&Host<P>) -> u64,
    ) -> impl Iterator<Item = u64> {
        self.hosts.iter().map(move |shared| {
            let fingerprint = shared.fingerprint.get().unwrap_or_else(|| compute(&shared.host));
            shared.fingerprint.set(Some(fingerprint));
            fingerprint
        })
    }
}

impl<P: Process> Index<NodeId> for Hosts<P> {
    type Output = Host<P>;

    fn index(&self, node: NodeId) -> &Host<P> {
        &self.hosts[usize::from(node.0)].host
    }
}

impl<P: Process> IndexMut<NodeId> for Hosts<P> {
    fn index_mut(&mut self, node: NodeId) -> &mut Host<P> {
        let shared = &mut self.hosts[usize::from(node.0)];
        shared.fingerprint.set(None);
        Rc::make_mut(&mut shared.host)
    }
}
