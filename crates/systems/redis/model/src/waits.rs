//! What clients, replicas and Sentinels wait for, and why no client can acquire the lock.

use protocol::{NodeId, NodeSet, majority};
use redis::{Bug, Client, Deployment, EndReason, Failover, Node, Phase, Sentinel, Upstream};
use sim::World;
use system_api::{Cluster, Exchange, Quorum, Requirement, Wait, outage, round_trip_us};

use crate::nodes::Nodes;
use crate::status;

const COMMAND: Exchange =
    Exchange { request: ("command", &["command"]), reply: ("reply", &["reply"]) };
const WRITE: Exchange =
    Exchange { request: ("write", &["write"]), reply: ("reply", &["write-reply"]) };
const SYNC: Exchange =
    Exchange { request: ("PSYNC", &["sync"]), reply: ("dataset", &["full-resync"]) };
const POLL: Exchange =
    Exchange { request: ("query", &["is-master-down"]), reply: ("reply", &["master-state"]) };
const PING: Exchange = Exchange { request: ("PING", &["ping"]), reply: ("reply", &["pong"]) };
const PROMOTE: Exchange =
    Exchange { request: ("REPLICAOF", &["replicaof"]), reply: ("role report", &["pong"]) };
const REPLICA_ACK: Exchange = Exchange::unsolicited("acknowledgement", &[]);

pub(crate) fn node_wait(world: &World<Cluster>, id: NodeId) -> Option<Wait> {
    match world.node(id)? {
        Node::Client(client) => client_wait(world, id, client),
        Node::Sentinel(sentinel) => sentinel_wait(world, id, sentinel),
        Node::Server(server) => {
            let (master, _) =
                server.upstream().filter(|(_, link)| !matches!(link, Upstream::Up))?;
            let question = format!("Why is {} not replicating?", world.display_name(id));
            let mut wait = Wait::on(world, question, master, SYNC);
            if outage(world, master, only(id)).is_some() {
                wait.requirements.extend(missing_sentinels(world, id));
            }
            Some(wait)
        }
        Node::Storage(..) => None,
    }
}

fn client_wait(world: &World<Cluster>, id: NodeId, client: &Client) -> Option<Wait> {
    let config = world.redis();
    let is_waiting = match client.phase() {
        Phase::Acquiring => false,
        Phase::Waiting => true,
        Phase::Writing { .. } => return Some(Wait::reply(world, id, config.storage_id(), WRITE)),
        Phase::Idle | Phase::Holding | Phase::Orphaned => return None,
    };
    let requirement = if config.deployment == Deployment::Redlock {
        let have = client.attempt().map_or(client.last_granted(), |attempt| attempt.granted);
        Requirement::quorum("Masters that granted it".to_owned(), masters(world), have, COMMAND)
    } else {
        Requirement::any("The lock on the master", [client.master()], COMMAND)
    };
    let question = format!("Why does {} not hold the lock?", world.display_name(id));
    let obstacle = |server| lock_obstacle(world, id, server, client.phase());
    let mut wait = Wait::new(question, requirement.with_obstacles(&obstacle));
    wait.requirements.extend(missing_replicas(world, client.master()));
    if config.deployment == Deployment::Sentinel
        && outage(world, client.master(), only(id)).is_some()
    {
        wait.requirements.extend(missing_sentinels(world, id));
    }
    if is_waiting {
        let cause = match client.end_reason() {
            Some(EndReason::Unreplicated) => ", because WAIT reported too few replicas",
            Some(EndReason::Unavailable) => " with an error or a timeout",
            Some(EndReason::TooSlow) => ", because it used up the validity time",
            Some(_) | None => "",
        };
        let release = if client.last_granted().is_empty() {
            ""
        } else {
            "released what it was granted, and "
        };
        let hint = format!("Its last attempt failed{cause}. It {release}waits to retry.");
        let retry = Requirement::any("Another attempt", [], COMMAND);
        wait.requirements.push(Requirement { hint: Some(hint), ..retry });
    }
    Some(wait)
}

/// Why a server has not granted a client the lock. None if only the fate of the messages tells.
fn lock_obstacle(
    world: &World<Cluster>,
    client: NodeId,
    server: NodeId,
    phase: Phase,
) -> Option<String> {
    if world.server(server)?.is_in_restart_delay() {
        return Some("waits out its restart delay".to_owned());
    }
    if let Some(refusal) = refusal(world, server) {
        return Some(refusal);
    }
    let key = world.lock(server);
    if let Some(key) = key {
        let writer = world.display_name(key.writer);
        if key.expires_ms.is_none() {
            return Some(format!("has a key from {writer} with no TTL, so it never expires"));
        }
        if key.writer != client {
            return Some(format!("has granted the lock to {writer}"));
        }
    }
    if phase != Phase::Waiting || outage(world, server, only(client)).is_some() {
        return None;
    }
    // Between two attempts the last reply is out of date, and may be that to a release.
    let state = if world.redis().timeout.0 < round_trip_us(world, client, server) {
        "is behind a slow link, and answers only after the timeout"
    } else if key.is_some() {
        "still has the key of an earlier attempt"
    } else {
        "has no key for the lock now"
    };
    Some(state.to_owned())
}

