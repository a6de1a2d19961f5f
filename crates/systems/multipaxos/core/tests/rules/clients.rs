//! Clients and servers together.

use kv_store::{ClientNote, ClientOutput, Outcome, Workload};
use protocol::{Micros, Span};
use synod_multipaxos::{Config, Message, Note, Output};

use crate::checks::violation;
use crate::net::{Net, cluster, put};

#[test]
fn client_is_redirected_to_leader() {
    let mut net = Net::new(cluster(3));
    net.elect("s2");
    net.submit("c1", "s1", put("x", "1"));
    let outcome = Outcome::NotLeader(Some(net.id("s2")));
    let replied = net.messages_between("s1", "c1").pop();
    assert!(
        matches!(replied, Some(Message::Client(kv_store::Message::Reply { outcome: given, .. }))
            if given == outcome)
    );
    net.run(Micros::from_millis(200));
    assert!(
        net.notes
            .iter()
            .any(|(.., note)| { matches!(note, Note::Client(ClientNote::ReceivedReply { .. })) })
    );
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
        let is_answer =
            |output: &Output| matches!(output, Output::Client(ClientOutput::Answered { .. }));
        let answers = net.outputs.iter().filter(|(.., output)| is_answer(output)).count();
        assert!(100 < answers, "{answers}");
        assert_eq!(violation(&net), None);
    }
}
