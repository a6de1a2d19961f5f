//! Every described system as the simulator, the verifier and the page see it.

use std::any::Any;
use std::hash::Hasher;
use std::rc::Rc;

use protocol::{Micros, NodeId, NodeSet};
use run_format::SavedRun;
use scene::{Panel, Scene, Window};
use sim::{Choice, Event, Link, Step, System, World};
use verify::linear::{HasHistory, Heard, Model};
use verify::{ActionError, ChangeSet, Monitor, Subject};

use super::value::Encoded;
use super::{
    CommandLine, Condition, Disk, LeaderElection, Memo, Message, Node, Note, Roster, RoundEvent,
    Rounds, Settings, SystemRef, Timer, Wait, script, terms, unknown_nodes,
};
use crate::contract::{
    ConsoleOutput, Fact, FactGroup, MarkKind, MenuGroup, Narration, SettingForm, TreeLook, TreeView,
};
use crate::metrics::{Counter, RequestEvent};
use crate::status::{Epoch, Status};
use crate::system_entry::Flaw;
use crate::system_view::{MessageView, NodeView, NoteText, SystemView, Texts};
use crate::tree;

/// A cluster of any described system.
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
    pub(super) which: SystemRef,
}

/// The past, as far as the pictures need it.
#[derive(Clone, Debug, Default)]
pub struct Seen {
    /// What nodes did in the last rounds.
    pub rounds: Rounds,
    /// What the system itself remembers: see [`Presentation::watch`](super::Presentation::watch).
    pub own: Memo,
}

impl Config {
    /// A run with the usual settings, but with these nodes.
    pub fn of(system: SystemRef, roster: Roster, nodes: impl Any) -> Self {
        let settings = Settings::read(system.spec().settings, &[]);
        let settings = settings.expect("the default settings are valid");
        Self { settings, roster, nodes: Rc::new(nodes), which: system }
    }

    /// A command as the simulator knows it.
    pub fn command(&self, command: impl Encoded) -> Box<Message> {
        Box::new(Message::encoded(self.which, command))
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
        match unknown_nodes::in_condition(config, text) {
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

impl SystemView for Cluster {
    fn texts(config: &Config) -> &'static Texts {
        &config.which.spec().texts
    }

    fn flaw(config: &Config) -> Option<&'static Flaw> {
        config.settings.flaw()
    }

    fn form(config: &Config) -> Vec<SettingForm> {
        config.settings.form()
    }

    fn unused_settings(config: &Config) -> Vec<String> {
        config.settings.unused()
    }

    fn action_warning(world: &World<Self>, action: &str) -> Option<(crate::WarningKind, String)> {
        unknown_nodes::in_action(world, action)
    }

    fn unknown_in_condition(config: &Config, condition: &str) -> Option<String> {
        unknown_nodes::in_condition(config, condition)
    }

    fn console_output(
        world: &World<Self>,
        observed: &Seen,
        events: &[Event<Node>],
    ) -> Vec<ConsoleOutput> {
        world.config().which.console_output(world, observed, events)
    }

    fn roster(config: &Config) -> &Roster {
        &config.roster
    }

    fn talks(config: &Config, low: NodeId, high: NodeId) -> bool {
        config.which.talks(config, low, high)
    }

    fn status(world: &World<Self>, node: NodeId) -> Status {
        world.config().which.status(world, node)
    }

    fn commands(config: &Config) -> &'static [(&'static str, &'static str)] {
        config.which.command_line().map(CommandLine::examples).unwrap_or_default()
    }

