//! Raft in fuzz runs: events that trigger faults, quorums, and random admin commands.

use std::rc::Rc;

use protocol::{NodeId, NodeSet};
use raft::{Activation, Change, Configuration, Index, Note, QuorumRule, Raft};
use sim::World;
use system_api::Cluster;
use verify::Rng;

use crate::has_raft::{HasRaft, has_spare_servers, last_disk, server, servers};

/// Whether a fault right after this note is likely to matter.
pub const fn is_fault_trigger(note: &Note) -> bool {
    matches!(
        note,
        Note::WonElection { .. }
            | Note::Campaigned { .. }
            | Note::GrantedVote { .. }
            | Note::SteppedDown { was_leader: true, .. }
            | Note::Committed { .. }
            | Note::NotCommitted { .. }
            | Note::AppendedConfiguration { .. }
            | Note::ConfigurationActivated { .. }
            | Note::SentTimeoutNow { .. }
            | Note::Stored { dropped_from: Some(_), .. }
    )
}

/// See [`Fuzzing::quorum_test`](system_api::Fuzzing::quorum_test).
pub fn quorum_test<T: HasRaft>(world: &World<Cluster>) -> Box<dyn Fn(NodeSet) -> bool> {
    let all = possible_configurations::<T>(world);
    Box::new(move |servers| is_quorum_in_all(&all, servers))
}

/// Every configuration that may be in use: the last one known to be committed, all later ones in
/// any log, and, with activation on apply, the active ones of the voters.
pub fn possible_configurations<T: HasRaft>(world: &World<Cluster>) -> Vec<Configuration> {
    let config = T::raft_config(world.config());
    let boot = |node| Raft::boot(Rc::new(config.clone()), node, &last_disk::<T>(world, node));
    let raft = |node| (node, server::<T>(world, node).cloned().unwrap_or_else(|| boot(node)));
    let rafts: Vec<(NodeId, Raft<T::Op>)> = T::servers(world.config()).iter().map(raft).collect();
    // A stopped server counts with what it will know after its restart.
    let known_commit = |raft: &Raft<T::Op>| raft.commit().max(raft.membership().committed());
    let committed = rafts.iter().map(|(_, raft)| known_commit(raft)).max().unwrap_or(Index(0));
    let last = rafts.iter().find(|(_, raft)| {
        known_commit(raft) == committed && !raft.membership().as_of(committed).is_empty()
    });
    let last = last.map_or_else(
        || Configuration::from_voters(config.members.iter().copied()),
        |(_, raft)| raft.membership().as_of(committed),
    );
    let mut all = vec![last];
    for (node, raft) in &rafts {
        all.extend(raft.membership().after(committed));
        if config.activation == Activation::OnApply && last.is_voter(*node) {
            all.push(*raft.configuration());
        }
    }
    all.retain(|configuration| !configuration.is_empty());
    all
}

/// Whether these servers have a quorum in each configuration.
pub fn is_quorum_in_all(all: &[Configuration], servers: NodeSet) -> bool {
    all.iter().all(|configuration| configuration.has_quorum(QuorumRule::Majorities, servers))
}

/// Draws an admin command for a leader: a membership change or a leadership transfer.
pub fn random_admin_command<T: HasRaft>(
    world: &World<Cluster>,
    rng: &mut Rng,
    to: Option<NodeId>,
) -> Option<String> {
    let leading = servers::<T>(world).filter(|(_, raft)| raft.is_leader());
    let leading: Vec<NodeId> = leading.map(|(node, _)| node).collect();
    let leader = to.or_else(|| rng.pick(&leading))?;
    let (_, current) = server::<T>(world, leader)?.membership().latest();
    let all = T::servers(world.config());
    let name = |node| world.name(node);
    if !has_spare_servers::<T>(world.config()) || (to.is_none() && rng.permille(200)) {
        let to = pick(rng, all)?;
        return Some(format!("transfer {} to {}", name(to), name(leader)));
    }
    // A command to a named server changes one member; joint changes go to any leader.
    let kinds = if to.is_some() { 7 } else { 9 };
    let kind = rng.below(kinds);
    let (change, command) = draw_change(rng, kind, (current, all), &name)?;
    let surviving = with_disks::<T>(world);
    let next = current.apply(change).ok()?;
    is_quorum_in_all(&[next, next.leave_joint()], surviving)
        .then(|| format!("member {} to {}", command.trim_end(), name(leader)))
}

/// The first server adds a server, and the second one removes the first. Majorities of the two new
/// configurations can be disjoint (erratum to thesis §4.1).
pub fn conflicting_admin_commands<T: HasRaft>(
    world: &World<Cluster>,
    rng: &mut Rng,
    [first, second]: [NodeId; 2],
) -> Option<(NodeId, [String; 2])> {
    if !has_spare_servers::<T>(world.config()) {
        return None;
    }
    let all = T::servers(world.config());
    let latest = |node| Some(server::<T>(world, node)?.membership().latest().1);
    let (first_config, second_config) = (latest(first)?, latest(second)?);
    let added = pick(rng, all.without(first_config.all_voters()))?;
    let changes = [(first_config, Change::Add(added)), (second_config, Change::Remove(first))];
    let surviving = with_disks::<T>(world);
    let is_tolerated = |(current, change): &(Configuration, Change)| {
        current.apply(*change).is_ok_and(|next| is_quorum_in_all(&[next], surviving))
    };
    let name = |node| world.name(node);
    changes.iter().all(is_tolerated).then(|| {
        let add = format!("member add {} to {}", name(added), name(first));
        let remove = format!("member remove {} to {}", name(first), name(second));
        (added, [add, remove])
    })
}

/// The servers whose disks are not lost.
fn with_disks<T: HasRaft>(world: &World<Cluster>) -> NodeSet {
    let servers = T::servers(world.config()).iter();
    servers.filter(|node| world.host(*node).is_some_and(|host| host.lost_disk.is_none())).collect()
}

fn draw_change(
    rng: &mut Rng,
    kind: u64,
    (current, all): (Configuration, NodeSet),
    name: &dyn Fn(NodeId) -> String,
) -> Option<(Change, String)> {
    let outside = all.without(current.all_voters());
    Some(match kind {
        0 | 1 if !current.learners().is_empty() => {
            let node = pick(rng, current.learners())?;
            (Change::Promote(node), format!("promote {}", name(node)))
        }
        0 | 1 => {
            let node = pick(rng, outside)?;
            (Change::AddLearner(node), format!("learn {}", name(node)))
        }
        2 | 3 => {
            let node = pick(rng, outside)?;
            (Change::Add(node), format!("add {}", name(node)))
        }
        4..=6 => {
            let node = pick(rng, current.members())?;
            (Change::Remove(node), format!("remove {}", name(node)))
        }
        _ => {
            let voters: NodeSet = all.iter().filter(|_| rng.permille(600)).collect();
            let rest = all.without(voters);
            let learners: NodeSet = rest.iter().filter(|_| rng.permille(300)).collect();
            let list = |set: NodeSet| set.iter().map(name).collect::<Vec<_>>().join(",");
            let command = format!("joint {} {}", list(voters), list(learners));
            (Change::Replace { voters, learners }, command)
        }
    })
}

fn pick(rng: &mut Rng, nodes: NodeSet) -> Option<NodeId> {
    rng.pick(&nodes.iter().collect::<Vec<NodeId>>())
}
