//! A small network for these tests. Disks sync at once.

use std::collections::BTreeMap;
use std::rc::Rc;

use protocol::{Effect, EffectList, Effects, Input, Micros, NodeId, Now, Process, Span, WriteId};
use synod_pbft::{Behaviour, Client, Config, Replica, Timer};

use crate::register::{Operation, Register};

pub(crate) type Node = synod_pbft::Node<Register>;
pub(crate) type Message = synod_pbft::Message<Register>;
pub(crate) type Note = synod_pbft::Note<Register>;
pub(crate) type Output = synod_pbft::Output<Register>;
pub(crate) type Command = synod_pbft::Command<Register>;

/// Pseudo-random numbers (Steele and others, `SplitMix64`).
pub(crate) struct Rng(pub u64);

impl Rng {
    pub(crate) fn below(&mut self, many: u64) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut mixed = (self.0 ^ (self.0 >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        (mixed ^ (mixed >> 31)) % many
    }

    pub(crate) fn pick<T: Copy>(&mut self, from: &[T]) -> T {
        from[usize::try_from(self.below(from.len() as u64)).expect("it is below the length")]
    }
}

#[derive(Default)]
struct Machine {
    process: Option<Node>,
    disk: <Node as Process>::Disk,
    last_write: WriteId,
    timers: BTreeMap<Timer, u64>,
    /// How far its time of day is ahead.
    clock_us: u64,
}

pub(crate) struct Packet {
    pub from: NodeId,
    pub to: NodeId,
    pub message: Message,
}

pub(crate) struct Net {
    pub config: Rc<Config>,
    machines: Vec<Machine>,
    rng: Rng,
    now_us: u64,
    /// The messages under way, by the time of their arrival and the order of their sending.
    flying: BTreeMap<(u64, u64), Packet>,
    sent: u64,
    /// How long a message travels.
    pub travel: Span,
    /// The messages that are lost.
    pub loses: Box<dyn Fn(&Packet) -> bool>,
    pub loss_percent: u64,
    /// What nodes noted, and when.
    pub notes: Vec<(Micros, NodeId, Note)>,
    pub outputs: Vec<(NodeId, Output)>,
}

impl Net {
    pub(crate) fn new(config: Config) -> Self {
        Self::with_seed(config, 7)
    }

    pub(crate) fn with_seed(config: Config, seed: u64) -> Self {
        let nodes = config.replicas + config.clients;
        let mut net = Self {
            config: Rc::new(config),
            machines: (0..nodes).map(|_| Machine::default()).collect(),
            rng: Rng(seed),
            now_us: 0,
            flying: BTreeMap::new(),
            sent: 0,
            travel: Span::exactly(Micros::from_millis(10)),
            loses: Box::new(|_| false),
            loss_percent: 0,
            notes: Vec::new(),
            outputs: Vec::new(),
        };
        (0..nodes).for_each(|node| net.boot(NodeId(node)));
        net
    }

    pub(crate) fn replica(&self, number: u8) -> &Replica<Register> {
        let node = self.machines[usize::from(number)].process.as_ref();
        node.and_then(Node::replica).expect("it is a replica that runs")
    }

    /// The number of a client, counted from 0.
    pub(crate) fn client_id(&self, nth: u8) -> NodeId {
        NodeId(self.config.replicas + nth)
    }

