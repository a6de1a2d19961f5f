//! A map from slots to values, in slot order.

use std::ops::Bound;

use rpds::RedBlackTreeMap;

use crate::slot::Slot;

/// A map from slots. Clones share their entries, because the simulator keeps many clones and the
/// map grows without bound unless checkpoints are enabled.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Slots<T> {
    tree: RedBlackTreeMap<Slot, T>,
}

impl<T> Default for Slots<T> {
    fn default() -> Self {
        Self { tree: RedBlackTreeMap::new() }
    }
}

impl<T: Clone> Slots<T> {
    /// The value of a slot.
    pub fn get(&self, slot: Slot) -> Option<&T> {
        self.tree.get(&slot)
    }

    /// The highest slot in the map.
    pub fn last(&self) -> Option<Slot> {
        self.tree.last().map(|(slot, _)| *slot)
    }

    /// Slots greater than this one.
    pub fn after(&self, slot: Slot) -> impl Iterator<Item = (Slot, &T)> {
        let later = self.tree.range((Bound::Excluded(slot), Bound::Unbounded));
        later.map(|(slot, value)| (*slot, value))
    }

    /// The number of slots.
    pub fn len(&self) -> usize {
        self.tree.size()
    }

    /// Whether the map is empty.
    pub fn is_empty(&self) -> bool {
        self.tree.is_empty()
    }

    pub(crate) fn insert(&mut self, slot: Slot, value: T) {
        self.tree.insert_mut(slot, value);
    }

    /// Drops all slots up to this one.
    pub(crate) fn drop_up_to(&mut self, slot: Slot) {
        while let Some(first) = self.tree.first().map(|(first, _)| *first).filter(|it| *it <= slot)
        {
            self.tree.remove_mut(&first);
        }
    }
}
