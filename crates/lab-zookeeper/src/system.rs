//! ZooKeeper in the values of the kit.

use std::hash::Hasher;

use lab::kit::{
    Cluster, Config, Data, Description, Fields, Invariant, Memo, Node, NoteData, Roster, Seen,
    Sentences, SettingSpec, Settings, Test, Value, Which,
};
use lab::{FactGroup, MarkKind, MessageView, Narration, NodeView, OfferGroup, RequestEvent, Texts};
use protocol::{NodeId, Process};
use scene::{Group, Panel, Shape, Window};
use sim::{Event, Host, Link, World};
use verify::{ActionError, Monitor, Named};
use zab::Standing;
use zookeeper::command::{self, BadCommand};
use zookeeper::{
    Client, ClientCommand, ClientTimer, Code, Message, Note, Op, Output, Server, ServerTimer, Timer,
};

use crate::observed_state::ObservedState;
use crate::{
    conditions, depict, facts, flaws, messages, monitors, notes, offers, panels, settings,
};

/// ZooKeeper servers and their clients, with a stream between each two nodes.
#[derive(Debug)]
pub struct ZooKeeper;

impl Named for ZooKeeper {
    type Subject = Cluster;
    const WHICH: Which = &Self;
}

/// The disk of a server.
pub(crate) type Disk = <zookeeper::Node as Process>::Disk;

/// What the nodes of a run are started with.
pub(crate) fn nodes(config: &Config) -> &zookeeper::Config {
    config.nodes()
}

/// The same of a world.
pub(crate) fn config(world: &World<Cluster>) -> &zookeeper::Config {
    nodes(world.config())
}

/// All servers, observers included.
pub(crate) fn all_servers(world: &World<Cluster>) -> impl Iterator<Item = NodeId> + use<> {
    config(world).zab.servers().iter()
}

/// A node, if it runs.
pub(crate) fn process(world: &World<Cluster>, node: NodeId) -> Option<&zookeeper::Node> {
    world.process(node).map(Value::get)
}

/// The server with this id, if it runs.
pub(crate) fn server(world: &World<Cluster>, node: NodeId) -> Option<&Server> {
    process(world, node)?.server()
}

/// The client with this id, if it runs.
pub(crate) fn client(world: &World<Cluster>, node: NodeId) -> Option<&Client> {
    process(world, node)?.client()
}

/// Every running server, with its id.
pub(crate) fn servers(world: &World<Cluster>) -> impl Iterator<Item = (NodeId, &Server)> {
    all_servers(world).filter_map(|node| Some((node, server(world, node)?)))
}

/// The established leader; if there are several, the one of the latest epoch.
pub(crate) fn leader(world: &World<Cluster>) -> Option<(NodeId, &Server)> {
    let leading = servers(world).filter(|(_, server)| server.zab().leads());
    leading.max_by_key(|(_, server)| server.zab().current())
}

/// The machine of a node.
pub(crate) fn host(world: &World<Cluster>, node: NodeId) -> &Host<Node> {
    world.host(node).expect("every node has a machine")
}

/// What the disk of a node holds.
pub(crate) fn disk(world: &World<Cluster>, node: NodeId) -> Disk {
    host(world, node).disk.get()
}

impl Description for ZooKeeper {
    type Node = zookeeper::Node;
    type Config = zookeeper::Config;
    type Past = ();

