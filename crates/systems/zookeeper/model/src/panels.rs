//! The panels beside the cluster.

mod proposals;
mod quorum;
mod tree;
mod votes;

pub(crate) use proposals::discarded;
use scene::{Panel, Window};
use sim::World;
use system_api::Cluster;

use crate::observed_state::ObservedState;

/// All panels, the most important one first.
pub(crate) fn all(world: &World<Cluster>, observed: &ObservedState, window: Window) -> Vec<Panel> {
    vec![
        Panel::Tree(tree::panel(world, observed, window.tree_of)),
        Panel::Quorum(quorum::panel(world)),
        Panel::Table(votes::panel(world)),
        Panel::Log(proposals::panel(world, window.log_first)),
    ]
}
