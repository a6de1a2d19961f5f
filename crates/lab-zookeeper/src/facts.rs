//! Details of a node, under the names that ZooKeeper uses.

use lab::kit::{Cluster, Datum};
use lab::{Fact, FactGroup};
use protocol::NodeId;
use sim::World;
use zab::{Reign, Role};
use zookeeper::{Client, Link, Node, Running, Server, SessionState, Stage, command};

use crate::content::vote;
use crate::depict;
use crate::observed_state::{Line, ObservedState};
use crate::system::{config, disk, process};
use crate::words;

#[expect(
    clippy::needless_pass_by_value,
    reason = "numbers and texts alike, without a sign before each"
)]
fn fact(label: &str, value: impl ToString) -> Fact {
    Fact { label: label.to_owned(), value: value.to_string(), changed: false }
}

fn group(title: &str, facts: Vec<Fact>) -> FactGroup {
    FactGroup { title: title.to_owned(), facts }
}

/// A subtitle and groups of facts. Facts that survive a crash are in a group of their own.
pub(crate) fn of_node(
    world: &World<Cluster>,
    seen: &ObservedState,
    node: NodeId,
) -> (String, Vec<FactGroup>) {
    match process(world, node) {
        Some(Node::Client(client)) => {
            let (state, mut groups) = of_client(world, client);
            let mut lines: Vec<Fact> = seen.screen(node).map(of_line).collect();
            if !lines.is_empty() {
                // Newest first, so that the answer to the last command is on top.
                lines.reverse();
                groups.insert(0, group("On its screen, newest first", lines));
            }
            (state, groups)
        }
        Some(Node::Server(server)) => {
            let mut groups = vec![of_disk(world, node)];
            groups.extend(of_memory(world, server));
            let epoch = server.zab().accepted().max(server.zab().current()).0;
            (format!("{}, epoch {epoch}", depict::server::phase(server)), groups)
        }
        None if world.host(node).is_some_and(|host| host.lost.is_some()) => {
            ("Gone: its disk is lost".to_owned(), Vec::new())
        }
        None if config(world).zab.servers().contains(node) => {
            ("Down: its memory is gone".to_owned(), vec![of_disk(world, node)])
        }
        None => ("Down".to_owned(), Vec::new()),
    }
}

fn of_disk(world: &World<Cluster>, node: NodeId) -> FactGroup {
    let disk = disk(world, node);
    let last = disk.log.with(disk.log.len(), |entry| entry.zxid);
    let mut facts = vec![
        fact("acceptedEpoch", disk.accepted.0),
        fact("currentEpoch", disk.current.0),
        fact("Transactions in the log", disk.log.len() - disk.log.start()),
        fact("Last zxid in the log", last.map_or("none".to_owned(), |zxid| zxid.to_string())),
    ];
    facts.extend(disk.snapshot.as_ref().map(|shot| fact("Snapshot up to", shot.zxid)));
    group("On disk: survives a crash", facts)
}

fn of_memory(world: &World<Cluster>, server: &Server) -> Vec<FactGroup> {
    let (zab, loaded) = (server.zab(), server.loaded());
    let list = |set: protocol::NodeSet| world.config().roster.names(set.iter());
    let told = |it| Datum::from(vote(it)).words(&|node| world.name(node));
    let mut facts = vec![
        fact("Round of election (logicalclock)", zab.round().0),
        fact("Last zxid", zab.last_zxid()),
        fact("Last zxid processed", loaded.applied().max(zab.processed())),
    ];
    match zab.role() {
        Role::Looking(election) => {
            let own = election.proposal.map_or("nobody".to_owned(), told);
            facts.push(fact("Its vote (epoch, zxid, server)", own));
            for (voter, heard) in election.received.iter() {
                let label = format!("Vote of {}", world.name(voter));
                facts.push(fact(&label, told(heard.vote)));
            }
            facts.push(fact(
                "A quorum votes like it",
                if election.finalizing { "yes" } else { "no" },
            ));
        }
        Role::Following(following) => {
            facts.push(fact("Its leader", world.name(following.leader)));
            facts.push(fact("The leader's epoch", following.epoch.0));
            facts.push(fact("Told to be committed up to", following.committed));
            facts.push(fact("Proposals not written yet", following.pending.len()));
        }
        Role::Leading(leading) => {
            facts.push(fact("Its epoch", leading.epoch.0));
            if leading.reign < Reign::Broadcast {
                facts.push(fact("Told their accepted epoch", list(leading.connected)));
                facts.push(fact("Accepted its epoch", list(leading.accepted)));
                facts.push(fact("Have its history", list(leading.in_step)));
            } else {
                facts.push(fact("Last zxid proposed", leading.proposed));
                facts.push(fact("On its own disk up to", leading.durable));
            }
            for (learner, known) in leading.learners.iter() {
                let label = format!("{} has acknowledged up to", world.name(learner));
                facts.push(fact(&label, known.acked));
            }
        }
    }
    let tree = loaded.tree();
    let service = vec![
        fact("znodes", tree.nodes().count()),
        fact("Sessions", tree.sessions().count()),
        fact("Clients here", list(server.clients().map(|(client, _)| client).collect())),
        fact("Watches here", server.watches().all().count()),
    ];
    let mut groups =
        vec![group("In memory: lost in a crash", facts), group("What it serves", service)];
    groups.extend(sessions(world, server));
    groups
}

