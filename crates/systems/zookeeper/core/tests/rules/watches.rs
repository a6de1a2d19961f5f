//! Watches. Recordings of a real server cover the basic cases.

use synod_zookeeper::{EventKind, Output};

use super::net::{Net, Notification};
use super::{config, connected_ensemble};

fn ensemble() -> Net {
    connected_ensemble(config(3, 2))
}

fn event(watcher: &str, kind: EventKind, path: &str) -> Notification {
    (watcher.to_owned(), kind, path.to_owned())
}

#[test]
fn event_precedes_new_data() {
    let mut net = ensemble();
    net.call(0, "create /a old").unwrap();
    net.call(1, "get -w /a").unwrap();
    let from = net.outputs.len();
    net.submit(0, "set /a new");
    // The client reads continuously. The first reply with the new data must follow the event.
    for _ in 0..20 {
        net.submit_and_run(1, "get /a", 1);
    }
    net.run_ms(100);
    let client = protocol::NodeId(net.servers() + 1);
    let mut notified = false;
    let mut fresh_reads = 0;
    for (_, node, output) in &net.outputs[from..] {
        match output {
            Output::Notified { .. } if *node == client => notified = true,
            Output::Completed {
                outcome: Ok(synod_zookeeper::Response::Data { data, .. }), ..
            } if *node == client && &**data == "new" => {
                assert!(notified, "the new data came before the event");
                fresh_reads += 1;
            }
            _ => {}
        }
    }
    assert!(notified && 0 < fresh_reads);
}

#[test]
fn removed_watch_never_fires() {
    let mut net = ensemble();
    net.call(0, "create /a").unwrap();
    net.call_all(1, &["get -w /a", "ls -w /a", "addWatch /a", "removewatches /a"]);
    assert_eq!(net.call(1, "removewatches /a"), Err(synod_zookeeper::Code::NoWatcher));
    let from = net.outputs.len();
    net.call_all(0, &["set /a x", "create /a/b", "delete /a/b", "delete /a"]);
    // A reconnection does not restore them either.
    net.submit_and_run(1, "connect", 1_000);
    assert_eq!(net.events_since(1, from), []);
}

#[test]
fn own_watch_fires_before_reply() {
    let mut net = ensemble();
    net.call_all(0, &["create /a", "get -w /a"]);
    let from = net.outputs.len();
    net.call(0, "set /a x").unwrap();
    let order = net.outputs[from..].iter().filter_map(|(_, _, output)| match output {
        Output::Notified { .. } => Some("event"),
        Output::Completed { .. } => Some("reply"),
        _ => None,
    });
    assert_eq!(order.collect::<Vec<_>>(), ["event", "reply"]);
}

#[test]
fn events_follow_change_order() {
    let mut net = ensemble();
    net.call_all(0, &["create /a", "create /b", "create /c"]);
    net.call_all(1, &["get -w /a", "get -w /b", "get -w /c"]);
    let from = net.outputs.len();
    for text in ["set /c x", "set /a x", "delete /b"] {
        net.submit(0, text);
    }
    net.run_ms(100);
    let expected = [
        event("data", EventKind::Changed, "/c"),
        event("data", EventKind::Changed, "/a"),
        event("data", EventKind::Deleted, "/b"),
    ];
    assert_eq!(net.events_since(1, from), expected);
}

#[test]
fn restored_watches_report_missed_changes() {
    let mut net = ensemble();
    net.call_all(0, &["create /changed", "create /gone", "create /parent", "create /same"]);
    net.call_all(1, &["get -w /changed", "get -w /gone", "ls -w /parent", "get -w /same"]);
    for text in ["exists -w /new", "exists -w /brief"] {
        let (Ok(_) | Err(_)) = net.call(1, text);
    }
    let client = net.servers() + 1;
    net.isolate(client);
    net.call_all(0, &["set /changed x", "delete /gone", "create /parent/c", "create /new"]);
    net.call_all(0, &["create /brief", "delete /brief"]);
    let from = net.outputs.len();
    net.heal();
    net.run_ms(3_000);
    let mut missed = net.events_since(1, from);
    missed.sort();
    let mut expected = [
        event("data", EventKind::Changed, "/changed"),
        event("data", EventKind::Deleted, "/gone"),
        event("child", EventKind::Children, "/parent"),
        event("exists", EventKind::Created, "/new"),
    ];
    expected.sort();
    assert_eq!(missed, expected, "a znode created and deleted meanwhile is never reported");
    let from = net.outputs.len();
    net.call_all(0, &["set /same x", "create /brief"]);
    net.run_ms(100);
    let later =
        [event("data", EventKind::Changed, "/same"), event("exists", EventKind::Created, "/brief")];
    assert_eq!(net.events_since(1, from), later, "the other watches are still set");
}

#[test]
fn persistent_watch_survives_reconnect() {
    let mut net = ensemble();
    net.call(0, "create /a").unwrap();
    net.call(1, "addWatch -m PERSISTENT /a").unwrap();
    let from = net.outputs.len();
    net.call_all(0, &["set /a 1", "create /a/b", "set /a/b x", "set /a 2"]);
    let expected = [
        event("always", EventKind::Changed, "/a"),
        event("always", EventKind::Children, "/a"),
        event("always", EventKind::Changed, "/a"),
    ];
    assert_eq!(net.events_since(1, from), expected);
    net.submit_and_run(1, "connect", 3_000);
    let from = net.outputs.len();
    net.call(0, "set /a 3").unwrap();
    assert_eq!(net.events_since(1, from), [event("always", EventKind::Changed, "/a")]);
}

#[test]
fn recursive_watch_covers_descendants() {
    let mut net = ensemble();
    net.call(0, "create /a").unwrap();
    net.call(1, "addWatch -m PERSISTENT_RECURSIVE /a").unwrap();
    let from = net.outputs.len();
    net.call_all(0, &["create /a/b", "create /a/b/c", "set /a/b/c x"]);
    net.call_all(0, &["delete /a/b/c", "create /ab"]);
    let expected = [
        event("always", EventKind::Created, "/a/b"),
        event("always", EventKind::Created, "/a/b/c"),
        event("always", EventKind::Changed, "/a/b/c"),
        event("always", EventKind::Deleted, "/a/b/c"),
    ];
    assert_eq!(net.events_since(1, from), expected);
}

#[test]
fn session_close_fires_watches() {
    let mut net = ensemble();
    net.call(0, "create -e /e").unwrap();
    net.call(1, "get -w /e").unwrap();
    let from = net.outputs.len();
    net.call(0, "close").unwrap();
    net.run_ms(100);
    assert_eq!(net.events_since(1, from), [event("data", EventKind::Deleted, "/e")]);
}
