//! How each kind of move begins, and which retries belong to it.

use protocol::{Micros, NodeId, NodeSet};
use sim::{Choice, Fault, PacketId, Sentence, Step, StepError, World, sentence};
use verify::{ActionError, Move};
use view_model::format_duration;

use super::board::{Announcing, Board, Effort, QUIET_WAIT, WAIT_MAX};
use super::syntax::{self, Act, Hearers, Instance, Request};
use super::{PlannedMove, Position, story};
use crate::{Cluster, Node, Role, Timer, plain_choice, script};

/// The timers of a client that has a request open.
const REQUEST_TIMERS: [&str; 2] = ["answer", "retry"];
/// A client that has not given up after this many timeouts never will.
const TIMEOUTS_MAX: usize = 64;

pub(super) fn of_text(
    position: Position<'_>,
    at: Micros,
    text: &str,
) -> Result<PlannedMove, ActionError> {
    let request = Request::parse(position.world, text)?;
    let (mut board, deed) = play(position, at, &request, Effort::full(position.world))?;
    let mut story = board.teller.story(&deed, &story::audience(&board, &request));
    if let Some(remark) = board.remark.take() {
        story.detail = remark.into();
    }
    let planned = Move { steps: board.steps, flights: board.flights, story };
    Ok(PlannedMove { text: request.text(position.world.config()), planned })
}

/// Plays a move to its end. Also returns what its actor does, without the hearers and a full stop.
pub(super) fn play<'a>(
    position: Position<'a>,
    at: Micros,
    request: &Request,
    effort: Effort<'a>,
) -> Result<(Board<'a>, Sentence), ActionError> {
    let world = position.world;
    let mut board = Board::new(position, at, effort);
    board.options = request.options;
    board.hearers = match request.hearers {
        Hearers::All => {
            world.hosts().filter(|(_, host)| host.is_up()).map(|(node, _)| node).collect()
        }
        Hearers::Only(nodes) => {
            nodes.iter().try_for_each(|node| require_up(world, node))?;
            nodes
        }
    };
    if !world.is_whiteboard() {
        board.prepare(Fault::Whiteboard.into())?;
    }
    let deed = match &request.act {
        Act::Command(line) => command(&mut board, line)?,
        Act::Timeout(node) => {
            let choice = timeout_of(&board, *node)?;
            time_out(&mut board, *node, &choice)?
        }
        Act::Send { sender, kind, up_to } => {
            board.up_to = *up_to;
            send(&mut board, *sender, kind.as_deref())?
        }
        Act::Late { id, instance } => late(&mut board, *id, *instance)?,
        Act::Wait => wait(&mut board)?,
    };
    Ok((board, deed))
}

fn refusal(reason: &Sentence) -> ActionError {
    ActionError::Invalid(reason.to_string())
}

fn require_up(world: &World<Cluster>, node: NodeId) -> Result<(), ActionError> {
    match world.process(node) {
        Some(_) => Ok(()),
        None => Err(refusal(&sentence!(world, "{} is down. Restart it first", node))),
    }
}

