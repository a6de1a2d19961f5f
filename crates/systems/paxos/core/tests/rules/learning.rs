//! How learners and clients learn the chosen value.

use protocol::{Input, Micros, Span};
use synod_paxos::{Command, Config, Learning, Message, Output};

use crate::net::{Net, id, separate_roles, value};

fn chosen_at(net: &Net, server: &str) -> Option<synod_paxos::Value> {
    net.server(server).learner().and_then(synod_paxos::Learner::chosen)
}

#[test]
fn learning_requires_quorum_in_one_ballot() {
    let mut net = Net::new(separate_roles());
    net.propose("c1", "p1", "x");
    net.deliver_in_order("p1>a1 p1>a2 p1>a3 a1>p1 a2>p1 p1>a1 p1>a2");
    assert!(net.server("a1").learner().is_none(), "an acceptor does not know what is chosen");
    net.deliver_in_order("a1>l1");
    assert_eq!(chosen_at(&net, "l1"), None);
    net.deliver_in_order("a2>l1");
    assert_eq!(chosen_at(&net, "l1"), Some(value("x")));
}

#[test]
fn learning_modes_notify_expected_nodes() {
    for (learning, accepted, chosen) in [
        (Learning::AllToAll, &["l1", "l2", "p1", "p2"] as &[&str], &["c1"] as &[&str]),
        (Learning::Distinguished, &["l1"], &["c1", "l2", "p1", "p2"]),
        (Learning::OnRequest, &["p1"], &["c1"]),
    ] {
        let mut net = Net::new(Config { learning, ..separate_roles() });
        net.propose("c1", "p1", "x");
        net.deliver_all();
        for name in ["p1", "p2", "a1", "a2", "a3", "l1", "l2", "c1", "c2"] {
            let received = |wanted: fn(&Message) -> bool| {
                net.sent.iter().any(|packet| packet.to == id(name) && wanted(&packet.message))
            };
            let got_accepted = received(|message| matches!(message, Message::Accepted(_)));
            let got_chosen = received(|message| matches!(message, Message::Chosen(_)));
            assert_eq!(got_accepted, accepted.contains(&name), "{learning:?}: {name}");
            assert_eq!(got_chosen, chosen.contains(&name), "{learning:?}: {name}");
        }
        assert!(net.outputs_of("c1", 0).any(|output| *output == Output::Answered(value("x"))));
    }
}

#[test]
fn learner_requests_ballot() {
    let config = Config { learning: Learning::OnRequest, ..separate_roles() };
    let mut net = Net::new(config.clone());
    net.propose("c1", "p1", "x");
    net.deliver_all();
    assert_eq!(chosen_at(&net, "l1"), None, "the learner was not notified");
    net.step(id("l1"), Input::Command(Command::Ask));
    net.deliver_all();
    assert_eq!(chosen_at(&net, "l1"), Some(value("x")), "a proposer ran a ballot for the learner");

    let poll_interval = Some(Span::exactly(Micros::from_millis(300)));
    let mut net = Net::new(Config { poll_interval, ..config });
    net.run(Micros::from_millis(1_000));
    net.propose("c1", "p1", "x");
    net.run(Micros::from_millis(1_000));
    assert_eq!(chosen_at(&net, "l2"), Some(value("x")), "the learner retries on a timer");
}

#[test]
fn any_proposer_returns_chosen_value() {
    let mut net = Net::new(separate_roles());
    net.propose("c1", "p1", "x");
    net.deliver_all();
    net.lose_power(id("p1"));
    net.step(id("c2"), Input::Command(Command::Propose { value: value("y"), proposer: None }));
    net.deliver_all();
    net.step(id("c1"), Input::Command(Command::Propose { value: value("z"), proposer: None }));
    net.run(Micros::from_millis(2_000));
    let answers = net.outputs.iter().filter(|(.., output)| *output == Output::Answered(value("x")));
    assert_eq!(answers.count(), 3);
}

#[test]
fn clients_start_at_different_proposers() {
    let think_time = Some(Span::exactly(Micros::from_millis(100)));
    let mut net = Net::new(Config { think_time, ..separate_roles() });
    net.run(Micros::from_millis(2_000));
    for (client, proposer, letter) in [("c1", "p1", "x"), ("c2", "p2", "y")] {
        assert_eq!(net.messages_between(client, proposer), [Message::Propose(value(letter))]);
    }
    assert_eq!(net.learned().len(), 1);
}

#[test]
fn tolerates_duplicate_messages() {
    let mut net = Net::new(separate_roles());
    net.propose("c1", "p1", "x");
    net.propose("c2", "p2", "y");
    while let Some(packet) = net.in_flight.pop() {
        net.deliver(packet.clone());
        net.deliver(packet);
    }
    assert_eq!(net.learned().len(), 1);
}
