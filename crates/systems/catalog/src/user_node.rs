//! The system that runs a user's own code.
//!
//! It is not among the built-in systems, because it has no scenarios and does nothing without a
//! program. [`listing`](crate::listing) finds it all the same, so its runs open like any other.

pub use javascript_model::{
    NO_ERRORS, VALID_PROBLEM, Workload, ends_without_verdict, install_engine, problem_files,
    recovery_us, run, uses_maelstrom, with_problem, with_program,
};
use system_api::SystemEntry;

use crate::systems::{Listing, strip_tools};

/// Its name in files and links.
pub const NAME: &str = javascript_model::ENTRY.name;

/// The system, which the release page has in a part of its own.
pub static LISTING: Listing =
    Listing::new(javascript_model::ENTRY, &[], Some("javascript"), || {
        static ENTRY: SystemEntry = strip_tools(&javascript_model::ENTRY);
        system_api::in_part!(
            javascript,
            fn javascript_model() -> &'static SystemEntry {
                &ENTRY
            }
        )
    });
