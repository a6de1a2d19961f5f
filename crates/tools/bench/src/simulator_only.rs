//! Job A, the benchmark workload, in the simulator alone: no history, no monitors.

use std::hash::Hasher;

use kv_server::{ClientCommand, Config, Disk, Node, Operation, ShortString};
use protocol::{Micros, NodeId};
use raft::Timer;
use raft_model::ClusterConfig;
use sim::{Choice, Event, Setup, Step, System, World};

use crate::full_stack::benchmark_run;
use crate::{FIRST_REQUEST, REQUEST_EVERY};

/// The key-value nodes without type erasure, for a fair comparison with the `raft` crate.
#[derive(Clone, Debug)]
struct KvSystem;

impl System for KvSystem {
    type Config = Config;
    type Node = Node;

    fn nodes(config: &Config) -> u8 {
        u8::try_from(config.raft.members.len()).expect("there are few servers") + config.clients
    }

    fn name(_: &Config, node: NodeId) -> String {
        format!("n{}", node.0)
    }

    fn boot(config: &Config, node: NodeId, disk: &Disk, incarnation: u32) -> Node {
        Node::boot(config, node, disk, incarnation)
    }

    fn hash_state(node: &Node, hasher: &mut impl Hasher) {
        node.hash_state(hasher);
    }
}

/// A world that runs job A.
pub struct SimulatorOnly {
    world: World<KvSystem>,
    events: Vec<Event<Node>>,
    client: NodeId,
    request_at: Micros,
    key: ShortString,
    requests: u32,
}

/// The amount of work in a run, to compare it with another.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Work {
    /// The number of messages sent, including the client's.
    pub messages: u64,
    /// How many entries the leader knows to be committed.
    pub commits: u64,
    /// The final term; 1 if there was only one election.
    pub term: u64,
}

impl SimulatorOnly {
    /// Job A with this many servers. The first server starts an election.
    pub fn new(servers: u8, seed: u64) -> Self {
        let saved = benchmark_run(seed);
        let reference =
            ClusterConfig::read(&saved.config).expect("the settings of job A are valid");
        let config = ClusterConfig::new(servers, 1)
            .with_raft(|raft| {
                raft.election = reference.store.raft.election;
                raft.heartbeat = reference.store.raft.heartbeat;
                raft.batch = reference.store.raft.batch;
            })
            .with_workload(|workload| workload.think = None);
        let setup = Setup { network: saved.network, fsync: saved.fsync, seed };
        let mut simulator = Self {
            world: World::new(config.store, setup),
            events: Vec::new(),
            client: NodeId(servers),
            request_at: FIRST_REQUEST,
            key: "x".parse().expect("the key is valid"),
            requests: 0,
        };
        simulator.play_to(Micros(0), &mut |_| {});
        let campaign = Choice::Expire(NodeId(0), kv_server::Timer::Raft(Timer::Election));
        simulator.apply(&Step { at: Micros(0), choice: campaign }, &mut |_| {});
        simulator
    }

    /// Plays until this time.
    pub fn play(&mut self, until: Micros) {
        self.play_observed(until, &mut |_| {});
    }

    /// Plays until this time and counts what happens.
    pub fn work(&mut self, until: Micros) -> Work {
        let mut messages = 0;
        self.play_observed(until, &mut |events| {
            messages +=
                events.iter().filter(|event| matches!(event, Event::Sent(_))).count() as u64;
        });
        let leader = self.world.process(NodeId(0)).and_then(Node::server);
        let leader = leader.expect("the first server leads").raft();
        Work { messages, commits: leader.commit().0, term: leader.term().0 }
    }

    /// The digest of the run so far, formatted as in [`view_model::Position`].
    pub fn digest(&self) -> String {
        format!("{:016x}", self.world.digest().value())
    }

    fn play_observed(&mut self, until: Micros, observe: &mut impl FnMut(&[Event<Node>])) {
        while self.request_at <= until {
            self.play_to(self.request_at, observe);
            let value = ShortString::number(self.requests % 1_000);
            let operation = Operation::Put { key: self.key, value };
            let command = ClientCommand { operation, server: None };
            let choice = Choice::Command(self.client, Box::new(command.into()));
            self.apply(&Step { at: self.request_at, choice }, observe);
            self.requests += 1;
            self.request_at.0 += REQUEST_EVERY.0;
        }
        self.play_to(until, observe);
    }

    fn play_to(&mut self, until: Micros, observe: &mut impl FnMut(&[Event<Node>])) {
        while let Some(step) = self.world.next_due().filter(|step| step.at <= until) {
            self.events.clear();
            self.world.apply_due(&step, &mut self.events);
            observe(&self.events);
        }
    }

    fn apply(&mut self, step: &Step<Node>, observe: &mut impl FnMut(&[Event<Node>])) {
        self.events.clear();
        self.world.apply(step, &mut self.events).expect("the step is enabled");
        observe(&self.events);
    }
}
