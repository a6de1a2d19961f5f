//! The main actions on a node, a link or a message.

use protocol::{Micros, NodeId};
use sim::delay::Delay;
use sim::{Fault, FaultTarget, FlapPeriod, PacketId, PacketState, fault_syntax};
use view_model::{MenuAction, Selection};

use super::Faults;
use super::active::stop_flapping;

impl Faults<'_> {
    /// The actions on a selection, or on the leader when nothing is selected. For a node the
    /// first three are the verbs `crash`, `cut` and `slow`, each a toggle.
    pub fn actions(&self, selection: Option<&Selection>) -> Vec<MenuAction> {
        match selection {
            None => self.node_actions(self.world.config().system.default_target(self.world)),
            Some(Selection::Actor(id)) => self.node_actions(NodeId(*id)),
            Some(Selection::Link(a, b)) => self.link_actions(NodeId(*a), NodeId(*b)),
            Some(Selection::Packet(name)) => match self.find_packet(name) {
                Some(id) => self.packet_actions(id),
                None => Vec::new(),
            },
        }
    }

    fn node_actions(&self, node: NodeId) -> Vec<MenuAction> {
        if self.host_status(node).is_none() {
            return Vec::new();
        }
        let mut actions: Vec<MenuAction> = self.main_actions(node).into();
        actions.push(self.pause_action(node));
        if self.texts().depends_on_wall_clock {
            let label = format!("Jump {}'s clock +10\u{a0}s", self.display_name(node));
            let jump = Fault::Jump(node, 10_000_000);
            actions.push(self.action("jump", label, jump, self.texts().wall_clock));
        }
        actions.extend(self.power_action(node));
        if self.roster().has_disk(node) {
            actions.push(self.slow_disk_action(node));
        }
        let custom = self.world.config().system.node_actions(self.world, node);
        actions.extend(custom.into_iter().flat_map(|group| group.actions));
        actions
    }

    /// Power loss, only for nodes with a disk: to any other, a crash does the same.
    pub(super) fn power_action(&self, node: NodeId) -> Option<MenuAction> {
        let help = "Loses its memory and all writes that were not yet fsynced";
        let label = format!("Power off {}", self.display_name(node));
        let has_disk = self.roster().has_disk(node);
        has_disk.then(|| self.action("power", label, Fault::PowerLoss(node), help))
    }

    pub(super) fn pause_action(&self, node: NodeId) -> MenuAction {
        let name = self.display_name(node);
        if self.host_status(node).is_some_and(|host| host.paused) {
            let help = "Resumes the process, which then handles its queued messages and timers";
            self.heal_action("pause", format!("Resume {name}"), Fault::Resume(node), help)
        } else {
            let help = "Freezes the process, like a long GC pause: messages queue up and timers fire \
                 late";
            self.action("pause", format!("Pause {name}"), Fault::Pause(node), help)
        }
    }

    /// The three main actions: crash, cut and slow. Each is a toggle.
    pub(super) fn main_actions(&self, node: NodeId) -> [MenuAction; 3] {
        let name = self.display_name(node);
        let crash = if self.host_status(node).is_some_and(|host| host.is_up || !host.has_booted) {
            let help = "Kills the process: memory is lost, but data written to disk survives";
            self.action("crash", format!("Crash {name}"), Fault::Crash(node), help)
        } else {
            let help = "Restarts the process, which recovers its state from disk";
            self.heal_action("crash", format!("Restart {name}"), Fault::Restart(node), help)
        };
        let slow = if self.active_faults().slow_nodes.contains(node) {
            let help = "Restores its normal network latency";
            self.heal_action("slow", format!("Speed up {name}"), Fault::NormalSpeed(node), help)
        } else {
            let help = "Multiplies the latency of its messages by 10";
            let slow = self.action("slow", format!("Slow {name}"), Fault::Slow(node, 10), help);
            let variants =
                [2, 10, 100].map(|factor| (format!("{factor}×"), Fault::Slow(node, factor)));
            self.with_variants(slow, variants)
        };
        [crash, self.isolate_action(node), slow]
    }

    pub(super) fn isolate_action(&self, node: NodeId) -> MenuAction {
        let name = self.display_name(node);
        if self.active_faults().touches(node) {
            let help = "Restores its links";
            self.heal_action("cut", format!("Reconnect {name}"), Fault::Heal(node), help)
        } else {
            let help = "Drops all messages to and from it";
            self.action("cut", format!("Isolate {name}"), Fault::Isolate(node), help)
        }
    }

    pub(super) fn slow_disk_action(&self, node: NodeId) -> MenuAction {
        let name = self.display_name(node);
        let slow = Delay::Constant { us: 100_000 };
        if self.active_faults().slow_disks.contains(node) {
            let help = "Restores the normal fsync latency";
            let label = format!("Speed up {name}'s disk");
            self.heal_action("fsync", label, Fault::Fsync(node, None), help)
        } else {
            let help = self.texts().slow_disk;
            let fault = Fault::Fsync(node, Some(slow));
            let variants = [10, 100, 1_000].map(|ms| {
                let delay = Delay::Constant { us: ms * 1_000 };
                (format!("{ms} ms"), Fault::Fsync(node, Some(delay)))
            });
            let action = self.action("fsync", format!("Slow {name}'s disk"), fault, help);
            self.with_variants(action, variants)
        }
    }

    /// Blocks a server during each fsync, a failure that is familiar from operating etcd.
    pub(super) fn stall_action(&self, node: NodeId) -> MenuAction {
        let name = self.display_name(node);
        let stall = |ms: u64| Fault::DiskStall(node, Some(Delay::Constant { us: ms * 1_000 }));
        if self.active_faults().disk_stalls.contains(node) {
            let help = "Lets it keep working during an fsync";
            let label = format!("End {name}'s disk stalls");
            self.heal_action("stall", label, Fault::DiskStall(node, None), help)
        } else {
            let help =
                "Blocks the whole process for a second on each fsync, including its heartbeats";
            let action = self.action("stall", format!("Stall {name} on fsync"), stall(1_000), help);
            self.with_variants(action, [100, 300, 1_000].map(|ms| (format!("{ms} ms"), stall(ms))))
        }
    }

    pub(super) fn link_actions(&self, a: NodeId, b: NodeId) -> Vec<MenuAction> {
        let name = |node| self.display_name(node);
        let (from, to) = (name(a), name(b));
        let cuts = &self.active_faults().cuts;
        let cut = cuts.contains((a, b)) || cuts.contains((b, a));
        let both = if cut {
            let help = "Restores this link";
            self.heal_action("cut", format!("Heal {from} – {to}"), Fault::HealLink(a, b), help)
        } else {
            let help = "Drops messages in both directions";
            self.action("cut", format!("Cut {from} – {to}"), Fault::Cut(a, b), help)
        };
        let one = |from_node, to_node, label: String| {
            let help = "Drops messages in this direction only";
            self.action("cut one way", label, Fault::CutOneWay(from_node, to_node), help)
        };
        let (to_b, to_a) =
            (one(a, b, format!("Cut {from} → {to}")), one(b, a, format!("Cut {to} → {from}")));
        let link = FaultTarget::Link(a, b);
        let others = [self.link_delay_action(a, b), self.flap_action(link), self.clog_action(link)];
        [both, to_b, to_a].into_iter().chain(others).collect()
    }

    pub(super) fn flap_action(&self, target: FaultTarget) -> MenuAction {
        let all = &self.active_faults().flaps;
        if all.iter().any(|(other, ..)| other.is_same(target)) {
            let help = "Keeps the connection up";
            return self.heal_action("flap", "Stop flapping", stop_flapping(target), help);
        }
        let flap = |off: u64, on: u64| {
            let period = FlapPeriod { off: Micros::from_millis(off), on: Micros::from_millis(on) };
            Fault::Flap(target, period)
        };
        let help = "Takes the connection down and up repeatedly";
        let variants = [(50, 150), (200, 800), (2_000, 2_000)];
        let variants =
            variants.map(|(off, on)| (format!("{off} ms down, {on} ms up"), flap(off, on)));
        self.with_variants(self.action("flap", "Flap", flap(200, 800), help), variants)
    }

    pub(super) fn clog_action(&self, target: FaultTarget) -> MenuAction {
        if self.active_faults().clogs.iter().any(|clog| clog.is_same(target)) {
            let help = "Delivers the queued messages in order, in one burst";
            self.heal_action("clog", "Unclog", Fault::Unclog(target), help)
        } else {
            let help = "Queues all messages until you unclog the connection";
            self.action("clog", "Clog", Fault::Clog(target), help)
        }
    }

    fn link_delay_action(&self, a: NodeId, b: NodeId) -> MenuAction {
        if self.active_faults().delay(a, b).is_some() {
            let help = "Restores the normal latency of this link";
            return self.heal_action("slow", "Reset latency", Fault::ResetDelay(a, b), help);
        }
        let slow = |ms: u64| Fault::Delay(Some((a, b)), Delay::Constant { us: ms * 1_000 });
        let help = "Sets the latency of this link in both directions";
        let action = self.action("slow", "Slow link", slow(100), help);
        self.with_variants(action, [30, 100, 500].map(|ms| (format!("{ms} ms"), slow(ms))))
    }

    pub(super) fn packet_actions(&self, id: PacketId) -> Vec<MenuAction> {
        let state = self.world.packet(id).map(|packet| packet.state);
        let hold = if let Some(PacketState::Held(_)) = state {
            self.heal_action("hold", "Release", Fault::Release(id), "Lets the message continue")
        } else {
            self.action("hold", "Hold", Fault::Hold(id), "Holds the message until you release it")
        };
        let (twice, at_once) = ("Delivers the message twice", "Delivers the message immediately");
        vec![
            self.action("drop", "Drop", Fault::Drop(id), "Drops the message"),
            self.action("duplicate", "Duplicate", Fault::Duplicate(id), twice),
            self.replay_action(id),
            self.swap_action(id),
            hold,
            self.action("deliver", "Deliver now", Fault::DeliverNow(id), at_once),
        ]
    }

    fn replay_action(&self, id: PacketId) -> MenuAction {
        let replay = |ms| Fault::Replay(id, Micros::from_millis(ms));
        let help = "Delivers a copy of the message after a delay";
        let action = self.action("replay", "Replay later", replay(2_000), help);
        self.with_variants(action, [200, 2_000, 20_000].map(|ms| (format!("{ms} ms"), replay(ms))))
    }

    /// Swaps a message with the next one to arrive on the same link, or else the one before.
    fn swap_action(&self, id: PacketId) -> MenuAction {
        let this_due = self.world.packet(id).map_or(Micros(0), |packet| packet.due);
        let link = self.world.link_sample(id.from(), id.to()).packets.into_iter();
        let others = link.filter(|(_, it)| it.state == PacketState::InFlight && it.due != this_due);
        let distance = |due: Micros| (due < this_due, due.0.abs_diff(this_due.0));
        let other = others.min_by_key(|(_, it)| distance(it.due)).map(|(other, _)| other);
        let label = match other {
            Some(other) => format!("Swap with {}", self.packet_name(other)),
            None => "Swap with the next message".to_owned(),
        };
        let help = "Exchanges the arrival times of the two messages";
        let action = self.action("swap", label, Fault::Swap(id, other.unwrap_or(id)), help);
        let alone =
            other.is_none().then(|| "No other message is in flight on this link".to_owned());
        MenuAction { disabled: alone.or(action.disabled), ..action }
    }

    pub(super) fn heal_action(
        &self,
        verb: &str,
        label: impl Into<String>,
        fault: Fault,
        help: &str,
    ) -> MenuAction {
        MenuAction { active: true, ..self.action(verb, label, fault, help) }
    }

    pub(super) fn action(
        &self,
        verb: &str,
        label: impl Into<String>,
        fault: Fault,
        help: &str,
    ) -> MenuAction {
        let action = MenuAction::new(verb, label.into(), self.command(&fault), help);
        MenuAction { disabled: self.refusal(fault), ..action }
    }

    /// The command that injects a fault.
    pub(super) fn command(&self, fault: &Fault) -> String {
        fault_syntax::show(fault, &|node| self.world.name(node))
    }

    /// Adds the variants of the fault that are possible now.
    pub(super) fn with_variants<const N: usize>(
        &self,
        action: MenuAction,
        variants: [(String, Fault); N],
    ) -> MenuAction {
        let is_possible = |fault: &Fault| self.refusal(fault.clone()).is_none();
        let variants = variants.into_iter().filter(|(_, fault)| is_possible(fault));
        let variants = variants.map(|(label, fault)| (label, self.command(&fault))).collect();
        MenuAction { variants, ..action }
    }
}
