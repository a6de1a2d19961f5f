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

/// Lists the bugs of a system, in the order of the menu, as `(variant, notes) => Bug { … }`.
///
/// The variant is what the core takes to inject the bug. The notes are patterns (a trace code and
/// fields) for the events in which it takes effect. This defines `BUGS`, `NOTES` and `core_bug`.
#[macro_export]
macro_rules! bugs {
    (type Variant = $variant_type:ty; $(($variant:expr, $notes:expr $(,)?) => $bug:expr,)*) => {
        /// All bugs, in the order of the menu.
        pub(crate) const BUGS: &[$crate::Bug] = &[$($bug,)*];

        /// The name of each bug, with the patterns of its notes.
        pub(crate) const NOTES: &[(&str, &[&str])] = &[$(($bug.name, &$notes),)*];

        /// The core's variant for one of [`BUGS`].
        pub(crate) fn core_bug(bug: &$crate::Bug) -> $variant_type {
            const VARIANTS: &[$variant_type] = &[$($variant,)*];
            let index = BUGS.iter().position(|known| known.name == bug.name);
            VARIANTS[index.expect("the bug is one of this system")]
        }
    };
}
