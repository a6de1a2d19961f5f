//! Random loss, repeats, delays, cuts, crashes, power losses and slow disks, from fixed seeds.

use std::rc::Rc;

use protocol::{Input, Micros, NodeId, NodeSet, Span};
use store::{Client, ClientCommand, How, Operation, Phase, Workload};
use synod_multipaxos::{Command, Config, Flaw, LeaseTerms, Node, Role, Slot};

use crate::checks::{chosen, requests, violation};
use crate::net::{Net, Rng, cluster, get, put, word};

fn config(rng: &mut Rng) -> Config {
    let config = cluster(rng.pick(&[3, 3, 5]));
    let reads = rng.pick(&[How::Log, How::Lease]);
    let sessions = rng.below(3) == 0;
    let timeout = Micros::from_millis(300);
    let workload = Workload { reads, sessions, timeout, ..(*config.workload).clone() };
    // A long lease lets many ballots begin in vain.
    let length = Micros::from_millis(rng.pick(&[120, 400]));
    let lease = LeaseTerms { length, drift_permille: 0 };
    Config {
        workload: Rc::new(workload),
        window: rng.pick(&[1, 3, 5]),
        checkpoint_every: rng.pick(&[None, Some(2), Some(5)]),
        lease: (reads == How::Lease).then_some(lease),
        ..config
    }
}

fn operation(rng: &mut Rng) -> Operation {
    let (key, value) = (rng.pick(&["x", "y"]), rng.pick(&["1", "2", "3"]));
    match rng.below(6) {
        0 | 1 => get(key),
        2 | 3 => put(key, value),
        4 => Operation::Append { key: word(key), value: word(value) },
        _ => Operation::CompareAndSet {
            key: word(key),
            expected: word(rng.pick(&["1", "2", "3"])),
            value: word(value),
        },
    }
}

/// Some of these servers, at least one.
fn some(rng: &mut Rng, servers: NodeSet) -> NodeSet {
    let some: NodeSet = servers.iter().filter(|_| rng.below(2) == 0).collect();
    if some.is_empty() { servers } else { some }
}

/// A server that leads, or any.
fn leader(net: &Net, rng: &mut Rng) -> NodeId {
    let servers: Vec<NodeId> = net.config.servers.iter().collect();
    let leads = |server: &NodeId| {
        let server = net.node(*server).and_then(Node::server);
        server.is_some_and(|server| matches!(server.role(), Role::Leading(_)))
    };
    let leader = servers.iter().copied().find(leads);
    leader.unwrap_or_else(|| rng.pick(&servers))
}

fn fault_phase(net: &mut Net, rng: &mut Rng) {
    net.weather.travel = Span { min: Micros::from_millis(1), max: Micros::from_millis(20) };
    net.weather.loss_percent = rng.pick(&[0, 5, 20]);
    net.weather.repeat_percent = rng.pick(&[0, 5]);
    let servers: Vec<NodeId> = net.config.servers.iter().collect();
    let clients: Vec<NodeId> = net.nodes()[servers.len()..].to_vec();
    for _ in 0..80 {
        let server = rng.pick(&servers);
        match rng.below(30) {
            0 | 1 => net.lose_power(server),
            2..5 if net.node(server).is_none() => net.boot(server),
            5 => net.stall(server),
            6 | 7 => net.sync(server),
            8 => net.weather.cut = [server].into_iter().collect(),
            // Another server tries to lead, and the leader does not hear of it.
            9 => {
                net.weather.cut = [leader(net, rng)].into_iter().collect();
                net.step(server, Input::Command(Command::Ballot));
            }
            10 | 11 => net.weather.cut = NodeSet::default(),
            12 => {
                for server in [server, rng.pick(&servers)] {
                    net.step(server, Input::Command(Command::Ballot));
                }
            }
            13 => {
                let (leader, members) = (leader(net, rng), some(rng, net.config.servers));
                net.step(leader, Input::Command(Command::Members(members)));
            }
            _ => {
                let server = Some(server).filter(|_| rng.below(2) == 0);
                let command = ClientCommand { operation: operation(rng), server };
                net.step(rng.pick(&clients), Input::Command(Command::Client(command)));
            }
        }
        net.run(Micros(rng.below(30_000)));
    }
}

