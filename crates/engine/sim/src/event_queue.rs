//! The queue of due events, in a total order of time, kind and IDs.
//!
//! Stale entries stay in the queue. The world validates each entry when it reaches the front.

use std::cmp::Reverse;
use std::collections::BinaryHeap;

use protocol::{Micros, NodeId};
use rpds::RedBlackTreeMap;

use crate::packet::PacketId;

/// A scheduled event. At equal times the order is: starts, deliveries, syncs, timer expiries, and
/// notifications of broken streams.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Scheduled {
    Start(NodeId),
    Deliver(PacketId),
    Sync(NodeId),
    Expire(NodeId, u32),
    DetectDisconnect(NodeId, NodeId),
}

impl Scheduled {
    const KIND_SHIFT: u32 = 60;

    #[inline]
    pub(crate) const fn node(self) -> NodeId {
        match self {
            Self::Start(node)
            | Self::Sync(node)
            | Self::Expire(node, _)
            | Self::DetectDisconnect(node, _) => node,
            Self::Deliver(packet) => packet.to(),
        }
    }

    #[inline]
    pub(crate) fn packed(self) -> u64 {
        match self {
            Self::Start(node) => u64::from(node.0),
            Self::Deliver(packet) => 1 << Self::KIND_SHIFT | packet.packed(),
            Self::Sync(node) => 2 << Self::KIND_SHIFT | u64::from(node.0),
            Self::DetectDisconnect(endpoint, peer) => {
                4 << Self::KIND_SHIFT | u64::from(endpoint.0) << 32 | u64::from(peer.0)
            }
            Self::Expire(node, generation) => {
                3 << Self::KIND_SHIFT | u64::from(node.0) << 32 | u64::from(generation)
            }
        }
    }

    #[inline]
    #[expect(clippy::cast_possible_truncation, reason = "each part is as wide as it was packed")]
    pub(crate) fn unpacked(bits: u64) -> Self {
        let low = bits & ((1 << Self::KIND_SHIFT) - 1);
        match bits >> Self::KIND_SHIFT {
            0 => Self::Start(NodeId(low as u8)),
            1 => Self::Deliver(PacketId::unpacked(low)),
            2 => Self::Sync(NodeId(low as u8)),
            4 => Self::DetectDisconnect(NodeId((low >> 32) as u8), NodeId(low as u8)),
            _ => Self::Expire(NodeId((low >> 32) as u8), low as u32),
        }
    }
}

/// The event queue. Time and event are packed into one integer, so that one comparison orders them.
///
/// A small cluster has few entries, and a sorted list of them is faster than a heap.
///
/// Invariant: the earliest entry of `heap` and `overflow` together is in `heap`.
#[derive(Debug, Default)]
pub(crate) struct EventQueue {
    /// Up to [`Self::SORTED_MAX`] entries, the earliest last.
    sorted: Vec<u128>,
    /// The entries that were added while `sorted` was full.
    heap: BinaryHeap<Reverse<u128>>,
    /// The entries that did not fit into `heap`, each with its count. Copies of a world share them.
    overflow: RedBlackTreeMap<u128, u32>,
}

impl Clone for EventQueue {
    fn clone(&self) -> Self {
        Self {
            sorted: self.sorted.clone(),
            heap: self.heap.clone(),
            overflow: self.overflow.clone(),
        }
    }

    fn clone_from(&mut self, from: &Self) {
        self.sorted.clone_from(&from.sorted);
        self.heap.clone_from(&from.heap);
        self.overflow.clone_from(&from.overflow);
    }
}

impl EventQueue {
    const SORTED_MAX: usize = 24;
    const HEAP_MAX: usize = 1_024;

    #[inline]
    pub(crate) fn push(&mut self, at: Micros, due: Scheduled) {
        let entry = u128::from(at.0) << 64 | u128::from(due.packed());
        let mut index = self.sorted.len();
        if index == Self::SORTED_MAX {
            self.heap.push(Reverse(entry));
            if Self::HEAP_MAX < self.heap.len() {
                self.spill();
            }
            return;
        }
        self.sorted.push(entry);
        while 0 < index && self.sorted[index - 1] < entry {
            self.sorted[index] = self.sorted[index - 1];
            index -= 1;
        }
        self.sorted[index] = entry;
    }

    #[inline]
    fn first(&self) -> Option<u128> {
        let sorted = self.sorted.last().copied();
        let Some(Reverse(heap)) = self.heap.peek() else { return sorted };
        Some(sorted.map_or(*heap, |sorted| sorted.min(*heap)))
    }

    #[inline]
    #[expect(clippy::cast_possible_truncation, reason = "each half is as wide as it was packed")]
    pub(crate) fn peek(&self) -> Option<(Micros, Scheduled)> {
        let entry = self.first()?;
        Some((Micros((entry >> 64) as u64), Scheduled::unpacked(entry as u64)))
    }

    #[inline]
    #[expect(clippy::cast_possible_truncation, reason = "the lower half is what was packed")]
    pub(crate) fn is_next(&self, due: Scheduled) -> bool {
        self.first().is_some_and(|entry| entry as u64 == due.packed())
    }

    #[inline]
    pub(crate) fn pop(&mut self) {
        if self.heap.is_empty() || self.first().as_ref() == self.sorted.last() {
            self.sorted.pop();
        } else {
            self.heap.pop();
            if !self.overflow.is_empty() {
                self.refill();
            }
        }
    }

    #[cold]
    fn spill(&mut self) {
        for Reverse(entry) in self.heap.drain() {
            let count = self.overflow.get(&entry).map_or(1, |count| count + 1);
            self.overflow.insert_mut(entry, count);
        }
        self.refill();
    }

    /// Restores the invariant.
    #[cold]
    fn refill(&mut self) {
        let Some((&entry, &count)) = self.overflow.first() else { return };
        if self.heap.peek().is_none_or(|Reverse(next)| entry < *next) {
            self.overflow.remove_mut(&entry);
            self.heap.extend((0..count).map(|_| Reverse(entry)));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::random::{Purpose, draw};

    #[test]
    fn large_queue_pops_in_order() {
        let (mut queue, mut expected) = (EventQueue::default(), Vec::new());
        // The queue grows to twice `HEAP_MAX`, and then drains.
        for nth in 0..12_000 {
            let bits = draw(1, Purpose::Delay, nth, 0);
            if nth < 7_000 && !bits.is_multiple_of(3) {
                let (at, node) = (Micros(bits % 500), NodeId(u8::from(bits.is_multiple_of(7))));
                queue.push(at, Scheduled::Sync(node));
                expected.insert(expected.partition_point(|it| (at, node) < *it), (at, node));
            } else {
                assert_eq!(
                    queue.peek(),
                    expected.pop().map(|(at, node)| (at, Scheduled::Sync(node)))
                );
                queue.pop();
            }
        }
        assert_eq!(queue.peek(), None);
    }
}
