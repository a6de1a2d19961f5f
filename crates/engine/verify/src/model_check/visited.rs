//! The set of visited states. It holds only a 64-bit key for each, so two states with the same key
//! are merged. Among ten million states that happens in one of 370,000 model checks.

/// A set of keys that only grows: a hash table with open addressing.
///
/// Invariant: 0 marks a free slot, and the load factor is at most 0.8.
#[derive(Clone, Debug)]
pub(super) struct VisitedSet {
    slots: Vec<u64>,
    len: usize,
}

impl VisitedSet {
    pub(super) fn new() -> Self {
        Self { slots: vec![0; 1 << 10], len: 0 }
    }

    pub(super) fn insert(&mut self, key: u64) -> bool {
        // 0 marks a free slot, so the key 0 is stored as 1.
        let key = key.max(1);
        if self.slots.len() * 4 <= self.len * 5 {
            self.grow();
        }
        let slot = self.find_slot(key);
        let is_new = self.slots[slot] == 0;
        self.slots[slot] = key;
        self.len += usize::from(is_new);
        is_new
    }

    /// The slot of the key, or the free slot for it.
    fn find_slot(&self, key: u64) -> usize {
        let mask = self.slots.len() - 1;
        #[expect(clippy::cast_possible_truncation, reason = "the mask takes the low bits anyway")]
        let mut slot = (key ^ key >> 32) as usize & mask;
        while self.slots[slot] != 0 && self.slots[slot] != key {
            slot = (slot + 1) & mask;
        }
        slot
    }

    fn grow(&mut self) {
        let larger = vec![0; self.slots.len() * 2];
        for key in std::mem::replace(&mut self.slots, larger) {
            if key != 0 {
                let slot = self.find_slot(key);
                self.slots[slot] = key;
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Rng;

    #[test]
    fn behaves_like_btree_set() {
        let (mut visited, mut tree) = (VisitedSet::new(), std::collections::BTreeSet::new());
        let mut rng = Rng::new(5);
        for _ in 0..50_000 {
            // Many keys share their low bits, so that they collide in the table.
            let key = rng.below(20_000) << 40 | rng.below(3);
            assert_eq!(visited.insert(key), tree.insert(key.max(1)), "{key:x}");
        }
        assert_eq!(visited.len, tree.len());
    }
}
