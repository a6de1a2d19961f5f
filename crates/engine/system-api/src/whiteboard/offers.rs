//! The moves that can be made now, and the messages that are late.
//!
//! Invariant: a move is offered only if it has been planned, with all as hearers.

use protocol::{Micros, NodeId, NodeSet};
use run_format::verbs::{AllowedMoves, Verb};
use scene::Order;
use sim::{Choice, PacketId, Sentence, World, fault_syntax};
use view_model::Verbs;

use super::board::{Announcing, Detail, phase_of, running};
use super::plan::{self, leads};
use super::syntax::{Act, Instance, Move};
use super::untimed::is_busy;
use super::{Mover, Position, caption};
use crate::{Button, Cluster};

/// A move whose hearers are yet to be chosen.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Offer {
    /// The text of its button.
    pub label: String,
    /// Its text before `heard by`. [`Verbs::fill`] replaces `{key}` and `{value}`.
    pub command: String,
    /// How it begins, with the example's value.
    pub act: Act,
    /// What it does with that value, without a full stop.
    pub action: Sentence,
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
        label: caption::label(world, id),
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
        if spec.is_timed() || spec.phases.is_empty() {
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

/// A move that may be on offer.
struct Candidate {
    label: String,
    /// See [`Offer::command`].
    command: String,
    /// `None` if it has to be parsed from the command.
    act: Option<Act>,
}

impl Candidate {
    fn new(world: &World<Cluster>, label: &str, act: Act) -> Self {
        Self { label: label.to_owned(), command: act.text(world.config()), act: Some(act) }
    }

    fn send(world: &World<Cluster>, label: &str, sender: NodeId) -> Self {
        Self::new(world, label, Act::Send { sender: Some(sender), kind: None, up_to: None })
    }

    fn verb(&self) -> Verb {
        self.act.as_ref().map_or_else(|| Verb::of_command(&self.command), Act::verb)
    }
}

/// The allowed moves of a node, or without one those of the whole cluster. `example` fills their
/// fields.
pub fn offers(
    position: Position<'_>,
    node: Option<NodeId>,
    example: &str,
    allowed: &AllowedMoves,
    detail: Detail,
) -> Vec<Offer> {
    let world = position.world;
    let candidates: Vec<Candidate> = match node {
        Some(node) => {
            waiting_phases(world, node).into_iter().chain(own_moves(world, node)).collect()
        }
        None => joint_moves(world),
    };
    let mut found: Vec<Offer> = Vec::new();
    for candidate in candidates {
        let is_new = found.iter().all(|earlier| earlier.label != candidate.label);
        if is_new && allowed.allows(&candidate.verb()) {
            found.extend(offer(position, candidate, example, detail));
        }
    }
    found
}

fn offer(
    position: Position<'_>,
    Candidate { label, command, act }: Candidate,
    example: &str,
    detail: Detail,
) -> Option<Offer> {
    let world = position.world;
    let spec = world.config().system.spec().whiteboard;
    let made = match act {
        Some(act) => Move::new(act),
        None => Move::parse(world, &Verbs::fill(&command, example).ok()?).ok()?,
    };
    let running = running(world);
    let mut offer = Offer {
        label,
        command,
        act: made.act.clone(),
        action: "Time passes".into(),
        actors: NodeSet::default(),
        audience: running,
        left_out: NodeSet::default(),
        entries: None,
    };
    if let Act::WaitForExpiry(client) = made.act {
        offer.left_out = running.intersection([client].into_iter().collect());
    }
    // A wait takes long to plan, and depends on its hearers from the start.
    if made.act.is_wait() {
        return Some(offer);
    }
    let (board, action) = plan::play(position, Micros(world.now().0 + 1), &made, detail).ok()?;
    (offer.action, offer.actors) = (action, board.actors);
    if let Act::Late { id, .. } = made.act {
        // Time passes during the move, so it matters who stays in touch.
        offer.audience = running.without(board.actors);
        offer.audience.remove(id.to());
    } else if spec.is_timed() {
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
    if let (Act::Send { sender: Some(leader), .. }, Some(log)) = (&made.act, spec.log)
        && leads(world, *leader)
    {
        offer.entries = Some((log.length)(world, *leader)).filter(|length| 1 < *length);
    }
    Some(offer)
}

/// The moves that begin with a command.
fn own_moves(world: &World<Cluster>, node: NodeId) -> Vec<Candidate> {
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
        if first.for_leader.is_some_and(|for_leader| for_leader != leads(world, node)) {
            return None;
        }
        // A request is the client's command, also where a server offers it.
        let command = if button.command.starts_with("{client}") {
            button.command.replace("{client}", &client).replace("{node}", &name)
        } else {
            button.command_for(&name)
        };
        Some(Candidate { label: first.label.to_owned(), command, act: None })
    };
    let mut moves: Vec<Candidate> = spec.moves.iter().filter_map(candidate).collect();
    if spec.moves.is_empty() {
        moves.push(Candidate::new(world, "Time out", Act::Timeout(node)));
    }
    if let Some((_, phase)) = spec.log_timer.filter(|_| leads(world, node)) {
        moves.push(Candidate::send(world, spec.phases[phase].label, node));
    }
    moves
}

/// The announcements that wait for a move of this node.
fn waiting_phases(world: &World<Cluster>, node: NodeId) -> Vec<Candidate> {
    let spec = world.config().system.spec().whiteboard;
    if spec.phases.is_empty() {
        return vec![Candidate::send(world, "Send", node)];
    }
    let label = |id: PacketId, phase: usize| {
        spec.phases[phase].label.replace("{message}", &caption::label(world, id))
    };
    let announcements = |is_wanted: fn(PacketId, NodeId) -> bool| {
        let wanted = world.packets().filter(move |(id, _)| is_wanted(*id, node));
        wanted.filter_map(|(id, packet)| Some((id, packet.sent, phase_of(world, id)?)))
    };
    let mut moves = Vec::new();
    let mut received = announcements(|id, node| id.to() == node);
    if let Some((id, _, phase)) =
        received.find(|(.., phase)| spec.phases[*phase].mover == Mover::Receiver)
    {
        let act = Act::Late { id, instance: Instance::Original };
        moves.push(Candidate::new(world, &label(id, phase), act));
    }
    // What a node has sent since has made these messages old news.
    let sent = announcements(|id, node| id.from() == node)
        .filter(|(id, ..)| spec.is_timed() || world.is_last_on_link(*id));
    let next = if spec.is_timed() {
        sent.min_by_key(|(_, sent, _)| *sent)
    } else {
        sent.max_by_key(|(_, sent, _)| *sent)
    };
    if let Some((id, _, phase)) = next
        && spec.phases[phase].mover == Mover::Sender
        && spec.log_timer.is_none_or(|(_, log_phase)| phase != log_phase && !leads(world, node))
        && world.process(node).is_some()
    {
        moves.push(Candidate::send(world, &label(id, phase), node));
    }
    moves
}

/// The phases in which all send together, and a wait.
fn joint_moves(world: &World<Cluster>) -> Vec<Candidate> {
    let spec = world.config().system.spec().whiteboard;
    let mut moves = Vec::new();
    for phase in spec.phases.iter().filter(|phase| phase.mover == Mover::All) {
        let act = Act::Send { sender: None, kind: Some(phase.kinds[0].to_owned()), up_to: None };
        moves.push(Candidate::new(world, phase.label, act));
    }
    if spec.is_timed() {
        moves.push(Candidate::new(world, "Wait", Act::Wait));
    }
    moves
}
