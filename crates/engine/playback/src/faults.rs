//! The read-only state of a run that texts and offers about faults need. It does not depend on the
//! type of the system, so their code is compiled once for all systems.

use protocol::{Micros, NodeId};
use run_format::Network;
use sim::{ActiveFaults, Choice, Fault, Host, Machine, PacketId, PacketState, fault_words};

use super::RunController;
use crate::contract::MenuGroup;
use crate::kit::Roster;
use crate::system_view::SystemView;

/// The state of a run at one moment, for any system.
pub(super) trait FaultContext {
    fn name(&self, node: NodeId) -> String;
    fn node_called(&self, name: &str) -> Option<NodeId>;
    fn roster(&self) -> &Roster;
    fn machine(&self, node: NodeId) -> Option<Machine>;
    fn active_faults(&self) -> &ActiveFaults;
    /// The network as it is now, and as the run was set up.
    fn networks(&self) -> (Network, Network);
    /// The time at the playhead.
    fn at(&self) -> Micros;
    /// A sample of the messages from one node to another, and the number of all of them.
    fn in_flight(&self, from: NodeId, to: NodeId) -> (Vec<PacketId>, usize);
    /// The arrival time and the state of a message.
    fn packet(&self, id: PacketId) -> Option<(Micros, PacketState)>;
    /// Why a fault cannot be done now.
    fn refusal(&self, fault: Fault) -> Option<String>;
    fn kinds(&self, sender: NodeId) -> Vec<&'static str>;
    /// The node that offers apply to when nothing is selected.
    fn default_target(&self) -> NodeId;
    /// The effect of a jump of the wall clock on the system.
    fn wall_clock(&self) -> &'static str;
    fn depends_on_wall_clock(&self) -> bool;
    /// See [`Texts::slow_disk`](crate::Texts::slow_disk).
    fn slow_disk(&self) -> &'static str;
    /// Actions that only this system has.
    fn system_actions(&self, node: NodeId) -> Vec<MenuGroup>;
}

impl dyn FaultContext {
    pub(super) fn nodes(&self) -> impl Iterator<Item = (NodeId, Machine)> + use<'_> {
        (0..u8::MAX).map(NodeId).map_while(|node| Some((node, self.machine(node)?)))
    }

    pub(super) fn packet_name(&self, id: PacketId) -> String {
        fault_words::show_packet(id, &|node| self.name(node))
    }

    pub(super) fn find_packet(&self, name: &str) -> Option<PacketId> {
        fault_words::packet(name, &|name| self.node_called(name)).ok()
    }
}

impl<S: SystemView> RunController<S> {
    pub(super) fn fault_context(&self) -> &(dyn FaultContext + 'static) {
        self
    }
}

impl<S: SystemView> FaultContext for RunController<S> {
    fn name(&self, node: NodeId) -> String {
        self.world().name(node)
    }

    fn node_called(&self, name: &str) -> Option<NodeId> {
        self.roster().node(name)
    }

    fn roster(&self) -> &Roster {
        S::roster(self.world().config())
    }

    fn machine(&self, node: NodeId) -> Option<Machine> {
        self.world().host(node).map(Host::machine)
    }

    fn active_faults(&self) -> &ActiveFaults {
        self.world().active_faults()
    }

    fn networks(&self) -> (Network, Network) {
        (self.world().setup().network, self.saved.network)
    }

    fn at(&self) -> Micros {
        self.at
    }

    fn in_flight(&self, from: NodeId, to: NodeId) -> (Vec<PacketId>, usize) {
        let sample = self.world().link_sample(from, to);
        (sample.packets.iter().map(|(id, _)| *id).collect(), sample.total())
    }

    fn packet(&self, id: PacketId) -> Option<(Micros, PacketState)> {
        self.world().packet(id).map(|packet| (packet.due, packet.state))
    }

    fn refusal(&self, fault: Fault) -> Option<String> {
        let refused = self.world().check_at(self.at, &Choice::Fault(Box::new(fault))).err();
        refused.map(|refused| refused.to_string())
    }

    fn kinds(&self, sender: NodeId) -> Vec<&'static str> {
        let config = self.world().config();
        S::kinds(config).iter().copied().filter(|kind| S::sends(config, sender, kind)).collect()
    }

    fn default_target(&self) -> NodeId {
        S::focus(self.world())
    }

    fn depends_on_wall_clock(&self) -> bool {
        S::texts(self.world().config()).depends_on_wall_clock
    }

    fn wall_clock(&self) -> &'static str {
        S::texts(self.world().config()).wall_clock
    }

    fn slow_disk(&self) -> &'static str {
        S::texts(self.world().config()).slow_disk
    }

    fn system_actions(&self, node: NodeId) -> Vec<MenuGroup> {
        S::offers(self.world(), node)
    }
}
