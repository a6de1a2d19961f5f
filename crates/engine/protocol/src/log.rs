//! A log whose copies share their entries.
//!
//! A log is a length and a pointer to an append-only buffer. So clones, checkpoints and disks are
//! cheap, and servers share the common prefix of their logs. An append at the end of the buffer
//! extends it in place. An append before the end reuses the next entry if it is equal. Otherwise
//! the log forks the buffer, and shares the full chunks before the fork.
//!
//! A log may be *compacted*: its first entries can then no longer be read. The buffer still has
//! them, for observers only: see [`Log::uncompacted`].
//!
//! Invariant: an entry within the length of any log never changes.

use std::cell::RefCell;
use std::fmt;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// The number of entries in a chunk. A fork copies at most this many, and one pointer for each
/// earlier chunk.
const CHUNK: usize = 128;

/// A log of entries, indexed from 1. Cloning it is cheap.
#[derive(Clone)]
pub struct Log<E> {
    buffer: Rc<RefCell<Buffer<E>>>,
    /// Entries up to this index are compacted.
    start: u64,
    len: u64,
}

/// Consecutive entries of a log. They are shared, so cloning is cheap, and later changes to the log
/// do not affect them.
#[derive(Clone)]
pub struct Slice<E> {
    buffer: Rc<RefCell<Buffer<E>>>,
    /// The index before the first entry.
    before: u64,
    /// The index of the last entry.
    end: u64,
}

struct Buffer<E> {
    full: Vec<Rc<Vec<E>>>,
    tail: Vec<E>,
}

impl<E: Clone + Eq> Log<E> {
    /// The number of entries, which is the index of the last one.
    pub const fn len(&self) -> u64 {
        self.len
    }

    /// Whether the log has no entries.
    pub const fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// Entries up to this index are compacted: they can no longer be read.
    pub const fn start(&self) -> u64 {
        self.start
    }

    /// Compacts the entries up to this index, or up to the end of the log.
    pub fn compact(&mut self, to: u64) {
        self.start = self.start.max(to.min(self.len));
    }

    /// Reads the last compacted entry, because a compacted log must still know which entry the next
    /// one follows.
    pub fn last_compacted<T>(&self, read: impl FnOnce(&E) -> T) -> Option<T> {
        self.buffer.borrow().get(to_usize(self.start.checked_sub(1)?)).map(read)
    }

    /// The log including its compacted entries. Only observers such as monitors may use it.
    #[must_use]
    pub fn uncompacted(&self) -> Self {
        Self { start: 0, ..self.clone() }
    }

    /// The entry at an index. Returns `None` at 0, for a compacted entry, and beyond the end.
    pub fn get(&self, index: u64) -> Option<E> {
        self.with(index, E::clone)
    }

    /// Reads the entry at an index without copying it.
    pub fn with<T>(&self, index: u64, read: impl FnOnce(&E) -> T) -> Option<T> {
        if index <= self.start || index > self.len {
            return None;
        }
        self.buffer.borrow().get(to_usize(index - 1)).map(read)
    }

    /// The readable entries in `from..=to`.
    pub fn range(&self, from: u64, to: u64) -> Vec<E> {
        let buffer = self.buffer.borrow();
        let range = from.max(self.start + 1)..=to.min(self.len);
        range.filter_map(|index| buffer.get(to_usize(index - 1)).cloned()).collect()
    }

    /// Adds an entry at the end.
    pub fn push(&mut self, entry: E) {
        let offset = to_usize(self.len);
        let matches = self.buffer.borrow().get(offset).map(|existing| *existing == entry);
        match matches {
            None => self.buffer.borrow_mut().push(entry),
            Some(true) => {}
            Some(false) => {
                let mut fork = self.buffer.borrow().fork(offset);
                fork.push(entry);
                self.buffer = Rc::new(RefCell::new(fork));
            }
        }
        self.len += 1;
    }

    /// The readable entries in `from..=to`, shared instead of copied.
    pub fn slice(&self, from: u64, to: u64) -> Slice<E> {
        let before = from.max(self.start + 1) - 1;
        Slice { buffer: Rc::clone(&self.buffer), before, end: self.len.min(to) }
    }

