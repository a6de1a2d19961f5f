//! Each bug lets two values be chosen, by a schedule that is safe without it. In a schedule,
//! `p1>a1` delivers a message from p1 to a1, and `power-cycle:a2` restarts a2 after a power loss.

use synod_paxos::{Bug, Config, Message};

use crate::net::{Net, ballot, separate_roles};

/// Runs a schedule after c1 proposes x through p1 and c2 proposes y through p2.
fn values_learned(bug: Option<Bug>, schedule: &str) -> usize {
    let mut net = Net::new(Config { bug, ..separate_roles() });
    net.propose("c1", "p1", "x");
    net.propose("c2", "p2", "y");
    for step in schedule.split_whitespace() {
        match step.strip_prefix("power-cycle:") {
            Some(node) => net.power_cycle(node),
            None => net.deliver_in_order(step),
        }
    }
    net.deliver_all();
    net.learned().len()
}

#[test]
fn each_bug_violates_agreement() {
    let schedules = [
        // p1 and p2 both complete phase 1 at a1 and a2, and then both propose.
        (
            Bug::PrepareNotPromised,
            "p1>a1 p1>a2 a1>p1 a2>p1  p2>a1 p2>a2 a1>p2 a2>p2  p1>a1 p1>a2  p2>a1 p2>a2",
        ),
        (
            Bug::BallotsCollide,
            "p1>a1 p1>a2 a1>p1 a2>p1  p2>a1 p2>a2 a1>p2 a2>p2  p1>a1 p1>a2  p2>a1 p2>a2",
        ),
        // x is chosen by a1 and a2. Both report it to p2.
        (
            Bug::ReportsIgnored,
            "p1>a1 p1>a2 a1>p1 a2>p1 p1>a1 p1>a2  p2>a1 p2>a2 a1>p2 a2>p2 p2>a1 p2>a2",
        ),
        // x is chosen by a1 and a2. Then a2 restarts, and replies to p2 together with a3.
        (
            Bug::AcceptorForgets,
            "p1>a1 p1>a2 a1>p1 a2>p1 p1>a1 p1>a2  power-cycle:a2
             p2>a2 p2>a3 a2>p2 a3>p2 p2>a2 p2>a3",
        ),
        // a1 accepts x. Then y is chosen by a2 and a3. The next ballot of p1 gets reports of both.
        (
            Bug::LowestReport,
            "p1>a1 p1>a2 a1>p1 a2>p1 p1>a1  p2>a2 p2>a3 a2>p2 a3>p2 p2>a2 p2>a3
             p1>a2 a2>p1  p1>a1 p1>a2 a1>p1 a2>p1 p1>a1 p1>a2",
        ),
        // a1 accepts x, a2 accepts y, and a3 accepts x under a later ballot. No value is chosen,
        // but two acceptors have x. Then p2 gets reports of x from a1 and of y, which has the
        // higher ballot, from a2.
        (
            Bug::BallotsMixed,
            "p1>a1 p1>a2 a1>p1 a2>p1 p1>a1  p2>a2 p2>a3 a2>p2 a3>p2 p2>a2
             p1>a2 a2>p1  p1>a1 p1>a3 a1>p1 a3>p1 p1>a3  a1>l1 a3>l1
             p2>a3 a3>p2  p2>a1 p2>a2 a1>p2 a2>p2 p2>a1 p2>a2",
        ),
    ];
    for (bug, schedule) in schedules {
        assert_eq!(values_learned(Some(bug), schedule), 2, "{bug:?}");
        assert_eq!(values_learned(None, schedule), 1, "safe without {bug:?}");
    }
}

#[test]
fn reused_ballot_counts_duplicates_of_old_promises() {
    let learned = [None, Some(Bug::BallotReused)].map(|bug| {
        let mut net = Net::new(Config { bug, ..separate_roles() });
        net.propose("c1", "p1", "x");
        net.deliver_all();
        net.power_cycle("p1");
        net.propose("c2", "p1", "y");
        for acceptor in ["a1", "a2"] {
            let duplicate = Message::Promise { ballot: ballot(1, "p1"), accepted: None };
            net.inject(acceptor, "p1", duplicate);
        }
        net.deliver_all();
        net.learned().len()
    });
    assert_eq!(learned, [1, 2]);
}
