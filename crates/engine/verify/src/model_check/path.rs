//! The states along one path from the start.
//!
//! Neighbours in a breadth-first layer share most of their path, since a layer is in the order of
//! its parents. So the next state is rebuilt from the last one that both paths share.

use super::tree::{StateId, Tree};

/// Invariant: the first state is the initial one, and the IDs ascend. The slots from `len` on hold
/// discarded states, whose memory is reused.
pub(super) struct StatePath<T> {
    states: Vec<(StateId, T)>,
    len: usize,
    missing: Vec<StateId>,
}

impl<T: Clone> StatePath<T> {
    pub(super) fn new(start: T) -> Self {
        Self { states: vec![(StateId::START, start)], len: 1, missing: Vec::new() }
    }

    pub(super) fn start(&self) -> &T {
        &self.states[0].1
    }

    /// The current state, with its ID.
    pub(super) fn end(&self) -> &(StateId, T) {
        &self.states[self.len - 1]
    }

    /// Moves to a state. `rebuild` receives the ID of each missing state, its parent, and the slot
    /// to fill.
    pub(super) fn go_to(
        &mut self,
        tree: &Tree,
        id: StateId,
        mut rebuild: impl FnMut(StateId, &T, &mut T),
    ) {
        let mut shared = id;
        while self.end().0 != shared {
            if shared < self.end().0 {
                self.len -= 1;
            } else {
                self.missing.push(shared);
                shared = tree.parent(shared);
            }
        }
        while let Some(id) = self.missing.pop() {
            if self.len == self.states.len() {
                self.states.push(self.end().clone());
            }
            let (before, after) = self.states.split_at_mut(self.len);
            after[0].0 = id;
            rebuild(id, &before[self.len - 1].1, &mut after[0].1);
            self.len += 1;
        }
    }
}
