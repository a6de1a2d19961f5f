//! Delta debugging (Zeller and Hildebrandt 2002): removes unneeded elements from a list, first in
//! large runs and then singly, and finally in pairs and triples that can only be removed together.

/// Removes runs of adjacent elements, starting with half of the list. `test` returns the list to
/// continue with if the removal is acceptable. In the result no single element can be removed.
pub(crate) fn ddmin<T: Clone>(
    list: Vec<T>,
    test: &mut dyn FnMut(&[T]) -> Option<Vec<T>>,
) -> Vec<T> {
    let mut current = list;
    let mut count = current.len().div_ceil(2);
    while count > 0 {
        let mut index = 0;
        let mut shorter = false;
        while index < current.len() {
            let mut without = current.clone();
            let end = (index + count).min(without.len());
            without.drain(index..end);
            match test(&without) {
                Some(reduced) => (current, shorter) = (reduced, true),
                None => index += count,
            }
        }
        count = if count == 1 && shorter { 1 } else { count / 2 };
    }
    current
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

    #[test]
    fn minimizes_to_required_elements() {
        let all: Vec<u32> = (0..100).collect();
        assert_eq!(ddmin_combinations(ddmin(all, &mut still_fails), &mut still_fails), [3, 90]);
        let apart = vec![3, 40, 7, 41, 90, 42];
        assert_eq!(ddmin(apart.clone(), &mut still_fails), [3, 40, 41, 90, 42], "one by one");
        assert_eq!(ddmin_combinations(apart, &mut still_fails), [3, 90]);
    }
}
