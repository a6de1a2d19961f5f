//! The window, the order of execution, lost slots and checkpoints.

use kv_store::Operation;
use protocol::Micros;
use synod_multipaxos::{Config, LostRequest, Message, Note, Slot, Value};

use crate::checks::{chosen, violation};
use crate::net::{Net, cluster, get, put, string};

#[test]
fn leader_pipelines_within_window() {
    let mut net = Net::new(Config { window: 2, ..cluster(3) });
    net.elect("s1");
    let before = net.sent.len();
    for client in ["c1", "c2", "c3"] {
        net.submit(client, "s1", put("x", client));
    }
    let accepts = |net: &Net| net.proposed_slots("s1", "s2").len();
    assert_eq!(accepts(&net), 2, "slots 1 and 2");
    assert!(net.has_note("s1", |note| *note == Note::WindowFull { last: Slot(2), waiting: 1 }));
    // Slot 2 is chosen, but slot 1 is not, so the window stays.
    net.deliver_in_order("s1>s2 s2>s1");
    assert_eq!((accepts(&net), net.server("s1").replica().executed()), (2, Slot(0)));
    net.deliver_in_order("s1>s2 s1>s2 s2>s1");
    assert_eq!((accepts(&net), net.server("s1").replica().executed()), (3, Slot(2)));
    net.deliver_all();
    assert_eq!(net.replies(), 3);
    let is_prepare = |message: &Message| matches!(message, Message::Prepare { .. });
    assert!(!net.sent[before..].iter().any(|packet| is_prepare(&packet.message)));
}

#[test]
fn new_leader_fills_gap_with_noop() {
    let mut net = Net::new(cluster(3));
    net.elect("s1");
    for client in ["c1", "c2", "c3"] {
        net.submit(client, "s1", put("x", client));
    }
    // Slots 3 and 2 are chosen. Only s1 has accepted slot 1.
    net.deliver_in_order("s1>s2 s1>s2 s2>s1 s2>s1");
    net.lose_power("s1");
    net.in_flight.clear();
    net.elect("s3");
    assert_eq!(net.server("s3").replica().executed(), Slot(3));
    let chosen = chosen(&net).expect("one value per slot");
    assert_eq!(chosen.get(&Slot(1)), Some(&Value::NoOp));
    assert_eq!(violation(&net), None);
}

#[test]
fn retried_request_executes_once() {
    let mut net = Net::new(cluster(3));
    net.elect("s1");
    let append = Operation::Append { key: string("x"), value: string("a") };
    net.submit("c1", "s1", append);
    net.submit("c2", "s1", put("y", "1"));
    net.deliver_all();
    // s1 crashes after s2 has accepted a third request, and the client asks the next leader too.
    net.submit("c1", "s1", append);
    net.deliver_in_order("s1>s2");
    let request = net.messages_between("c1", "s1").pop().expect("the request was sent");
    net.lose_power("s1");
    net.start_ballot("s2");
    net.inject("c1", "s2", request.clone());
    net.deliver_in_order("s2>s3 s3>s2");
    net.inject("c1", "s2", request);
    net.deliver_all();
    let twice = net.notes.iter().any(|(.., note)| matches!(note, Note::SkippedDuplicate { .. }));
    assert!(twice, "slots 3 and 4 hold the same request");
    assert_eq!(net.server("s2").replica().executed(), Slot(4));
    assert_eq!(net.server("s2").replica().state().machine().read(string("x")), Some(string("aa")));
    assert_eq!(violation(&net), None);
}

#[test]
fn displaced_request_gets_new_slot() {
    for leads_again in [false, true] {
        let mut net = Net::new(cluster(3));
        net.elect("s1");
        // Only s1 accepts this.
        net.submit("c1", "s1", put("x", "1"));
        net.in_flight.clear();
        net.start_ballot("s2");
        net.deliver_in_order("s2>s3 s3>s2");
        net.submit("c2", "s2", put("x", "2"));
        net.deliver_in_order("s2>s3 s3>s2 s2>c2");
        if leads_again {
            net.in_flight.clear();
            net.start_ballot("s1");
            net.elect("s1");
        }
        net.deliver_all();
        let outcome = net.notes.iter().find_map(|(.., note)| match note {
            Note::LostSlot { outcome, .. } => Some(*outcome),
            _ => None,
        });
        let s2 = net.id("s2");
        let expected = if leads_again { LostRequest::Requeued } else { LostRequest::Forwarded(s2) };
        assert_eq!(outcome, Some(expected));
        assert_eq!(net.replies(), 2, "both clients have a reply");
        assert_eq!(chosen(&net).expect("one value per slot").len(), 2);
        assert_eq!(violation(&net), None);
    }
}

