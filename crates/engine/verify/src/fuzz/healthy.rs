//! The healthy majority: a quorum of servers that reach each other and the clients. This module
//! repairs one while everything else stays faulty, and finds an existing one. It follows the
//! liveness mode of `TigerBeetle`'s simulator, and the availability condition of Raft §5.1.

use protocol::{Micros, NodeId, NodeSet};
use sim::delay::Delay;
use sim::{
    ActiveFaults, Fault, FaultTarget, Link, PacketState, SelectiveLoss, World, fault_syntax,
};

use super::Fuzzable;
use super::injector::hosts;
use crate::rng::Rng;

pub(super) fn with_disks<S: Fuzzable>(world: &World<S>) -> NodeSet {
    let servers = (0..S::servers(world.config())).map(NodeId);
    let has_disk =
        |server: &NodeId| world.host(*server).is_some_and(|host| host.lost_disk.is_none());
    servers.filter(has_disk).collect()
}

/// Draws a minimal quorum of servers with intact disks.
pub(super) fn draw<S: Fuzzable>(world: &World<S>, rng: &mut Rng) -> NodeSet {
    let is_quorum = S::quorum_test(world);
    let mut candidates: Vec<NodeId> = with_disks(world).iter().collect();
    let mut drawn = Vec::new();
    let mut majority = NodeSet::default();
    while !is_quorum(majority) {
        let Some(server) = rng.pick(&candidates) else { return majority };
        candidates.retain(|other| *other != server);
        drawn.push(server);
        majority.insert(server);
    }
    for server in drawn {
        let smaller = majority.without([server].into_iter().collect());
        if is_quorum(smaller) {
            majority = smaller;
        }
    }
    majority
}

/// The commands that repair these servers, the clients, and the links between all of them, which
/// get this delay. All else stays broken, with two exceptions, since these faults cannot be limited
/// to some links: a loss of all messages continues as losses of each kind, and random duplicates
/// end.
pub(super) fn heal<S: Fuzzable>(
    world: &World<S>,
    majority: NodeSet,
    healthy_delay: Delay,
) -> Vec<String> {
    let nodes = || (0..S::nodes(world.config())).map(NodeId);
    let servers = S::servers(world.config());
    let is_healthy = |node: &NodeId| majority.contains(*node) || servers <= node.0;
    let healthy: Vec<NodeId> = nodes().filter(is_healthy).collect();
    let faulty: Vec<NodeId> = nodes().filter(|node| !is_healthy(node)).collect();
    let boundary = Boundary { active: world.active_faults(), healthy, faulty };
    let mut faults = boundary.nodes();
    faults.extend(boundary.links());
    faults.extend(boundary.groups());
    faults.extend(boundary.losses());
    let kinds = S::params(world.config()).message_kinds;
    faults.extend(boundary.all_losses(kinds, world.setup().network.loss_permille));
    faults.extend(world.active_faults().duplication.map(|(_, delay)| Fault::Duplication(0, delay)));
    let links = pairs(&boundary.healthy).filter(|(a, _)| majority.contains(*a));
    faults.extend(links.map(|link| Fault::Delay(Some(link), healthy_delay)));
    let held = world.packets().filter(|(id, packet)| {
        matches!(packet.state, PacketState::Held(_))
            && is_healthy(&id.from())
            && is_healthy(&id.to())
    });
    faults.extend(held.map(|(id, _)| Fault::Release(id)));
    let name = |node| world.name(node);
    let mut commands = hosts::heal(world, &|node| is_healthy(&node));
    commands.extend(faults.iter().map(|fault| fault_syntax::show(fault, &name)));
    commands
}

/// The commands that stop leaders outside the majority from receiving its messages, while their own
/// messages still reach it.
pub(super) fn cut_to_leaders<S: Fuzzable>(world: &World<S>, majority: NodeSet) -> Vec<String> {
    let name = |node| world.name(node);
    let leaders = S::leaders(world);
    let outside = leaders.iter().filter(|leader| !majority.contains(*leader));
    let cuts =
        outside.flat_map(|leader| majority.iter().map(move |node| Fault::CutOneWay(node, leader)));
    cuts.map(|cut| fault_syntax::show(&cut, &name)).collect()
}

/// The nodes to be repaired, and those that stay faulty.
struct Boundary<'a> {
    active: &'a ActiveFaults,
    healthy: Vec<NodeId>,
    faulty: Vec<NodeId>,
}