    const TITLE: &'static str = "ZooKeeper";
    const EPOCH_NAME: &'static str = "epoch";
    const ROLES: &'static [(Shape, &'static str)] = Texts::LEADER_ROLES;
    const WALL_CLOCK: &'static str = "Only the times of nodes, and the end of nodes with a time to \
         live, are told by the leader's wall clock; sessions end by its monotonic one \
         (SessionTrackerImpl, ContainerManager)";
    const SLOW_DISK: &'static str = "Pings do not wait for it, and the disks of a quorum are enough: \
         a leader goes on leading (SyncRequestProcessor is a thread of its own)";
    const LOST_DISK: &'static str = "A server that lost its disk must not return under the same name: it may have forgotten \
         an epoch that it accepted, and transactions that it acknowledged (Zab IV)";
    const SETTINGS: &'static [SettingSpec] = settings::SETTINGS;
    const KINDS: &'static [&'static str] = Message::KINDS;
    const CLIENT_KINDS: &'static [&'static str] = &["connect", "request", "heartbeat", "hangup"];
    const LINK: Link = Link::Stream;
    const TIMERS: &'static [(&'static str, Timer)] = &[
        ("notify", Timer::Zab(zab::Timer::Notify)),
        ("finalize", Timer::Zab(zab::Timer::Finalize)),
        ("init", Timer::Zab(zab::Timer::Init)),
        ("tick", Timer::Zab(zab::Timer::Tick)),
        ("leader-silence", Timer::Zab(zab::Timer::Silence)),
        ("connect", Timer::Zab(zab::Timer::Connect)),
        ("expire", Timer::Server(ServerTimer::Expire)),
        ("touch", Timer::Server(ServerTimer::Touch)),
        ("overdue", Timer::Server(ServerTimer::Overdue)),
        ("ping", Timer::Client(ClientTimer::Ping)),
        ("silence", Timer::Client(ClientTimer::Silence)),
        ("reconnect", Timer::Client(ClientTimer::Reconnect)),
    ];
    const TIMER_CODES: &'static [&'static [u64]] = &[
        &[1, 1],
        &[1, 2],
        &[1, 3],
        &[1, 4],
        &[1, 5],
        &[1, 6],
        &[2, 1],
        &[2, 2],
        &[2, 3],
        &[3, 1],
        &[3, 2],
        &[3, 3],
    ];
    const NO_DIALS: &'static [&'static str] =
        &["tick", "connect", "expire", "touch", "overdue", "ping", "reconnect"];
    /// Any word can be data or a path.
    const ROLES_IN_COMMANDS: bool = false;
    const COMMANDS: &'static [(&'static str, &'static str)] = &[
        ("create /a 1", "a node with data"),
        ("create -s -e /election/n-", "numbered, and gone with its session"),
        ("ls -w /", "its children, and a watch on that list"),
        ("get -w /a", "its data, and a watch on it"),
        ("stat -w /a", "all about it, and a watch, even if it is not there"),
        ("set /a 2", "new data; -v 1 only over version 1"),
        ("delete /a", "if it has no children; -v as above"),
        ("deleteall /a", "with everything below it"),
        ("ls -R /", "everything below it, node by node"),
        ("sync /", "its server catches up with the leader"),
        ("multi create /b; set /a 3", "all of it or none"),
        ("addWatch /", "a watch that stays, on all below"),
        ("elect /election", "takes part, and watches who is before it"),
        ("herd /election", "the same, and everyone watches the first"),
        ("lock /lock", "as read-lock and write-lock"),
        ("release", "gives back what it got"),
        ("take /queue", "the oldest of a queue"),
        ("await /barrier", "until that is gone"),
        ("join /group name", "a member by this name"),
        ("connect s2", "goes over to another server"),
        ("renew", "a new session; the old one runs out"),
        ("close", "ends its session"),
    ];
    const ORDERS: &'static [(&'static str, &'static str, &'static str)] = &[];
    const STATES: &'static [&'static str] = &[];
    const SENTENCES: Sentences =
        Sentences { lines: include_str!("notes.txt"), of_flaws: flaws::SHOW };
    const INVARIANTS: &'static [Invariant<()>] = &[];

    fn monitors() -> Vec<Box<dyn Monitor<Cluster>>> {
        monitors::all()
    }

    fn complete(settings: &mut Settings) {
        settings::complete(settings);
    }

    fn build(settings: &Settings) -> Result<(Roster, zookeeper::Config), String> {
        settings::build(settings)
    }

    fn boot(
        config: &zookeeper::Config,
        node: NodeId,
        disk: &Disk,
        incarnation: u32,
    ) -> zookeeper::Node {
        zookeeper::Node::boot(config, node, disk, incarnation)
    }

    fn view(node: &zookeeper::Node, mut hasher: &mut dyn Hasher) {
        node.view(&mut hasher);
    }

    fn read_command(
        config: &Config,
        node: NodeId,
        told: &str,
    ) -> Result<ClientCommand, ActionError> {
        if nodes(config).zab.servers().contains(node) {
            let name = config.roster.name(node);
            let why = format!("{name} is a server; only clients are told what to do");
            return Err(ActionError::Never(why));
        }
        command::parse(told, &|name| config.roster.node(name)).map_err(|bad| {
            if let BadCommand::Server(name) = &bad {
                ActionError::absent(name)
            } else {
                ActionError::Never(bad.to_string())
            }
        })
    }

    fn command_words(config: &Config, command: &ClientCommand) -> String {
        command::show(command, &|node| config.roster.name(node))
    }

    fn check_typed(told: &str) -> Result<(), String> {
        command::check_typed(told).map_err(|bad| bad.to_string())
    }

    fn condition(config: &Config, words: &str) -> Option<Result<Test, String>> {
        Some(conditions::read(config, words))
    }

    fn kind(message: &Message) -> &'static str {
        message.kind()
    }

    fn sends(config: &Config, who: Group, kind: &str) -> bool {
        match who {
            Group::Client => Self::CLIENT_KINDS.contains(&kind),
            Group::Server => {
                kind != "request" && (kind != "inform" || !nodes(config).zab.observers.is_empty())
            }
        }
    }

    fn message_view(message: &Message) -> MessageView {
        messages::view(message)
    }

    fn message_data(message: &Message) -> Data {
        messages::data(message)
    }

    fn message_words(message: &Message) -> Fields {
        messages::words(message)
    }

    fn note(_: &Config, note: &Note) -> NoteData {
        notes::of(note)
    }

    fn add_context(world: &World<Cluster>, node: NodeId, note: &Note, more: &mut Data) {
        notes::add_context(world, node, note, more);
    }

    fn mark(note: &Note) -> Option<MarkKind> {
        notes::mark(note)
    }

    fn request(output: &Output) -> Option<(u64, RequestEvent)> {
        let (cxid, event) = match output {
            // The library itself asks for this, and no answer is reported.
            Output::Invoked { op, .. } if matches!(**op, Op::SetWatches(_)) => return None,
            Output::Invoked { cxid, .. } => (cxid, RequestEvent::Asked),
            Output::Answered { cxid, outcome } => match outcome {
                Err(Code::ConnectionLoss | Code::SessionExpired) => (cxid, RequestEvent::Unknown),
                Ok(_) | Err(_) => (cxid, RequestEvent::Answered),
            },
            Output::Serves(_)
            | Output::Stops
            | Output::Applied { .. }
            | Output::Notified { .. }
            | Output::Turned(_)
            | Output::Acts(_) => return None,
        };
        Some((cxid.0.into(), event))
    }

    fn committed(node: &zookeeper::Node) -> Option<u64> {
        node.server().map(|server| server.zab().delivered())
    }

    fn elects_leader(note: &Note) -> bool {
        matches!(note, Note::Zab(zab::Note::Established { .. }))
    }

    fn watch(own: &mut Memo, _: &World<Cluster>, events: &[Event<Node>]) {
        if !events.is_empty() {
            own.change::<ObservedState>().look(events);
        }
    }

    fn node_view(world: &World<Cluster>, seen: &Seen, node: NodeId) -> NodeView {
        depict::node_view(world, &ObservedState::of(seen), node)
    }

    fn facts(world: &World<Cluster>, seen: &Seen, node: NodeId) -> (String, Vec<FactGroup>) {
        facts::of_node(world, &ObservedState::of(seen), node)
    }

    fn panels(world: &World<Cluster>, seen: &Seen, window: Window) -> Vec<Panel> {
        panels::all(world, &ObservedState::of(seen), window)
    }

    fn epoch(world: &World<Cluster>) -> Option<(u64, String)> {
        let epochs = servers(world).filter_map(|(_, server)| server.zab().established());
        let epoch = epochs.map(|with| with.epoch.0).max()?;
        Some((u64::from(epoch), format!("epoch {epoch}")))
    }

    fn focus(world: &World<Cluster>) -> NodeId {
        leader(world).map_or(NodeId(0), |(node, _)| node)
    }

    fn offers(world: &World<Cluster>, node: NodeId) -> Vec<OfferGroup> {
        offers::of_node(world, node)
    }

    fn narrate(world: &World<Cluster>) -> Narration {
        let (headline, rule) = state(world);
        Narration { headline, detail: String::new(), rule: rule.to_owned() }
    }
}

