//! The order of the search: it goes on from the states whose pictures it has seen least often.
//!
//! A state's *look* is what its table and its nodes show, without the names of the nodes, and with
//! only the order of its terms. Most moves change nothing of that, so a search that is breadth first
//! spends its tries on copies. The order changes only how soon a solution is found.

use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};

use protocol::NodeSet;
use scene::{Panel, Tone, Window};
use sim::FixedHasher;
use system_api::Cluster;
use verify::Run;

use super::closed_actions;

pub(super) fn w(name: &str, default: u64) -> u64 {
    std::env::var(name).map_or(default, |it| it.parse().unwrap())
}

/// The states that wait for their turn, the cheapest first.
pub(super) struct Frontier<T> {
    /// By cost, and then in the order of their arrival.
    waiting: BTreeMap<(u64, u64), T>,
    arrivals: u64,
    /// How many states have had each look.
    looks: BTreeMap<u64, u64>,
}

impl<T> Default for Frontier<T> {
    fn default() -> Self {
        Self { waiting: BTreeMap::new(), arrivals: 0, looks: BTreeMap::new() }
    }
}

impl<T> Frontier<T> {
    pub(super) fn is_empty(&self) -> bool {
        self.waiting.is_empty()
    }

    pub(super) fn push(&mut self, cost: u64, state: T) {
        self.arrivals += 1;
        self.waiting.insert((cost, self.arrivals), state);
    }

    pub(super) fn pop(&mut self) -> Option<(u64, T)> {
        self.waiting.pop_first().map(|((cost, _), state)| (cost, state))
    }

    /// Counts the look of a new state, and returns its cost. The `named` nodes keep their names.
    pub(super) fn cost_of(&mut self, run: &Run<Cluster>, named: NodeSet, moves: usize) -> u64 {
        let Look { hash, cells } = Look::of(run, named);
        let count = self.looks.entry(hash).or_default();
        *count += 1;
        // A violation or an action of the script that is done is often a step towards the goal.
        let progress = (run.violations().len() + closed_actions(run)) as u64;
        let steps_left = (run.actions().len() as u64 + 3).saturating_sub(progress);
        let down =
            run.world().hosts().filter(|(_, host)| !host.is_up() || host.paused).count() as u64;
        w("REPEAT", 40) * u64::from(count.ilog2())
            + w("CELL", 5) * cells
            + w("MOVE", 5) * moves as u64
            + w("STEP", 30) * steps_left
            + w("DOWN", 10) * down
    }
}

struct Look {
    hash: u64,
    /// The number of different things in its table.
    cells: u64,
}

/// What one node shows.
#[derive(Default)]
struct NodeLook {
    terms: Vec<u64>,
    rest: FixedHasher,
}

impl Look {
    fn of(run: &Run<Cluster>, named: NodeSet) -> Self {
        let world = run.world();
        let system = world.config().system;
        let is_timed = system.spec().whiteboard.is_timed();
        let mut nodes = Vec::new();
        for (node, host) in world.hosts() {
            let mut look = NodeLook::default();
            let status = system.status(world, node);
            let name = named.contains(node).then_some(node);
            (name, status.role as u8, host.is_up(), host.paused).hash(&mut look.rest);
            if w("BOOTS", 1) == 1 {
                (host.boots > 1).hash(&mut look.rest);
            }
            if w("EPOCH", 1) == 1 {
                look.terms.extend(status.epoch.map(|epoch| epoch.number));
            }
            if is_timed {
                system.condition_values(world, node).hash(&mut look.rest);
            } else {
                host.syncing.is_some().hash(&mut look.rest);
                if let Some(wait) = system.wait(world, node).filter(|_| w("WAIT", 1) == 1) {
                    for requirement in &wait.requirements {
                        requirement.have.count().hash(&mut look.rest);
                    }
                }
            }
            nodes.push(look);
        }

        let mut shared = FixedHasher::default();
        (run.violations().len(), closed_actions(run)).hash(&mut shared);
        let mut cells = 0;
        for panel in system.panels(world, run.observed(), Window::default()) {
            match panel {
                // Where the servers agree by themselves, their logs are only a record of the rest.
                Panel::Log(log) if !is_timed => {
                    let mut entries = Vec::new();
                    for row in &log.rows {
                        let look = &mut nodes[usize::from(row.actor)];
                        for cell in &row.cells {
                            look.terms.push(cell.term);
                            cell.committed.hash(&mut look.rest);
                            entries.push((cell.index, cell.term));
                        }
                    }
                    entries.sort_unstable();
                    entries.dedup();
                    cells += entries.len() as u64;
                }
                Panel::Grid(grid) if !is_timed => {
                    cells += grid.rows.len() as u64;
                    for row in &grid.rows {
                        for (column, cell) in grid.columns.iter().zip(&row.cells) {
                            let hasher = match column.actor {
                                Some(actor) => &mut nodes[usize::from(actor)].rest,
                                None => &mut shared,
                            };
                            (cell.text.is_empty(), cell.is_solid, cell.tone == Tone::Bad)
                                .hash(hasher);
                        }
                    }
                }
                Panel::Tree(tree) => {
                    cells += tree.nodes.len() as u64;
                    (tree.nodes.len(), tree.watches.len()).hash(&mut shared);
                }
                Panel::Log(_)
                | Panel::Grid(_)
                | Panel::Table(_)
                | Panel::Quorum(_)
                | Panel::Console(_)
                | Panel::Chart(_) => {}
            }
        }

        let mut terms: Vec<u64> = nodes.iter().flat_map(|look| &look.terms).copied().collect();
        terms.sort_unstable();
        terms.dedup();
        let mut hash = shared.finish();
        for mut look in nodes {
            for term in look.terms {
                terms.partition_point(|lower| *lower < term).hash(&mut look.rest);
            }
            // A sum does not depend on the order of the nodes.
            hash = hash.wrapping_add(look.rest.finish());
        }
        Self { hash, cells }
    }
}
