//! The history of a run: every step in 16 bytes, and checkpoints at some of them.
//!
//! The effects of a step are not kept. They are recomputed by a replay from the preceding
//! checkpoint.

use protocol::Micros;

/// What the history keeps of one step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StepSummary {
    at: u64,
    /// The step's mark on the timeline, as a code that the caller defines; 0 for none.
    pub mark: u8,
}

impl StepSummary {
    /// The summary of a step at this time.
    pub const fn of(at: Micros, mark: u8) -> Self {
        Self { at: at.0, mark }
    }

    /// The time of the step.
    pub const fn at(self) -> Micros {
        Micros(self.at)
    }
}

/// All steps of a run, in order.
///
/// The steps are kept in chunks, so that a long run is never reallocated as it grows.
#[derive(Clone, Debug, Default)]
pub struct StepLog {
    /// Invariant: all chunks but the last are full, and none is empty.
    chunks: Vec<Vec<StepSummary>>,
}

impl StepLog {
    /// The number of steps in a chunk of 64 KiB.
    const CHUNK: usize = 4_096;

    /// The number of steps.
    pub fn len(&self) -> u64 {
        let Some(last) = self.chunks.last() else { return 0 };
        ((self.chunks.len() - 1) * Self::CHUNK + last.len()) as u64
    }

    /// Whether it is empty.
    pub const fn is_empty(&self) -> bool {
        self.chunks.is_empty()
    }

    /// Adds a step.
    pub fn push(&mut self, summary: StepSummary) {
        match self.chunks.last_mut() {
            Some(last) if last.len() < Self::CHUNK => last.push(summary),
            Some(_) | None => {
                let mut chunk = Vec::with_capacity(Self::CHUNK);
                chunk.push(summary);
                self.chunks.push(chunk);
            }
        }
    }

    /// Keeps only the first `len` steps.
    pub fn truncate(&mut self, len: u64) {
        let len = to_usize(len);
        self.chunks.truncate(len.div_ceil(Self::CHUNK));
        if let Some(last) = self.chunks.get_mut(len / Self::CHUNK) {
            last.truncate(len % Self::CHUNK);
        }
    }

    /// The step with this number, starting at 1.
    pub fn get(&self, number: u64) -> Option<StepSummary> {
        let index = to_usize(number.checked_sub(1)?);
        self.chunks.get(index / Self::CHUNK)?.get(index % Self::CHUNK).copied()
    }

    /// The number of steps up to and including this time.
    pub fn until(&self, at: Micros) -> u64 {
        let started = self.chunks.partition_point(|chunk| chunk[0].at <= at.0);
        let Some(before) = started.checked_sub(1) else { return 0 };
        let within = self.chunks[before].partition_point(|summary| summary.at <= at.0);
        (before * Self::CHUNK + within) as u64
    }

    /// The steps in order, with their numbers from 1.
    pub fn iter(&self) -> impl Iterator<Item = (u64, StepSummary)> {
        (1..).zip(self.chunks.iter().flatten().copied())
    }
}

/// Copies of a value at evenly spaced steps of a run. Their number has a limit, so the gaps between
/// them grow with the run. A large copy has a weight, and counts as that many.
#[derive(Clone, Debug)]
pub struct Checkpoints<T> {
    interval: u64,
    capacity: usize,
    list: Vec<(u64, T)>,
    weights: Vec<usize>,
}

impl<T: Clone> Checkpoints<T> {
    /// Keeps a copy every `interval` steps. Above `capacity`, every second copy is dropped and the
    /// interval doubles.
    pub const fn new(interval: u64, capacity: usize) -> Self {
        Self { interval, capacity, list: Vec::new(), weights: Vec::new() }
    }