    pub(crate) fn client(&self, nth: u8) -> &Client<Register> {
        let node = &self.machines[usize::from(self.client_id(nth).0)];
        node.process.as_ref().and_then(Node::client).expect("it is a client")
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

    pub(crate) fn lose_power(&mut self, node: NodeId) {
        let machine = self.machine(node);
        machine.process = None;
        machine.timers.clear();
    }

    pub(crate) fn set_clock(&mut self, replica: u8, ahead: Micros) {
        self.machine(NodeId(replica)).clock_us = ahead.0;
    }

    pub(crate) fn step(&mut self, node: NodeId, input: Input<Node>) {
        let now_us = self.now_us;
        let machine = self.machine(node);
        let now = Now { monotonic: Micros(now_us), wall: Micros(now_us + machine.clock_us) };
        let Some(process) = &mut machine.process else { return };
        let mut out = EffectList::after(machine.last_write);
        process.step(now, input, &mut out);
        let is_new = machine.last_write != out.last_write();
        machine.last_write = out.last_write();
        let last_write = machine.last_write;
        out.list.into_iter().for_each(|effect| self.perform(node, effect));
        if is_new {
            self.step(node, Input::Synced(last_write));
        }
    }

    fn perform(&mut self, node: NodeId, effect: Effect<Node>) {
        match effect {
            Effect::Send { to, message, .. } => self.send(Packet { from: node, to, message }),
            Effect::Persist(_, record) => Node::write(&mut self.machine(node).disk, record),
            Effect::Output(output) => self.outputs.push((node, output)),
            Effect::Note(note) => self.notes.push((Micros(self.now_us), node, note)),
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

    pub(crate) fn send(&mut self, packet: Packet) {
        let arrival = self.now_us + self.draw(self.travel);
        let is_lost = self.rng.below(100) < self.loss_percent || (self.loses)(&packet);
        self.sent += 1;
        if !is_lost {
            self.flying.insert((arrival, self.sent), packet);
        }
    }

    /// Takes the messages under way off the network.
    pub(crate) fn take_flying(&mut self) -> Vec<Packet> {
        std::mem::take(&mut self.flying).into_values().collect()
    }

    /// Has a client ask for an operation.
    pub(crate) fn ask(&mut self, client: u8, operation: Operation) {
        self.step(self.client_id(client), Input::Command(Command::Request(operation)));
    }

    /// Makes a replica Byzantine.
    pub(crate) fn behaviour(&mut self, replica: u8, behaviour: Behaviour) {
        self.order(replica, Command::Byzantine(behaviour));
    }

    pub(crate) fn order(&mut self, replica: u8, command: Command) {
        self.step(NodeId(replica), Input::Command(command));
    }

    /// Lets time pass, and runs whatever becomes due.
    pub(crate) fn run(&mut self, millis: u64) {
        let end = self.now_us + Micros::from_millis(millis).0;
        loop {
            let packet = self.flying.keys().next().copied().filter(|(due, _)| *due <= end);
            let timer = self.next_timer().filter(|(due, ..)| *due <= end);
            match (packet, timer) {
                (Some(key), timer) if timer.is_none_or(|(later, ..)| key.0 <= later) => {
                    self.now_us = key.0;
                    let packet = self.flying.remove(&key).expect("it is under way");
                    let input = Input::Message { from: packet.from, message: packet.message };
                    self.step(packet.to, input);
                }
                (_, Some((due, node, timer))) => {
                    self.now_us = due;
                    self.machine(node).timers.remove(&timer);
                    self.step(node, Input::Timer(timer));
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

    /// Has a client ask, and waits for the answer.
    pub(crate) fn answer(&mut self, client: u8, operation: Operation) -> u64 {
        let before = self.answers(client).len();
        self.ask(client, operation);
        for _ in 0..1_000 {
            if let Some(answer) = self.answers(client).get(before) {
                return *answer;
            }
            self.run(10);
        }
        panic!("{operation:?} is not answered");
    }

    /// The answers that a client has accepted, in order.
    pub(crate) fn answers(&self, client: u8) -> Vec<u64> {
        let client = self.client_id(client);
        let of_client = self.outputs.iter().filter(|(node, _)| *node == client);
        let answer = |output: &Output| match output {
            Output::Answered(_, answer) => Some(*answer),
            Output::Executed { .. } | Output::Invoked(..) => None,
        };
        of_client.filter_map(|(_, output)| answer(output)).collect()
    }

    /// The notes of a replica, in order.
    pub(crate) fn notes_of(&self, replica: u8) -> impl Iterator<Item = &Note> {
        let of_replica = self.notes.iter().filter(move |(_, node, _)| *node == NodeId(replica));
        of_replica.map(|(.., note)| note)
    }
}