    fn commands_of(config: &Config, node: NodeId) -> &'static [(&'static str, &'static str)] {
        config
            .which
            .command_line()
            .map(|command_line| command_line.examples_of(config, node))
            .unwrap_or_default()
    }

    fn words(world: &World<Self>, choice: &Choice<Node>) -> String {
        script::words(world.config(), choice)
    }

    fn command_effect(config: &Config, command: &Message) -> Option<String> {
        config.which.command_line()?.effect(command)
    }

    fn read_text(world: &World<Self>, text: &str) -> Result<Vec<String>, String> {
        super::paste::commands(world, text).map_err(ActionError::why)
    }

    fn check_typed(config: &Config, text: &str) -> Result<(), String> {
        let (name, arguments) = text.split_once(' ').unwrap_or((text, ""));
        let is_command = config.roster.node(name).is_some();
        let command_line = config.which.command_line().filter(|_| is_command);
        command_line.map_or(Ok(()), |command_line| command_line.check_typed(arguments))
    }

    fn node_view(world: &World<Self>, observed: &Seen, node: NodeId) -> NodeView {
        world.config().which.node_view(world, observed, node)
    }

    fn message_view(message: &Message) -> MessageView {
        message.of.message_view(message)
    }

    fn timer(timer: Timer) -> &'static str {
        timer.name()
    }

    fn is_dial(timer: Timer) -> bool {
        timer.label.is_dial
    }

    fn tree(scene: impl FnOnce() -> Scene, look: &TreeLook) -> Option<TreeView> {
        tree::layout(&scene(), look)
    }

    fn panels(world: &World<Self>, observed: &Seen, window: Window) -> Vec<Panel> {
        world.config().which.panels(world, observed, window)
    }

    fn mark(note: &Note) -> Option<MarkKind> {
        note.of.mark(note)
    }

    fn has_leader(config: &Config) -> bool {
        config.which.leader(config).is_some()
    }

    fn committed(world: &World<Self>, node: NodeId) -> Option<u64> {
        world.config().which.log()?.committed(world.process(node)?)
    }

    fn has_uncommitted(world: &World<Self>, node: NodeId) -> bool {
        let log = world.config().which.log().zip(world.process(node));
        log.is_some_and(|(log, process)| log.has_uncommitted(process))
    }

    fn accepts_writes(world: &World<Self>, node: NodeId) -> bool {
        let config = world.config();
        config
            .which
            .leader(config)
            .is_some_and(|command_line| command_line.accepts_writes(world, node))
    }

    fn blocks_on_fsync(config: &Config) -> bool {
        config.which.leader(config).is_some_and(LeaderElection::blocks_on_fsync)
    }

    fn has_embedded_leader(config: &Config) -> bool {
        config.which.leader(config).is_some_and(LeaderElection::is_embedded)
    }

    fn followers_commit(config: &Config) -> bool {
        config.which.leader(config).is_some_and(LeaderElection::followers_commit)
    }

    fn election_timeout(config: &Config) -> Option<Micros> {
        config.which.peer_timeout(config)
    }

    fn metrics_prefix(config: &Config) -> &'static str {
        config.which.metrics_prefix()
    }

    fn request(output: &Message) -> Option<(u64, RequestEvent)> {
        output.of.request(output)
    }

    fn attempt(world: &World<Self>, event: &Event<Node>) -> Option<(u64, RequestEvent)> {
        world.config().which.attempt(world, event)
    }

    fn begins_read(output: &Message) -> bool {
        output.of.begins_read(output)
    }

    fn has_queued_write(world: &World<Self>, client: NodeId) -> bool {
        world.process(client).is_some_and(|process| process.of.has_queued_write(process))
    }

    fn counters(config: &Config) -> &'static [Counter] {
        config.which.counters(config)
    }

    fn count(world: &World<Self>, observed: &Seen, events: &[Event<Node>], totals: &mut [u64]) {
        world.config().which.count(world, observed, events, totals);
    }

    fn elects_leader(config: &Config, note: &Note) -> bool {
        config.which.leader(config).is_some_and(|command_line| command_line.elects_leader(note))
    }

    fn unchecked(world: &World<Self>, observed: &Seen) -> Vec<&'static str> {
        world.config().which.unchecked(world.config(), observed)
    }

    fn say(world: &World<Self>, node: NodeId, note: &Note) -> NoteText {
        let config = world.config();
        let mut data = note.of.note(config, note);
        note.of.add_context(world, node, note, &mut data.more);
        data.more.push(("self", node.into()));
        let sentences = note.of.spec().sentences;
        sentences.say(&data, Self::flaw(config), &|node| config.roster.name(node))
    }

    fn narrate(world: &World<Self>) -> Narration {
        world.config().which.narrate(world)
    }

    fn wait(world: &World<Self>, node: NodeId) -> Option<Wait> {
        world.config().which.wait(world, node)
    }

    fn diagnosis(world: &World<Self>) -> Option<String> {
        world.config().which.diagnosis(world)
    }

    fn epoch(world: &World<Self>) -> Option<Epoch> {
        world.config().which.epoch(world)
    }

    fn focus(world: &World<Self>) -> NodeId {
        world.config().which.focus(world)
    }

    fn facts(world: &World<Self>, observed: &Seen, node: NodeId) -> (String, Vec<FactGroup>) {
        let system = world.config().which;
        let (subtitle, mut groups) = system.facts(world, observed, node);
        terms::reword(&mut groups, system.inspector_terms());
        (subtitle, groups)
    }

    fn sends(config: &Config, node: NodeId, kind: &str) -> bool {
        config.which.sends(config, node, kind)
    }

    fn message_facts(world: &World<Self>, from: NodeId, message: &Message) -> Vec<Fact> {
        message.of.message_facts(world.config(), from, message)
    }

    fn offers(world: &World<Self>, node: NodeId) -> Vec<MenuGroup> {
        world.config().which.offers(world, node)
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
