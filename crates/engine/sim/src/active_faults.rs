//! The active faults of links, disks and CPUs.

use protocol::{Micros, NodeId, NodeSet, SortedMap, SortedSet};

use crate::delay::Delay;
use crate::fault::{Bridge, Fault, FaultTarget, FlapPeriod, SelectiveLoss, ordered};

/// The faults of links, disks and CPUs that are currently active.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct ActiveFaults {
    /// The groups of the partition; empty if there is none.
    pub partition: Vec<NodeSet>,
    /// Two sides that do not reach each other.
    pub bridge: Option<Bridge>,
    /// Nodes that reach only their neighbours, in the order of the ring.
    pub ring: Vec<NodeId>,
    /// Nodes cut off from all others.
    pub isolated: NodeSet,
    /// Cut links, one direction each.
    pub cuts: SortedSet<(NodeId, NodeId)>,
    /// The flapping connections, each with its period and its start time.
    pub flaps: Vec<(FaultTarget, FlapPeriod, Micros)>,
    /// The nodes and links whose messages are held back.
    pub clogs: Vec<FaultTarget>,
    /// Kinds of messages that are lost.
    pub selective_losses: Vec<SelectiveLoss>,
    /// The per-mille rate of duplicated messages, and the extra delay of the copy.
    pub duplication: Option<(u16, Delay)>,
    /// Slow nodes and their factors.
    pub slow_nodes: SortedMap<NodeId, u32>,
    /// Slow CPUs and their factors.
    pub slow_cpus: SortedMap<NodeId, u32>,
    /// Per-link delays, keyed with the lower node ID first.
    pub delays: SortedMap<(NodeId, NodeId), Delay>,
    /// Per-node fsync latencies.
    pub slow_disks: SortedMap<NodeId, Delay>,
    /// The nodes that handle no input during an fsync, each with the latency of that fsync.
    pub disk_stalls: SortedMap<NodeId, Delay>,
    /// See [`Fault::StopClock`].
    pub is_clock_stopped: bool,
    /// See [`Fault::Whiteboard`]. The clock is then stopped too.
    pub is_whiteboard: bool,
}

impl ActiveFaults {
    /// Whether messages from `from` to `to` are blocked at this time.
    pub fn blocks(&self, from: NodeId, to: NodeId, at: Micros) -> bool {
        self.isolated.contains(from)
            || self.isolated.contains(to)
            || self.cuts.contains((from, to))
            || (!self.partition.is_empty() && self.side(from) != self.side(to))
            || self.bridge.is_some_and(|bridge| bridge.blocks(from, to))
            || self.ring_separates(from, to)
            || self.flaps.iter().any(|(target, period, since)| {
                let phase_us = at.0.saturating_sub(since.0) % (period.off.0 + period.on.0);
                target.covers(from, to) && phase_us < period.off.0
            })
    }

    /// Whether both nodes are on the ring but are not neighbours. Each node reaches equally many
    /// nodes on either side, just enough to form a majority with itself.
    fn ring_separates(&self, from: NodeId, to: NodeId) -> bool {
        let position = |node| self.ring.iter().position(|other| *other == node);
        let (Some(a), Some(b)) = (position(from), position(to)) else { return false };
        let (len, distance) = (self.ring.len(), a.abs_diff(b));
        distance.min(len - distance) > (len / 2).div_ceil(2)
    }

    /// Whether messages from `from` to `to` are held back.
    pub fn clogs(&self, from: NodeId, to: NodeId) -> bool {
        self.clogs.iter().any(|target| target.covers(from, to))
    }

    /// The per-mille loss rate of this message kind on a link.
    pub(crate) fn loss_permille(&self, kind: &str, from: NodeId, to: NodeId) -> u16 {
        let matching = self.selective_losses.iter().filter(|loss| {
            let sender_matches = loss.from.is_none_or(|node| node == from);
            // Commands are in lower case, but the types of a user's messages need not be.
            loss.kind.eq_ignore_ascii_case(kind)
                && sender_matches
                && loss.to.is_none_or(|node| node == to)
        });
        matching.map(|loss| loss.permille).max().unwrap_or(0)
    }

    /// The factor by which slow nodes multiply the latency of a link.
    pub fn slowdown(&self, a: NodeId, b: NodeId) -> u32 {
        let factor_of = |node| self.slow_nodes.get(node).copied().unwrap_or(1);
        factor_of(a).max(factor_of(b))
    }

    /// The delay of a link, if it overrides the network's.
    pub fn delay(&self, a: NodeId, b: NodeId) -> Option<Delay> {
        self.delays.get(ordered(a, b)).copied()
    }

