//! How far any node has known its log to be committed on the current branch. It is part of the
//! history, because an entry stays committed when the only node that knew of it has crashed.

use protocol::NodeId;
use sim::World;
use system_api::Cluster;

/// The steps in which the committed part of the logs has grown, in order.
#[derive(Default)]
pub(crate) struct Commits(Vec<Commit>);

/// The first node to know that the entries up to an index are committed.
#[derive(Clone, Copy)]
pub(crate) struct Commit {
    pub(crate) step: u64,
    pub(crate) node: NodeId,
    pub(crate) index: u64,
    /// How often the node had started by then.
    pub(crate) boots: u64,
}

impl Commits {
    /// Records a new step.
    pub(super) fn record(&mut self, world: &World<Cluster>) {
        let Some(log) = world.config().system.spec().log else { return };
        let known = |(node, _)| Some((log.committed(world.process(node)?)?, node));
        let highest = world.hosts().filter_map(known).max_by_key(|(index, _)| *index);
        let before = self.0.last().map_or(0, |commit| commit.index);
        if let Some((index, node)) = highest.filter(|(index, _)| before < *index) {
            let boots = world.host(node).map_or(0, |host| host.boots.into());
            self.0.push(Commit { step: world.steps(), node, index, boots });
        }
    }

    /// Forgets the commits after this many steps.
    pub(super) fn truncate(&mut self, steps: u64) {
        self.0.truncate(self.until(steps).len());
    }

    /// The latest within this many steps.
    pub(crate) fn latest(&self, steps: u64) -> Option<Commit> {
        self.until(steps).last().copied()
    }

    fn until(&self, steps: u64) -> &[Commit] {
        &self.0[..self.0.partition_point(|commit| commit.step <= steps)]
    }
}
