//! Delta debugging (Zeller and Hildebrandt 2002): removes unneeded elements from a list, first in
//! large runs and then singly, and finally in pairs and triples that can only be removed together.

use std::convert::Infallible;
use std::ops::Range;

/// A search for the runs of adjacent elements that a list can do without. It proposes a removal and
/// is told the result, so its caller keeps the list, and can pause between any two tests.
///
/// Each pass tries the runs of one size from the front to the back. Later passes have smaller sizes.
///
/// ```
/// let mut list = vec![1, 2, 3, 4, 5, 6];
/// let mut search = synod_verify::Ddmin::new(list.len());
/// while let Some(removal) = search.candidate() {
///     if list[removal.clone()].contains(&5) {
///         search.reject();
///     } else {
///         list.drain(removal);
///         search.accept(list.len());
///     }
/// }
/// assert_eq!(list, [5]);
/// ```
#[derive(Clone, Debug)]
pub struct Ddmin {
    len: usize,
    /// The length of the runs of this pass; 0 once the search is over.
    size: usize,
    start: usize,
    /// Whether this pass has removed anything.
    has_removed: bool,
    passes: Passes,
}

#[derive(Clone, Copy, Debug)]
enum Passes {
    Minimal,
    Quick { divisor: usize },
}

impl Ddmin {
    /// A search that starts with half of the list, and ends when no single element can be removed.
    pub const fn new(len: usize) -> Self {
        Self { len, size: len.div_ceil(2), start: 0, has_removed: false, passes: Passes::Minimal }
    }

    /// A search for expensive tests. It starts with runs of `size`, divides that by `divisor` after
    /// each pass, and tries single elements only once.
    pub fn quick(len: usize, size: usize, divisor: usize) -> Self {
        assert!(1 < divisor, "the runs must get shorter");
        Self { size: size.min(len), passes: Passes::Quick { divisor }, ..Self::new(len) }
    }

    /// The elements to try removing, or `None` if the search is over.
    pub fn candidate(&self) -> Option<Range<usize>> {
        (0 < self.size).then(|| self.start..self.len.min(self.start + self.size))
    }

    /// Records that the candidate is needed.
    pub const fn reject(&mut self) {
        self.start += self.size;
        self.end_finished_pass();
    }

    /// Records that the candidate was removed, and that `len` elements remain. The test may have
    /// removed others with it.
    pub const fn accept(&mut self, len: usize) {
        self.len = len;
        self.has_removed = true;
        self.end_finished_pass();
    }

    const fn end_finished_pass(&mut self) {
        if self.start < self.len {
            return;
        }
        self.size = match (self.passes, self.size) {
            _ if self.len == 0 => 0,
            // A removal may have made an earlier element unneeded.
            (Passes::Minimal, 1) if self.has_removed => 1,
            (_, 1) => 0,
            (Passes::Minimal, size) => size / 2,
            (Passes::Quick { divisor }, size) => size.div_ceil(divisor),
        };
        self.start = 0;
        self.has_removed = false;
    }

    /// Runs the search to its end or to the first error. `test` gets the list without a candidate,
    /// and returns the list to continue with if that removal is acceptable.
    pub fn run<T: Clone, E>(
        mut self,
        mut list: Vec<T>,
        mut test: impl FnMut(Vec<T>) -> Result<Option<Vec<T>>, E>,
    ) -> Result<Vec<T>, E> {
        while let Some(removal) = self.candidate() {
            match test([&list[..removal.start], &list[removal.end..]].concat())? {
                Some(reduced) => {
                    self.accept(reduced.len());
                    list = reduced;
                }
                None => self.reject(),
            }
        }
        Ok(list)
    }
}

/// Runs [`Ddmin::new`] with a test that always has an answer.
pub(crate) fn ddmin<T: Clone>(
    list: Vec<T>,
    test: &mut dyn FnMut(&[T]) -> Option<Vec<T>>,
) -> Vec<T> {
    let Ok(list) = Ddmin::new(list.len()).run(list, |fewer| Ok::<_, Infallible>(test(&fewer)));
    list
}