fn pairs(nodes: &[NodeId]) -> impl Iterator<Item = (NodeId, NodeId)> {
    nodes.iter().enumerate().flat_map(|(nth, a)| nodes[nth + 1..].iter().map(|b| (*a, *b)))
}

impl Boundary<'_> {
    fn healthy_faulty_pairs(&self) -> impl Iterator<Item = (NodeId, NodeId)> {
        self.healthy.iter().flat_map(|a| self.faulty.iter().map(|b| (*a, *b)))
    }

    /// Ends the faults that affect all links of a healthy node, and reapplies them to its links
    /// with faulty nodes.
    fn nodes(&self) -> Vec<Fault> {
        let active = self.active;
        let mut faults = Vec::new();
        for node in self.healthy.iter().copied() {
            let all_links = FaultTarget::Node(node);
            let flaps = active.flaps.iter().any(|(target, ..)| target.is_same(all_links));
            let clogged = active.clogs.iter().any(|target| target.is_same(all_links));
            let isolated = active.isolated.contains(node);
            if !(flaps || clogged || isolated) {
                continue;
            }
            faults.push(Fault::Heal(node));
            for other in self.faulty.iter().copied() {
                let link = FaultTarget::Link(node, other);
                for (from, to) in [(node, other), (other, node)] {
                    if isolated || active.cuts.contains((from, to)) {
                        faults.push(Fault::CutOneWay(from, to));
                    }
                }
                let is_healed =
                    |target: &FaultTarget| target.is_same(all_links) || target.is_same(link);
                let flap = active.flaps.iter().find(|(target, ..)| is_healed(target));
                faults.extend(flap.map(|(_, period, _)| Fault::Flap(link, *period)));
                if active.clogs.iter().any(is_healed) {
                    faults.push(Fault::Clog(link));
                }
            }
        }
        faults
    }

    /// Ends the faults of single links between healthy nodes.
    fn links(&self) -> Vec<Fault> {
        let is_faulty = |(a, b): &(NodeId, NodeId)| self.active.is_link_faulty(*a, *b);
        pairs(&self.healthy).filter(is_faulty).map(|(a, b)| Fault::HealLink(a, b)).collect()
    }

    /// Ends a partition, a bridge or a ring that separates healthy nodes, and replaces it by cuts
    /// of the other links that it blocked.
    fn groups(&self) -> Vec<Fault> {
        let (none, all) = (ActiveFaults::default, self.active);
        let parts = [
            (ActiveFaults { partition: all.partition.clone(), ..none() }, Fault::EndPartition),
            (ActiveFaults { bridge: all.bridge, ..none() }, Fault::EndBridge),
            (ActiveFaults { ring: all.ring.clone(), ..none() }, Fault::EndRing),
        ];
        let mut faults = Vec::new();
        for (part, endpoint) in parts {
            let apart = |(a, b): &(NodeId, NodeId)| part.blocks(*a, *b, Micros(0));
            if pairs(&self.healthy).any(|pair| apart(&pair)) {
                faults.push(endpoint);
                let cut = self.healthy_faulty_pairs().chain(pairs(&self.faulty)).filter(apart);
                faults.extend(cut.map(|(a, b)| Fault::Cut(a, b)));
            }
        }
        faults
    }

    /// Ends losses of a message kind between healthy nodes, and reapplies them to the faulty nodes.
    fn losses(&self) -> Vec<Fault> {
        let is_healthy =
            |endpoint: Option<NodeId>| endpoint.is_none_or(|node| self.healthy.contains(&node));
        let mut faults = Vec::new();
        let matches = |loss: &&SelectiveLoss| is_healthy(loss.from) && is_healthy(loss.to);
        for loss in self.active.selective_losses.iter().filter(matches) {
            faults.push(Fault::SelectiveLoss(SelectiveLoss { permille: 0, ..loss.clone() }));
            for other in self.faulty.iter().copied() {
                if loss.from.is_none() {
                    faults.push(Fault::SelectiveLoss(SelectiveLoss {
                        from: Some(other),
                        ..loss.clone()
                    }));
                }
                if loss.to.is_none() {
                    faults.push(Fault::SelectiveLoss(SelectiveLoss {
                        to: Some(other),
                        ..loss.clone()
                    }));
                }
            }
        }
        faults
    }

    /// Ends a loss of all messages, and reapplies it to the faulty nodes.
    fn all_losses(&self, kinds: &[&str], permille: u16) -> Vec<Fault> {
        if permille == 0 {
            return Vec::new();
        }
        let mut faults = vec![Fault::Loss(0)];
        for (other, kind) in self.faulty.iter().flat_map(|other| kinds.iter().map(|k| (*other, *k)))
        {
            for (from, to) in [(Some(other), None), (None, Some(other))] {
                let is_higher = |loss: &SelectiveLoss| {
                    loss.kind == kind
                        && (loss.from, loss.to) == (from, to)
                        && permille < loss.permille
                };
                if !self.active.selective_losses.iter().any(is_higher) {
                    let kind = kind.to_owned();
                    faults.push(Fault::SelectiveLoss(SelectiveLoss { kind, from, to, permille }));
                }
            }
        }
        faults
    }
}

