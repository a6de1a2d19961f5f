//! Warns of an option that the user has entered, but that has no effect.
//!
//! A command only says which options cannot matter, and why. This module knows which were entered.

use std::collections::BTreeSet;
use std::sync::{Mutex, MutexGuard, PoisonError};

use super::print_warning;

/// The options that were entered and have had no warning yet, by their long names: `--seed`.
fn entered() -> MutexGuard<'static, BTreeSet<String>> {
    static ENTERED: Mutex<BTreeSet<String>> = Mutex::new(BTreeSet::new());
    ENTERED.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Records the options on the command line.
pub(crate) fn set_entered(options: BTreeSet<String>) {
    *entered() = options;
}

/// Warns once of each of these options that was entered. The reason follows the word "because".
pub(crate) fn warn(options: &[&str], reason: &str) {
    for option in options {
        if entered().remove(*option) {
            warn_of(option, reason);
        }
    }
}

/// Warns of something that is known to be entered, such as one value of an option.
pub(crate) fn warn_of(entered: &str, reason: &str) {
    print_warning("", &format!("{entered} has no effect, because {reason}"));
}
