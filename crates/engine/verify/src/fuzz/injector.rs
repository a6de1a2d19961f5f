//! The commands that inject faults in a fuzz run, and those that repair them.

use protocol::{Micros, NodeId, NodeSet};
use sim::{Choice, PacketId, World};

use super::Fuzzable;
use super::fault_kind::FaultKind;
use super::fault_profile::FaultRates;
use crate::rng::Rng;

pub(super) mod hosts;
mod links;
mod messages;

/// A fault as commands.
#[derive(Debug, Default)]
pub struct FaultWithRepair {
    /// The commands to run now.
    pub now: Vec<String>,
    /// The commands to run later, each with its delay in microseconds, unless the fault phase ends
    /// first.
    pub later: Vec<(u64, String)>,
}

#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Target {
    pub(super) node: Option<NodeId>,
    pub(super) packet: Option<PacketId>,
}

/// Generates fault commands that are possible in a world.
pub(super) struct FaultInjector<'a, S: Fuzzable> {
    pub(super) world: &'a World<S>,
    pub(super) rng: &'a mut Rng,
    pub(super) rates: &'a FaultRates,
    /// The default message delay, in command syntax.
    pub(super) default_delay: &'a str,
}

impl FaultWithRepair {
    fn now(command: String) -> Self {
        Self { now: vec![command], later: Vec::new() }
    }
}

