//! The reasons for a teacher to look at a row before its points count.

use std::fmt;

use serde::{Deserialize, Serialize};

/// One such reason, with its details. The gravest is the least.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(super) enum Doubt {
    /// A check has no verdict.
    NoVerdict(String),
    /// The submission also has a copy of the file that `--main` names, or files of other students.
    Guess(String),
    /// The code requires a file that was not handed in.
    MissingFile(String),
    /// The code has failed before any of its logic was tested.
    NoStart(String),
    /// The code did not run as it was handed in.
    Repair(String),
}

/// The kind comes first, so that a sorted column has the rows of each kind together.
impl fmt::Display for Doubt {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NoVerdict(details) => write!(f, "no verdict: {details}"),
            Self::Guess(details) => write!(f, "guess: {details}"),
            Self::MissingFile(details) => write!(f, "missing file: {details}"),
            Self::NoStart(details) => write!(f, "does not start: {details}"),
            Self::Repair(details) => write!(f, "repaired: {details}"),
        }
    }
}
