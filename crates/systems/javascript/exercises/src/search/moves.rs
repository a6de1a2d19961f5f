//! The steps of a search, and the run that they make.

use std::collections::BTreeMap;

use javascript_model::{
    Message, Workload, answered_requests, has_decided, initialising_until_us, recovery_us,
};
use protocol::NodeId;
use run_format::SavedRun;
use run_format::check::ACTIONS_MAX;
use sim::{Choice, Event, Fault, PacketId, World};
use system_api::{Cluster, Node, ParsedCommand, Role, command_text};
use verify::SystemUnderTest;

use crate::exercise::workload_of;
use crate::player::{Counterexample, Player};

/// The time from one step to the next, and the time that a restart takes.
const STEP_US: u64 = 1_000;
const RESTART_US: u64 = 50_000;
/// Later timers are left alone. All moves together then stay within the longest simulated time.
const WAIT_US_MAX: u64 = 60_000_000;
/// The interventions that are kept free for the recovery: a restart for each server, and the clock.
const RESERVE: usize = 32;
/// After this many answers, a store has recovered. Playing on would take as long as the search.
const RECOVERY_ANSWERS: u64 = 4;
/// The time in which the messages that are left over from the search arrive.
const IN_FLIGHT_US: u64 = 100_000;

/// One step.
#[derive(Clone, Debug)]
pub(crate) enum Move {
    Deliver(Envelope),
    Lose(Envelope),
    Duplicate(Envelope),
    /// The node's first timer expires.
    Wake(NodeId),
    Sync(NodeId),
    Crash(NodeId),
    PowerOff(NodeId),
    Restart(NodeId),
    /// The first node learns that its stream to the second is broken.
    Close(NodeId, NodeId),
    /// A command for a client.
    Request(String),
}

/// A move with its place in the run that the search has found. The shrinker leaves gaps.
pub(crate) type NumberedMove = (usize, Move);

/// Names a message by its origin and its content. Its id would change once the shrinker has removed
/// an earlier move.
#[derive(Clone, Debug)]
pub(crate) struct Envelope {
    id: PacketId,
    /// The number of the move in which it was sent. `None` if that was before the first.
    origin: Option<usize>,
    kind: String,
    body: String,
}

impl Move {
    const fn is_fault(&self) -> bool {
        matches!(self, Self::Lose(_) | Self::Duplicate(_) | Self::Crash(_) | Self::PowerOff(_))
    }
}

/// The time until the first timer of a node is due, unless it has none that is worth the wait.
pub(super) fn time_to_wake_us(world: &World<Cluster>, node: NodeId) -> Option<u64> {
    let due = world.host(node)?.timers.iter().map(|armed| armed.due).min()?;
    Some(due.0.saturating_sub(world.now().0)).filter(|wait_us| *wait_us <= WAIT_US_MAX)
}

/// A run whose clock is stopped.
pub(super) struct Stepper {
    pub(super) player: Player,
    /// The moves that were made.
    moves: Vec<NumberedMove>,
    /// The number of the move in which each message was sent.
    origins: BTreeMap<PacketId, usize>,
    /// Whether a server has led or decided, and whether a message has arrived.
    has_led: bool,
    has_decided: bool,
    has_delivered: bool,
}

impl Stepper {
    /// Starts the nodes, and stops the clock.
    pub(super) fn start(saved: SavedRun) -> Self {
        let mut player = Player::reopen(saved);
        while player.advance(0).is_some() {}
        // Like Maelstrom, cause no fault before `init` is over.
        while let Some(until_us) = initialising_until_us(player.world())
            && player.advance(until_us).is_some()
        {}
        let mut stepper = Self {
            player,
            moves: Vec::new(),
            origins: BTreeMap::new(),
            has_led: false,
            has_decided: false,
            has_delivered: false,
        };
        stepper.inject(STEP_US, Fault::StopClock);
        stepper
    }

    /// Whether the run has not failed, and a saved run can hold more moves.
    pub(super) fn has_room(&self) -> bool {
        !self.player.has_failed() && self.moves.len() + RESERVE < ACTIONS_MAX
    }

    /// Makes a move, unless it is impossible.
    pub(super) fn perform(&mut self, number: usize, next: &Move) {
        if self.try_perform(next) == Some(true) {
            self.moves.push((number, next.clone()));
            for event in &self.player.events {
                if let Event::Sent(id) = event {
                    self.origins.insert(*id, number);
                }
            }
            let world = self.player.world();
            let leads = |node| world.config().system.status(world, node).role == Role::Leader;
            self.has_led = self.has_led || world.config().roster.servers().any(leads);
            self.has_decided = self.has_decided
                || world.config().roster.servers().any(|node| has_decided(world, node));
            self.has_delivered |= matches!(next, Move::Deliver(_));
        }
    }

