//! The states that a figure writes on the rows.

use kv_store::ClientNote;
use multipaxos::{Note, Proposal};
use protocol::NodeId;
use scene::Tone;
use sim::World;
use system_api::Cluster;
use view_model::Milestone;

use crate::node_view::{granted_lease, lease};
use crate::notes::{short, tone};
use crate::system::server;

#[expect(clippy::wildcard_enum_match_arm, reason = "few notes change what a figure shows")]
pub(crate) fn of(node: NodeId, note: &Note) -> Option<Milestone> {
    Some(match note {
        Note::Promised { ballot, .. } => {
            let promised = Milestone::new(format!("promised {ballot}"), tone(Some(*ballot)));
            promised.supporting("promise", ballot.rank())
        }
        Note::BecameLeader { ballot, quorum, .. } => Milestone::new("elected", tone(Some(*ballot)))
            .deciding("promise", ballot.rank(), *quorum),
        Note::Accepted { proposal: Proposal { slot, ballot, value } } => {
            let text = format!("slot {}: {}", slot.0, short(value));
            Milestone::new(text, tone(Some(*ballot))).supporting("slot", slot.0)
        }
        Note::FoundChosen { proposal: Proposal { slot, .. }, quorum } => {
            Milestone::new(format!("#{} chosen", slot.0), Tone::Good)
                .deciding("slot", slot.0, *quorum)
        }
        // On the row that sends the Prepare, this would read as a change of mind.
        Note::KeptLease { ballot, .. } if ballot.proposer != node => {
            Milestone::new(format!("ignores {ballot}"), Tone::Warning)
        }
        Note::Client(ClientNote::ReceivedRead { value: Some(value), .. }) => {
            Milestone::plain(format!("reads {value}"))
        }
        _ => return None,
    })
}

/// A lease, with the drift of the clock that counts it down.
pub(crate) fn lasting(world: &World<Cluster>, node: NodeId) -> Option<Milestone> {
    let (host, server) = (world.host(node)?, server(world, node)?);
    // A paused server takes no step at which the bar could end when its lease does.
    if host.paused {
        return None;
    }
    let (line, _) = lease(world, node, server).or_else(|| granted_lease(world, node, server))?;
    let clock = match host.clocks.drift_ppm {
        ..0 => ", slow clock",
        0 => "",
        1.. => ", fast clock",
    };
    Some(Milestone::new(format!("{}{clock}", line.text), line.tone))
}
