//! Appearance of servers and clients.

use kv::{Answer, How, Node, Operation, Outcome, Phase};
use lab::NodeView;
use protocol::NodeId;
use raft::{Raft, Role};
use scene::measure::clip;
use scene::{StateLine, Tone, VoteMark};
use sim::World;

use crate::quorum;
use crate::system::Cluster;

/// The longest line of state beside a node, in characters.
const STATE_MAX: usize = 20;

/// Appearance of a node, running or not.
pub(crate) fn node_view(world: &World<Cluster>, node: NodeId) -> NodeView {
    match world.process(node) {
        Some(Node::Server(server)) => server_view(world, server.raft()),
        Some(Node::Client(client)) => client_view(world, client),
        None if node.0 < world.config().servers => down_view(world, node),
        None => NodeView { tone: Some(Tone::Plain), ..NodeView::plain("Client") },
    }
}

fn server_view(world: &World<Cluster>, raft: &Raft<kv::Request>) -> NodeView {
    let (role, votes) = match raft.role() {
        Role::Follower => ("Follower", Vec::new()),
        Role::Candidate { tally, .. } => ("Candidate", votes(raft, *tally)),
        Role::PreCandidate { tally } => ("Pre-candidate", votes(raft, *tally)),
        Role::Leader { .. } => ("Leader", Vec::new()),
    };
    let commit = format!("commit {}", raft.commit().0);
    // Voters get no label, except in a joint configuration.
    let membership = quorum::membership(world, raft.id()).filter(|it| *it != "voter");
    let caption = membership.map_or_else(|| commit.clone(), |it| format!("{commit} · {it}"));
    let lines = [
        (!raft.log().is_empty()).then_some(commit),
        membership.map(str::to_owned).or_else(|| open_decision(world, raft)),
    ];
    NodeView {
        mark: Some(format!("t{}", raft.term().0)),
        caption,
        votes,
        state: lines.into_iter().flatten().map(line).collect(),
        tally: quorum::tally(raft),
        ..NodeView::plain(role)
    }
}

/// The entry that a leader commits next, or the vote of a follower that knows no leader.
fn open_decision(world: &World<Cluster>, raft: &Raft<kv::Request>) -> Option<String> {
    match raft.role() {
        Role::Leader { .. } => {
            let last = raft::log::last(raft.log());
            (raft.commit() < last.index).then(|| {
                // Counting replicas commits only entries of the current term (Raft §5.4.2).
                if last.term < raft.term() {
                    format!("no entry in term {}", raft.term().0)
                } else {
                    format!("entry {} pending", raft.commit().next().0)
                }
            })
        }
        Role::Follower if raft.leader().is_none() => voted_for(world, raft.voted_for()),
        Role::Follower | Role::Candidate { .. } | Role::PreCandidate { .. } => None,
    }
}

fn voted_for(world: &World<Cluster>, candidate: Option<NodeId>) -> Option<String> {
    candidate.map(|candidate| format!("voted for {}", world.name(candidate)))
}

fn votes(raft: &Raft<kv::Request>, tally: raft::Tally) -> Vec<VoteMark> {
    let mark = |voter| quorum::mark(voter, tally.granted(), tally.refused());
    raft.configuration().all_voters().iter().map(mark).collect()
}

/// A server that is down shows what is on its disk.
fn down_view(world: &World<Cluster>, node: NodeId) -> NodeView {
    let host = world.host(node).expect("every node has a machine");
    let view =
        |role| NodeView { mark: Some(format!("t{}", host.disk.term.0)), ..NodeView::plain(role) };
    if host.boots == 0 {
        return view("Starting");
    }
    if host.lost.is_some() {
        return view("Disk lost");
    }
    let entries = host.disk.log.len();
    let caption = format!("{entries} {} on disk", if entries == 1 { "entry" } else { "entries" });
    // Once the log has an entry of this term, the election is over and the vote no longer matters.
    let is_decided = raft::log::last(&host.disk.log).term == host.disk.term;
    let vote = voted_for(world, host.disk.voted_for.filter(|_| !is_decided));
    let state = [caption.clone()].into_iter().chain(vote).map(line).collect();
    NodeView { caption, state, ..view("Down") }
}

fn client_view(world: &World<Cluster>, client: &kv::Client) -> NodeView {
    let view = |tone, caption, state| NodeView {
        tone: Some(tone),
        caption,
        state,
        ..NodeView::plain("Client")
    };
    match (client.phase(), client.last()) {
        (Phase::Asking { request, server, .. }, _) => {
            let (operation, server) = (request.operation, world.name(*server));
            let state = vec![line(operation.to_string()), line(format!("waiting for {server}"))];
            view(Tone::Doubt, format!("{} → {server}", operation.short()), state)
        }
        (Phase::Idle, Some((operation, outcome))) => {
            let (result, tone) = result(outcome);
            let caption = format!("{} {result}", operation.short());
            let result = StateLine::strong(clip(result, STATE_MAX), tone);
            view(tone, caption, vec![line(operation.to_string()), result])
        }
        (Phase::Idle, None) => view(Tone::Plain, "idle".to_owned(), vec![StateLine::plain("idle")]),
    }
}

/// The result of a client's last operation.
fn result(outcome: Option<Outcome>) -> (String, Tone) {
    match outcome {
        Some(Outcome::Read { value, how: How::Local }) => {
            (format!("= {} (local)", value_text(value)), Tone::Doubt)
        }
        Some(Outcome::Read { value, .. } | Outcome::Applied(Answer::Value(value))) => {
            (format!("= {}", value_text(value)), Tone::Good)
        }
        Some(Outcome::Applied(Answer::Done)) => ("ok".to_owned(), Tone::Good),
        Some(Outcome::Applied(Answer::Differs(_))) => ("no match".to_owned(), Tone::Good),
        Some(Outcome::Applied(Answer::Full)) => ("too long".to_owned(), Tone::Good),
        Some(Outcome::Applied(Answer::Registered(session))) => {
            (format!("session {}", session.0), Tone::Good)
        }
        Some(Outcome::NotLeader(_)) => ("failed".to_owned(), Tone::Bad),
        Some(Outcome::Unknown | Outcome::Applied(Answer::NoSession | Answer::Superseded))
        | None => ("outcome unknown".to_owned(), Tone::Doubt),
    }
}

/// The value of a key, or `unset`.
pub(crate) fn value_text(value: Option<kv::Word>) -> String {
    value.map_or("unset".to_owned(), |value| value.to_string())
}

fn line(text: String) -> StateLine {
    StateLine::plain(clip(text, STATE_MAX))
}

/// An entry in a cell of the log. Those of the built-in workload take at most five characters.
pub(crate) fn entry_text(entry: &raft::Entry<kv::Request>) -> String {
    match entry.op.as_ref().map(|request| request.operation) {
        None => without_command(entry),
        Some(Operation::CompareAndSet { key, .. }) => format!("cas {key}"),
        Some(Operation::Register) => "reg".to_owned(),
        Some(operation) => operation.short(),
    }
}

/// Names the kind of an entry without a command.
pub(crate) fn without_command(entry: &raft::Entry<kv::Request>) -> String {
    let what = match &entry.configuration {
        None => "no-op",
        Some(members) if members.is_joint() => "joint",
        Some(_) => "conf",
    };
    what.to_owned()
}
