//! Faults of one host: of its process, its disk, its clocks and its CPU.

use protocol::NodeId;
use sim::World;

use super::super::fault_profile::delay;
use super::super::{Fuzzable, healthy};
use super::{FaultInjector, FaultWithRepair};

impl<S: Fuzzable> FaultInjector<'_, S> {
    /// A server loses power, restarts and starts an election.
    pub(super) fn reboot_and_campaign(
        &mut self,
        target: Option<NodeId>,
    ) -> Option<FaultWithRepair> {
        let node = target.or_else(|| self.candidate())?;
        let mut fault = self.node_fault(["power off", "restart"], node)?;
        let campaign_us = fault.later[0].0 + self.rng.below(4 * self.rates.hop_us);
        fault.later.push((campaign_us, S::campaign(self.world, node)));
        Some(fault)
    }

    /// Wipes a disk, but only if a quorum of the servers keep theirs. The system need not tolerate
    /// more.
    pub(super) fn lose_disk(&self, node: NodeId) -> Option<FaultWithRepair> {
        let with_disks = healthy::with_disks(self.world).without([node].into_iter().collect());
        S::quorum_test(self.world)(with_disks)
            .then(|| FaultWithRepair::now(format!("wipe {}", self.world.name(node))))
    }

    pub(super) fn client_crash(&mut self) -> Option<FaultWithRepair> {
        let config = self.world.config();
        let (first, nodes) = (S::servers(config), S::nodes(config));
        let nth = self.rng.below(u64::from(nodes - first).max(1));
        let client = NodeId(first + u8::try_from(nth).ok()?);
        (client.0 < nodes).then(|| self.node_fault(["crash", "restart"], client))?
    }

    pub(super) fn fsync(&mut self, node: NodeId) -> Option<FaultWithRepair> {
        let scale_us = self.rng.log_uniform(10_000, 6);
        let longer = delay(self.rng, scale_us);
        self.with_value("fsync", node, &longer.to_string())
    }

    pub(super) fn cpu(&mut self, node: NodeId) -> Option<FaultWithRepair> {
        let factor = self.rng.between(1, 200);
        self.with_value("cpu", node, &factor.to_string())
    }

    pub(super) fn drift(&mut self, node: NodeId) -> Option<FaultWithRepair> {
        let (sign, ppm) = (self.rng.choose(["", "-"]), self.rng.between(1, 100_000));
        self.with_value("drift", node, &format!("{sign}{ppm}"))
    }

    /// The clock of a leader runs as slow as allowed, and all others as fast as allowed. The others
    /// elect a new leader as soon as they may, while clients send requests to both.
    pub(super) fn slow_clock(&mut self) -> Option<FaultWithRepair> {
        let leaders: Vec<NodeId> = S::leaders(self.world).iter().collect();
        let (leader, successor) = (self.rng.pick(&leaders)?, self.server()?);
        let (servers, election) =
            (S::servers(self.world.config()), S::params(self.world.config()).election_timeout);
        let mut fault = FaultWithRepair::default();
        let leader_name = self.world.name(leader);
        for server in (0..servers).map(NodeId) {
            let name = self.world.name(server);
            let ppm = if server == leader { "-100000" } else { "100000" };
            fault.now.push(format!("drift {name} {ppm}"));
            fault.later.push((2 * election.min.0, format!("drift {name} normal")));
            if server != leader {
                fault.now.push(format!("cut {leader_name} {name}"));
                fault.later.push((2 * election.min.0, format!("reconnect {leader_name} {name}")));
            }
        }
        // In simulated time, the others may vote after 10/11 of the shortest timeout since they
        // last heard from the leader. The leader's own clock shows the whole timeout only after
        // 10/9 of it.
        let step_us = election.min.0 / 40;
        for step in 30..45 {
            let at_us = step * step_us;
            if step < 39 {
                fault.later.push((at_us, S::campaign(self.world, successor)));
            }
            for server in [successor, leader].into_iter().filter(|_| 35 < step) {
                let at_us = at_us + self.rng.below(step_us);
                fault.later.push((at_us, S::request(self.world, self.rng, Some(server))?));
            }
        }
        Some(fault)
    }

    /// Skews the wall clock, by at most half of the total error that is allowed.
    pub(super) fn skew(&mut self, node: NodeId) -> Option<FaultWithRepair> {
        let (sign, ms) = (self.rng.choose(["", "-"]), self.rng.between(1, 900_000));
        self.with_value("skew", node, &format!("{sign}{ms}ms"))
    }

    pub(super) fn clock_jump(&mut self, node: NodeId) -> FaultWithRepair {
        let (sign, ms) = (self.rng.choose(["", "-"]), self.rng.between(1, 900_000));
        FaultWithRepair::now(format!("jump {} {sign}{ms}ms", self.world.name(node)))
    }

    pub(super) fn slow(&mut self, node: NodeId) -> Option<FaultWithRepair> {
        let (name, factor) = (self.world.name(node), self.rng.between(2, 60));
        self.temporary(format!("slow {name} {factor}"), format!("speed up {name}"))
    }

    /// Runs this command on a node with this value, and with `normal` a while later.
    fn with_value(&mut self, verb: &str, node: NodeId, value: &str) -> Option<FaultWithRepair> {
        let name = self.world.name(node);
        self.temporary(format!("{verb} {name} {value}"), format!("{verb} {name} normal"))
    }
}

/// The commands that repair these hosts, except lost disks.
pub(in crate::fuzz) fn heal<S: Fuzzable>(
    world: &World<S>,
    should_heal: &dyn Fn(NodeId) -> bool,
) -> Vec<String> {
    let (mut commands, active) = (Vec::new(), world.active_faults());
    for (node, host) in world.hosts().filter(|(node, _)| should_heal(*node)) {
        let name = world.name(node);
        for (is_faulty, repair) in [
            (host.paused, format!("resume {name}")),
            (host.can_restart(), format!("restart {name}")),
            (active.slow_nodes.contains(node), format!("speed up {name}")),
            (active.slow_disks.contains(node), format!("fsync {name} normal")),
            (active.disk_stalls.contains(node), format!("stall {name} normal")),
            (active.slow_cpus.contains(node), format!("cpu {name} normal")),
            (host.clocks.drift_ppm != 0, format!("drift {name} normal")),
            (host.clocks.skew_us != 0, format!("skew {name} normal")),
        ] {
            if is_faulty {
                commands.push(repair);
            }
        }
    }
    commands
}
