//! Plays the steps of one move on a copy of the world, and decides which messages belong to it.
//!
//! Each step has the time that the clock would have given it, so a move looks like a part of any run.

use protocol::{Micros, NodeId, NodeSet};
use sim::{Choice, Event, Fault, PacketId, PacketState, Sentence, Step, World};
use verify::{ActionError, Flight};

use super::story::{self, Teller};
use super::syntax::Options;
use super::{Mover, Position, Whiteboard};
use crate::{Cluster, Node};

/// The most steps of a move. A wait has far more than any other, most of them heartbeats.
const STEPS_MAX: usize = 2_000;
const WAIT_STEPS_MAX: usize = 30_000;
/// The longest wait. The slowest timeout of any system's defaults is a lease of 90 s and its eviction.
pub(super) const WAIT_MAX: Micros = Micros(180_000_000);
/// How long a wait lasts in which nothing happens. That is enough to show that a client is stuck.
pub(super) const QUIET_WAIT: Micros = Micros(5_000_000);

/// Which announcements a move takes along as they are sent.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Announcing {
    /// Those of the phase with which the actor begins.
    FirstPhase,
    /// Those of the phase with this index.
    Phase(usize),
    Nothing,
}

/// How much is worked out of a move besides its steps.
#[derive(Clone, Copy)]
pub(super) struct Effort<'a> {
    /// The lines that its notes are looked up in: see [`Whiteboard::sentences`].
    pub(super) sentences: &'a str,
    /// How far a wait looks ahead.
    pub(super) wait_max: Micros,
}

impl Effort<'_> {
    /// All that people see of a move.
    pub(super) fn full(world: &World<Cluster>) -> Self {
        Self { sentences: world.config().system.spec().whiteboard.sentences, wait_max: WAIT_MAX }
    }
}

/// A move in the making.
pub(super) struct Board<'a> {
    pub(super) world: World<Cluster>,
    pub(super) spec: &'static Whiteboard,
    pub(super) teller: Teller<'a>,
    pub(super) steps: Vec<Step<Node>>,
    pub(super) flights: Vec<Flight>,
    pub(super) start: Micros,
    /// The nodes whose move it is.
    pub(super) actors: NodeSet,
    /// The nodes that are to hear it, those to which it has sent something, and those that got it.
    pub(super) hearers: NodeSet,
    pub(super) addressed: NodeSet,
    pub(super) heard: NodeSet,
    pub(super) options: Options,
    pub(super) announcing: Announcing,
    /// Whether the actor is yet to be found: it is the server to which a client sends its request.
    pub(super) awaits_request: bool,
    /// The words for the first announcement that it has delivered.
    pub(super) first_announcement: Option<Sentence>,
    /// The last entry that a hearer may store.
    pub(super) up_to: Option<u64>,
    /// Whether a new announcement has had to wait.
    pub(super) has_held_back: bool,
    /// What its second line says, if it has reached a limit.
    pub(super) remark: Option<String>,
    wait_max: Micros,
    /// The messages that it will deliver.
    queue: Vec<PacketId>,
    /// The nodes that have made a step in it.
    involved: NodeSet,
    events: Vec<Event<Node>>,
}

impl<'a> Board<'a> {
    pub(super) fn new(position: Position<'a>, start: Micros, effort: Effort<'a>) -> Self {
        let world = position.world;
        Self {
            world: world.clone(),
            spec: world.config().system.spec().whiteboard,
            teller: Teller::new(position, effort.sentences),
            steps: Vec::new(),
            flights: Vec::new(),
            start,
            actors: NodeSet::default(),
            hearers: NodeSet::default(),
            addressed: NodeSet::default(),
            heard: NodeSet::default(),
            options: Options::default(),
            announcing: Announcing::Nothing,
            awaits_request: false,
            first_announcement: None,
            up_to: None,
            has_held_back: false,
            remark: None,
            wait_max: effort.wait_max.max(QUIET_WAIT),
            queue: Vec::new(),
            involved: NodeSet::default(),
            events: Vec::new(),
        }
    }

