//! Job A on `TiKV`'s `raft` crate (raft-rs), with minimal code around it: one heap of pending
//! events, messages that are moved and never encoded, the crate's in-memory storage, and a
//! key-value store.
//!
//! A tick is 25 ms, the longest that gives the same heartbeats and election timeouts; shorter ticks
//! would cost the crate more. It does not broadcast commits separately, because Synod does not
//! either.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BinaryHeap};

use slog::{Discard, Logger, o};
use synod_bench::Work;
use tikv_raft::eraftpb::{ConfState, Entry, Message};
use tikv_raft::storage::MemStorage;
use tikv_raft::{Config, RawNode, StateRole};

const TICK_US: u64 = 25_000;
const ELECTION_TICKS: usize = 4;
const HEARTBEAT_TICKS: usize = 2;
/// The start of the first election: between two ticks, just before Synod's heartbeats.
const CAMPAIGN_US: u64 = 5_000;
const FIRST_REQUEST_US: u64 = 1_000_000;
const REQUEST_EVERY_US: u64 = 100_000;

/// A cluster that runs job A.
pub(crate) struct RaftRsCluster {
    now_us: u64,
    queue: BinaryHeap<Reverse<(u64, u64, usize)>>,
    sequence: u64,
    events: Vec<Option<Event>>,
    free: Vec<usize>,
    nodes: Vec<Node>,
    rng: u64,
    requests: u64,
    messages: u64,
}

enum Event {
    Tick(usize),
    Campaign,
    Deliver(Message),
    /// The client sends a request.
    ClientTick,
    /// A request arrives at the leader.
    Request(u64),
    /// A reply arrives at the client.
    Reply,
}

struct Node {
    raft: RawNode<MemStorage>,
    store: BTreeMap<u64, u64>,
}

impl RaftRsCluster {
    /// Job A with this many servers, at its start.
    pub(crate) fn new(servers: u64, seed: u64) -> Self {
        let logger = Logger::root(Discard, o!());
        let nodes = (1..=servers).map(|id| Node::new(id, servers, &logger)).collect();
        let mut cluster = Self {
            now_us: 0,
            queue: BinaryHeap::new(),
            sequence: 0,
            events: Vec::new(),
            free: Vec::new(),
            nodes,
            rng: seed.wrapping_mul(2).wrapping_add(0x9e37_79b9_7f4a_7c15),
            requests: 0,
            messages: 0,
        };
        (0..cluster.nodes.len()).for_each(|node| cluster.push(TICK_US, Event::Tick(node)));
        cluster.push(CAMPAIGN_US, Event::Campaign);
        cluster.push(FIRST_REQUEST_US, Event::ClientTick);
        cluster
    }

    /// Plays until this time, in microseconds.
    pub(crate) fn play(&mut self, until_us: u64) {
        while let Some(Reverse((at, _, slot))) = self.queue.peek().copied() {
            if at > until_us {
                break;
            }
            self.queue.pop();
            self.now_us = at;
            self.free.push(slot);
            let event = self.events[slot].take().expect("a queued slot is occupied");
            self.handle(event);
        }
    }

    /// The work done so far.
    pub(crate) fn work(&self) -> Work {
        let leader = &self.nodes[0].raft.raft;
        assert!(leader.state == StateRole::Leader, "the first server leads");
        Work { messages: self.messages, commits: leader.raft_log.committed, term: leader.term }
    }

    fn handle(&mut self, event: Event) {
        match event {
            Event::Tick(node) => {
                self.push(self.now_us + TICK_US, Event::Tick(node));
                self.nodes[node].raft.tick();
                self.process_ready(node);
            }
            Event::Campaign => {
                self.nodes[0].raft.campaign().expect("a follower can campaign");
                self.process_ready(0);
            }
            Event::Deliver(message) => {
                let node = node_index(message.to);
                // The crate rejects a message of an old term with an error, which needs no
                // handling.
                let _rejected = self.nodes[node].raft.step(message);
                self.process_ready(node);
            }
            Event::ClientTick => {
                self.push(self.now_us + REQUEST_EVERY_US, Event::ClientTick);
                self.requests += 1;
                self.send(Event::Request(self.requests % 1_000));
            }
            Event::Request(value) => {
                let data = [7_u64, value].map(u64::to_le_bytes).concat();
                self.nodes[0].raft.propose(Vec::new(), data).expect("the first server leads");
                self.process_ready(0);
            }
            Event::Reply => {}
        }
    }

    /// Handles the node's `Ready`, as the crate requires after each step.
    fn process_ready(&mut self, node: usize) {
        if !self.nodes[node].raft.has_ready() {
            return;
        }
        let raft = &mut self.nodes[node].raft;
        let mut ready = raft.ready();
        self.send_all(ready.take_messages());
        self.apply(node, &ready.take_committed_entries());
        let raft = &mut self.nodes[node].raft;
        if !ready.entries().is_empty() {
            raft.mut_store().wl().append(ready.entries()).expect("entries follow each other");
        }
        if let Some(state) = ready.hs() {
            raft.mut_store().wl().set_hardstate(state.clone());
        }
        self.send_all(ready.take_persisted_messages());
        let mut light = self.nodes[node].raft.advance(ready);
        if let Some(commit) = light.commit_index() {
            self.nodes[node].raft.mut_store().wl().mut_hard_state().set_commit(commit);
        }
        self.send_all(light.take_messages());
        self.apply(node, &light.take_committed_entries());
        self.nodes[node].raft.advance_apply();
    }

    fn apply(&mut self, node: usize, entries: &[Entry]) {
        for entry in entries.iter().filter(|entry| !entry.data.is_empty()) {
            let word = |at: usize| {
                let bytes = entry.data[at..at + 8].try_into().expect("eight bytes");
                u64::from_le_bytes(bytes)
            };
            self.nodes[node].store.insert(word(0), word(8));
            if node == 0 {
                self.send(Event::Reply);
            }
        }
    }

    fn send_all(&mut self, messages: Vec<Message>) {
        messages.into_iter().for_each(|message| self.send(Event::Deliver(message)));
    }

    /// Sends a message, with a delay of 10 to 15 ms.
    fn send(&mut self, message: Event) {
        self.messages += 1;
        // Marsaglia's xorshift64.
        self.rng ^= self.rng << 13;
        self.rng ^= self.rng >> 7;
        self.rng ^= self.rng << 17;
        self.push(self.now_us + 10_000 + (self.rng >> 32) * 5_001 / (1 << 32), message);
    }

    fn push(&mut self, at: u64, event: Event) {
        let slot = self.free.pop().unwrap_or_else(|| {
            self.events.push(None);
            self.events.len() - 1
        });
        self.events[slot] = Some(event);
        self.sequence += 1;
        self.queue.push(Reverse((at, self.sequence, slot)));
    }
}

impl Node {
    fn new(id: u64, servers: u64, logger: &Logger) -> Self {
        let voters: Vec<u64> = (1..=servers).collect();
        let storage = MemStorage::new_with_conf_state(ConfState::from((voters, Vec::new())));
        let config = Config {
            id,
            election_tick: ELECTION_TICKS,
            heartbeat_tick: HEARTBEAT_TICKS,
            max_size_per_msg: 0,
            max_inflight_msgs: 256,
            skip_bcast_commit: true,
            ..Config::default()
        };
        let raft = RawNode::new(&config, storage, logger).expect("the settings are valid");
        Self { raft, store: BTreeMap::new() }
    }
}

fn node_index(id: u64) -> usize {
    usize::try_from(id - 1).expect("a server id fits in usize")
}
