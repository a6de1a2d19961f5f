//! Faults as the user sees them: the active ones, and the menus that inject and heal them.
//! Each menu action carries the command that it runs, as typed text.

mod actions;
mod active;
mod menu;
mod shortcuts;
mod verbs;

use protocol::{Micros, NodeId, NodeSet};
use run_format::Network;
use sim::{ActiveFaults, Choice, Fault, Host, HostStatus, PacketId, World, fault_syntax};
use system_api::{Cluster, Roster, Texts};

pub use self::verbs::MemberChange;
use crate::observe::request::RequestLog;
use crate::timeline::Timeline;
use crate::wording::actions::Sentences;

/// The faults of a run at the playhead: those that are active, and those that can be injected.
pub struct Faults<'a> {
    pub(crate) world: &'a World<Cluster>,
    /// The time at the playhead, which may be later than the world's last step.
    pub(crate) at: Micros,
    /// The network with which the run was set up.
    pub(crate) initial_network: Network,
    /// The user's requests, if the faults are offered for a timeline.
    pub(crate) requests: Option<&'a RequestLog>,
    /// The spare servers that the picture leaves out. That one is switched off is no fault.
    pub(crate) hidden: NodeSet,
}

impl<'a> Faults<'a> {
    pub(crate) fn of(timeline: &'a Timeline) -> Self {
        let playhead = timeline.playhead();
        Self {
            world: playhead.world(),
            at: playhead.at,
            initial_network: timeline.saved().network,
            requests: Some(&timeline.history().requests),
            hidden: NodeSet::default(),
        }
    }

    /// A command of the script as a heading: `i5 crashes`. Any but a fault of named nodes is quoted.
    pub fn describe_command(&self, command: &str) -> String {
        match fault_syntax::parse(command, &|name| self.roster().node(name)) {
            Ok(fault) => self.sentences().fault_sentence(&fault).trim_end_matches('.').to_owned(),
            Err(_) => format!("With “{command}”"),
        }
    }

    const fn sentences(&self) -> Sentences<'_> {
        Sentences::of(self.world)
    }

    fn display_name(&self, node: NodeId) -> String {
        self.world.display_name(node)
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
        fault_syntax::show_packet(id, &|node| self.world.name(node))
    }

    pub(crate) fn find_packet(&self, name: &str) -> Option<PacketId> {
        fault_syntax::packet(name, &|name| self.roster().node(name)).ok()
    }
}
