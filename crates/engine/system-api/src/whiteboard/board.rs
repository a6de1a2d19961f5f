//! Plays the steps of one move on a copy of the world, and decides which messages belong to it.
//!
//! Each step has the time that the clock would have given it, so a move looks like a part of any run.

use protocol::{Micros, NodeId, NodeSet};
use sim::{Choice, Event, Fault, PacketId, PacketState, Sentence, Step, World};
use verify::{ActionError, Flight};

use super::caption::{self, CaptionBuilder};
use super::syntax::Options;
use super::timed::Timed;
use super::untimed::Untimed;
use super::{Mover, Position, WhiteboardSpec};
use crate::{Cluster, Node};

/// The most steps of a move, apart from those of a wait.
const STEPS_MAX: usize = 2_000;

/// What differs between the systems in which time passes during a move, and the others.
pub(super) trait Scheduler {
    /// The index of the phase of a message. `None` for a reply, or for routine traffic.
    fn phase_of(&self, board: &Board<'_>, id: PacketId) -> Option<usize>;
    /// Whether the move delivers a new message of no phase.
    fn delivers_unphased(&self, board: &Board<'_>, id: PacketId) -> bool;
    /// Whether the move goes on with more announcements of its phase, once the first have arrived.
    fn has_retries(&self, board: &Board<'_>) -> bool;
    /// Whether the fsync of a hearer may finish.
    fn finishes_fsync(&self, board: &Board<'_>, node: NodeId) -> bool;
    /// The timer that expires next by itself.
    fn next_timer(&self, board: &Board<'_>) -> Option<Step<Node>>;
    /// Takes along the messages in flight that go their way in every move, and those that are ahead
    /// of what this node is about to send or get.
    fn enqueue_traffic(&self, board: &mut Board<'_>, actor: Option<NodeId>);
    /// Of the times at which a node has sent its waiting announcements, that of those to send next.
    fn next_to_send(&self, times: &[Micros]) -> Option<Micros>;
    /// Plays a move that begins with a command of a client.
    fn request(
        &self,
        board: &mut Board<'_>,
        client: NodeId,
        choice: &Choice<Node>,
    ) -> Result<(), ActionError>;
}

/// Which announcements a move takes along as they are sent.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Announcing {
    /// Those of the phase with which the actor begins.
    FirstPhase,
    /// Those of the phase with this index.
    Phase(usize),
    Nothing,
}

/// How much is worked out of a move.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Detail {
    /// Only its steps, as a search needs them.
    Steps,
    /// Also its caption.
    Caption,
}

/// How far a client's request has come, in a move that is made by the server which gets it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum RequestStage {
    /// The move has no such request.
    None,
    /// The next message is the request.
    Awaited,
    /// It is sent, as a message of this kind.
    Sent(&'static str),
}

/// A move in the making.
pub(super) struct Board<'a> {
    /// The state before the move.
    pub(super) position: Position<'a>,
    pub(super) world: World<Cluster>,
    pub(super) spec: &'static WhiteboardSpec,
    pub(super) scheduler: &'static dyn Scheduler,
    pub(super) captions: CaptionBuilder<'a>,
    pub(super) steps: Vec<Step<Node>>,
    pub(super) flights: Vec<Flight>,
    pub(super) start: Micros,
    /// The nodes whose move it is.
    pub(super) actors: NodeSet,
    /// The nodes that are to hear it.
    pub(super) hearers: NodeSet,
    /// Those for which it has delivered an announcement. The network may have lost it.
    pub(super) addressed: NodeSet,
    /// Those that have got an announcement.
    pub(super) heard: NodeSet,
    /// Those that have got a message which an actor has sent during the move.
    pub(super) heard_news: NodeSet,
    /// The nodes that have made a step in it.
    pub(super) involved: NodeSet,
    pub(super) options: Options,
    pub(super) announcing: Announcing,
    pub(super) request: RequestStage,
    /// The words for the first announcement that it has delivered.
    pub(super) first_announcement: Option<Sentence>,
    /// The last entry that a hearer may store.
    pub(super) up_to: Option<u64>,
    /// See [`WhiteboardSpec::is_attempt`].
    pub(super) has_attempt: bool,
    /// Whether a new announcement has had to wait.
    pub(super) has_held_back: bool,
    /// What its second line says, if it has reached a limit.
    pub(super) remark: Option<String>,
    /// The messages that it will deliver.
    pub(super) queue: Vec<PacketId>,
    /// The events of its last step.
    pub(super) events: Vec<Event<Node>>,
}

impl<'a> Board<'a> {
    pub(super) fn new(position: Position<'a>, start: Micros, detail: Detail) -> Self {
        let spec = position.world.config().system.spec().whiteboard;
        Self {
            position,
            world: position.world.clone(),
            spec,
            scheduler: if spec.is_timed() { &Timed } else { &Untimed },
            captions: CaptionBuilder::new(position, detail),
            steps: Vec::new(),
            flights: Vec::new(),
            start,
            actors: NodeSet::default(),
            hearers: NodeSet::default(),
            addressed: NodeSet::default(),
            heard: NodeSet::default(),
            heard_news: NodeSet::default(),
            involved: NodeSet::default(),
            options: Options::default(),
            announcing: Announcing::Nothing,
            request: RequestStage::None,
            first_announcement: None,
            up_to: None,
            has_attempt: false,
            has_held_back: false,
            remark: None,
            queue: Vec::new(),
            events: Vec::new(),
        }
    }

    pub(super) fn now(&self) -> Micros {
        self.world.now().max(self.start)
    }

    /// Makes a step that only prepares the move. Its messages are late, and its notes are not told.
    pub(super) fn prepare(&mut self, choice: Choice<Node>) -> Result<(), ActionError> {
        self.apply(Step { at: self.now(), choice })
    }

    /// Makes a step of the move at once.
    pub(super) fn act(&mut self, choice: Choice<Node>) -> Result<(), ActionError> {
        self.make(Step { at: self.now(), choice })
    }

    fn apply(&mut self, step: Step<Node>) -> Result<(), ActionError> {
        self.events.clear();
        let result = self.world.apply(&step, &mut self.events);
        result.map_err(|error| ActionError::Invalid(error.to_string()))?;
        self.steps.push(step);
        Ok(())
    }

    fn make(&mut self, step: Step<Node>) -> Result<(), ActionError> {
        if let Some(node) = step.choice.node() {
            self.involved.insert(node);
        }
        self.apply(step)?;
        let events = std::mem::take(&mut self.events);
        for event in &events {
            if let Event::Note { node, note } = event {
                self.has_attempt |= (self.spec.is_attempt)(note);
                self.captions.observe(&self.world, *node, note);
            } else if let Event::Sent(id) = event {
                self.sort_new_message(*id);
            }
        }
        self.events = events;
        Ok(())
    }

    /// Decides whether a message that has just been sent belongs to the move, or is late.
    fn sort_new_message(&mut self, id: PacketId) {
        if self.request == RequestStage::Awaited {
            self.request = RequestStage::Sent(self.kind_of(id));
            self.actors.insert(id.to());
        }
        if self.takes_along(id) {
            self.queue.push(id);
        } else if self.phase_of(id).is_some() && self.takes_part(id.from()) {
            self.has_held_back = true;
        }
    }

    /// Lets the move deliver a message that has waited.
    pub(super) fn enqueue(&mut self, id: PacketId) {
        if !self.queue.contains(&id) {
            self.queue.push(id);
        }
    }

    /// Begins a move that only delivers messages. Its first step is at its start, so that they can be
    /// seen on their way.
    pub(super) fn prepare_delivery(&mut self, ids: &[PacketId]) -> Result<(), ActionError> {
        ids.iter().for_each(|id| self.enqueue(*id));
        if self.steps.is_empty() { self.prepare(Fault::Whiteboard.into()) } else { Ok(()) }
    }

    /// The kind of a message. Empty if the network has lost it at once.
    pub(super) fn kind_of(&self, id: PacketId) -> &'static str {
        let system = self.world.config().system;
        self.world.packet(id).map_or("", |packet| system.message_kind(&packet.message))
    }

    /// See [`Scheduler::phase_of`].
    pub(super) fn phase_of(&self, id: PacketId) -> Option<usize> {
        self.scheduler.phase_of(self, id)
    }

    /// The announcements in flight that pass a test, oldest first on each link.
    pub(super) fn waiting(&self, is_wanted: impl Fn(PacketId) -> bool) -> Vec<PacketId> {
        let ids = self.world.packets().map(|(id, _)| id);
        ids.filter(|id| is_wanted(*id) && self.phase_of(*id).is_some()).collect()
    }

    /// Whether the announcements of this phase are those of the move.
    pub(super) fn is_announcing(&self, phase: usize) -> bool {
        self.announcing == Announcing::Phase(phase)
    }

    pub(super) fn takes_part(&self, node: NodeId) -> bool {
        self.actors.contains(node) || self.hearers.contains(node)
    }

    fn takes_along(&mut self, id: PacketId) -> bool {
        let Some(phase) = self.phase_of(id) else {
            return self.scheduler.delivers_unphased(self, id);
        };
        if self.announcing == Announcing::FirstPhase && self.actors.contains(id.from()) {
            self.announcing = Announcing::Phase(phase);
        }
        // A notification for the actor is on the same stream as the reply to its request.
        let is_notification =
            self.spec.phases.get(phase).is_some_and(|phase| phase.mover == Mover::Receiver);
        if is_notification && self.actors.contains(id.to()) {
            return self.scheduler.delivers_unphased(self, id);
        }
        let is_first = self.addressed.is_empty() && self.actors.contains(id.from());
        self.is_announcing(phase)
            && (is_first || self.scheduler.has_retries(self))
            && self.takes_part(id.to())
    }

    /// Whether a message would give its receiver more of the log than the move sends.
    pub(super) fn exceeds_limit(&self, id: PacketId) -> Result<bool, ActionError> {
        let Some(limit) = self.up_to else { return Ok(false) };
        let Some(entries) = self.spec.log.and_then(|log| (log.added)(&self.world, id)) else {
            return Ok(false);
        };
        let (first, last) = entries.into_inner();
        if first <= limit && limit < last {
            return Err(ActionError::Invalid(format!(
                "One message has the entries {first} to {last}, and cannot be split. \
                 Send it whole, or start over, which gives one entry in a message"
            )));
        }
        Ok(first > limit)
    }

    /// Plays until the move has nothing left to deliver or to write.
    pub(super) fn settle(&mut self) -> Result<(), ActionError> {
        let last = self.steps.len() + STEPS_MAX;
        while let Some(step) = self.next_input() {
            if self.steps.len() >= last {
                self.remark =
                    Some(format!("It does not come to rest, so it stops after {STEPS_MAX} steps."));
                break;
            }
            let timer = self.scheduler.next_timer(self).filter(|timer| timer.at < step.at);
            self.play(timer.unwrap_or(step))?;
        }
        Ok(())
    }

    /// Makes a step that [`Self::next_input`] or the scheduler has chosen.
    pub(super) fn play(&mut self, step: Step<Node>) -> Result<(), ActionError> {
        let Choice::Deliver(id) = step.choice else { return self.make(step) };
        self.queue.retain(|queued| *queued != id);
        if self.exceeds_limit(id)? {
            return Ok(());
        }
        let sent = self.world.packet(id).expect("only a message in flight is next").sent;
        self.flights.push(Flight { id, departs: sent.max(self.start), arrives: step.at });
        let is_announcement = self.phase_of(id).is_some();
        if is_announcement {
            if self.addressed.is_empty() && self.captions.is_wanted() {
                self.first_announcement = Some(caption::sending(&self.world, &[id]));
            }
            self.addressed.insert(id.to());
        }
        self.make(step)?;
        if self.world.arrived() == Some(id) {
            if is_announcement {
                self.heard.insert(id.to());
            }
            if sent >= self.start && self.actors.contains(id.from()) {
                self.heard_news.insert(id.to());
            }
        }
        Ok(())
    }

    /// The earliest arrival, fsync or broken connection that belongs to the move.
    pub(super) fn next_input(&self) -> Option<Step<Node>> {
        let in_flight = self.queue.iter().copied().filter(|id| self.world.packet(*id).is_some());
        let choices = self.world.enabled_among(in_flight).into_iter();
        let steps = choices.filter_map(|choice| Some((self.due(&choice)?, choice)));
        let (at, choice) = steps.min_by_key(|(at, _)| *at)?;
        Some(Step { at: at.max(self.now()), choice })
    }

    fn due(&self, choice: &Choice<Node>) -> Option<Micros> {
        match *choice {
            Choice::Deliver(id) => {
                let packet = self.world.packet(id)?;
                if packet.sent >= self.start && packet.state == PacketState::InFlight {
                    return Some(packet.due);
                }
                // One that has waited sets out with the move.
                Some(Micros(self.start.0 + self.world.setup().network.delay.draw(u64::MAX / 2)))
            }
            Choice::Sync(node) => {
                let finishes = self.actors.contains(node)
                    || !self.options.holds_disks && self.scheduler.finishes_fsync(self, node);
                Some(self.world.host(node)?.syncing.filter(|_| finishes)?.due)
            }
            Choice::DetectDisconnect(endpoint, peer) => self.world.disconnect_due(endpoint, peer),
            Choice::Start(_) | Choice::Expire(..) | Choice::Command(..) | Choice::Fault(_) => None,
        }
    }
}

/// The index of the named phase that a message in flight belongs to.
pub fn phase_of(world: &World<Cluster>, id: PacketId) -> Option<usize> {
    let system = world.config().system;
    let message = &world.packet(id)?.message;
    let kind = system.message_kind(message);
    let mut phases = system.spec().whiteboard.phases.iter();
    phases.position(|phase| phase.kinds.contains(&kind) && (phase.has)(message))
}

/// The nodes that are up.
pub(super) fn running(world: &World<Cluster>) -> NodeSet {
    world.hosts().filter(|(_, host)| host.is_up()).map(|(node, _)| node).collect()
}
