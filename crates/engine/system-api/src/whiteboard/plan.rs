//! How each kind of move begins, and which retries belong to it.

use std::rc::Rc;

use protocol::{Micros, NodeId, NodeSet};
use sim::{Choice, Event, Fault, PacketId, Sentence, Step, StepError, World, sentence};
use verify::{ActionError, PlannedMove};

use super::board::{Announcing, Board, Detail, running};
use super::syntax::{Act, Hearers, Instance, Move, without_waiting};
use super::{Position, caption, timed};
use crate::parsed_command::require_ready;
use crate::{Cluster, Node, ParsedCommand, Role, Timer, note_text, script};

/// Plans a move that begins at this time.
pub fn plan_move(
    position: Position<'_>,
    at: Micros,
    made: &Move,
) -> Result<PlannedMove<Cluster>, ActionError> {
    let (board, action) = play(position, at, made, Detail::Caption)?;
    let (caption, audience) = caption::describe(&board, made, action);
    let command = ParsedCommand::Move(Rc::new(made.clone()));
    Ok(PlannedMove { command, steps: board.steps, flights: board.flights, caption, audience })
}

/// Only the steps of a move, which is quicker. `None` if it is refused.
pub fn steps_of_move(position: Position<'_>, at: Micros, made: &Move) -> Option<Vec<Step<Node>>> {
    play(position, at, made, Detail::Steps).ok().map(|(board, _)| board.steps)
}

/// Plays a move to its end. Also returns what its actor does, without the hearers and a full stop.
pub(super) fn play<'a>(
    position: Position<'a>,
    at: Micros,
    made: &Move,
    detail: Detail,
) -> Result<(Board<'a>, Sentence), ActionError> {
    let world = position.world;
    let mut board = Board::new(position, at, detail);
    board.options = made.options;
    board.hearers = match made.hearers {
        Hearers::All => running(world),
        Hearers::Only(nodes) => {
            nodes.iter().try_for_each(|node| require_up(world, node))?;
            nodes
        }
    };
    if !world.is_whiteboard() {
        board.prepare(Fault::Whiteboard.into())?;
    }
    let action = match &made.act {
        Act::Command { node, choice: choice @ Choice::Expire(..), .. } => {
            time_out(&mut board, *node, choice)?
        }
        Act::Command { node, choice, text } => command(&mut board, *node, choice, text)?,
        Act::Timeout(node) => {
            let choice = timeout_of(&board, *node)?;
            time_out(&mut board, *node, &choice)?
        }
        Act::Send { sender, kind, up_to } => {
            board.up_to = *up_to;
            send(&mut board, *sender, kind.as_deref())?
        }
        Act::Late { id, instance } => late(&mut board, *id, *instance)?,
        Act::Wait => timed::wait(&mut board, None)?,
        Act::WaitForExpiry(client) => timed::wait(&mut board, Some(*client))?,
    };
    Ok((board, action))
}

fn refusal(reason: &Sentence) -> ActionError {
    ActionError::Invalid(reason.to_string())
}

pub(super) fn require_up(world: &World<Cluster>, node: NodeId) -> Result<(), ActionError> {
    match world.process(node) {
        Some(_) => Ok(()),
        None => Err(refusal(&sentence!(world, "{} is down. Restart it first", node))),
    }
}

/// Refuses a step that its node would not take, or would ignore.
pub(super) fn require_effect(
    board: &Board<'_>,
    node: NodeId,
    choice: &Choice<Node>,
) -> Result<(), ActionError> {
    let world = &board.world;
    require_up(world, node)?;
    world.check(choice).map_err(|error| ActionError::Invalid(error.to_string()))?;
    let step = Step { at: board.start, choice: choice.clone() };
    match world.config().system.ignore_reason(world, &step) {
        Some(reason) => Err(ActionError::Invalid(reason)),
        None => Ok(()),
    }
}

pub(super) fn armed(world: &World<Cluster>, node: NodeId, names: &[&str]) -> Option<Timer> {
    let mut timers = world.host(node)?.timers.iter().map(|armed| armed.timer);
    timers.find(|timer| names.contains(&timer.name()))
}

pub(super) fn leads(world: &World<Cluster>, node: NodeId) -> bool {
    world.config().system.status(world, node).role == Role::Leader
}

/// The expiry that `timeout s5` stands for.
fn timeout_of(board: &Board<'_>, node: NodeId) -> Result<Choice<Node>, ActionError> {
    let world = &board.world;
    require_up(world, node)?;
    let is_server = !world.config().roster.is_client(node);
    let Some(name) = board.spec.election_timer.filter(|_| is_server) else {
        return script::first_expiry(world, node).map_err(without_waiting);
    };
    match armed(world, node, &[name]) {
        Some(timer) if !leads(world, node) => Ok(Choice::Expire(node, timer)),
        Some(_) | None => Err(refusal(&sentence!(world, "{} leads already", node))),
    }
}