/// The time until each session expires, by the leader's clock.
fn sessions(world: &World<Cluster>, server: &Server) -> Option<FactGroup> {
    let side = server.leader_side()?;
    let clocks = world.host(server.zab().id()).expect("every node has a machine").clocks;
    let now = clocks.at(world.now()).monotonic;
    let facts = side.tracker.sessions().map(|(id, tracked)| {
        let left = tracked.deadline.0.saturating_sub(now.0) / 1_000;
        let value = if tracked.closing {
            "its end is proposed".to_owned()
        } else {
            format!("ends in {left} ms unless it is heard of")
        };
        fact(&words::session(id), value)
    });
    Some(group("Sessions, as the leader's clock has them", facts.collect()))
}

fn of_client(world: &World<Cluster>, client: &Client) -> (String, Vec<FactGroup>) {
    let state = match client.state() {
        SessionState::None => "No session yet",
        SessionState::Connected => "CONNECTED",
        SessionState::Suspended => "SUSPENDED: its session may live or not",
        SessionState::Lost => "LOST: its session is over",
        SessionState::Closed => "CLOSED",
    };
    let server = match client.link() {
        Link::Idle => "none".to_owned(),
        Link::Connecting(server) => format!("asks {}", world.name(server)),
        Link::Connected(server) => world.name(server),
    };
    let mut facts = vec![
        fact("Server", server),
        fact("Has seen everything up to", client.seen()),
        fact("Answers it waits for", client.waiting()),
    ];
    if let Some(session) = client.session() {
        facts.push(fact("Session", words::session(session.id)));
        facts.push(fact("Timeout", format!("{} ms, as negotiated", session.timeout_ms)));
    }
    let mut groups = vec![group("In memory: lost in a crash", facts)];
    groups.extend(client.recipe().map(|recipe| group("Recipe", of_recipe(&recipe.running))));
    (state.to_owned(), groups)
}

/// An operation of a client with its outcome, or a watch event.
fn of_line(line: &Line) -> Fact {
    match line {
        Line::Request(_, op, came) => {
            let came = came.as_ref().map_or("no answer yet".to_owned(), words::outcome_in_full);
            fact(&command::show_op(op), came)
        }
        Line::Notification(event) => {
            fact("watch", format!("{} {}", words::event_type(event.kind), event.path))
        }
    }
}

fn of_recipe(running: &Running) -> Vec<Fact> {
    match running {
        Running::Contender(contender) => {
            let stage = match &contender.stage {
                Stage::Idle => "has no session".to_owned(),
                Stage::Rooting => "makes sure that the parent is there".to_owned(),
                Stage::Creating => "creates its node".to_owned(),
                Stage::Listing => "lists all nodes".to_owned(),
                Stage::Watching(on) => format!("sets a watch on {}", on.name()),
                Stage::Waiting(on) => format!("waits until {} goes", on.name()),
                Stage::Verifying => "looks whether its node is its own session's".to_owned(),
                Stage::Acting => "acts".to_owned(),
                Stage::Releasing => "gives back what it had".to_owned(),
                Stage::Released => "has nothing, and wants nothing".to_owned(),
            };
            let own = contender.own.as_ref().map_or("none", |path| path.as_str());
            vec![
                fact("Below", contender.root.as_str()),
                fact("Its node", own),
                fact("Stage", stage),
                fact("Times it was woken", contender.woken),
            ]
        }
        Running::Gatherer(gatherer) => {
            vec![
                fact("At", gatherer.root.as_str()),
                fact("Has what it wanted", if gatherer.done { "yes" } else { "no" }),
            ]
        }
    }
}
