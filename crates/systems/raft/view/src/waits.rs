//! What a Raft server waits for.

use protocol::{NodeId, NodeSet};
use raft::{Raft, Role, Tally};
use sim::World;
use system_api::{Cluster, Exchange, Requirement, Wait};

use crate::has_raft::{HasRaft, server};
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
        let denied = |voter| tally.refused().contains(voter).then(|| "denied its vote".to_owned());
        let parts = quorums::<T>(raft, &label, tally.granted(), exchange).into_iter();
        (
            format!("Why is {name} not the leader?"),
            parts.map(|it| it.with_obstacles(&denied)).collect(),
        )
    };
    let (question, requirements) = match raft.role() {
        Role::Candidate { tally, .. } => election(format!("Votes in term {term}"), tally, VOTE),
        Role::PreCandidate { tally } => election("Pre-votes".to_owned(), tally, PRE_VOTE),
        Role::Leader { .. } if is_pending => {
            // Only an entry of its own term is committed by counting replicas (Raft §5.4.2).
            let is_current_term =
                |it: &u64| raft.log().get(*it).is_some_and(|it| it.term == raft.term());
            let target = (index..=raft.log().len()).find(is_current_term).unwrap_or(index);
            let label = format!("Acknowledged copies of entry {target}");
            (uncommitted, quorums::<T>(raft, &label, replicas::<T>(raft, target), APPEND))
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
