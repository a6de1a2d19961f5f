//! Two log entries that a rule has compared.

use crate::model::{ActorId, Scene};

/// An index in the log of a node, which need not have an entry there.
pub type LogPlace = (ActorId, u64);

/// A comparison of two logs, which the picture marks in both.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LogComparison {
    /// The entry of the node that has compared them.
    pub own: LogPlace,
    /// The entry that a message has named.
    pub other: LogPlace,
    /// What it has found.
    pub verdict: LogVerdict,
}

/// The result of a [`LogComparison`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LogVerdict {
    /// Both have the same entry.
    Match,
    /// The node has no such entry.
    Missing,
    /// The node's entry has the first term, and the other one the second.
    Conflict(u64, u64),
    /// The other log ends in an earlier term. The terms are in the same order.
    EarlierTerm(u64, u64),
    /// The other log ends in the same term, but is shorter.
    Shorter,
}

impl LogComparison {
    /// Whether the message was refused.
    pub fn has_failed(&self) -> bool {
        self.verdict != LogVerdict::Match
    }

    /// The result in a few words, for the line below the logs.
    pub fn describe(&self, scene: &Scene) -> String {
        let ((node, index), (other, other_index)) = (self.own, self.other);
        let (node, other) = (scene.shown_name(node), scene.shown_name(other));
        match self.verdict {
            LogVerdict::Match => format!("{node}: entry {index} matches"),
            LogVerdict::Missing => format!("{node} has no entry {index}"),
            LogVerdict::Conflict(own, wanted) => format!("entry {index}: term {own}, not {wanted}"),
            LogVerdict::EarlierTerm(own, term) => format!("{other}: last term {term} < {own}"),
            LogVerdict::Shorter => format!("{other}: last index {other_index} < {index}"),
        }
    }
}

impl Scene {
    /// The newest comparison that marks this place.
    pub fn comparison_at(&self, place: LogPlace) -> Option<&LogComparison> {
        // An empty log is marked where its first entry would be.
        let is_here = |(actor, index): LogPlace| (actor, index.max(1)) == place;
        self.comparisons
            .iter()
            .find(|comparison| is_here(comparison.own) || is_here(comparison.other))
    }
}