    /// Stores the state at step `steps`, if the last copy is at least the interval times `weight`
    /// earlier. The weight is at least 1.
    pub fn push_if_due(&mut self, steps: u64, weight: usize, state: impl FnOnce() -> T) {
        let last = self.list.last().map(|(at, _)| *at);
        if last.is_some_and(|last| steps < last + self.interval * weight as u64) {
            return;
        }
        self.list.push((steps, state()));
        self.weights.push(weight);
        if self.weights.iter().sum::<usize>() > self.capacity {
            drop_every_second(&mut self.list);
            drop_every_second(&mut self.weights);
            self.interval *= 2;
        }
    }

    /// The last checkpoint at or before this step.
    pub fn before(&self, steps: u64) -> Option<&(u64, T)> {
        let count = self.list.partition_point(|(at, _)| *at <= steps);
        self.list.get(count.checked_sub(1)?)
    }

    /// Drops every checkpoint after this step.
    pub fn truncate(&mut self, steps: u64) {
        self.list.truncate(self.list.partition_point(|(at, _)| *at <= steps));
        self.weights.truncate(self.list.len());
    }

    /// The number of copies.
    pub const fn len(&self) -> usize {
        self.list.len()
    }

    /// Whether it is empty.
    pub const fn is_empty(&self) -> bool {
        self.list.is_empty()
    }
}

fn drop_every_second<T>(list: &mut Vec<T>) {
    let mut keep = false;
    list.retain(|_| {
        keep = !keep;
        keep
    });
}

fn to_usize(number: u64) -> usize {
    usize::try_from(number).expect("a history fits into memory")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn step_summary_takes_sixteen_bytes() {
        assert_eq!(size_of::<StepSummary>(), 16);
    }

    fn step(at: u64) -> StepSummary {
        StepSummary { at, mark: 0 }
    }

    #[test]
    fn finds_steps_by_number_and_time() {
        for len in [0, 1, 4_095, 4_096, 4_097, 8_192, 10_000] {
            let mut steps = StepLog::default();
            (1..=10_000).for_each(|number| steps.push(step(number / 2)));
            steps.truncate(len);
            assert_eq!((steps.len(), steps.is_empty()), (len, len == 0));
            assert_eq!(steps.get(0), None);
            assert_eq!(steps.get(len + 1), None);
            let numbers: Vec<u64> = steps.iter().map(|(number, _)| number).collect();
            assert_eq!(numbers, (1..=len).collect::<Vec<u64>>());
            for number in [1, 4_095, 4_096, 4_097, 8_193, len].into_iter().filter(|n| *n <= len) {
                assert_eq!(steps.get(number), (number > 0).then(|| step(number / 2)));
                let expected = (2 * (number / 2) + 1).min(len);
                assert_eq!(steps.until(Micros(number / 2)), expected, "{number} of {len}");
            }
            steps.push(step(9_999));
            assert_eq!((steps.len(), steps.get(len + 1)), (len + 1, Some(step(9_999))));
        }
    }

    #[test]
    fn large_checkpoints_are_less_frequent() {
        let mut checkpoints = Checkpoints::new(10, 40);
        (0..=100).for_each(|steps| checkpoints.push_if_due(steps, 5, || ()));
        assert_eq!((checkpoints.len(), checkpoints.before(99).unwrap().0), (3, 50));
        (101..=10_000).for_each(|steps| checkpoints.push_if_due(steps, 5, || ()));
        assert!((4..=8).contains(&checkpoints.len()), "{}", checkpoints.len());
    }

    #[test]
    fn checkpoints_stay_evenly_spaced_at_capacity() {
        let mut checkpoints = Checkpoints::new(10, 8);
        for steps in 0..=1_000 {
            checkpoints.push_if_due(steps, 1, || steps);
        }
        assert!(checkpoints.len() <= 8);
        for steps in 0..=1_000 {
            let (at, state) = checkpoints.before(steps).unwrap();
            assert_eq!(at, state);
            assert!(steps - at <= 160, "{steps} is {} steps from its checkpoint", steps - at);
        }
        checkpoints.truncate(500);
        assert!(checkpoints.before(1_000).unwrap().0 <= 500);
    }
}
