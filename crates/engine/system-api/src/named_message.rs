//! Finds the message that `deliver` or `drop` names, or says why it is not in flight.

use protocol::NodeId;
use sim::{PacketId, StepError, World};
use verify::{ActionError, Awaited};

use crate::{Cluster, Config, Message};

/// The oldest message of a type in flight on a link. A script waits until there is one.
pub(super) fn oldest(
    world: &World<Cluster>,
    from: NodeId,
    to: NodeId,
    kind: &str,
) -> Result<PacketId, ActionError> {
    let config = world.config();
    let Config { system, roster, .. } = config;
    if !config.has_message_kind(kind) {
        let unknown = StepError::UnknownKind(config.message_kinds());
        return Err(ActionError::Invalid(unknown.to_string()));
    }
    if let Some(reason) = own_message(config, from, to) {
        return Err(ActionError::Invalid(reason));
    }
    let is_named = |message: &Message| system.message_kind(message).eq_ignore_ascii_case(kind);
    let mut in_flight = world.packets_on_link(from, to);
    if let Some((id, _)) = in_flight.find(|(_, packet)| is_named(&packet.message)) {
        return Ok(id);
    }
    let mut unsent = world.host(from).into_iter().flat_map(sim::Host::pending_sends);
    if unsent.any(|(receiver, message, _)| receiver == to && is_named(message)) {
        return Err(ActionError::not_yet(Awaited::Node(from), awaits_sync(config, from)));
    }
    let link = format!("from {} to {}", roster.name(from), roster.name(to));
    let awaited = Awaited::Message { from, to, kind: kind.to_owned() };
    Err(ActionError::not_yet(awaited, format!("No “{kind}” is in flight {link}")))
}

/// Why a message is not in flight although its sender seems to have sent it.
pub(super) fn obstacle(world: &World<Cluster>, id: PacketId) -> Option<String> {
    // Before the first step, an error would keep a stored run from opening.
    if world.steps() == 0 || world.packet(id).is_some() {
        return None;
    }
    if world.is_awaiting_sync(id) {
        return Some(awaits_sync(world.config(), id.from()));
    }
    own_message(world.config(), id.from(), id.to())
}

fn awaits_sync(config: &Config, sender: NodeId) -> String {
    let name = config.roster.name(sender);
    format!("That message waits for the disk of {name}. Enter “sync {name}” first")
}

fn own_message(config: &Config, from: NodeId, to: NodeId) -> Option<String> {
    if from != to {
        return None;
    }
    config.system.spec().texts.own_messages.map(str::to_owned)
}
