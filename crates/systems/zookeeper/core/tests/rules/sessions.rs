//! Sessions and their ephemeral znodes.

use protocol::Micros;
use synod_zookeeper::{
    ClientCommand, Code, Link, Note, Output, Password, Response, ServerNote, SessionId,
    SessionState, TxnBody,
};

use super::net::Net;
use super::{config, connected_ensemble, stat};

fn ensemble() -> Net {
    connected_ensemble(config(3, 2))
}

/// The server that a client is connected to.
fn server_of(net: &Net, client: u8) -> u8 {
    match net.client(client).link() {
        Link::Connected(server) => server.0,
        other => panic!("not connected: {other:?}"),
    }
}

fn session(net: &Net, client: u8) -> SessionId {
    net.client(client).session().expect("the client has a session").id
}

/// The time at which a session's end was first applied.
fn ended_us(net: &Net, session: SessionId) -> Option<u64> {
    net.outputs.iter().find_map(|(time, _, output)| match output {
        Output::Applied { txn, .. }
            if txn.session == session && txn.body == TxnBody::CloseSession =>
        {
            Some(time.0)
        }
        _ => None,
    })
}

#[test]
fn session_timeout_is_clamped() {
    for (requested, negotiated) in [(100, 800), (800, 800), (3_000, 3_000), (60_000, 8_000)] {
        let mut net = Net::new(config(1, 1));
        net.command(0, ClientCommand::Connect { server: None, timeout_ms: Some(requested) });
        net.run_ms(5_000);
        let session = net.client(0).session().expect("a session");
        assert_eq!(session.timeout_ms, negotiated, "{requested} ms");
    }
}

#[test]
fn ephemeral_has_owner_and_no_children() {
    let mut net = ensemble();
    net.call(0, "create -e /e").unwrap();
    assert_eq!(stat(&net.call(1, "stat /e")).owner, Some(session(&net, 0)));
    assert_eq!(net.call(1, "create /e/child"), Err(Code::NoChildrenForEphemerals));
    net.call(1, "create /p").unwrap();
    assert_eq!(stat(&net.call(1, "stat /p")).owner, None);
}

#[test]
fn close_deletes_ephemerals_atomically() {
    let mut net = ensemble();
    net.call_all(0, &["create /p", "create -e /p/a", "create -e /p/b"]);
    let before = net.server(0).applied();
    net.call(0, "close").unwrap();
    net.run_ms(100);
    assert_eq!(net.client(0).state(), SessionState::Closed);
    assert!((0..3).all(|id| net.paths(id) == ["/p"]));
    assert_eq!(net.server(0).applied().0, before.0 + 1);
    assert_eq!(net.call(0, "get /p"), Err(Code::SessionExpired), "the session is closed");
}

#[test]
fn session_expires_after_timeout() {
    let mut net = ensemble();
    net.call(0, "create -e /e").unwrap();
    let (client, crashed_session) = (net.servers(), session(&net, 0));
    let start = net.now().0;
    net.crash(client);
    net.run_ms(20_000);
    let ended = ended_us(&net, crashed_session).expect("the session expires");
    assert!(start + 4_000_000 - 400_000 < ended, "not before the timeout");
    assert!(ended < start + 4_000_000 + 3 * 400_000, "soon after the timeout");
    assert!((0..3).all(|id| net.paths(id).is_empty()));
    assert_eq!(net.call(1, "get /e"), Err(Code::NoNode));
}

#[test]
fn pings_keep_idle_session_alive() {
    let mut net = ensemble();
    net.call(0, "create -e /e").unwrap();
    let before = session(&net, 0);
    net.run_ms(120_000);
    assert_eq!(session(&net, 0), before);
    assert_eq!(net.paths(0), ["/e"]);
}

#[test]
fn client_fails_over_within_timeout() {
    let mut net = ensemble();
    net.call(0, "create -e /e").unwrap();
    let (first, before) = (server_of(&net, 0), session(&net, 0));
    // Its server hangs, but the stream stays open.
    net.pause(first);
    net.run_ms(4_000 * 2 / 3 + 1_500);
    assert_ne!(server_of(&net, 0), first);
    assert_eq!(session(&net, 0), before, "the session is kept");
    assert_eq!(net.session_states(0).last(), Some(&SessionState::Connected));
    net.resume(first);
    net.run_ms(20_000);
    assert!((0..3).all(|id| net.paths(id) == ["/e"]), "the ephemeral znode is kept");
}

#[test]
fn session_moves_between_servers() {
    let mut net = ensemble();
    let before = session(&net, 0);
    let server = server_of(&net, 0);
    net.submit_and_run(0, &format!("connect s{}", (server + 1) % 3 + 1), 3_000);
    assert_eq!((session(&net, 0), server_of(&net, 0)), (before, (server + 1) % 3));
    let next = SessionId(before.0 + 1);
    assert_ne!(Password::generate(before), Password::generate(next), "passwords differ");
}

