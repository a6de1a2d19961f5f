//! Which interventions came from one press, and so are undone together.

use std::ops::Range;

/// The indexes of each group of several interventions. A saved run does not have them.
#[derive(Clone, Default)]
pub(super) struct UndoGroups(Vec<Range<usize>>);

impl UndoGroups {
    /// Makes one group of these interventions, which are the last ones.
    pub(super) fn join(&mut self, indexes: Range<usize>) {
        if indexes.len() > 1 {
            self.truncate(indexes.start);
            self.0.push(indexes);
        }
    }

    /// Forgets the groups that reach beyond this many interventions.
    pub(super) fn truncate(&mut self, count: usize) {
        self.0.retain(|group| group.end <= count);
    }

    /// Whether a run with this many interventions would have only a part of some group.
    pub(super) fn is_split_at(&self, count: usize) -> bool {
        self.0.iter().any(|group| group.start < count && count < group.end)
    }
}
