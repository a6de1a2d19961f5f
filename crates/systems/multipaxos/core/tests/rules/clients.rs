//! Clients and servers together.

use kv_store::{ClientNote, Outcome, Workload};
use protocol::{Micros, Span};
use synod_multipaxos::{Config, Message, Note};

use crate::checks::violation;
use crate::net::{Net, cluster, put};

#[test]
fn client_is_redirected_to_leader() {
    let mut net = Net::new(cluster(3));
    net.elect("s2");
    net.submit("c1", "s1", put("x", "1"));
    let outcome = Outcome::NotLeader(Some(net.id("s2")));
    let Some(Message::Client(reply)) = net.messages_between("s1", "c1").pop() else {
        panic!("s1 replies");
    };
    assert!(matches!(reply, kv_store::Message::Reply { outcome: sent, .. } if sent == outcome));
    net.run(Micros::from_millis(200));
    let is_reply = |note: &Note| matches!(note, Note::Client(ClientNote::ReceivedReply { .. }));
    assert!(net.has_note("c1", is_reply));
}

#[test]
fn generated_workload_is_linearizable() {
    for sessions in [false, true] {
        let config = cluster(3);
        let think = Some(Span { min: Micros::from_millis(10), max: Micros::from_millis(50) });
        let workload = Workload { think, sessions, ..(*config.workload).clone() };
        let checkpoint_every = Some(10);
        let mut net = Net::new(Config { workload: workload.into(), checkpoint_every, ..config });
        net.run(Micros::from_millis(5_000));
        assert!(100 < net.replies(), "{}", net.replies());
        assert_eq!(violation(&net), None);
    }
}
