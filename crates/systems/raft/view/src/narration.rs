//! The state of the servers in one sentence.

use protocol::NodeId;
use raft::Role;
use sim::{Reference, World, sentence};
use system_api::Cluster;
use view_model::Narration;

use crate::has_raft::{HasRaft, leader, servers};
use crate::quorum;

/// Names the leader, or explains why there is none.
pub fn narrate<T: HasRaft>(world: &World<Cluster>) -> Narration {
    let all = T::servers(world.config()).count();
    if world.hosts().all(|(_, host)| host.boots == 0) {
        return Narration::new(
            format!("{all} {} about to start.", if all == 1 { "server is" } else { "servers are" }),
            "Raft §5.2",
        );
    }
    if let Some(headline) = quorum::missing_quorum::<T>(world) {
        let detail = "The cluster can neither elect a leader nor commit.".into();
        return Narration { detail, ..Narration::new(headline, "Raft §5.2, §5.3") };
    }
    if let Some((node, raft)) = leader::<T>(world) {
        let commit = raft.commit().0;
        let uncommitted = raft.log().len().saturating_sub(commit);
        let pending = match uncommitted {
            0 => String::new(),
            1 => " and 1 entry pending".to_owned(),
            _ => format!(" and {uncommitted} entries pending"),
        };
        let term = Reference::epoch(raft.term().0);
        let headline =
            sentence!(world, "{} leads term {}, with commit index {commit}{pending}.", node, term);
        return Narration::new(headline, "Raft §5.3");
    }
    let names = |has_role: fn(&Role) -> bool| {
        let matching = servers::<T>(world).filter(|(_, raft)| has_role(raft.role()));
        matching.map(|(node, _)| node).collect::<Vec<NodeId>>()
    };
    let candidates = names(|role| matches!(role, Role::Candidate { .. }));
    let pre_candidates = names(|role| matches!(role, Role::PreCandidate { .. }));
    let (nodes, votes, rule) = match (&candidates[..], &pre_candidates[..]) {
        ([], []) => {
            let headline = "No leader: the servers are waiting for an election timeout.";
            return Narration::new(headline, "Raft §5.2");
        }
        ([], _) => (pre_candidates, "pre-votes", "Raft thesis §9.6"),
        _ => (candidates, "votes", "Raft §5.2"),
    };
    let is = if nodes.len() == 1 { "is" } else { "are" };
    let nodes = world.config().roster.list(nodes);
    Narration::new(sentence!(world, "No leader: {} {is} requesting {votes}.", nodes), rule)
}
