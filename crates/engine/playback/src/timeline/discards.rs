//! The log entries that nodes have overwritten or truncated on the current branch. They are part of
//! the history, so the picture strikes out the same ones however a position is reached.

use protocol::{Micros, NodeId};
use scene::LogCell;
use sim::Event;
use system_api::{Cluster, Node};
use verify::Run;

/// The number of discards that are kept. Later ones of a branch are not shown.
const DISCARDS_MAX: usize = 16_384;
/// The number of latest discards that a picture considers.
const RECENT_MAX: usize = 64;

/// The discards of a branch, in order.
#[derive(Default)]
pub(crate) struct Discards(Vec<Discard>);

/// The entries that one step removed from a log.
pub(crate) struct Discard {
    pub(crate) step: u64,
    pub(crate) at: Micros,
    /// The number of stops before it.
    pub(crate) scripted_stops: usize,
    pub(crate) node: NodeId,
    pub(crate) cells: Vec<LogCell>,
}

impl Discards {
    /// Records a new step, which had these events.
    pub(super) fn record(&mut self, run: &Run<Cluster>, events: &[Event<Node>]) {
        let writer = |event: &Event<Node>| {
            if let Event::Wrote { node, .. } = event { Some(*node) } else { None }
        };
        let (world, Some(node)) = (run.world(), events.iter().find_map(writer)) else { return };
        let Some(log) = world.config().system.spec().log else { return };
        let cells = log.discarded(world, node);
        if cells.is_empty() || self.0.len() == DISCARDS_MAX {
            return;
        }
        // The entries stay on the disk until its next fsync, so later writes report them again.
        let previous = self.0.iter().rev().take(RECENT_MAX).find(|it| it.node == node);
        if previous.is_none_or(|it| it.cells != cells) {
            let (step, scripted_stops) = (world.steps(), run.scripted_stops().len());
            self.0.push(Discard { step, at: world.now(), scripted_stops, node, cells });
        }
    }

    /// Forgets the discards after this many steps.
    pub(super) fn truncate(&mut self, steps: u64) {
        self.0.truncate(self.until(steps).len());
    }

    /// The latest discards within this many steps, newest first.
    pub(crate) fn recent(&self, steps: u64) -> impl Iterator<Item = &Discard> {
        self.until(steps).iter().rev().take(RECENT_MAX)
    }

    /// That of this step.
    pub(crate) fn at(&self, step: u64) -> Option<&Discard> {
        self.until(step).last().filter(|discard| discard.step == step)
    }

    fn until(&self, steps: u64) -> &[Discard] {
        &self.0[..self.0.partition_point(|it| it.step <= steps)]
    }
}
