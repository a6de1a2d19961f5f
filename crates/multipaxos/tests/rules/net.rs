//! A small network for these tests. Messages wait until a schedule, the clock or a random walk delivers them.
//! Disks sync at once unless they stall.

use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use protocol::{
    Effect, EffectList, Effects, Input, Micros, NodeId, NodeSet, Now, Process, Span, WriteId,
};
use store::{ClientCommand, How, Operation, Word, Workload};
use synod_multipaxos::{
    Command, Config, Disk, Message, Node, Note, Output, Record, Role, Server, Timer,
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

    fn draw(&mut self, span: Span) -> u64 {
        span.min.0 + self.below(span.max.0 - span.min.0 + 1)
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
    boots: u32,
}

#[derive(Clone)]
pub(crate) struct Packet {
    pub from: NodeId,
    pub to: NodeId,
    pub message: Message,
    due_us: u64,
}

/// What the network does to messages while time passes.
pub(crate) struct Weather {
    pub travel: Span,
    pub loss_percent: u64,
    pub repeat_percent: u64,
    /// These servers are cut off from the others, but not from clients.
    pub cut: NodeSet,
}

pub(crate) struct Net {
    pub config: Rc<Config>,
    pub weather: Weather,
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

pub(crate) const CLIENTS: u8 = 3;

/// The servers are s1 to s5, as far as there are so many. The clients are c1 to c3.
pub(crate) fn id(name: &str, config: &Config) -> NodeId {
    let (role, number) = name.split_at(1);
    let nth = number.parse::<u8>().expect("a name ends with a number") - 1;
    let servers = u8::try_from(config.servers.count()).expect("servers are few");
    match role {
        "s" => NodeId(nth),
        "c" => NodeId(servers + nth),
        _ => panic!("{name}: no such role"),
    }
}

pub(crate) fn word(text: &str) -> Word {
    text.parse().expect("a short word")
}

pub(crate) fn put(key: &str, value: &str) -> Operation {
    Operation::Put { key: word(key), value: word(value) }
}

pub(crate) fn get(key: &str) -> Operation {
    Operation::Get { key: word(key) }
}

pub(crate) fn servers(many: u8) -> NodeSet {
    (0..many).map(NodeId).collect()
}

/// So many servers, all of them members, with a window of three slots.
pub(crate) fn cluster(many: u8) -> Config {
    let workload = Workload {
        servers: servers(many).iter().collect(),
        think: None,
        timeout: Micros::from_millis(500),
        backoff: Micros::from_millis(20),
        attempts: 12,
        reads: How::Log,
        sessions: false,
    };
    Config {
        servers: servers(many),
        members: servers(many),
        quorums: paxos::Quorums::default(),
        window: 3,
        checkpoint_every: None,
        election: Span { min: Micros::from_millis(150), max: Micros::from_millis(300) },
        heartbeat: Micros::from_millis(50),
        lease: None,
        workload: Rc::new(workload),
        flaw: None,
    }
}

impl Net {
    pub(crate) fn new(config: Config) -> Self {
        let nodes = config.servers.count() + u64::from(CLIENTS);
        let travel = Span::exactly(Micros::from_millis(10));
        let cut = NodeSet::default();
        let mut net = Self {
            config: Rc::new(config),
            weather: Weather { travel, loss_percent: 0, repeat_percent: 0, cut },
            machines: (0..nodes).map(|_| Machine::default()).collect(),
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

    pub(crate) fn seed(&mut self, seed: u64) {
        self.rng = Rng(seed);
    }

    pub(crate) fn nodes(&self) -> Vec<NodeId> {
        (0..).map(NodeId).zip(&self.machines).map(|(node, _)| node).collect()
    }

    pub(crate) fn id(&self, name: &str) -> NodeId {
        id(name, &self.config)
    }

    pub(crate) fn server(&self, name: &str) -> &Server {
        self.node(self.id(name)).and_then(Node::server).expect("it is a server that runs")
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
        machine.process = Some(Node::boot(&config, node, &machine.disk, machine.boots));
        machine.boots += 1;
        self.step(node, Input::Start);
    }

    /// The process dies, and what was not durable is lost.
    pub(crate) fn lose_power(&mut self, node: NodeId) {
        let machine = std::mem::take(self.machine(node));
        let Machine { disk, last_write, boots, .. } = machine;
        *self.machine(node) = Machine { disk, last_write, boots, ..Machine::default() };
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

    pub(crate) fn now(&self) -> Now {
        Now { monotonic: Micros(self.now_us), wall: Micros(self.now_us) }
    }

    pub(crate) fn step(&mut self, node: NodeId, input: Input<Node>) {
        let now = self.now();
        let machine = self.machine(node);
        let Some(process) = &mut machine.process else { return };
        let mut out = EffectList::after(machine.last_write);
        process.step(now, input, &mut out);
        machine.last_write = out.last_write();
        out.list.into_iter().for_each(|effect| self.perform(node, effect));
        self.settle_disk(node);
    }

    fn perform(&mut self, node: NodeId, effect: Effect<Node>) {
        match effect {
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
                let due = self.now_us + self.rng.draw(after);
                self.machine(node).timers.insert(timer, due);
            }
            Effect::CancelTimer(timer) => {
                self.machine(node).timers.remove(&timer);
            }
        }
    }

    fn fly(&mut self, from: NodeId, to: NodeId, message: Message) {
        let due_us = self.now_us + self.rng.draw(self.weather.travel);
        let packet = Packet { from, to, message, due_us };
        self.sent.push(packet.clone());
        self.flying.push(packet);
    }

    pub(crate) fn deliver(&mut self, packet: Packet) {
        self.step(packet.to, Input::Message { from: packet.from, message: packet.message });
    }

    /// Hands a server a message as if another node had sent it.
    pub(crate) fn hand(&mut self, from: &str, to: &str, message: Message) {
        let (from, to) = (self.id(from), self.id(to));
        self.step(to, Input::Message { from, message });
    }

    /// Orders a server to begin a ballot.
    pub(crate) fn ballot(&mut self, server: &str) {
        self.step(self.id(server), Input::Command(Command::Ballot));
    }

    /// Orders a client to ask this server, and delivers its request.
    pub(crate) fn ask(&mut self, client: &str, server: &str, operation: Operation) {
        let server_id = Some(self.id(server));
        let command = Command::Client(ClientCommand { operation, server: server_id });
        self.step(self.id(client), Input::Command(command));
        self.play(&format!("{client}>{server}"));
    }

    /// Lets a server lead with the promises of all that run.
    pub(crate) fn elect(&mut self, server: &str) {
        self.ballot(server);
        self.settle();
        assert!(self.leads(server), "{server} does not lead");
    }

    pub(crate) fn leads(&self, server: &str) -> bool {
        matches!(self.server(server).role(), Role::Leading(_))
    }

    /// Plays a schedule. `s1>s2` delivers the last message under way from s1 to s2, if there is
    /// one; earlier ones stay under way. `!s2` cuts the power of s2 and starts it again.
    pub(crate) fn play(&mut self, schedule: &str) {
        for step in schedule.split_whitespace() {
            if let Some(name) = step.strip_prefix('!') {
                self.lose_power(self.id(name));
                self.boot(self.id(name));
                continue;
            }
            let (from, to) = step.split_once('>').expect("a step is `from>to` or `!node`");
            let (from, to) = (self.id(from), self.id(to));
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
            let packets = self.flying.iter().enumerate().map(|(at, packet)| (packet.due_us, at));
            let packet = packets.min().filter(|(due, _)| *due <= end);
            let timer = self.next_timer().filter(|(due, ..)| *due <= end);
            match (packet, timer) {
                (Some((due, at)), timer) if timer.is_none_or(|(later, ..)| due <= later) => {
                    self.now_us = self.now_us.max(due);
                    let packet = self.flying.remove(at);
                    self.travel(packet);
                }
                (_, Some((due, node, timer))) => {
                    self.now_us = self.now_us.max(due);
                    self.machine(node).timers.remove(&timer);
                    self.step(node, Input::Timer(timer));
                }
                (_, None) => break,
            }
        }
        self.now_us = end;
    }

    fn travel(&mut self, packet: Packet) {
        let Weather { loss_percent, repeat_percent, cut, .. } = self.weather;
        let servers = self.config.servers;
        let is_cut = servers.contains(packet.from)
            && servers.contains(packet.to)
            && cut.contains(packet.from) != cut.contains(packet.to);
        if is_cut || self.rng.below(100) < loss_percent {
            return;
        }
        if self.rng.below(100) < repeat_percent {
            let due_us = self.now_us + self.rng.below(100_000);
            self.flying.push(Packet { due_us, ..packet.clone() });
        }
        self.deliver(packet);
    }

    fn next_timer(&self) -> Option<(u64, NodeId, Timer)> {
        let timers = (0..).map(NodeId).zip(&self.machines).flat_map(|(node, machine)| {
            machine.timers.iter().map(move |(timer, due)| (*due, node, *timer))
        });
        timers.min()
    }

    /// The messages from one node to another so far, in order.
    pub(crate) fn between(&self, from: &str, to: &str) -> Vec<&Message> {
        let link = (self.id(from), self.id(to));
        let between = self.sent.iter().filter(|packet| (packet.from, packet.to) == link);
        between.map(|packet| &packet.message).collect()
    }
}
