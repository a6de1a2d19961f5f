//! The scheduler of the systems whose safety does not depend on time, such as Raft and Paxos. No timer
//! expires by itself, and a move delivers only its announcements and the replies to them.

use protocol::{Micros, NodeId};
use sim::{Choice, Fault, PacketId, Step, World};
use verify::ActionError;

use super::board::{Announcing, Board, RequestStage, Scheduler, phase_of};
use super::plan::{armed, catch_up_followers, require_effect, require_up};
use crate::{Cluster, Node};

/// The timers of a client that has a request open.
const REQUEST_TIMERS: [&str; 2] = ["answer", "retry"];
/// A client that has not given up after this many timeouts never will.
const TIMEOUTS_MAX: usize = 64;

pub(super) struct Untimed;

impl Scheduler for Untimed {
    fn phase_of(&self, board: &Board<'_>, id: PacketId) -> Option<usize> {
        if !board.spec.phases.is_empty() {
            return phase_of(&board.world, id);
        }
        // A user's program has one phase, with all that it sends to other servers.
        let is_reply = board.actors.contains(id.to()) || has_client(&board.world, id);
        if is_reply { None } else { Some(0) }
    }

    fn delivers_unphased(&self, board: &Board<'_>, id: PacketId) -> bool {
        let roster = &board.world.config().roster;
        let is_from_actor = board.actors.contains(id.from());
        if board.options.holds_replies && !is_from_actor && !roster.is_client(id.from()) {
            return false;
        }
        let is_listener = roster.group(id.to()).map(|group| group.prefix) == board.spec.listeners;
        if board.actors.contains(id.to()) || has_client(&board.world, id) || is_listener {
            return true;
        }
        let is_forwarded = is_from_actor && board.request == RequestStage::Sent(board.kind_of(id));
        // A node that is an acceptor and a learner too counts the replies of the other hearers.
        board.hearers.contains(id.to()) && (is_forwarded || is_addressed(board, id.to()))
    }

    fn has_retries(&self, board: &Board<'_>) -> bool {
        !board.spec.phases.is_empty()
    }

    fn finishes_fsync(&self, board: &Board<'_>, node: NodeId) -> bool {
        board.involved.contains(node)
    }

    fn next_timer(&self, _: &Board<'_>) -> Option<Step<Node>> {
        None
    }

    fn enqueue_traffic(&self, _: &mut Board<'_>, _: Option<NodeId>) {}

    /// The older messages are those of finished phases.
    fn next_to_send(&self, times: &[Micros]) -> Option<Micros> {
        times.iter().copied().max()
    }

    /// A request is the move of the server that gets it.
    fn request(
        &self,
        board: &mut Board<'_>,
        client: NodeId,
        choice: &Choice<Node>,
    ) -> Result<(), ActionError> {
        give_up(board, client)?;
        require_effect(board, client, choice)?;
        board.request = RequestStage::Awaited;
        board.announcing = Announcing::FirstPhase;
        board.act(choice.clone())?;
        board.settle()?;
        board.actors.iter().try_for_each(|server| require_up(&board.world, server))?;
        if board.has_attempt { catch_up_followers(board) } else { Ok(()) }
    }
}

fn has_client(world: &World<Cluster>, id: PacketId) -> bool {
    let roster = &world.config().roster;
    roster.is_client(id.from()) || roster.is_client(id.to())
}

fn is_addressed(board: &Board<'_>, node: NodeId) -> bool {
    let is_announced = |id: &PacketId| id.to() == node && board.phase_of(*id).is_some();
    board.addressed.contains(node) || board.queue.iter().any(is_announced)
}

/// Whether a client waits for the reply to a request.
pub(super) fn is_busy(world: &World<Cluster>, client: NodeId) -> bool {
    armed(world, client, &REQUEST_TIMERS).is_some()
}

/// Frees a client that still waits: by its timeouts, or by a restart if it would try for ever.
fn give_up(board: &mut Board<'_>, client: NodeId) -> Result<(), ActionError> {
    if !is_busy(&board.world, client) {
        return Ok(());
    }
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
