//! [`Cluster`], the one type under which the simulator and the checkers run every system.

use std::any::Any;
use std::hash::Hasher;
use std::rc::Rc;

use protocol::{NodeId, NodeSet};
use run_format::SavedRun;
use sim::{Choice, Event, Link, Step, System, World};
use verify::linear::{HasHistory, Heard, Model};
use verify::{ActionError, ChangeSet, Monitor, Subject};

use super::script;
use super::value::Encoded;
use crate::{
    Condition, Disk, LeaderElection, Memo, Message, Node, Note, Roster, RoundEvent, Rounds,
    Settings, SystemRef, condition_warning,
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
    pub which: SystemRef,
}

/// The past events that the views need and the world does not keep.
#[derive(Clone, Debug, Default)]
pub struct Seen {
    /// What nodes did in the last rounds.
    pub rounds: Rounds,
    /// System-specific state: see [`Presentation::watch`](super::Presentation::watch).
    pub own: Memo,
}

impl Config {
    /// The default settings, with these nodes.
    pub fn of(system: SystemRef, roster: Roster, nodes: impl Any) -> Self {
        let settings = Settings::read(system.spec().settings, &[]);
        let settings = settings.expect("the default settings are valid");
        Self { settings, roster, nodes: Rc::new(nodes), which: system }
    }

    /// Erases the type of a command.
    pub fn command(&self, command: impl Encoded) -> Box<Message> {
        Box::new(Message::encoded(self.which, command))
    }

    /// The leader election, if the system has one with these settings.
    pub fn election(&self) -> Option<&'static dyn LeaderElection> {
        self.which.leader(self)
    }

    /// Whether this note made a node the leader.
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

    fn boot(config: &Config, node: NodeId, disk: &Disk, incarnation: u32) -> Node {
        config.which.boot_node(config, node, disk, incarnation)
    }

    fn kinds(config: &Config) -> &'static [&'static str] {
        config.which.spec().kinds
    }

    fn kind(message: &Message) -> &'static str {
        message.of.kind(message)
    }

    fn lost_disk(config: &Config, node: NodeId) -> Option<&'static str> {
        config.roster.has_disk(node).then_some(config.which.spec().lost_disk)
    }

    fn link(config: &Config, from: NodeId, to: NodeId) -> Link {
        config.which.link(config, from, to)
    }

    fn view(node: &Node, hasher: &mut impl Hasher) {
        node.of.hash_node(node, hasher);
    }
}

impl Subject for Cluster {
    type SystemRef = SystemRef;
    type Condition = Condition;
    type ObservedState = Seen;

    fn read(system: SystemRef, run: &SavedRun) -> Result<Config, String> {
        let mut settings = system.read_settings(&run.config)?;
        let (roster, nodes) = system.build_nodes(&mut settings)?;
        Ok(Config { settings, roster, nodes, which: system })
    }

    fn servers(config: &Config) -> u8 {
        u8::try_from(config.roster.servers().count()).expect("a roster has at most 128 nodes")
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

    fn choice(world: &World<Self>, text: &str) -> Result<Choice<Node>, ActionError> {
        script::choice(world, text)
    }

    fn ignores(world: &World<Self>, step: &Step<Node>) -> Option<String> {
        world.config().which.ignores(world, step)
    }

    fn monitors(config: &Config) -> Vec<Box<dyn Monitor<Self>>> {
        config.which.monitors(config)
    }

    fn broken_assumption(world: &World<Self>) -> Option<String> {
        world.config().which.broken_assumption(world)
    }

    fn harmless(config: &Config, command: &Message) -> Option<Box<Message>> {
        config.which.harmless(config, command)
    }

    fn changes(observed: &mut Seen, world: &World<Self>, events: &[Event<Node>]) -> ChangeSet {
        world.config().which.watch(&mut observed.own, world, events);
        for event in events {
            let Event::Note { node, note } = event else { continue };
            if let Some(round_event) = note.of.round_event(note) {
                observed.rounds.record(RoundEvent { node: *node, ..round_event });
            }
        }
        world.config().which.changes(&mut observed.own, world, events)
    }
}

impl HasHistory for Cluster {
    const MODEL: Model = Model::Kv;

    fn guarantees_linearizability(config: &Config) -> bool {
        config.which.guarantees_linearizability(config)
    }

    fn clients(config: &Config) -> NodeSet {
        config.roster.clients().collect()
    }

    fn heard(output: &Message) -> Option<Heard> {
        output.of.history_event(output)
    }
}
