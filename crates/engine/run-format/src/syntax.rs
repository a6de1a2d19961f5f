//! How the value of a setting is read and written, which the format decides by the setting's key.
//!
//! A file or a link is read, normalised and written before its system is known, and in the page
//! before that has loaded. So the format reserves a few keys, and a system chooses a syntax by giving
//! its setting one of them. The catalog's tests check each system against this table.
//!
//! Invariant: a key never changes its syntax, because stored runs would then read differently.

use crate::given::Notation;

/// The key of the number of servers. It settles how many rows a given state has.
pub const SIZE_KEY: &str = "servers";

/// The keys whose values are the user's own text.
pub const TEXT_KEYS: &[&str] = &["services", "metadata", "parameters"];

/// What the value of a setting is made of.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Syntax {
    /// Keywords, numbers and durations.
    Keywords,
    /// The user's own text.
    Text,
    /// A [given state](crate::given), with a row for each server.
    Rows(Notation),
}

impl Syntax {
    /// The syntax of the setting with this key, in any letter case.
    pub fn of(key: &str) -> Self {
        let is_key = |reserved: &str| key.trim().eq_ignore_ascii_case(reserved);
        match Notation::ALL.into_iter().find(|notation| is_key(notation.key())) {
            Some(notation) => Self::Rows(notation),
            None if TEXT_KEYS.iter().copied().any(is_key) => Self::Text,
            None => Self::Keywords,
        }
    }

    /// Whether letter case is part of the value.
    pub const fn is_case_sensitive(self) -> bool {
        match self {
            Self::Text | Self::Rows(Notation::Acceptors) => true,
            Self::Keywords | Self::Rows(Notation::Logs) => false,
        }
    }
}

impl Notation {
    /// Every variant.
    pub const ALL: [Self; 2] = [Self::Logs, Self::Acceptors];

    /// The key of the setting that holds a state in this notation.
    pub const fn key(self) -> &'static str {
        match self {
            Self::Logs => "logs",
            Self::Acceptors => "accepted",
        }
    }
}
