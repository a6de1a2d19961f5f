//! A cache whose entries are valid in every state that agrees on the hosts that they read.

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

/// A decision tree for each key. Its inner nodes branch on the identities of hosts.
pub(super) struct DependencyCache<T>(Table<Entry<T>>);

enum Entry<T> {
    Cached(T),
    /// The result depends on these hosts: a bit for each, since a [`NodeSet`] would double the
    /// size of the table.
    Reads(u64),
}

pub(super) const HOSTS_MAX: u8 = 64;

impl<T> Default for DependencyCache<T> {
    fn default() -> Self {
        Self(Table::default())
    }
}

impl<T> DependencyCache<T> {
    pub(super) fn len(&self) -> usize {
        self.0.len()
    }

    /// The result for this key among hosts with these identities.
    pub(super) fn get(&self, mut key: u64, identity: impl Fn(usize) -> u64) -> Option<&T> {
        loop {
            match self.0.get(&key)? {
                Entry::Cached(result) => return Some(result),
                Entry::Reads(hosts) => key = child_key(key, *hosts, &identity),
            }
        }
    }

    /// Caches a result that was computed by reading these hosts.
    pub(super) fn insert(
        &mut self,
        mut key: u64,
        identity: impl Fn(usize) -> u64,
        read: NodeSet,
        result: T,
    ) {
        let mut unbranched = read.iter().fold(0, |bits, node| bits | 1 << node.0);
        while let Some(Entry::Reads(hosts)) = self.0.get(&key) {
            unbranched &= !hosts;
            key = child_key(key, *hosts, &identity);
        }
        if unbranched != 0 {
            self.0.insert(key, Entry::Reads(unbranched));
            key = child_key(key, unbranched, &identity);
        }
        self.0.insert(key, Entry::Cached(result));
    }
}

/// The key of the branch for the identities of these hosts.
fn child_key(key: u64, hosts: u64, identity: impl Fn(usize) -> u64) -> u64 {
    let indices = (0..=hosts.ilog2() as usize).filter(|index| hosts >> index & 1 == 1);
    mix(std::iter::once(key).chain(indices.map(identity)))
}

#[cfg(test)]
mod tests {
    use protocol::NodeId;

    use super::*;

    /// The first host selects which other one is read, if any.
    fn indirect_read(hosts: [u8; 4]) -> (u8, NodeSet) {
        (hosts[usize::from(hosts[0])], [0, hosts[0]].map(NodeId).into_iter().collect())
    }

    #[test]
    fn cache_hits_on_equal_dependencies() {
        let (mut cache, mut computed) = (DependencyCache::default(), 0);
        for digits in 0..=u8::MAX {
            let hosts = [0, 2, 4, 6].map(|shift| digits >> shift & 3);
            let identity = |index: usize| mix([hosts[index].into()]);
            let (result, read) = indirect_read(hosts);
            if cache.get(7, identity).is_none() {
                cache.insert(7, identity, read, result);
                computed += 1;
            }
            assert_eq!(cache.get(7, identity), Some(&result), "{hosts:?}");
            assert_eq!(cache.get(8, identity), None);
        }
        assert_eq!(computed, 1 + 3 * 4);
    }
}