/// Refuses a step that its node would not take, or would ignore.
fn require_effect(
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

fn armed(world: &World<Cluster>, node: NodeId, names: &[&str]) -> Option<Timer> {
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
        let expiry = script::first_expiry(world, node);
        return expiry.map_err(|error| ActionError::Invalid(error.into_reason()));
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
    begin(board, node);
    board.act(expiry.clone())?;
    board.settle()?;
    // A candidate that has only learned of a higher term tries again with that knowledge.
    let is_election = matches!(expiry, Choice::Expire(_, timer) if Some(timer.name()) == board.spec.election_timer);
    let role = board.world.config().system.status(&board.world, node).role;
    if is_election && role == Role::Follower && board.teller.has_act() && !board.heard.is_empty() {
        board.act(expiry.clone())?;
        board.settle()?;
    }
    Ok(board.teller.deed().unwrap_or_else(|| sentence!(board.world, "{} times out", node)))
}

fn begin(board: &mut Board<'_>, actor: NodeId) {
    board.actors.insert(actor);
    board.announcing = Announcing::FirstPhase;
    if board.spec.is_timed {
        board.enqueue_routine();
        // The actor's earlier messages are ahead on its streams, and so are those for it.
        for id in waiting(board, |id| id.from() == actor || id.to() == actor) {
            if board.hearers.contains(id.to()) || id.to() == actor {
                board.enqueue(id);
            }
        }
    }
}

fn command(board: &mut Board<'_>, line: &str) -> Result<Sentence, ActionError> {
    let choice = plain_choice(&board.world, line);
    let choice = choice.map_err(|error| match error {
        // Nothing would happen while it waits.
        ActionError::NotYet { reason, .. } => ActionError::Invalid(reason),
        ActionError::UnknownNode(_) | ActionError::Ambiguous(_) | ActionError::Invalid(_) => error,
    })?;
    let node = match choice {
        Choice::Expire(node, _) => return time_out(board, node, &choice),
        Choice::Command(node, _) => node,
        Choice::Start(_)
        | Choice::Deliver(_)
        | Choice::Sync(_)
        | Choice::DetectDisconnect(..)
        | Choice::Fault(_) => return Err(syntax::nothing_to_hear(line)),
    };
    let is_request = board.world.config().roster.is_client(node) && !board.spec.is_timed;
    if is_request {
        give_up(board, node)?;
    }
    require_effect(board, node, &choice)?;
    if is_request {
        request(board, choice)?;
    } else {
        begin(board, node);
        board.act(choice)?;
        board.settle()?;
    }
    let words = line.split_once(' ').map_or(line, |(_, words)| words);
    let verb = if board.spec.is_timed { "runs" } else { "sends" };
    let deed = board.teller.deed().or(board.first_announcement.take());
    Ok(deed.unwrap_or_else(|| sentence!(board.world, "{} {verb} “{words}”", node)))
}

/// A request is the move of the server that gets it.
fn request(board: &mut Board<'_>, choice: Choice<Node>) -> Result<(), ActionError> {
    board.awaits_request = true;
    board.announcing = Announcing::FirstPhase;
    board.act(choice)?;
    board.settle()?;
    board.actors.iter().try_for_each(|server| require_up(&board.world, server))?;
    // A leader sends nothing new to a follower that still owes it a reply.
    let Some(leader) = board.actors.iter().find(|node| leads(&board.world, *node)) else {
        return Ok(());
    };
    if let Some((_, phase)) = board.spec.log_timer.filter(|_| board.teller.has_act()) {
        let unreached = board.hearers.without(board.addressed);
        board.announcing = Announcing::Phase(phase);
        for id in newest(board, leader, phase, unreached)? {
            board.enqueue(id);
        }
        board.settle()?;
    }
    Ok(())
}

/// Whether a client waits for the reply to a request.
pub(super) fn is_busy(world: &World<Cluster>, client: NodeId) -> bool {
    armed(world, client, &REQUEST_TIMERS).is_some()
}

/// Frees a client that still waits: by its timeouts, or by a restart if it would try for ever.
fn give_up(board: &mut Board<'_>, client: NodeId) -> Result<(), ActionError> {
    let mut trial = board.world.clone();
    let mut steps = Vec::new();
    while let Some(timer) = armed(&trial, client, &REQUEST_TIMERS) {
        let step = Step { at: board.start, choice: Choice::Expire(client, timer) };
        if steps.len() == TIMEOUTS_MAX || trial.apply(&step, &mut Vec::new()).is_err() {
            steps = vec![Fault::Crash(client).into(), Fault::Restart(client).into()];
            break;
        }
        steps.push(step.choice);
    }
    steps.into_iter().try_for_each(|choice| board.prepare(choice))
}

/// The announcements in flight that pass a test, oldest first on each link.
fn waiting(board: &Board<'_>, is_wanted: impl Fn(PacketId) -> bool) -> Vec<PacketId> {
    let ids = board.world.packets().map(|(id, _)| id);
    ids.filter(|id| is_wanted(*id) && board.phase_of(*id).is_some()).collect()
}

fn sent_at(world: &World<Cluster>, id: PacketId) -> Option<Micros> {
    world.packet(id).map(|packet| packet.sent)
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
        let last = ids.last().and_then(|id| sent_at(&board.world, *id));
        // Slots are sent one by one, and no later message makes up for an earlier one.
        let is_cumulative = board.spec.log.is_some();
        found.extend(
            ids.into_iter().filter(|id| !is_cumulative || sent_at(&board.world, *id) == last),
        );
    }
    Ok(found)
}

