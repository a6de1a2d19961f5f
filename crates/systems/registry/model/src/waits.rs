//! What each node is waiting for, and why the registry is not up to date.

use protocol::{NodeId, NodeSet};
use registry::{Backend, Caller, InstancePhase, Node, Row, Server};
use sim::World;
use system_api::{Cluster, Exchange, Requirement, Wait, can_deliver, diagnose_election, outage};

use crate::nodes::Nodes;
use crate::system::Registry;

const CALL: Exchange =
    Exchange { request: ("request", &["request"]), reply: ("response", &["response"]) };
const DISCOVER: Exchange =
    Exchange { request: ("lookup", &["discover"]), reply: ("instance list", &["discover-reply"]) };
const REGISTER: Exchange =
    Exchange { request: ("registration", &["register"]), reply: ("reply", &["update-reply"]) };
const SYNC: Exchange =
    Exchange { request: ("sync request", &["sync"]), reply: ("table", &["sync-reply"]) };

pub(crate) fn wait(world: &World<Cluster>, id: NodeId) -> Option<Wait> {
    let name = world.display_name(id);
    match world.node(id)? {
        Node::Caller(caller) => caller_wait(world, id, caller),
        Node::Instance(it) => {
            (it.phase() == InstancePhase::Serving && !it.is_registered()).then(|| {
                Wait::on(world, format!("Why is {name} not registered?"), it.server(), REGISTER)
            })
        }
        Node::Server(server) => (!server.is_ready()).then(|| {
            let peers = world.registry().server_ids().iter().filter(|peer| *peer != id);
            let hint =
                Some("After a restart, it waits one TTL for instances to register.".to_owned());
            let table = Requirement { hint, ..Requirement::any("A complete table", peers, SYNC) };
            Wait::new(format!("Why is {name} not serving?"), table)
        }),
        Node::Member(_) => {
            let mut wait = raft_view::wait::<Registry>(world, id)?;
            // All Raft messages have the kind `raft` in this system.
            for Requirement { exchange, .. } in &mut wait.requirements {
                exchange.reply.1 = &["raft"];
                if !exchange.request.1.is_empty() {
                    exchange.request.1 = &["raft"];
                }
            }
            Some(wait)
        }
    }
}

fn caller_wait(world: &World<Cluster>, id: NodeId, caller: &Caller) -> Option<Wait> {
    if let Some(attempt) = caller.attempts().next() {
        let wait = Wait::reply(world, id, attempt.to, CALL);
        return Some(Wait { depends_on: NodeSet::default(), ..wait });
    }
    let question = format!("Why has {} no instance to call?", world.display_name(id));
    caller.targets().is_empty().then(|| {
        let mut wait = Wait::on(world, question, caller.server(), DISCOVER);
        wait.requirements[0].hint = caller.cached().map(|_| {
            let reason = missed_registration(world, caller.server()).unwrap_or_default();
            format!("Its last list has no passing instance.{reason}")
        });
        wait
    })
}

/// A sentence about an instance that has registered with a peer which cannot reach this server.
fn missed_registration(world: &World<Cluster>, server: NodeId) -> Option<String> {
    let config = world.registry();
    let lists = |node, instance| {
        world.rows(node).iter().any(|row| row.endpoint.registration.instance == instance)
    };
    let (instance, peer) = config.instance_ids().iter().find_map(|instance| {
        let peer = world.instance(instance)?.server();
        let is_missed = lists(peer, instance) && !lists(server, instance);
        (is_missed && !can_deliver(world, peer, server)).then_some((instance, peer))
    })?;
    let [instance, peer, server] = [instance, peer, server].map(|node| world.display_name(node));
    (config.backend == Backend::Available).then(|| {
        format!(
            " The registration of {instance} never gets from {peer} to {server}, and no other \
             server passes it on."
        )
    })
}

pub(crate) fn diagnosis(world: &World<Cluster>) -> Option<String> {
    let config = world.registry();
    if config.backend == Backend::Consistent {
        return diagnose_election(world, "election timeout");
    }
    let (servers, callers) = (config.server_ids(), config.caller_ids());
    if servers.iter().all(|server| outage(world, server, callers).is_some()) {
        return Some(
            "The registry is unavailable: callers have only their cached lists".to_owned(),
        );
    }
    let lists_dead_instance = |id: &NodeId| {
        let is_dead = |row: &Row| world.node(row.endpoint.registration.instance).is_none();
        world.server(*id).is_some_and(Server::is_preserving) && world.rows(*id).iter().any(is_dead)
    };
    let name = world.display_name(servers.iter().find(lists_dead_instance)?);
    Some(format!("Self-preservation: {name} keeps listing an instance that is down"))
}
