//! Faults as data: every fault is a value with hard caps, so that a link can contain it.

use protocol::{Micros, NodeId, NodeSet};

use crate::cpu_queue::CpuQueue;
use crate::delay::Delay;
use crate::packet::PacketId;

/// A fault, or the repair of one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Fault {
    /// The process dies. Its writes survive, and sends that wait for the disk are lost (D1).
    Crash(NodeId),
    /// The machine loses power: writes that are not durable are lost too (D10).
    PowerLoss(NodeId),
    /// The machine stops and loses its disk. After that, only [`Fault::Return`] starts it (D2).
    LoseDisk(NodeId),
    /// The machine boots again, with the content of its disk.
    Restart(NodeId),
    /// A machine that lost its disk boots again under its name with an empty one. The protocol does
    /// not tolerate this.
    Return(NodeId),
    /// The machine pauses: messages wait, timers expire late (D3).
    Pause(NodeId),
    /// A paused machine continues.
    Resume(NodeId),
    /// Nodes of different groups no longer reach each other (N6); a node in no group belongs to
    /// one more group, of all such nodes. A later partition replaces an earlier one.
    Partition(Vec<NodeSet>),
    /// Ends the partition.
    EndPartition,
    /// Two sides no longer reach each other. Nodes on neither side still reach both (N8). A later
    /// bridge replaces an earlier one.
    Bridge(Bridge),
    /// Ends the bridge.
    EndBridge,
    /// Each of these reaches only its neighbours on the ring, just enough for a majority (N9). A
    /// later ring replaces an earlier one.
    Ring(Vec<NodeId>),
    /// Ends the ring.
    EndRing,
    /// All messages to and from this node are lost.
    Isolate(NodeId),
    /// Two nodes no longer reach each other.
    Cut(NodeId, NodeId),
    /// The first is no longer heard by the second (N7).
    CutOneWay(NodeId, NodeId),
    /// A connection goes off and on, over and over (N10).
    Flap(Place, Rhythm),
    /// Messages of this node or link are held back (N12).
    Clog(Place),
    /// Ends a clog: the messages held back arrive, in their order.
    Unclog(Place),
    /// Ends the isolation of this node, and the cuts, flaps and clogs of its links. A partition, a
    /// bridge and a ring stay.
    Heal(NodeId),
    /// Ends the cuts, flaps and clogs of this link.
    HealLink(NodeId, NodeId),
    /// Ends every isolation, cut, flap, clog, partition, bridge and ring.
    HealAll,
    /// Messages from and to this node travel this many times as long.
    Slow(NodeId, u32),
    /// Messages from and to this node travel as long as usual again.
    Normal(NodeId),
    /// From now on messages travel this long, between these two or between all (N1).
    Delay(Option<(NodeId, NodeId)>, Delay),
    /// Messages between these two travel as long as between all others again.
    UsualDelay(NodeId, NodeId),
    /// From now on this many per thousand messages are lost (N2).
    Loss(u16),
    /// From now on this many per thousand messages of a kind are lost (N15).
    Lose(KindLoss),
    /// From now on this many per thousand messages arrive twice, the copy this much later (N3).
    Duplicates(u16, Delay),
    /// Sets how many microseconds the wall clock of a node is ahead. Negative: behind (D5).
    Skew(NodeId, i64),
    /// Moves the wall clock of a node ahead by so many microseconds. Negative: back (D6).
    Jump(NodeId, i64),
    /// Sets by how many parts per million the monotonic clock of a node runs too fast. Negative:
    /// too slow (D7).
    Drift(NodeId, i32),
    /// A node handles one input after the other, and each takes this many times the usual time
    /// (D4). None: inputs take no time.
    Cpu(NodeId, Option<u32>),
    /// Sets how long the disk of a node takes for a write (D9). None: the usual time.
    Fsync(NodeId, Option<Delay>),
    /// Each write of the disk takes this long, and the whole node waits for it: messages and timers
    /// too (D9). None: it works on while its disk writes.
    Stall(NodeId, Option<Delay>),
    /// This message is lost.
    Drop(PacketId),
    /// This message arrives twice.
    Duplicate(PacketId),
    /// A copy of this message arrives in so many microseconds (N3).
    Replay(PacketId, Micros),
    /// These two messages exchange their arrival times (N4).
    Swap(PacketId, PacketId),
    /// This message waits until it is released.
    Hold(PacketId),
    /// A held message travels on.
    Release(PacketId),
    /// This message arrives now.
    DeliverNow(PacketId),
}

