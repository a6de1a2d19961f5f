//! The scheduler of the systems with sessions or locks, such as ZooKeeper. Timers expire while a move
//! plays, and the routine traffic among its hearers goes its way, so the servers agree by themselves.

use protocol::{Micros, NodeId};
use sim::{ActiveFaults, Choice, Event, PacketId, Sentence, Step, World};
use verify::ActionError;
use view_model::format_duration;

use super::Timing;
use super::board::{Board, Scheduler, phase_of};
use super::plan::{act_and_settle, require_effect};
use crate::key_notes::completed;
use crate::templates::code;
use crate::{Cluster, Datum, Node, Note};

/// The most steps of a wait, most of which are heartbeats.
const WAIT_STEPS_MAX: usize = 30_000;
/// The longest wait. The slowest timeout of any system's defaults is a lease of 90 s and its eviction.
const WAIT_MAX: Micros = Micros(180_000_000);
/// How long a wait lasts in which nothing happens. That is enough to show that a client is stuck.
const QUIET_WAIT: Micros = Micros(5_000_000);

pub(super) struct Timed;

impl Scheduler for Timed {
    fn phase_of(&self, board: &Board<'_>, id: PacketId) -> Option<usize> {
        phase_of(&board.world, id)
    }

    fn delivers_unphased(&self, board: &Board<'_>, id: PacketId) -> bool {
        let is_held = board.options.holds_replies && board.actors.contains(id.to());
        board.takes_part(id.from()) && board.takes_part(id.to()) && !is_held
    }

    /// A client's next request is a move of its own.
    fn has_retries(&self, _: &Board<'_>) -> bool {
        false
    }

    fn finishes_fsync(&self, _: &Board<'_>, _: NodeId) -> bool {
        true
    }

    /// The timers of all nodes run: a node that hears nothing must still find out that its lease is
    /// over.
    fn next_timer(&self, board: &Board<'_>) -> Option<Step<Node>> {
        let hosts = board.world.hosts().filter(|(_, host)| !host.paused);
        let timers =
            hosts.flat_map(|(node, host)| host.timers.iter().map(move |armed| (node, armed)));
        let (node, armed) = timers.min_by_key(|(_, armed)| armed.due)?;
        Some(Step { at: armed.due.max(board.now()), choice: Choice::Expire(node, armed.timer) })
    }

    fn enqueue_traffic(&self, board: &mut Board<'_>, actor: Option<NodeId>) {
        let in_flight = board.world.packets().map(|(id, _)| id);
        let is_routine =
            |id: &PacketId| self.delivers_unphased(board, *id) && board.phase_of(*id).is_none();
        let mut ids: Vec<PacketId> = in_flight.filter(is_routine).collect();
        if let Some(actor) = actor {
            let is_heard = |id: PacketId| id.from() == actor && board.hearers.contains(id.to());
            ids.extend(board.waiting(|id| is_heard(id) || id.to() == actor));
        }
        // Nothing is queued at the start of a move.
        board.queue = ids;
    }

    /// A stream has no other order.
    fn next_to_send(&self, times: &[Micros]) -> Option<Micros> {
        times.iter().copied().min()
    }

    fn request(
        &self,
        board: &mut Board<'_>,
        client: NodeId,
        choice: &Choice<Node>,
    ) -> Result<(), ActionError> {
        require_effect(board, client, choice)?;
        act_and_settle(board, client, choice)
    }
}

