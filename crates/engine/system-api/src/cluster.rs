//! [`Cluster`], the one type under which the simulator and the checkers run every system.

use std::any::Any;
use std::hash::Hasher;
use std::rc::Rc;

use protocol::{Micros, NodeId, NodeSet};
use run_format::SavedRun;
use sim::{Choice, Event, Link, PacketId, Step, System, World};
use verify::linearizability::{HasHistory, HistoryEvent, Model};
use verify::{ActionError, ChangeSet, Monitor, PlannedMove, Run, SystemUnderTest};
use view_model::SourceLine;

use super::value::Encoded;
use crate::{
    AnyState, Condition, Disk, GivenState, LeaderElection, Message, Node, Note, ParsedCommand,
    Roster, RoundEvent, Rounds, SettingError, Settings, SystemRef, condition_warning, roles,
    whiteboard,
};

/// A cluster of any system.
#[derive(Clone, Debug)]
pub struct Cluster;

/// The settings of a run, its nodes, and what they are started with.
#[derive(Clone, Debug)]
pub struct Config {
    /// The settings as they were read.
    pub settings: Settings,
    /// The nodes and their names.
    pub roster: Roster,
    nodes: Rc<dyn Any>,
    /// The system.
    pub system: SystemRef,
}

/// The past events that the views need and the world does not keep.
#[derive(Clone, Debug, Default)]
pub struct Observed {
    /// What nodes did in the last rounds.
    pub rounds: Rounds,
    /// How many entries any server has known to be committed while the run was on the whiteboard.
    pub committed: u64,
    /// System-specific state: see [`Presentation::observe`](super::Presentation::observe).
    pub custom: AnyState,
}

impl Config {
    /// The default settings, with these nodes.
    pub fn new(system: SystemRef, roster: Roster, nodes: impl Any) -> Self {
        let settings = Settings::read(system.spec().settings, &[]);
        let settings = settings.expect("the default settings are valid");
        Self { settings, roster, nodes: Rc::new(nodes), system }
    }

    /// The configuration of a saved run.
    pub fn read(system: SystemRef, run: &SavedRun) -> Result<Self, SettingError> {
        if run.program.is_some() && system.spec().program.is_none() {
            let title = system.spec().title;
            let reason = format!(
                "{title} is built in, and runs no code. Remove the program, or change the system"
            );
            return Err(SettingError::general(reason));
        }
        let mut settings = system.read_settings(&run.config)?.of_run(run);
        let (roster, nodes) = system.build_nodes(&mut settings)?;
        Ok(Self { settings, roster, nodes, system })
    }

    /// The system's hooks for a given state, if this run starts from one.
    pub fn given_state(&self) -> Option<&'static GivenState> {
        let is_set = |given: &&GivenState| {
            !run_format::given::stored_rows(self.settings.text(given.key())).is_empty()
        };
        self.system.spec().given_state.filter(is_set)
    }

    /// The kinds of messages that are known before the run starts, for menus and the fuzzer.
    pub fn message_kinds(&self) -> &'static [&'static str] {
        let spec = self.system.spec();
        spec.program.map_or(spec.message_kinds, |program| (program.message_kinds)(self))
    }

    /// Whether a fault may name this kind of message.
    pub fn has_message_kind(&self, kind: &str) -> bool {
        match self.system.spec().program {
            Some(program) => (program.has_message_kind)(self, kind),
            None => self.message_kinds().contains(&kind),
        }
    }

    /// The line of the run's program that sent a message.
    pub fn message_source(&self, message: &Message) -> Option<SourceLine> {
        (self.system.spec().program?.message_source)(message)
    }

    /// The line of the run's program that a step with these events is about.
    pub fn step_source(&self, events: &[Event<Node>]) -> Option<SourceLine> {
        (self.system.spec().program?.step_source)(events)
    }

    /// Erases the type of a command.
    pub fn command(&self, command: impl Encoded) -> Box<Message> {
        Box::new(Message::encoded(self.system, command))
    }

    /// A harmless substitute for a command, if it can break an assumption.
    pub fn harmless_command(&self, command: &Message) -> Option<Box<Message>> {
        self.system.spec().command_line?.harmless_command(self, command)
    }

    /// The leader election, if the system has one with these settings.
    pub fn election(&self) -> Option<&'static dyn LeaderElection> {
        self.system.leader_election(self)
    }

    /// Whether a note reports that its node became the leader.
    pub fn elects_leader(&self, note: &Note) -> bool {
        self.election().is_some_and(|election| election.elects_leader(note))
    }

    /// What the nodes are started with: [`Protocol::Config`](super::Protocol::Config).
    ///
    /// # Panics
    /// If it has another type.
    pub fn nodes<C: 'static>(&self) -> &C {
        self.nodes.downcast_ref().expect("a run has the values of one system")
    }
}

impl System for Cluster {
    type Config = Config;
    type Node = Node;

    fn nodes(config: &Config) -> u8 {
        config.roster.count()
    }

    fn name(config: &Config, node: NodeId) -> String {
        config.roster.name(node)
    }

    fn display_name(config: &Config, node: NodeId) -> String {
        config.roster.display_name(node)
    }

