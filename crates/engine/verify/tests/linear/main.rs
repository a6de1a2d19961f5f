//! Tests of the linearizability checker: with histories written by hand, and against two
//! brute-force checkers that share no code with it.

#![expect(clippy::unwrap_used, reason = "a test fails by panicking")]

mod agreement;
mod by_permutation;
mod by_subset;
mod fixtures;
mod many_keys;