    fn try_perform(&mut self, next: &Move) -> Option<bool> {
        let world = self.player.world();
        Some(match next {
            Move::Deliver(message) => self.inject(STEP_US, Fault::DeliverNow(self.find(message)?)),
            Move::Lose(message) => self.inject(0, Fault::Drop(self.find(message)?)),
            Move::Duplicate(message) => self.inject(0, Fault::Duplicate(self.find(message)?)),
            Move::Crash(node) => self.inject(STEP_US, Fault::Crash(*node)),
            Move::PowerOff(node) => self.inject(STEP_US, Fault::PowerLoss(*node)),
            Move::Restart(node) => self.inject(RESTART_US, Fault::Restart(*node)),
            Move::Sync(node) => self.choose(STEP_US, Choice::Sync(*node)),
            Move::Close(node, peer) => self.choose(STEP_US, Choice::DetectDisconnect(*node, *peer)),
            Move::Wake(node) => {
                let after_us = time_to_wake_us(world, *node)?.max(STEP_US);
                let text = format!("wake {}", world.name(*node));
                self.enter(after_us, text.clone(), ParsedCommand::Deferred(text))
            }
            Move::Request(text) => {
                self.enter(STEP_US, text.clone(), Cluster::read_command(world, text))
            }
        })
    }

    /// A message in flight.
    pub(super) fn envelope(&self, id: PacketId) -> Envelope {
        let packet = self.player.world().packet(id).expect("the message is in flight");
        let message = packet.message.get::<Message>();
        let (kind, body) = (message.kind().to_owned(), message.body().to_owned());
        Envelope { id, origin: self.origins.get(&id).copied(), kind, body }
    }

    /// The message of this link and type that has the same origin, or else the same content.
    fn find(&self, wanted: &Envelope) -> Option<PacketId> {
        let packets = self.player.world().packets_on_link(wanted.id.from(), wanted.id.to());
        let similar = packets.filter_map(|(id, packet)| {
            let message = packet.message.get::<Message>();
            let has_origin = self.origins.get(&id).copied() == wanted.origin;
            let has_body = message.body() == wanted.body;
            let is_similar = message.kind() == wanted.kind && (has_origin || has_body);
            is_similar.then_some(((has_origin, has_body, id == wanted.id), id))
        });
        similar.max_by_key(|(likeness, _)| *likeness).map(|(_, id)| id)
    }

    fn inject(&mut self, after_us: u64, fault: Fault) -> bool {
        self.choose(after_us, fault.into())
    }

    fn choose(&mut self, after_us: u64, choice: Choice<Node>) -> bool {
        let world = self.player.world();
        if world.check(&choice).is_err() {
            return false;
        }
        let text = command_text(world.config(), &choice);
        self.enter(after_us, text, ParsedCommand::Choice(choice))
    }

    /// Returns whether the command has made a step.
    fn enter(&mut self, after_us: u64, text: String, command: ParsedCommand) -> bool {
        let world = self.player.world();
        // The run of a failure has only the text.
        debug_assert_eq!(Cluster::read_command(world, &text).choice(), command.choice());
        let at_us = self.player.intervene_parsed(world.now().0 + after_us, text, command);
        while self.player.run.interventions_done() < self.player.script.interventions.len() {
            if self.player.advance(at_us).is_none() {
                return false;
            }
        }
        true
    }

    /// Whether the moves have got the protocol anywhere, so that a bug could have shown.
    pub(super) fn has_achieved_something(&self) -> bool {
        let world = self.player.world();
        match workload_of(&self.player.saved) {
            Workload::Election => self.has_led,
            // Its clients may have no requests, and nothing tells what a decision is.
            Workload::Custom => self.has_delivered,
            Workload::Consensus => self.has_decided || 0 < answered_requests(world),
            Workload::Echo
            | Workload::UniqueIds
            | Workload::Broadcast
            | Workload::GSet
            | Workload::PnCounter
            | Workload::GCounter
            | Workload::LinKv
            | Workload::Register => 0 < answered_requests(world),
        }
    }

    /// Restarts the servers, and runs the clock until progress has been judged. Returns whether it
    /// has ended early, because a store answers again.
    pub(super) fn recover(&mut self) -> bool {
        let servers: Vec<NodeId> = self.player.world().config().roster.servers().collect();
        for server in servers {
            self.inject(RESTART_US, Fault::Restart(server));
        }
        self.inject(STEP_US, Fault::RunClock);

        let world = self.player.world();
        let until_us = world.now().0 + recovery_us(world.config());
        // Answers that were already on their way prove nothing.
        let proof_from_us = world.now().0 + IN_FLIGHT_US;
        let is_store = workload_of(&self.player.saved).is_store();
        let mut answered = answered_requests(world);
        let mut late_answers = 0;
        while self.player.advance(until_us).is_some() {
            let world = self.player.world();
            let before = std::mem::replace(&mut answered, answered_requests(world));
            if proof_from_us < world.now().0 {
                late_answers += answered - before;
            }
            if is_store && RECOVERY_ANSWERS <= late_answers {
                return true;
            }
        }
        false
    }

    /// The failure of the run, if it has failed.
    pub(super) fn counterexample(&self) -> Option<Counterexample> {
        let mut failure = self.player.failure()?;
        failure.seed = Some(self.player.saved.seed);
        failure.faults = self.moves.iter().filter(|(_, it)| it.is_fault()).count();
        Some(Counterexample { moves: Some(self.moves.clone()), ..Counterexample::of(failure) })
    }

    /// Whether the clock runs again.
    pub(super) fn has_recovered(run: &SavedRun) -> bool {
        run.interventions.last().is_some_and(|last| last.command == "clock runs")
    }
}
