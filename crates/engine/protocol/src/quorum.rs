//! Quorum arithmetic: the size of a majority, and the value that a majority has reached.

/// The smallest majority of this many servers.
pub const fn majority(servers: u64) -> u64 {
    servers / 2 + 1
}

/// The `n`th highest value, which at least `n` of the values have reached. Sorts `values`.
pub fn nth_highest<T: Copy + Ord>(values: &mut [T], n: usize) -> Option<T> {
    // Insertion sort is fastest here, because the values are few and nearly sorted.
    for end in 1..values.len() {
        let mut index = end;
        while index > 0 && values[index] < values[index - 1] {
            values.swap(index, index - 1);
            index -= 1;
        }
    }
    values.get(values.len().checked_sub(n)?).copied()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn majority_exceeds_half() {
        for (servers, quorum) in [(1, 1), (2, 2), (3, 2), (4, 3), (5, 3), (6, 4), (9, 5)] {
            assert_eq!(majority(servers), quorum, "of {servers}");
        }
    }

    #[test]
    fn majorities_intersect() {
        for servers in 1..=101 {
            assert!(2 * majority(servers) > servers, "of {servers}");
        }
    }

    #[test]
    fn finds_value_reached_by_majority() {
        let cases: [(&mut [u64], Option<u64>); 7] = [
            (&mut [], None),
            (&mut [4], Some(4)),
            (&mut [4, 9], Some(4)),
            (&mut [9, 4, 5], Some(5)),
            (&mut [0, 7, 7, 0], Some(0)),
            (&mut [1, 2, 3, 4, 5], Some(3)),
            (&mut [9, 9, 0, 0, 0], Some(0)),
        ];
        for (values, expected) in cases {
            let n = values.len() / 2 + 1;
            assert_eq!(nth_highest(values, n), expected, "{values:?}");
        }
    }
}
