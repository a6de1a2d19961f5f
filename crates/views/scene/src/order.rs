//! Sorting with one copy of the algorithm for all callers.
//!
//! The standard library compiles its sort for each closure, which is 2 kB of the page's download
//! each time. The views sort in dozens of places, and their lists are short. Collecting into a
//! `BTreeSet` or a `BTreeMap` also sorts, whereas `insert` and `extend` do not.

use std::cmp::Ordering;

/// Stable sorts of a slice.
pub trait Order<T> {
    /// As [`slice::sort_by`].
    fn order_by(&mut self, compare: impl Fn(&T, &T) -> Ordering);

    /// As [`slice::sort_by_key`].
    fn order_by_key<K: Ord>(&mut self, key: impl Fn(&T) -> K) {
        self.order_by(|a, b| key(a).cmp(&key(b)));
    }
}

impl<T> Order<T> for [T] {
    fn order_by(&mut self, compare: impl Fn(&T, &T) -> Ordering) {
        let partners = swap_partners(self.len(), &|a, b| compare(&self[a], &self[b]));
        partners.into_iter().enumerate().for_each(|(index, partner)| self.swap(index, partner));
    }
}

/// For each index in turn, the index with which to swap it to sort a list.
#[inline(never)]
fn swap_partners(length: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<usize> {
    let mut sources: Vec<usize> = (0..length).collect();
    sources.sort_by(|a, b| compare(*a, *b));
    for index in 0..length {
        // An element from before this index has been swapped away since.
        while sources[index] < index {
            sources[index] = sources[sources[index]];
        }
    }
    sources
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn agrees_with_stable_sort() {
        for number in 0..4_u32.pow(6) {
            let mut list: Vec<_> = (0..6).map(|place| (number >> (2 * place) & 3, place)).collect();
            let mut expected = list.clone();
            expected.sort_by_key(|(key, _)| *key);
            list.order_by_key(|(key, _)| *key);
            assert_eq!(list, expected);
        }
    }
}