/// Triples are tried only in lists up to this length, and pairs up to twice this length.
const TRIPLES_MAX: usize = 40;

/// Removes one, two or three elements at a time, at any positions, until nothing more can be
/// removed.
pub(crate) fn ddmin_combinations<T: Clone>(
    list: Vec<T>,
    test: &mut dyn FnMut(&[T]) -> Option<Vec<T>>,
) -> Vec<T> {
    let mut current = list;
    while let Some(reduced) = remove_any(&current, test) {
        current = reduced;
    }
    current
}

fn remove_any<T: Clone>(
    list: &[T],
    test: &mut dyn FnMut(&[T]) -> Option<Vec<T>>,
) -> Option<Vec<T>> {
    let count = list.len();
    let mut without = |removed: &[usize]| {
        let kept = list.iter().enumerate().filter(|(index, _)| !removed.contains(index));
        test(&kept.map(|(_, item)| item.clone()).collect::<Vec<T>>())
    };
    let limit = |max| if count <= max { count } else { 0 };
    let mut pairs = (0..limit(2 * TRIPLES_MAX)).flat_map(|a| (0..a).map(move |b| [a, b]));
    let triples = (0..limit(TRIPLES_MAX)).flat_map(|a| (0..a).map(move |b| (a, b)));
    let mut triples = triples.flat_map(|(a, b)| (0..b).map(move |c| [a, b, c]));
    (0..count)
        .find_map(|a| without(&[a]))
        .or_else(|| pairs.find_map(|pair| without(&pair)))
        .or_else(|| triples.find_map(|triple| without(&triple)))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Accepts lists that contain 3 and 90, and either all of 40 to 42 or none of them.
    fn still_fails(list: &[u32]) -> Option<Vec<u32>> {
        let has = |number| list.contains(&number);
        let group_count = [40, 41, 42].iter().filter(|number| has(**number)).count();
        (has(3) && has(90) && (group_count == 0 || group_count == 3)).then(|| list.to_vec())
    }

    /// The candidates of a search in which each is needed.
    fn candidates(mut search: Ddmin) -> Vec<Range<usize>> {
        std::iter::from_fn(|| search.candidate().inspect(|_| search.reject())).collect()
    }

    #[test]
    fn runs_get_shorter() {
        let singles = || (0..5).map(|start| start..start + 1);
        let after =
            |runs: &[Range<usize>]| runs.iter().cloned().chain(singles()).collect::<Vec<_>>();
        assert_eq!(candidates(Ddmin::new(5)), after(&[0..3, 3..5]));
        assert_eq!(candidates(Ddmin::quick(5, 9, 2)), after(&[0..5, 0..3, 3..5, 0..2, 2..4, 4..5]));
        assert_eq!(candidates(Ddmin::quick(5, 4, 4)), after(&[0..4, 4..5]));
        assert!(candidates(Ddmin::new(0)).is_empty());
        assert!(candidates(Ddmin::quick(0, 1, 2)).is_empty());
    }

    #[test]
    fn only_minimal_search_repeats_last_pass() {
        // The list needs 1 for as long as it has 2.
        let test = |list: Vec<u32>| Ok::<_, ()>((list != [2]).then_some(list));
        assert_eq!(Ddmin::new(2).run(vec![1, 2], test), Ok(vec![]));
        assert_eq!(Ddmin::quick(2, 1, 2).run(vec![1, 2], test), Ok(vec![1]));
    }

    #[test]
    fn test_may_remove_more_than_candidate() {
        let mut search = Ddmin::new(8);
        search.reject();
        search.accept(3);
        assert_eq!(search.candidate(), Some(0..2));
    }

    #[test]
    fn minimizes_to_required_elements() {
        let all: Vec<u32> = (0..100).collect();
        assert_eq!(ddmin_combinations(ddmin(all, &mut still_fails), &mut still_fails), [3, 90]);
        let apart = vec![3, 40, 7, 41, 90, 42];
        assert_eq!(ddmin(apart.clone(), &mut still_fails), [3, 40, 41, 90, 42], "one by one");
        assert_eq!(ddmin_combinations(apart, &mut still_fails), [3, 90]);
    }
}
