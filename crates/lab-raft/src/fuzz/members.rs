//! Membership in fuzz runs: the servers that form a quorum, and random orders to a leader.

use std::rc::Rc;

use protocol::{NodeId, NodeSet};
use raft::{Change, Configuration, Counting, Effective, Index, Raft};
use sim::World;
use sim::delay::Delay;
use sim::saved::{SavedRun, Setting};
use verify::Rng;

use crate::config::ClusterConfig;
use crate::system::{Cluster, server, servers};

/// Draws the features of later sections and of the dissertation, each in about half of these runs.
pub(crate) fn draw_more(rng: &mut Rng, run: &mut SavedRun) {
    let settings = &mut run.config;
    let mut set = |key: &str, value: &str| {
        settings.retain(|setting| setting.key != key);
        settings.push(Setting { key: key.to_owned(), value: value.to_owned() });
    };
    if rng.permille(600) {
        set("spare", rng.one(["1", "1", "2"]));
        // With 4 voters, a majority after an addition and one after a removal can be disjoint.
        if rng.permille(300) {
            set("servers", "4");
        }
        set("membership", rng.one(["thesis", "thesis", "etcd"]));
    }
    if rng.permille(500) {
        set("snapshot-count", &rng.doubled(1, 5).to_string());
    } else if rng.permille(400) {
        // Many writes, compaction right after commitment, and delays longer than a leader waits
        // before it resends.
        let us = rng.between(30_000, 90_000);
        run.network.delay = Delay::Uniform { min_us: us, max_us: us + us / 4 };
        for (key, value) in [
            ("servers", "3"),
            ("timers", rng.one(["paper", "etcd"])),
            ("snapshot-count", rng.one(["1", "2", "3"])),
            ("batch", rng.one(["2", "4", "8"])),
            ("clients", "3"),
            ("think", rng.one(["1ms", "2ms", "4ms"])),
            ("timeout", "20ms"),
        ] {
            set(key, value);
        }
    }
    let how = ["log", "log", "log", "read-index", "read-index", "lease", "lease", "local"];
    let reads = rng.one(how);
    set("reads", reads);
    if matches!(reads, "read-index" | "lease") {
        set("noop", "on");
    }
    if reads == "lease" {
        set("check-quorum", "on");
        // One clock runs a tenth too fast and another a tenth too slow.
        set("clock-drift", "223");
        // With long timeouts, clocks drift apart by more than elections and writes take.
        if rng.permille(700) {
            set("timers", "etcd");
        }
    }
    // With more possible faults, the settings that stabilise a cluster are drawn more often.
    for key in ["pre-vote", "check-quorum"] {
        if rng.permille(400) {
            set(key, "on");
        }
    }
}

/// True if a run uses features beyond the core of the paper.
pub(crate) fn has_more(config: &ClusterConfig) -> bool {
    let (raft, workload) = (&config.store.raft, &config.store.workload);
    config.may_change() || raft.snapshot_count.is_some() || workload.reads != kv::How::Log
}

/// Every configuration that may decide something: the last one known to be committed, all later
/// ones in any log, and, if changes take effect only when applied, the ones that voters follow.
pub(crate) fn in_force(world: &World<Cluster>) -> Vec<Configuration> {
    let config = &world.config().store.raft;
    let known: Vec<(NodeId, Raft<kv::Request>)> = (0..world.config().servers)
        .map(NodeId)
        .filter_map(|node| {
            let host = world.host(node)?;
            let disk = host.lost.as_ref().unwrap_or(&host.disk);
            let runs = server(world, node).map(|server| server.raft().clone());
            Some((node, runs.unwrap_or_else(|| Raft::boot(Rc::clone(config), node, disk))))
        })
        .collect();
    // A stopped server counts with what it will know after its restart.
    let knows = |raft: &Raft<kv::Request>| raft.commit().max(raft.membership().committed());
    let committed = known.iter().map(|(_, raft)| knows(raft)).max().unwrap_or(Index(0));
    let last = known.iter().find(|(_, raft)| {
        knows(raft) == committed && !raft.membership().as_of(committed).is_empty()
    });
    let last = last.map_or_else(
        || Configuration::of(config.members.iter().copied()),
        |(_, raft)| raft.membership().as_of(committed),
    );
    let mut all = vec![last];
    for (node, raft) in &known {
        all.extend(raft.membership().after(committed));
        if config.effective == Effective::Applied && last.is_voter(*node) {
            all.push(*raft.configuration());
        }
    }
    all.retain(|configuration| !configuration.is_empty());
    all
}