/// The largest majority of healthy servers that reach each other, and some client if the system has
/// any, all within this delay. If there are several, it returns the first.
pub(super) fn find<S: Fuzzable>(world: &World<S>, max_delay: Micros) -> Option<NodeSet> {
    let (servers, nodes) = (S::servers(world.config()), S::nodes(world.config()));
    let is_quorum = S::quorum_test(world);
    let healthy = |node: NodeId| is_healthy(world, node);
    let is_connected = |a: NodeId, b: NodeId| a == b || is_link_healthy(world, a, b, max_delay);
    let mut best = NodeSet::default();
    for subset in 1_u32..1 << servers {
        let majority: NodeSet =
            (0..servers).filter(|nth| subset >> nth & 1 == 1).map(NodeId).collect();
        if best.count() < majority.count()
            && is_quorum(majority)
            && majority.iter().all(|a| healthy(a) && majority.iter().all(|b| is_connected(a, b)))
            && (servers == nodes
                || (servers..nodes).map(NodeId).any(|client| {
                    healthy(client) && majority.iter().all(|server| is_connected(server, client))
                }))
        {
            best = majority;
        }
    }
    (!best.is_empty()).then_some(best)
}

fn is_healthy<S: Fuzzable>(world: &World<S>, node: NodeId) -> bool {
    let active = world.active_faults();
    let slow = active.slow_nodes.contains(node)
        || active.slow_cpus.contains(node)
        || active.slow_disks.contains(node)
        || active.disk_stalls.contains(node);
    let Some(host) = world.host(node) else { return false };
    !slow && host.is_up() && !host.paused && host.clocks.drift_ppm == 0
}

/// Whether all messages between two nodes arrive exactly once, within `max_delay`.
fn is_link_healthy<S: Fuzzable>(world: &World<S>, a: NodeId, b: NodeId, max_delay: Micros) -> bool {
    let (active, network) = (world.active_faults(), world.setup().network);
    let cut = [(a, b), (b, a)].into_iter().any(|(from, to)| {
        let matches =
            |endpoint: Option<NodeId>, node| endpoint.is_none_or(|endpoint| endpoint == node);
        active.blocks(from, to, world.now())
            || active.clogs(from, to)
            || active.flaps.iter().any(|(target, ..)| target.covers(from, to))
            || active
                .selective_losses
                .iter()
                .any(|loss| matches(loss.from, from) && matches(loss.to, to))
    });
    let longest = match active.delay(a, b).unwrap_or(network.delay) {
        Delay::Constant { us } => Some(us),
        Delay::Uniform { max_us, .. } => Some(max_us),
        Delay::Exponential { .. } => None,
    };
    let duplicates = active.duplication.is_some();
    !cut && !duplicates
        && network.loss_permille == 0
        && longest.is_some_and(|us| us <= max_delay.0)
        && is_stream_clear(world, a, b, max_delay)
}

/// True unless the nodes are connected by a stream on which later messages would wait behind one
/// that is held or that arrives too late.
fn is_stream_clear<S: Fuzzable>(world: &World<S>, a: NodeId, b: NodeId, max_delay: Micros) -> bool {
    if S::link(world.config(), a, b) == Link::Datagram {
        return true;
    }
    let mut packets = world.packets_on_link(a, b).chain(world.packets_on_link(b, a));
    let drained_at = world.streams_drained_at([a, b].into_iter().collect());
    drained_at.is_none_or(|at| at.0 <= world.now().0 + max_delay.0)
        && !packets.any(|(_, packet)| matches!(packet.state, PacketState::Held(_)))
}
