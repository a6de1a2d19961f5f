//! Faults of the links between nodes.

use protocol::{NodeId, NodeSet};

use super::super::Fuzzable;
use super::{FaultInjector, FaultWithRepair};

impl<S: Fuzzable> FaultInjector<'_, S> {
    /// Separates a leader, at most half of the other servers, and some of the clients from the
    /// rest.
    pub(super) fn partition_leader(&mut self, leader: Option<NodeId>) -> Option<FaultWithRepair> {
        let leaders: Vec<NodeId> = S::leaders(self.world).iter().collect();
        let leader = leader.or_else(|| self.rng.pick(&leaders)).or_else(|| self.server())?;
        let servers = S::servers(self.world.config());
        let mut side: NodeSet = std::iter::once(leader).collect();
        for _ in 0..self.rng.below(u64::from(servers - 1) / 2 + 1) {
            side.insert(self.server()?);
        }
        self.add_clients(&mut side, 500);
        self.split_off(side)
    }

    pub(super) fn partition(&mut self, node: NodeId) -> Option<FaultWithRepair> {
        let mut side: NodeSet = std::iter::once(node).collect();
        for other in (0..S::nodes(self.world.config())).map(NodeId) {
            if self.rng.permille(500) {
                side.insert(other);
            }
        }
        self.split_off(side)
    }

    /// Splits the servers into two sides that reach each other through one server only.
    pub(super) fn bridge(&mut self, via: NodeId) -> Option<FaultWithRepair> {
        let mut sides = [NodeSet::default(); 2];
        for server in (0..S::servers(self.world.config())).map(NodeId) {
            if server != via {
                sides[usize::from(self.rng.permille(500))].insert(server);
            }
        }
        let [one, other] = sides.map(|side| self.names(side));
        if one.is_empty() || other.is_empty() {
            return None;
        }
        let via = self.world.name(via);
        self.temporary(format!("bridge {one} | {other} over {via}"), "heal bridge".to_owned())
    }

    /// All servers on a ring, starting with this one.
    pub(super) fn ring(&mut self, first: NodeId) -> Option<FaultWithRepair> {
        let mut remaining: Vec<NodeId> = (0..S::servers(self.world.config())).map(NodeId).collect();
        remaining.retain(|server| *server != first);
        let mut ring = vec![self.world.name(first)];
        while let Some(next) = self.rng.pick(&remaining) {
            remaining.retain(|server| *server != next);
            ring.push(self.world.name(next));
        }
        self.temporary(format!("ring {}", ring.join(" ")), "heal ring".to_owned())
    }

    /// Cuts the link to another server. The `separator` between the two names selects one direction
    /// or both.
    pub(super) fn cut(&mut self, node: NodeId, separator: &str) -> Option<FaultWithRepair> {
        let (name, other) = (self.world.name(node), self.world.name(self.other_server(node)?));
        self.temporary(format!("cut {name}{separator}{other}"), format!("reconnect {name} {other}"))
    }

    pub(super) fn flap(&mut self, node: NodeId) -> Option<FaultWithRepair> {
        let target = self.target(node)?;
        let [off, on] = [0, 1].map(|_| 10 + self.rng.log_uniform(1, 9));
        self.temporary(
            format!("flap {target} off {off}ms on {on}ms"),
            format!("reconnect {target}"),
        )
    }

    pub(super) fn clog(&mut self, node: NodeId) -> Option<FaultWithRepair> {
        let target = self.target(node)?;
        self.temporary(format!("clog {target}"), format!("unclog {target}"))
    }

    fn target(&mut self, node: NodeId) -> Option<String> {
        let name = self.world.name(node);
        if self.rng.permille(500) {
            return Some(name);
        }
        let other = self.other_server(node)?;
        Some(format!("{name} {}", self.world.name(other)))
    }

    fn split_off(&mut self, side: NodeSet) -> Option<FaultWithRepair> {
        self.temporary(format!("partition {}", self.names(side)), "heal partition".to_owned())
    }

    /// A server, enough others to elect it, and most of the clients.
    pub(super) fn voters(&mut self, leader: NodeId) -> NodeSet {
        let servers = S::servers(self.world.config());
        let mut set: NodeSet = (0..servers).map(NodeId).collect();
        for _ in 0..self.rng.below(u64::from(servers - 1) / 2 + 1) {
            set.remove(self.server().unwrap_or(leader));
        }
        set.insert(leader);
        self.add_clients(&mut set, 800);
        set
    }

    pub(super) fn add_clients(&mut self, set: &mut NodeSet, permille: u64) {
        let config = self.world.config();
        for client in (S::servers(config)..S::nodes(config)).map(NodeId) {
            if self.rng.permille(permille) {
                set.insert(client);
            }
        }
    }
}