/// The current state in a sentence, and the source of the rule behind it.
fn state(world: &World<Cluster>) -> (String, &'static str) {
    let zab = &config(world).zab;
    if world.hosts().all(|(_, host)| host.boots == 0) {
        return (format!("{} servers are about to start.", zab.servers().count()), "Zab IV");
    }
    let up = servers(world).map(|(node, _)| node).collect();
    if !zab.is_quorum(up) {
        let (voters, need) = (zab.voters, zab.quorum());
        let up = up.intersection(voters).count();
        let text = format!("{up} of {} servers that vote run; a quorum is {need}.", voters.count());
        return (text, "Zab II");
    }
    if let Some((node, server)) = leader(world) {
        let (name, core) = (world.name(node), server.zab());
        let open = core.log().len() - core.delivered();
        let (epoch, processed) = (core.current().0, core.processed());
        let rest = match open {
            0 => String::new(),
            1 => ", and one proposal is open".to_owned(),
            _ => format!(", and {open} proposals are open"),
        };
        let text = format!("{name} leads epoch {epoch}; it has applied up to {processed}{rest}.");
        return (text, "Zab IV");
    }
    let elected: Vec<String> = servers(world)
        .filter(|(_, server)| server.zab().standing() == Standing::Leading)
        .map(|(node, _)| world.name(node))
        .collect();
    if elected.is_empty() {
        return ("No leader: servers vote.".to_owned(), "FastLeaderElection.lookForLeader");
    }
    let text = format!("{} is elected, and not yet established.", elected.join(" and "));
    (text, "Zab IV, discovery and synchronisation")
}
