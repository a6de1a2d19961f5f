//! Faults as data: every fault is a value with hard limits, so that a link can contain it.

use protocol::{Micros, NodeId, NodeSet};

use crate::cpu_queue::CpuQueue;
use crate::delay::Delay;
use crate::packet::PacketId;

/// A fault, or the repair of one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Fault {
    /// The process dies. Its writes survive, and sends that wait for the disk are lost.
    Crash(NodeId),
    /// The host loses power: writes that are not durable are lost too.
    PowerLoss(NodeId),
    /// The host stops and loses its disk. After that, only [`Fault::Rejoin`] starts it.
    LoseDisk(NodeId),
    /// The host boots again, with the content of its disk.
    Restart(NodeId),
    /// A host that lost its disk rejoins under the same identity with an empty one. The protocols
    /// do not tolerate this.
    Rejoin(NodeId),
    /// The host pauses: messages wait, timers expire late.
    Pause(NodeId),
    /// A paused host resumes.
    Resume(NodeId),
    /// Nodes of different groups no longer reach each other; the nodes in no group form one more
    /// group. A later partition replaces an earlier one.
    Partition(Vec<NodeSet>),
    /// Ends the partition.
    EndPartition,
    /// Two sides no longer reach each other. Nodes on neither side still reach both. A later bridge
    /// replaces an earlier one.
    Bridge(Bridge),
    /// Ends the bridge.
    EndBridge,
    /// Each node reaches only its neighbours on the ring, just enough for a majority. A later ring
    /// replaces an earlier one.
    Ring(Vec<NodeId>),
    /// Ends the ring.
    EndRing,
    /// All messages to and from this node are lost.
    Isolate(NodeId),
    /// Two nodes no longer reach each other.
    Cut(NodeId, NodeId),
    /// Messages from the first node to the second are lost.
    CutOneWay(NodeId, NodeId),
    /// A connection goes down and up periodically.
    Flap(FaultTarget, FlapPeriod),
    /// Messages of this node or link are held back.
    Clog(FaultTarget),
    /// Ends a clog: the messages held back arrive, in their order.
    Unclog(FaultTarget),
    /// Ends the isolation of this node, and the cuts, flaps and clogs of its links. A partition, a
    /// bridge and a ring stay.
    Heal(NodeId),
    /// Ends the cuts, flaps and clogs of this link.
    HealLink(NodeId, NodeId),
    /// Ends every isolation, cut, flap, clog, partition, bridge and ring.
    HealAll,
    /// Multiplies the latency of this node's links.
    Slow(NodeId, u32),
    /// Restores the normal latency of this node's links.
    NormalSpeed(NodeId),
    /// Sets the latency of one link, or of the whole network.
    Delay(Option<(NodeId, NodeId)>, Delay),
    /// Resets the latency of a link to that of the network.
    ResetDelay(NodeId, NodeId),
    /// Sets the per-mille rate of lost messages.
    Loss(u16),
    /// Sets the per-mille loss rate of one message kind.
    SelectiveLoss(SelectiveLoss),
    /// Sets the per-mille rate of duplicated messages, and the extra delay of the copy.
    Duplication(u16, Delay),
    /// Sets the skew of a node's wall clock in microseconds. Positive is ahead.
    Skew(NodeId, i64),
    /// Moves a node's wall clock by this many microseconds. Positive is forward.
    Jump(NodeId, i64),
    /// Sets the drift of a node's monotonic clock in parts per million. Positive is fast.
    Drift(NodeId, i32),
    /// Slows a node's CPU: it handles one input at a time, and each takes this multiple of
    /// [`Fault::CPU_INPUT_US`]. With `None`, inputs take no time.
    Cpu(NodeId, Option<u32>),
    /// Sets the fsync latency of a node. `None` restores the default.
    Fsync(NodeId, Option<Delay>),
    /// Sets the fsync latency of a node, and blocks its messages and timers during each sync.
    /// `None` ends the fault.
    DiskStall(NodeId, Option<Delay>),
    /// Nothing happens by itself any more, so the steps are chosen by hand. Time still passes
    /// between them.
    StopClock,
    /// Everything happens when it is due again, and at once if it is overdue.
    RunClock,
    /// Stops the clock for *moves*, each of which is one thing that a node does and the nodes that
    /// hear it. The messages that nobody has heard are *late*.
    Whiteboard,
    /// Starts a stopped clock as if it had never stopped: late datagrams are lost, and timers that
    /// have stood still start again.
    Live,
    /// This message is lost.
    Drop(PacketId),
    /// This message arrives twice.
    Duplicate(PacketId),
    /// A copy of this message arrives after this delay.
    Replay(PacketId, Micros),
    /// These two messages exchange their arrival times.
    Swap(PacketId, PacketId),
    /// This message waits until it is released.
    Hold(PacketId),
    /// A held message is back in flight.
    Release(PacketId),
    /// This message arrives now.
    DeliverNow(PacketId),
}

