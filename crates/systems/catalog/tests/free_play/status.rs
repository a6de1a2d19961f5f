//! After random faults and requests, each claim of the status is compared with the nodes of a plain
//! replay, which has neither lanes nor headlines. And the status must not leave out the leader, a
//! server that is down, or a link that is cut.

use std::collections::BTreeSet;

use playback::OpensAt;
use protocol::{Micros, NodeId, NodeSet};
use run_format::SavedRun;
use sim::World;
use synod_catalog::playground;
use system_api::{Cluster, Role};
use verify::Run;
use view_model::{Copies, LaneValue, RunStatus, SettingKind, StatusClaim, Topic};

use super::User;
use crate::harness::{MS, Sim, assert_all_systems};

/// The playground in each of its deployments.
fn deployments(system: &str) -> Vec<SavedRun> {
    let run = playground::start(system).unwrap();
    let key = synod_catalog::find(system).unwrap().system.spec().playground.unwrap().deployment;
    let form =
        Sim::open(&run).0.setup().settings().into_iter().find(|form| Some(&*form.key) == key);
    let Some((key, SettingKind::Choice(choices))) = form.map(|form| (form.key, form.kind)) else {
        return vec![run];
    };
    let deployed = |(value, _): &(String, String)| {
        let mut changed = run.clone();
        playground::change_setting(&mut changed, &key, value).unwrap();
        playground::restart(changed).unwrap()
    };
    choices.iter().map(deployed).collect()
}

/// Whether the node has this data, in its own state or on its disk.
fn has(world: &World<Cluster>, node: NodeId, copies: &Copies) -> bool {
    let disk = &world.host(node).unwrap().disk;
    match world.config().system.spec().name {
        "raft" => {
            let log = |node: NodeId| match world.process(node) {
                Some(process) => {
                    process.get::<kv_server::Node>().server().unwrap().raft().log().clone()
                }
                None => world.host(node).unwrap().disk.get::<kv_server::Disk>().log,
            };
            let entries = |node| log(node).range(1, log(node).len());
            let writes: Vec<String> = entries(node)
                .iter()
                .filter_map(|entry| Some(entry.op.as_ref()?.operation.to_string()))
                .collect();
            let has_writes =
                pairs(copies).all(|(key, value)| writes.contains(&format!("put {key} {value}")));
            has_writes
                && (copies.is_pending || entries(node) == entries(copies.holders.first().unwrap()))
        }
        "paxos" => {
            let accepted = disk.get::<paxos::Disk>().acceptor.accepted();
            accepted.map_or_default(|proposal| proposal.value.to_string()) == copies.value
        }
        "multipaxos" => world.process(node).is_some_and(|process| {
            let state = process.get::<multipaxos::Node>().server().unwrap().replica().state();
            pairs(copies).all(|(key, value)| {
                state.machine().read(key.parse().unwrap()) == value.parse().ok()
            })
        }),
        "zookeeper" => world.process(node).is_some_and(|process| {
            let zookeeper::Node::Server(server) = process.get() else { return false };
            pairs(copies).all(|(key, value)| {
                server
                    .tree()
                    .nodes()
                    .any(|(path, znode)| path.as_str() == key && *znode.data == *value)
            })
        }),
        "etcd" => world.process(node).is_some_and(|process| {
            let etcd::Node::Member(member) = process.get() else { return false };
            pairs(copies).all(|(key, value)| {
                member
                    .store()
                    .keys()
                    .any(|entry| entry.key.to_string() == key && entry.value.to_string() == value)
            })
        }),
        // For the others, the inspector must show each name and value.
        _ => {
            let shown = inspected(world, node);
            let mut words =
                copies.value.split([' ', ',']).filter(|word| word.ends_with(char::is_numeric));
            words.all(|word| shown.contains(word))
        }
    }
}

fn inspected(world: &World<Cluster>, node: NodeId) -> String {
    format!("{:?}", world.config().system.facts(world, &system_api::Observed::default(), node))
}

fn pairs(copies: &Copies) -> impl Iterator<Item = (&str, &str)> {
    copies.value.split(" and ").filter_map(|pair| pair.split_once(" = "))
}

/// Whether a client believes that it holds a lock, or leads an election.
fn holds(world: &World<Cluster>, node: NodeId) -> bool {
    let Some(process) = world.process(node) else { return false };
    match world.config().system.spec().name {
        "redis" => matches!(process.get(), redis::Node::Client(client)
            if matches!(client.phase(), redis::Phase::Holding | redis::Phase::Writing { .. })),
        "etcd" => matches!(process.get(), etcd::Node::Client(app)
            if app.contender().is_some_and(|contender| contender.phase().is_holder())),
        "zookeeper" => {
            let recipe = process.get::<zookeeper::Node>().client().and_then(|it| it.recipe());
            let contender = recipe.and_then(|recipe| recipe.contender());
            contender
                .is_some_and(|it| !it.is_over() && it.state == zookeeper::ContenderState::Holding)
        }
        name => panic!("{name} has no holders"),
    }
}