#[test]
fn lagging_leader_installs_checkpoint_first() {
    let mut net = Net::new(Config { checkpoint_every: Some(2), ..cluster(3) });
    net.elect("s1");
    for client in ["c1", "c2", "c3"] {
        net.submit(client, "s1", put("x", client));
        net.deliver_in_order("s1>s3 s3>s1 s1>s3");
    }
    net.in_flight.clear();
    assert_eq!(net.server("s3").acceptor().compacted(), Slot(2));
    assert_eq!(net.server("s3").acceptor().accepted().len(), 1, "the rest is dropped");
    net.start_ballot("s2");
    net.deliver_in_order("s2>s3 s3>s2");
    assert!(net.is_leader("s2"));
    assert!(net.proposed_slots("s2", "s3").is_empty(), "slots 1 and 2 are chosen");
    net.deliver_in_order("s2>s3");
    net.deliver_all();
    let installed = Note::InstalledCheckpoint { slot: Slot(2), from: net.id("s3") };
    assert!(net.has_note("s2", |note| *note == installed));
    assert_eq!(net.proposed_slots("s2", "s3").first().copied().unwrap_or(3), 3);
    net.submit("c1", "s2", get("x"));
    net.deliver_all();
    assert_eq!(net.server("s2").replica().state().machine().read(string("x")), Some(string("c3")));
    assert_eq!(violation(&net), None);
}

#[test]
fn leader_retries_when_checkpoint_source_crashes() {
    let mut net = Net::new(Config { checkpoint_every: Some(1), ..cluster(5) });
    net.elect("s1");
    net.submit("c1", "s1", put("x", "1"));
    // s1, s2 and s3 accept it, and only s3 learns that it is chosen.
    net.deliver_in_order("s1>s2 s1>s3 s2>s1 s3>s1 s1>s3");
    net.lose_power("s1");
    net.in_flight.clear();
    net.start_ballot("s4");
    net.deliver_in_order("s4>s5 s5>s4 s4>s3 s3>s4");
    assert!(net.is_leader("s4"));
    net.lose_power("s3");
    net.in_flight.clear();
    net.run(Micros::from_millis(1_000));
    assert_eq!(net.server("s4").replica().executed(), Slot(1), "s2 reports what it accepted");
    assert_eq!(violation(&net), None);
}

#[test]
fn restart_resumes_from_checkpoint() {
    let mut net = Net::new(Config { checkpoint_every: Some(2), ..cluster(3) });
    net.elect("s1");
    for client in ["c1", "c2", "c3"] {
        net.submit(client, "s1", put("x", client));
        net.deliver_all();
    }
    net.power_cycle("s2");
    assert_eq!(net.server("s2").replica().executed(), Slot(2));
    net.run(Micros::from_millis(200));
    assert_eq!(net.server("s2").replica().executed(), Slot(3));
    assert_eq!(net.server("s2").replica().state(), net.server("s1").replica().state());
}

#[test]
fn acceptance_waits_for_fsync() {
    let mut net = Net::new(cluster(3));
    net.elect("s1");
    net.stall_disk("s1");
    net.submit("c1", "s1", put("x", "1"));
    net.stall_disk("s2");
    net.deliver_in_order("s1>s2");
    let replies = net.messages_between("s2", "s1");
    assert!(!replies.iter().any(|message| matches!(message, Message::Accepted { .. })));
    net.deliver_in_order("s1>s3 s3>s1");
    assert!(chosen(&net).expect("one value per slot").is_empty(), "one disk is no quorum of three");
    net.sync("s1");
    let chosen = chosen(&net).expect("one value per slot");
    assert!(matches!(chosen.get(&Slot(1)), Some(Value::Request(_))), "its own copy counts now");
}