    fn initial_disks(config: &Config) -> Vec<Disk> {
        config.given_state().map_or_default(|given| (given.disks)(config))
    }

    fn boot(config: &Config, node: NodeId, disk: &Disk, incarnation: u32) -> Node {
        config.system.boot_node(config, node, disk, incarnation)
    }

    fn kinds(config: &Config) -> &'static [&'static str] {
        config.message_kinds()
    }

    fn has_kind(config: &Config, kind: &str) -> bool {
        config.has_message_kind(kind)
    }

    fn kind(message: &Message) -> &'static str {
        message.system.message_kind(message)
    }

    fn disk_loss_reason(config: &Config, node: NodeId) -> Option<&'static str> {
        config.roster.has_disk(node).then_some(config.system.spec().lost_disk)
    }

    fn link(config: &Config, from: NodeId, to: NodeId) -> Link {
        config.system.link(config, from, to)
    }

    fn keeps_time_in_moves(config: &Config) -> bool {
        config.system.spec().whiteboard.is_timed()
    }

    fn is_session_heartbeat(config: &Config, id: PacketId, message: &Message) -> bool {
        let has_client = config.roster.is_client(id.from()) || config.roster.is_client(id.to());
        has_client && Self::kind(message) == "heartbeat"
    }

    fn hash_state(node: &Node, hasher: &mut impl Hasher) {
        node.system.hash_node(node, hasher);
    }
}

impl SystemUnderTest for Cluster {
    type SystemRef = SystemRef;
    type Condition = Condition;
    type ParsedCommand = ParsedCommand;
    type ObservedState = Observed;

    fn read(system: SystemRef, run: &SavedRun) -> Result<Config, String> {
        Config::read(system, run).map_err(|error| error.to_string())
    }

    fn servers(config: &Config) -> u8 {
        u8::try_from(config.roster.servers().count()).expect("a roster has at most 128 nodes")
    }

    fn is_client(config: &Config, node: NodeId) -> bool {
        config.roster.is_client(node)
    }

    fn condition(config: &Config, text: &str) -> Result<Condition, String> {
        match condition_warning(config, text) {
            // The run opens with a warning.
            Some(_) => Ok(Condition::Custom(Rc::new(|_, _| false))),
            None => Condition::parse(config, text),
        }
    }

    fn holds(condition: &Condition, world: &World<Self>, events: &[Event<Node>]) -> bool {
        condition.holds(world, events)
    }

    fn read_command(world: &World<Self>, text: &str) -> ParsedCommand {
        ParsedCommand::read(world, text)
    }

    fn resolve(world: &World<Self>, command: &ParsedCommand) -> Result<Choice<Node>, ActionError> {
        command.resolve(world)
    }

    fn plan_move(
        run: &Run<Self>,
        at: Micros,
        command: &ParsedCommand,
    ) -> Option<Result<PlannedMove<Self>, ActionError>> {
        let position = whiteboard::Position::of(run);
        match command {
            ParsedCommand::Move(made) => {
                Some(whiteboard::engine().and_then(|engine| (engine.plan)(position, at, made)))
            }
            ParsedCommand::DeferredMove(text) => Some(whiteboard::plan_text(position, at, text)),
            ParsedCommand::Choice(_) | ParsedCommand::Deferred(_) | ParsedCommand::Refused(_) => {
                None
            }
        }
    }

    fn has_role(world: &World<Self>, role: &str) -> bool {
        roles::resolve(world, role).is_ok()
    }

    fn ignore_reason(world: &World<Self>, step: &Step<Node>) -> Option<String> {
        world.config().system.ignore_reason(world, step)
    }

    fn monitors(config: &Config) -> Vec<Box<dyn Monitor<Self>>> {
        config.system.invariants(config)
    }

    fn broken_assumption(world: &World<Self>) -> Option<String> {
        world.config().system.broken_assumption(world)
    }

    fn harmless_substitute(config: &Config, command: &Message) -> Option<Box<Message>> {
        config.harmless_command(command)
    }

    fn changes(observed: &mut Observed, world: &World<Self>, events: &[Event<Node>]) -> ChangeSet {
        world.config().system.observe(&mut observed.custom, world, events);
        for event in events {
            let Event::Note { node, note } = event else { continue };
            if let Some(round_event) = note.system.round_event(note) {
                observed.rounds.record(RoundEvent { node: *node, ..round_event });
            }
        }
        if world.is_whiteboard()
            && !events.is_empty()
            && let Some(log) = world.config().system.spec().log
        {
            let known = world.hosts().filter_map(|(_, host)| log.committed(host.process.as_ref()?));
            observed.committed = known.fold(observed.committed, u64::max);
        }
        world.config().system.changes(&mut observed.custom, world, events)
    }
}

impl HasHistory for Cluster {
    const MODEL: Model = Model::Kv;

    fn guarantees_linearizability(config: &Config) -> bool {
        config.system.spec().fuzzing.is_some_and(|hooks| hooks.guarantees_linearizability(config))
    }

    fn clients(config: &Config) -> NodeSet {
        config.roster.clients().collect()
    }

    fn history_event(output: &Message) -> Option<HistoryEvent> {
        output.system.history_event(output)
    }
}
