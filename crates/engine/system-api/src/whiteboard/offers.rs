//! The moves that can be made now, and the messages that are late.
//!
//! Invariant: a move is offered only if it has been planned, with all as hearers.

use protocol::{Micros, NodeId, NodeSet};
use scene::Order;
use sim::{Choice, PacketId, Sentence, World, fault_syntax};
use view_model::Verbs;

use super::board::{Announcing, Effort, phase_of};
use super::plan::{self, is_busy, leads};
use super::syntax::{Act, Instance, Request};
use super::{Mover, Position, story};
use crate::{Button, Cluster};

/// A move whose hearers are yet to be chosen.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Offer {
    /// The text of its button.
    pub label: String,
    /// Its text before `heard by`. [`Verbs::fill`] replaces `{key}` and `{value}`.
    pub command: String,
    /// What it does with the example's value, without a full stop.
    pub deed: Sentence,
    /// The nodes whose move it is.
    pub actors: NodeSet,
    /// The nodes that can hear it. If there are none, there is nothing to choose.
    pub audience: NodeSet,
    /// Those of them that do not hear it unless the user says so.
    pub left_out: NodeSet,
    /// The number of entries, if it sends a log and can stop at an earlier one.
    pub entries: Option<u64>,
}

/// A message that nobody has heard.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LateMessage {
    /// The message.
    pub id: PacketId,
    /// Its name in commands: `s1>s2#3`.
    pub name: String,
    /// Its label: `AppendEntries`.
    pub label: String,
    /// When it was sent.
    pub sent: Micros,
    /// Why it cannot be delivered now.
    pub obstacle: Option<String>,
    /// Whether it can arrive twice.
    pub can_copy: bool,
}

/// The late messages, newest first.
pub fn late_messages(world: &World<Cluster>) -> Vec<LateMessage> {
    let describe = |(id, packet): (PacketId, &sim::Packet<_>)| LateMessage {
        id,
        name: fault_syntax::show_packet(id, &|node| world.name(node)),
        label: story::label(world, id),
        sent: packet.sent,
        obstacle: match world.process(id.to()) {
            Some(_) => world.check(&Choice::Deliver(id)).err().map(|error| error.to_string()),
            None => Some(format!("{} is down", world.display_name(id.to()))),
        },
        can_copy: !world.is_stream(id.from(), id.to()),
    };
    let mut late: Vec<LateMessage> = world.packets().map(describe).collect();
    late.order_by_key(|message| u64::MAX - message.sent.0);
    late
}

/// The messages that a move can still deliver without naming them.
pub fn waiting_messages(world: &World<Cluster>) -> impl Iterator<Item = PacketId> {
    let spec = world.config().system.spec().whiteboard;
    let is_waiting = move |id: &PacketId| {
        if spec.is_timed || spec.phases.is_empty() {
            return true;
        }
        if !world.is_last_on_link(*id) {
            return false;
        }
        let Some(phase) = phase_of(world, *id) else { return false };
        // Only a leader sends its log, and one that wins again has newer messages.
        let is_log = spec.log_timer.is_some_and(|(_, log_phase)| phase == log_phase);
        !is_log || leads(world, id.from())
    };
    world.packets().map(|(id, _)| id).filter(is_waiting)
}

/// The moves of a node, or without one those of the whole cluster. `example` fills their fields.
/// Only the commands that pass the test are planned.
pub fn offers(
    position: Position<'_>,
    node: Option<NodeId>,
    example: &str,
    is_wanted: &dyn Fn(&str) -> bool,
) -> Vec<Offer> {
    offers_with(position, node, example, is_wanted, Effort::full(position.world))
}

pub(super) fn offers_with(
    position: Position<'_>,
    node: Option<NodeId>,
    example: &str,
    is_wanted: &dyn Fn(&str) -> bool,
    effort: Effort<'_>,
) -> Vec<Offer> {
    let candidates = match node {
        Some(node) => {
            [waiting_phases(position.world, node), own_moves(position.world, node)].concat()
        }
        None => joint_moves(position.world),
    };
    let mut found: Vec<Offer> = Vec::new();
    for (label, command) in candidates {
        if is_wanted(&command) && found.iter().all(|earlier| earlier.label != label) {
            found.extend(offer(position, node, label, command, example, effort));
        }
    }
    found
}

