//! Compiles the generic engine for [`Cluster`] once, for all test binaries.
//!
//! Below `opt-level = 2`, rustc reuses the generic instances that a dependency contains. Without
//! this module, the catalog and the tests of every system would each compile their own copy.

use std::hint::black_box;

use verify::{fuzz, model_check};

use crate::Cluster;

/// Refers to each entry point of the engine. It only has to be compiled; nothing calls it.
#[doc(hidden)]
#[inline(never)]
pub fn precompile() {
    black_box([
        fuzz::run::<Cluster> as *const (),
        fuzz::shrink::<Cluster> as *const (),
        model_check::start::<Cluster> as *const (),
        model_check::check_merges::<Cluster> as *const (),
        model_check::shrink::<Cluster> as *const (),
        model_check::walk::<Cluster> as *const (),
    ]);
}
