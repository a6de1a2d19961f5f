//! Selects the size of a test's sample: that of the default tier, or of the long tier.
//!
//! Both tiers run the same tests. An expensive test scales its work, as in
//! `for seed in 0..test_tier::pick(20, 500)`. `cargo xtask test --long` selects the long tier by
//! setting `SYNOD_TIER=long`; `e2e/lib/tier.mjs` reads the same variable.

/// True in the long tier. Panics on a misspelt tier, which would otherwise skip work silently.
pub fn is_long() -> bool {
    match std::env::var("SYNOD_TIER").unwrap_or_default().as_str() {
        "" | "default" => false,
        "long" => true,
        other => panic!("unknown SYNOD_TIER \"{other}\" (choose from default, long)"),
    }
}

/// The value for the current tier.
pub fn pick<T>(default: T, long: T) -> T {
    if is_long() { long } else { default }
}

/// The stride with which [`share`] leaves a single case.
pub const ONE: usize = usize::MAX;

/// All cases in the long tier, and otherwise one in `stride`, but never none of a list that has any.
///
/// `turn` says which. It is the index of an outer loop, such as that over the systems, so that the
/// rounds of that loop share the cases between them.
pub fn share<T>(cases: impl IntoIterator<Item = T>, stride: usize, turn: usize) -> Vec<T> {
    one_in(cases.into_iter().collect(), pick(stride, 1), turn)
}

fn one_in<T>(cases: Vec<T>, stride: usize, turn: usize) -> Vec<T> {
    let stride = stride.min(cases.len()).max(1);
    cases.into_iter().skip(turn % stride).step_by(stride).collect()
}

/// False under plain `cargo test`, whose code needs far more stack.
pub fn is_optimised() -> bool {
    env!("SYNOD_OPT_LEVEL") != "0"
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn turns_share_all_cases() {
        let shares = [0, 1, 2, 3].map(|turn| one_in(vec![1, 2, 3, 4, 5], 3, turn));
        assert_eq!(shares, [vec![1, 4], vec![2, 5], vec![3], vec![1, 4]]);
    }

    #[test]
    fn short_list_keeps_a_case() {
        assert_eq!(one_in(vec![1, 2], 8, 5), [2]);
        assert_eq!(one_in(vec![0; 0], 8, 5), []);
    }
}
