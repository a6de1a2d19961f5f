//! The consistency guarantees that clients observe.

use std::rc::Rc;

use synod_zookeeper::{Code, Link, Note, Outcome, Response, ServerNote};

use super::net::Net;
use super::{config, connected_ensemble};

fn data(outcome: &Outcome) -> Rc<str> {
    match outcome {
        Ok(Response::Data { data, .. }) => Rc::clone(data),
        other => panic!("no data: {other:?}"),
    }
}

/// Connects client 0 to the leader and client 1 to a follower. Returns both servers.
fn connect_to_leader_and_follower(net: &mut Net) -> (u8, u8) {
    let leader = net.leader().expect("a leader is elected");
    let follower = (0..3).find(|id| *id != leader).expect("there is a follower");
    net.call(0, "create /a old").expect("the create succeeds");
    net.submit(0, &format!("connect s{}", leader + 1));
    net.submit(1, &format!("connect s{}", follower + 1));
    net.run_ms(3_000);
    assert_eq!(net.client(1).link(), Link::Connected(protocol::NodeId(follower)));
    (leader, follower)
}

#[test]
fn sync_refreshes_stale_read() {
    let mut net = connected_ensemble(config(3, 2));
    let (leader, follower) = connect_to_leader_and_follower(&mut net);
    // Messages from the leader to the follower are held back.
    net.hold(leader, follower);
    net.call(0, "set /a new").unwrap();
    assert_eq!(&*data(&net.call(1, "get /a")), "old", "the follower has not received the write");
    let from = net.outputs.len();
    net.submit(1, "sync /a");
    net.submit(1, "get /a");
    net.run_ms(100);
    assert_eq!(net.first_result_since(1, from), None, "sync waits for the stream from the leader");
    net.release(leader, follower);
    net.run_ms(100);
    assert_eq!(net.first_result_since(1, from), Some(Ok(Response::Done)));
    assert_eq!(&*data(&net.call(1, "get /a")), "new");
}

#[test]
fn sync_needs_no_quorum() {
    let mut net = connected_ensemble(config(3, 2));
    let leader = net.leader().unwrap();
    net.submit_and_run(0, &format!("connect s{}", leader + 1), 3_000);
    // The leader replies alone, as it has not noticed that the others are paused.
    (0..3).filter(|id| *id != leader).for_each(|id| net.pause(id));
    assert_eq!(net.call(0, "sync /"), Ok(Response::Done));
}

#[test]
fn requests_complete_in_fifo_order() {
    let mut net = connected_ensemble(config(3, 1));
    let from = net.outputs.len();
    for text in ["create /a 1", "get /a", "set /a 2", "get /a", "delete /a", "get /a"] {
        net.submit(0, text);
    }
    net.run_ms(200);
    let outcomes = net.results_since(0, from);
    assert_eq!(outcomes.len(), 6);
    assert_eq!((&*data(&outcomes[1]), &*data(&outcomes[3])), ("1", "2"));
    assert_eq!(outcomes[5], Err(Code::NoNode));
}

#[test]
fn lagging_server_refuses_client() {
    let mut net = connected_ensemble(config(3, 2));
    let (leader, follower) = connect_to_leader_and_follower(&mut net);
    net.hold(leader, follower);
    net.call(0, "set /a new").unwrap();
    net.submit_and_run(0, &format!("connect s{}", follower + 1), 50);
    let behind = |note: &Note| matches!(note, Note::Server(ServerNote::BehindClient { .. }));
    assert!(net.has_note(follower, behind));
    net.run_ms(1_000);
    assert_eq!(&*data(&net.call(0, "get /a")), "new", "the client never sees an older state");
}

#[test]
fn write_needs_only_quorum() {
    let mut net = connected_ensemble(config(3, 1));
    let leader = net.leader().unwrap();
    let laggard = (0..3).find(|id| *id != leader).unwrap();
    net.submit_and_run(0, &format!("connect s{}", leader + 1), 3_000);
    net.stall_disk(laggard);
    net.call(0, "create /a").unwrap();
    net.stall_disk((0..3).find(|id| *id != leader && *id != laggard).unwrap());
    let from = net.outputs.len();
    net.submit_and_run(0, "create /b", 100);
    assert_eq!(net.first_result_since(0, from), None, "two of three disks are stalled");
}

#[test]
fn replicas_converge() {
    let mut net = connected_ensemble(config(3, 2));
    net.call_all(0, &["create /a 1", "create -s -e /a-", "create -c /box"]);
    net.call_all(0, &["set /a 2", "delete /box"]);
    net.run_ms(1_000);
    assert!((1..3).all(|id| net.server(id).applied() == net.server(0).applied()));
    assert!((1..3).all(|id| net.server(id).tree() == net.server(0).tree()));
}

#[test]
fn restarted_server_recovers_tree() {
    for count in [None, Some(4)] {
        let mut config = config(3, 1);
        let service =
            synod_zookeeper::ServerConfig { snapshot_count: count, ..(*config.service).clone() };
        config.service = Rc::new(service);
        let mut net = connected_ensemble(config);
        for index in 0..12 {
            net.call(0, &format!("create /a{index}")).unwrap();
        }
        let victim = (0..3).find(|id| Some(*id) != net.leader()).unwrap();
        net.crash(victim);
        net.run_ms(4_000);
        net.call(0, "create /z").unwrap();
        net.boot(victim);
        net.run_ms(10_000);
        let leader = net.leader().unwrap();
        assert_eq!(net.server(victim).tree(), net.server(leader).tree(), "{count:?}");
        let has_snapshot = net.server(victim).zab().snapshot().is_some();
        assert_eq!(has_snapshot, count.is_some());
    }
}