fn send(
    board: &mut Board<'_>,
    sender: Option<NodeId>,
    kind: Option<&str>,
) -> Result<Sentence, ActionError> {
    let world = board.world.clone();
    let is_from_sender = |id: PacketId| sender.is_none_or(|sender| id.from() == sender);
    board.actors = sender.into_iter().collect();
    let leader = sender.filter(|node| kind.is_none() && leads(&world, *node));
    if let Some((leader, (timer, phase))) = leader.zip(board.spec.log_timer) {
        return send_log(board, leader, timer, phase);
    }
    let mut ids: Vec<PacketId> = Vec::new();
    if let Some(kind) = kind {
        for (id, packet) in world.packets() {
            if is_from_sender(id) && world.config().system.message_kind(&packet.message) == kind {
                ids.push(id);
            }
        }
    } else {
        ids = waiting(board, is_from_sender);
        // A stream has no other order. Elsewhere the older messages are those of finished phases.
        let times = ids.iter().map(|id| sent_at(&world, *id));
        let time = if board.spec.is_timed { times.min() } else { times.max() };
        ids.retain(|id| Some(sent_at(&world, *id)) == time);
    }
    let Some(first) = ids.first().copied() else {
        return Err(refusal(&match sender {
            Some(sender) => sentence!(world, "{} has nothing to send", sender),
            None => "No such message waits".into(),
        }));
    };
    let senders: NodeSet = ids.iter().map(|id| id.from()).collect();
    let deed = story::sending(&world, senders, first);
    if sender.is_some() {
        board.announcing = board.phase_of(first).map_or(Announcing::Nothing, Announcing::Phase);
    }
    ids.retain(|id| board.hearers.contains(id.to()));
    if ids.is_empty() && !board.hearers.is_empty() {
        return Err(ActionError::Invalid(
            "That message waits for none of these hearers".to_owned(),
        ));
    }
    if board.spec.is_timed {
        board.enqueue_routine();
    }
    board.prepare_delivery(&ids)?;
    board.settle()?;
    Ok(deed)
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
    let world = board.world.clone();
    let invalid = |error: StepError| ActionError::Invalid(error.to_string());
    world.check(&Choice::Deliver(id)).map_err(invalid)?;
    require_up(&world, id.to())?;
    let deed = story::arrival(&world, id, instance);
    if instance == Instance::Copy {
        if world.is_stream(id.from(), id.to()) {
            return Err(ActionError::Invalid(
                "A message on a connection arrives only once".to_owned(),
            ));
        }
        board.prepare(Fault::Duplicate(id).into())?;
        id = *board.just_sent().first().expect("a duplicate is sent at once");
    }
    board.actors.insert(id.from());
    if board.spec.is_timed {
        board.hearers.insert(id.to());
        board.enqueue_routine();
    }
    board.prepare_delivery(&[id])?;
    board.settle()?;
    Ok(deed)
}

fn wait(board: &mut Board<'_>) -> Result<Sentence, ActionError> {
    if !board.spec.is_timed {
        let title = board.world.config().system.spec().title;
        let reason =
            format!("Nothing in {title} waits for time on the whiteboard. Time out a node instead");
        return Err(ActionError::Invalid(reason));
    }
    board.enqueue_routine();
    board.prepare_delivery(&[])?;
    if !board.wait()? {
        let searched_us = board
            .world
            .now()
            .0
            .saturating_sub(board.start.0)
            .min(WAIT_MAX.0)
            .next_multiple_of(1_000_000);
        board.keep_first(QUIET_WAIT);
        let [waited, searched] = [QUIET_WAIT.0, searched_us].map(format_duration);
        board.remark = Some(format!("Nothing happens, and nothing would within {searched}."));
        return Ok(format!("Time passes: {waited}").into());
    }
    board.settle()?;
    Ok(format!("Time passes: {}", format_duration(board.world.now().0 - board.start.0)).into())
}