impl<S: Fuzzable> FaultInjector<'_, S> {
    /// The commands for a fault of this kind; `None` if it is not possible now.
    pub(super) fn inject(&mut self, kind: FaultKind, target: Target) -> Option<FaultWithRepair> {
        let node = target.node.or_else(|| self.server())?;
        match kind {
            FaultKind::Crash => self.node_fault(["crash", "restart"], node),
            FaultKind::PowerLoss => self.node_fault(["power off", "restart"], node),
            FaultKind::ClientCrash => self.client_crash(),
            FaultKind::Pause => self.node_fault(["pause", "resume"], node),
            FaultKind::Isolate => self.node_fault(["isolate", "reconnect"], node),
            FaultKind::RebootAndCampaign => self.reboot_and_campaign(target.node),
            FaultKind::LoseDisk => self.lose_disk(node),
            FaultKind::Slow => self.slow(node),
            FaultKind::Fsync => self.fsync(node),
            FaultKind::Cpu => self.cpu(node),
            FaultKind::Drift => self.drift(node),
            FaultKind::Skew => self.skew(node),
            FaultKind::Jump => Some(self.clock_jump(node)),
            FaultKind::PartitionLeader => self.partition_leader(target.node),
            FaultKind::Partition => self.partition(node),
            FaultKind::Bridge => self.bridge(node),
            FaultKind::Ring => self.ring(node),
            FaultKind::Cut => self.cut(node, " "),
            FaultKind::OneWay => self.cut(node, " > "),
            FaultKind::Flap => self.flap(node),
            FaultKind::Clog => self.clog(node),
            FaultKind::Heal => Some(FaultWithRepair::now("heal all".to_owned())),
            FaultKind::Loss => self.loss(),
            FaultKind::SelectiveLoss => self.selective_loss(node),
            FaultKind::Duplication => self.duplication(),
            FaultKind::Delay => self.delay(),
            FaultKind::LinkDelay => self.link_delay(node),
            FaultKind::Duplicate => self.message_fault("duplicate", target.packet),
            FaultKind::Drop => self.message_fault("drop", target.packet),
            FaultKind::DeliverNow => self.message_fault("deliver", target.packet),
            FaultKind::Replay => self.replay(target.packet),
            FaultKind::Swap => self.swap(target.packet),
            FaultKind::Hold => self.hold(target.packet),
            FaultKind::Campaign => self.campaign(target.node),
            FaultKind::LeaderChange => self.leader_change(),
            FaultKind::LateReply => self.late_reply(target.node),
            FaultKind::Requests => self.requests(),
            FaultKind::AdminCommand => {
                S::admin_command(self.world, self.rng, None).map(FaultWithRepair::now)
            }
            FaultKind::ConflictingCommands => self.conflicting_commands(),
            FaultKind::SlowClock => self.slow_clock(),
        }
    }

    /// A fault of a node, and its delayed repair.
    fn node_fault(&mut self, verbs: [&str; 2], node: NodeId) -> Option<FaultWithRepair> {
        let name = self.world.name(node);
        self.temporary(format!("{} {name}", verbs[0]), format!("{} {name}", verbs[1]))
    }

    #[expect(clippy::unnecessary_wraps, reason = "callers return the result directly")]
    fn temporary(&mut self, now: String, later: String) -> Option<FaultWithRepair> {
        let repair = 1 + self.rng.below(2 * self.rates.repair_us);
        Some(FaultWithRepair { now: vec![now], later: vec![(repair, later)] })
    }

    fn campaign(&mut self, target: Option<NodeId>) -> Option<FaultWithRepair> {
        let node = target.or_else(|| self.candidate())?;
        Some(FaultWithRepair::now(S::campaign(self.world, node)))
    }

    /// Some servers elect a leader. Around that time it is partitioned from some of them and
    /// receives requests. Figure 8 of the Raft paper consists of such steps.
    fn leader_change(&mut self) -> Option<FaultWithRepair> {
        let leader = self.candidate()?;
        let (name, hop_us) = (self.world.name(leader), self.rates.hop_us);
        let voters = self.voters(leader);
        let followers: NodeSet = voters.iter().filter(|_| self.rng.permille(500)).collect();
        let followers = [leader].into_iter().chain(followers.iter()).collect();
        let cut_us = self.rng.between(hop_us, 8 * hop_us);
        let mut fault = FaultWithRepair::default();
        for (node, host) in self.world.hosts() {
            if !host.is_up() && (node == leader || self.rng.permille(800)) {
                fault.now.push(format!("restart {}", self.world.name(node)));
            }
        }
        fault.now.push(format!("partition {}", self.names(voters)));
        fault.now.push(S::campaign(self.world, leader));
        fault.later.push((cut_us, format!("partition {}", self.names(followers))));
        if self.rng.permille(300) {
            let long_us = hop_us * self.rng.between(2, 16);
            fault.later.push((cut_us + long_us, format!("fsync {name} normal")));
            fault.later.push((cut_us, format!("fsync {name} constant {long_us}us")));
        }
        let request_us = self.rng.between(hop_us, cut_us + hop_us);
        if self.rates.admin_permille > 0 && self.rng.permille(500) {
            let admin_us = self.rng.between(hop_us, cut_us + hop_us);
            let command = S::admin_command(self.world, self.rng, Some(leader));
            fault.later.extend(command.map(|command| (admin_us, command)));
        }
        for _ in 0..self.rng.below(4) {
            fault.later.push((request_us, S::request(self.world, self.rng, Some(leader))?));
        }
        if self.rng.permille(400) {
            let verb = self.rng.choose(["crash", "power off", "power off"]);
            let end_us = cut_us.max(request_us) + self.rng.below(4 * hop_us);
            fault.later.push((end_us, format!("{verb} {name}")));
        }
        Some(fault)
    }

    /// A leader with a slow disk loses power, which discards entries that one follower already has.
    /// It leads again, with other followers, while the reply of that follower is still in flight.
    fn late_reply(&mut self, target: Option<NodeId>) -> Option<FaultWithRepair> {
        let leaders: Vec<NodeId> = S::leaders(self.world).iter().collect();
        let leader = target.or_else(|| self.rng.pick(&leaders))?;
        let follower = self.other_server(leader)?;
        let mut minority: NodeSet = [leader, follower].into_iter().collect();
        self.add_clients(&mut minority, 900);
        let [name, minority] = [self.world.name(leader), self.names(minority)];
        let link = format!("{name} {}", self.world.name(follower));
        let [first, second] = [0, 1].map(|_| S::request(self.world, self.rng, Some(leader)));
        let hop_us = self.rates.hop_us;
        let slow = format!("fsync {name} constant {}us", 60 * hop_us);
        let mut fault = FaultWithRepair {
            now: vec![format!("partition {minority}"), slow, first?],
            later: vec![],
        };
        let mut at_us = 0;
        for (hops, command) in [
            (3, format!("clog {link}")),
            (2, format!("power off {name}")),
            (1, format!("fsync {name} normal")),
            (1, format!("restart {name}")),
            (1, "heal partition".to_owned()),
            (1, S::campaign(self.world, leader)),
            (6, format!("partition {minority}")),
            (1, second?),
            (2, format!("unclog {link}")),
            (8, "heal partition".to_owned()),
        ] {
            at_us += 1 + self.rng.below(hops * hop_us);
            fault.later.push((at_us, command));
        }
        Some(fault)
    }

    /// Two leaders receive conflicting administrative commands. The first command is replicated to
    /// one follower only. The remaining servers elect a second leader, which immediately receives
    /// its command and also replicates it to one follower. Then the first leader campaigns again,
    /// partitioned from those two.
    fn conflicting_commands(&mut self) -> Option<FaultWithRepair> {
        let servers = S::servers(self.world.config());
        let [old, new, new_follower] = [self.server()?, self.server()?, self.server()?];
        let (old_follower, [old_admin, new_admin]) =
            S::conflicting_commands(self.world, self.rng, [old, new])?;
        if [new, new_follower].iter().any(|node| [old, old_follower].contains(node)) {
            return None;
        }
        let set = |nodes: [NodeId; 2]| nodes.into_iter().collect::<NodeSet>();
        let all: NodeSet = (0..servers).map(NodeId).collect();
        let [first, second] =
            [set([old, old_follower]), set([new, new_follower])].map(|side| self.names(side));
        let others = self.names(all.without(set([old, old])));
        let rejoined = self.names(all.without(set([new, new_follower])));

        let mut fault = FaultWithRepair::now(S::campaign(self.world, old));
        fault.now.insert(0, "heal partition".to_owned());
        let (mut at_us, hop_us) = (0, self.rates.hop_us);
        for (hops, action) in [
            (8, format!("partition {first}")),
            (1, old_admin),
            (4, format!("partition {others}")),
            (1, S::campaign(self.world, new)),
            (2, format!("partition {second}")),
            (1, new_admin),
            (6, format!("partition {rejoined}")),
            (1, S::campaign(self.world, old)),
            (8, "heal partition".to_owned()),
        ] {
            at_us += hops * hop_us / 2 + self.rng.below(hops * hop_us);
            fault.later.push((at_us, action));
        }
        Some(fault)
    }

    /// A burst of requests, mostly to a server that considers itself leader.
    fn requests(&mut self) -> Option<FaultWithRepair> {
        let leaders: Vec<NodeId> = S::leaders(self.world).iter().collect();
        let mut fault = FaultWithRepair::default();
        for _ in 0..self.rng.between(1, 4) {
            let server = match self.rng.below(4) {
                0 => None,
                _ => self.rng.pick(&leaders).or_else(|| self.server()),
            };
            fault.now.push(S::request(self.world, self.rng, server)?);
        }
        Some(fault)
    }

    fn server(&mut self) -> Option<NodeId> {
        let servers = S::servers(self.world.config());
        u8::try_from(self.rng.below(u64::from(servers))).ok().map(NodeId)
    }

    /// One of the few servers that are forced to start elections.
    fn candidate(&mut self) -> Option<NodeId> {
        let servers = S::servers(self.world.config());
        let candidates = self.rates.candidates.min(servers);
        u8::try_from(self.rng.below(u64::from(candidates))).ok().map(NodeId)
    }

    fn other_server(&mut self, node: NodeId) -> Option<NodeId> {
        self.server().filter(|other| *other != node)
    }

    fn names(&self, set: NodeSet) -> String {
        set.iter().map(|node| self.world.name(node)).collect::<Vec<_>>().join(" ")
    }
}

/// The commands that repair all active faults of a fuzz run, except lost disks.
pub(super) fn heal<S: Fuzzable>(world: &World<S>, healed_delay: &str) -> Vec<String> {
    let (mut commands, active_faults) = (hosts::heal(world, &|_| true), world.active_faults());
    commands.push("heal all".to_owned());
    commands.push("loss 0".to_owned());
    commands.push(format!("delay all {healed_delay}"));
    for ((a, b), _) in active_faults.delays.iter() {
        commands.push(format!("delay {} {} normal", world.name(a), world.name(b)));
    }
    commands.extend(messages::heal(world));
    commands
}

/// Parses a command, and returns its choice if that is possible now.
pub(super) fn choice<S: Fuzzable>(world: &World<S>, command: &str) -> Option<Choice<S::Node>> {
    let choice = S::choice(world, command).ok()?;
    world.check(&choice).ok()?;
    Some(choice)
}

/// Adds a delay to a time, saturating at the maximum length of a run.
pub(super) fn after<S: Fuzzable>(at: Micros, us: u64) -> Micros {
    Micros(at.0 + us).min(World::<S>::TIME_MAX)
}