fn is_lane_true(world: &World<Cluster>, topic: &Topic, value: &LaneValue) -> bool {
    let roster = &world.config().roster;
    match (topic, value) {
        // A client takes part in one lock or election at a time, but there may be several.
        (Topic::Holder(_), _) if !value.nodes().is_empty() => {
            value.nodes().iter().all(|node| holds(world, node))
        }
        (Topic::Holder(_), _) => {
            world.config().system.spec().name != "redis"
                || !roster.clients().any(|node| holds(world, node))
        }
        // A later ballot may overwrite a chosen value on some acceptors, but only with itself.
        (Topic::Chosen, _) => value.chosen().iter().all(|chosen| {
            let copies = Copies {
                value: (*chosen).to_owned(),
                holders: NodeSet::default(),
                is_pending: false,
            };
            roster.servers().any(|node| has(world, node, &copies))
        }),
        (Topic::List(caller), LaneValue::List { dead, missing }) => {
            let Some(registry::Node::Caller(caller)) =
                world.process(*caller).map(system_api::Value::get)
            else {
                return false;
            };
            let used = caller.targets().without(caller.ejected());
            let lists_crashed = used.iter().any(|node| world.process(node).is_none());
            dead.without(caller.targets()).is_empty()
                && missing.intersection(caller.targets()).is_empty()
                && !(lists_crashed && dead.is_empty())
        }
        (Topic::List(caller), _) => world.process(*caller).is_some(),
        _ => panic!("the status does not tell {topic:?}"),
    }
}

fn is_true(claim: &StatusClaim, run: &Run<Cluster>) -> bool {
    let world = run.world();
    let is_down = |node: NodeId| world.process(node).is_none();
    match claim {
        StatusClaim::Violation(step) => {
            run.violations().iter().any(|violation| violation.step == *step)
        }
        // Nothing is in the way in a cluster that was left alone.
        StatusClaim::Diagnosis => 0 < run.interventions_done(),
        StatusClaim::Lingers(client) => is_down(*client),
        StatusClaim::Waits(client) => !is_down(*client),
        StatusClaim::Lane(topic, value) => is_lane_true(world, topic, value),
        StatusClaim::Servers { leader, stale, down, cut_off, .. } => {
            let is_cut = |node| cut_links(world).iter().any(|link| link.contains(&node));
            stale.iter().chain(*leader).all(|node| leads(world, node))
                && down.iter().all(is_down)
                && cut_off.iter().all(is_cut)
        }
        StatusClaim::Data(copies) => copies.holders.iter().all(|node| has(world, node, copies)),
    }
}

fn leads(world: &World<Cluster>, node: NodeId) -> bool {
    matches!(world.config().system.status(world, node).role, Role::Leader | Role::LeaderElect)
}

/// The pairs of running nodes between which a fault stops all messages, in either direction.
fn cut_links(world: &World<Cluster>) -> Vec<[NodeId; 2]> {
    let faults = world.active_faults();
    let is_blocked = |from, to| faults.blocks(from, to, world.now()) || faults.clogs(from, to);
    let running =
        || world.hosts().map(|(node, _)| node).filter(|node| world.process(*node).is_some());
    let pairs = running().flat_map(|one| running().map(move |other| [one, other]));
    pairs
        .filter(|&[one, other]| one < other && (is_blocked(one, other) || is_blocked(other, one)))
        .collect()
}

/// The server that is the only one to lead, and has a quorum of running servers in its epoch.
fn undisputed_leader(world: &World<Cluster>) -> Option<NodeId> {
    let (system, roster) = (world.config().system, &world.config().roster);
    world.config().election()?;
    let leaders: Vec<NodeId> = roster.servers().filter(|node| leads(world, *node)).collect();
    let [leader] = leaders[..] else { return None };
    let status = system.status(world, leader);
    let cuts = cut_links(world);
    let follows = |node: &NodeId| {
        world.host(*node).is_some_and(|host| host.is_up() && !host.paused)
            && system.status(world, *node).epoch == status.epoch
            // A ZooKeeper server keeps its epoch while it looks for a new leader.
            && system.status(world, *node).role != Role::Candidate
            && !cuts.iter().any(|link| link.contains(node) && link.contains(&leader))
    };
    let followers: NodeSet = roster.servers().filter(follows).collect();
    let has_quorum = followers.contains(leader) && status.is_quorum(followers);
    (status.role == Role::Leader && has_quorum).then_some(leader)
}