#[test]
fn moved_session_rejects_late_write() {
    let mut net = ensemble();
    net.call(0, "create /p old").unwrap();
    let leader = net.leader().unwrap();
    let followers: Vec<u8> = (0..3).filter(|id| *id != leader).collect();
    net.submit_and_run(0, &format!("connect s{}", followers[0] + 1), 3_000);
    assert_eq!(server_of(&net, 0), followers[0]);
    // A write, followed by the close of the connection, is in flight when the client moves.
    let client = net.servers();
    net.hold(client, followers[0]);
    net.submit(0, "set /p late");
    net.submit(0, &format!("connect s{}", followers[1] + 1));
    net.run_ms(200);
    assert_eq!(server_of(&net, 0), followers[1]);
    net.call(0, "set /p new").unwrap();
    net.release(client, followers[0]);
    net.run_ms(1_000);
    let moved = |note: &Note| matches!(note, Note::Server(ServerNote::SessionMoved { .. }));
    // The close may be handled first. Either way, the write has no effect.
    let refused = net.outputs.iter().any(|(_, _, output)| match output {
        Output::Applied { txn, .. } => txn.body == TxnBody::Failed(Code::SessionMoved),
        _ => false,
    });
    let is_disconnected = net.server(followers[0]).clients().count() == 0;
    assert!(refused && (net.has_note(followers[0], moved) || is_disconnected));
    let Ok(Response::Data { data, .. }) = net.call(0, "get /p") else { panic!() };
    assert_eq!(&*data, "new", "the client's later write wins");
}

#[test]
fn client_learns_expiry_on_reconnect() {
    let mut net = ensemble();
    net.call(0, "create -e /e").unwrap();
    let (client, before) = (net.servers(), session(&net, 0));
    net.isolate(client);
    net.run_ms(20_000);
    assert!(net.paths(0).is_empty(), "the session has expired");
    assert_eq!(net.client(0).state(), SessionState::Suspended, "the client cannot know yet");
    net.heal();
    net.run_ms(5_000);
    let states = net.session_states(0);
    let end = [SessionState::Suspended, SessionState::Lost, SessionState::Connected];
    assert!(states.ends_with(&end), "{states:?}");
    assert_ne!(session(&net, 0), before, "the client has a new session");
}

#[test]
fn new_leader_resets_session_deadlines() {
    let mut net = ensemble();
    net.call(0, "create -e /e").unwrap();
    let (client, before) = (net.servers(), session(&net, 0));
    net.isolate(client);
    net.run_ms(3_000);
    let leader = net.leader().unwrap();
    net.crash(leader);
    net.run_ms(3_000);
    let next = net.leader().expect("the next leader");
    assert_eq!(net.server(next).tree().timeout_ms(before), Some(4_000), "not expired yet");
    net.run_ms(7_000);
    assert_eq!(net.server(next).tree().timeout_ms(before), None, "the session expires eventually");
}

#[test]
fn write_may_succeed_despite_connection_loss() {
    let mut net = ensemble();
    let leader = net.leader().unwrap();
    let follower = (0..3).find(|id| *id != leader).unwrap();
    net.submit_and_run(0, &format!("connect s{}", follower + 1), 3_000);
    let from = net.outputs.len();
    let client = net.servers();
    net.submit_and_run(0, "create /maybe", 2);
    net.break_stream(client, follower);
    net.run_ms(3_000);
    assert_eq!(net.first_result_since(0, from), Some(Err(Code::ConnectionLoss)));
    assert_eq!(net.paths(leader), ["/maybe"], "the write took effect");
}

#[test]
fn leaderless_server_refuses_clients() {
    let mut net = ensemble();
    let leader = net.leader().unwrap();
    (0..3).filter(|id| *id != leader).for_each(|id| net.crash(id));
    net.run_ms(10_000);
    assert!(matches!(net.client(0).link(), Link::Idle | Link::Connecting(_)));
    let refused = |note: &Note| matches!(note, Note::Server(ServerNote::NotServing { .. }));
    assert!(net.has_note(leader, refused));
    assert_eq!(net.client(0).state(), SessionState::Suspended);
    assert_eq!(net.config.zab.tick, Micros::from_millis(400));
}

#[test]
fn closing_client_rejects_requests() {
    let mut net = ensemble();
    let from = net.outputs.len();
    for command in ["create /before", "close", "create /after"] {
        net.submit(0, command);
    }
    net.run_ms(1_000);
    let results = net.results_since(0, from);
    assert_eq!(results[0], Err(Code::ConnectionLoss), "the last request fails immediately");
    assert!(results[1].is_ok() && results[2].is_ok() && results.len() == 3, "{results:?}");
    assert_eq!((net.client(0).state(), net.client(0).pending_count()), (SessionState::Closed, 0));
    assert_eq!(net.paths(0), ["/before"]);
}

#[test]
fn closing_client_does_not_reconnect() {
    let mut net = ensemble();
    let (client, before) = (net.servers(), session(&net, 0));
    let server = server_of(&net, 0);
    net.hold(client, server);
    net.submit(0, "close");
    net.break_stream(client, server);
    net.run_ms(1_000);
    assert_eq!((net.client(0).state(), net.client(0).pending_count()), (SessionState::Closed, 0));
    let next = net.leader().unwrap();
    assert_eq!(net.server(next).tree().timeout_ms(before), Some(4_000), "left to time out");
    net.run_ms(10_000);
    assert_eq!(net.server(next).tree().timeout_ms(before), None);
    assert_eq!(net.client(0).link(), Link::Idle);
}

#[test]
fn reopened_client_retries_other_servers() {
    let mut net = ensemble();
    net.call(0, "close").unwrap();
    net.crash(1);
    net.submit_and_run(0, "connect s2", 10_000);
    assert_eq!(net.client(0).state(), SessionState::Connected, "connected to another server");
    net.call(0, "create /a").unwrap();
}
