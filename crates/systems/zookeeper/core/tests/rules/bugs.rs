//! Each injected bug causes a failure, in a schedule that is safe without it.

use std::rc::Rc;

use protocol::NodeId;
use synod_zookeeper::{Bug, Config, Link, Op};

use super::net::Net;
use super::{config, connected_ensemble, path};

fn config_with(bug: Option<Bug>, servers: u8, clients: u8) -> Config {
    let mut config = config(servers, clients);
    Rc::make_mut(&mut config.service).bug = bug;
    Rc::make_mut(&mut config.client).bug = bug;
    config
}

#[test]
fn global_counter_skips_sequence_numbers() {
    for (bug, second) in [(None, "/q/x0000000000"), (Some(Bug::GlobalSequence), "/q/x0000000001")] {
        let mut net = connected_ensemble(config_with(bug, 1, 1));
        net.call_all(0, &["create /p", "create /q", "create -s /p/x"]);
        assert_eq!(path(&net.call(0, "create -s /q/x")), second);
    }
}

/// Whether a waiter gets the lock if its predecessor is deleted between the list and the watch.
fn acquires_after_early_release(bug: Option<Bug>) -> bool {
    let mut net = connected_ensemble(config_with(bug, 3, 2));
    net.submit_and_run(0, "lock /lock", 200);
    let (servers, from) = (net.servers(), net.outputs.len());
    net.submit(1, "lock /lock");
    let sets_watch = |op: &Op| matches!(op, Op::Get { .. } | Op::Exists { .. });
    while net.count_requests(1, sets_watch) == 0 {
        net.run_ms(1);
    }
    // The waiter's request is in flight, and the holder's release overtakes it.
    let Link::Connected(server) = net.client(1).link() else { panic!("connected") };
    net.hold(servers + 1, server.0);
    net.submit_and_run(0, "unlock", 100);
    net.release(servers + 1, server.0);
    net.run_ms(60_000);
    assert!(from < net.outputs.len());
    net.is_holder(1)
}

#[test]
fn list_then_watch_loses_wakeup() {
    assert!(acquires_after_early_release(None));
    assert!(!acquires_after_early_release(Some(Bug::ListThenWatch)));
}

/// A leader opens a new session while the znode of its old one is still the lowest. Returns which
/// clients lead immediately, and which after the old session has expired.
fn leaders_after_renew(bug: Option<Bug>) -> ([bool; 2], [bool; 2]) {
    let mut net = connected_ensemble(config_with(bug, 3, 2));
    for client in 0..2 {
        net.submit_and_run(client, "elect /election", 200);
    }
    assert!(net.is_holder(0));
    net.submit_and_run(0, "renew", 1_500);
    let holders = |net: &Net| [0, 1].map(|client| net.is_holder(client));
    let immediately = holders(&net);
    net.run_ms(10_000);
    (immediately, holders(&net))
}

#[test]
fn skipped_owner_check_allows_two_leaders() {
    assert_eq!(leaders_after_renew(None), ([false, false], [false, true]));
    let two_leaders = ([true, false], [true, true]);
    assert_eq!(leaders_after_renew(Some(Bug::IgnoreOwner)), two_leaders);
}

/// Moves a client that has seen a write to a lagging server. Returns whether the write disappears.
fn reads_older_state(bug: Option<Bug>) -> bool {
    let mut net = connected_ensemble(config_with(bug, 3, 1));
    let leader = net.leader().expect("a leader is elected");
    let laggard = (0..3).find(|id| *id != leader).expect("there is a follower");
    net.submit_and_run(0, &format!("connect s{}", leader + 1), 3_000);
    net.drop_commits(leader, laggard);
    net.call(0, "create /a").expect("the create succeeds");
    net.submit_and_run(0, &format!("connect s{}", laggard + 1), 100);
    let from = net.outputs.len();
    net.submit_and_run(0, "get /a", 1_500);
    net.first_result_since(0, from).is_some_and(|outcome| outcome.is_err())
}

#[test]
fn skipped_zxid_check_allows_stale_read() {
    assert!(!reads_older_state(None));
    assert!(reads_older_state(Some(Bug::ServeAheadClient)));
}

/// Moves a client, so that its first server gets no more heartbeats. Returns whether the session
/// survives.
fn session_survives_move(bug: Option<Bug>) -> bool {
    let mut net = connected_ensemble(config_with(bug, 3, 1));
    net.call(0, "create -e /e").expect("the create succeeds");
    let Link::Connected(NodeId(server)) = net.client(0).link() else { panic!("connected") };
    net.submit_and_run(0, &format!("connect s{}", (server + 1) % 3 + 1), 20_000);
    net.paths(0) == ["/e"]
}

#[test]
fn follower_expiry_ends_live_session() {
    assert!(session_survives_move(None));
    assert!(!session_survives_move(Some(Bug::FollowerExpiry)));
}