    /// Appends a slice without its first `n` entries. If both share a buffer, and the slice
    /// continues where this log ends, nothing is copied or compared. An empty log adopts the buffer
    /// of its first entries.
    pub fn extend(&mut self, slice: &Slice<E>, n: u64) {
        let from = slice.before + n;
        if from == 0 && self.is_empty() {
            self.buffer = Rc::clone(&slice.buffer);
        }
        if from == self.len && Rc::ptr_eq(&self.buffer, &slice.buffer) {
            self.len = self.len.max(slice.end);
            return;
        }
        for n in n..slice.len() {
            if let Some(entry) = slice.with(n, E::clone) {
                self.push(entry);
            }
        }
    }

    /// Drops every entry after this index. Compacted entries cannot be dropped.
    pub fn truncate(&mut self, len: u64) {
        assert!(self.start <= len, "compacted entries cannot be truncated");
        self.len = self.len.min(len);
    }

    /// Whether both logs have the same buffer and bounds. This implies equality, but not vice
    /// versa.
    pub fn ptr_eq(&self, other: &Self) -> bool {
        (self.start, self.len) == (other.start, other.len)
            && Rc::ptr_eq(&self.buffer, &other.buffer)
    }

    /// Whether both logs have an equal entry at this index, compacted or not.
    pub fn matches_at(&self, other: &Self, index: u64) -> bool {
        let offset = || to_usize(index - 1);
        (1..=self.len.min(other.len)).contains(&index)
            && (Rc::ptr_eq(&self.buffer, &other.buffer)
                || self.buffer.borrow().get(offset()) == other.buffer.borrow().get(offset()))
    }

    /// The length of the common prefix, including compacted entries.
    pub fn common_prefix_len(&self, other: &Self) -> u64 {
        let shorter_len = self.len.min(other.len);
        if Rc::ptr_eq(&self.buffer, &other.buffer) {
            return shorter_len;
        }
        let (a, b) = (self.buffer.borrow(), other.buffer.borrow());
        let shared = a.full.iter().zip(&b.full).take_while(|(x, y)| Rc::ptr_eq(x, y)).count();
        let start = ((shared * CHUNK) as u64).min(shorter_len);
        let first_difference =
            (start..shorter_len).find(|i| a.get(to_usize(*i)) != b.get(to_usize(*i)));
        first_difference.unwrap_or(shorter_len)
    }
}

impl<E: Clone + Eq> Slice<E> {
    /// The number of entries.
    pub const fn len(&self) -> u64 {
        self.end.saturating_sub(self.before)
    }

    /// Whether it is empty.
    pub const fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Reads the entry at offset `n` without copying it.
    pub fn with<T>(&self, n: u64, read: impl FnOnce(&E) -> T) -> Option<T> {
        if self.len() <= n {
            return None;
        }
        self.buffer.borrow().get(to_usize(self.before + n)).map(read)
    }

    /// The entries, in order.
    pub fn iter(&self) -> impl Iterator<Item = E> {
        (0..self.len()).filter_map(|n| self.with(n, E::clone))
    }
}

impl<E: Clone + Eq> FromIterator<E> for Slice<E> {
    fn from_iter<T: IntoIterator<Item = E>>(entries: T) -> Self {
        let mut log = Log::default();
        entries.into_iter().for_each(|entry| log.push(entry));
        Self { buffer: log.buffer, before: 0, end: log.len }
    }
}

impl<E: Clone + Eq> PartialEq for Slice<E> {
    fn eq(&self, other: &Self) -> bool {
        self.len() == other.len() && self.iter().eq(other.iter())
    }
}

impl<E: Clone + Eq> Eq for Slice<E> {}

impl<E: Clone + Eq + Hash> Hash for Slice<E> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        state.write_u64(self.len());
        for n in 0..self.len() {
            self.with(n, |entry| entry.hash(state));
        }
    }
}

impl<E: Clone + Eq + fmt::Debug> fmt::Debug for Slice<E> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self.iter()).finish()
    }
}