    /// Whether the node is isolated, or is an endpoint of a cut, flapping or clogged link.
    pub fn touches(&self, node: NodeId) -> bool {
        self.isolated.contains(node)
            || self.cuts.iter().any(|((from, to), ())| from == node || to == node)
            || self.flaps.iter().any(|(target, ..)| target.touches(node))
            || self.clogs.iter().any(|target| target.touches(node))
    }

    /// Whether the link itself is cut in either direction, flapping or clogged.
    pub fn is_link_faulty(&self, a: NodeId, b: NodeId) -> bool {
        let link = FaultTarget::Link(a, b);
        self.cuts.contains((a, b))
            || self.cuts.contains((b, a))
            || self.flaps.iter().any(|(target, ..)| target.is_same(link))
            || self.clogs.iter().any(|target| target.is_same(link))
    }

    fn side(&self, node: NodeId) -> Option<usize> {
        self.partition.iter().position(|group| group.contains(node))
    }

    /// Whether any link is partitioned, cut, flapping or clogged.
    pub fn has_link_faults(&self) -> bool {
        let groups = self.partition.is_empty() && self.bridge.is_none() && self.ring.is_empty();
        let links = self.cuts.is_empty() && self.flaps.is_empty() && self.clogs.is_empty();
        !(groups && links && self.isolated.is_empty())
    }

    /// Applies or repairs a fault of connectivity, speed or reliability.
    #[expect(clippy::wildcard_enum_match_arm, reason = "`apply_other` handles the rest")]
    pub(crate) fn apply(&mut self, fault: &Fault, now: Micros) {
        match fault {
            Fault::Partition(groups) => self.partition.clone_from(groups),
            Fault::EndPartition => self.partition.clear(),
            Fault::Isolate(node) => {
                self.isolated.insert(*node);
            }
            Fault::Cut(a, b) => {
                self.cuts.insert((*a, *b), ());
                self.cuts.insert((*b, *a), ());
            }
            Fault::CutOneWay(from, to) => set(&mut self.cuts, (*from, *to), Some(())),
            Fault::Bridge(bridge) => self.bridge = Some(*bridge),
            Fault::EndBridge => self.bridge = None,
            Fault::Ring(ring) => self.ring.clone_from(ring),
            Fault::EndRing => self.ring.clear(),
            Fault::Flap(target, period) => {
                self.flaps.retain(|(other, ..)| !other.is_same(*target));
                self.flaps.push((*target, *period, now));
            }
            Fault::Clog(target) => {
                self.clogs.retain(|other| !other.is_same(*target));
                self.clogs.push(*target);
            }
            Fault::Unclog(target) => self.clogs.retain(|other| !other.is_same(*target)),
            Fault::Heal(node) => self.heal(&|target| target.touches(*node)),
            Fault::HealLink(a, b) => self.heal(&|target| target.is_same(FaultTarget::Link(*a, *b))),
            Fault::HealAll => {
                self.partition.clear();
                self.bridge = None;
                self.ring.clear();
                self.heal(&|_| true);
            }
            _ => self.apply_other(fault),
        }
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "the world passes no other faults")]
    fn apply_other(&mut self, fault: &Fault) {
        match fault {
            Fault::SelectiveLoss(loss) => self.set_loss(loss),
            Fault::Duplication(0, _) => self.duplication = None,
            Fault::Duplication(permille, delay) => self.duplication = Some((*permille, *delay)),
            Fault::Slow(node, factor) => set(&mut self.slow_nodes, *node, Some(*factor)),
            Fault::NormalSpeed(node) => set(&mut self.slow_nodes, *node, None),
            Fault::Delay(Some((a, b)), delay) => {
                set(&mut self.delays, ordered(*a, *b), Some(*delay));
            }
            Fault::ResetDelay(a, b) => set(&mut self.delays, ordered(*a, *b), None),
            Fault::Cpu(node, factor) => set(&mut self.slow_cpus, *node, *factor),
            Fault::Fsync(node, delay) => set(&mut self.slow_disks, *node, *delay),
            Fault::DiskStall(node, delay) => set(&mut self.disk_stalls, *node, *delay),
            Fault::StopClock => self.is_clock_stopped = true,
            Fault::Whiteboard => (self.is_clock_stopped, self.is_whiteboard) = (true, true),
            Fault::RunClock | Fault::Live => {
                (self.is_clock_stopped, self.is_whiteboard) = (false, false);
            }
            _ => unreachable!("the world passes only faults of links, speed and reliability"),
        }
    }

    /// Sets the loss rate of a message kind on a link, replacing any earlier one. A rate of 0 ends
    /// the loss.
    pub(crate) fn set_loss(&mut self, loss: &SelectiveLoss) {
        let ends = (&loss.kind, loss.from, loss.to);
        self.selective_losses.retain(|other| (&other.kind, other.from, other.to) != ends);
        if loss.permille > 0 {
            self.selective_losses.push(loss.clone());
        }
    }

    /// Ends the isolations, cuts, flaps and clogs of the targets that `should_heal` selects.
    pub(crate) fn heal(&mut self, should_heal: &dyn Fn(FaultTarget) -> bool) {
        let isolated = self.isolated.iter().filter(|node| !should_heal(FaultTarget::Node(*node)));
        self.isolated = isolated.collect();
        self.cuts.retain(|(from, to), ()| !should_heal(FaultTarget::Link(from, to)));
        self.flaps.retain(|(target, ..)| !should_heal(*target));
        self.clogs.retain(|target| !should_heal(*target));
    }
}

