//! All details of a node or a message, under the names of the paper (Raft figure 2).

use kv::{Node, Outcome, Phase};
use lab::kit::listed;
use lab::{Fact, FactGroup};
use protocol::{Log, NodeId};
use raft::{Entry, Flow, Position, Role};
use sim::World;

use crate::config::ClusterConfig;
use crate::config::name;
use crate::depict::{value_text, without_command};
use crate::messages;
use crate::system::Cluster;

#[expect(
    clippy::needless_pass_by_value,
    reason = "callers pass numbers and strings without borrowing"
)]
fn fact(label: &str, value: impl ToString) -> Fact {
    Fact { label: label.to_owned(), value: value.to_string(), changed: false }
}

fn group(title: &str, facts: Vec<Fact>) -> FactGroup {
    FactGroup { title: title.to_owned(), facts }
}

fn someone(config: &ClusterConfig, node: Option<NodeId>) -> String {
    node.map_or("none".to_owned(), |node| name(config, node))
}

fn place(at: Position) -> String {
    format!("{} of term {}", at.index.0, at.term.0)
}

/// A subtitle and groups of facts. Facts that survive a crash have a group of their own.
pub(crate) fn of_node(world: &World<Cluster>, node: NodeId) -> (String, Vec<FactGroup>) {
    match world.process(node) {
        Some(Node::Client(client)) => of_client(world, client),
        Some(Node::Server(server)) => {
            let (subtitle, memory) = of_memory(world, server);
            (subtitle, vec![of_disk(world, node), memory])
        }
        None if world.host(node).is_some_and(|host| host.lost.is_some()) => {
            ("Down: its disk is lost".to_owned(), Vec::new())
        }
        None if node.0 < world.config().servers => {
            ("Down: its volatile state is lost".to_owned(), vec![of_disk(world, node)])
        }
        None => ("Down".to_owned(), Vec::new()),
    }
}

fn of_log(log: &Log<Entry<kv::Request>>) -> String {
    match log.len() {
        0 => "empty".to_owned(),
        1 => format!("1 entry, {}", place(raft::log::last(log))),
        length => format!("{length} entries, last {}", place(raft::log::last(log))),
    }
}

fn of_disk(world: &World<Cluster>, node: NodeId) -> FactGroup {
    let disk = &world.host(node).expect("every node has a machine").disk;
    let facts = vec![
        fact("currentTerm", disk.term.0),
        fact("votedFor", someone(world.config(), disk.voted_for)),
        fact("log", of_log(&disk.log)),
    ];
    group("Persistent state (on disk)", facts)
}

fn of_memory(world: &World<Cluster>, server: &kv::Server) -> (String, FactGroup) {
    let (config, raft) = (world.config(), server.raft());
    let mut facts = vec![
        fact("currentTerm", raft.term().0),
        fact("votedFor", someone(config, raft.voted_for())),
        fact("log", of_log(raft.log())),
        fact("Last index on disk", raft.durable().0),
        fact("commitIndex", raft.commit().0),
        fact("lastApplied", server.applied().0),
        fact("Known leader", someone(config, raft.leader())),
        fact("Pending client requests", server.waiting()),
    ];
    if config.may_change() || raft.is_forced() {
        let members = raft.configuration();
        let names = |set: protocol::NodeSet| {
            set.iter().map(|node| name(config, node)).collect::<Vec<_>>().join(", ")
        };
        facts.push(fact("Voters", names(members.voters())));
        if members.is_joint() {
            facts.push(fact("Old voters", names(members.outgoing())));
        }
        if !members.learners().is_empty() {
            facts.push(fact("Learners", names(members.learners())));
        }
    }
    if let Some(snapshot) = raft.snapshot() {
        facts.push(fact("Snapshot up to", place(snapshot.last)));
        facts.push(fact("Log compacted up to", raft.log().start()));
    }
    if config.store.workload.sessions {
        facts.push(fact("Sessions", server.machine().sessions()));
    }
    let role = match raft.role() {
        Role::Follower => "Follower",
        Role::Candidate { tally, .. } | Role::PreCandidate { tally } => {
            let names = |set: protocol::NodeSet| {
                let list: Vec<String> = set.iter().map(|node| name(config, node)).collect();
                if list.is_empty() { "none".to_owned() } else { list.join(", ") }
            };
            let (_, need) = raft.voters_and_need();
            facts.push(fact("Votes granted", names(tally.granted())));
            facts.push(fact("Votes denied", names(tally.refused())));
            facts.push(fact("Votes needed", need));
            match raft.role() {
                Role::PreCandidate { .. } => "Pre-candidate",
                Role::Candidate { .. } | Role::Follower | Role::Leader { .. } => "Candidate",
            }
        }
        Role::Leader { progress, .. } => {
            for (peer, known) in progress.iter() {
                let value = format!(
                    "next {}, match {}{}",
                    known.next().0,
                    known.matched().0,
                    flow(known.flow())
                );
                facts.push(fact(&format!("{} nextIndex, matchIndex", name(config, peer)), value));
            }
            "Leader"
        }
    };
    let title = "Volatile state (in memory)";
    (format!("{role} in term {}", raft.term().0), group(title, facts))
}

