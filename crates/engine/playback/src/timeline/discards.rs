//! The log entries that nodes have overwritten or truncated on the current branch. They are part of
//! the history, so the picture strikes out the same ones however a position is reached.

use protocol::{Micros, NodeId};
use scene::{LogCell, LogPanel};
use sim::Event;
use system_api::{Cluster, Node};
use verify::Run;

use super::Simulation;

/// A discarded entry is shown this long, and in any case at the next pause point.
const SHOWN_US: u64 = 500_000;
/// The number of discards that are kept. Later ones of a branch are not shown.
const DISCARDS_MAX: usize = 16_384;
/// The number of latest discards that a picture considers.
const RECENT_MAX: usize = 64;

/// The discards of a branch, in order.
#[derive(Default)]
pub(super) struct Discards(Vec<Discard>);

/// The entries that one step removed from a log.
struct Discard {
    step: u64,
    at: Micros,
    /// The number of pause points before it.
    pause_points: usize,
    node: NodeId,
    cells: Vec<LogCell>,
}

impl Discards {
    /// Records a new step, which had these events.
    pub(super) fn record(&mut self, run: &Run<Cluster>, events: &[Event<Node>]) {
        let writer = |event: &Event<Node>| {
            if let Event::Wrote { node, .. } = event { Some(*node) } else { None }
        };
        let (world, Some(node)) = (run.world(), events.iter().find_map(writer)) else { return };
        let Some(log) = world.config().system.log() else { return };
        let cells = log.discarded(world, node);
        if cells.is_empty() || self.0.len() == DISCARDS_MAX {
            return;
        }
        // The entries stay on the disk until its next fsync, so later writes report them again.
        let previous = self.0.iter().rev().take(RECENT_MAX).find(|it| it.node == node);
        if previous.is_none_or(|it| it.cells != cells) {
            let (step, pause_points) = (world.steps(), run.pause_points().len());
            self.0.push(Discard { step, at: world.now(), pause_points, node, cells });
        }
    }

    /// Forgets the discards after this many steps.
    pub(super) fn truncate(&mut self, steps: u64) {
        self.0.truncate(self.until(steps).len());
    }

    fn until(&self, steps: u64) -> &[Discard] {
        &self.0[..self.0.partition_point(|it| it.step <= steps)]
    }
}

impl Simulation {
    /// Adds the recently discarded entries to the rows of the logs.
    pub(super) fn strike_out(&self, panel: &mut LogPanel) {
        let (reached, is_paused) =
            (self.run.pause_points().len(), self.pause_point_here().is_some());
        let is_shown = |it: &&Discard| {
            self.at.0 <= it.at.0 + SHOWN_US
                || (is_paused && reached == it.pause_points + 1)
                || (reached == it.pause_points && self.has_pause_point_left())
        };
        let window = panel.first..panel.first + LogPanel::COLUMNS_MAX;
        let recent = self.discards.until(self.step_count()).iter().rev().take(RECENT_MAX);
        for discard in recent.filter(is_shown) {
            let Some(row) = panel.rows.iter_mut().find(|row| row.actor == discard.node.0) else {
                continue;
            };
            for old in discard.cells.iter().filter(|cell| window.contains(&cell.index)) {
                // A crash before the fsync brings the entry back.
                let is_back = row.cell(old.index).is_some_and(|it| {
                    (it.term, &it.name, &it.text) == (old.term, &old.name, &old.text)
                });
                if !is_back && row.discarded_cell(old.index).is_none() {
                    row.discarded.push(old.clone());
                }
            }
        }
    }
}