fn time_out(
    board: &mut Board<'_>,
    node: NodeId,
    expiry: &Choice<Node>,
) -> Result<Sentence, ActionError> {
    require_effect(board, node, expiry)?;
    act_and_settle(board, node, expiry)?;
    // A candidate that has only learned of a higher term tries again with that knowledge.
    let is_election = matches!(expiry, Choice::Expire(_, timer) if Some(timer.name()) == board.spec.election_timer);
    let role = board.world.config().system.status(&board.world, node).role;
    if is_election && role == Role::Follower && board.has_attempt && !board.heard.is_empty() {
        board.act(expiry.clone())?;
        board.settle()?;
    }
    Ok(board
        .captions
        .action(board.actors)
        .unwrap_or_else(|| sentence!(board.world, "{} times out", node)))
}

fn begin(board: &mut Board<'_>, actor: NodeId) {
    board.actors.insert(actor);
    board.announcing = Announcing::FirstPhase;
    board.scheduler.enqueue_traffic(board, Some(actor));
}

pub(super) fn act_and_settle(
    board: &mut Board<'_>,
    actor: NodeId,
    choice: &Choice<Node>,
) -> Result<(), ActionError> {
    begin(board, actor);
    board.act(choice.clone())?;
    board.settle()
}

fn command(
    board: &mut Board<'_>,
    node: NodeId,
    choice: &Choice<Node>,
    text: &str,
) -> Result<Sentence, ActionError> {
    require_ready(&board.world, choice.clone()).map_err(without_waiting)?;
    let (mut rejection, mut has_appended) = (None, false);
    if board.world.config().roster.is_client(node) {
        board.scheduler.request(board, node, choice)?;
    } else {
        require_effect(board, node, choice)?;
        begin(board, node);
        board.act(choice.clone())?;
        rejection = rejection_by(board, node);
        if let Some(log) = board.spec.log {
            has_appended =
                (log.length)(&board.world, node) > (log.length)(board.position.world, node);
        }
        board.has_attempt |= has_appended;
        board.settle()?;
        if board.has_attempt {
            catch_up_followers(board)?;
        }
    }
    if !board.captions.is_wanted() {
        return Ok(Sentence::default());
    }
    if let Some(action) = board.captions.action(board.actors).or(rejection) {
        return Ok(action);
    }
    let verb = match board.first_announcement.take() {
        _ if has_appended => "appends",
        Some(announcement) => return Ok(announcement),
        None if board.spec.is_timed() => "runs",
        None => "sends",
    };
    let name = board.world.name(node);
    let words = text.strip_prefix(&name).or(text.strip_suffix(&format!(" to {name}")));
    Ok(sentence!(board.world, "{} {verb} “{}”", node, Sentence::from(words.unwrap_or(text).trim())))
}

/// What a server has noted in the last step, if that has had no other effect.
fn rejection_by(board: &Board<'_>, server: NodeId) -> Option<Sentence> {
    let [Event::Note { note, .. }] = &board.events[..] else { return None };
    if board.world.process(server) != board.position.world.process(server) {
        return None;
    }
    let text = note_text(&board.world, server, note).text;
    Some(sentence!(board.world, "{} {}", server, Sentence::from(text.trim_end_matches('.'))))
}

/// A leader sends nothing new to a follower that still owes it a reply. So each hearer that has got
/// nothing yet gets the message to which that reply belongs.
pub(super) fn catch_up_followers(board: &mut Board<'_>) -> Result<(), ActionError> {
    let leader = board.actors.iter().find(|node| leads(&board.world, *node));
    let (Some(leader), Some((_, phase))) = (leader, board.spec.log_timer) else { return Ok(()) };
    let unreached = board.hearers.without(board.addressed);
    board.announcing = Announcing::Phase(phase);
    for id in newest(board, leader, phase, unreached)? {
        board.enqueue(id);
    }
    board.settle()
}

fn sent_at(world: &World<Cluster>, id: PacketId) -> Micros {
    world.packet(id).expect("only messages in flight are listed").sent
}

/// For each of these hearers, the messages of a phase that a node has last sent to it.
fn newest(
    board: &Board<'_>,
    sender: NodeId,
    phase: usize,
    hearers: NodeSet,
) -> Result<Vec<PacketId>, ActionError> {
    let mut found = Vec::new();
    for hearer in hearers.iter() {
        let mut ids = Vec::new();
        for (id, _) in board.world.packets_on_link(sender, hearer) {
            if board.phase_of(id) == Some(phase) && !board.exceeds_limit(id)? {
                ids.push(id);
            }
        }
        // Slots are sent one by one, but a message of a log makes up for the earlier ones.
        if let Some(last) = ids.last().map(|id| sent_at(&board.world, *id))
            && board.spec.log.is_some()
        {
            ids.retain(|id| sent_at(&board.world, *id) == last);
        }
        found.extend(ids);
    }
    Ok(found)
}

