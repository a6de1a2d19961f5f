//! PBFT in the values of the kit.

use std::hash::Hasher;
use std::rc::Rc;

use lab::kit::{
    Cluster, Config, Data, Deed, Description, Invariant, NoteData, Roster, Seen, Sentences,
    SettingSpec, Settings, Which, texts,
};
use lab::{FactGroup, MarkKind, MessageView, Narration, NodeView, RequestEvent};
use pbft::Timer;
use protocol::NodeId;
use scene::{Panel, Shape, Window};
use sim::World;
use verify::Named;

use crate::past::Past;
use crate::service::{Store, operation};
use crate::{certificates, depict, facts, flaws, invariants, lies, message, note, settings};

/// Replicas of a key-value store, of which some may lie, and its clients.
#[derive(Debug)]
pub struct Pbft;

pub(crate) type Node = pbft::Node<Store>;
pub(crate) type Message = pbft::Message<Store>;
pub(crate) type Note = pbft::Note<Store>;
pub(crate) type Output = pbft::Output<Store>;
pub(crate) type Replica = pbft::Replica<Store>;
type Command = pbft::Command<Store>;

impl Named for Pbft {
    type Subject = Cluster;
    const WHICH: Which = &Self;
}

/// What the nodes of a run are started with.
pub(crate) fn nodes(config: &Config) -> &pbft::Config {
    config.nodes::<Rc<pbft::Config>>()
}

/// The replicas that run.
pub(crate) fn replicas(world: &World<Cluster>) -> impl Iterator<Item = (NodeId, &Replica)> {
    let all = nodes(world.config()).replicas().iter();
    all.filter_map(|node| Some((node, replica(world, node)?)))
}

/// This replica, if it runs.
pub(crate) fn replica(world: &World<Cluster>, node: NodeId) -> Option<&Replica> {
    world.process(node)?.get::<Node>().replica()
}

/// The replicas that lie now.
pub(crate) fn liars(world: &World<Cluster>) -> impl Iterator<Item = NodeId> {
    let lies = |node: &NodeId| {
        let liar = world.process(*node).and_then(|node| node.get::<Node>().liar());
        liar.is_some_and(|liar| liar.lie().is_some())
    };
    nodes(world.config()).replicas().iter().filter(lies)
}

impl Description for Pbft {
    type Node = Node;
    type Config = Rc<pbft::Config>;
    type Past = Past;

    const TITLE: &'static str = "PBFT";
    const EPOCH_NAME: &'static str = "view";
    const ROLES: &'static [(Shape, &'static str)] = &[
        (Shape::Hexagon, "Primary of its view"),
        (Shape::Circle, "Backup"),
        (Shape::Diamond, "Between views: wants the next one"),
        (Shape::Faces, "Lies: does not follow the protocol"),
    ];
    const WALL_CLOCK: &'static str =
        "This store never asks for the time of day: this changes nothing (OSDI 1999, 4.6)";
    const SLOW_DISK: &'static str =
        "The disks of 2f + 1 replicas are enough to commit a request (OSDI 1999, 4.2)";
    const LOST_DISK: &'static str = "A replica without its disk must not return under its name: it may \
         contradict what it has said, like one that lies (OSDI 1999, 4.2)";
    const SETTINGS: &'static [SettingSpec] = settings::SETTINGS;
    const KINDS: &'static [&'static str] = message::KINDS;
    const CLIENT_KINDS: &'static [&'static str] = &["request"];
    const TIMERS: &'static [(&'static str, Timer)] = &[
        ("view", Timer::View),
        ("status", Timer::Status),
        ("lie", Timer::Lie),
        ("think", Timer::Think),
        ("answer", Timer::Answer),
        ("copy-view", Timer::CopyView),
        ("copy-status", Timer::CopyStatus),
    ];
    const COMMANDS: &'static [(&'static str, &'static str)] = &[
        ("put x 7", "sets a key"),
        ("get x", "reads it"),
        ("delete x", "removes it"),
        ("cas x 7 8", "sets it to 8 if it is 7"),
        ("append x 7", "appends to its value"),
    ];
    const ORDERS: &'static [(&'static str, &'static str, &'static str)] = lies::ORDERS;
    const STATES: &'static [&'static str] = &[
        "view 1",
        "wants view 1",
        "accepted 3",
        "prepared 3",
        "committed 3",
        "executed 3",
        "stable 10",
        "answered 7",
        "done 2",
    ];
    const SENTENCES: Sentences =
        Sentences { lines: include_str!("notes.txt"), of_flaws: flaws::SHOW };
    const INVARIANTS: &'static [Invariant<Past>] = invariants::ALL;

    fn build(settings: &Settings) -> Result<(Roster, Rc<pbft::Config>), String> {
        Ok(settings::build(settings))
    }

    fn boot(config: &Rc<pbft::Config>, node: NodeId, disk: &pbft::Disk<Store>, _: u32) -> Node {
        Node::boot(config.clone(), node, disk)
    }

    fn view(node: &Node, mut hasher: &mut dyn Hasher) {
        node.view(&mut hasher);
    }

    fn command(config: &Config, node: NodeId, words: &[&str]) -> Option<Command> {
        let own = nodes(config);
        match (own.is_replica(node), words) {
            (true, ["change-view"]) => Some(Command::ChangeView),
            (true, ["honest"]) => Some(Command::Honest),
            (true, ["lie", lie @ ..]) => {
                lies::read(&config.roster, own, node, lie).map(Command::Lie)
            }
            (true, _) => None,
            (false, words) => operation(words).map(Command::Request),
        }
    }

    fn command_words(config: &Config, command: &Command) -> String {
        match command {
            Command::Request(operation) => operation.0.to_string(),
            Command::ChangeView => "change-view".to_owned(),
            Command::Lie(lie) => format!("lie {}", lies::words(&config.roster, *lie)),
            Command::Honest => "honest".to_owned(),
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
        match output {
            Output::Executed { .. } => None,
            Output::Invoked(timestamp, _) => Some((timestamp.0, RequestEvent::Asked)),
            Output::Answered(timestamp, _) => Some((timestamp.0, RequestEvent::Answered)),
        }
    }

    fn deed(_: &Note) -> Option<Deed> {
        None
    }

    fn committed(node: &Node) -> Option<u64> {
        node.replica().map(|replica| replica.state().executed.0)
    }

    fn elects_leader(note: &Note) -> bool {
        matches!(note, Note::BeganView { .. })
    }

    fn node_view(world: &World<Cluster>, _: &Seen, node: NodeId) -> NodeView {
        depict::node_view(world, node)
    }

    fn facts(world: &World<Cluster>, _: &Seen, node: NodeId) -> (String, Vec<FactGroup>) {
        facts::of_node(world, node)
    }

    fn panels(world: &World<Cluster>, _: &Seen, _: Window) -> Vec<Panel> {
        certificates::panels(world)
    }

    fn narrate(world: &World<Cluster>) -> Narration {
        depict::narrate(world)
    }

    fn broken_assumption(world: &World<Cluster>) -> Option<String> {
        depict::too_many_liars(world)
    }
}
