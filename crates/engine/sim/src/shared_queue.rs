//! A queue whose copies share all but its ends, so that a checkpoint of a world costs the same
//! however much waits in it.

use std::collections::VecDeque;

use rpds::RedBlackTreeMap;

/// The number of items in a shared chunk. A queue up to this length is a plain `VecDeque`.
const CHUNK: usize = 64;

/// A queue that is cheap to clone at any length.
///
/// Invariant: if there is a `rest`, neither it nor `head` is empty.
#[derive(Clone, Debug)]
pub struct SharedQueue<T> {
    head: VecDeque<T>,
    rest: Option<Box<Rest<T>>>,
}

/// The items behind the head: full chunks, numbered consecutively from `first`, and then `tail`.
#[derive(Clone, Debug)]
struct Rest<T> {
    chunks: RedBlackTreeMap<usize, Vec<T>>,
    first: usize,
    tail: Vec<T>,
}

impl<T> Default for SharedQueue<T> {
    fn default() -> Self {
        Self { head: VecDeque::new(), rest: None }
    }
}

impl<T> SharedQueue<T> {
    /// The number of items.
    pub fn len(&self) -> usize {
        self.head.len() + self.rest.as_ref().map_or(0, |rest| rest.len())
    }

    /// Whether it has no items.
    pub fn is_empty(&self) -> bool {
        self.head.is_empty()
    }

    /// The oldest item.
    pub fn front(&self) -> Option<&T> {
        self.head.front()
    }

    /// The newest item.
    pub fn back(&self) -> Option<&T> {
        self.get(self.len().checked_sub(1)?)
    }

    /// The items, oldest first.
    pub fn iter(&self) -> impl Iterator<Item = &T> {
        self.iter_from(0)
    }

    pub(crate) fn iter_from(&self, index: usize) -> impl Iterator<Item = &T> {
        let mut chunk = [].iter();
        (index..).map_while(move |index| {
            self.head.get(index).or_else(|| chunk.next()).or_else(|| {
                chunk = self.rest.as_ref()?.slice_from(index - self.head.len()).iter();
                chunk.next()
            })
        })
    }

    fn get(&self, index: usize) -> Option<&T> {
        let in_rest = || self.rest.as_ref()?.slice_from(index - self.head.len()).first();
        self.head.get(index).or_else(in_rest)
    }

    pub(crate) fn partition_point(&self, is_before: impl Fn(&T) -> bool) -> usize {
        if self.head.back().is_none_or(|last| !is_before(last)) {
            return self.head.partition_point(is_before);
        }
        let (mut low, mut high) = (self.head.len(), self.len());
        while low < high {
            let middle = low.midpoint(high);
            if self.get(middle).is_some_and(&is_before) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        low
    }

    pub(crate) fn clear(&mut self) {
        self.head.clear();
        self.rest = None;
    }
}

impl<T: Clone> SharedQueue<T> {
    #[inline]
    pub(crate) fn push_back(&mut self, item: T) {
        if self.rest.is_none() && self.head.len() < CHUNK {
            self.head.push_back(item);
        } else {
            self.push_to_rest(item);
        }
    }

    #[cold]
    fn push_to_rest(&mut self, item: T) {
        let empty =
            || Box::new(Rest { chunks: RedBlackTreeMap::new(), first: 0, tail: Vec::new() });
        let Rest { chunks, first, tail } = &mut **self.rest.get_or_insert_with(empty);
        tail.push(item);
        if tail.len() == CHUNK {
            chunks.insert_mut(*first + chunks.size(), std::mem::take(tail));
        }
    }

    #[inline]
    pub(crate) fn pop_front_if(&mut self, predicate: impl FnOnce(&T) -> bool) -> Option<T> {
        let item = self.head.pop_front_if(|item| predicate(item))?;
        if self.rest.is_some() {
            self.refill();
        }
        Some(item)
    }

