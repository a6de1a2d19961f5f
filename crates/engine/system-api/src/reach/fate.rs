//! What can still become of each entry of given logs.

use run_format::SavedRun;

use crate::Config;

/// Which later leaders have an entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    /// All of them.
    Safe,
    /// It depends on who wins.
    AtRisk,
    /// None of them.
    Lost,
    /// The search has reached its limit.
    Unknown,
}

impl Fate {
    /// Its words in a sentence.
    pub const fn label(self) -> &'static str {
        match self {
            Self::Safe => "safe",
            Self::AtRisk => "at risk",
            Self::Lost => "lost",
            Self::Unknown => "unknown",
        }
    }
}

/// An entry that at least one of the given logs has.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GivenEntry {
    /// Its index, from 1.
    pub index: u64,
    /// Its term.
    pub term: u64,
    /// What can become of it.
    pub fate: Fate,
    /// The fate and its reason, in whole sentences.
    pub reason: String,
}

/// One of the two futures of an entry at risk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EntryFuture {
    /// No log has it any more.
    Overwritten,
    /// A leader has committed it.
    Committed,
}

/// The search for fates, in a run whose given state can occur.
#[derive(Clone, Copy, Debug)]
pub struct FateSearch {
    /// All entries, by index and then by term.
    pub entries: fn(&Config) -> Vec<GivenEntry>,
    /// The moves from the given state to a future of an entry, if the search finds any.
    pub scenario: fn(&Config, &GivenEntry, EntryFuture) -> Option<SavedRun>,
}
