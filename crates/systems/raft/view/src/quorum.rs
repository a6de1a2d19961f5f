//! The quorum and the servers that agree: the votes for a candidate, or the replicas of a leader's
//! next entry. A joint configuration needs two majorities (Raft §6).

use std::rc::Rc;

use protocol::{NodeId, NodeSet};
use raft::{Configuration, Index, Position, QuorumRule, Raft, Role};
use scene::{QuorumPanel, QuorumPart, Tally, VoteMark};
use sim::World;
use system_api::{Cluster, Config};

use crate::has_raft::{HasRaft, disk, has_spare_servers, leader, server, servers};

/// The server whose perspective is shown: the leader, or else the latest candidate, or else the
/// server with the most up-to-date log.
pub(crate) fn reference_server<T: HasRaft>(
    world: &World<Cluster>,
) -> Option<(NodeId, &Raft<T::Op>)> {
    let candidates = servers::<T>(world).filter(|(_, raft)| !matches!(raft.role(), Role::Follower));
    leader::<T>(world)
        .or_else(|| candidates.max_by_key(|(_, raft)| raft.term()))
        .or_else(|| servers::<T>(world).max_by_key(|(_, raft)| recency::<T>(raft)))
}

/// Orders servers by how much they know of the membership. A spare server knows nothing of it until
/// it receives a configuration, whatever its term.
fn recency<T: HasRaft>(raft: &Raft<T::Op>) -> (bool, Position, Index) {
    (!raft.configuration().is_empty(), raft::log::last(raft.log()), raft.commit())
}

/// The configuration that the cluster depends on: the leader's, or else that of the most up-to-date
/// log. A candidate's may be older, as a removed server's is. If no member runs, the disks decide.
fn current_configuration<T: HasRaft>(world: &World<Cluster>) -> Configuration {
    let most_recent = || servers::<T>(world).max_by_key(|(_, raft)| recency::<T>(raft));
    let running = leader::<T>(world).or_else(most_recent).map(|(_, raft)| *raft.configuration());
    running.filter(|configuration| !configuration.is_empty()).unwrap_or_else(|| {
        let config = Rc::new(T::raft_config(world.config()).clone());
        let boot = |node| Raft::boot(Rc::clone(&config), node, &disk::<T>(world, node));
        let booted = T::servers(world.config()).iter().map(boot);
        *booted.max_by_key(recency::<T>).expect("there is a server").configuration()
    })
}

/// The sets of voters, each with its majority: see
/// [`Description::quorums`](system_api::Description::quorums).
pub fn quorums<T: HasRaft>(world: &World<Cluster>) -> Vec<(NodeSet, u64)> {
    current_configuration::<T>(world).majorities(QuorumRule::Majorities).collect()
}

/// The same by the rule that the servers follow.
pub fn effective_quorums<T: HasRaft>(world: &World<Cluster>) -> Vec<(NodeSet, u64)> {
    current_configuration::<T>(world).majorities(quorum_rule::<T>(world)).collect()
}

fn quorum_rule<T: HasRaft>(world: &World<Cluster>) -> QuorumRule {
    match servers::<T>(world).next() {
        Some((_, raft)) => raft.quorum_rule(),
        None if T::raft_config(world.config()).has_bug(raft::Bug::HalfQuorum) => QuorumRule::Half,
        None => QuorumRule::Majorities,
    }
}

/// The entry whose replicas a leader counts: the first uncommitted one of its own term, because
/// that commits the earlier ones too (Raft §5.4.2). Without one, the first uncommitted entry.
pub(crate) fn pending_index<T: HasRaft>(raft: &Raft<T::Op>) -> Option<u64> {
    let (log, first) = (raft.log(), raft.commit().next().0);
    let (mut low, mut high) = (first, log.len() + 1);
    while low < high {
        let middle = low.midpoint(high);
        if log.with(middle, |entry| entry.term) == Some(raft.term()) {
            high = middle;
        } else {
            low = middle + 1;
        }
    }
    [low, first].into_iter().find(|index| *index <= log.len())
}

/// The quorum that a server is collecting: a candidate's votes, or the acknowledgements of a
/// leader's [`pending_index`].
pub(crate) fn tally<T: HasRaft>(raft: &Raft<T::Op>) -> Option<Tally> {
    let votes = |label, votes: &raft::Tally| {
        // With an injected bug, a candidate counts more votes than it has voters.
        let (have, _) = votes.vote_count(raft.configuration(), raft.quorum_rule());
        Some(Tally { have: have.try_into().ok()?, ..tally_of::<T>(raft, label, votes.granted())? })
    };
    match raft.role() {
        Role::Candidate { tally, .. } => votes("votes", tally),
        Role::PreCandidate { tally } => votes("pre-votes", tally),
        Role::Leader { .. } => {
            tally_of::<T>(raft, "acks", replicas::<T>(raft, pending_index::<T>(raft)?))
        }
        Role::Follower => None,
    }
}

/// The count of these servers. In a joint configuration, it is for the voter set that is further
/// from its majority.
pub(crate) fn tally_of<T: HasRaft>(
    raft: &Raft<T::Op>,
    label: &'static str,
    agreed: NodeSet,
) -> Option<Tally> {
    let (configuration, rule) = (raft.configuration(), raft.quorum_rule());
    let (have, need) = configuration.vote_count(rule, agreed);
    let missing =
        |(voters, need): &(NodeSet, u64)| need.saturating_sub(voters.intersection(agreed).count());
    let (voters, _) = configuration.majorities(rule).max_by_key(missing)?;
    Some(Tally::new(label, have, voters.count(), need))
}

