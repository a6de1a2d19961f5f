//! Every described system as the simulator, the verifier and the page see it.

use std::any::Any;
use std::hash::Hasher;
use std::rc::Rc;

use protocol::{Micros, NodeId};
use scene::{Group, Panel, Scene, Shape, Tone, Window};
use sim::saved::SavedRun;
use sim::{Choice, Event, Link, System, World};
use verify::{ActionError, ChangeSet, Monitor, Subject};

use super::value::Encoded;
use super::{
    Condition, Deed, Disk, Memo, Message, Node, Note, Roster, Rounds, Settings, Timer, Which,
    listed, script,
};
use crate::contract::{
    Fact, FactGroup, MarkKind, Narration, OfferGroup, SettingForm, TreeLook, TreeView,
};
use crate::metrics::RequestEvent;
use crate::system_entry::Flaw;
use crate::system_view::{MessageView, NodeView, Said, SystemView, Texts};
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
    pub(super) which: Which,
}

/// The past, as far as the pictures need it.
#[derive(Clone, Debug, Default)]
pub struct Seen {
    /// What nodes did in the last rounds.
    pub rounds: Rounds,
    /// What the system itself remembers: see [`Description::watch`](super::Description::watch).
    pub own: Memo,
}

impl Config {
    /// A run with the usual settings, but with these nodes.
    pub fn of(which: Which, roster: Roster, nodes: impl Any) -> Self {
        let settings = Settings::read(which.table().settings, &[]);
        let settings = settings.expect("the usual settings are good");
        Self { settings, roster, nodes: Rc::new(nodes), which }
    }

    /// A command as the simulator knows it.
    pub fn command(&self, command: impl Encoded + 'static) -> Box<Message> {
        Box::new(Message::encoded(self.which, command))
    }

    /// What the nodes are started with: [`Description::Config`](super::Description::Config).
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
        config.which.boot(config, node, disk, incarnation)
    }

    fn kinds(config: &Config) -> &'static [&'static str] {
        config.which.table().kinds
    }

    fn kind(message: &Message) -> &'static str {
        message.of.kind(message)
    }

    fn lost_disk(config: &Config, node: NodeId) -> Option<&'static str> {
        (config.roster.place(node) == Group::Server).then_some(config.which.table().lost_disk)
    }

    fn link(config: &Config, _: NodeId, _: NodeId) -> Link {
        config.which.table().link
    }

    fn view(node: &Node, hasher: &mut impl Hasher) {
        node.of.view(node, hasher);
    }
}

impl Subject for Cluster {
    type Which = Which;
    type Condition = Condition;
    type ObservedState = Seen;

    fn read(which: Which, run: &SavedRun) -> Result<Config, String> {
        let mut settings = Settings::read(which.table().settings, &run.config)?;
        let (roster, nodes) = which.build(&mut settings)?;
        Ok(Config { settings, roster, nodes, which })
    }

    fn condition(config: &Config, words: &str) -> Result<Condition, String> {
        Condition::read(config, words)
    }

    fn holds(condition: &Condition, world: &World<Self>, events: &[Event<Node>]) -> bool {
        condition.holds(world, events)
    }

    fn choice(world: &World<Self>, words: &str) -> Result<Choice<Node>, ActionError> {
        script::choice(world, words)
    }

    fn monitors(config: &Config) -> Vec<Box<dyn Monitor<Self>>> {
        config.which.monitors()
    }

    /// Any event can concern a monitor, so each step with events changes everything.
    fn changes(seen: &mut Seen, world: &World<Self>, events: &[Event<Node>]) -> ChangeSet {
        world.config().which.watch(&mut seen.own, world, events);
        for event in events {
            let Event::Note { node, note } = event else { continue };
            if let Some(deed) = note.of.deed(note) {
                seen.rounds.keep(Deed { node: *node, ..deed });
            }
        }
        if events.is_empty() { ChangeSet::NONE } else { ChangeSet::ALL }
    }
}

