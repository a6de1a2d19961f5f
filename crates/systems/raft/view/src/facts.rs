//! All details of a server or a message, under the names of the paper (Raft Figure 2).

use protocol::{Log, NodeId, NodeSet};
use raft::{Entry, Flow, Message, Position, Raft, Role};
use sim::World;
use system_api::{Cluster, Config, data, data_facts};
use view_model::{Fact, FactGroup};

use crate::has_raft::{HasRaft, disk, has_spare_servers, server};
use crate::messages::{message_data, message_name};
use crate::node_view::entry_text;

#[expect(clippy::needless_pass_by_value, reason = "callers pass numbers and temporaries")]
fn fact(label: &str, value: impl ToString) -> Fact {
    Fact { label: label.to_owned(), value: value.to_string(), changed: false }
}

fn group(title: &str, facts: Vec<Fact>) -> FactGroup {
    FactGroup { title: title.to_owned(), facts }
}

fn name_or_none(config: &Config, node: Option<NodeId>) -> String {
    node.map_or("none".to_owned(), |node| config.roster.display_name(node))
}

fn position_text(at: Position) -> String {
    format!("{} of term {}", at.index.0, at.term.0)
}

/// A subtitle and groups of facts about a server. If it runs, the last group is its volatile state.
pub fn facts<T: HasRaft>(world: &World<Cluster>, node: NodeId) -> (String, Vec<FactGroup>) {
    match server::<T>(world, node) {
        Some(raft) => {
            let (subtitle, memory) = volatile_state::<T>(world, raft);
            (subtitle, vec![persistent_state::<T>(world, node), memory])
        }
        None if world.host(node).is_some_and(|host| host.lost_disk.is_some()) => {
            ("Down: its disk is lost".to_owned(), Vec::new())
        }
        None => (
            "Down: its volatile state is lost".to_owned(),
            vec![persistent_state::<T>(world, node)],
        ),
    }
}

fn log_summary<O: Clone + Eq>(log: &Log<Entry<O>>) -> String {
    match log.len() {
        0 => "empty".to_owned(),
        1 => format!("1 entry, {}", position_text(raft::log::last(log))),
        length => format!("{length} entries, last {}", position_text(raft::log::last(log))),
    }
}

fn persistent_state<T: HasRaft>(world: &World<Cluster>, node: NodeId) -> FactGroup {
    let disk = disk::<T>(world, node);
    let facts = vec![
        fact("currentTerm", disk.term.0),
        fact("votedFor", name_or_none(world.config(), disk.voted_for)),
        fact("log", log_summary(&disk.log)),
    ];
    group("Persistent state (on disk)", facts)
}

fn volatile_state<T: HasRaft>(world: &World<Cluster>, raft: &Raft<T::Op>) -> (String, FactGroup) {
    let config = world.config();
    let names = |set: NodeSet| {
        set.iter().map(|node| config.roster.display_name(node)).collect::<Vec<_>>().join(", ")
    };
    let mut facts = vec![
        fact("currentTerm", raft.term().0),
        fact("votedFor", name_or_none(config, raft.voted_for())),
        fact("log", log_summary(raft.log())),
        fact("Last index on disk", raft.durable().0),
        fact("commitIndex", raft.commit().0),
        fact("lastApplied", raft.commit().0),
        fact("Known leader", name_or_none(config, raft.leader())),
    ];
    if has_spare_servers::<T>(config) || raft.is_forced() {
        let members = raft.configuration();
        facts.push(fact("Voters", names(members.voters())));
        if members.is_joint() {
            facts.push(fact("Old voters", names(members.outgoing())));
        }
        if !members.learners().is_empty() {
            facts.push(fact("Learners", names(members.learners())));
        }
    }
    if let Some(snapshot) = raft.snapshot() {
        facts.push(fact("Snapshot up to", position_text(snapshot.last)));
        facts.push(fact("Log compacted up to", raft.log().start()));
    }
    let role = match raft.role() {
        Role::Follower => "Follower",
        Role::Candidate { tally, .. } | Role::PreCandidate { tally } => {
            let names = |set: NodeSet| if set.is_empty() { "none".to_owned() } else { names(set) };
            let (_, need) = raft.voters_and_quorum();
            facts.push(fact("Votes granted", names(tally.granted())));
            facts.push(fact("Votes denied", names(tally.refused())));
            facts.push(fact("Votes needed", need));
            match raft.role() {
                Role::PreCandidate { .. } => "Pre-candidate",
                Role::Candidate { .. } | Role::Follower | Role::Leader { .. } => "Candidate",
            }
        }
        Role::Leader { progress, .. } => {
            for (peer, follower) in progress.iter() {
                let (next, matched) = (follower.next().0, follower.matched().0);
                let label = format!("{} nextIndex, matchIndex", config.roster.display_name(peer));
                let value = format!("next {next}, match {matched}{}", flow(follower.flow()));
                facts.push(fact(&label, value));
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
        Flow::StopAndWait => String::new(),
        Flow::Probe => ", probing".to_owned(),
        Flow::Replicate { in_flight } => format!(", {} in flight", in_flight.len()),
        Flow::Snapshot { last } => format!(", installing the snapshot up to {}", last.0),
    }
}

/// Every field of a message from this server.
pub fn message_facts<T: HasRaft>(
    config: &Config,
    from: NodeId,
    message: &Message<T::Op>,
) -> Vec<Fact> {
    let fields = [data! { type: message_name(message) }, message_data::<T>(from, message)].concat();
    let mut facts = data_facts(&fields, &|node| config.roster.display_name(node));
    if let Message::Append(append) = message {
        let entry = |entry: Entry<T::Op>| format!("{} ({})", entry_text::<T>(&entry), entry.term.0);
        let entries: Vec<String> = append.entries.iter().map(entry).collect();
        let entries = if entries.is_empty() { "none".to_owned() } else { entries.join(", ") };
        let index = fields.iter().position(|(key, _)| *key == "entries");
        facts[index.expect("AppendEntries has this field")] = fact("entries (term)", entries);
    }
    if matches!(message, Message::RequestVote(it) | Message::PreVote(it) if !it.receiver_is_voter) {
        facts.push(fact("vote counts", "no, the receiver is a learner"));
    }
    facts
}
