//! Selects the size of a test: the default tier or the long tier.
//!
//! Both tiers run the same tests. An expensive test scales its work, as in
//! `for seed in 0..test_tier::pick(200, 5_000)`. `cargo xtask test --long` selects the long tier by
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
