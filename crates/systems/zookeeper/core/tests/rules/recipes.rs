//! Recipes: elections, locks, queues, barriers and groups.

use synod_zookeeper::{ClientNote, EventKind, Note, Op, Path};

use super::net::Net;
use super::{config, connected_ensemble};

/// The clients that lead or hold the lock.
fn holders(net: &Net, clients: u8) -> Vec<u8> {
    (0..clients).filter(|index| net.is_holder(*index)).collect()
}

fn wakeups(net: &Net, index: u8) -> u64 {
    net.client(index).recipe().and_then(|it| it.contender()).map_or(0, |it| it.wakeups)
}

/// Clients that join a recipe one after another.
fn with_contenders(recipe: &str, clients: u8) -> Net {
    let mut net = connected_ensemble(config(3, clients));
    for index in 0..clients {
        net.submit_and_run(index, recipe, 100);
    }
    assert_eq!(holders(&net, clients), [0], "the first contender wins");
    net
}

#[test]
fn watching_predecessor_avoids_herd_effect() {
    for (recipe, expected) in [("elect /election", [1, 0, 0, 0]), ("herd /election", [1; 4])] {
        let mut net = with_contenders(recipe, 5);
        let from = net.outputs.len();
        net.crash("c1");
        net.run_ms(10_000);
        assert!(net.is_holder(1), "{recipe}: the successor leads");
        let events = [1, 2, 3, 4].map(|index| net.events_since(index, from).len());
        assert_eq!(events, expected, "{recipe}");
    }
}

#[test]
fn waiter_crash_promotes_nobody() {
    let mut net = with_contenders("elect /election", 4);
    net.crash("c2");
    net.run_ms(10_000);
    assert_eq!([0, 2, 3].map(|index| net.is_holder(index)), [true, false, false], "same leader");
    assert_eq!(wakeups(&net, 2), 1, "the successor lists the znodes again");
    net.crash("c1");
    net.run_ms(10_000);
    assert_eq!([2, 3].map(|index| net.is_holder(index)), [true, false]);
}

#[test]
fn lock_passes_in_fifo_order() {
    let mut net = with_contenders("lock /lock", 3);
    for (index, next) in [(0, vec![1]), (1, vec![2]), (2, vec![])] {
        net.submit_and_run(index, "unlock", 200);
        assert_eq!(holders(&net, 3), next);
    }
    assert_eq!(net.paths(0), ["/lock"], "no znode is left behind");
}

#[test]
fn readers_share_and_writers_exclude() {
    let mut net = connected_ensemble(config(3, 5));
    let recipes =
        ["read-lock /l", "read-lock /l", "write-lock /l", "read-lock /l", "write-lock /l"];
    for (index, recipe) in (0..).zip(recipes) {
        net.submit_and_run(index, recipe, 100);
    }
    assert_eq!(holders(&net, 5), [0, 1], "the third reader came after a writer");
    for (index, next) in [(0, 1), (1, 2), (2, 3), (3, 4)] {
        net.submit_and_run(index, "unlock", 200);
        assert_eq!(holders(&net, 5), [next], "after client {index} unlocks");
    }
}

#[test]
fn suspended_leader_pauses_and_resumes() {
    let mut net = with_contenders("elect /election", 2);
    let client = net.servers();
    let from = net.outputs.len();
    net.isolate(client);
    net.run_ms(10);
    assert!(holders(&net, 2).is_empty(), "the session may have expired");
    net.heal();
    net.run_ms(2_500);
    assert_eq!(holders(&net, 2), [0]);
    assert!(net.events_since(1, from).is_empty(), "nobody was woken");
}

#[test]
fn expired_leader_rejoins_at_end_of_queue() {
    let mut net = with_contenders("elect /election", 3);
    let client = net.servers();
    net.isolate(client);
    net.run_ms(10_000);
    assert_eq!(holders(&net, 3), [1]);
    net.heal();
    net.run_ms(5_000);
    assert_eq!(holders(&net, 3), [1], "the old leader does not lead again");
    net.crash(client + 1);
    net.run_ms(10_000);
    assert!(net.is_holder(2), "the old leader queues behind the waiters");
}

