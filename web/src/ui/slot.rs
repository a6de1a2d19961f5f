//! The position of a run in a comparison.

use std::fmt::Display;

/// Which of the two runs of a comparison a stage shows. Each has its own element ids.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Slot {
    /// The only run, or the left or upper one.
    #[default]
    First,
    /// The right or lower run.
    Second,
}

impl Slot {
    pub(crate) const fn other(self) -> Self {
        match self {
            Self::First => Self::Second,
            Self::Second => Self::First,
        }
    }

    /// The id of an element on this stage.
    pub(crate) fn id(self, name: impl Display) -> String {
        match self {
            Self::First => name.to_string(),
            Self::Second => format!("{name}-beside"),
        }
    }

    /// The accessible name of a region of this run, which differs from that of the other run.
    pub(crate) fn label(self, name: &str) -> String {
        match self {
            Self::First => name.to_owned(),
            Self::Second => format!("{name}, second run"),
        }
    }
}