/// What the nodes show, and the sentence about the servers leaves out. `shown` are the nodes in the
/// picture.
fn omission(status: &RunStatus, world: &World<Cluster>, shown: NodeSet) -> Option<String> {
    let (named, counted_links) = (status.0.iter())
        .find_map(|(claim, clause)| {
            let StatusClaim::Servers { cut_links, .. } = claim else { return None };
            Some((clause.nodes(), *cut_links))
        })
        .unwrap_or_default();
    let has_crashed = |node: &NodeId| {
        shown.contains(*node)
            && world.host(*node).is_some_and(|host| 0 < host.boots && !host.is_up())
    };
    let mut crashed = world.config().roster.servers().filter(has_crashed);
    // A diagnosis that has said so is not repeated.
    let is_told = |node: NodeId| {
        named.contains(node) || status.text().contains(&format!("{} is down", world.name(node)))
    };
    if let Some(node) = crashed.find(|node| !is_told(*node)) {
        return Some(format!("{} is down", world.name(node)));
    }

    let mut links = cut_links(world);
    links.retain(|link| link.iter().all(|node| shown.contains(*node)));
    let cut_off = status.0.iter().find_map(|(claim, _)| {
        if let StatusClaim::Servers { cut_off, .. } = claim { Some(*cut_off) } else { None }
    });
    let cut_off = cut_off.unwrap_or_default().intersection(named);
    links.retain(|link| link.iter().all(|node| !cut_off.contains(*node)));
    if links.len() != counted_links {
        return Some(format!("the links {links:?} are cut"));
    }

    // Healthy servers give way to two sentences that matter more.
    let is_about_servers = |claim: &StatusClaim| matches!(claim, StatusClaim::Servers { .. });
    let has_no_room = status.0.len() == 2
        && !matches!(status.0[0].0, StatusClaim::Data(_))
        && !status.0.iter().any(|(claim, _)| is_about_servers(claim));
    let leader =
        undisputed_leader(world).filter(|leader| !named.contains(*leader) && !has_no_room)?;
    Some(format!("{} leads", world.name(leader)))
}

#[test]
#[ignore = "slow: plays every playground with random faults"]
fn status_agrees_with_the_nodes() {
    assert_all_systems(|entry| {
        let mut failures = Vec::new();
        let mut texts = BTreeSet::new();
        for start in deployments(entry.name) {
            for seed in 0..test_tier::pick(5, 100) {
                let mut user = User::new(&start, seed);
                let mut commands = Vec::new();
                for _ in 0..8 {
                    commands.extend(user.act());
                    user.sim.run_for(300 * MS);
                    let status = user.sim.0.status();
                    let (mut run, script) =
                        crate::given_state::open(&user.sim.0.save(OpensAt::Start));
                    while run.advance(&script, Micros(user.sim.now()), &mut Vec::new()).is_some() {}
                    if status.0.is_empty()
                        || !status.0.iter().all(|(claim, _)| is_true(claim, &run))
                    {
                        failures.push(format!("seed {seed}, {commands:?}: {}", status.text()));
                    }
                    let actors = user.sim.frame().scene.actors;
                    let shown = actors.iter().map(|actor| NodeId(actor.id)).collect();
                    if let Some(fact) = omission(&status, run.world(), shown) {
                        failures.push(format!(
                            "seed {seed}, {commands:?}: {fact}, but “{}”",
                            status.text()
                        ));
                    }
                    texts.insert(status.text().to_string());
                }
            }
        }
        assert!(texts.len() > 5, "{texts:?}");
        failures
    });
}

#[test]
fn omissions_are_found() {
    for (command, fact) in
        [("c1 get x", "s1 leads"), ("crash s2", "s2 is down"), ("cut s2 s3", "are cut")]
    {
        let mut user = User::new(&playground::start("raft").unwrap(), 0);
        user.sim.run_for(300 * MS);
        user.sim.intervene(command);
        let mut status = user.sim.0.status();
        let (mut run, script) = crate::given_state::open(&user.sim.0.save(OpensAt::Start));
        while run.advance(&script, Micros(user.sim.now()), &mut Vec::new()).is_some() {}
        let shown = (0..5).map(NodeId).collect();
        assert_eq!(omission(&status, run.world(), shown), None);

        status.0.retain(|(claim, _)| !matches!(claim, StatusClaim::Servers { .. }));
        assert!(omission(&status, run.world(), shown).unwrap().ends_with(fact), "{command}");
    }
}