impl SystemView for Cluster {
    fn texts(config: &Config) -> &'static Texts {
        &config.which.table().texts
    }

    fn flaw(config: &Config) -> Option<&'static Flaw> {
        config.settings.flaw()
    }

    fn form(config: &Config) -> Vec<SettingForm> {
        config.settings.form()
    }

    fn node(config: &Config, name: &str) -> Option<NodeId> {
        config.roster.node(name)
    }

    fn group(config: &Config, node: NodeId) -> Group {
        config.roster.place(node)
    }

    fn words(world: &World<Self>, choice: &Choice<Node>) -> String {
        script::words(world.config(), choice)
    }

    fn check_typed(config: &Config, words: &str) -> Result<(), String> {
        let (name, told) = words.split_once(' ').unwrap_or((words, ""));
        let is_command = config.roster.node(name).is_some();
        if is_command { config.which.check_typed(told) } else { Ok(()) }
    }

    fn node_view(world: &World<Self>, seen: &Seen, node: NodeId) -> NodeView {
        world.config().which.node_view(world, seen, node)
    }

    fn message_view(message: &Message) -> MessageView {
        message.of.message_view(message)
    }

    fn timer(timer: Timer) -> &'static str {
        timer.name
    }

    fn is_dial(timer: Timer) -> bool {
        timer.is_dial
    }

    fn tree(scene: impl FnOnce() -> Scene, look: &TreeLook) -> Option<TreeView> {
        tree::place(&scene(), look)
    }

    fn panels(world: &World<Self>, seen: &Seen, window: Window) -> Vec<Panel> {
        world.config().which.panels(world, seen, window)
    }

    fn mark(note: &Note) -> Option<MarkKind> {
        note.of.mark(note)
    }

    fn has_leader(config: &Config) -> bool {
        config.which.table().has_leader
    }

    fn committed(world: &World<Self>) -> Option<u64> {
        let which = world.config().which;
        let nodes = world.hosts().filter_map(|(node, _)| world.process(node));
        nodes.filter_map(|node| which.committed(node)).max()
    }

    fn patience(config: &Config) -> Option<Micros> {
        Some(config.which.waits(config))
    }

    fn metrics_prefix(config: &Config) -> &'static str {
        config.which.table().name
    }

    fn request(output: &Message) -> Option<(u64, RequestEvent)> {
        output.of.request(output)
    }

    fn elects_leader(note: &Note) -> bool {
        note.of.elects_leader(note)
    }

    fn say(world: &World<Self>, node: NodeId, note: &Note) -> Said {
        let config = world.config();
        let mut data = note.of.note(config, note);
        note.of.add_context(world, node, note, &mut data.more);
        let sentences = note.of.table().sentences;
        sentences.say(&data, Self::flaw(config), &|node| config.roster.name(node))
    }

    fn narrate(world: &World<Self>) -> Narration {
        world.config().which.narrate(world)
    }

    fn broken_assumption(world: &World<Self>) -> Option<String> {
        let Some((returned, _)) = world.hosts().find(|(_, host)| host.returned) else {
            return world.config().which.broken_assumption(world);
        };
        let table = world.config().which.table();
        let (name, title, why) = (world.name(returned), table.title, table.lost_disk);
        Some(format!("{title} does not tolerate that {name} returned with an empty disk. {why}."))
    }

    fn epoch(world: &World<Self>) -> Option<(u64, String)> {
        world.config().which.epoch(world)
    }

    fn focus(world: &World<Self>) -> NodeId {
        world.config().which.focus(world)
    }

    fn facts(world: &World<Self>, seen: &Seen, node: NodeId) -> (String, Vec<FactGroup>) {
        world.config().which.facts(world, seen, node)
    }

    fn sends(config: &Config, who: Group) -> Vec<&'static str> {
        let all = config.which.table().kinds.iter().copied();
        all.filter(|kind| config.which.sends(config, who, kind)).collect()
    }

    fn message_facts(world: &World<Self>, _: NodeId, message: &Message) -> Vec<Fact> {
        let mut facts = listed(&message.of.message_data(message), &|node| world.name(node));
        for (label, value) in message.of.message_words(message) {
            let fact = facts.iter_mut().find(|fact| fact.label == label);
            fact.expect("a message has this field").value = value;
        }
        facts
    }

    fn offers(world: &World<Self>, node: NodeId) -> Vec<OfferGroup> {
        world.config().which.offers(world, node)
    }
}

/// The highest term, ballot or view that colours a server, with its mark.
pub(super) fn epoch(world: &World<Cluster>) -> Option<(u64, String)> {
    let Config { roster, which, .. } = world.config();
    let views = roster.of(Group::Server).map(|it| which.node_view(world, &Seen::default(), it));
    let marks = views.filter_map(|view| match view {
        NodeView { tone: Tone::Term(number), mark, .. } => Some((number, mark)),
        _ => None,
    });
    let (number, mark) = marks.max()?;
    Some((number, format!("{} {mark}", which.table().texts.epoch_name)))
}

/// The first server that is no circle.
pub(super) fn focus(world: &World<Cluster>) -> NodeId {
    let Config { roster, which, .. } = world.config();
    let is_busy =
        |node: &NodeId| which.node_view(world, &Seen::default(), *node).shape != Shape::Circle;
    roster.of(Group::Server).find(is_busy).unwrap_or(NodeId(0))
}

/// The orders that a node takes, as buttons.
pub(super) fn offers(world: &World<Cluster>, node: NodeId) -> Vec<OfferGroup> {
    let offers = script::offers(world, node);
    let group = OfferGroup { title: world.config().which.table().title.to_owned(), offers };
    (!group.offers.is_empty()).then_some(group).into_iter().collect()
}
