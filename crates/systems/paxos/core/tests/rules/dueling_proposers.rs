//! Duelling proposers: two proposers preempt each other forever, unless they back off.

use protocol::{Input, Micros};
use synod_paxos::{Command, Config, Message, Phase};
use test_net::Links;

use crate::net::{Net, id, separate_roles};

/// The one-way network latency.
const LATENCY: Micros = Links::Datagrams.latency();

/// Each proposer completes phase 1 just before the other one's proposal arrives (§2.4).
const ROUND: &str = "p2>a1 p2>a2 a1>p2 a2>p2  p1>a1 a1>p1  p1>a1 p1>a2 a1>p1 a2>p1  p2>a1 a1>p2";

fn accepted(net: &Net) -> usize {
    let is_accepted = |message: &Message| matches!(message, Message::Accepted(_));
    net.sent.iter().filter(|packet| is_accepted(&packet.message)).count()
}

fn start(config: Config) -> Net {
    let mut net = Net::new(config);
    net.propose("c1", "p1", "x");
    net.propose("c2", "p2", "y");
    net.deliver_in_order("p1>a1 p1>a2 a1>p1 a2>p1");
    net
}

#[test]
fn livelock_without_backoff() {
    let mut net = start(separate_roles());
    for round in 1..=1_000 {
        net.deliver_in_order(ROUND);
        let proposer = net.server("p2").proposer().unwrap();
        assert!(matches!(proposer.phase(), Phase::Preparing { .. }), "round {round}");
        assert!(round <= proposer.round(), "ballots grow");
    }
    assert_eq!(accepted(&net), 0, "no acceptor has accepted anything");
}

#[test]
fn backoff_ends_livelock() {
    let backoff = Some(Micros::from_millis(50));
    let mut net = start(Config { backoff, ..separate_roles() });
    net.deliver_in_order(ROUND);
    net.deliver_in_order("p2>a2");
    net.deliver_all();
    assert_eq!(net.learned().len(), 1);
}

/// The same livelock, driven by timers. A ballot needs two round trips, and each proposer retries
/// after one and a half.
#[test]
fn short_timeouts_cause_livelock() {
    let ballot_timeout = Micros(LATENCY.0 * 3);
    for (backoff, decides) in [(None, false), (Some(LATENCY), true)] {
        let mut net = Net::new(Config { ballot_timeout, backoff, ..separate_roles() });
        net.propose("c1", "p1", "x");
        net.run(Micros(ballot_timeout.0 / 2));
        net.propose("c2", "p2", "y");
        net.run(Micros::from_millis(20_000));
        assert_eq!(net.learned().len(), usize::from(decides), "{backoff:?}");
        if !decides {
            assert!(600 < net.server("p1").proposer().unwrap().round());
        }
    }
}

#[test]
fn manual_ballots_cause_livelock() {
    let mut net = Net::new(Config { backoff: Some(LATENCY), ..separate_roles() });
    net.propose("c1", "p1", "x");
    net.propose("c2", "p2", "y");
    for _ in 0..20 {
        for (proposer, phase_1) in
            [("p1", "p1>a1 p1>a2 a1>p1 a2>p1"), ("p2", "p2>a1 p2>a2 a1>p2 a2>p2")]
        {
            net.step(id(proposer), Input::Command(Command::Ballot));
            net.deliver_in_order(phase_1);
        }
    }
    assert_eq!(accepted(&net), 0);
    net.run(Micros::from_millis(2_000));
    assert_eq!(net.learned().len(), 1, "left alone, they decide");
}