impl Fault {
    /// Does it only repair earlier faults?
    pub const fn heals(&self) -> bool {
        match self {
            Self::Restart(_)
            | Self::Resume(_)
            | Self::EndPartition
            | Self::EndBridge
            | Self::EndRing
            | Self::Unclog(_)
            | Self::Heal(_)
            | Self::HealLink(..)
            | Self::HealAll
            | Self::Normal(_)
            | Self::UsualDelay(..)
            | Self::Loss(0)
            | Self::Lose(KindLoss { permille: 0, .. })
            | Self::Duplicates(0, _)
            | Self::Skew(_, 0)
            | Self::Drift(_, 0)
            | Self::Cpu(_, None)
            | Self::Fsync(_, None)
            | Self::Stall(_, None)
            | Self::Release(_) => true,
            Self::Crash(_)
            | Self::PowerLoss(_)
            | Self::LoseDisk(_)
            // It returns with an empty disk, which may violate an invariant.
            | Self::Return(_)
            | Self::Pause(_)
            | Self::Partition(_)
            | Self::Bridge(_)
            | Self::Ring(_)
            | Self::Isolate(_)
            | Self::Cut(..)
            | Self::CutOneWay(..)
            | Self::Flap(..)
            | Self::Clog(_)
            | Self::Slow(..)
            | Self::Delay(..)
            | Self::Loss(_)
            | Self::Lose(_)
            | Self::Duplicates(..)
            | Self::Skew(..)
            | Self::Jump(..)
            | Self::Drift(..)
            | Self::Cpu(..)
            | Self::Fsync(..)
            | Self::Stall(..)
            | Self::Drop(_)
            | Self::Duplicate(_)
            | Self::Replay(..)
            | Self::Swap(..)
            | Self::Hold(_)
            | Self::DeliverNow(_) => false,
        }
    }

    /// The largest factor of [`Fault::Slow`].
    pub const FACTOR_MAX: u32 = 1_000;
    /// The largest factor of [`Fault::Cpu`].
    pub const CPU_MAX: u32 = 1_000;
    /// The largest value of [`Fault::Loss`].
    pub const LOSS_PERMILLE_MAX: u16 = 1_000;
    /// The most groups of [`Fault::Partition`].
    pub const GROUPS_MAX: usize = 15;
    /// The largest share of [`Fault::Duplicates`].
    pub const DUPLICATES_PERMILLE_MAX: u16 = 500;
    /// How many microseconds an input takes at a factor of 1 of [`Fault::Cpu`].
    pub const CPU_INPUT_US: u64 = CpuQueue::INPUT_US;
    /// The smallest [`Fault::Ring`]: on a smaller one everybody is a neighbour.
    pub const RING_MIN: usize = 4;
}

/// The place at which a network fault acts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Place {
    /// On all links of a node.
    Node(NodeId),
    /// On one link, either way.
    Link(NodeId, NodeId),
}

impl Place {
    /// Does it affect messages from the one to the other?
    pub fn covers(self, from: NodeId, to: NodeId) -> bool {
        match self {
            Self::Node(node) => node == from || node == to,
            Self::Link(a, b) => ordered(a, b) == ordered(from, to),
        }
    }

    /// Is it this node, or one of its links?
    pub fn touches(self, node: NodeId) -> bool {
        match self {
            Self::Node(only) => only == node,
            Self::Link(a, b) => a == node || b == node,
        }
    }

    /// Is it the same place? A link has no direction.
    pub fn is(self, other: Self) -> bool {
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
    /// The node between. It reaches both sides, like every other node on neither side.
    pub over: NodeId,
}

impl Bridge {
    /// Half of these nodes on the one side, half on the other, and one of them between.
    pub fn between_halves(nodes: &[NodeId], over: NodeId) -> Self {
        let others = || nodes.iter().copied().filter(|node| *node != over);
        let half = others().count() / 2;
        Self { sides: [others().take(half).collect(), others().skip(half).collect()], over }
    }

    pub(crate) fn blocks(self, from: NodeId, to: NodeId) -> bool {
        let [one, other] = self.sides;
        one.contains(from) && other.contains(to) || other.contains(from) && one.contains(to)
    }
}

/// How long a flapping connection is off and then on, over and over. It begins with off.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Rhythm {
    /// How long it is off.
    pub off: Micros,
    /// How long it is on.
    pub on: Micros,
}

impl Rhythm {
    /// The shortest time off or on.
    pub const MIN: Micros = Micros::from_millis(10);
    /// The longest time off or on.
    pub const MAX: Micros = Micros::from_millis(60_000);

    pub(crate) fn is_valid(self) -> bool {
        [self.off, self.on].iter().all(|part| (Self::MIN..=Self::MAX).contains(part))
    }
}

/// How many messages of a kind are lost, and between which nodes.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct KindLoss {
    /// The kind, by one of the names of [`crate::System::kinds`].
    pub kind: String,
    /// Only messages from this node, if given.
    pub from: Option<NodeId>,
    /// Only messages to this node, if given.
    pub to: Option<NodeId>,
    /// How many per thousand are lost.
    pub permille: u16,
}

/// The two ends of a link, the lower number first.
pub(crate) fn ordered(a: NodeId, b: NodeId) -> (NodeId, NodeId) {
    (a.min(b), a.max(b))
}
