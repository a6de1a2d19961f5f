//! Random faults from fixed seeds, with at most f Byzantine replicas. The correct replicas agree
//! whatever happens, and once the network is timely, every request is answered.

use protocol::{Micros, NodeId, NodeSet, Span};
use synod_pbft::{Behaviour, Config, Flaw};

use crate::behaviours::behaviours;
use crate::net::{Command, Net, Rng};
use crate::properties::violation;
use crate::register::Operation::{Add, Swap};

fn config(rng: &mut Rng) -> Config {
    let replicas = rng.pick(&[4, 4, 4, 5, 7]);
    let checkpoint_interval = rng.pick(&[1, 2, 5]);
    let window = checkpoint_interval * rng.pick(&[1, 2]);
    Config { checkpoint_interval, window, ..Config::paper(replicas, 3) }
}

fn act(net: &mut Net, rng: &mut Rng, byzantine: &[u8]) {
    let replicas: Vec<NodeId> = net.config.replicas().iter().collect();
    let replica = rng.pick(&replicas);
    match rng.below(20) {
        0..9 => {
            let value = rng.below(100);
            let client = rng.pick(&[0, 1, 2]);
            net.ask(client, rng.pick(&[Add(value), Swap(value)]));
        }
        9..12 if !byzantine.is_empty() => {
            let accomplices: NodeSet = byzantine.iter().copied().map(NodeId).collect();
            let adversary = rng.pick(byzantine);
            net.behaviour(adversary, rng.pick(&behaviours(accomplices)));
        }
        12 => net.order(replica.0, Command::ChangeView),
        13 if !byzantine.contains(&replica.0) => net.lose_power(replica),
        14..16 if net.node(replica).is_none() => net.boot(replica),
        16 => net.loses = Box::new(move |packet| packet.to == replica || packet.from == replica),
        17 => net.loses = Box::new(|_| false),
        _ => {}
    }
    net.run(rng.pick(&[1, 5, 20, 100]));
}

fn fault_phase(net: &mut Net, rng: &mut Rng, byzantine: &[u8]) {
    net.travel = Span { min: Micros::from_millis(1), max: Micros::from_millis(20) };
    net.loss_percent = rng.pick(&[0, 0, 5, 20]);
    (0..60).for_each(|_| act(net, rng, byzantine));
}

/// Heals the network and restarts all nodes. Byzantine replicas stay Byzantine.
fn recover(net: &mut Net) {
    net.loss_percent = 0;
    net.loses = Box::new(|_| false);
    for replica in net.config.replicas().iter() {
        if net.node(replica).is_none() {
            net.boot(replica);
        }
    }
}

/// As many Byzantine replicas as are tolerated.
fn byzantine(net: &Net, rng: &mut Rng) -> Vec<u8> {
    let mut replicas: Vec<u8> = (0..net.config.replicas).collect();
    let first = rng.pick(&replicas);
    replicas.rotate_left(usize::from(first));
    replicas.into_iter().take(faults_max(net)).collect()
}

fn faults_max(net: &Net) -> usize {
    usize::try_from(net.config.faults_max()).expect("replicas are few")
}

#[test]
fn f_byzantine_replicas_break_nothing_and_every_request_is_answered() {
    let mut answered = 0;
    for seed in 0..500 {
        let mut rng = Rng(seed);
        let mut net = Net::with_seed(config(&mut rng), seed);
        let byzantine = byzantine(&net, &mut rng);
        fault_phase(&mut net, &mut rng, &byzantine);
        recover(&mut net);
        let is_open = |net: &Net| (0..3).any(|client| net.client(client).open().is_some());
        for _ in 0..600 {
            if is_open(&net) {
                net.run(1_000);
            }
        }
        assert_eq!(violation(&net), None, "seed {seed}");
        assert!(!is_open(&net), "seed {seed}: a request is never answered");
        answered += (0..3).map(|client| net.answers(client).len()).sum::<usize>();
    }
    assert!(3_000 < answered, "runs without requests show nothing: {answered}");
}

/// The other two need thousands of runs.
#[test]
fn the_same_runs_find_flaws() {
    for flaw in [Flaw::PrimaryPrepares, Flaw::OutOfOrder, Flaw::FirstReply, Flaw::NoWatermarks] {
        let finds = |seed: &u64| {
            let mut rng = Rng(*seed);
            let config = Config { flaw: Some(flaw), ..config(&mut rng) };
            let mut net = Net::with_seed(config, *seed);
            let byzantine = byzantine(&net, &mut rng);
            fault_phase(&mut net, &mut rng, &byzantine);
            violation(&net).is_some()
        };
        assert!((0..500).any(|seed| finds(&seed)), "{flaw:?}");
    }
}

#[test]
fn one_more_byzantine_replica_breaks_agreement_in_some_run() {
    let breaks = |seed: &u64| {
        let mut rng = Rng(*seed);
        let mut net = Net::with_seed(config(&mut rng), *seed);
        let byzantine: Vec<u8> = (0..net.config.replicas).take(faults_max(&net) + 1).collect();
        let accomplices = byzantine.iter().copied().map(NodeId).collect();
        byzantine
            .iter()
            .for_each(|adversary| net.behaviour(*adversary, Behaviour::Equivocate(accomplices)));
        fault_phase(&mut net, &mut rng, &[]);
        violation(&net).is_some()
    };
    assert!((0..100).any(|seed| breaks(&seed)));
}