    fn now(&self) -> Micros {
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

    /// The messages that the last step has sent.
    pub(super) fn just_sent(&self) -> Vec<PacketId> {
        let sent = |event: &Event<Node>| if let Event::Sent(id) = event { Some(*id) } else { None };
        self.events.iter().filter_map(sent).collect()
    }

    fn apply(&mut self, step: Step<Node>) -> Result<(), ActionError> {
        self.events.clear();
        let result = self.world.apply(&step, &mut self.events);
        result.map_err(|error| ActionError::Invalid(error.to_string()))?;
        self.steps.push(step);
        Ok(())
    }

    fn make(&mut self, step: Step<Node>) -> Result<(), ActionError> {
        self.involved = self.involved.union(step.choice.node().into_iter().collect());
        self.apply(step)?;
        self.teller.observe(&self.world, &self.events);
        for id in self.just_sent() {
            if std::mem::take(&mut self.awaits_request) {
                self.actors.insert(id.to());
            }
            if self.takes_along(id) {
                self.queue.push(id);
            } else {
                self.has_held_back |= self.phase_of(id).is_some() && self.takes_part(id.from());
            }
        }
        Ok(())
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

    /// In a timed system, the routine messages among those who take part go on their way.
    pub(super) fn enqueue_routine(&mut self) {
        let ids: Vec<PacketId> = self.world.packets().map(|(id, _)| id).collect();
        for id in ids {
            if self.phase_of(id).is_none() && self.is_routine_delivered(id) {
                self.enqueue(id);
            }
        }
    }

    /// The index of the phase of a message. `None` for a reply.
    pub(super) fn phase_of(&self, id: PacketId) -> Option<usize> {
        if self.spec.phases.is_empty() && !self.spec.is_timed {
            let is_reply = self.actors.contains(id.to()) || self.has_client(id);
            return (!is_reply).then_some(0);
        }
        phase_of(&self.world, id)
    }

    /// Whether the announcements of this phase are those of the move.
    pub(super) fn is_announcing(&self, phase: usize) -> bool {
        self.announcing == Announcing::Phase(phase)
    }

    fn has_client(&self, id: PacketId) -> bool {
        let roster = &self.world.config().roster;
        roster.is_client(id.from()) || roster.is_client(id.to())
    }

    fn takes_part(&self, node: NodeId) -> bool {
        self.actors.contains(node) || self.hearers.contains(node)
    }

    /// Whether a message that has just been sent belongs to the move.
    fn takes_along(&mut self, id: PacketId) -> bool {
        let Some(phase) = self.phase_of(id) else {
            return if self.spec.is_timed {
                self.is_routine_delivered(id)
            } else {
                self.is_reply_delivered(id)
            };
        };
        if self.announcing == Announcing::FirstPhase && self.actors.contains(id.from()) {
            self.announcing = Announcing::Phase(phase);
        }
        // A notification for the actor is on the same stream as the reply to its request.
        let is_notification =
            self.spec.phases.get(phase).is_some_and(|it| it.mover == Mover::Receiver);
        if is_notification && self.actors.contains(id.to()) {
            return self.is_routine_delivered(id);
        }
        // Only a named phase of servers has retries. A client's next request is a move of its own.
        let has_retries = !self.spec.is_timed && !self.spec.phases.is_empty();
        self.is_announcing(phase)
            && (has_retries || self.addressed.is_empty() && self.actors.contains(id.from()))
            && self.takes_part(id.to())
    }

    fn is_routine_delivered(&self, id: PacketId) -> bool {
        let is_held = self.options.holds_replies && self.actors.contains(id.to());
        self.takes_part(id.from()) && self.takes_part(id.to()) && !is_held
    }

    fn is_reply_delivered(&self, id: PacketId) -> bool {
        let roster = &self.world.config().roster;
        let is_from_hearer = !self.actors.contains(id.from()) && !roster.is_client(id.from());
        if is_from_hearer && self.options.holds_replies {
            return false;
        }
        let prefix = roster.group(id.to()).map(|group| group.prefix);
        self.actors.contains(id.to())
            || self.has_client(id)
            || prefix == self.spec.listeners
            // A node that is an acceptor and a learner too counts the replies of the other hearers.
            || self.hearers.contains(id.to()) && self.is_addressed(id.to())
    }

    fn is_addressed(&self, node: NodeId) -> bool {
        let is_announced = |id: &PacketId| id.to() == node && self.phase_of(*id).is_some();
        self.addressed.contains(node) || self.queue.iter().any(is_announced)
    }

    /// Whether a message would give its receiver more of the log than the move sends.
    pub(super) fn exceeds_limit(&self, id: PacketId) -> Result<bool, ActionError> {
        let entries = self.spec.log.and_then(|log| (log.added)(&self.world, id));
        let (Some(limit), Some(entries)) = (self.up_to, entries) else { return Ok(false) };
        let (first, last) = entries.into_inner();
        if first <= limit && limit < last {
            return Err(ActionError::Invalid(format!(
                "One message has the entries {first} to {last}, and cannot be split. \
                 Send it whole, or start over, which gives one entry in a message"
            )));
        }
        Ok(limit < first)
    }

    /// Plays until the move has nothing left to deliver or to write.
    pub(super) fn settle(&mut self) -> Result<(), ActionError> {
        let last = self.steps.len() + STEPS_MAX;
        while let Some(step) = self.next_input() {
            if last <= self.steps.len() {
                self.remark =
                    Some(format!("It does not come to rest, so it stops after {STEPS_MAX} steps."));
                break;
            }
            let timer = self.next_timer().filter(|timer| timer.at < step.at);
            self.play(timer.unwrap_or(step))?;
        }
        Ok(())
    }

    /// Lets time pass until there is a result, or a node has something new to announce. Returns
    /// false if there is neither within the limits.
    pub(super) fn wait(&mut self) -> Result<bool, ActionError> {
        while !self.teller.has_result() && !self.has_held_back {
            let steps = self.next_input().into_iter().chain(self.next_timer());
            let Some(step) = steps.min_by_key(|step| step.at) else { return Ok(false) };
            if self.start.0 + self.wait_max.0 < step.at.0 || WAIT_STEPS_MAX <= self.steps.len() {
                return Ok(false);
            }
            self.play(step)?;
        }
        Ok(true)
    }

    /// Ends the move after this time. Its copy of the world stays where it is.
    pub(super) fn keep_first(&mut self, duration: Micros) {
        let end = Micros(self.start.0 + duration.0);
        self.steps.retain(|step| step.at <= end);
        self.flights.retain(|flight| flight.arrives <= end);
        self.teller.forget();
    }

    fn play(&mut self, step: Step<Node>) -> Result<(), ActionError> {
        let Choice::Deliver(id) = step.choice else { return self.make(step) };
        self.queue.retain(|queued| *queued != id);
        if self.exceeds_limit(id)? {
            return Ok(());
        }
        let sent = self.world.packet(id).expect("only a message in flight is next").sent;
        self.flights.push(Flight { id, departs: sent.max(self.start), arrives: step.at });
        let is_announcement = self.phase_of(id).is_some();
        if is_announcement {
            if self.addressed.is_empty() {
                let sender = [id.from()].into_iter().collect();
                self.first_announcement = Some(story::sending(&self.world, sender, id));
            }
            self.addressed.insert(id.to());
        }
        self.make(step)?;
        if is_announcement && self.world.arrived() == Some(id) {
            self.heard.insert(id.to());
        }
        Ok(())
    }

    /// The earliest arrival, fsync or broken connection that belongs to the move.
    fn next_input(&self) -> Option<Step<Node>> {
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
                let has_waited = packet.sent < self.start || packet.state != PacketState::InFlight;
                let latency_us = self.world.setup().network.delay.draw(u64::MAX / 2);
                Some(if has_waited { Micros(self.start.0 + latency_us) } else { packet.due })
            }
            Choice::Sync(node) => {
                let is_actor = self.actors.contains(node);
                let finishes = is_actor
                    || !self.options.holds_disks
                        && (self.spec.is_timed || self.involved.contains(node));
                Some(self.world.host(node)?.syncing.filter(|_| finishes)?.due)
            }
            Choice::DetectDisconnect(endpoint, peer) => self.world.disconnect_due(endpoint, peer),
            Choice::Start(_) | Choice::Expire(..) | Choice::Command(..) | Choice::Fault(_) => None,
        }
    }

    /// The timer that is due first, in a timed system. Those of all nodes run: a node that hears
    /// nothing must still find out that its lease is over.
    fn next_timer(&self) -> Option<Step<Node>> {
        let hosts = self.world.hosts().filter(|(_, host)| self.spec.is_timed && !host.paused);
        let timers =
            hosts.flat_map(|(node, host)| host.timers.iter().map(move |armed| (node, armed)));
        let (node, armed) = timers.min_by_key(|(_, armed)| armed.due)?;
        Some(Step { at: armed.due.max(self.now()), choice: Choice::Expire(node, armed.timer) })
    }
}

/// The index of the named phase that a message in flight belongs to.
pub(super) fn phase_of(world: &World<Cluster>, id: PacketId) -> Option<usize> {
    let system = world.config().system;
    let message = &world.packet(id)?.message;
    let kind = system.message_kind(message);
    let mut phases = system.spec().whiteboard.phases.iter();
    phases.position(|phase| phase.kinds.contains(&kind) && (phase.has)(message))
}