/// The replicas that `WAIT` must report, if too few can acknowledge a write of this master in time.
fn missing_replicas(world: &World<Cluster>, master: NodeId) -> Option<Requirement> {
    let config = world.redis();
    if config.bug == Some(Bug::WaitIgnored) || world.server(master)?.upstream().is_some() {
        return None;
    }
    let name = world.display_name(master);
    let obstacle = |replica| {
        if outage(world, replica, only(master)).is_some() {
            Some(format!("is cut off from {name}"))
        } else if world.server(replica)?.upstream() != Some((master, Upstream::Up)) {
            Some(format!("does not replicate {name}"))
        } else if config.wait_timeout().0 < round_trip_us(world, master, replica) {
            Some("is behind a slow link, and acknowledges too late".to_owned())
        } else {
            None
        }
    };
    let replicas = config.server_ids().without(only(master));
    let have: NodeSet = replicas.iter().filter(|replica| obstacle(*replica).is_none()).collect();
    let need = u64::from(config.wait_replicas);
    if need <= have.count() {
        return None;
    }
    let label = "Replicas that have the key".to_owned();
    let requirement = Requirement::quorum(label, (replicas, need), have, REPLICA_ACK);
    let hint = format!("WAIT answers {}, so every attempt gives the lock back.", have.count());
    Some(Requirement { hint: Some(hint), ..requirement.with_obstacles(&obstacle) })
}

/// The votes for a failover, if too few Sentinels are in reach of this node.
fn missing_sentinels(world: &World<Cluster>, id: NodeId) -> Option<Requirement> {
    let quorum = (world.redis().sentinel_ids(), world.redis().votes_needed());
    Requirement::out_of_reach(world, id, quorum, ["A failover", "Sentinels"])
}

fn only(node: NodeId) -> NodeSet {
    [node].into_iter().collect()
}

/// The error with which a server answers every write, as the rest of a sentence about it.
pub(crate) fn refusal(world: &World<Cluster>, id: NodeId) -> Option<String> {
    let server = world.server(id)?;
    let now = world.host_of(id).clocks.at(world.now());
    let (error, _) = server.write_error(now)?.split_once(' ')?;
    let reason = if server.upstream().is_some() {
        "is a replica"
    } else if server.good_replicas(now).is_empty() {
        "has no replica"
    } else {
        "has too few replicas"
    };
    Some(format!("answers SET with {error}, because it {reason}"))
}

fn sentinel_wait(world: &World<Cluster>, id: NodeId, sentinel: &Sentinel) -> Option<Wait> {
    let config = world.redis();
    let question = format!("Why has {} not replaced the master?", world.display_name(id));
    let (label, need, have) = match sentinel.failover() {
        Failover::Promoting(_, replica) => {
            return Some(Wait::on(world, question, replica, PROMOTE));
        }
        Failover::Electing(epoch, votes) => {
            (format!("Votes in epoch {epoch}"), config.votes_needed(), votes)
        }
        _ if !sentinel.is_sdown() => return None,
        Failover::Idle | Failover::Scheduled | Failover::BackingOff => {
            let label = "Sentinels that report the master down".to_owned();
            (label, config.quorum.into(), sentinel.reporters())
        }
    };
    let obstacle = |other| {
        let peer = world.sentinel(other)?;
        if let Failover::Electing(epoch, _) = sentinel.failover()
            && let Some((voted_in, choice)) = peer.state().vote
            && voted_in == epoch
            && choice != id
        {
            let choice =
                if choice == other { "itself".to_owned() } else { world.display_name(choice) };
            return Some(format!("has voted for {choice}"));
        }
        (!peer.is_sdown()).then(|| "does not consider its master down".to_owned())
    };
    let requirement = Requirement::quorum(label, (config.sentinel_ids(), need), have, POLL);
    let mut wait = Wait::new(question, requirement.with_obstacles(&obstacle));

    let mut replicas = config.server_ids();
    replicas.remove(sentinel.state().master);
    let reachable = sentinel.reachable_replicas().map(|(replica, _)| replica).collect();
    let label = "A replica that it can reach".to_owned();
    wait.requirements.push(Requirement {
        hint: replicas.is_empty().then(|| "The master has no replica.".to_owned()),
        ..Requirement::quorum(label, (replicas, 1), reachable, PING)
    });
    if let Some(voters) = missing_sentinels(world, id) {
        wait.requirements.push(voters);
    } else if sentinel.failover() == Failover::BackingOff {
        let hint =
            "After an attempt, or a vote for another Sentinel, it waits before it tries again.";
        wait.requirements.push(Requirement {
            hint: Some(hint.to_owned()),
            ..Requirement::any("The end of its back-off", [], POLL)
        });
    }
    Some(wait)
}

fn masters(world: &World<Cluster>) -> (NodeSet, u64) {
    let servers = world.redis().server_ids();
    (servers, majority(servers.count()))
}

pub(crate) fn diagnosis(world: &World<Cluster>) -> Option<String> {
    let config = world.redis();
    let clients = config.client_ids();
    if config.deployment == Deployment::Redlock {
        return Quorum { collectors: clients, ..Quorum::new("masters", masters(world)) }
            .diagnose(world);
    }
    if config.deployment != Deployment::Sentinel {
        let server = config.server_ids().first()?;
        let state = outage(world, server, clients)?;
        let name = world.display_name(server);
        return Some(format!("No working master: {name} is {state}, and there is no failover"));
    }
    if status::masters(world).any(|master| outage(world, master, clients).is_none()) {
        return None;
    }
    if config.server_ids().iter().all(|server| outage(world, server, clients).is_some()) {
        return Some("No working master: clients can reach no running Redis server".to_owned());
    }
    let sentinels = Quorum::new("Sentinels", (config.sentinel_ids(), config.votes_needed()));
    Some(format!("No failover: {}", sentinels.shortfall(world)?))
}
