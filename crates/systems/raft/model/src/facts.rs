//! Inspector fields for a server's store, for clients, and for their messages.

use kv_server::{Answer, Message, Node, Outcome, Phase, SessionId};
use protocol::NodeId;
use sim::World;
use system_api::{Cluster, Config, data_facts, facts};
use view_model::{Fact, FactGroup};

use crate::config::ClusterConfig;
use crate::messages;
use crate::node_view::value_text;
use crate::system::{RaftKv, process};

/// A subtitle and groups of facts.
pub(crate) fn node_facts(world: &World<Cluster>, node: NodeId) -> (String, Vec<FactGroup>) {
    match process(world, node) {
        Some(Node::Client(client)) => client_facts(world, client),
        Some(Node::Server(server)) => {
            let (subtitle, mut groups) = raft_view::facts::<RaftKv>(world, node);
            let mut fields = vec![("Pending client requests", server.pending().to_string())];
            if ClusterConfig::of(world.config()).store.workload.sessions {
                fields.push(("Sessions", server.machine().sessions().to_string()));
            }
            groups.push(facts("Key-value store (in memory)", fields));
            (subtitle, groups)
        }
        None if world.config().roster.is_client(node) => ("Down".to_owned(), Vec::new()),
        None => raft_view::facts::<RaftKv>(world, node),
    }
}

fn client_facts(world: &World<Cluster>, client: &kv_server::Client) -> (String, Vec<FactGroup>) {
    let (subtitle, mut fields) = match client.phase() {
        Phase::Idle => ("Idle", Vec::new()),
        Phase::Pending { request, server, attempts, in_doubt } => {
            let doubt = if *in_doubt { "yes, an earlier attempt got no reply" } else { "no" };
            let fields = vec![
                ("Request", request.serial.0.to_string()),
                ("Operation", request.operation.to_string()),
                ("Server", world.display_name(*server)),
                ("Attempts", attempts.to_string()),
                ("In doubt", doubt.to_owned()),
            ];
            ("Waiting for a reply", fields)
        }
    };
    fields.push(("Presumed leader", world.display_name(client.leader_hint())));
    fields.push(("Queued operations", client.queued().to_string()));
    fields.extend(client.session().map(|session| ("Session", session.0.to_string())));
    if let Some((operation, result)) = client.last() {
        let result = result.map_or("no reply".to_owned(), |it| outcome(world.config(), it));
        fields.extend([("Last operation", operation.to_string()), ("Last result", result)]);
    }
    (subtitle.to_owned(), vec![facts("Volatile state (in memory)", fields)])
}

fn outcome(config: &Config, outcome: Outcome) -> String {
    match outcome {
        Outcome::Applied(Answer::Done) => "applied".to_owned(),
        Outcome::Applied(Answer::Value(value)) => format!("applied: {}", value_text(value)),
        Outcome::Applied(Answer::Mismatch(value)) => {
            format!("not applied: the value was {}", value_text(value))
        }
        Outcome::Applied(Answer::TooLong) => "not applied: the value would be too long".to_owned(),
        Outcome::Applied(Answer::Registered(session)) => format!("session {}", session.0),
        Outcome::Applied(Answer::NoSession) => "session expired".to_owned(),
        Outcome::Applied(Answer::Superseded) => "superseded by a later request".to_owned(),
        Outcome::Read { value, mode } => format!("read {}: {}", mode.describe(), value_text(value)),
        Outcome::NotLeader(None) => "rejected: no known leader".to_owned(),
        Outcome::NotLeader(Some(leader)) => {
            format!("redirected to {}", config.roster.display_name(leader))
        }
        Outcome::Unknown => "unknown: it may or may not have taken effect".to_owned(),
    }
}

/// Every field of a message.
pub(crate) fn message_facts(config: &Config, from: NodeId, message: &Message) -> Vec<Fact> {
    let session = match message {
        Message::Raft(message) => return raft_view::message_facts::<RaftKv>(config, from, message),
        Message::Request(request) => request.session.filter(SessionId::is_registered),
        Message::Read { .. } | Message::Reply { .. } => None,
    };
    let mut fields = messages::fields(from, message);
    fields.extend(session.map(|session| ("session", session.0.into())));
    data_facts(&fields, &|node| config.roster.display_name(node))
}