impl<E: Clone> Buffer<E> {
    fn get(&self, offset: usize) -> Option<&E> {
        match self.full.get(offset / CHUNK) {
            Some(chunk) => chunk.get(offset % CHUNK),
            None => self.tail.get(offset - self.full.len() * CHUNK),
        }
    }

    fn push(&mut self, entry: E) {
        self.tail.push(entry);
        if self.tail.len() == CHUNK {
            let next = Vec::with_capacity(CHUNK);
            self.full.push(Rc::new(std::mem::replace(&mut self.tail, next)));
        }
    }

    fn fork(&self, len: usize) -> Self {
        let full = self.full[..len / CHUNK].to_vec();
        let rest = full.len() * CHUNK..len;
        let tail = rest.filter_map(|offset| self.get(offset).cloned()).collect();
        Self { full, tail }
    }
}

fn to_usize(index: u64) -> usize {
    usize::try_from(index).expect("a log index fits a usize")
}

impl<E> Default for Log<E> {
    fn default() -> Self {
        let buffer = Buffer { full: Vec::new(), tail: Vec::new() };
        Self { buffer: Rc::new(RefCell::new(buffer)), start: 0, len: 0 }
    }
}

/// Two logs are equal if their readable entries and their last compacted entry are equal.
impl<E: Clone + Eq> PartialEq for Log<E> {
    fn eq(&self, other: &Self) -> bool {
        let is_identical = || self.common_prefix_len(other) == self.len;
        let same = |index| self.uncompacted().get(index) == other.uncompacted().get(index);
        self.start == other.start
            && self.len == other.len
            && (is_identical() || (0 < self.start && (self.start..=self.len).all(same)))
    }
}

impl<E: Clone + Eq> Eq for Log<E> {}

impl<E: Clone + Eq + Hash> Hash for Log<E> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        state.write_u64(self.len);
        if 0 < self.start {
            state.write_u64(self.start);
            self.last_compacted(|entry| entry.hash(state));
        }
        for index in self.start + 1..=self.len {
            self.with(index, |entry| entry.hash(state));
        }
    }
}

