//! The values that `rules.txt` needs beyond the fields of a note, such as why a candidate won.

use protocol::{Micros, NodeId, NodeSet};
use raft::{CampaignReason, Index, Note, Position, Term};
use sim::World;
use system_api::{Cluster, Data, data};
use view_model::format_duration;

use crate::has_raft::{HasRaft, disk, server};

/// The pseudocode of Raft: a file for [`Rules`](system_api::Rules).
pub const RULES: &str = include_str!("rules.txt");

/// What an election depends on in one server.
struct Voter {
    node: NodeId,
    term: Term,
    voted_for: Option<NodeId>,
    last: Position,
}

/// The values for the rule of a note, from the world before its step.
pub fn rule_values<T: HasRaft>(
    before: &World<Cluster>,
    at: Micros,
    node: NodeId,
    note: &Note,
) -> Data {
    let voter = |node| {
        let (term, voted_for, last) = if let Some(raft) = server::<T>(before, node) {
            (raft.term(), raft.voted_for(), raft::log::last(raft.log()))
        } else {
            let disk = disk::<T>(before, node);
            (disk.term, disk.voted_for, raft::log::last(&disk.log))
        };
        Voter { node, term, voted_for, last }
    };
    let all: Vec<Voter> = T::servers(before.config()).iter().map(voter).collect();
    let mut values = values(before, at, &voter(node), &all, note);
    if let Some(configuration) = server::<T>(before, node).map(raft::Raft::configuration) {
        let is_learner = configuration.learners().contains(node);
        values.extend(data! { is_joint: configuration.is_joint(), is_learner: is_learner });
    }
    values
}

fn values(before: &World<Cluster>, at: Micros, own: &Voter, all: &[Voter], note: &Note) -> Data {
    let last = data! { term: own.last.term.0, index: own.last.index.0 };
    let mut values = data! { term: own.term.0, last: last };
    if let Note::WonElection { term, voters, .. } = *note {
        let others = || all.iter().filter(|it| it.node != own.node);
        let supporters = || others().filter(|it| voters.contains(it.node));
        let candidates = others().filter(|it| it.term == term).filter_map(|it| it.voted_for);
        let list =
            |nodes: NodeSet| (!nodes.is_empty()).then(|| before.config().roster.list(nodes.iter()));
        let log = match own.last {
            Position { index: Index(0), .. } => "is empty".to_owned(),
            Position { term, index } => format!("ends at entry {} of term {}", index.0, term.0),
        };
        values.extend(data! {
            log: log,
            count: supporters().count() as u64,
            others: list(supporters().map(|it| it.node).collect()),
            ahead: list(supporters().filter(|it| own.last < it.last).map(|it| it.node).collect()),
            rivals: list(candidates.filter(|it| *it != own.node).collect()),
        });
    } else if let Note::Campaigned { term, reason: CampaignReason::TimedOut, .. }
    | Note::PreCampaigned { term, reason: CampaignReason::TimedOut, .. } = *note
        && all.iter().all(|it| it.term < term)
    {
        values.extend(next_timeout(before, at, own.node, all).unwrap_or_default());
    }
    values
}

/// The server whose election timeout would have expired next, and how much later. A timeout that
/// was forced has won no such race.
fn next_timeout(before: &World<Cluster>, at: Micros, node: NodeId, all: &[Voter]) -> Option<Data> {
    let due = |node| {
        let host = before.host(node).filter(|host| !host.paused)?;
        Some(host.timers.iter().find(|it| it.timer.name() == "election")?.due)
    };
    if at < due(node)? {
        return Some(data! { is_forced: true });
    }
    let others = all.iter().filter(|it| it.node != node);
    let (next_due, next) = others.filter_map(|it| Some((due(it.node)?, it.node))).min()?;
    let left_us = next_due.0.checked_sub(at.0).filter(|us| 0 < *us)?;
    // Microseconds only matter in a close race.
    let left_us = if left_us < 1_000 { left_us } else { (left_us + 500) / 1_000 * 1_000 };
    Some(data! { next: next, left: format_duration(left_us) })
}
