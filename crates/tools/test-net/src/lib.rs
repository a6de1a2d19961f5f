//! An in-memory network for the unit tests of a protocol core, without the simulator.
//!
//! A message stays in flight until the test delivers it ([`Network::deliver_in_order`],
//! [`Network::deliver_all`]) or advances time ([`Network::run`]). A disk syncs immediately unless
//! it is stalled. Only the test injects faults: random faults are the job of the fuzzer.

use std::collections::BTreeSet;

use protocol::{Micros, NodeId, Process, Span};

mod delivery;
mod faults;
mod machine;

use machine::Machine;

/// The delivery semantics of links.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Links {
    /// Messages are independent.
    Datagrams,
    /// Messages arrive in order. A crash or a cut closes the stream, and both ends are notified.
    Streams,
}

impl Links {
    /// The default for [`Network::latency`].
    pub const fn latency(self) -> Micros {
        Micros::from_millis(match self {
            Self::Datagrams => 10,
            Self::Streams => 1,
        })
    }
}

/// A message that was sent.
#[derive(Clone, Debug)]
pub struct Packet<P: Process> {
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The content.
    pub message: P::Message,
    /// The arrival time, if the test advances time.
    pub due: Micros,
}

/// A node as a test refers to it: by its id, by the number in its id, or by its name.
pub trait Address: Copy {
    /// The id of the node, given the names of all nodes.
    fn resolve(self, names: &[String]) -> NodeId;
}

impl Address for NodeId {
    fn resolve(self, _: &[String]) -> NodeId {
        self
    }
}

impl Address for u8 {
    fn resolve(self, _: &[String]) -> NodeId {
        NodeId(self)
    }
}

impl Address for &str {
    fn resolve(self, names: &[String]) -> NodeId {
        let found = (0..).map(NodeId).zip(names).find(|(_, name)| *name == self);
        found.unwrap_or_else(|| panic!("no node is called {self}")).0
    }
}

/// Creates a process from its id, its disk and the number of its earlier starts.
type Boot<P> = Box<dyn Fn(NodeId, &<P as Process>::Disk, u32) -> P>;
type Filter<P> = Box<dyn Fn(&Packet<P>) -> bool>;

/// Nodes with their disks and timers, the messages between them, and a record of all that they did.
pub struct Network<P: Process> {
    /// The one-way latency. Streams stay in order only if this is constant.
    pub latency: Span,
    /// Selects the messages that are lost when they are sent.
    pub drop_filter: Filter<P>,
    /// The messages in flight, in the order in which they were sent.
    pub in_flight: Vec<Packet<P>>,
    /// All messages that were sent, in order.
    pub sent: Vec<Packet<P>>,
    /// All notes (protocol events that a node reports for the event log), in order.
    pub notes: Vec<(Micros, NodeId, P::Note)>,
    /// All outputs, in order.
    pub outputs: Vec<(Micros, NodeId, P::Output)>,
    links: Links,
    names: Vec<String>,
    machines: Vec<Machine<P>>,
    boot: Boot<P>,
    cut: BTreeSet<(NodeId, NodeId)>,
    held: BTreeSet<(NodeId, NodeId)>,
    now: Micros,
    rng: u64,
}

impl<P: Process> Network<P> {
    /// Starts groups of nodes: `[("s", 3), ("c", 1)]` are s1, s2, s3 and c1, with the ids 0 to 3.
    pub fn new(
        links: Links,
        groups: &[(&str, u64)],
        boot: impl Fn(NodeId, &P::Disk, u32) -> P + 'static,
    ) -> Self {
        let names: Vec<String> = groups
            .iter()
            .flat_map(|(prefix, count)| (1..=*count).map(move |index| format!("{prefix}{index}")))
            .collect();
        let mut network = Self {
            latency: Span::exactly(links.latency()),
            drop_filter: Box::new(|_| false),
            in_flight: Vec::new(),
            sent: Vec::new(),
            notes: Vec::new(),
            outputs: Vec::new(),
            links,
            machines: names.iter().map(|_| Machine::default()).collect(),
            names,
            boot: Box::new(boot),
            cut: BTreeSet::new(),
            held: BTreeSet::new(),
            now: Micros(0),
            rng: 7,
        };
        network.nodes().for_each(|node| network.boot(node));
        network
    }

    /// Reseeds the random timeouts and latencies.
    pub const fn reseed(&mut self, seed: u64) {
        self.rng = seed;
    }

    /// The id of a node.
    pub fn id(&self, node: impl Address) -> NodeId {
        node.resolve(&self.names)
    }

    /// The ids of all nodes.
    pub fn nodes(&self) -> impl Iterator<Item = NodeId> + use<P> {
        (0..).map(NodeId).take(self.machines.len())
    }

    /// The time since the start.
    pub const fn now(&self) -> Micros {
        self.now
    }

    /// The messages from one node to another so far, in order.
    pub fn messages_between(&self, from: impl Address, to: impl Address) -> Vec<P::Message> {
        let link = (self.id(from), self.id(to));
        let on_link = self.sent.iter().filter(|packet| (packet.from, packet.to) == link);
        on_link.map(|packet| packet.message.clone()).collect()
    }

    /// The notes of a node, in order.
    pub fn notes_of(&self, node: impl Address) -> impl Iterator<Item = &P::Note> {
        let node = self.id(node);
        self.notes.iter().filter(move |(_, author, _)| *author == node).map(|(.., note)| note)
    }

    /// True if a node has emitted a matching note.
    pub fn has_note(&self, node: impl Address, predicate: impl Fn(&P::Note) -> bool) -> bool {
        self.notes_of(node).any(predicate)
    }

    /// The outputs of a node, in order, from this index of [`Network::outputs`] on.
    pub fn outputs_of(&self, node: impl Address, from: usize) -> impl Iterator<Item = &P::Output> {
        let node = self.id(node);
        self.outputs[from..].iter().filter(move |(_, author, _)| *author == node).map(|(.., it)| it)
    }

    /// A time within the span from now, drawn with `SplitMix64` (Steele and others).
    fn random_deadline(&mut self, span: Span) -> Micros {
        self.rng = self.rng.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut mixed = (self.rng ^ (self.rng >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        Micros(self.now.0 + span.min.0 + (mixed ^ (mixed >> 31)) % (span.max.0 - span.min.0 + 1))
    }
}
