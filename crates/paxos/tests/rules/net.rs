//! A small network for these tests. Messages wait until a schedule, the clock or a random walk delivers them.
//! Disks sync at once unless they stall.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::rc::Rc;

use protocol::{
    Effect, EffectList, Effects, Input, Micros, NodeId, NodeSet, Now, Process, Span, WriteId,
};
use synod_paxos::{
    Ballot, Command, Config, Disk, Learning, Message, Node, Note, Output, Proposal, Record, Server,
    Timer, Value,
};

/// Pseudo-random numbers (Steele and others, `SplitMix64`).
pub(crate) struct Rng(pub u64);

impl Rng {
    pub(crate) fn below(&mut self, many: u64) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut mixed = (self.0 ^ (self.0 >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        (mixed ^ (mixed >> 31)) % many
    }

    pub(crate) fn index(&mut self, len: usize) -> usize {
        usize::try_from(self.below(len as u64)).expect("it is below the length")
    }

    pub(crate) fn pick<T: Copy>(&mut self, from: &[T]) -> T {
        from[self.index(from.len())]
    }
}

#[derive(Default)]
struct Machine {
    process: Option<Node>,
    disk: Disk,
    last_write: WriteId,
    written: VecDeque<(WriteId, Record)>,
    waiting: VecDeque<(WriteId, NodeId, Message)>,
    timers: BTreeMap<Timer, u64>,
    stalled: bool,
}

#[derive(Clone, Copy)]
pub(crate) struct Packet {
    pub from: NodeId,
    pub to: NodeId,
    pub message: Message,
    due_us: u64,
}

pub(crate) struct Net {
    pub config: Rc<Config>,
    machines: Vec<Machine>,
    rng: Rng,
    now_us: u64,
    /// The messages under way, in the order in which they were sent.
    pub flying: Vec<Packet>,
    /// All messages that were sent, in order.
    pub sent: Vec<Packet>,
    pub notes: Vec<(NodeId, Note)>,
    pub outputs: Vec<(NodeId, Output)>,
}

/// How long a message travels.
pub(crate) const TRAVEL: Micros = Micros::from_millis(10);

/// The node with this name: two proposers, three acceptors, two learners, and clients.
pub(crate) fn id(name: &str) -> NodeId {
    let (role, number) = name.split_at(1);
    let before = match role {
        "p" => 0,
        "a" => 2,
        "l" => 5,
        "c" => 7,
        _ => panic!("{name}: no such role"),
    };
    NodeId(before + number.parse::<u8>().expect("a name ends with a number") - 1)
}

pub(crate) fn value(text: &str) -> Value {
    text.parse().expect("a short word")
}

/// A ballot: `ballot(2, "p1")`.
pub(crate) fn ballot(round: u32, proposer: &str) -> Ballot {
    Ballot { round, proposer: id(proposer) }
}

pub(crate) fn proposal(round: u32, proposer: &str, text: &str) -> Proposal {
    Proposal { ballot: ballot(round, proposer), value: value(text) }
}

/// Two proposers, three acceptors and two learners, each on a machine of its own. A refused
/// proposer begins its next ballot at once.
pub(crate) fn separate() -> Config {
    let nodes = |names: &[&str]| -> NodeSet { names.iter().map(|name| id(name)).collect() };
    Config {
        proposers: nodes(&["p1", "p2"]),
        acceptors: nodes(&["a1", "a2", "a3"]),
        learners: nodes(&["l1", "l2"]),
        learning: Learning::AllToAll,
        backoff: None,
        ..Config::paper([])
    }
}

impl Net {
    /// A cluster with two clients.
    pub(crate) fn new(config: Config) -> Self {
        let servers = config.servers().count();
        let mut net = Self {
            config: Rc::new(config),
            machines: (0..servers + 2).map(|_| Machine::default()).collect(),
            rng: Rng(7),
            now_us: 0,
            flying: Vec::new(),
            sent: Vec::new(),
            notes: Vec::new(),
            outputs: Vec::new(),
        };
        net.nodes().into_iter().for_each(|node| net.boot(node));
        net
    }

    pub(crate) fn nodes(&self) -> Vec<NodeId> {
        (0..).map(NodeId).zip(&self.machines).map(|(node, _)| node).collect()
    }

    pub(crate) fn server(&self, name: &str) -> &Server {
        self.node(id(name)).and_then(Node::server).expect("it is a server that runs")
    }

    pub(crate) fn node(&self, node: NodeId) -> Option<&Node> {
        self.machines[usize::from(node.0)].process.as_ref()
    }

    fn machine(&mut self, node: NodeId) -> &mut Machine {
        &mut self.machines[usize::from(node.0)]
    }

    pub(crate) fn boot(&mut self, node: NodeId) {
        let config = Rc::clone(&self.config);
        let machine = self.machine(node);
        machine.process = Some(Node::boot(config, node, &machine.disk));
        self.step(node, Input::Start);
    }

    /// The process dies, and what was not durable is lost.
    pub(crate) fn lose_power(&mut self, node: NodeId) {
        let machine = self.machine(node);
        let (disk, last_write) = (machine.disk, machine.last_write);
        *machine = Machine { disk, last_write, ..Machine::default() };
    }

    /// Stops a disk from syncing until [`Net::sync`].
    pub(crate) fn stall(&mut self, node: NodeId) {
        self.machine(node).stalled = true;
    }

    /// Makes everything durable that this node writes.
    pub(crate) fn sync(&mut self, node: NodeId) {
        self.machine(node).stalled = false;
        self.settle_disk(node);
    }

