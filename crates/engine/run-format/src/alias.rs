//! Aliases between the standard terms and the older forms that files and links store.
//!
//! Links, digests and written files use the stored forms, which never change. Both forms are valid
//! input, and give the same run and the same link.

use super::Trigger;

/// Pairs of a standard term and its stored form.
type Aliases = [(&'static str, &'static str)];

/// The key under which a saved run stores the setting `bug`, which names the injected bug.
pub const BUG_KEY: &str = "flaw";

const SETTING_KEYS: &Aliases = &[("bug", BUG_KEY), ("view-change-timeout", "patience")];
const CONDITIONS: &Aliases =
    &[("immediately", Trigger::IMMEDIATELY), ("invariant violated", Trigger::VIOLATION)];
const FAULT_VERBS: &Aliases =
    &[("reconnect", "heal"), ("speed up", "normal"), ("power off", "power")];
/// Letter case matters here, because two systems may have names that differ only in it.
const INVARIANTS: &Aliases = &[
    ("No lost writes", "Acknowledged writes last"),
    ("Replica consistency", "Equal trees"),
    ("Ephemeral lifetime", "Ephemerals"),
    ("Session ownership", "Own session"),
    ("Step down on disconnect", "Stops in doubt"),
    ("No lost wakeup", "No vain wait"),
    ("No early expiry", "Never early"),
    ("Mutual exclusion per zxid", "One first"),
    ("One-time watches", "One report"),
    ("FIFO client order", "Client order"),
    ("Monotonic epochs", "Epochs grow"),
    ("Learner safety", "True learning"),
    ("Execution agreement", "Same order"),
    ("Request validity", "Only requests"),
    ("Result agreement", "One result"),
    ("Reply correctness", "True answers"),
    ("Checkpoint agreement", "Equal states"),
    ("Unique certificate", "One certificate"),
    ("No equivocation", "One vote"),
];

/// The name of an invariant in files, links, traces and `window.synod`.
pub fn stored_invariant(name: &str) -> &str {
    INVARIANTS.iter().find(|(standard, _)| *standard == name).map_or(name, |(_, stored)| stored)
}

/// The standard name of an invariant, from either form.
pub fn standard_invariant(name: &str) -> &str {
    standard(INVARIANTS, name)
}

/// The stored form of a setting key: `flaw` for `bug`.
pub fn stored_key(key: &str) -> &str {
    stored(SETTING_KEYS, key)
}

/// The standard form of a stored setting key: `bug` for `flaw`.
pub fn standard_key(key: &str) -> &str {
    standard(SETTING_KEYS, key)
}

/// The stored form of a condition: `at once` for `immediately`.
pub fn stored_condition(condition: &str) -> &str {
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

fn standard<'a>(aliases: &Aliases, term: &'a str) -> &'a str {
    aliases.iter().find(|(_, stored)| *stored == term).map_or(term, |(standard, _)| standard)
}

fn stored<'a>(aliases: &Aliases, term: &'a str) -> &'a str {
    let alias = aliases.iter().find(|(standard, _)| standard.eq_ignore_ascii_case(term));
    alias.map_or(term, |(_, stored)| stored)
}
