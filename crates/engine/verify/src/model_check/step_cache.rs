//! A cache whose entries are valid in every state that agrees on the machines that they read.

use std::hash::{BuildHasherDefault, Hasher};

use protocol::NodeSet;

use super::compact_state::mix;

#[expect(clippy::disallowed_types, reason = "the map is never iterated")]
pub(super) type Table<T> = std::collections::HashMap<u64, T, BuildHasherDefault<IdentityHasher>>;

/// A fingerprint is a hash already.
#[derive(Default)]
pub(super) struct IdentityHasher(u64);

impl Hasher for IdentityHasher {
    fn finish(&self) -> u64 {
        self.0
    }

    fn write(&mut self, _: &[u8]) {
        unreachable!("the keys are numbers of 64 bits");
    }

    fn write_u64(&mut self, key: u64) {
        self.0 = key;
    }
}

/// A decision tree for each key. Its inner nodes branch on the identities of machines.
pub(super) struct DependencyCache<T>(Table<Entry<T>>);

enum Entry<T> {
    Cached(T),
    /// The result depends on these machines: a bit for each, since a [`NodeSet`] would double the
    /// size of the table.
    Reads(u64),
}

pub(super) const MACHINES_MAX: u8 = 64;

impl<T> Default for DependencyCache<T> {
    fn default() -> Self {
        Self(Table::default())
    }
}

impl<T> DependencyCache<T> {
    pub(super) fn len(&self) -> usize {
        self.0.len()
    }

    /// The result for this key among machines with these identities.
    pub(super) fn get(&self, mut key: u64, identity: impl Fn(usize) -> u64) -> Option<&T> {
        loop {
            match self.0.get(&key)? {
                Entry::Cached(result) => return Some(result),
                Entry::Reads(machines) => key = child_key(key, *machines, &identity),
            }
        }
    }

    /// Caches a result that was computed by reading these machines.
    pub(super) fn insert(
        &mut self,
        mut key: u64,
        identity: impl Fn(usize) -> u64,
        read: NodeSet,
        result: T,
    ) {
        let mut unbranched = read.iter().fold(0, |bits, node| bits | 1 << node.0);
        while let Some(Entry::Reads(machines)) = self.0.get(&key) {
            unbranched &= !machines;
            key = child_key(key, *machines, &identity);
        }
        if unbranched != 0 {
            self.0.insert(key, Entry::Reads(unbranched));
            key = child_key(key, unbranched, &identity);
        }
        self.0.insert(key, Entry::Cached(result));
    }
}

/// The key of the branch for the identities of these machines.
fn child_key(key: u64, machines: u64, identity: impl Fn(usize) -> u64) -> u64 {
    let indices = (0..=machines.ilog2() as usize).filter(|at| machines >> at & 1 == 1);
    mix(std::iter::once(key).chain(indices.map(identity)))
}

#[cfg(test)]
mod tests {
    use protocol::NodeId;

    use super::*;

    /// The first machine selects which other one is read, if any.
    fn indirect_read(machines: [u8; 4]) -> (u8, NodeSet) {
        (machines[usize::from(machines[0])], [0, machines[0]].map(NodeId).into_iter().collect())
    }

    #[test]
    fn hits_when_dependencies_are_equal() {
        let (mut cache, mut computed) = (DependencyCache::default(), 0);
        for digits in 0..=u8::MAX {
            let machines = [0, 2, 4, 6].map(|shift| digits >> shift & 3);
            let identity = |at: usize| mix([machines[at].into()]);
            let (result, read) = indirect_read(machines);
            if cache.get(7, identity).is_none() {
                cache.insert(7, identity, read, result);
                computed += 1;
            }
            assert_eq!(cache.get(7, identity), Some(&result), "{machines:?}");
            assert_eq!(cache.get(8, identity), None);
        }
        assert_eq!(computed, 1 + 3 * 4);
    }
}