    fn settle_disk(&mut self, node: NodeId) {
        while !self.machine(node).stalled
            && let Some((write, record)) = self.machine(node).written.pop_front()
        {
            let machine = self.machine(node);
            Node::write(&mut machine.disk, record);
            while let Some((_, to, message)) =
                self.machine(node).waiting.pop_front_if(|(after, ..)| *after <= write)
            {
                self.fly(node, to, message);
            }
            self.step(node, Input::Synced(write));
        }
    }

    pub(crate) fn step(&mut self, node: NodeId, input: Input<Node>) {
        let now = Now { monotonic: Micros(self.now_us), wall: Micros(self.now_us) };
        let machine = self.machine(node);
        let Some(process) = &mut machine.process else { return };
        let mut out = EffectList::after(machine.last_write);
        process.step(now, input, &mut out);
        machine.last_write = out.last_write();
        out.list.iter().for_each(|effect| self.perform(node, effect));
        self.settle_disk(node);
    }

    fn perform(&mut self, node: NodeId, effect: &Effect<Node>) {
        match *effect {
            Effect::Send { to, message, after } => {
                let machine = self.machine(node);
                if machine.written.iter().any(|(write, _)| *write <= after) {
                    machine.waiting.push_back((after, to, message));
                } else {
                    self.fly(node, to, message);
                }
            }
            Effect::Persist(write, record) => {
                self.machine(node).written.push_back((write, record));
            }
            Effect::Output(output) => self.outputs.push((node, output)),
            Effect::Note(note) => self.notes.push((node, note)),
            Effect::SetTimer { timer, after, .. } => {
                let due = self.now_us + self.draw(after);
                self.machine(node).timers.insert(timer, due);
            }
            Effect::CancelTimer(timer) => {
                self.machine(node).timers.remove(&timer);
            }
        }
    }

    fn draw(&mut self, span: Span) -> u64 {
        span.min.0 + self.rng.below(span.max.0 - span.min.0 + 1)
    }

    fn fly(&mut self, from: NodeId, to: NodeId, message: Message) {
        let packet = Packet { from, to, message, due_us: self.now_us + TRAVEL.0 };
        self.sent.push(packet);
        self.flying.push(packet);
    }

    pub(crate) fn deliver(&mut self, packet: Packet) {
        self.step(packet.to, Input::Message { from: packet.from, message: packet.message });
    }

    /// Gives a client the order to propose a value through this proposer, and delivers its request.
    pub(crate) fn propose(&mut self, client: &str, proposer: &str, text: &str) {
        let command = Command::Propose { value: value(text), proposer: Some(id(proposer)) };
        self.step(id(client), Input::Command(command));
        self.play(&format!("{client}>{proposer}"));
    }

    /// Plays a schedule. `p1>a1` delivers the last message under way from p1 to a1, if there is
    /// one; earlier ones stay under way. `!a1` cuts the power of a1 and starts it again.
    pub(crate) fn play(&mut self, schedule: &str) {
        for step in schedule.split_whitespace() {
            if let Some(name) = step.strip_prefix('!') {
                self.lose_power(id(name));
                self.boot(id(name));
                continue;
            }
            let (from, to) = step.split_once('>').expect("a step is `from>to` or `!node`");
            let (from, to) = (id(from), id(to));
            if let Some(at) = self.flying.iter().rposition(|one| (one.from, one.to) == (from, to)) {
                let packet = self.flying.remove(at);
                self.deliver(packet);
            }
        }
    }

    /// Delivers everything under way, the oldest message first, until no more follows.
    pub(crate) fn settle(&mut self) {
        for _ in 0..10_000 {
            if self.flying.is_empty() {
                return;
            }
            let packet = self.flying.remove(0);
            self.deliver(packet);
        }
        panic!("messages go on for ever");
    }

    /// Lets time pass, and runs whatever becomes due.
    pub(crate) fn run(&mut self, time: Micros) {
        let end = self.now_us + time.0;
        loop {
            let packet = self.flying.first().map(|packet| packet.due_us).filter(|due| *due <= end);
            let timer = self.next_timer().filter(|(due, ..)| *due <= end);
            match (packet, timer) {
                (Some(due), timer) if timer.is_none_or(|(later, ..)| due <= later) => {
                    self.now_us = self.now_us.max(due);
                    let packet = self.flying.remove(0);
                    self.deliver(packet);
                }
                (_, Some((due, node, timer))) => {
                    self.now_us = self.now_us.max(due);
                    self.expire(node, timer);
                }
                (_, None) => break,
            }
        }
        self.now_us = end;
    }

    fn next_timer(&self) -> Option<(u64, NodeId, Timer)> {
        let timers = (0..).map(NodeId).zip(&self.machines).flat_map(|(node, machine)| {
            machine.timers.iter().map(move |(timer, due)| (*due, node, *timer))
        });
        timers.min()
    }

    /// The timers that are set on a node.
    pub(crate) fn timers(&self, node: NodeId) -> Vec<Timer> {
        self.machines[usize::from(node.0)].timers.keys().copied().collect()
    }

    pub(crate) fn expire(&mut self, node: NodeId, timer: Timer) {
        if self.machine(node).timers.remove(&timer).is_some() {
            self.step(node, Input::Timer(timer));
        }
    }

    /// The messages from one node to another so far, in order.
    pub(crate) fn between(&self, from: &str, to: &str) -> Vec<Message> {
        let link = (id(from), id(to));
        let between = self.sent.iter().filter(|packet| (packet.from, packet.to) == link);
        between.map(|packet| packet.message).collect()
    }

    /// The values that any server or client knows as chosen.
    pub(crate) fn learned(&self) -> BTreeSet<Value> {
        let learned = self.outputs.iter().filter_map(|(_, output)| match output {
            Output::Learned(value) | Output::Answered(value) => Some(*value),
            Output::Invoked(_) => None,
        });
        learned.collect()
    }
}