fn offer(
    position: Position<'_>,
    node: Option<NodeId>,
    label: String,
    command: String,
    example: &str,
    effort: Effort<'_>,
) -> Option<Offer> {
    let world = position.world;
    let spec = world.config().system.spec().whiteboard;
    let request = Request::parse(world, &Verbs::fill(&command, example).ok()?).ok()?;
    let running: NodeSet =
        world.hosts().filter(|(_, host)| host.is_up()).map(|(node, _)| node).collect();
    let mut offer = Offer {
        label,
        command,
        deed: "Time passes".into(),
        actors: NodeSet::default(),
        audience: running,
        left_out: NodeSet::default(),
        entries: None,
    };
    // A wait takes long to plan, and depends on its hearers from the start.
    if request.act == Act::Wait {
        offer.left_out = running.intersection(node.into_iter().collect());
        return Some(offer);
    }
    let (board, deed) = plan::play(position, Micros(world.now().0 + 1), &request, effort).ok()?;
    (offer.deed, offer.actors) = (deed, board.actors);
    if let Act::Late { id, .. } = request.act {
        // Time passes during the move, so it matters who stays in touch.
        offer.audience = running.without(board.actors);
        offer.audience.remove(id.to());
    } else if spec.is_timed {
        offer.audience = running.without(board.actors);
    } else {
        offer.audience = board.addressed.without(board.actors);
        // A proposer that keeps its ballot announces nothing, and its next button does better.
        let has_other = spec
            .moves
            .iter()
            .filter(|button| button.first.is_some_and(|first| first.label == offer.label));
        let has_announced = matches!(board.announcing, Announcing::Phase(_));
        if !has_announced && 1 < has_other.count() {
            return None;
        }
    }
    if let (Act::Send { sender: Some(leader), .. }, Some(log)) = (&request.act, spec.log)
        && leads(world, *leader)
    {
        offer.entries = Some((log.length)(world, *leader)).filter(|length| 1 < *length);
    }
    Some(offer)
}

/// The label and the command of each move that begins with a command.
fn own_moves(world: &World<Cluster>, node: NodeId) -> Vec<(String, String)> {
    let config = world.config();
    let (spec, name) = (config.system.spec().whiteboard, world.name(node));
    let prefix = config.roster.group(node).map(|group| group.prefix);
    let mut clients = config.roster.clients().filter(|client| world.process(*client).is_some());
    let free = config
        .roster
        .clients()
        .find(|client| world.process(*client).is_some() && !is_busy(world, *client));
    let client = free.or(clients.next()).map_or_default(|client| world.name(client));
    let candidate = |button: &Button| {
        let first = button.first.filter(|first| Some(first.nodes) == prefix)?;
        let command =
            if button.command == "wait" { "wait".to_owned() } else { button.command_for(&name) };
        let fits_role = first.for_leader.is_none_or(|for_leader| for_leader == leads(world, node));
        fits_role.then(|| (first.label.to_owned(), command.replace("{client}", &client)))
    };
    let mut moves: Vec<(String, String)> = spec.moves.iter().filter_map(candidate).collect();
    if spec.moves.is_empty() {
        moves.push(("Time out".to_owned(), format!("timeout {name}")));
    }
    if let Some((_, phase)) = spec.log_timer.filter(|_| leads(world, node)) {
        moves.push((spec.phases[phase].label.to_owned(), format!("send {name}")));
    }
    moves
}

/// The same for the announcements that wait for a move of this node.
fn waiting_phases(world: &World<Cluster>, node: NodeId) -> Vec<(String, String)> {
    let (spec, name) = (world.config().system.spec().whiteboard, world.name(node));
    if spec.phases.is_empty() {
        return vec![("Send".to_owned(), format!("send {name}"))];
    }
    let label = |id: PacketId, phase: usize| {
        spec.phases[phase].label.replace("{message}", &story::label(world, id))
    };
    let announcements =
        || world.packets().filter_map(|(id, packet)| Some((id, packet.sent, phase_of(world, id)?)));
    let mut moves = Vec::new();
    let mut received = announcements().filter(|(id, ..)| id.to() == node);
    if let Some((id, _, phase)) =
        received.find(|(.., phase)| spec.phases[*phase].mover == Mover::Receiver)
    {
        moves.push((
            label(id, phase),
            Act::Late { id, instance: Instance::Original }.text(world.config()),
        ));
    }
    // What a node has sent since has made these messages old news.
    let sent = announcements()
        .filter(|(id, ..)| id.from() == node && (spec.is_timed || world.is_last_on_link(*id)));
    let next = if spec.is_timed {
        sent.min_by_key(|(_, sent, _)| *sent)
    } else {
        sent.max_by_key(|(_, sent, _)| *sent)
    };
    if let Some((id, _, phase)) = next
        && spec.phases[phase].mover == Mover::Sender
        && spec.log_timer.is_none_or(|(_, log_phase)| phase != log_phase && !leads(world, node))
        && world.process(node).is_some()
    {
        moves.push((label(id, phase), format!("send {name}")));
    }
    moves
}

/// The same for the phases in which all send together, and for a wait.
fn joint_moves(world: &World<Cluster>) -> Vec<(String, String)> {
    let spec = world.config().system.spec().whiteboard;
    let joint = spec.phases.iter().filter(|phase| phase.mover == Mover::All);
    let mut moves: Vec<(String, String)> = joint
        .map(|phase| (phase.label.to_owned(), format!("send all {}", phase.kinds[0])))
        .collect();
    if spec.is_timed {
        moves.push(("Wait".to_owned(), "wait".to_owned()));
    }
    moves
}
