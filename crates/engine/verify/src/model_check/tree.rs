//! The tree of visited states. It holds six bytes for each: the parent, and the index of the move
//! from there. The state itself is rebuilt by replaying the moves from the start.

/// The ID of a state, in order of discovery; the initial state is 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct StateId(pub(super) u32);

impl StateId {
    pub(super) const START: Self = Self(0);

    const fn index(self) -> usize {
        self.0 as usize
    }

    pub(super) const fn next(self) -> Self {
        Self(self.0 + 1)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct MoveIndex(pub(super) u16);

impl MoveIndex {
    pub(super) const fn index(self) -> usize {
        self.0 as usize
    }
}

/// The parent and the choice of each state.
///
/// Invariant: a parent has a lower ID than its children, and the states of a layer are in the order
/// of their parents.
#[derive(Clone, Debug)]
pub(super) struct Tree {
    parents: Vec<StateId>,
    choices: Vec<MoveIndex>,
}

impl Tree {
    pub(super) fn new() -> Self {
        Self { parents: vec![StateId::START], choices: vec![MoveIndex(0)] }
    }

    pub(super) fn len(&self) -> u64 {
        self.parents.len() as u64
    }

    pub(super) fn next_id(&self) -> StateId {
        StateId(u32::try_from(self.parents.len()).expect("`STATES_MAX` bounds the states"))
    }

    pub(super) fn add(&mut self, parent: StateId, choice: MoveIndex) {
        self.parents.push(parent);
        self.choices.push(choice);
    }

    pub(super) fn parent(&self, id: StateId) -> StateId {
        self.parents[id.index()]
    }

    /// The choices that lead from the start to this state.
    pub(super) fn steps_to(&self, id: StateId) -> Vec<MoveIndex> {
        let ancestors = std::iter::successors(Some(id), |id| Some(self.parent(*id)));
        let ancestors = ancestors.take_while(|id| *id != StateId::START);
        let mut steps: Vec<MoveIndex> = ancestors.map(|id| self.choice(id)).collect();
        steps.reverse();
        steps
    }

    pub(super) fn choice(&self, id: StateId) -> MoveIndex {
        self.choices[id.index()]
    }
}
