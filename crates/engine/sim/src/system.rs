//! The interface of a system to the simulator, and the choices and events of its runs.

use std::fmt::Debug;
use std::hash::{Hash, Hasher};

use protocol::{Micros, NodeId, Process, WriteId};

use crate::fault::Fault;
use crate::packet::PacketId;

/// A cluster of processes that can be simulated.
pub trait System: Clone + Debug + 'static {
    /// The configuration.
    type Config: Clone + Debug + 'static;
    /// The nodes: servers and clients.
    type Node: Process;

    /// The number of nodes. Their IDs start at 0.
    fn nodes(config: &Self::Config) -> u8;
    /// The name of a node: `s1`.
    fn name(config: &Self::Config, node: NodeId) -> String;
    /// What people call a node. Commands, traces and other programs use [`Self::name`].
    fn display_name(config: &Self::Config, node: NodeId) -> String {
        Self::name(config, node)
    }
    /// What the first nodes have on disk when the run begins. The other disks are empty.
    fn initial_disks(_config: &Self::Config) -> Vec<<Self::Node as Process>::Disk> {
        Vec::new()
    }
    /// Boots a node from its disk. `incarnation` counts its boots from 0.
    fn boot(
        config: &Self::Config,
        node: NodeId,
        disk: &<Self::Node as Process>::Disk,
        incarnation: u32,
    ) -> Self::Node;

    /// The names of the message kinds, as the user types them.
    fn kinds(_config: &Self::Config) -> &'static [&'static str] {
        &["message"]
    }
    /// Whether a fault may name this kind: by default, if it is one of [`Self::kinds`].
    fn has_kind(config: &Self::Config, kind: &str) -> bool {
        Self::kinds(config).contains(&kind)
    }

    /// The kind of a message: see [`Self::has_kind`].
    fn kind(_message: &<Self::Node as Process>::Message) -> &'static str {
        "message"
    }
    /// Why a node whose disk is lost must not rejoin, as a sentence with its source; `None` for a
    /// node that has no disk.
    fn disk_loss_reason(_config: &Self::Config, _node: NodeId) -> Option<&'static str> {
        None
    }

    /// Whether two nodes are linked by a stream or by datagrams. It must be symmetric.
    fn link(_config: &Self::Config, _one: NodeId, _other: NodeId) -> Link {
        Link::Datagram
    }

    /// Whether timers expire while a move plays on the [whiteboard](Fault::Whiteboard).
    fn keeps_time_in_moves(_config: &Self::Config) -> bool {
        false
    }
    /// Whether a message only keeps a session alive. A library sends those from a thread of its own,
    /// so on the whiteboard one passes a request or a notification that waits for its move.
    fn is_session_heartbeat(
        _config: &Self::Config,
        _id: PacketId,
        _message: &<Self::Node as Process>::Message,
    ) -> bool {
        false
    }

    /// Hashes the state that the model checker compares: everything except counters and times that
    /// do not affect behaviour.
    fn hash_state(node: &Self::Node, hasher: &mut impl Hasher) {
        node.hash(hasher);
    }
}

/// The delivery semantics of a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Link {
    /// Each message is independent: it may be lost, duplicated or reordered.
    Datagram,
    /// Messages arrive in order and once, until the stream breaks. Each endpoint detects the break.
    Stream,
}

/// The timers of a system.
pub type TimerOf<S> = <<S as System>::Node as Process>::Timer;
/// The commands of a system.
pub type CommandOf<S> = <<S as System>::Node as Process>::Command;
/// The messages of a system.
pub type MessageOf<S> = <<S as System>::Node as Process>::Message;
/// The outputs of a system.
pub type OutputOf<S> = <<S as System>::Node as Process>::Output;
/// The notes (event log entries) of a system.
pub type NoteOf<S> = <<S as System>::Node as Process>::Note;

/// A possible transition of the world: what a scheduler can choose to happen next.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Choice<P: Process> {
    /// A node starts, at the beginning of the run.
    Start(NodeId),
    /// A message arrives.
    Deliver(PacketId),
    /// A sync completes, and the writes that preceded it become durable.
    Sync(NodeId),
    /// A timer expires.
    Expire(NodeId, P::Timer),
    /// The first node detects that its stream to the second is broken.
    DetectDisconnect(NodeId, NodeId),
    /// The user gives a command to a node.
    Command(NodeId, Box<P::Command>),
    /// A fault, or the repair of one.
    Fault(Box<Fault>),
}

impl<P: Process> From<Fault> for Choice<P> {
    fn from(fault: Fault) -> Self {
        Self::Fault(Box::new(fault))
    }
}

impl<P: Process> Choice<P> {
    /// The node that takes this step. `None` for a fault, which may affect any.
    pub const fn node(&self) -> Option<NodeId> {
        match self {
            Self::Deliver(id) => Some(id.to()),
            Self::Start(node)
            | Self::Sync(node)
            | Self::Expire(node, _)
            | Self::DetectDisconnect(node, _)
            | Self::Command(node, _) => Some(*node),
            Self::Fault(_) => None,
        }
    }
}

/// A choice and its time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step<P: Process> {
    /// The time.
    pub at: Micros,
    /// The choice.
    pub choice: Choice<P>,
}

/// One effect of a step. The effects of a step are in order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Event<P: Process> {
    /// A message was sent, and is in flight.
    Sent(PacketId),
    /// A message will not arrive.
    Lost {
        /// The message.
        packet: PacketId,
        /// The reason.
        reason: LossReason,
    },
    /// A node wrote a record.
    Wrote {
        /// The node.
        node: NodeId,
        /// The write.
        write: WriteId,
    },
    /// A node's writes up to this one became durable.
    Synced {
        /// The node.
        node: NodeId,
        /// The last of these writes.
        write: WriteId,
        /// When the sync started.
        began: Micros,
    },
    /// A node set a timer.
    TimerSet {
        /// The node.
        node: NodeId,
        /// The timer.
        timer: P::Timer,
        /// When it will expire.
        due: Micros,
    },
    /// A node cancelled a timer.
    TimerCancelled {
        /// The node.
        node: NodeId,
        /// The timer.
        timer: P::Timer,
    },
    /// A node produced an output.
    Output {
        /// The node.
        node: NodeId,
        /// The output.
        output: P::Output,
    },
    /// A node emitted a note: an event log entry that explains what it did and why.
    Note {
        /// The node.
        node: NodeId,
        /// The note.
        note: P::Note,
    },
    /// A node started, for the first time or again.
    Started(NodeId),
    /// A node stopped, and lost its volatile state.
    Stopped(NodeId),
}

/// The node that ran in the step with these events. At most one does.
pub fn executing_node<P: Process>(events: &[Event<P>]) -> Option<NodeId> {
    for event in events {
        match event {
            Event::Sent(packet) => return Some(packet.from()),
            Event::Wrote { node, .. }
            | Event::Synced { node, .. }
            | Event::TimerSet { node, .. }
            | Event::TimerCancelled { node, .. }
            | Event::Output { node, .. }
            | Event::Note { node, .. }
            | Event::Started(node)
            | Event::Stopped(node) => return Some(*node),
            Event::Lost { .. } => {}
        }
    }
    None
}

/// Why a message will not arrive.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LossReason {
    /// The network lost it at random.
    Random,
    /// The link was cut when it was due.
    Cut,
    /// The receiver was down when it was due.
    Down,
    /// The user dropped it.
    Dropped,
    /// The stream that it was on broke.
    Broken,
    /// Too many messages were waiting on its link.
    Overflow,
}
