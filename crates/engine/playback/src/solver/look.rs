//! What a state shows, without the names of its nodes, and with only the order of its terms.

use std::hash::{Hash, Hasher};

use protocol::NodeSet;
use scene::{GridPanel, LogPanel, Order, Panel, Tone, Window};
use sim::FixedHasher;
use system_api::Role;
use system_api::whiteboard::phase_of;

use super::{State, closed_actions};

/// Another violation is often a step towards the goal. So many of them count as that.
const VIOLATIONS_MAX: usize = 3;

/// The look of a state.
pub(super) struct Look {
    /// The hash of its logs, ballots or tree, and of who leads and who is down.
    pub(super) table: u64,
    /// The hash of that and of the smaller things, such as votes, and the tricks that have led to it.
    pub(super) detail: u64,
    /// The number of different things in its table.
    pub(super) cells: u64,
    /// The open actions of its script, and the violations that it lacks.
    pub(super) steps_left: u64,
}

/// What one node shows.
#[derive(Default)]
struct NodeLook {
    /// The terms of its entries.
    terms: Vec<u64>,
    table: FixedHasher,
    detail: FixedHasher,
}

impl Look {
    /// The `named` nodes keep their names.
    pub(super) fn of(state: &State, named: NodeSet) -> Self {
        let run = &state.run;
        let (world, system) = (run.world(), run.world().config().system);
        let is_timed = system.spec().whiteboard.is_timed();
        let highest = system.epoch(world);
        let mut nodes = Vec::new();
        for (node, host) in world.hosts() {
            let (mut look, status) = (NodeLook::default(), system.status(world, node));
            let name = named.contains(node).then_some(node);
            (name, status.role == Role::Leader, host.is_up(), host.paused).hash(&mut look.table);
            (status.role as u8, status.epoch == highest, host.boots > 1).hash(&mut look.detail);
            if is_timed {
                system.condition_values(world, node).hash(&mut look.table);
            } else {
                host.syncing.is_some().hash(&mut look.detail);
                let requirements =
                    system.wait(world, node).map_or_default(|wait| wait.requirements);
                requirements.iter().for_each(|quorum| quorum.have.count().hash(&mut look.detail));
            }
            nodes.push(look);
        }
        if is_timed {
            // A client's next request shows how far it has come.
            for (id, phase) in
                world.packets().filter_map(|(id, _)| Some((id, phase_of(world, id)?)))
            {
                phase.hash(&mut nodes[usize::from(id.from().0)].table);
            }
        }

        let violations = run.violations().len().min(VIOLATIONS_MAX);
        let steps_left = run.actions().len() - closed_actions(run) + VIOLATIONS_MAX - violations;
        let mut shared = FixedHasher::default();
        (steps_left, run.observed().committed).hash(&mut shared);
        let mut cells = 0;
        for panel in system.panels(world, run.observed(), Window::default()) {
            cells += match panel {
                // Where the servers agree by themselves, their logs are only a record of the rest.
                Panel::Log(log) if !is_timed => add_logs(&log, &mut nodes),
                Panel::Grid(grid) if !is_timed => add_grid(&grid, &mut nodes, &mut shared),
                Panel::Tree(tree) => {
                    (tree.nodes.len(), tree.watches.len()).hash(&mut shared);
                    0
                }
                Panel::Log(_)
                | Panel::Grid(_)
                | Panel::Table(_)
                | Panel::Quorum(_)
                | Panel::Console(_)
                | Panel::Chart(_) => 0,
            };
        }

        let mut terms: Vec<u64> = nodes.iter().flat_map(|look| &look.terms).copied().collect();
        terms.order_by(Ord::cmp);
        terms.dedup();
        let mut table = shared.finish();
        state.tricks.hash(&mut shared);
        let mut detail = shared.finish();
        for mut look in nodes {
            for term in look.terms {
                terms.partition_point(|lower| *lower < term).hash(&mut look.table);
            }
            look.table.finish().hash(&mut look.detail);
            // A sum does not depend on the order of the nodes.
            table = table.wrapping_add(look.table.finish());
            detail = detail.wrapping_add(look.detail.finish());
        }
        Self { table, detail, cells: cells as u64, steps_left: steps_left as u64 }
    }
}

/// Returns the number of different entries.
fn add_logs(log: &LogPanel, nodes: &mut [NodeLook]) -> usize {
    let mut entries = Vec::new();
    for row in &log.rows {
        for cell in &row.cells {
            nodes[usize::from(row.actor)].terms.push(cell.term);
            if !entries.contains(&(cell.index, cell.term)) {
                entries.push((cell.index, cell.term));
            }
        }
    }
    entries.len()
}

/// Returns the number of rows.
fn add_grid(grid: &GridPanel, nodes: &mut [NodeLook], shared: &mut FixedHasher) -> usize {
    for row in &grid.rows {
        for (column, cell) in grid.columns.iter().zip(&row.cells) {
            let hasher = match column.actor {
                Some(actor) => &mut nodes[usize::from(actor)].table,
                None => &mut *shared,
            };
            (cell.text.is_empty(), cell.is_solid, cell.tone == Tone::Bad).hash(hasher);
        }
    }
    grid.rows.len()
}
