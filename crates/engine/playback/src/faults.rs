//! Faults as the user sees them: the active ones, the menus that inject and heal them, and the
//! sentences that describe them. Each menu action carries the command that it runs, as typed text.

mod actions;
mod active;
mod menu;
mod sentences;

use protocol::{Micros, NodeId};
use run_format::Network;
use sim::{ActiveFaults, Choice, Fault, Host, HostStatus, PacketId, World, fault_syntax};
use system_api::{Cluster, Roster, Texts};

pub(crate) use self::sentences::{cpu_time_text, drift_text, percent, skew_text};

/// The state of a run at the playhead, as far as faults concern it.
pub(crate) struct FaultContext<'a> {
    pub(crate) world: &'a World<Cluster>,
    /// The time at the playhead, which may be later than the world's last step.
    pub(crate) at: Micros,
    /// The network with which the run was set up.
    pub(crate) initial_network: Network,
}

impl FaultContext<'_> {
    fn name(&self, node: NodeId) -> String {
        self.world.name(node)
    }

    fn roster(&self) -> &Roster {
        &self.world.config().roster
    }

    fn texts(&self) -> &'static Texts {
        &self.world.config().system.spec().texts
    }

    fn host_status(&self, node: NodeId) -> Option<HostStatus> {
        self.world.host(node).map(Host::status)
    }

    fn nodes(&self) -> impl Iterator<Item = (NodeId, HostStatus)> {
        self.world.hosts().map(|(node, host)| (node, host.status()))
    }

    fn active_faults(&self) -> &ActiveFaults {
        self.world.active_faults()
    }

    /// Why a fault cannot be injected now.
    fn refusal(&self, fault: Fault) -> Option<String> {
        let refused = self.world.check_at(self.at, &Choice::Fault(Box::new(fault))).err();
        refused.map(|refused| refused.to_string())
    }

    pub(crate) fn packet_name(&self, id: PacketId) -> String {
        fault_syntax::show_packet(id, &|node| self.name(node))
    }

    pub(crate) fn find_packet(&self, name: &str) -> Option<PacketId> {
        fault_syntax::packet(name, &|name| self.roster().node(name)).ok()
    }
}
