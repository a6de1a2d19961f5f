//! The classes of faults from which a group of random runs chooses.

use std::str::FromStr;

use run_format::closest_match;
use serde::{Deserialize, Serialize};

/// A class of random faults.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum FaultClass {
    /// Single messages are lost, or a share of all messages for a while.
    Loss,
    /// Messages arrive late, and so out of order.
    Delays,
    /// Messages between servers arrive again later. Those of clients never do.
    Duplicates,
    /// Servers cannot reach each other.
    Partitions,
    /// Servers are suspended for a while.
    Pauses,
    /// Servers crash or lose power, and restart. No disk is destroyed.
    Crashes,
    /// Clocks drift, or show the wrong time of day.
    Clocks,
    /// The timer `election` expires early.
    Timeouts,
}

impl FaultClass {
    /// Every variant.
    pub const ALL: [Self; 8] = [
        Self::Loss,
        Self::Delays,
        Self::Duplicates,
        Self::Partitions,
        Self::Pauses,
        Self::Crashes,
        Self::Clocks,
        Self::Timeouts,
    ];

    /// The name in a file.
    pub const fn name(self) -> &'static str {
        self.name_and_title().0
    }

    /// The title of a group of runs that has these faults, and no title of its own.
    pub(crate) const fn title(faults: &[Self]) -> &'static str {
        match faults {
            [] => "No faults",
            [only] => only.name_and_title().1,
            _ => "Mixed faults",
        }
    }

    const fn name_and_title(self) -> (&'static str, &'static str) {
        match self {
            Self::Loss => ("loss", "Lost messages"),
            Self::Delays => ("delays", "Late messages"),
            Self::Duplicates => ("duplicates", "Duplicated messages"),
            Self::Partitions => ("partitions", "Partitions"),
            Self::Pauses => ("pauses", "Pauses"),
            Self::Crashes => ("crashes", "Crashes"),
            Self::Clocks => ("clocks", "Wrong clocks"),
            Self::Timeouts => ("timeouts", "Early timeouts"),
        }
    }
}

impl FromStr for FaultClass {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let found = Self::ALL.into_iter().find(|it| it.name().eq_ignore_ascii_case(text.trim()));
        found.ok_or_else(|| unknown_name("fault", text, &Self::ALL.map(Self::name)))
    }
}

/// The message for a name that is not one of the `known` ones.
pub(crate) fn unknown_name(kind: &str, name: &str, known: &[&str]) -> String {
    let name: String = run_format::check::clean_text(name).chars().take(40).collect();
    let closest = closest_match(&name, known.iter().copied()).unwrap_or_default();
    format!("Unknown {kind} “{name}” (choose from {}). Did you mean “{closest}”?", known.join(", "))
}
