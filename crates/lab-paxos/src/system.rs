//! Basic Paxos in the values of the kit.

use std::hash::Hasher;
use std::rc::Rc;

use lab::kit::{
    Cluster, Config, Data, Deed, Description, Invariant, Memo, NoteData, Roster, Seen, Sentences,
    SettingSpec, Settings, Which, texts,
};
use lab::{FactGroup, MarkKind, MessageView, Narration, NodeView, RequestEvent};
use paxos::{Command, Disk, Message, Node, Note, Output, Timer};
use protocol::NodeId;
use scene::{Panel, Shape, Window};
use sim::{Event, World};
use verify::Named;

use crate::ballots::Observed;
use crate::{ballots, depict, facts, flaws, invariants, message, note, settings};

/// Servers that choose one value, and clients that propose values.
#[derive(Debug)]
pub struct Paxos;

impl Named for Paxos {
    type Subject = Cluster;
    const WHICH: Which = &Self;
}

/// What the nodes of a run are started with.
pub(crate) fn nodes(config: &Config) -> &paxos::Config {
    config.nodes::<Rc<paxos::Config>>()
}

impl Description for Paxos {
    type Node = Node;
    type Config = Rc<paxos::Config>;
    type Past = invariants::Past;

    const TITLE: &'static str = "Paxos";
    const EPOCH_NAME: &'static str = "ballot";
    const ROLES: &'static [(Shape, &'static str)] = &[
        (Shape::Diamond, "Preparing: asks for promises"),
        (Shape::Hexagon, "Proposing a value"),
        (Shape::Circle, "Any other server"),
    ];
    const WALL_CLOCK: &'static str =
        "Paxos never asks for the time of day: this changes nothing (Paxos Made Simple 2.1)";
    const SLOW_DISK: &'static str =
        "The disks of a majority are enough to choose a value (Paxos Made Simple 2.2, 2.5)";
    const LOST_DISK: &'static str = "A server without its disk must not return under its name: it \
         may have forgotten a promise or an accepted value (Paxos Made Simple 2.5)";
    const SETTINGS: &'static [SettingSpec] = settings::SETTINGS;
    const HAS_LEADER: bool = false;
    const KINDS: &'static [&'static str] = message::KINDS;
    const CLIENT_KINDS: &'static [&'static str] = &["propose"];
    const TIMERS: &'static [(&'static str, Timer)] = &[
        ("ballot", Timer::Ballot),
        ("ask", Timer::Ask),
        ("think", Timer::Think),
        ("answer", Timer::Answer),
    ];
    const COMMANDS: &'static [(&'static str, &'static str)] = &[
        ("propose x", "asks a proposer to propose this value"),
        ("propose x to s1", "asks this proposer first"),
    ];
    const ORDERS: &'static [(&'static str, &'static str, &'static str)] = &[
        ("prepare", "begin a ballot", "Asks all acceptors for a promise (Paxos Made Simple 2.2)"),
        ("learn", "ask for the chosen value", "By a ballot (Paxos Made Simple 2.3)"),
    ];
    const STATES: &'static [&'static str] =
        &["prepares", "proposes", "promised 1.1", "accepted x", "learned x", "answered x"];
    const SENTENCES: Sentences =
        Sentences { lines: include_str!("notes.txt"), of_flaws: flaws::SHOW };
    const INVARIANTS: &'static [Invariant<invariants::Past>] = invariants::ALL;

    fn build(settings: &Settings) -> Result<(Roster, Rc<paxos::Config>), String> {
        Ok(settings::build(settings))
    }

    fn boot(config: &Rc<paxos::Config>, node: NodeId, disk: &Disk, _: u32) -> Node {
        Node::boot(config.clone(), node, disk)
    }

    fn view(node: &Node, mut hasher: &mut dyn Hasher) {
        node.view(&mut hasher);
    }

    fn command(config: &Config, node: NodeId, words: &[&str]) -> Option<Command> {
        let proposer = |node: &NodeId| nodes(config).proposers.contains(*node);
        let named = |name: &str| config.roster.node(name).filter(proposer);
        match (nodes(config).servers().contains(node), words) {
            (true, ["prepare"]) => proposer(&node).then_some(Command::Ballot),
            (true, ["learn"]) => Some(Command::Ask),
            (false, ["propose", value]) => {
                Some(Command::Propose { value: value.parse().ok()?, proposer: None })
            }
            (false, ["propose", value, "to", name]) => {
                Some(Command::Propose { value: value.parse().ok()?, proposer: Some(named(name)?) })
            }
            _ => None,
        }
    }

    fn command_words(config: &Config, command: &Command) -> String {
        match command {
            Command::Ballot => "prepare".to_owned(),
            Command::Ask => "learn".to_owned(),
            Command::Propose { value, proposer: None } => format!("propose {value}"),
            Command::Propose { value, proposer: Some(proposer) } => {
                format!("propose {value} to {}", config.roster.name(*proposer))
            }
        }
    }

    fn kind(message: &Message) -> &'static str {
        message::kind(message)
    }

    fn message_view(message: &Message) -> MessageView {
        message::text(message).view
    }

    fn message_data(message: &Message) -> Data {
        texts(message::text(message).fields)
    }

    fn note(config: &Config, note: &Note) -> NoteData {
        let (code, fields) = note::fields(&config.roster, note);
        NoteData::new(code, texts(fields))
    }

    fn mark(note: &Note) -> Option<MarkKind> {
        note::mark(note)
    }

    fn request(output: &Output) -> Option<(u64, RequestEvent)> {
        // A client proposes one value at a time.
        match output {
            Output::Learned(_) => None,
            Output::Invoked(_) => Some((0, RequestEvent::Asked)),
            Output::Answered(_) => Some((0, RequestEvent::Answered)),
        }
    }

    fn deed(note: &Note) -> Option<Deed> {
        ballots::deed(note)
    }

    fn watch(own: &mut Memo, world: &World<Cluster>, events: &[Event<lab::kit::Node>]) {
        own.change::<Observed>().take_in(world, events);
    }

    fn node_view(world: &World<Cluster>, seen: &Seen, node: NodeId) -> NodeView {
        let has_chosen = |it: &Observed| it.past.has_chosen(node, nodes(world.config()));
        NodeView {
            in_quorum: seen.own.get().is_some_and(has_chosen),
            ..depict::node_view(world, node)
        }
    }

    fn facts(world: &World<Cluster>, _: &Seen, node: NodeId) -> (String, Vec<FactGroup>) {
        facts::of_node(world, node)
    }

    fn panels(world: &World<Cluster>, seen: &Seen, _: Window) -> Vec<Panel> {
        ballots::panels(world.config(), seen)
    }

    fn narrate(world: &World<Cluster>) -> Narration {
        depict::narrate(world)
    }
}
