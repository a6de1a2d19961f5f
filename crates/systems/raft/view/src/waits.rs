//! What a Raft server waits for.

use protocol::{NodeId, NodeSet};
use raft::{Bug, Raft, Role, Tally, log};
use sim::World;
use system_api::{Cluster, Exchange, Requirement, Wait};

use crate::has_raft::{HasRaft, server, servers};
use crate::key_notes::split_vote;
use crate::quorum::replicas;

const VOTE: Exchange =
    Exchange { request: ("RequestVote", &["request-vote"]), reply: ("vote", &["vote-reply"]) };
const PRE_VOTE: Exchange =
    Exchange { request: ("PreVote", &["pre-vote"]), reply: ("pre-vote", &["pre-vote-reply"]) };
const APPEND: Exchange = Exchange {
    request: ("AppendEntries", &["append", "heartbeat", "snapshot"]),
    reply: ("acknowledgement", &["append-reply"]),
};
const HEARTBEAT: Exchange = Exchange::unsolicited("AppendEntries", &["append", "heartbeat"]);
const COMMIT_INDEX: Exchange = Exchange::unsolicited("commit update", HEARTBEAT.reply.1);

/// See [`Presentation::wait`](system_api::Presentation::wait).
pub fn wait<T: HasRaft>(world: &World<Cluster>, node: NodeId) -> Option<Wait> {
    let raft = server::<T>(world, node)?;
    let (name, term, index) = (world.display_name(node), raft.term().0, raft.commit().next().0);
    let is_pending = index <= raft.log().len();
    let uncommitted = format!("Why has {name} not committed entry {index}?");
    let election = |label: String, tally: &Tally, exchange| {
        let denied =
            |voter| tally.refused().contains(voter).then(|| denial::<T>(world, raft, voter));
        let hint = split::<T>(world, raft);
        let parts = quorums::<T>(raft, &label, tally.granted(), exchange).into_iter();
        let parts =
            parts.map(|part| Requirement { hint: hint.clone(), ..part.with_obstacles(&denied) });
        (format!("Why is {name} not the leader?"), parts.collect())
    };
    let (question, requirements) = match raft.role() {
        Role::Candidate { tally, .. } => election(format!("Votes in term {term}"), tally, VOTE),
        Role::PreCandidate { tally } => election("Pre-votes".to_owned(), tally, PRE_VOTE),
        Role::Leader { .. } if is_pending => {
            (uncommitted, commit_requirements::<T>(raft, T::raft_config(world.config()), index))
        }
        Role::Leader { .. } => return None,
        Role::Follower if !raft.configuration().members().contains(node) => return None,
        Role::Follower => {
            return Wait::leader(world, node, raft.leader(), HEARTBEAT).or_else(|| {
                let leader = raft.leader().filter(|_| is_pending)?;
                Some(Wait::on(world, uncommitted, leader, COMMIT_INDEX))
            });
        }
    };
    Some(Wait { question, requirements, depends_on: NodeSet::default() })
}

/// That a voter has denied a candidate its vote, with the reason if its state still shows one.
fn denial<T: HasRaft>(world: &World<Cluster>, candidate: &Raft<T::Op>, voter: NodeId) -> String {
    let denied = "denied its vote";
    let Some(raft) = server::<T>(world, voter) else { return denied.to_owned() };
    let config = T::raft_config(world.config());
    // The log goes first, because it is an obstacle in the next term too.
    if config.is_log_behind(log::last(candidate.log()), log::last(raft.log())) {
        return format!("{denied}: its own log is more up to date");
    }
    // A pre-vote is about the next term, in which nobody has voted.
    let is_same_term = raft.term() == candidate.term() && !is_pre_candidate::<T>(candidate);
    match raft.voted_for().filter(|_| is_same_term) {
        Some(choice) if choice == voter => "has voted for itself".to_owned(),
        Some(choice) => format!("has voted for {}", world.display_name(choice)),
        None => denied.to_owned(),
    }
}

/// The result of a candidate's term, if it is a split vote.
fn split<T: HasRaft>(world: &World<Cluster>, own: &Raft<T::Op>) -> Option<String> {
    if is_pre_candidate::<T>(own) {
        return None;
    }
    let candidates = split_vote::<T>(world, own)?;
    let votes = |candidate| {
        let voters = servers::<T>(world)
            .filter(|(_, raft)| raft.term() == own.term() && raft.voted_for() == Some(candidate));
        voters.count().to_string()
    };
    let score = candidates.iter().map(votes).collect::<Vec<_>>().join(" to ");
    let names = world.config().roster.names(candidates.iter());
    Some(format!("The votes are split {score} between {names}."))
}

fn is_pre_candidate<T: HasRaft>(raft: &Raft<T::Op>) -> bool {
    matches!(raft.role(), Role::PreCandidate { .. })
}

/// What a leader needs to commit the entry at `index`.
fn commit_requirements<T: HasRaft>(
    raft: &Raft<T::Op>,
    config: &raft::Config,
    index: u64,
) -> Vec<Requirement> {
    let term = raft.term().0;
    let is_counted = |index: &u64| {
        config.has_bug(Bug::OldTermCommit)
            || raft.log().get(*index).is_some_and(|entry| entry.term == raft.term())
    };
    let rule = format!(
        "Entries of earlier terms are committed only with one of term {term}, even if a majority has them (Raft §5.4.2)."
    );
    let Some(target) = (index..=raft.log().len()).find(is_counted) else {
        let own_entry =
            Requirement::any(&format!("An entry of term {term} on a majority"), [], APPEND);
        return vec![Requirement {
            hint: Some(format!("The leader has none yet. {rule}")),
            ..own_entry
        }];
    };
    let label = format!("Acknowledged copies of entry {target}");
    let mut requirements = quorums::<T>(raft, &label, replicas::<T>(raft, target), APPEND);
    if target != index {
        for requirement in &mut requirements {
            requirement.hint = Some(rule.clone());
        }
    }
    requirements
}

/// One requirement for each majority of the configuration.
fn quorums<T: HasRaft>(
    raft: &Raft<T::Op>,
    label: &str,
    have: NodeSet,
    exchange: Exchange,
) -> Vec<Requirement> {
    let configuration = raft.configuration();
    let sets = if configuration.is_joint() { [" (new voters)", " (old voters)"] } else { [""; 2] };
    let parts = configuration.majorities(raft.quorum_rule()).zip(sets);
    parts
        .map(|(it, set)| Requirement::quorum(format!("{label}{set}"), it, have, exchange))
        .collect()
}