impl<E: Clone + Eq + fmt::Debug> fmt::Debug for Log<E> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self.range(self.start + 1, self.len)).finish()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn log(entries: impl IntoIterator<Item = u32>) -> Log<u32> {
        let mut log = Log::default();
        entries.into_iter().for_each(|entry| log.push(entry));
        log
    }

    #[test]
    fn indices_start_at_one() {
        let log = log([7, 8, 9]);
        assert_eq!([0, 1, 3, 4].map(|index| log.get(index)), [None, Some(7), Some(9), None]);
        assert_eq!(log.range(2, 9), [8, 9]);
        assert_eq!(log.range(3, 2), []);
    }

    #[test]
    fn copied_entries_share_memory_until_logs_diverge() {
        let (mut leader, mut follower) = (log([7, 8, 9]), Log::default());
        follower.extend(&leader.slice(1, 3), 0);
        assert!(follower.ptr_eq(&leader));
        follower.truncate(1);
        follower.push(5);
        leader.push(10);
        assert_eq!((follower.range(1, 9), leader.range(1, 9)), (vec![7, 5], vec![7, 8, 9, 10]));

        let mut late = Log::default();
        late.extend(&leader.slice(1, 3), 1);
        assert_eq!(late, log([8, 9]));
    }

    #[test]
    fn compares_entries_at_index() {
        let mut long = log([7, 8, 9]);
        let mut short = long.clone();
        short.truncate(2);
        long.compact(1);
        let agreement =
            |other: &Log<u32>| [0, 1, 2, 3, 4].map(|index| long.matches_at(other, index));
        assert_eq!(agreement(&short), [false, true, true, false, false]);
        assert_eq!(agreement(&log([7, 5, 9, 1])), [false, true, false, true, false]);
    }

    #[test]
    fn fork_leaves_original_unchanged() {
        for len in [0_u64, 1, 127, 128, 129, 300] {
            let original = log(0..300);
            let mut copy = original.clone();
            copy.truncate(len);
            copy.push(1_000);
            copy.push(1_001);
            assert_eq!(original, log(0..300), "forked after {len}");
            assert_eq!(copy.len(), len + 2);
            assert_eq!(copy.range(1, len), original.range(1, len));
            assert_eq!(copy.get(len + 1), Some(1_000));
            assert_eq!(copy.common_prefix_len(&original), len);
        }
    }

    #[test]
    fn clones_share_memory_after_equal_appends() {
        let mut a = Log::default();
        let mut b = a.clone();
        for entry in 0..1_000_u32 {
            a.push(entry);
            b.push(entry);
        }
        assert!(Rc::ptr_eq(&a.buffer, &b.buffer));
        assert_eq!(a, b);
    }

    #[test]
    fn slice_survives_truncation() {
        for (from, to) in [(1, 300), (2, 5), (128, 129), (200, 900), (7, 3), (301, 400)] {
            let mut original = log(0..300);
            let slice = original.slice(from, to);
            let expected = original.range(from, to);
            original.truncate(from.saturating_sub(1).min(40));
            original.push(7_000);
            assert_eq!(slice.iter().collect::<Vec<_>>(), expected, "{from} to {to}");
            assert_eq!(slice.len(), expected.len() as u64);
            assert_eq!(slice.is_empty(), to < from || 300 < from);
            assert_eq!(slice, expected.iter().copied().collect());
            assert_eq!(slice.with(1, |entry| *entry), expected.get(1).copied());
        }
    }

    #[test]
    fn extends_shared_and_unshared_logs() {
        let source = log(0..300);
        for (len, from, n) in [(10_u64, 6_u64, 5_u64), (0, 1, 0), (128, 120, 9), (40, 41, 0)] {
            let mut sharing = source.clone();
            sharing.truncate(len);
            let mut unrelated = log(0..u32::try_from(len).unwrap());
            let slice = source.slice(from, 250);
            sharing.extend(&slice, n);
            unrelated.extend(&slice, n);
            assert_eq!((sharing.len(), &sharing), (250, &unrelated), "len {len}, from {from}");
        }
    }

    #[test]
    fn unrelated_logs_compare_by_content() {
        assert_eq!(log(0..500), log(0..500));
        assert_ne!(log(0..500), log(0..499));
        assert_eq!(log([1, 2, 3]).common_prefix_len(&log([1, 2, 4, 5])), 2);
        assert_eq!(log([]).common_prefix_len(&log([1])), 0);
    }

    #[test]
    fn compaction_hides_entries() {
        let mut log = log(0..300);
        log.compact(200);
        log.compact(130);
        assert_eq!((log.start(), log.len()), (200, 300));
        assert_eq!([log.get(1), log.get(200), log.get(201)], [None, None, Some(200)]);
        assert_eq!(log.range(1, 202), [200, 201]);
        assert_eq!(log.last_compacted(|entry| *entry), Some(199));
        assert_eq!((log.uncompacted().get(1), log.uncompacted().start()), (Some(0), 0));
        log.compact(900);
        assert_eq!((log.start(), log.range(1, 900)), (300, vec![]));
    }

    #[test]
    fn equality_ignores_compacted_prefix() {
        let compacted = |entries: [u32; 4], start| {
            let mut log = log(entries);
            log.compact(start);
            log
        };
        let hash = |log: &Log<u32>| {
            let mut hasher = std::hash::DefaultHasher::new();
            log.hash(&mut hasher);
            hasher.finish()
        };
        let one = compacted([1, 2, 3, 4], 2);
        for (other, equal) in [
            (compacted([1, 2, 3, 4], 2), true),
            (compacted([9, 2, 3, 4], 2), true),
            (compacted([1, 9, 3, 4], 2), false),
            (compacted([1, 2, 3, 9], 2), false),
            (compacted([1, 2, 3, 4], 1), false),
            (compacted([1, 2, 3, 4], 0), false),
        ] {
            assert_eq!(one == other, equal, "{other:?}");
            assert_eq!(hash(&one) == hash(&other), equal, "{other:?}");
        }
    }
}