/// Inserts the value, or removes the key if there is none.
fn set<K: Ord + Copy, V>(map: &mut SortedMap<K, V>, key: K, value: Option<V>) {
    match value {
        Some(value) => map.insert(key, value),
        None => map.remove(key),
    };
}

#[cfg(test)]
mod tests {
    use super::*;

    fn set(nodes: &[u8]) -> NodeSet {
        nodes.iter().copied().map(NodeId).collect()
    }

    #[test]
    fn unlisted_nodes_form_one_side_of_partition() {
        let active_faults =
            ActiveFaults { partition: vec![set(&[0, 1]), set(&[2])], ..ActiveFaults::default() };
        for (from, to, blocked) in
            [(0, 1, false), (0, 2, true), (0, 3, true), (3, 4, false), (2, 3, true)]
        {
            let blocks = active_faults.blocks(NodeId(from), NodeId(to), Micros(0));
            assert_eq!(blocks, blocked, "{from} to {to}");
        }
    }

    #[test]
    fn one_way_cut_is_directional() {
        let cuts = [((NodeId(0), NodeId(1)), ())].into_iter().collect();
        let active_faults = ActiveFaults { cuts, ..ActiveFaults::default() };
        let blocks = |from, to| active_faults.blocks(NodeId(from), NodeId(to), Micros(0));
        assert!(blocks(0, 1) && !blocks(1, 0));
    }

    #[test]
    fn slower_endpoint_determines_slowdown() {
        let slow_nodes = [(NodeId(0), 10), (NodeId(1), 3)].into_iter().collect();
        let active_faults = ActiveFaults { slow_nodes, ..ActiveFaults::default() };
        assert_eq!(active_faults.slowdown(NodeId(0), NodeId(1)), 10);
        assert_eq!(active_faults.slowdown(NodeId(2), NodeId(1)), 3);
        assert_eq!(active_faults.slowdown(NodeId(2), NodeId(3)), 1);
    }

    #[test]
    fn ring_partition_gives_distinct_majorities() {
        for (count, reachable) in [(4, 3), (5, 3), (6, 5), (7, 5), (8, 5), (9, 5)] {
            let ring: Vec<NodeId> = (0..count).map(NodeId).collect();
            let active_faults = ActiveFaults { ring: ring.clone(), ..ActiveFaults::default() };
            let senders = |to: NodeId| -> NodeSet {
                let from = ring.iter().copied();
                from.filter(|from| !active_faults.blocks(*from, to, Micros(0))).collect()
            };
            let all: Vec<NodeSet> = ring.iter().map(|node| senders(*node)).collect();
            assert!(all.iter().all(|set| set.count() == reachable), "{count}: {all:?}");
            assert!(u64::from(count) < 2 * reachable && reachable < u64::from(count));
            for (i, set) in all.iter().enumerate() {
                assert!(all[..i].iter().all(|other| other != set), "{count}: {all:?}");
            }
        }
    }

    #[test]
    fn flapping_link_starts_down() {
        let period = FlapPeriod { off: Micros(20_000), on: Micros(30_000) };
        let flaps = vec![(FaultTarget::Link(NodeId(1), NodeId(0)), period, Micros(1_000))];
        let active_faults = ActiveFaults { flaps, ..ActiveFaults::default() };
        for (at, off) in
            [(1_000, true), (20_999, true), (21_000, false), (50_999, false), (51_000, true)]
        {
            assert_eq!(active_faults.blocks(NodeId(0), NodeId(1), Micros(at)), off, "{at}");
            assert!(!active_faults.blocks(NodeId(0), NodeId(2), Micros(at)));
        }
    }
}
