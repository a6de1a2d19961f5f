//! Shows on a node that its disk or its CPU is the bottleneck. This is the same for every system.

use protocol::NodeId;
use scene::{StateLine, Tone};
use sim::World;
use system_api::Cluster;
use view_model::NodeView;

/// An fsync of this length is worth showing, even if no fault has caused it.
const LONG_FSYNC_US: u64 = 100_000;

/// Puts the node's bottleneck, if it has one, into its first state line.
pub(super) fn show(view: &mut NodeView, world: &World<Cluster>, node: NodeId) {
    let Some(line) = line(view, world, node) else { return };
    if view.state.is_empty() && view.tally.is_none() {
        // A state line hides the caption.
        view.state.extend(view.caption.iter().next().map(StateLine::plain));
    }
    // A node has two lines. The emphasised one is kept, or else the second.
    if 1 < view.state.len() {
        let is_first_kept = view.state[0].is_strong && !view.state[1].is_strong;
        view.state.remove(usize::from(is_first_kept));
    }
    view.state.insert(0, line);
}

/// Whether the node is held up by an fsync that is worth showing.
pub(super) fn waits_for_disk(view: &NodeView, world: &World<Cluster>, node: NodeId) -> bool {
    line(view, world, node).is_some_and(|line| line.is_strong)
}

fn line(view: &NodeView, world: &World<Cluster>, node: NodeId) -> Option<StateLine> {
    let (host, faults) = (world.host(node).filter(|host| host.is_up())?, world.active_faults());
    let waiting = |text| Some(StateLine::strong(text, Tone::Warning));
    let slow = |text| Some(StateLine { tone: Tone::Warning, ..StateLine::plain(text) });
    let stalls = faults.disk_stalls.contains(node);
    match host.syncing {
        Some(_) if stalls || view.is_blocked => waiting("blocked on fsync"),
        Some(sync) if LONG_FSYNC_US <= sync.due.0 - sync.began.0 => waiting("waits for fsync"),
        _ if stalls || faults.slow_disks.contains(node) => slow("slow disk"),
        _ if faults.slow_cpus.contains(node) => slow("slow CPU"),
        _ => None,
    }
}
