//! What each sentence of a level's goal says, as a check of the nodes' state after each step. It uses
//! no invariant, condition or note, so that it cannot share their mistakes.

use std::collections::{BTreeMap, BTreeSet};

use kv_server::{Request, Serial};
use paxos::{Proposal, Value};
use protocol::{NodeId, NodeSet};
use raft::{Entry, Term};
use run_format::{Action, SavedRun};
use sim::{Event, World};
use system_api::{Cluster, Node, outputs};
use verify::Run;
use zookeeper::{ContenderState, Path};

/// What has happened in a run.
#[derive(Default)]
pub(super) struct History {
    raft: RaftHistory,
    paxos: PaxosHistory,
    redis: RedisHistory,
    election: ElectionHistory,
    pbft: PbftHistory,
}

impl History {
    pub(super) fn of(saved: &SavedRun) -> Self {
        let system = synod_catalog::find(&saved.system).unwrap().system;
        let (mut run, script) = Run::<Cluster>::open(system, saved).unwrap();
        let mut history = Self::default();
        let mut events = Vec::new();
        while run.step(&script, World::<Cluster>::TIME_MAX, &mut events).is_some() {
            match saved.system.as_str() {
                "raft" => history.raft.observe(run.world(), &events),
                "paxos" => history.paxos.observe(run.world()),
                "redis" => history.redis.observe(run.world()),
                "zookeeper" => history.election.observe(run.world()),
                "pbft" => history.pbft.observe(run.world()),
                other => panic!("add a history of {other} to {}", file!()),
            }
            events.clear();
        }
        history
    }

    /// Whether the task or the caption with this text has come true.
    pub(super) fn shows(&self, sentence: &str) -> bool {
        let Self { raft, paxos, redis, election, pbft } = self;
        let chosen = paxos.chosen();
        let has_rival = |value: &str| chosen.len() > 1 && chosen.contains(&value.parse().unwrap());
        match sentence.trim_start_matches(Action::TASK_PREFIX) {
            "Elect two leaders in the same term." | "One term has two leaders." => {
                raft.leaders.values().any(|leaders| leaders.count() > 1)
            }
            "Elect a leader that lacks a write, although its client was told “ok”."
            | "The client was told “ok”, but the new leader lacks its write." => {
                raft.leader_lacked_write
            }
            "Elect a leader that lacks a committed entry."
            | "The new leader lacks a committed entry." => raft.leader_lacked_entry,
            "A deposed leader has overwritten a committed entry." => raft.entry_was_overwritten,
            "Get two different values chosen." | "Two values are chosen." => chosen.len() > 1,
            "Sushi is chosen. Get another value chosen too." => has_rival("sushi"),
            "Pizza is chosen. Get another value chosen too." => has_rival("pizza"),
            "Make a node learn a value that is not chosen."
            | "A value was learned that no ballot has chosen." => !paxos.learned.is_subset(&chosen),
            "Make one client delete the lock of the other."
            | "A lock was deleted by a client that did not own it." => redis.other_client_deleted,
            "Make c1 and c2 lead at the same time." | "Both clients have led at the same time." => {
                election.had_two_leaders
            }
            "Make a client watch a znode that is gone. Then wait, to show that nothing wakes it."
            | "A client waits for a znode that is gone, and nobody will tell it." => {
                election.has_forgotten_client
            }
            "Get two requests prepared with the same sequence number."
            | "Two requests are prepared with one sequence number." => {
                pbft.prepared.values().any(|digests| digests.len() > 1)
            }
            "You have found a bug in Synod. Please report it." => false,
            other => panic!("add a check for “{other}” to {}", file!()),
        }
    }
}

/// The nodes that are up.
fn nodes<T: 'static>(world: &World<Cluster>) -> impl Iterator<Item = (NodeId, &T)> {
    world.hosts().filter_map(|(id, _)| Some((id, world.process(id)?.get::<T>())))
}

#[derive(Default)]
struct RaftHistory {
    leaders: BTreeMap<Term, NodeSet>,
    /// The committed entries from index 1 on, each with the term in which it was first committed.
    committed: Vec<(Entry<Request>, Term)>,
    /// The log of each server after the step before.
    logs: BTreeMap<NodeId, Vec<Entry<Request>>>,
    /// The entry of each request that a server has appended.
    appended: BTreeMap<(NodeId, Serial), Entry<Request>>,
    /// The entries whose clients have had their reply.
    acknowledged: Vec<Entry<Request>>,
    leader_lacked_entry: bool,
    leader_lacked_write: bool,
    entry_was_overwritten: bool,
}

impl RaftHistory {
    fn observe(&mut self, world: &World<Cluster>, events: &[Event<Node>]) {
        for (client, output) in outputs(events) {
            if let kv_server::Output::Answered { serial, .. } = output {
                self.acknowledged.push(self.appended[&(client, *serial)].clone());
            }
        }
        for (id, node) in nodes::<kv_server::Node>(world) {
            let Some(raft) = node.server().map(kv_server::Server::raft) else { continue };
            let log = raft.log().range(1, raft.log().len());
            self.record_log(id, &log);
            let commit = usize::try_from(raft.commit().0).unwrap();
            for entry in log.iter().take(commit).skip(self.committed.len()) {
                self.committed.push((entry.clone(), raft.term()));
            }
            if raft.is_leader() {
                self.record_leader(id, raft.term(), &log);
            }
        }
    }

