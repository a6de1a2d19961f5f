//! Standard terms for stored words.
//!
//! Links, digests and written files use the stored words, which never change. An alias is replaced
//! by its stored word on input, so both give the same run and the same link.

use super::Trigger;

/// Pairs of a standard term and its stored word.
type Aliases = [(&'static str, &'static str)];

const SETTING_KEYS: &Aliases = &[("bug", "flaw"), ("view-change-timeout", "patience")];
const CONDITIONS: &Aliases =
    &[("immediately", Trigger::IMMEDIATELY), ("invariant violated", Trigger::VIOLATION)];
const FAULT_VERBS: &Aliases =
    &[("reconnect", "heal"), ("speed up", "normal"), ("power off", "power")];

/// The stored form of a setting key: `flaw` for `bug`.
pub fn stored_key(key: &str) -> &str {
    stored(SETTING_KEYS, key)
}

/// The form of a stored setting key that people are shown: `bug` for `flaw`.
pub fn standard_key(key: &str) -> &str {
    SETTING_KEYS.iter().find(|(_, stored)| *stored == key).map_or(key, |(standard, _)| standard)
}

/// The stored form of a condition: `at once` for `immediately`.
pub(super) fn stored_condition(condition: &str) -> &str {
    stored(CONDITIONS, condition)
}

/// The stored form of a fault in lower case: `heal s1` for `reconnect s1`.
pub(super) fn stored_fault(fault: String) -> String {
    let replaced = FAULT_VERBS.iter().find_map(|(standard, stored)| {
        let arguments = fault.strip_prefix(standard)?.strip_prefix(' ')?;
        Some(format!("{stored} {arguments}"))
    });
    replaced.unwrap_or(fault)
}

fn stored<'a>(aliases: &Aliases, word: &'a str) -> &'a str {
    let alias = aliases.iter().find(|(standard, _)| standard.eq_ignore_ascii_case(word));
    alias.map_or(word, |(_, stored)| stored)
}
