//! A map and a set on sorted vectors. They hold few entries, and the model checker clones them with
//! every world, which is cheapest for a vector.

use std::ops::Index;

/// A map ordered by key.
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
        // Most keys are inserted in ascending order.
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

    /// A mutable reference to the value of a key.
    pub fn get_mut(&mut self, key: K) -> Option<&mut V> {
        self.find(key).ok().map(|index| &mut self.list[index].1)
    }

    /// Whether the map contains the key.
    pub fn contains(&self, key: K) -> bool {
        self.find(key).is_ok()
    }

    /// Sets the value of a key, and returns the previous value.
    pub fn insert(&mut self, key: K, value: V) -> Option<V> {
        match self.find(key) {
            Ok(index) => Some(std::mem::replace(&mut self.list[index].1, value)),
            Err(index) => {
                self.list.insert(index, (key, value));
                None
            }
        }
    }

    /// A mutable reference to the value of a key, which is inserted with the default value if
    /// absent.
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

    /// The entries whose keys are greater than `key`.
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

    /// Mutable references to the values.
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

    /// Whether it is empty.
    pub const fn is_empty(&self) -> bool {
        self.list.is_empty()
    }
}

impl<K: Ord + Copy, V> Index<K> for SortedMap<K, V> {
    type Output = V;

    fn index(&self, key: K) -> &V {
        self.get(key).expect("the map contains the key")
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

/// An ordered set.
pub type SortedSet<K> = SortedMap<K, ()>;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn behaves_like_btree_map() {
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
