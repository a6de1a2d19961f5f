//! The commands of scripts and interventions for this lab, in addition to those for faults.
//! `docs/scenario.md` lists them all.

use kv::{ClientCommand, NodeCommand, Operation, Output};
use lab::kit::{Roles, choice_words, crashed, plain_choice};
use protocol::NodeId;
use raft::{Index, Role, Term};
use sim::{Choice, Event, World};
use verify::ActionError;

use crate::admin;
use crate::admin::change_words;
use crate::config::ClusterConfig;
use crate::quorum;
use crate::system::{Cluster, leader, server, servers};

/// A condition of a script.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Condition {
    /// A server wins an election in this step.
    LeaderElected,
    /// No running server leads.
    NoLeader,
    /// This server leads.
    Leads(NodeId),
    /// This server follows.
    Follows(NodeId),
    /// This server asks for votes.
    Campaigns(NodeId),
    /// A server that runs has reached this term.
    Term(Term),
    /// Any server knows this entry to be committed.
    Committed(Index),
    /// This server knows this entry to be committed.
    CommittedAt(NodeId, Index),
    /// This server's log has at least this many entries.
    Length(NodeId, Index),
    /// All members run with the same log, and have committed all of it.
    LogsAgree,
    /// This client gets an answer in this step.
    Answered(NodeId),
    /// This client gives up in this step without knowing the outcome.
    InDoubt(NodeId),
}

/// Reads a condition.
pub(crate) fn condition(config: &ClusterConfig, words: &str) -> Result<Condition, String> {
    let list: Vec<&str> = words.split_whitespace().collect();
    let unknown = || format!("“{words}” is not a known condition");
    let number = |text: &str| text.parse::<u64>().map_err(|_| unknown());
    Ok(match list.as_slice() {
        ["leader", "elected"] => Condition::LeaderElected,
        ["no", "leader"] => Condition::NoLeader,
        ["logs", "agree"] => Condition::LogsAgree,
        ["term", term] => Condition::Term(Term(number(term)?)),
        ["committed", index] => Condition::Committed(Index(number(index)?)),
        [name, rest @ ..] => {
            let node = config.roster.node(name).ok_or_else(unknown)?;
            let is_client = node.0 >= config.servers;
            match (is_client, rest) {
                (false, ["leads"]) => Condition::Leads(node),
                (false, ["follows"]) => Condition::Follows(node),
                (false, ["campaigns"]) => Condition::Campaigns(node),
                (false, ["committed", index]) => {
                    Condition::CommittedAt(node, Index(number(index)?))
                }
                (false, ["entries", count]) => Condition::Length(node, Index(number(count)?)),
                (true, ["answered"]) => Condition::Answered(node),
                (true, ["in", "doubt"]) => Condition::InDoubt(node),
                _ => return Err(unknown()),
            }
        }
        [] => return Err("Enter a condition, such as “leader elected”".to_owned()),
    })
}

/// True if the condition holds after a step with these events.
pub(crate) fn holds(
    condition: Condition,
    world: &World<Cluster>,
    events: &[Event<kv::Node>],
) -> bool {
    let raft = |node| server(world, node).map(kv::Server::raft);
    match condition {
        Condition::LeaderElected => events.iter().any(|event| {
            matches!(event, Event::Note { note: kv::Note::Raft(raft::Note::Won { .. }), .. })
        }),
        Condition::NoLeader => leader(world).is_none(),
        Condition::Leads(node) => raft(node).is_some_and(raft::Raft::leads),
        Condition::Follows(node) => raft(node).is_some_and(|raft| *raft.role() == Role::Follower),
        Condition::Campaigns(node) => {
            raft(node).is_some_and(|raft| matches!(raft.role(), Role::Candidate { .. }))
        }
        Condition::Term(term) => servers(world).any(|(_, server)| server.raft().term() >= term),
        Condition::Committed(index) => {
            servers(world).any(|(_, server)| server.raft().commit() >= index)
        }
        Condition::CommittedAt(node, index) => raft(node).is_some_and(|raft| raft.commit() >= index),
        Condition::Length(node, index) => raft(node).is_some_and(|raft| raft.log().len() >= index.0),
        Condition::LogsAgree => logs_agree(world),
        Condition::Answered(client) => events.iter().any(|event| {
            matches!(event, Event::Output { node, output: Output::Answered { .. } } if *node == client)
        }),
        Condition::InDoubt(client) => events.iter().any(|event| {
            matches!(event, Event::Output { node, output: Output::Unknown { .. } } if *node == client)
        }),
    }
}