/// Lets time pass until something happens, or with a client until its session expires. Returns what
/// the caption calls that.
pub(super) fn wait(board: &mut Board<'_>, client: Option<NodeId>) -> Result<Sentence, ActionError> {
    let title = board.world.config().system.spec().title;
    let Some(timing) = &board.spec.timing else {
        let reason =
            format!("Nothing in {title} waits for time on the whiteboard. Time out a node instead");
        return Err(ActionError::Invalid(reason));
    };
    if client.is_some() && timing.expiry.is_none() {
        return Err(ActionError::Invalid(format!("{title} cannot wait for an expiry. Enter wait")));
    }
    Timed.enqueue_traffic(board, None);
    board.prepare_delivery(&[])?;
    if play_until_event(board, timing, client)? {
        board.settle()?;
        let waited = format_duration(board.world.now().0 - board.start.0);
        return Ok(format!("Time passes: {waited}").into());
    }
    if let Some(client) = client {
        let name = board.world.display_name(client);
        return Err(ActionError::Invalid(format!(
            "No session of {name} expires. It needs one, and only the servers may hear the wait"
        )));
    }
    let searched_us = board.world.now().0.saturating_sub(board.start.0).next_multiple_of(1_000_000);
    // The copy of the world stays where it is.
    let end = Micros(board.start.0 + QUIET_WAIT.0);
    board.steps.retain(|step| step.at <= end);
    board.flights.retain(|flight| flight.arrives <= end);
    board.captions.forget();
    let [waited, searched] = [QUIET_WAIT.0, searched_us].map(format_duration);
    board.remark = Some(format!("Nothing happens, and nothing would within {searched}."));
    Ok(format!("Time passes: {waited}").into())
}

/// Returns false if the wait has not ended within its limits.
fn play_until_event(
    board: &mut Board<'_>,
    timing: &Timing,
    client: Option<NodeId>,
) -> Result<bool, ActionError> {
    let end_us = board.start.0 + look_ahead(&board.world, timing).0;
    loop {
        let steps = board.next_input().into_iter().chain(Timed.next_timer(board));
        let Some(step) = steps.min_by_key(|step| step.at) else { return Ok(false) };
        if step.at.0 > end_us || board.steps.len() >= WAIT_STEPS_MAX {
            return Ok(false);
        }
        board.play(step)?;
        let has_ending_note = board.events.iter().any(|event| {
            let Event::Note { node, note } = event else { return false };
            ends_wait(board, timing, client, *node, note)
        });
        // A node that has something new to announce needs a move of its own.
        if has_ending_note || client.is_none() && board.has_held_back {
            return Ok(true);
        }
    }
}

/// How far a wait looks for something to happen. A slow or skewed node can take longer than any
/// chain of timeouts.
fn look_ahead(world: &World<Cluster>, timing: &Timing) -> Micros {
    match timing.quiet_after {
        Some(quiet_after) if is_punctual(world) => {
            quiet_after(world.config()).clamp(QUIET_WAIT, WAIT_MAX)
        }
        Some(_) | None => WAIT_MAX,
    }
}

/// Whether no lasting fault, loss or clock delays anything.
fn is_punctual(world: &World<Cluster>) -> bool {
    let stopped =
        ActiveFaults { is_clock_stopped: true, is_whiteboard: true, ..Default::default() };
    *world.active_faults() == stopped
        && world.setup().network.loss_permille == 0
        && world.hosts().all(|(_, host)| host.clocks.drift_ppm == 0 && host.clocks.skew_us == 0)
}

fn ends_wait(
    board: &Board<'_>,
    timing: &Timing,
    client: Option<NodeId>,
    node: NodeId,
    note: &Note,
) -> bool {
    let (world, config) = (&board.world, board.world.config());
    let data = config.system.note(world, node, note);
    let all = timing.ends_wait.iter().copied().flatten();
    let wanted = data.code;
    let mut patterns =
        all.filter(|pattern| code(pattern.trim_start_matches('!')) == wanted).peekable();
    // Most notes have no pattern, so their fields are not completed.
    if patterns.peek().is_none() {
        return false;
    }
    let data = completed(data, world, board.position.observed, node, note);
    if let Some(client) = client {
        let owner = Datum::find(&data.context, "owner");
        return timing.expiry == Some(wanted) && owner == Some(&Datum::Node(client));
    }
    let names = &|node| config.roster.display_name(node);
    let first = patterns.find(|pattern| data.matches(pattern.trim_start_matches('!'), names));
    first.is_some_and(|pattern| !pattern.starts_with('!'))
}