#[test]
fn guid_recovers_lost_create_reply() {
    let mut net = connected_ensemble(config(3, 1));
    net.call(0, "create /lock").unwrap();
    net.submit(0, "lock /lock");
    // The client creates the root, then its own znode. The second reply is lost.
    let client = net.servers();
    run_until_create(&mut net, 0, "/lock");
    net.run_ms(2);
    net.isolate(client);
    net.run_ms(100);
    net.heal();
    net.run_ms(2_500);
    let found = |note: &Note| matches!(note, Note::Client(ClientNote::FoundByGuid { .. }));
    assert!(net.has_note(client, found));
    assert_eq!(count_creates(&net, 0, "/lock"), 1, "the create is not repeated");
    assert_eq!((holders(&net, 1), net.paths(0).len()), (vec![0], 2));
}

#[test]
fn queue_delivers_once_in_order() {
    let mut net = connected_ensemble(config(3, 4));
    net.call_all(0, &["create /queue", "create -s /queue/item- one", "create -s /queue/item- two"]);
    (1..4).for_each(|index| net.submit(index, "take /queue"));
    net.run_ms(500);
    let dequeued = |net: &Net| -> Vec<String> {
        let dequeued = net.notes.iter().filter_map(|(.., note)| match note {
            Note::Client(ClientNote::Dequeued { data, .. }) => Some(data.to_string()),
            _ => None,
        });
        dequeued.collect()
    };
    assert_eq!(dequeued(&net), ["one", "two"]);
    net.call(0, "create -s /queue/item- three").unwrap();
    net.run_ms(200);
    assert_eq!(dequeued(&net), ["one", "two", "three"], "the third consumer was waiting");
    assert_eq!(net.paths(0), ["/queue"]);
}

#[test]
fn barrier_blocks_until_deleted() {
    let mut net = connected_ensemble(config(3, 3));
    net.call(0, "create /barrier").unwrap();
    net.submit(1, "await /barrier");
    net.submit(2, "await /barrier");
    net.run_ms(1_000);
    let passed = |net: &Net| {
        let passed = |(.., note): &&(_, _, Note)| {
            matches!(note, Note::Client(ClientNote::PassedBarrier { .. }))
        };
        net.notes.iter().filter(passed).count()
    };
    assert_eq!(passed(&net), 0);
    net.call(0, "delete /barrier").unwrap();
    net.run_ms(100);
    assert_eq!(passed(&net), 2);
}

#[test]
fn group_tracks_membership() {
    let mut net = connected_ensemble(config(3, 3));
    (0..3).for_each(|index| net.submit(index, &format!("join /group m{index}")));
    net.run_ms(500);
    let counts = |net: &Net, index: u8| -> Option<u32> {
        let id = protocol::NodeId(net.servers() + index);
        net.notes.iter().rev().find_map(|(_, node, note)| match note {
            Note::Client(ClientNote::Members { count, .. }) if *node == id => Some(*count),
            _ => None,
        })
    };
    assert_eq!([0, 1, 2].map(|index| counts(&net, index)), [Some(3); 3]);
    net.crash("c2");
    net.run_ms(10_000);
    assert_eq!(counts(&net, 0), Some(2));
    let received = |kind| net.events_since(0, 0).iter().any(|(_, other, _)| *other == kind);
    assert!(received(EventKind::Children));
}

#[test]
fn recipe_starts_while_disconnected() {
    let mut net = connected_ensemble(config(3, 1));
    let client = net.servers();
    net.isolate(client);
    net.run_ms(50);
    net.submit(0, "elect /election");
    net.heal();
    net.run_ms(2_500);
    assert_eq!(holders(&net, 1), [0]);
}