    fn record_log(&mut self, server: NodeId, log: &[Entry<Request>]) {
        for entry in log {
            if let Some(request) = &entry.op {
                self.appended.insert((request.client, request.serial), entry.clone());
            }
        }
        let before = self.logs.insert(server, log.to_vec()).unwrap_or_default();
        for (index, (entry, _)) in self.committed.iter().enumerate() {
            self.entry_was_overwritten |=
                before.get(index) == Some(entry) && log.get(index) != Some(entry);
        }
    }

    /// A deposed leader lacks what later ones write. That is so with all rules too, and wins nothing.
    fn record_leader(&mut self, server: NodeId, term: Term, log: &[Entry<Request>]) {
        self.leaders.entry(term).or_default().insert(server);
        for (index, (entry, committed_in)) in self.committed.iter().enumerate() {
            self.leader_lacked_entry |= term > *committed_in && log.get(index) != Some(entry);
        }
        for entry in &self.acknowledged {
            self.leader_lacked_write |= term > entry.term && !log.contains(entry);
        }
    }
}

#[derive(Default)]
struct PaxosHistory {
    accepted: BTreeMap<Proposal, NodeSet>,
    learned: BTreeSet<Value>,
}

impl PaxosHistory {
    fn observe(&mut self, world: &World<Cluster>) {
        for (id, node) in nodes::<paxos::Node>(world) {
            let Some(server) = node.server() else { continue };
            if let Some(proposal) = server.acceptor().and_then(paxos::Acceptor::accepted) {
                self.accepted.entry(proposal).or_default().insert(id);
            }
            self.learned.extend(server.learner().and_then(paxos::Learner::chosen));
        }
    }

    /// The values that two of the three acceptors have accepted in one ballot.
    fn chosen(&self) -> BTreeSet<Value> {
        let by_quorum = self.accepted.iter().filter(|(_, acceptors)| acceptors.count() >= 2);
        by_quorum.map(|(proposal, _)| proposal.value).collect()
    }
}

/// The lock on the only server.
#[derive(Default)]
struct RedisHistory {
    lock: Option<redis::Entry>,
    other_client_deleted: bool,
}

impl RedisHistory {
    fn observe(&mut self, world: &World<Cluster>) {
        let Some(redis::Node::Server(server)) = world.process(NodeId(0)).map(Node::get) else {
            return;
        };
        let before = std::mem::replace(&mut self.lock, server.data().keys.lock().cloned());
        if self.lock.is_none()
            && let Some(lock) = before
            && let Some(command) = world.arrived()
        {
            let now = world.host(NodeId(0)).unwrap().clocks.at(world.now());
            let has_expired = lock.is_expired(server.time_ms(now));
            self.other_client_deleted |= !has_expired && command.from() != lock.writer;
        }
    }
}

#[derive(Default)]
struct PbftHistory {
    /// The requests that backups have prepared, by sequence number.
    prepared: BTreeMap<pbft::SeqNo, BTreeSet<pbft::Digest>>,
}

impl PbftHistory {
    fn observe(&mut self, world: &World<Cluster>) {
        for (_, node) in nodes::<pbft::Node<pbft_model::Store>>(world) {
            let pbft::Node::Replica(replica, _) = node else { continue };
            for (number, slot) in replica.log().filter(|_| !replica.is_primary()) {
                if let Some(proposal) = slot.proposal
                    && slot.phase >= pbft::Phase::Prepared
                {
                    self.prepared.entry(number).or_default().insert(proposal.digest);
                }
            }
        }
    }
}

#[derive(Default)]
struct ElectionHistory {
    had_two_leaders: bool,
    /// Whether a client now waits for a znode that no server has, with no notification on its way.
    has_forgotten_client: bool,
}

impl ElectionHistory {
    fn observe(&mut self, world: &World<Cluster>) {
        let mut leaders = 0;
        self.has_forgotten_client = false;
        for (id, node) in nodes::<zookeeper::Node>(world) {
            let contender = node.client().and_then(|client| client.recipe()?.contender());
            let Some(contender) = contender else { continue };
            leaders += usize::from(contender.state == ContenderState::Holding);
            if let ContenderState::Waiting(path) = &contender.state {
                self.has_forgotten_client |= is_gone(world, path) && !is_notified(world, id);
            }
        }
        self.had_two_leaders |= leaders == 2;
    }
}

fn is_gone(world: &World<Cluster>, path: &Path) -> bool {
    let mut servers = nodes::<zookeeper::Node>(world).filter_map(|(_, node)| node.server());
    servers.all(|server| server.tree().get(path).is_none())
}

fn is_notified(world: &World<Cluster>, client: NodeId) -> bool {
    use zookeeper::{Message, ToClient};
    world.packets().any(|(id, packet)| {
        id.to() == client
            && matches!(packet.message.get(), Message::ToClient { packet: ToClient::Notify(_), .. })
    })
}
