//! A map and a set as sorted lists. A node or a fault has few entries, and a model check copies them
//! with each world: a list of them is copied at once.

use std::ops::Index;

/// A map in the order of its keys.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct SortedMap<K, V> {
    list: Vec<(K, V)>,
}

impl<K, V> Default for SortedMap<K, V> {
    fn default() -> Self {
        Self { list: Vec::new() }
    }
}

impl<K: Ord + Copy, V> SortedMap<K, V> {
    fn find(&self, key: K) -> Result<usize, usize> {
        // Most keys come in rising order.
        match self.list.last() {
            Some((last, _)) if key <= *last => {
                self.list.binary_search_by(|(existing, _)| existing.cmp(&key))
            }
            Some(_) | None => Err(self.list.len()),
        }
    }

    /// The value of a key.
    pub fn get(&self, key: K) -> Option<&V> {
        self.find(key).ok().map(|index| &self.list[index].1)
    }

    /// The value of a key, to be changed.
    pub fn get_mut(&mut self, key: K) -> Option<&mut V> {
        self.find(key).ok().map(|index| &mut self.list[index].1)
    }

    /// Does it have this key?
    pub fn contains(&self, key: K) -> bool {
        self.find(key).is_ok()
    }

    /// Sets the value of a key, and gives back the one it had.
    pub fn insert(&mut self, key: K, value: V) -> Option<V> {
        match self.find(key) {
            Ok(index) => Some(std::mem::replace(&mut self.list[index].1, value)),
            Err(index) => {
                self.list.insert(index, (key, value));
                None
            }
        }
    }

    /// The value of a key, to be changed. A key without a value gets the default one first.
    pub fn entry(&mut self, key: K) -> &mut V
    where
        V: Default,
    {
        let index = self.find(key).unwrap_or_else(|index| {
            self.list.insert(index, (key, V::default()));
            index
        });
        &mut self.list[index].1
    }

    /// Keys greater than this one, and their values.
    pub fn after(&self, key: K) -> impl Iterator<Item = (K, &V)> {
        let first = self.list.partition_point(|(existing, _)| *existing <= key);
        self.list[first..].iter().map(|(key, value)| (*key, value))
    }

    /// Removes all entries.
    pub fn clear(&mut self) {
        self.list.clear();
    }

    /// Removes a key and returns its value.
    pub fn remove(&mut self, key: K) -> Option<V> {
        self.find(key).ok().map(|index| self.list.remove(index).1)
    }

    /// Keys and values, in the order of the keys.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = (K, &V)> + ExactSizeIterator {
        self.list.iter().map(|(key, value)| (*key, value))
    }

    /// The keys, in their order.
    pub fn keys(&self) -> impl DoubleEndedIterator<Item = K> + ExactSizeIterator {
        self.list.iter().map(|(key, _)| *key)
    }

    /// The values, in the order of the keys.
    pub fn values(&self) -> impl DoubleEndedIterator<Item = &V> + ExactSizeIterator {
        self.list.iter().map(|(_, value)| value)
    }

    /// The values, to be changed.
    pub fn values_mut(&mut self) -> impl Iterator<Item = &mut V> {
        self.list.iter_mut().map(|(_, value)| value)
    }

    /// Keeps the entries for which `keep` returns true.
    pub fn retain(&mut self, mut keep: impl FnMut(K, &V) -> bool) {
        self.list.retain(|(key, value)| keep(*key, value));
    }

    /// The number of entries.
    pub const fn len(&self) -> usize {
        self.list.len()
    }

    /// Is it empty?
    pub const fn is_empty(&self) -> bool {
        self.list.is_empty()
    }
}

impl<K: Ord + Copy, V> Index<K> for SortedMap<K, V> {
    type Output = V;

    fn index(&self, key: K) -> &V {
        self.get(key).expect("whoever indexes a map knows that it has the key")
    }
}

impl<K: Ord + Copy, V> FromIterator<(K, V)> for SortedMap<K, V> {
    fn from_iter<T: IntoIterator<Item = (K, V)>>(entries: T) -> Self {
        let mut map = Self::default();
        for (key, value) in entries {
            map.insert(key, value);
        }
        map
    }
}

/// A set in the order of its members.
pub type SortedSet<K> = SortedMap<K, ()>;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn it_does_what_a_tree_does() {
        let mut map = SortedMap::default();
        let mut tree = std::collections::BTreeMap::new();
        let mut bits = 7_u64;
        for step in 0..4_000_u64 {
            bits = bits.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
            let key = bits >> 58;
            if (bits >> 20).is_multiple_of(4) {
                assert_eq!(map.remove(key), tree.remove(&key));
            } else {
                assert_eq!(map.insert(key, step), tree.insert(key, step));
            }
            assert_eq!(map.get(key), tree.get(&key));
            assert_eq!(map.contains(key + 1), tree.contains_key(&(key + 1)));
            assert_eq!(map.len(), tree.len());
        }
        assert!(map.iter().eq(tree.iter().map(|(key, value)| (*key, value))));
        map.retain(|key, _| key < 9);
        assert!(map.values().eq(tree.range(..9).map(|(_, value)| value)));
    }
}