#[test]
fn reconnect_awaits_in_flight_create() {
    let mut net = connected_ensemble(config(3, 1));
    let (client, leader) = (net.servers(), net.leader().unwrap());
    let follower = (0..3).find(|id| *id != leader).unwrap();
    net.call(0, "create /lock").unwrap();
    net.submit_and_run(0, &format!("connect s{}", follower + 1), 3_000);
    // All disks stall, so the znode is created long after the request.
    net.submit(0, "lock /lock");
    run_until_create(&mut net, 0, "/lock");
    (0..3).for_each(|id| net.stall_disk(id));
    net.run_ms(5);
    net.break_stream(client, follower);
    net.submit_and_run(0, &format!("connect s{}", follower + 1), 300);
    (0..3).for_each(|id| net.sync(id));
    net.run_ms(2_000);
    assert_eq!((holders(&net, 1), net.paths(0).len()), (vec![0], 2), "{:?}", net.paths(0));
}

#[test]
fn restarted_recipe_releases_first() {
    let mut net = with_contenders("elect /election", 2);
    let client = net.servers();
    // The release is lost with the connection.
    net.submit(0, "release");
    net.isolate(client);
    net.submit_and_run(0, "elect /election", 50);
    net.heal();
    net.run_ms(3_000);
    assert_eq!(holders(&net, 2), [1], "the other client leads");
    assert_eq!(net.paths(0).len(), 3, "one znode for each client, and their parent");
}

#[test]
fn repeated_elect_is_idempotent() {
    let mut net = with_contenders("elect /election", 2);
    net.submit_and_run(0, "elect /election", 500);
    assert_eq!((holders(&net, 2), net.paths(0).len()), (vec![0], 3));
}

/// The number of znodes that a client has asked to create under `root`.
fn count_creates(net: &Net, index: u8, root: &str) -> u64 {
    let below = |path: &Path| path.as_str().starts_with(&format!("{root}/"));
    net.count_requests(index, |op| matches!(op, Op::Create { path, .. } if below(path)))
}

/// Runs until a client has sent the create for its znode under `root`, but has no reply yet.
fn run_until_create(net: &mut Net, index: u8, root: &str) {
    while count_creates(net, index, root) == 0 {
        net.run_ms(1);
    }
}

#[test]
fn next_recipe_waits_for_release() {
    let mut net = with_contenders("lock /lock", 2);
    net.submit_and_run(0, "unlock", 200);
    assert_eq!(holders(&net, 2), [1]);
    net.submit(0, "elect /election");
    run_until_create(&mut net, 0, "/election");
    net.submit_and_run(0, "lock /lock", 500);
    assert_eq!(holders(&net, 2), [1], "winning an election grants no lock");
    let election = |path: &&String| path.starts_with("/election/");
    assert_eq!(net.paths(0).iter().filter(election).count(), 0, "{:?}", net.paths(0));
    net.submit_and_run(1, "unlock", 200);
    assert_eq!(holders(&net, 2), [0]);
}

#[test]
fn early_unlock_leaves_no_znode() {
    for lost in [false, true] {
        let mut net = connected_ensemble(config(3, 2));
        let client = net.servers();
        net.submit(0, "lock /lock");
        run_until_create(&mut net, 0, "/lock");
        net.submit(0, "unlock");
        if lost {
            net.run_ms(2);
            net.isolate(client);
            net.run_ms(100);
            net.heal();
        }
        net.run_ms(2_500);
        assert_eq!(net.paths(0), ["/lock"], "reply lost: {lost}");
        net.submit_and_run(1, "lock /lock", 500);
        assert_eq!(holders(&net, 2), [1]);
    }
}

#[test]
fn leaving_group_is_not_reported_as_dequeue() {
    let mut net = connected_ensemble(config(3, 1));
    net.submit_and_run(0, "join /group one", 500);
    assert_eq!(net.paths(0), ["/group", "/group/one"]);
    net.submit_and_run(0, "take /queue", 500);
    let dequeued = |note: &Note| matches!(note, Note::Client(ClientNote::Dequeued { .. }));
    assert!(!net.has_note(net.servers(), dequeued), "the queue is empty");
    assert_eq!(net.paths(0), ["/group", "/queue"]);
    net.call(0, "create -s /queue/item- one").unwrap();
    net.run_ms(500);
    assert!(net.has_note(net.servers(), dequeued));
}

#[test]
fn leave_during_join_removes_member() {
    let mut net = connected_ensemble(config(3, 1));
    net.submit(0, "join /group one");
    net.submit(0, "leave");
    net.run_ms(500);
    assert_eq!(net.paths(0), ["/group"]);
    net.submit_and_run(0, "join /group one", 500);
    assert_eq!(net.paths(0), ["/group", "/group/one"]);
}

