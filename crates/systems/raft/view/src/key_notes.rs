//! The key notes of Raft, and the values that only their sentences need.

use protocol::{NodeId, NodeSet};
use raft::{CampaignReason, Note, Raft, VoteResult};
use sim::World;
use system_api::{Cluster, Data, Role, data, outage};

use crate::has_raft::{HasRaft, server, servers};

/// A file for [`KeyNotes`](system_api::KeyNotes).
pub const KEY_NOTES: &str = include_str!("key_notes.txt");

/// Raft's part of [`Timing::ends_wait`](system_api::whiteboard::Timing::ends_wait).
pub const ENDS_WAIT: &[&str] = &[
    "won",
    "campaigned",
    "pre_campaigned",
    "refused_vote why.log_behind",
    "heard_refusal rivals",
    "heard_refusal by_majority",
    "stepped_down led=true",
    "lost_quorum",
    "stored dropped_from",
    "stored was_behind=true",
    "installed_snapshot",
    "transfer_aborted has_taken_over=false",
    "refused_append why.no_match",
    "backed_up",
];

/// See [`system_api::Presentation::key_note_values`].
#[expect(clippy::wildcard_enum_match_arm, reason = "the other notes have all that they need")]
pub fn key_note_values<T: HasRaft>(world: &World<Cluster>, node: NodeId, note: &Note) -> Data {
    match *note {
        Note::Campaigned { reason, .. } => data! { timed_out: reason == CampaignReason::TimedOut },
        Note::WonElection { voters, .. } => {
            data! { votes: voters.count(), former: former_leader(world, node) }
        }
        Note::VoteDenied { .. } => lost_election::<T>(world, node).unwrap_or_default(),
        // Entries that are committed as they arrive have found their majority without this server.
        Note::Stored { kept, .. } => {
            data! { was_behind: server::<T>(world, node).is_some_and(|raft| raft.commit() > kept) }
        }
        Note::Committed { at, .. } => {
            let entry = server::<T>(world, node).and_then(|raft| raft.log().get(at.index.0));
            data! { is_request: entry.is_some_and(|entry| entry.op.is_some()) }
        }
        // A leader that is cut off does not hear that its successor has won.
        Note::TransferAborted { to } => {
            data! { has_taken_over: server::<T>(world, to).is_some_and(Raft::is_leader) }
        }
        Note::Heartbeat { .. } => reach(world, node),
        _ => Data::new(),
    }
}

fn former_leader(world: &World<Cluster>, winner: NodeId) -> Option<NodeId> {
    let leads = |server: &NodeId| {
        let is_running = outage(world, *server, NodeSet::default()).is_none();
        is_running && world.config().system.status(world, *server).role == Role::Leader
    };
    world.config().roster.servers().filter(|server| *server != winner).find(leads)
}

/// The `rivals` of a candidate if none of them can win its term, or else, if refusals have defeated it,
/// whether that was `by_majority`.
fn lost_election<T: HasRaft>(world: &World<Cluster>, node: NodeId) -> Option<Data> {
    let own = server::<T>(world, node)?;
    let raft::Role::Candidate { tally, .. } = own.role() else { return None };
    if let Some(mut rivals) = split_vote::<T>(world, own) {
        rivals.remove(node);
        return Some(data! { rivals: rivals });
    }
    let has_lost = tally.result(own.configuration(), own.quorum_rule()) == VoteResult::Lost;
    let servers = own.configuration().voters().count();
    has_lost.then(|| data! { by_majority: 2 * tally.refused().count() > servers })
}

/// The candidates in the term of this one, if there are several and none of them can win.
pub(crate) fn split_vote<T: HasRaft>(world: &World<Cluster>, own: &Raft<T::Op>) -> Option<NodeSet> {
    let stands =
        |raft: &Raft<T::Op>| raft.term() == own.term() && raft.voted_for() == Some(raft.id());
    let candidates: Vec<_> = servers::<T>(world).filter(|(_, raft)| stands(raft)).collect();
    // Without a quorum in reach, the rivals are not why it fails.
    let is_split = candidates.len() > 1
        && is_majority::<T>(own, reachable(world, own.id()))
        && !candidates.iter().any(|(_, raft)| can_win::<T>(world, raft));
    is_split.then(|| candidates.iter().map(|(id, _)| *id).collect())
}

/// Whether a candidate has a majority if every free server in its reach votes for it.
fn can_win<T: HasRaft>(world: &World<Cluster>, candidate: &Raft<T::Op>) -> bool {
    let raft::Role::Candidate { tally, .. } = candidate.role() else {
        return candidate.is_leader();
    };
    let reached = reachable(world, candidate.id());
    let mut possible = tally.granted();
    for (id, voter) in servers::<T>(world) {
        let may_vote = match voter.voted_for() {
            Some(choice) if voter.term() == candidate.term() => choice == candidate.id(),
            // A server in a later term may have cast its vote before it moved on.
            Some(_) | None => reached.contains(id),
        };
        if may_vote {
            possible.insert(id);
        }
    }
    is_majority::<T>(candidate, possible)
}

fn is_majority<T: HasRaft>(raft: &Raft<T::Op>, voters: NodeSet) -> bool {
    let (have, need) = raft.configuration().vote_count(raft.quorum_rule(), voters);
    have >= need
}

/// The running servers that this one reaches, including itself.
fn reachable(world: &World<Cluster>, node: NodeId) -> NodeSet {
    let sender: NodeSet = [node].into_iter().collect();
    let is_reached = |server: &NodeId| *server == node || outage(world, *server, sender).is_none();
    world.config().roster.servers().filter(is_reached).collect()
}

/// How many voters the heartbeats of a leader reach.
fn reach(world: &World<Cluster>, node: NodeId) -> Data {
    let status = world.config().system.status(world, node);
    let reached = status.voters.intersection(reachable(world, node));
    // That a leader reaches all voters explains nothing.
    if reached == status.voters || !status.is_quorum(reached) {
        return Data::new();
    }
    data! { reached: reached.count(), servers: status.voters.count() }
}