/// True if these servers have a quorum in each configuration.
pub(crate) fn decides(all: &[Configuration], servers: NodeSet) -> bool {
    all.iter().all(|one| one.has_quorum(Counting::Majorities, servers))
}

/// Draws an order to a leader: a change of membership or a leadership transfer.
pub(crate) fn order(world: &World<Cluster>, rng: &mut Rng, to: Option<NodeId>) -> Option<String> {
    let leading = servers(world).filter(|(_, server)| server.raft().leads());
    let leading: Vec<NodeId> = leading.map(|(node, _)| node).collect();
    let leader = to.or_else(|| rng.pick(&leading))?;
    let (_, now) = server(world, leader)?.raft().membership().latest();
    let all: NodeSet = (0..world.config().servers).map(NodeId).collect();
    let name = |node| world.name(node);
    if !world.config().may_change() || (to.is_none() && rng.permille(200)) {
        let to = one(rng, all)?;
        return Some(format!("transfer {} to {}", name(to), name(leader)));
    }
    // A command to a named server changes one member; joint changes go to any leader.
    let kinds = if to.is_some() { 7 } else { 9 };
    let drawn = rng.below(kinds);
    let (change, words) = draw_change(rng, drawn, (now, all), &name)?;
    let left = with_disks(world);
    let next = now.after(change).ok()?;
    decides(&[next, next.left()], left)
        .then(|| format!("member {} to {}", words.trim_end(), name(leader)))
}

/// The first server adds a server, and the second one removes the first. Majorities of the two new
/// configurations can be disjoint (erratum to thesis 4.1).
pub(crate) fn rival_orders(
    world: &World<Cluster>,
    rng: &mut Rng,
    [first, second]: [NodeId; 2],
) -> Option<(NodeId, [String; 2])> {
    if !world.config().may_change() {
        return None;
    }
    let all: NodeSet = (0..world.config().servers).map(NodeId).collect();
    let latest = |node| Some(server(world, node)?.raft().membership().latest().1);
    let (of_first, of_second) = (latest(first)?, latest(second)?);
    let friend = one(rng, all.without(of_first.all_voters()))?;
    let changes = [(of_first, Change::Add(friend)), (of_second, Change::Remove(first))];
    let left = with_disks(world);
    let is_tolerated = |(now, change): &(Configuration, Change)| {
        now.after(*change).is_ok_and(|next| decides(&[next], left))
    };
    let name = |node| world.name(node);
    changes.iter().all(is_tolerated).then(|| {
        let add = format!("member add {} to {}", name(friend), name(first));
        let remove = format!("member remove {} to {}", name(first), name(second));
        (friend, [add, remove])
    })
}

/// The servers whose disks are not lost.
fn with_disks(world: &World<Cluster>) -> NodeSet {
    let servers = (0..world.config().servers).map(NodeId);
    servers.filter(|node| world.host(*node).is_some_and(|host| host.lost.is_none())).collect()
}

fn draw_change(
    rng: &mut Rng,
    kind: u64,
    (now, all): (Configuration, NodeSet),
    name: &dyn Fn(NodeId) -> String,
) -> Option<(Change, String)> {
    let outside = all.without(now.all_voters());
    Some(match kind {
        0 | 1 if !now.learners().is_empty() => {
            let node = one(rng, now.learners())?;
            (Change::Promote(node), format!("promote {}", name(node)))
        }
        0 | 1 => {
            let node = one(rng, outside)?;
            (Change::AddLearner(node), format!("learn {}", name(node)))
        }
        2 | 3 => {
            let node = one(rng, outside)?;
            (Change::Add(node), format!("add {}", name(node)))
        }
        4..=6 => {
            let node = one(rng, now.members())?;
            (Change::Remove(node), format!("remove {}", name(node)))
        }
        _ => {
            let voters: NodeSet = all.iter().filter(|_| rng.permille(600)).collect();
            let rest = all.without(voters);
            let learners: NodeSet = rest.iter().filter(|_| rng.permille(300)).collect();
            let list = |set: NodeSet| set.iter().map(name).collect::<Vec<_>>().join(",");
            let words = format!("joint {} {}", list(voters), list(learners));
            (Change::Replace { voters, learners }, words)
        }
    })
}

fn one(rng: &mut Rng, of: NodeSet) -> Option<NodeId> {
    rng.pick(&of.iter().collect::<Vec<NodeId>>())
}