#[test]
fn take_dequeues_one_element() {
    let mut net = connected_ensemble(config(3, 3));
    net.call_all(0, &["create /queue-one", "create /queue-two", "create /queue-three"]);
    net.call(0, "create /queue").unwrap();
    for item in ["one", "two", "three"] {
        net.call(0, &format!("create -s /queue/item- {item}")).unwrap();
    }
    (1..3).for_each(|index| net.submit(index, "take /queue"));
    net.run_ms(1_000);
    assert_eq!(net.call(0, "ls /queue").map(|_| net.paths(0).len()), Ok(5), "{:?}", net.paths(0));
    net.submit_and_run(1, "take /queue", 1_000);
    assert!(!net.paths(0).iter().any(|path| path.contains("item")), "a repeated take runs again");
}

#[test]
fn renewed_session_creates_new_znode() {
    let mut net = with_contenders("elect /election", 3);
    let client = net.servers() + 1;
    // The client has a new session before the znode of its old one is deleted.
    net.submit_and_run(1, "renew", 1_000);
    let znodes: Vec<String> =
        net.paths(0).into_iter().filter(|path| path.contains("/c2.")).collect();
    assert_eq!(znodes.len(), 2, "the old znode remains until its session expires: {znodes:?}");
    let wrong_owner = |note: &Note| matches!(note, Note::Client(ClientNote::WrongOwner { .. }));
    assert!(net.has_note(client, wrong_owner));
    net.run_ms(10_000);
    net.submit_and_run(0, "release", 500);
    assert_eq!(holders(&net, 3), [2], "the earlier contender leads");
    assert_eq!(wakeups(&net, 1), 0, "no other client is woken");
}

#[test]
fn recipes_create_parents_or_abort() {
    let mut net = connected_ensemble(config(3, 4));
    for (index, recipe) in (0..).zip(["elect /a/b", "join /c/d one", "take /e/f"]) {
        net.submit(index, recipe);
    }
    net.run_ms(1_000);
    assert_eq!(holders(&net, 1), [0]);
    let paths = net.paths(0);
    for path in ["/a/b", "/c/d/one", "/e/f"] {
        assert!(paths.iter().any(|other| other == path), "{path} in {paths:?}");
    }
    net.call_all(3, &["create -e /brief", "create /full"]);
    net.call_all(3, &["create /full/item-1", "create /full/item-1/part"]);
    for recipe in [
        "elect /brief",
        "elect /brief/election",
        "elect /election/",
        "elect /zookeeper/election",
        "join /brief one",
        "join /brief/group one",
        "join /group/ one",
        "join /group one/",
        "take /brief/queue",
        "take /queue/",
        "take /full",
        "await /barrier/",
    ] {
        let before = net.count_requests(3, |_| true);
        net.submit_and_run(3, recipe, 1_000);
        let requests = net.count_requests(3, |_| true) - before;
        assert!(requests < 8, "{recipe}: retries for ever, {requests} requests in a second");
    }
}

#[test]
fn leave_keeps_other_sessions_znode() {
    for leaves_at_once in [false, true] {
        let mut net = connected_ensemble(config(3, 2));
        net.submit_and_run(0, "join /group one", 500);
        net.submit(1, "join /group one");
        if !leaves_at_once {
            net.run_ms(500);
        }
        net.submit_and_run(1, "leave", 500);
        assert_eq!(net.paths(0), ["/group", "/group/one"]);
        net.submit_and_run(0, "leave", 500);
        assert_eq!(net.paths(0), ["/group"]);
    }
}

#[test]
fn member_with_duplicate_name_joins_when_first_leaves() {
    let mut net = connected_ensemble(config(3, 2));
    net.submit_and_run(0, "join /group one", 500);
    net.submit_and_run(1, "join /group one", 500);
    net.call(0, "set /group/one busy").unwrap();
    net.run_ms(500);
    net.submit_and_run(0, "leave", 500);
    assert_eq!(net.paths(0), ["/group", "/group/one"]);
}