    pub(crate) fn pop_back_if(&mut self, predicate: impl FnOnce(&T) -> bool) -> Option<T> {
        self.back().filter(|item| predicate(item))?;
        let Some(rest) = &mut self.rest else { return self.head.pop_back() };
        if rest.tail.is_empty() {
            rest.tail = rest.take_chunk(rest.first + rest.chunks.size() - 1)?;
        }
        let item = rest.tail.pop();
        self.rest.take_if(|rest| rest.len() == 0);
        item
    }

    /// The chunks stay shared unless one of their items is removed.
    pub(crate) fn retain(&mut self, keep: impl Fn(&T) -> bool) {
        if self.iter_from(self.head.len()).all(&keep) {
            self.head.retain(keep);
            self.refill();
        } else {
            let all = std::mem::take(self);
            self.extend(all.iter().filter(|item| keep(item)).cloned());
        }
    }

    /// Moves the next chunk to the head, if that is empty.
    #[cold]
    fn refill(&mut self) {
        let Some(rest) = self.rest.as_mut().filter(|_| self.head.is_empty()) else { return };
        self.head
            .extend(rest.take_chunk(rest.first).unwrap_or_else(|| std::mem::take(&mut rest.tail)));
        rest.first += 1;
        self.rest.take_if(|rest| rest.len() == 0);
    }
}

impl<T: Clone> Extend<T> for SharedQueue<T> {
    fn extend<I: IntoIterator<Item = T>>(&mut self, items: I) {
        items.into_iter().for_each(|item| self.push_back(item));
    }
}

impl<T> Rest<T> {
    fn len(&self) -> usize {
        self.chunks.size() * CHUNK + self.tail.len()
    }

    /// The items from this index to the end of its chunk.
    fn slice_from(&self, index: usize) -> &[T] {
        match self.chunks.get(&(self.first + index / CHUNK)) {
            Some(chunk) => &chunk[index % CHUNK..],
            None => self.tail.get(index - self.chunks.size() * CHUNK..).unwrap_or_default(),
        }
    }

    fn take_chunk(&mut self, number: usize) -> Option<Vec<T>>
    where
        T: Clone,
    {
        let chunk = self.chunks.get(&number)?.clone();
        self.chunks.remove_mut(&number);
        Some(chunk)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::random::{Purpose, draw};

    #[test]
    fn behaves_like_vec_deque() {
        let (mut queue, mut expected) = (SharedQueue::default(), VecDeque::new());
        let mut copies = Vec::new();
        // The queue alternately grows to several chunks and drains.
        for nth in 0..12_000 {
            let bits = draw(1, Purpose::Delay, nth, 0);
            let pushes = if nth % 2_000 < 1_000 { 70 } else { 25 };
            match bits % 100 {
                roll if roll < pushes => {
                    queue.push_back(nth);
                    expected.push_back(nth);
                }
                99 => {
                    queue.retain(|item| item % 97 != bits % 97);
                    expected.retain(|item| item % 97 != bits % 97);
                    copies.push((queue.clone(), expected.clone()));
                }
                90.. => assert_eq!(queue.pop_back_if(|_| true), expected.pop_back()),
                _ => assert_eq!(queue.pop_front_if(|_| true), expected.pop_front()),
            }
            assert_eq!((queue.len(), queue.is_empty()), (expected.len(), expected.is_empty()));
            assert_eq!((queue.front(), queue.back()), (expected.front(), expected.back()));
            let is_old = |item: &u64| item + bits % 500 < nth;
            let index = queue.partition_point(is_old);
            assert_eq!(index, expected.partition_point(is_old));
            assert!(queue.iter_from(index).eq(expected.range(index..)));
        }
        assert!(copies.iter().any(|(copy, _)| 4 * CHUNK < copy.len()));
        assert!(copies.iter().all(|(copy, expected)| copy.iter().eq(expected)));
    }
}
