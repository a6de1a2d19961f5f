//! The fault menu: all faults for a selection or for the whole cluster, in sections.

use protocol::{NodeId, NodeSet};
use sim::delay::Delay;
use sim::{Bridge, Fault, FaultTarget, SelectiveLoss};
use view_model::{MenuAction, MenuGroup, Selection};

use super::Faults;
use crate::wording::actions::{cpu_time_text, drift_text, percent, skew_text};

const SECOND: i64 = 1_000_000;

fn group(title: &str, actions: Vec<MenuAction>) -> MenuGroup {
    MenuGroup { title: title.to_owned(), actions }
}

impl Faults<'_> {
    /// All faults for a selection, or for the whole cluster when nothing is selected. The
    /// fault console and the context menu show them.
    pub fn menu(&self, selection: Option<&Selection>) -> Vec<MenuGroup> {
        let groups = match selection {
            None => self.cluster_groups(),
            Some(Selection::Actor(id)) => self.node_groups(NodeId(*id)),
            Some(Selection::Link(..)) => vec![group("Link", self.actions(selection))],
            Some(Selection::Packet(_)) => vec![group("Message", self.actions(selection))],
        };
        groups.into_iter().filter(|group| !group.actions.is_empty()).collect()
    }

    fn servers(&self) -> Vec<NodeId> {
        self.roster().servers().collect()
    }

    fn node_groups(&self, node: NodeId) -> Vec<MenuGroup> {
        if self.host_status(node).is_none() {
            return Vec::new();
        }
        let [crash, cut, slow] = self.main_actions(node);
        let process = [Some(crash), self.power_action(node), Some(self.pause_action(node))];
        let mut groups = vec![
            group("Process", process.into_iter().flatten().collect()),
            group("Network", self.node_network_actions(node, [cut, slow])),
            group("Disk", self.disk_actions(node)),
            group("Drop outgoing messages", self.drop_actions(Some(node))),
            group("Clock and CPU", self.clock_actions(node)),
        ];
        groups.extend(self.world.config().system.node_actions(self.world, node));
        groups
    }

    fn cluster_groups(&self) -> Vec<MenuGroup> {
        vec![
            group("Partitions", self.partition_actions()),
            group("Network", self.network_actions()),
            group("Drop messages by type", self.drop_actions(None)),
        ]
    }

    fn node_network_actions(&self, node: NodeId, [cut, slow]: [MenuAction; 2]) -> Vec<MenuAction> {
        let target = FaultTarget::Node(node);
        let mut actions = vec![cut, slow, self.flap_action(target), self.clog_action(target)];
        if !self.roster().is_client(node) {
            actions.push(self.bridge_action(node));
        }
        actions
    }

    fn disk_actions(&self, node: NodeId) -> Vec<MenuAction> {
        if !self.roster().has_disk(node) {
            return Vec::new();
        }
        let name = self.display_name(node);
        let help = "Stops the server and erases its disk permanently";
        let lost = self.action("wipe", format!("Wipe {name}'s disk"), Fault::LoseDisk(node), help);
        let mut actions = vec![self.slow_disk_action(node), self.stall_action(node), lost];
        if self.host_status(node).is_some_and(|host| host.lost_disk) {
            let help = "Restarts the server under its old identity with an empty disk. The protocol \
                 does not tolerate this, so safety may be violated";
            let label = format!("Restart {name} with an empty disk");
            actions.push(self.action("return", label, Fault::Rejoin(node), help));
        }
        actions
    }

    fn clock_actions(&self, node: NodeId) -> Vec<MenuAction> {
        let name = self.display_name(node);
        let clocks = self.host_status(node).map_or_default(|host| host.clocks);
        let wall_clock = self.texts().wall_clock;
        let skew = if clocks.skew_us == 0 {
            let skew = |s: i64| Fault::Skew(node, s * SECOND);
            let action = self.action("skew", format!("Skew {name}'s clock"), skew(60), wall_clock);
            let variants = [-3_600, -1, 60, 3_600].map(|s| (skew_text(s * SECOND), skew(s)));
            self.with_variants(action, variants)
        } else {
            let help = "Sets its wall clock to the true time";
            self.heal_action("skew", format!("Correct {name}'s clock"), Fault::Skew(node, 0), help)
        };
        let jump = |s: i64| Fault::Jump(node, s * SECOND);
        let label = format!("Jump {name}'s clock");
        let variants = [-60, -1, 1, 60].map(|s| (skew_text(s * SECOND), jump(s)));
        let first = jump(if clocks.skew_us <= 0 { 60 } else { -60 });
        let jump = self.with_variants(self.action("jump", label, first, wall_clock), variants);
        let drift = if clocks.drift_ppm == 0 {
            let drift = |ppm| Fault::Drift(node, ppm);
            let help = "Makes its timers run fast or slow, including those already set";
            let action =
                self.action("drift", format!("Add clock drift to {name}"), drift(50_000), help);
            let variants =
                [-100_000, -10_000, 10_000, 100_000].map(|ppm| (drift_text(ppm), drift(ppm)));
            self.with_variants(action, variants)
        } else {
            let label = format!("Remove {name}'s clock drift");
            let help = "Returns its timers to the normal rate";
            self.heal_action("drift", label, Fault::Drift(node, 0), help)
        };
        vec![skew, jump, drift, self.cpu_action(node)]
    }

    fn cpu_action(&self, node: NodeId) -> MenuAction {
        let name = self.display_name(node);
        if self.active_faults().slow_cpus.contains(node) {
            let help = "Removes the processing delay";
            let label = format!("Restore {name}'s CPU");
            return self.heal_action("cpu", label, Fault::Cpu(node, None), help);
        }
        let cpu = |factor| Fault::Cpu(node, Some(factor));
        let help = "Makes it process events one at a time, each with this delay";
        let action = self.action("cpu", format!("Throttle {name}'s CPU"), cpu(100), help);
        let variants = [10, 100, 1_000].map(|factor| (cpu_time_text(factor), cpu(factor)));
        self.with_variants(action, variants)
    }

    fn bridge_action(&self, via: NodeId) -> MenuAction {
        if self.active_faults().bridge.is_some() {
            let help = "Reconnects the two sides";
            return self.heal_action("bridge", "Heal the bridge partition", Fault::EndBridge, help);
        }
        let bridge = Fault::Bridge(Bridge::between_halves(&self.servers(), via));
        let help = "Splits the other servers into two halves, both of which still reach this one";
        let label = format!("Partition with {} as the bridge", self.display_name(via));
        self.action("bridge", label, bridge, help)
    }

    fn ring_action(&self) -> MenuAction {
        if !self.active_faults().ring.is_empty() {
            let help = "Reconnects all servers";
            return self.heal_action("ring", "Heal the ring partition", Fault::EndRing, help);
        }
        let help = "Each server reaches a majority, but no two reach the same one";
        self.action("ring", "Partition into a ring", Fault::Ring(self.servers()), help)
    }

    /// One action for each kind of message.
    fn drop_actions(&self, from: Option<NodeId>) -> Vec<MenuAction> {
        let action = |kind: &&'static str| {
            let lose = |permille| {
                Fault::SelectiveLoss(SelectiveLoss {
                    kind: (*kind).to_owned(),
                    from,
                    to: None,
                    permille,
                })
            };
            let mut losses = self.active_faults().selective_losses.iter();
            if losses.any(|loss| {
                loss.kind.eq_ignore_ascii_case(kind) && loss.from == from && loss.to.is_none()
            }) {
                let help = "Delivers messages of this type again";
                return self.heal_action("lose", format!("Stop dropping {kind}"), lose(0), help);
            }
            let help = "Drops messages of this type from now on";
            let action = self.action("lose", format!("Drop {kind}"), lose(1_000), help);
            self.with_variants(action, [100, 500, 1_000].map(|n| (percent(n), lose(n))))
        };
        let config = self.world.config();
        let senders =
            self.nodes().map(|(node, _)| node).filter(|it| from.is_none_or(|from| from == *it));
        let mut kinds = Vec::new();
        for sender in senders {
            for kind in config.message_kinds() {
                if config.system.sends(config, sender, kind) && !kinds.contains(kind) {
                    kinds.push(*kind);
                }
            }
        }
        kinds.iter().map(action).collect()
    }

    fn partition_actions(&self) -> Vec<MenuAction> {
        let voters: Vec<NodeId> = self.roster().voters().collect();
        let target = self.world.config().system.default_target(self.world);
        let name = self.display_name(target);
        let set = |nodes: &[NodeId]| nodes.iter().copied().collect::<NodeSet>();
        let split = if self.active_faults().partition.is_empty() {
            let halves = Fault::Partition(vec![set(&voters[..voters.len() / 2])]);
            let help = "Separates the first half of the servers from all other nodes";
            let action = self.action("partition", "Partition into halves", halves, help);
            let alone = (voters.len() < 2).then(|| "There is only one server to divide".to_owned());
            MenuAction { disabled: alone.or(action.disabled), ..action }
        } else {
            let help = "Reconnects all groups";
            self.heal_action("partition", "Heal the partition", Fault::EndPartition, help)
        };
        let mut group: NodeSet = std::iter::once(target).collect();
        let minority = voters.len().saturating_sub(1) / 2;
        let others = voters.iter().filter(|node| **node != target);
        others.take(minority.saturating_sub(voters.contains(&target).into())).for_each(|node| {
            group.insert(*node);
        });
        let label = format!("Partition {name} into a minority");
        let help =
            "Separates it and as many other servers as possible while the rest keep a majority";
        let minority = self.action("minority", label, Fault::Partition(vec![group]), help);
        let client = self.roster().clients().next();
        let with_client = client.map(|client| {
            group.insert(client);
            let label =
                format!("Partition {name} and {} into a minority", self.display_name(client));
            let help = "The client reaches only the minority";
            self.action("minority-client", label, Fault::Partition(vec![group]), help)
        });
        let mut actions = vec![split, minority];
        actions.extend(with_client);
        actions.extend([self.isolate_action(target), self.bridge_action(target)]);
        actions.push(self.ring_action());
        actions
    }

    fn network_actions(&self) -> Vec<MenuAction> {
        let (network, initial) = (self.world.setup().network, self.initial_network);
        let (reset_loss, reset_delay) = self.network_resets();
        let loss = if network.loss_permille == initial.loss_permille {
            let help = "Drops this fraction of all messages at random";
            let action = self.action("loss", "Add message loss", Fault::Loss(100), help);
            let variants = [10, 100, 300, 1_000].map(|n| (percent(n), Fault::Loss(n)));
            self.with_variants(action, variants)
        } else {
            let help = "Restores the configured loss rate";
            self.heal_action("loss", "Reset message loss", reset_loss, help)
        };
        let delay = if network.delay == initial.delay {
            let slow = |ms: u64| {
                let (min_us, max_us) = (ms * 1_000, ms * 1_500);
                Fault::Delay(None, Delay::Uniform { min_us, max_us })
            };
            let help = "Sets the one-way latency of all links";
            let action = self.action("delay", "Change network latency", slow(50), help);
            self.with_variants(action, [1, 50, 200].map(|ms| (format!("{ms} ms"), slow(ms))))
        } else {
            let help = "Restores the configured latency";
            self.heal_action("delay", "Reset network latency", reset_delay, help)
        };
        vec![loss, delay, self.duplicates_action()]
    }

    fn duplicates_action(&self) -> MenuAction {
        let duplicates = |n, ms: u64| Fault::Duplication(n, Delay::Constant { us: ms * 1_000 });
        if self.active_faults().duplication.is_some() {
            let help = "Delivers each message at most once";
            let label = "Stop duplicating messages";
            return self.heal_action("duplicates", label, duplicates(0, 0), help);
        }
        let help = "Delivers this fraction of all messages twice, the copy 50 ms later";
        let action = self.action("duplicates", "Duplicate messages", duplicates(100, 50), help);
        self.with_variants(action, [10, 100, 500].map(|n| (percent(n), duplicates(n, 50))))
    }
}
