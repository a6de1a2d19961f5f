//! Faults of single messages, of message kinds, and of the whole network.

use sim::{Fault, PacketId, PacketState, World, fault_syntax};

use super::super::Fuzzable;
use super::super::fault_profile::delay;
use super::{FaultInjector, FaultWithRepair};

impl<S: Fuzzable> FaultInjector<'_, S> {
    pub(super) fn message_fault(
        &mut self,
        verb: &str,
        packet: Option<PacketId>,
    ) -> Option<FaultWithRepair> {
        let id = packet.or_else(|| self.packet())?;
        Some(FaultWithRepair::now(format!("{verb} {}", self.packet_name(id))))
    }

    /// Delivers a copy of a message after a short or a long delay.
    pub(super) fn replay(&mut self, packet: Option<PacketId>) -> Option<FaultWithRepair> {
        let id = packet.or_else(|| self.packet())?;
        let after_us = self.random_hold_us();
        Some(FaultWithRepair::now(format!("replay {} {after_us}us", self.packet_name(id))))
    }

    /// Holds a message, and releases it after a short or a long delay.
    pub(super) fn hold(&mut self, packet: Option<PacketId>) -> Option<FaultWithRepair> {
        let name = packet.or_else(|| self.packet()).map(|id| self.packet_name(id))?;
        let later = vec![(self.random_hold_us(), format!("release {name}"))];
        Some(FaultWithRepair { later, now: vec![format!("hold {name}")] })
    }

    pub(super) fn swap(&mut self, packet: Option<PacketId>) -> Option<FaultWithRepair> {
        let one = packet.or_else(|| self.packet())?;
        let [one, other] = [one, self.packet()?].map(|id| self.packet_name(id));
        Some(FaultWithRepair::now(format!("swap {one} {other}")))
    }

    pub(super) fn loss(&mut self) -> Option<FaultWithRepair> {
        let default = self.world.setup().network.loss_permille;
        let permille = self.rng.between(20, 400);
        self.temporary(format!("loss {permille}"), format!("loss {default}"))
    }

    /// Drops all or some messages of one kind, for one node or for all.
    pub(super) fn selective_loss(&mut self, node: protocol::NodeId) -> Option<FaultWithRepair> {
        let kind = self.rng.pick(S::params(self.world.config()).message_kinds)?;
        let permille = self.rng.choose([200, 500, 1_000]);
        let ends = match self.rng.below(3) {
            0 => String::new(),
            1 => format!(" from {}", self.world.name(node)),
            _ => format!(" to {}", self.world.name(node)),
        };
        self.temporary(format!("lose {kind} {permille}{ends}"), format!("lose {kind} 0{ends}"))
    }

    pub(super) fn duplication(&mut self) -> Option<FaultWithRepair> {
        let permille = self.rng.between(20, 500);
        let scale_us = self.rng.log_uniform(2 * self.rates.hop_us, 7);
        let later = delay(self.rng, scale_us);
        self.temporary(format!("duplicate {permille} {later}"), "duplicate 0".to_owned())
    }

    pub(super) fn delay(&mut self) -> Option<FaultWithRepair> {
        let (longer, default) = (delay(self.rng, 60_000), self.default_delay);
        self.temporary(format!("delay all {longer}"), format!("delay all {default}"))
    }

    pub(super) fn link_delay(&mut self, node: protocol::NodeId) -> Option<FaultWithRepair> {
        let link =
            format!("{} {}", self.world.name(node), self.world.name(self.other_server(node)?));
        let scale_us = self.rng.log_uniform(20_000, 6);
        let longer = delay(self.rng, scale_us);
        self.temporary(format!("delay {link} {longer}"), format!("delay {link} normal"))
    }

    /// A random time, from a fraction of one message latency up to 256 of them.
    fn random_hold_us(&mut self) -> u64 {
        let max_us = self.rng.log_uniform(2 * self.rates.hop_us, 8);
        1 + self.rng.below(max_us)
    }

    fn packet(&mut self) -> Option<PacketId> {
        let count = self.world.packets().count() as u64;
        let nth = usize::try_from(self.rng.below(count.max(1))).ok()?;
        self.world.packets().nth(nth).map(|(id, _)| id)
    }

    fn packet_name(&self, id: PacketId) -> String {
        fault_syntax::show_packet(id, &|node| self.world.name(node))
    }
}

/// The commands that end losses of a kind and duplicates, and release held messages.
pub(super) fn heal<S: Fuzzable>(world: &World<S>) -> Vec<String> {
    let name = |node| world.name(node);
    let mut commands = Vec::new();
    for loss in &world.active_faults().selective_losses {
        let none = sim::SelectiveLoss { permille: 0, ..loss.clone() };
        commands.push(fault_syntax::show(&Fault::SelectiveLoss(none), &name));
    }
    if world.active_faults().duplication.is_some() {
        commands.push("duplicate 0".to_owned());
    }
    let held = world.packets().filter(|(_, packet)| matches!(packet.state, PacketState::Held(_)));
    commands
        .extend(held.map(|(id, _)| format!("release {}", fault_syntax::show_packet(id, &name))));
    commands
}