impl Fault {
    /// Whether this only repairs earlier faults. Rejoining with an empty disk does not, because it
    /// may violate an invariant.
    pub const fn is_repair(&self) -> bool {
        matches!(
            self,
            Self::Restart(_)
                | Self::Resume(_)
                | Self::EndPartition
                | Self::EndBridge
                | Self::EndRing
                | Self::Unclog(_)
                | Self::Heal(_)
                | Self::HealLink(..)
                | Self::HealAll
                | Self::NormalSpeed(_)
                | Self::ResetDelay(..)
                | Self::Loss(0)
                | Self::SelectiveLoss(SelectiveLoss { permille: 0, .. })
                | Self::Duplication(0, _)
                | Self::Skew(_, 0)
                | Self::Drift(_, 0)
                | Self::Cpu(_, None)
                | Self::Fsync(_, None)
                | Self::DiskStall(_, None)
                | Self::RunClock
                | Self::Live
                | Self::Release(_)
        )
    }

    /// Whether this only changes who chooses the steps, and so is no event of the cluster.
    pub const fn is_change_of_mode(&self) -> bool {
        matches!(self, Self::Whiteboard | Self::Live)
    }

    /// The largest factor of [`Fault::Slow`].
    pub const FACTOR_MAX: u32 = 1_000;
    /// The largest factor of [`Fault::Cpu`].
    pub const CPU_MAX: u32 = 1_000;
    /// The largest value of [`Fault::Loss`].
    pub const LOSS_PERMILLE_MAX: u16 = 1_000;
    /// The maximum number of groups of [`Fault::Partition`].
    pub const GROUPS_MAX: usize = 15;
    /// The largest rate of [`Fault::Duplication`].
    pub const DUPLICATION_PERMILLE_MAX: u16 = 500;
    /// How many microseconds an input takes at a factor of 1 of [`Fault::Cpu`].
    pub const CPU_INPUT_US: u64 = CpuQueue::INPUT_US;
    /// The minimum size of a [`Fault::Ring`]. In a smaller ring all nodes are neighbours.
    pub const RING_MIN: usize = 4;
}

/// The links that a network fault affects.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum FaultTarget {
    /// All links of a node.
    Node(NodeId),
    /// One link, in both directions.
    Link(NodeId, NodeId),
}

impl FaultTarget {
    /// Whether it includes messages from `from` to `to`.
    pub fn covers(self, from: NodeId, to: NodeId) -> bool {
        match self {
            Self::Node(node) => node == from || node == to,
            Self::Link(a, b) => ordered(a, b) == ordered(from, to),
        }
    }

    /// Whether it is this node, or one of its links.
    pub fn touches(self, node: NodeId) -> bool {
        match self {
            Self::Node(only) => only == node,
            Self::Link(a, b) => a == node || b == node,
        }
    }

    /// Whether both are the same target, ignoring the direction of a link.
    pub fn is_same(self, other: Self) -> bool {
        match (self, other) {
            (Self::Link(a, b), Self::Link(c, d)) => ordered(a, b) == ordered(c, d),
            (Self::Node(a), Self::Node(b)) => a == b,
            (Self::Node(_), Self::Link(..)) | (Self::Link(..), Self::Node(_)) => false,
        }
    }
}

/// Two sides, and a node that still connects them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Bridge {
    /// The sides, which do not reach each other.
    pub sides: [NodeSet; 2],
    /// The bridge node. It reaches both sides, like every other node on neither side.
    pub via: NodeId,
}

impl Bridge {
    /// Splits the nodes other than `over` into two equal sides.
    pub fn between_halves(nodes: &[NodeId], via: NodeId) -> Self {
        let others = || nodes.iter().copied().filter(|node| *node != via);
        let half = others().count() / 2;
        Self { sides: [others().take(half).collect(), others().skip(half).collect()], via }
    }

    pub(crate) fn blocks(self, from: NodeId, to: NodeId) -> bool {
        let [one, other] = self.sides;
        one.contains(from) && other.contains(to) || other.contains(from) && one.contains(to)
    }
}

/// The down and up times of a flapping connection. It starts down.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct FlapPeriod {
    /// How long the connection is down.
    pub off: Micros,
    /// How long the connection is up.
    pub on: Micros,
}

impl FlapPeriod {
    /// The minimum of either time.
    pub const MIN: Micros = Micros::from_millis(10);
    /// The maximum of either time.
    pub const MAX: Micros = Micros::from_millis(60_000);

    pub(crate) fn is_valid(self) -> bool {
        [self.off, self.on].iter().all(|part| (Self::MIN..=Self::MAX).contains(part))
    }
}

/// The loss rate of one message kind, optionally limited to a sender or a receiver.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct SelectiveLoss {
    /// The kind: one of [`crate::System::kinds`].
    pub kind: String,
    /// Only messages from this node, if given.
    pub from: Option<NodeId>,
    /// Only messages to this node, if given.
    pub to: Option<NodeId>,
    /// The per-mille loss rate.
    pub permille: u16,
}

pub(crate) fn ordered(a: NodeId, b: NodeId) -> (NodeId, NodeId) {
    (a.min(b), a.max(b))
}
