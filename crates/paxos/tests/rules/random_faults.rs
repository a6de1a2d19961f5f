//! P-9: random loss, repeats, reordering, restarts and slow disks, from fixed seeds. Whatever
//! happens, one proposed value is chosen, and everybody learns it once the faults stop.

use std::collections::{BTreeMap, BTreeSet};

use protocol::{Input, Micros, NodeId, NodeSet, Span};
use synod_paxos::{
    Ballot, Client, Command, Config, Flaw, Learning, Message, Node, Note, Output, Proposal, Server,
    Value,
};

use crate::net::{Net, Rng, separate, value};

fn config(rng: &mut Rng) -> Config {
    let together = |servers| Config::paper((0..servers).map(NodeId));
    let config = match rng.below(4) {
        0 => together(3),
        1 => together(5),
        2 => together(rng.pick(&[1, 2, 4])),
        _ => separate(),
    };
    let learning = rng.pick(&[Learning::AllToAll, Learning::Distinguished, Learning::Asking]);
    let ask = Some(Span { min: Micros::from_millis(300), max: Micros::from_millis(900) });
    Config { learning, ask, backoff: Some(Micros::from_millis(50)), ..config }
}

fn fault_phase(net: &mut Net, rng: &mut Rng) {
    let (nodes, loss_percent) = (net.nodes(), rng.pick(&[0, 10, 30]));
    // Proposals that only some acceptors accept make the difficult cases.
    let accept_loss_percent = rng.pick(&[0, 30, 60, 80]);
    let proposers: Vec<NodeId> = net.config.proposers.iter().collect();
    for _ in 0..250 {
        let node = rng.pick(&nodes);
        match rng.below(50) {
            0 => net.lose_power(node),
            1 => net.stall(node),
            2 | 3 => net.sync(node),
            4 | 5 if net.node(node).is_none() => net.boot(node),
            6..10 => {
                let value = value(rng.pick(&["u", "v", "w"]));
                let proposer = Some(rng.pick(&proposers));
                net.step(node, Input::Command(Command::Propose { value, proposer }));
            }
            10 | 11 => net.step(node, Input::Command(Command::Ballot)),
            12 | 13 => {
                let timer = net.timers(node).first().copied();
                timer.iter().for_each(|timer| net.expire(node, *timer));
            }
            _ if net.flying.is_empty() => {}
            action => {
                // Late messages are rare, so that ballots get somewhere.
                let recent = if rng.below(4) == 0 { usize::MAX } else { 8 };
                let at = net.flying.len() - 1 - rng.index(net.flying.len().min(recent));
                let packet = net.flying[at];
                let repeats = action < 17;
                if !repeats {
                    net.flying.remove(at);
                }
                let is_accept = matches!(packet.message, Message::Accept(_));
                let percent = if is_accept { accept_loss_percent } else { loss_percent };
                if percent <= rng.below(100) {
                    net.deliver(packet);
                }
            }
        }
    }
}

/// The values that a quorum accepted under one ballot.
fn with_quorum(net: &Net, accepted: impl Iterator<Item = (NodeId, Proposal)>) -> BTreeSet<Value> {
    let mut acceptors: BTreeMap<Proposal, NodeSet> = BTreeMap::new();
    accepted.for_each(|(acceptor, proposal)| {
        acceptors.entry(proposal).or_default().insert(acceptor);
    });
    acceptors.retain(|_, acceptors| net.config.acceptances_needed() <= acceptors.count());
    acceptors.keys().map(|proposal| proposal.value).collect()
}

/// Finds a broken property: agreement and stability, validity, one value per ballot, or that only a
/// chosen value is learned.
fn violation(net: &Net) -> Option<&'static str> {
    let learned = net.learned();
    let proposed: BTreeSet<Value> = net
        .outputs
        .iter()
        .filter_map(|(_, output)| match output {
            Output::Invoked(value) => Some(*value),
            Output::Learned(_) | Output::Answered(_) => None,
        })
        .collect();
    let told = net.sent.iter().filter_map(|packet| match packet.message {
        Message::Accepted(proposal) => Some((packet.from, proposal)),
        _ => None,
    });
    let accepted = net.notes.iter().filter_map(|(node, note)| match note {
        Note::Accepted { proposal } => Some((*node, *proposal)),
        _ => None,
    });
    let accepted: BTreeSet<(NodeId, Proposal)> = accepted.collect();
    let proposals: BTreeSet<Proposal> = accepted.iter().map(|(_, proposal)| *proposal).collect();
    let ballots: BTreeSet<Ballot> = proposals.iter().map(|proposal| proposal.ballot).collect();
    // An acceptor that loses power may forget what it has told nobody.
    if 1 < learned.union(&with_quorum(net, told)).count() {
        Some("two values are chosen")
    } else if !learned.is_subset(&proposed) {
        Some("nobody has proposed the chosen value")
    } else if ballots.len() < proposals.len() {
        Some("a ballot has two values")
    } else {
        let chosen = with_quorum(net, accepted.into_iter());
        (!learned.is_subset(&chosen)).then_some("a value is learned that is not chosen")
    }
}

/// Do all learners know the chosen value?
fn all_know(net: &Net) -> bool {
    let knows = |node| {
        let learner = net.node(node).and_then(Node::server).and_then(Server::learner);
        learner.is_some_and(|learner| learner.chosen().is_some())
    };
    net.config.learners.iter().all(knows)
}

/// Lets the faults stop, and time pass.
fn recover(net: &mut Net) {
    for node in net.nodes() {
        net.sync(node);
        if net.node(node).is_none() {
            net.boot(node);
        }
    }
    let client = *net.nodes().last().expect("there are clients");
    let command = Command::Propose { value: value("late"), proposer: None };
    net.step(client, Input::Command(command));
    net.run(Micros::from_millis(20_000));
}

#[test]
fn p9_whatever_happens_one_proposed_value_is_chosen() {
    let mut decided = 0;
    for seed in 0..10_000 {
        let mut rng = Rng(seed);
        let mut net = Net::new(config(&mut rng));
        fault_phase(&mut net, &mut rng);
        decided += net.learned().len();
        recover(&mut net);
        assert_eq!(violation(&net), None, "seed {seed}");
        assert!(all_know(&net), "seed {seed}: a learner does not learn the value");
        let waits = |node: NodeId| net.node(node).and_then(Node::client).and_then(Client::open);
        assert!(net.nodes().into_iter().all(|node| waits(node).is_none()), "seed {seed}");
    }
    assert!(3_000 < decided, "runs that decide nothing under faults show nothing: {decided}");
}

#[test]
fn the_same_runs_find_each_flaw() {
    for flaw in [
        Flaw::PrepareNotPromised,
        Flaw::ReportsIgnored,
        Flaw::LowestReport,
        Flaw::AcceptorForgets,
        Flaw::BallotsCollide,
        Flaw::BallotsMixed,
    ] {
        let finds = |seed: &u64| {
            let mut rng = Rng(*seed);
            let mut net = Net::new(Config { flaw: Some(flaw), ..config(&mut rng) });
            fault_phase(&mut net, &mut rng);
            recover(&mut net);
            violation(&net).is_some()
        };
        assert!((0..10_000).any(|seed| finds(&seed)), "{flaw:?}");
    }
}

#[test]
fn p9_every_message_may_arrive_twice() {
    let mut net = Net::new(separate());
    net.propose("c1", "p1", "x");
    net.propose("c2", "p2", "y");
    while let Some(packet) = net.flying.pop() {
        net.deliver(packet);
        net.deliver(packet);
    }
    assert_eq!(net.learned().len(), 1);
}