/// Describes the flow control for a follower; empty if it gets one message at a time.
fn flow(flow: &Flow) -> String {
    match flow {
        Flow::OneByOne => String::new(),
        Flow::Probe => ", probing".to_owned(),
        Flow::Replicate { in_flight } => format!(", {} in flight", in_flight.len()),
        Flow::Snapshot { last } => format!(", installing the snapshot up to {}", last.0),
    }
}

fn of_client(world: &World<Cluster>, client: &kv::Client) -> (String, Vec<FactGroup>) {
    let config = world.config();
    let (subtitle, mut facts) = match client.phase() {
        Phase::Idle => ("Idle".to_owned(), Vec::new()),
        Phase::Asking { request, server, attempts, in_doubt } => {
            let doubt = if *in_doubt { "yes, an earlier attempt got no reply" } else { "no" };
            let facts = vec![
                fact("Request", request.serial.0),
                fact("Operation", request.operation),
                fact("Server", name(config, *server)),
                fact("Attempts", attempts),
                fact("In doubt", doubt),
            ];
            ("Waiting for a reply".to_owned(), facts)
        }
    };
    facts.push(fact("Presumed leader", name(config, client.favourite())));
    facts.push(fact("Queued operations", client.queued()));
    facts.extend(client.session().map(|session| fact("Session", session.0)));
    if let Some((operation, result)) = client.last() {
        facts.push(fact("Last operation", operation));
        facts.push(fact(
            "Last result",
            result.map_or("no reply".to_owned(), |result| outcome(config, result)),
        ));
    }
    (subtitle, vec![group("Volatile state (in memory)", facts)])
}

fn outcome(config: &ClusterConfig, outcome: Outcome) -> String {
    match outcome {
        Outcome::Applied(kv::Answer::Done) => "applied".to_owned(),
        Outcome::Applied(kv::Answer::Value(value)) => {
            format!("applied: {}", value_text(value))
        }
        Outcome::Applied(kv::Answer::Differs(value)) => {
            let found = value_text(value);
            format!("not applied: the value was {found}")
        }
        Outcome::Applied(kv::Answer::Full) => "not applied: the value would be too long".to_owned(),
        Outcome::Applied(kv::Answer::Registered(session)) => format!("session {}", session.0),
        Outcome::Applied(kv::Answer::NoSession) => "session expired".to_owned(),
        Outcome::Applied(kv::Answer::Superseded) => "superseded by a later request".to_owned(),
        Outcome::Read { value, how } => {
            let value = value_text(value);
            format!("read {}: {value}", how.describe())
        }
        Outcome::NotLeader(None) => "rejected: no known leader".to_owned(),
        Outcome::NotLeader(Some(leader)) => format!("redirected to {}", name(config, leader)),
        Outcome::Unknown => "unknown: it may or may not have taken effect".to_owned(),
    }
}

/// Every field of a message.
pub(crate) fn of_message(config: &ClusterConfig, from: NodeId, message: &kv::Message) -> Vec<Fact> {
    let fields = messages::fields(from, message);
    let mut facts = listed(&fields, &|node| name(config, node));
    match message {
        kv::Message::Raft(raft::Message::Append(append)) => {
            let entry = |entry: Entry<kv::Request>| {
                let operation = entry.op.as_ref().map(|request| request.operation.to_string());
                let what = operation.unwrap_or_else(|| without_command(&entry));
                format!("{what} ({})", entry.term.0)
            };
            let entries: Vec<String> = append.entries.iter().map(entry).collect();
            let entries = if entries.is_empty() { "none".to_owned() } else { entries.join(", ") };
            let place = fields.iter().position(|(key, _)| *key == "entries");
            facts[place.expect("it has this field")] = fact("entries (term)", entries);
        }
        kv::Message::Raft(raft::Message::RequestVote(it) | raft::Message::PreVote(it))
            if !it.counts =>
        {
            facts.push(fact("vote counts", "no, the receiver is a learner"));
        }
        kv::Message::Request(request) => {
            facts.extend(request.session.map(|session| fact("session", session.0)));
        }
        kv::Message::Raft(_) | kv::Message::Read { .. } | kv::Message::Reply { .. } => {}
    }
    facts
}
