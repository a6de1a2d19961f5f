//! The parts of a system that a step changed, so that most steps need few monitors.

/// A set of parts of a system: those that a step changed, or those that a monitor reads. Each
/// system decides what its seven parts are.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ChangeSet(u8);

impl ChangeSet {
    /// No part.
    pub const NONE: Self = Self(0);
    /// Every part.
    pub const ALL: Self = Self(0x7f);
    /// Set for every step, even one that changes no part. [`Self::ALL`] does not include it.
    pub const STEP: Self = Self(0x80);

    /// The part with this index, from 0 to 6.
    ///
    /// # Panics
    /// If there is no such part.
    pub const fn flag(index: u8) -> Self {
        assert!(index < 7, "a change set has seven parts");
        Self(1 << index)
    }

    /// The union of both sets.
    #[must_use]
    pub const fn union(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    /// Whether the sets have an element in common.
    pub const fn intersects(self, other: Self) -> bool {
        self.0 & other.0 != 0
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_step_flag_is_not_part_of_all() {
        let [first, last] = [0, 6].map(ChangeSet::flag);
        assert!(first.intersects(first.union(last)) && !first.intersects(last));
        assert!(ChangeSet::ALL.intersects(last) && !ChangeSet::NONE.intersects(ChangeSet::ALL));
        assert!(!ChangeSet::ALL.intersects(ChangeSet::STEP));
        assert!(ChangeSet::STEP.intersects(ChangeSet::STEP));
    }
}
