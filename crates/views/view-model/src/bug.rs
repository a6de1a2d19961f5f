//! The description of a bug that can be injected.

use serde::Serialize;

/// An injected bug: it disables one rule of the protocol, to show why the rule is needed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Bug {
    /// The value of the setting `bug`: `old-term-commit`.
    pub name: &'static str,
    /// Its label on the page: `Commit entries of earlier terms by counting`.
    pub label: &'static str,
    /// The behaviour in place of the rule, in a sentence.
    pub behaviour: &'static str,
    /// The expected harm, in a sentence.
    pub harm: &'static str,
    /// The rule's source: `Raft 5.4.2, figure 8`.
    pub source: &'static str,
    /// The invariants that it can violate, by name. One of them is violated first.
    pub violates: &'static [&'static str],
    /// Settings that it needs to do harm, as key and value.
    pub needs: &'static [(&'static str, &'static str)],
    /// Whether a model check finds a violation within its default bounds. If not, fuzzing does.
    pub found_by_model_check: bool,
}
