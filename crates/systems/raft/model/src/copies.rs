//! The data, as the status of the playground tells it.

use kv_server::Operation;
use protocol::{NodeId, NodeSet};
use raft_view::{log_of, servers};
use sim::{Sentence, World, sentence};
use system_api::Cluster;
use system_api::Description;
use system_api::copies::{Contents, all_of};
use view_model::Copies;

use crate::RaftKv;

/// A write that a leader cannot commit, or else how many logs agree with the newest.
pub(crate) fn copies(world: &World<Cluster>) -> Option<(Copies, Sentence)> {
    let members = members(world);
    if let Some(pending) = pending_write(world, members) {
        return Some(pending);
    }
    // Logs that end in the same entry are equal (Log Matching).
    let last = |node: NodeId| raft::log::last(&log_of::<RaftKv>(world, node));
    let newest = members.iter().map(last).max()?;
    let holders: NodeSet = members.iter().filter(|node| last(*node) == newest).collect();
    // After a restart, a server does not know its data until it has applied its log again.
    let mut running =
        holders.iter().filter_map(|node| world.process(node)?.get::<kv_server::Node>().server());
    let value = running
        .find(|server| server.applied() == newest.index)
        .and_then(|server| Contents::of(server.machine().contents()).listed())
        .unwrap_or_default();

    let leader = raft_view::leader::<RaftKv>(world);
    let behind = members.without(holders);
    let names = world.config().roster.list(behind.iter());
    let mut clause: Sentence = match behind.count() {
        _ if members.count() == 1 => "there is only one log".into(),
        0 if newest.index.0 == 0 => format!("{} logs are empty", all_of(members.count())).into(),
        0 => format!("{} logs agree", all_of(members.count())).into(),
        // Without a leader that has the newest log, another may still win and prevail.
        _ if leader.is_none_or(|(node, _)| !holders.contains(node)) => "the logs differ".into(),
        1 => sentence!(world, "the log of {} is behind", names),
        _ => sentence!(world, "the logs of {} are behind", names),
    };
    if !value.is_empty() {
        clause.push_str(&format!(", and {value}"));
    }
    Some((Copies { value, holders, is_pending: false }, clause))
}

/// The voters of the current configuration.
pub(crate) fn members(world: &World<Cluster>) -> NodeSet {
    let leader =
        raft_view::leader::<RaftKv>(world).map(|(_, raft)| raft.configuration().all_voters());
    leader.unwrap_or_else(|| {
        RaftKv.quorums(world).iter().flat_map(|(voters, _)| voters.iter()).collect()
    })
}

fn pending_write(world: &World<Cluster>, members: NodeSet) -> Option<(Copies, Sentence)> {
    servers::<RaftKv>(world).filter(|(_, raft)| raft.is_leader()).find_map(|(leader, raft)| {
        let index = raft.log().len();
        let entry = raft.log().get(index)?;
        let Operation::Put { key, value } = entry.op?.operation else { return None };
        let has_it = |node: &NodeId| {
            log_of::<RaftKv>(world, *node).get(index).is_some_and(|own| own.term == entry.term)
        };
        let holders: NodeSet = members.iter().filter(has_it).collect();
        // Its successor may have committed it.
        if servers::<RaftKv>(world).any(|(node, raft)| has_it(&node) && index <= raft.commit().0) {
            return None;
        }
        let value = format!("{key} = {value}");
        let share = format!("{} of {}", holders.count(), members.count());
        let clause = sentence!(world, "{} has {value} on {share} servers, uncommitted", leader);
        Some((Copies { value, holders, is_pending: true }, clause))
    })
}
