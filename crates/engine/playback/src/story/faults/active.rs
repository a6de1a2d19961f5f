//! The active faults, and how to end them.

use protocol::NodeId;
use sim::delay::Delay;
use sim::{Fault, FaultTarget, SelectiveLoss, fault_syntax};
use view_model::ActiveFault;

use super::Faults;
use crate::wording::actions::{cpu_time_text, drift_text, percent, skew_text};

/// The command that ends the flapping of a node or a link.
pub(super) const fn stop_flapping(target: FaultTarget) -> Fault {
    match target {
        FaultTarget::Node(node) => Fault::Heal(node),
        FaultTarget::Link(a, b) => Fault::HealLink(a, b),
    }
}

/// The description of a fault, and the command that heals it, if any.
type Entry = (String, Option<Fault>);

impl Faults<'_> {
    /// The active faults, and the commands that end them, if any.
    pub(crate) fn list(&self) -> Vec<ActiveFault> {
        let mut faults = self.host_faults();
        faults.extend(self.link_faults());
        faults.extend(self.delay_faults());
        if self.active_faults().is_clock_stopped && !self.world.is_whiteboard() {
            faults.push(("Nothing happens by itself".to_owned(), Some(Fault::RunClock)));
        }
        let show = |fault: Fault| self.command(&fault);
        let line =
            |(text, heal): Entry| ActiveFault { text, heal: heal.map_or(String::new(), show) };
        faults.into_iter().map(line).collect()
    }

    fn host_faults(&self) -> Vec<Entry> {
        let name = |node: NodeId| self.display_name(node);
        let mut faults = Vec::new();
        for (node, host) in self.nodes().filter(|(node, _)| !self.hidden.contains(*node)) {
            if host.lost_disk {
                faults.push((format!("{} has lost its disk", name(node)), None));
            } else if !host.is_up && host.has_booted {
                faults.push((format!("{} is down", name(node)), Some(Fault::Restart(node))));
            } else if host.paused {
                faults.push((format!("{} is paused", name(node)), Some(Fault::Resume(node))));
            }
        }
        for (node, host) in self.nodes() {
            let (skew, drift) = (host.clocks.skew_us, host.clocks.drift_ppm);
            if skew != 0 {
                let text = format!("{}'s wall clock is {}", name(node), skew_text(skew));
                faults.push((text, Some(Fault::Skew(node, 0))));
            }
            if drift != 0 {
                let text = format!("{}'s clock runs {}", name(node), drift_text(drift));
                faults.push((text, Some(Fault::Drift(node, 0))));
            }
        }
        for (node, factor) in self.active_faults().slow_cpus.iter() {
            let text =
                format!("{} has a slow CPU: {} per event", name(node), cpu_time_text(*factor));
            faults.push((text, Some(Fault::Cpu(node, None))));
        }
        faults
    }

    fn link_faults(&self) -> Vec<Entry> {
        let active_faults = self.active_faults();
        let name = |node: NodeId| self.display_name(node);
        let mut faults = Vec::new();
        if !active_faults.partition.is_empty() {
            let sides = self.sentences().partition_text(&active_faults.partition);
            faults.push((format!("A partition separates {sides}"), Some(Fault::EndPartition)));
        }
        if let Some(bridge) = active_faults.bridge {
            let sides =
                bridge.sides.map(|side| fault_syntax::show_groups(&[side], &name)).join(" and ");
            let text = format!("{sides} are connected only through {}", name(bridge.via));
            faults.push((text, Some(Fault::EndBridge)));
        }
        if !active_faults.ring.is_empty() {
            let text = "Ring partition: each server reaches only its neighbours".to_owned();
            faults.push((text, Some(Fault::EndRing)));
        }
        for (target, ..) in &active_faults.flaps {
            let heal = stop_flapping(*target);
            faults.push((
                format!("{} is flapping", self.sentences().target_text(*target)),
                Some(heal),
            ));
        }
        for target in &active_faults.clogs {
            let text = format!("{} is clogged", self.sentences().target_text(*target));
            faults.push((text, Some(Fault::Unclog(*target))));
        }
        for node in active_faults.isolated.iter() {
            faults.push((format!("{} is isolated", name(node)), Some(Fault::Heal(node))));
        }
        for ((from, to), ()) in active_faults.cuts.iter() {
            if !active_faults.cuts.contains((to, from)) {
                let text = format!("Link {} → {} is cut", name(from), name(to));
                faults.push((text, Some(Fault::HealLink(from, to))));
            } else if from < to {
                let text = format!("Link {} – {} is cut", name(from), name(to));
                faults.push((text, Some(Fault::HealLink(from, to))));
            }
        }
        faults
    }

    fn delay_faults(&self) -> Vec<Entry> {
        let active_faults = self.active_faults();
        let name = |node: NodeId| self.display_name(node);
        let mut faults = Vec::new();
        for (node, factor) in active_faults.slow_nodes.iter() {
            let text = format!("{} has {factor}× network latency", name(node));
            faults.push((text, Some(Fault::NormalSpeed(node))));
        }
        for ((a, b), delay) in active_faults.delays.iter() {
            let text =
                format!("Link {} – {} has a latency of {}", name(a), name(b), delay.describe());
            faults.push((text, Some(Fault::ResetDelay(a, b))));
        }
        for (node, delay) in active_faults.slow_disks.iter() {
            let text = format!("{} has an fsync latency of {}", name(node), delay.describe());
            faults.push((text, Some(Fault::Fsync(node, None))));
        }
        for (node, delay) in active_faults.disk_stalls.iter() {
            let text = format!("{} stalls for {} on each fsync", name(node), delay.describe());
            faults.push((text, Some(Fault::DiskStall(node, None))));
        }
        let (loss, delay) = self.network_resets();
        let (network, initial) = (self.world.setup().network, self.initial_network);
        if network.loss_permille != initial.loss_permille {
            faults.push((format!("{} message loss", percent(network.loss_permille)), Some(loss)));
        }
        if network.delay != initial.delay {
            faults.push((format!("Network latency is {}", network.delay.describe()), Some(delay)));
        }
        for loss in &active_faults.selective_losses {
            let heal = Fault::SelectiveLoss(SelectiveLoss { permille: 0, ..loss.clone() });
            faults.push((format!("Dropping {}", self.sentences().loss_text(loss)), Some(heal)));
        }
        if let Some((permille, _)) = active_faults.duplication {
            let text = format!("{} of messages are duplicated", percent(permille));
            faults.push((text, Some(Fault::Duplication(0, Delay::Constant { us: 0 }))));
        }
        faults
    }

    /// The commands that restore the loss and the delay with which the run was set up.
    pub(super) fn network_resets(&self) -> (Fault, Fault) {
        let initial = self.initial_network;
        (Fault::Loss(initial.loss_permille), Fault::Delay(None, initial.delay))
    }
}