/// Does a client wait for an answer?
fn is_busy(net: &Net) -> bool {
    let client = |node| net.node(node).and_then(Node::client);
    let busy = |client: &Client| *client.phase() != Phase::Idle;
    net.nodes().into_iter().any(|node| client(node).is_some_and(busy))
}

/// Lets the faults stop and time pass. Then a client asks for something more.
fn recover(net: &mut Net) -> Slot {
    net.weather.loss_percent = 0;
    net.weather.repeat_percent = 0;
    net.weather.cut = NodeSet::default();
    for server in net.config.servers.iter() {
        net.sync(server);
        if net.node(server).is_none() {
            net.boot(server);
        }
    }
    net.run(Micros::from_millis(2_000));
    let last = chosen(net).ok().and_then(|chosen| chosen.keys().next_back().copied());
    let client = *net.nodes().last().expect("there are clients");
    let command = ClientCommand { operation: put("x", "late"), server: None };
    net.step(client, Input::Command(Command::Client(command)));
    for _ in 0..50 {
        net.run(Micros::from_millis(200));
        if !is_busy(net) {
            break;
        }
    }
    // What is chosen last still has to reach everybody.
    net.run(Micros::from_millis(200));
    last.unwrap_or_default()
}

fn play(seed: u64, flaw: Option<Flaw>) -> (Net, Slot) {
    let mut rng = Rng(seed);
    let mut net = Net::new(Config { flaw, ..config(&mut rng) });
    net.seed(seed);
    fault_phase(&mut net, &mut rng);
    let last = recover(&mut net);
    (net, last)
}

#[test]
fn whatever_happens_servers_execute_one_sequence_and_clients_see_it() {
    let mut executed = 0;
    for seed in 0..1_000 {
        let (net, last) = play(seed, None);
        assert_eq!(violation(&net), None, "seed {seed}");
        if is_busy(&net) {
            for server in net.config.servers.iter() {
                let s = net.node(server).and_then(Node::server).unwrap();
                eprintln!(
                    "{server:?} {:?} {:?} {:?}\n {:?}",
                    s.replica().executed(),
                    s.role(),
                    s.members(),
                    s.replica().state().changes()
                );
            }
            eprintln!("{:?}", net.config);
            for (node, note) in net.notes.iter().rev().take(60).rev() {
                eprintln!("{node:?} {note:?}");
            }
        }
        assert!(!is_busy(&net), "seed {seed}: a client gets no answer");
        let servers = net.config.servers.iter();
        let states = servers.map(|server| {
            let server = net.node(server).and_then(Node::server).expect("all servers run");
            server.replica().state()
        });
        let states: Vec<_> = states.collect();
        assert!(states.iter().all(|state| *state == states[0]), "seed {seed}: states differ");
        assert!(last < states[0].executed(), "seed {seed}: no progress after {last:?}");
        executed += requests(&chosen(&net).expect("one value a slot")).len();
    }
    assert!(1_000 * 20 < executed, "runs that do nothing show nothing: {executed}");
}

/// The other flaws need a rarer order of events; `flaws.rs` has them all.
#[test]
fn the_same_runs_find_most_flaws() {
    for flaw in [
        Flaw::PrepareNotPromised,
        Flaw::ReportsIgnored,
        Flaw::LowestReport,
        Flaw::AcceptorForgets,
        Flaw::CheckpointIgnored,
        Flaw::RepeatsExecuted,
    ] {
        let finds = |seed: u64| violation(&play(seed, Some(flaw)).0).is_some();
        assert!((0..2_000).any(finds), "{flaw:?}");
    }
}
