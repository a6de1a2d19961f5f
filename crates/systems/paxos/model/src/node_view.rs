//! The appearance of servers and clients.
//!
//! A colour represents a value and never a ballot, so that a value can be followed from one
//! ballot to the next. A node takes a colour when it proposes, accepts or learns a value.

use paxos::{
    Acceptor, Client, Config, Learner, Learning, Node, Note, Phase, Proposal, Proposer, Server,
    Value,
};
use protocol::{NodeId, NodeSet};
use scene::{Standing, StateLine, Tally, Tone};
use sim::World;
use system_api::{Cluster, Evidence};
use view_model::NodeView;

use crate::system::{core_config, disk};

/// The maximum length of a [`StateLine`], in characters.
const LINE_MAX: usize = 20;

/// The colour of a value. The clients' default values have distinct colours.
pub(crate) fn tone(value: Value) -> Tone {
    let default = (0..).zip(["x", "y", "z", "a"]).find(|(_, name)| *name == value.as_str());
    let other = || value.as_str().bytes().map(u64::from).sum();
    Tone::Value(default.map_or_else(other, |(index, _)| index))
}

/// The appearance of a node, running or not.
pub(crate) fn node_view(world: &World<Cluster>, node: NodeId) -> NodeView {
    let config = core_config(world.config());
    match world.process(node).map(system_api::Value::get) {
        Some(Node::Server(server)) => server_view(config, server),
        Some(Node::Client(client)) => view("Client", vec![client_line(client)]),
        None if config.servers().contains(node) => {
            let is_new = world.host(node).is_none_or(|host| host.boots == 0);
            let role = if is_new { role_name(config, node) } else { "Down" };
            let is_acceptor = config.acceptors.contains(node);
            let state = is_acceptor.then(|| acceptor_lines(&disk(world, node).acceptor));
            view(role, state.unwrap_or_default())
        }
        None => NodeView::plain("Client"),
    }
}

fn role_name(config: &Config, node: NodeId) -> &'static str {
    if config.acceptors.contains(node) {
        "Acceptor"
    } else if config.proposers.contains(node) {
        "Proposer"
    } else {
        "Learner"
    }
}

/// A node with the colour of its last state line, which also serves as its caption.
fn view(role: &str, state: Vec<StateLine>) -> NodeView {
    NodeView {
        tone: Some(state.last().map_or(Tone::Plain, |line| line.tone)),
        caption: state.last().iter().map(|line| &line.text).collect(),
        // The state lines name the ballot, so the mark is left for the value.
        mark: Some(String::new()),
        state,
        ..NodeView::plain(role)
    }
}

fn server_view(config: &Config, server: &Server) -> NodeView {
    let phase = server.proposer().map_or(Phase::Idle, Proposer::phase);
    let learned = server.learner().and_then(Learner::chosen);
    let (idle_role, state) = match (server.acceptor(), server.proposer()) {
        // A server with all three roles has no line left for its learner.
        (Some(acceptor), _) => {
            let role = learned.map_or("Acceptor".to_owned(), |value| format!("Learned {value}"));
            (role, acceptor_lines(acceptor))
        }
        (None, Some(proposer)) => ("Proposer".to_owned(), proposer_lines(proposer, learned)),
        (None, None) => ("Learner".to_owned(), vec![learner_line(learned)]),
    };
    let role = match phase {
        Phase::Preparing { .. } => "Preparing",
        Phase::Proposing(_) => "Proposing",
        Phase::BackingOff => "Backing off",
        Phase::Idle => &idle_role,
    };
    let value = match (server.acceptor(), phase) {
        (Some(acceptor), _) => acceptor.accepted().map(|proposal| proposal.value),
        (None, Phase::Proposing(proposal)) => Some(proposal.value),
        (None, Phase::Idle) => learned,
        (None, Phase::Preparing { .. } | Phase::BackingOff) => None,
    };
    NodeView {
        mark: Some(value.map_or_default(|value| value.to_string())),
        // Several proposers may be in phase 2 at once, and none of them leads.
        standing: matches!(phase, Phase::Proposing(_)).then_some(Standing::Ordinary),
        tally: tally(config, server),
        ..view(role, state)
    }
}

fn acceptor_lines(acceptor: &Acceptor) -> Vec<StateLine> {
    let promised = acceptor.promised().map(|ballot| StateLine::plain(format!("promised {ballot}")));
    let accepted = acceptor.accepted().map(|Proposal { ballot, value }| {
        let full = format!("accepted {value} in {ballot}");
        let text = if full.len() <= LINE_MAX { full } else { format!("accepted {value}") };
        StateLine::strong(text, tone(value))
    });
    vec![
        promised.unwrap_or_else(|| StateLine::implied("promised nothing")),
        accepted.unwrap_or_else(|| StateLine::implied("accepted nothing")),
    ]
}

fn proposer_lines(proposer: &Proposer, learned: Option<Value>) -> Vec<StateLine> {
    let ballot = |ballot| StateLine::plain(format!("ballot {ballot}"));
    let wanted = proposer.value().map(|value| StateLine::plain(format!("wants {value}")));
    match proposer.phase() {
        Phase::Preparing { ballot: it, .. } => std::iter::once(ballot(it)).chain(wanted).collect(),
        Phase::Proposing(Proposal { ballot: it, value }) => {
            vec![ballot(it), StateLine::strong(format!("proposes {value}"), tone(value))]
        }
        Phase::Idle if learned.is_some() => vec![learner_line(learned)],
        Phase::Idle | Phase::BackingOff => wanted.into_iter().collect(),
    }
}

fn learner_line(learned: Option<Value>) -> StateLine {
    learned.map_or_else(
        || StateLine::implied("learned nothing"),
        |value| StateLine::strong(format!("learned {value}"), tone(value)),
    )
}

fn client_line(client: &Client) -> StateLine {
    match (client.pending(), client.chosen()) {
        (Some(value), _) => StateLine::plain(format!("wants {value}")),
        (None, Some(value)) => StateLine::strong(format!("learned {value}"), tone(value)),
        (None, None) => StateLine::implied("idle"),
    }
}

/// The Promise or Accepted messages that a server has counted toward a quorum.
fn tally(config: &Config, server: &Server) -> Option<Tally> {
    let tally = |label, have, need| Tally::new(label, have, config.acceptors.count(), need);
    let acceptances = |have| tally("accepted", have, config.acceptances_needed());
    let accepted = server.learner()?.accepted();
    let best = accepted.values().map(|acceptors| acceptors.count()).max();
    match server.proposer().map(Proposer::phase) {
        Some(Phase::Preparing { promises, .. }) => {
            Some(tally("promises", promises.count(), config.promises_needed()))
        }
        // Only the distinguished learner receives Accepted messages.
        Some(Phase::Proposing(proposal)) if config.learning != Learning::Distinguished => {
            let acceptors: NodeSet = accepted.get(&proposal).copied().unwrap_or_default();
            Some(acceptances(acceptors.count()))
        }
        Some(Phase::Proposing(_) | Phase::Idle | Phase::BackingOff) => None,
        None => best.map(acceptances),
    }
}

/// The quorum that a note reports as complete.
pub(crate) fn evidence(config: &Config, note: &Note) -> Option<Evidence> {
    let all = config.acceptors.count();
    if let Note::Proposed { quorum, .. } = note {
        Some(Evidence::quorum("promises", *quorum, all, config.promises_needed()))
    } else if let Note::FoundChosen { quorum, .. } = note {
        Some(Evidence::quorum("accepted", *quorum, all, config.acceptances_needed()))
    } else {
        None
    }
}