fn logs_agree(world: &World<Cluster>) -> bool {
    let Some((_, first)) = quorum::reference_server(world) else { return false };
    let (first, last) = (first.raft(), first.raft().log().len());
    let agrees = |node: NodeId| {
        let Some(raft) = server(world, node).map(kv::Server::raft) else { return false };
        // Entries that one of the two has compacted were committed, and cannot be compared.
        let from = first.log().start().max(raft.log().start()) + 1;
        raft.log().len() == last
            && raft.commit() == first.commit()
            && first.log().range(from, last) == raft.log().range(from, last)
    };
    first.commit().0 == last && first.configuration().members().iter().all(agrees)
}

/// Reads an action. Roles such as `leader` stand for the nodes that have them now.
pub(crate) fn choice(world: &World<Cluster>, words: &str) -> Result<Choice<kv::Node>, ActionError> {
    let config = world.config();
    let words = Roles::resolve(|| roles(world), &config.roster, words)?;
    let list: Vec<&str> = words.split_whitespace().collect();
    match list.as_slice() {
        ["member" | "transfer" | "force-new-cluster", ..] => admin::choice(world, &list),
        [name, rest @ ..] if let Some(client) = config.roster.node(name) => {
            if client.0 < config.servers {
                return Err(ActionError::Never(format!(
                    "{name} is a server; enter a client, such as c1"
                )));
            }
            Ok(Choice::Command(client, Box::new(command(world, rest)?.into())))
        }
        _ => {
            let servers: Vec<NodeId> = (0..config.servers).map(NodeId).collect();
            plain_choice(&words, &config.roster, &TIMERS, &servers)
        }
    }
}

/// The timers by their names.
pub(crate) const TIMERS: [(&str, kv::Timer); 7] = [
    ("election", kv::Timer::Raft(raft::Timer::Election)),
    ("quorum", kv::Timer::Raft(raft::Timer::Quorum)),
    ("transfer", kv::Timer::Raft(raft::Timer::Transfer)),
    ("heartbeat", kv::Timer::Raft(raft::Timer::Heartbeat)),
    ("think", kv::Timer::Client(kv::ClientTimer::Think)),
    ("answer", kv::Timer::Client(kv::ClientTimer::Timeout)),
    ("retry", kv::Timer::Client(kv::ClientTimer::Backoff)),
];

fn roles(world: &World<Cluster>) -> Roles {
    let first = |is: fn(&Role) -> bool| {
        servers(world).find(|(_, server)| is(server.raft().role())).map(|(node, _)| node)
    };
    let servers: Vec<NodeId> = (0..world.config().servers).map(NodeId).collect();
    Roles {
        leader: leader(world).map(|(node, _)| node),
        follower: first(|role| *role == Role::Follower),
        candidate: (true, first(|role| matches!(role, Role::Candidate { .. }))),
        crashed: crashed(world, &servers),
        voters: match quorum::reference_server(world) {
            Some((_, server)) => server.raft().configuration().all_voters().iter().collect(),
            None => world.config().store.raft.members.clone(),
        },
        servers,
    }
}

fn command(world: &World<Cluster>, words: &[&str]) -> Result<ClientCommand, ActionError> {
    let (words, server) = match words {
        [operation @ .., "to", name] => (operation, Some(admin::server(world, name)?)),
        operation => (operation, None),
    };
    let operation = Operation::read(words).map_err(ActionError::Never)?;
    Ok(ClientCommand { operation, server })
}

/// The words for a choice; [`choice`] reads them back.
pub(crate) fn words(world: &World<Cluster>, choice: &Choice<kv::Node>) -> String {
    let name = |node: NodeId| world.name(node);
    choice_words(choice, &world.config().roster, &TIMERS, &|node, command| match command {
        NodeCommand::Change(change) => {
            format!("{} to {}", change_words(world.config(), *change), name(node))
        }
        NodeCommand::ForceNewCluster => format!("force-new-cluster {}", name(node)),
        NodeCommand::Transfer(to) => format!("transfer {} to {}", name(*to), name(node)),
        NodeCommand::Client(ClientCommand { operation, server }) => {
            let to = server.map_or(String::new(), |server| format!(" to {}", name(server)));
            format!("{} {operation}{to}", name(node))
        }
    })
}