/// Of these messages, those that were sent together and come next.
fn next_batch(board: &Board<'_>, mut ids: Vec<PacketId>) -> Vec<PacketId> {
    let times: Vec<Micros> = ids.iter().map(|id| sent_at(&board.world, *id)).collect();
    let time = board.scheduler.next_to_send(&times);
    ids.retain(|id| Some(sent_at(&board.world, *id)) == time);
    ids
}

fn send(
    board: &mut Board<'_>,
    sender: Option<NodeId>,
    kind: Option<&str>,
) -> Result<Sentence, ActionError> {
    let world = board.world.clone();
    board.actors = sender.into_iter().collect();
    let leader = sender.filter(|node| kind.is_none() && leads(&world, *node));
    if let Some((leader, (timer, phase))) = leader.zip(board.spec.log_timer) {
        return send_log(board, leader, timer, phase);
    }
    if board.up_to.is_some() {
        return Err(ActionError::Invalid("Only a leader can send a part of its log".to_owned()));
    }
    let is_from_sender = |id: PacketId| sender.is_none_or(|sender| id.from() == sender);
    let is_heard = |id: PacketId| board.hearers.contains(id.to());
    let mut ids = match kind {
        Some(kind) => {
            let system = world.config().system;
            let of_kind =
                world.packets().filter(|(_, it)| system.message_kind(&it.message) == kind);
            of_kind.map(|(id, _)| id).filter(|id| is_from_sender(*id)).collect()
        }
        None => next_batch(board, board.waiting(is_from_sender)),
    };
    if ids.is_empty() {
        return Err(refusal(&match sender {
            Some(sender) => sentence!(world, "{} has nothing to send", sender),
            None => "No such message waits".into(),
        }));
    }
    if !board.hearers.is_empty() && !ids.iter().any(|id| is_heard(*id)) {
        // These hearers have had the latest phase, but may have missed an earlier one.
        ids = next_batch(board, board.waiting(|id| is_from_sender(id) && is_heard(id)));
        if ids.is_empty() || kind.is_some() || board.hearers == running(&world) {
            let reason = "That message waits for none of these hearers";
            return Err(ActionError::Invalid(reason.to_owned()));
        }
    }
    let action = caption::sending(&world, &ids);
    let phase = board.phase_of(ids[0]);
    ids.retain(|id| is_heard(*id));
    if sender.is_some() {
        board.announcing = phase.map_or(Announcing::Nothing, Announcing::Phase);
    }
    board.scheduler.enqueue_traffic(board, None);
    board.prepare_delivery(&ids)?;
    board.settle()?;
    Ok(action)
}

fn send_log(
    board: &mut Board<'_>,
    leader: NodeId,
    timer: &str,
    phase: usize,
) -> Result<Sentence, ActionError> {
    let world = &board.world;
    let status = world.config().system.status(world, leader);
    let mut followers = status.voters.union(status.joint_voters).intersection(board.hearers);
    followers.remove(leader);
    // A message that a later one has overtaken tells nothing of the leader's log as it is now.
    let has_fresh = |follower: NodeId| {
        let ids = world.packets_on_link(leader, follower).map(|(id, _)| id);
        ids.last().is_some_and(|id| world.is_last_on_link(id) && board.phase_of(id) == Some(phase))
    };
    if (followers.is_empty() || !followers.iter().all(has_fresh))
        && let Some(timer) = armed(world, leader, &[timer])
    {
        board.prepare(Choice::Expire(leader, timer))?;
    }
    board.announcing = Announcing::Phase(phase);
    let ids = newest(board, leader, phase, board.hearers)?;
    board.prepare_delivery(&ids)?;
    board.settle()?;
    let noun = board.spec.phases[phase].noun;
    let limit = board.up_to.map_or_default(|index| format!(" up to entry {index}"));
    Ok(sentence!(board.world, "{} sends {noun}{limit}", leader))
}

fn late(
    board: &mut Board<'_>,
    mut id: PacketId,
    instance: Instance,
) -> Result<Sentence, ActionError> {
    let world = &board.world;
    let invalid = |error: StepError| ActionError::Invalid(error.to_string());
    world.check(&Choice::Deliver(id)).map_err(invalid)?;
    require_up(world, id.to())?;
    let action = caption::arrival(world, id, instance);
    if instance == Instance::Copy {
        if world.is_stream(id.from(), id.to()) {
            return Err(ActionError::Invalid(
                "A message on a connection arrives only once".to_owned(),
            ));
        }
        board.prepare(Fault::Duplicate(id).into())?;
        let sent = |event: &Event<Node>| if let Event::Sent(id) = event { Some(*id) } else { None };
        id = board.events.iter().find_map(sent).expect("a duplicate is sent at once");
    }
    board.actors.insert(id.from());
    if board.spec.is_timed() {
        board.hearers.insert(id.to());
    }
    board.scheduler.enqueue_traffic(board, None);
    board.prepare_delivery(&[id])?;
    board.settle()?;
    Ok(action)
}
