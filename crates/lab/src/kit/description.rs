//! The description of a system, from which [`Cluster`] makes the rest.

use std::fmt::Debug;
use std::hash::Hasher;

use protocol::{NodeId, Process};
use scene::{Group, Panel, Shape, Window};
use sim::{Event, Link, World};
use verify::{ActionError, Monitor};

use super::{
    Cluster, Config, Data, Deed, Fields, Invariant, Memo, Memory, Node, NoteData, Roster, Seen,
    Sentences, SettingSpec, Settings, Test, cluster, invariants, script,
};
use crate::contract::{FactGroup, MarkKind, Narration, OfferGroup};
use crate::metrics::RequestEvent;
use crate::system_view::{MessageView, NodeView};

/// A system in plain values.
pub trait Description: Debug + 'static {
    /// Its nodes: servers and clients.
    type Node: Process;
    /// What the nodes are started with.
    type Config: 'static;
    /// The past, as far as its invariants need it.
    type Past: Memory;

    /// Its title on the page: `Raft`.
    const TITLE: &'static str;
    /// Its word for what colours stand for: `term`.
    const EPOCH_NAME: &'static str;
    /// The roles of servers by their outline, for the legend.
    const ROLES: &'static [(Shape, &'static str)];
    /// See [`Texts::wall_clock`](crate::Texts::wall_clock).
    const WALL_CLOCK: &'static str;
    /// See [`Texts::slow_disk`](crate::Texts::slow_disk).
    const SLOW_DISK: &'static str;
    /// Why a server whose disk is lost must not return, as a sentence with its source.
    const LOST_DISK: &'static str;
    /// All settings.
    const SETTINGS: &'static [SettingSpec];
    /// Whether its servers have a leader, or a primary: a hexagon.
    const HAS_LEADER: bool = true;
    /// The kinds of messages, as a person types them.
    const KINDS: &'static [&'static str];
    /// Those that clients send.
    const CLIENT_KINDS: &'static [&'static str];
    /// How messages travel.
    const LINK: Link = Link::Datagram;
    /// The timers by their names.
    const TIMERS: &'static [(&'static str, <Self::Node as Process>::Timer)];
    /// What the digests of older runs contain of each timer. A new system needs none.
    const TIMER_CODES: &'static [&'static [u64]] = &[];
    /// The timers that are no dials on the page, because what nodes do is the same after them.
    const NO_DIALS: &'static [&'static str] = &[];
    /// Whether `leader` and other roles after the word `to` stand for nodes in commands.
    const ROLES_IN_COMMANDS: bool = true;
    /// The commands for clients: an example of each, and what it does.
    const COMMANDS: &'static [(&'static str, &'static str)];
    /// The orders for servers: their words, the label of their button, and what they do.
    const ORDERS: &'static [(&'static str, &'static str, &'static str)];
    /// The facts that a script can wait for, an example of each: `accepted x`. See [`Condition`](super::Condition).
    const STATES: &'static [&'static str];
    /// The sentences of its notes.
    const SENTENCES: Sentences;
    /// Its invariants, in the order of the page.
    const INVARIANTS: &'static [Invariant<Self::Past>];

    /// One monitor for each invariant.
    fn monitors() -> Vec<Box<dyn Monitor<Cluster>>> {
        invariants::monitors(Self::INVARIANTS)
    }

    /// Sets the values that follow from others, unless they are set themselves.
    fn complete(_: &mut Settings) {}
    /// The nodes, and what they are started with. The error names the settings that do not go together.
    fn build(settings: &Settings) -> Result<(Roster, Self::Config), String>;
    /// Boots a node with what its disk holds; `incarnation` counts its boots from 0.
    fn boot(
        config: &Self::Config,
        node: NodeId,
        disk: &<Self::Node as Process>::Disk,
        incarnation: u32,
    ) -> Self::Node;
    /// Hashes the part of a node that a model check compares: all but mere counters and times.
    fn view(node: &Self::Node, hasher: &mut dyn Hasher);
    /// Reads a command or an order: the words after the name of the node. None if this node takes no
    /// such command.
    fn command(
        _config: &Config,
        _node: NodeId,
        _words: &[&str],
    ) -> Option<<Self::Node as Process>::Command> {
        None
    }
    /// The same for a system with errors of its own, and for texts in which spaces count.
    fn read_command(
        config: &Config,
        node: NodeId,
        told: &str,
    ) -> Result<<Self::Node as Process>::Command, ActionError> {
        let words: Vec<&str> = told.split_whitespace().collect();
        Self::command(config, node, &words).ok_or_else(|| script::no_command(config, node))
    }
    /// The words of a command; [`Self::read_command`] reads them back.
    fn command_words(config: &Config, command: &<Self::Node as Process>::Command) -> String;
    /// Refuses words that only older runs may have.
    fn check_typed(_told: &str) -> Result<(), String> {
        Ok(())
    }
    /// Reads a condition of a script that is no fact about a node. None if it may be one.
    fn condition(_config: &Config, _words: &str) -> Option<Result<Test, String>> {
        None
    }

    /// The kind of a message: one of [`Self::KINDS`].
    fn kind(message: &<Self::Node as Process>::Message) -> &'static str;
    /// Whether servers or clients send messages of this kind with these settings.
    fn sends(_config: &Config, who: Group, kind: &str) -> bool {
        Self::CLIENT_KINDS.contains(&kind) == (who == Group::Client)
    }
    /// How a message looks.
    fn message_view(message: &<Self::Node as Process>::Message) -> MessageView;
    /// The content of a message.
    fn message_data(message: &<Self::Node as Process>::Message) -> Data;
    /// Those of its fields that the inspector says in other words than a trace.
    fn message_words(_: &<Self::Node as Process>::Message) -> Fields {
        Fields::new()
    }
    /// A note as data. Its code has a sentence in [`Self::SENTENCES`].
    fn note(config: &Config, note: &<Self::Node as Process>::Note) -> NoteData;
    /// Adds what only the sentence of a note needs, and only its node or the world knows.
    fn add_context(
        _world: &World<Cluster>,
        _node: NodeId,
        _note: &<Self::Node as Process>::Note,
        _more: &mut Data,
    ) {
    }
    /// The mark of a note on the timeline, if any.
    fn mark(note: &<Self::Node as Process>::Note) -> Option<MarkKind>;
    /// See [`SystemView::request`](crate::SystemView::request).
    fn request(output: &<Self::Node as Process>::Output) -> Option<(u64, RequestEvent)>;
    /// How many entries of its log this node knows to be committed, if there is a log.
    fn committed(_: &Self::Node) -> Option<u64> {
        None
    }
    /// What a note tells of a round, if the panels show it.
    fn deed(_: &<Self::Node as Process>::Note) -> Option<Deed> {
        None
    }
    /// Whether this note made a node the leader. A system without leaders keeps the default.
    fn elects_leader(_: &<Self::Node as Process>::Note) -> bool {
        false
    }

    /// Remembers of a step what the pictures need and the world forgets. It is in [`Seen::own`].
    fn watch(_own: &mut Memo, _world: &World<Cluster>, _events: &[Event<Node>]) {}
    /// How a node looks, running or not. The highest term or ballot that colours a server is that of
    /// the run. Actions apply to the first server that is no circle, if nothing is selected.
    fn node_view(world: &World<Cluster>, seen: &Seen, node: NodeId) -> NodeView;
    /// Everything about a node: a subtitle, and facts in groups.
    fn facts(world: &World<Cluster>, seen: &Seen, node: NodeId) -> (String, Vec<FactGroup>);
    /// The panels beside the stage.
    fn panels(world: &World<Cluster>, seen: &Seen, window: Window) -> Vec<Panel>;
    /// The current epoch: its number, which gives its colour, and its name.
    fn epoch(world: &World<Cluster>) -> Option<(u64, String)> {
        cluster::epoch(world)
    }
    /// The node that actions apply to when nothing is selected.
    fn focus(world: &World<Cluster>) -> NodeId {
        cluster::focus(world)
    }
    /// Actions on a node that only this system has.
    fn offers(world: &World<Cluster>, node: NodeId) -> Vec<OfferGroup> {
        cluster::offers(world, node)
    }
    /// The narration when only the current state is known.
    fn narrate(world: &World<Cluster>) -> Narration;
    /// An assumption of the protocol that does not hold now, in a sentence with its source. The kit
    /// itself sees servers that return without their disks.
    fn broken_assumption(_: &World<Cluster>) -> Option<String> {
        None
    }
}