/// The voters that a leader knows to have this entry on disk.
pub(crate) fn replicas<T: HasRaft>(raft: &Raft<T::Op>, index: u64) -> NodeSet {
    let Role::Leader { progress, .. } = raft.role() else { return NodeSet::default() };
    let has = |voter: &NodeId| {
        if *voter == raft.id() {
            raft.durable().0 >= index
        } else {
            progress.get(*voter).is_some_and(|follower| follower.matched().0 >= index)
        }
    };
    raft.configuration().all_voters().iter().filter(has).collect()
}

/// The quorum panel, as the leader sees it, or else the latest candidate.
pub fn quorum_panel<T: HasRaft>(world: &World<Cluster>) -> QuorumPanel {
    let title = "Quorum".to_owned();
    let Some((node, raft)) = reference_server::<T>(world) else {
        let summary = "All servers are down.".to_owned();
        return QuorumPanel { title, summary, parts: Vec::new(), others: Vec::new() };
    };
    let name = world.display_name(node);
    let (summary, granted, refused) = match raft.role() {
        Role::Leader { .. } => {
            let (commit, last) = (raft.commit().0, raft.log().len());
            let index = pending_index::<T>(raft).unwrap_or(last);
            let summary = match index {
                0 => format!("{name} is leader and has no entry to commit."),
                _ if commit < last => commit_rule::<T>(world, index, raft.term()),
                _ => format!("Entry {index} is committed. {name} tracks its replicas."),
            };
            // Every log matches at index 0, even that of a server which has never answered.
            let granted = if index == 0 { NodeSet::default() } else { replicas::<T>(raft, index) };
            (summary, granted, NodeSet::default())
        }
        Role::Candidate { tally, .. } => {
            let summary = format!("{name} wins term {} once a quorum votes for it.", raft.term().0);
            (summary, tally.granted(), tally.refused())
        }
        Role::PreCandidate { tally } => {
            let summary = format!(
                "{name} starts term {} once a quorum grants its PreVote.",
                raft.term().0 + 1
            );
            (summary, tally.granted(), tally.refused())
        }
        Role::Follower => {
            let summary = "There is no leader and no candidate.".to_owned();
            (summary, NodeSet::default(), NodeSet::default())
        }
    };
    let configuration = raft.configuration();
    let mut parts: Vec<QuorumPart> = configuration
        .majorities(raft.quorum_rule())
        .map(|(members, need)| QuorumPart {
            name: "Voters".to_owned(),
            need,
            have: members.intersection(granted).count(),
            members: members.iter().map(|node| (node.0, mark(node, granted, refused))).collect(),
        })
        .collect();
    if let [new, old] = &mut parts[..] {
        "New voters".clone_into(&mut new.name);
        "Old voters".clone_into(&mut old.name);
        parts.reverse();
    }
    let others = non_voters::<T>(world.config(), configuration);
    QuorumPanel { title, summary, parts, others }
}

/// Entries of earlier terms are not committed by counting replicas (Raft §5.4.2).
fn commit_rule<T: HasRaft>(world: &World<Cluster>, index: u64, term: raft::Term) -> String {
    let entry = leader::<T>(world).and_then(|(_, raft)| raft.log().get(index));
    match entry {
        Some(entry) if entry.term < term && T::raft_config(world.config()).bug.is_none() => {
            format!(
                "Entry {index} is from an earlier term: it is committed once a quorum stores an entry of the current term.",
            )
        }
        _ => format!("Entry {index} is committed once a quorum has it on disk."),
    }
}

/// The mark of one voter.
pub(crate) const fn mark(node: NodeId, granted: NodeSet, refused: NodeSet) -> VoteMark {
    if granted.contains(node) {
        VoteMark::Granted
    } else if refused.contains(node) {
        VoteMark::Refused
    } else {
        VoteMark::Pending
    }
}

fn non_voters<T: HasRaft>(config: &Config, members: &Configuration) -> Vec<(String, Vec<u8>)> {
    let all = T::servers(config).iter();
    let outside = all.filter(|node| !members.members().contains(*node));
    let learners = members.learners().iter().map(|node| node.0).collect();
    let non_voters = [
        ("Learners (non-voting)", learners),
        ("Non-members", outside.map(|node| node.0).collect::<Vec<u8>>()),
    ];
    let named = non_voters.into_iter().filter(|(_, nodes)| !nodes.is_empty());
    named.map(|(label, nodes)| (label.to_owned(), nodes)).collect()
}

/// The status of a server in the configuration, as the leader sees it; none if the membership
/// cannot change. In a joint configuration, it shows whether the old or the new voters include it.
pub(crate) fn membership<T: HasRaft>(world: &World<Cluster>, node: NodeId) -> Option<&'static str> {
    let is_forced = servers::<T>(world).any(|(_, raft)| raft.is_forced());
    if !has_spare_servers::<T>(world.config()) && !is_forced {
        return None;
    }
    let raft = leader::<T>(world).map(|(_, raft)| raft).or_else(|| server::<T>(world, node))?;
    let members = raft.configuration();
    let (new, old) = (members.voters().contains(node), members.outgoing().contains(node));
    Some(match (members.is_joint(), new, old) {
        (true, true, true) => "old and new config",
        (true, true, false) => "new config",
        (true, false, true) => "old config",
        _ if members.learners().contains(node) => "learner",
        (false, true, _) => "voter",
        _ => "not a member",
    })
}
