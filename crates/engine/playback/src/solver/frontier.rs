//! The order of the search: it goes on from the states that look newest.
//!
//! Most moves change nothing in the picture, so a search that is breadth first spends its tries on
//! copies. Two orders take turns here. One follows new logs as deep as they lead, which finds Figure 8.
//! The other also sees votes, restarts and held messages, and stays near the start, which finds the
//! harm that a single trick does. The order changes only how soon a solution is found.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BinaryHeap};

use super::look::Look;

/// The weights of the order that goes deep. They and the next were tuned on the built-in challenges,
/// and only their ratios matter.
mod deep {
    /// For each earlier state with the same table.
    pub(super) const REPEAT: u64 = 20;
    pub(super) const CELL: u64 = 10;
    pub(super) const MOVE: u64 = 1;
    pub(super) const FAULT: u64 = 100;
    pub(super) const RARE_MOVES: u64 = 200;
}

/// The weights of the order that stays near the start.
mod near {
    /// For each doubling of the states with the same details.
    pub(super) const REPEAT: u64 = 40;
    pub(super) const CELL: u64 = 10;
    pub(super) const MOVE: u64 = 15;
    pub(super) const EPOCH: u64 = 20;
    pub(super) const RARE_MOVES: u64 = 30;
}

/// In both orders, the weight of each step that the goal still lacks.
const STEP_LEFT: u64 = 50;

/// The place of a state in each of the two orders. The lowest goes first.
#[derive(Clone, Copy, Default)]
pub(super) struct Costs([u64; 2]);

impl Costs {
    /// The costs of the rare moves of a state with these costs.
    pub(super) const fn of_rare_moves(self) -> Self {
        Self([self.0[0] + deep::RARE_MOVES, self.0[1] + near::RARE_MOVES])
    }
}

/// What it has taken to reach a state.
#[derive(Clone, Copy, Default)]
pub(super) struct Distance {
    pub(super) moves: u64,
    /// The moves that have begun a higher term, ballot or view.
    pub(super) epochs: u64,
    /// The crashes, and where time passes the moves that leave out a node.
    pub(super) faults: u64,
}

/// The states that wait for their turn.
pub(super) struct Frontier<T> {
    /// In the order of their arrival. A state is taken out when either order reaches it.
    states: Vec<Option<(Costs, T)>>,
    /// For each order, the cost and the index of each state.
    orders: [BinaryHeap<Reverse<(u64, usize)>>; 2],
    /// For each order, how many states have had each look.
    counts: [BTreeMap<u64, u64>; 2],
    turn: usize,
    waiting: usize,
}

impl<T> Frontier<T> {
    /// With only the start of the search.
    pub(super) fn new(start: T) -> Self {
        let (orders, counts) = Default::default();
        let mut frontier = Self { states: Vec::new(), orders, counts, turn: 0, waiting: 0 };
        frontier.push(Costs::default(), start);
        frontier
    }

    pub(super) const fn is_empty(&self) -> bool {
        self.waiting == 0
    }

    pub(super) fn push(&mut self, costs: Costs, state: T) {
        for (order, cost) in self.orders.iter_mut().zip(costs.0) {
            order.push(Reverse((cost, self.states.len())));
        }
        self.states.push(Some((costs, state)));
        self.waiting += 1;
    }

    pub(super) fn pop(&mut self) -> Option<(Costs, T)> {
        self.turn = 1 - self.turn;
        loop {
            let Reverse((_, index)) = self.orders[self.turn].pop()?;
            if let Some(state) = self.states[index].take() {
                self.waiting -= 1;
                return Some(state);
            }
        }
    }

    /// Counts the look of a new state, and returns its costs.
    pub(super) fn costs(&mut self, look: &Look, distance: Distance) -> Costs {
        let [table_count, detail_count] =
            [(0, look.table), (1, look.detail)].map(|(order, hash)| {
                let count = self.counts[order].entry(hash).or_default();
                *count += 1;
                *count
            });
        let Distance { moves, epochs, faults } = distance;
        let deep = deep::REPEAT * table_count
            + deep::CELL * look.cells
            + deep::MOVE * moves
            + deep::FAULT * faults;
        let near = near::REPEAT * u64::from(detail_count.ilog2())
            + near::CELL * look.cells
            + near::MOVE * moves
            + near::EPOCH * epochs;
        let unmet = STEP_LEFT * look.steps_left;
        Costs([deep + unmet, near + unmet])
    }
}
