//! Recipes: elections, locks, queues, barriers and groups.

use synod_zookeeper::{ClientNote, EventKind, Note, Op, Path, Stage};

use super::net::Net;
use super::{config, serving};

fn acting(net: &Net, clients: u8) -> Vec<u8> {
    let acts = |index: &u8| {
        let recipe = net.client(*index).recipe().and_then(|recipe| recipe.contender());
        recipe.is_some_and(|contender| contender.stage == Stage::Acting)
    };
    (0..clients).filter(acts).collect()
}

fn wakeups(net: &Net, index: u8) -> u64 {
    net.client(index)
        .recipe()
        .and_then(|recipe| recipe.contender())
        .map_or(0, |contender| contender.wakeups)
}

/// Clients that begin to contend one after the other.
fn contending(recipe: &str, clients: u8) -> Net {
    let mut net = serving(config(3, clients));
    for index in 0..clients {
        net.submit(index, recipe);
        net.run_ms(100);
    }
    assert_eq!(acting(&net, clients), [0], "the first to come");
    net
}

#[test]
fn five_candidates_and_the_leader_dies_one_watch_fires_and_the_next_leads() {
    let mut net = contending("elect /election", 5);
    let from = net.outputs.len();
    net.crash("c1");
    net.run_ms(10_000);
    assert!(net.is_acting(1), "the next in order");
    let wakeups: Vec<usize> = (1..5).map(|index| net.events_since(index, from).len()).collect();
    assert_eq!(wakeups, [1, 0, 0, 0], "and nobody else is woken");
}

#[test]
fn with_the_herd_everybody_is_woken() {
    let mut net = contending("herd /election", 5);
    let from = net.outputs.len();
    net.crash("c1");
    net.run_ms(10_000);
    assert!(net.is_acting(1));
    let wakeups: Vec<usize> = (1..5).map(|index| net.events_since(index, from).len()).collect();
    assert_eq!(wakeups, [1, 1, 1, 1]);
}

#[test]
fn a_predecessor_that_goes_while_it_is_not_first_promotes_nobody() {
    let mut net = contending("elect /election", 4);
    net.crash("c2");
    net.run_ms(10_000);
    assert_eq!(acting_alive(&net, [0, 2, 3]), [0], "the leader goes on");
    assert_eq!(wakeups(&net, 2), 1, "who was behind it looks again");
    net.crash("c1");
    net.run_ms(10_000);
    assert_eq!(acting_alive(&net, [2, 3, 3]), [2]);
}

fn acting_alive(net: &Net, clients: [u8; 3]) -> Vec<u8> {
    let mut acting: Vec<u8> = clients.into_iter().filter(|index| net.is_acting(*index)).collect();
    acting.dedup();
    acting
}

#[test]
fn a_lock_goes_from_hand_to_hand() {
    let mut net = contending("lock /lock", 3);
    for (index, next) in [(0, vec![1]), (1, vec![2]), (2, vec![])] {
        net.submit(index, "unlock");
        net.run_ms(200);
        assert_eq!(acting(&net, 3), next);
    }
    assert_eq!(net.paths(0), ["/lock"], "nothing is left behind");
}

#[test]
fn readers_share_a_lock_and_a_writer_waits_for_them() {
    let mut net = serving(config(3, 5));
    for (index, recipe) in
        ["read-lock /l", "read-lock /l", "write-lock /l", "read-lock /l", "write-lock /l"]
            .iter()
            .enumerate()
    {
        net.submit(u8::try_from(index).unwrap(), recipe);
        net.run_ms(100);
    }
    assert_eq!(acting(&net, 5), [0, 1], "the third reader came after a writer");
    net.submit(0, "unlock");
    net.run_ms(200);
    assert_eq!(acting(&net, 5), [1]);
    net.submit(1, "unlock");
    net.run_ms(200);
    assert_eq!(acting(&net, 5), [2], "the writer alone");
    net.submit(2, "unlock");
    net.run_ms(200);
    assert_eq!(acting(&net, 5), [3]);
    net.submit(3, "unlock");
    net.run_ms(200);
    assert_eq!(acting(&net, 5), [4]);
}

#[test]
fn who_is_suspended_stops_acting_and_goes_on_in_the_same_session() {
    let mut net = contending("elect /election", 2);
    let client = net.servers();
    let from = net.outputs.len();
    net.isolate(client);
    net.run_ms(10);
    assert!(acting(&net, 2).is_empty(), "it cannot know whether its session lives");
    net.heal();
    net.run_ms(2_500);
    assert_eq!(acting(&net, 2), [0]);
    assert!(net.events_since(1, from).is_empty(), "nobody was woken");
}

#[test]
fn a_client_that_lost_its_session_rejoins_at_the_end() {
    let mut net = contending("elect /election", 3);
    let client = net.servers();
    net.isolate(client);
    net.run_ms(10_000);
    assert_eq!(acting(&net, 3), [1]);
    net.heal();
    net.run_ms(5_000);
    assert_eq!(acting(&net, 3), [1], "the old leader leads no more");
    net.crash(client + 1);
    net.run_ms(10_000);
    assert!(net.is_acting(2), "and stands behind those who waited");
}

#[test]
fn a_lost_create_reply_is_made_up_for_by_the_guid() {
    let mut net = serving(config(3, 1));
    net.call_op(0, "create /lock").unwrap();
    net.submit(0, "lock /lock");
    // It creates the root, then its own node. The answer to the second request is lost.
    let client = net.servers();
    let created = |net: &Net| {
        net.count_requests(
            0,
            |op| matches!(&**op, Op::Create { path, .. } if path.as_str() != "/lock"),
        )
    };
    while created(&net) == 0 {
        net.run_ms(1);
    }
    net.run_ms(2);
    net.isolate(client);
    net.run_ms(100);
    net.heal();
    net.run_ms(2_500);
    assert!(net.noted(client, |note| matches!(note, Note::Client(ClientNote::FoundByGuid { .. }))));
    assert_eq!(created(&net), 1, "it was not created again");
    assert_eq!((acting(&net, 1), net.paths(0).len()), (vec![0], 2));
}

#[test]
fn each_thing_in_a_queue_is_taken_once_and_in_order() {
    let mut net = serving(config(3, 4));
    net.call_op(0, "create /queue").unwrap();
    for item in ["one", "two"] {
        net.call_op(0, &format!("create -s /queue/item- {item}")).unwrap();
    }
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
    net.call_op(0, "create -s /queue/item- three").unwrap();
    net.run_ms(200);
    assert_eq!(dequeued(&net), ["one", "two", "three"], "the third waited for it");
    assert_eq!(net.paths(0), ["/queue"]);
}

#[test]
fn a_barrier_holds_until_it_is_gone() {
    let mut net = serving(config(3, 3));
    net.call_op(0, "create /barrier").unwrap();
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
    net.call_op(0, "delete /barrier").unwrap();
    net.run_ms(100);
    assert_eq!(passed(&net), 2);
}

#[test]
fn a_group_knows_its_members() {
    let mut net = serving(config(3, 3));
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
fn a_recipe_that_begins_without_a_server_goes_on_with_the_session_that_there_is() {
    let mut net = serving(config(3, 1));
    let client = net.servers();
    net.isolate(client);
    net.run_ms(50);
    net.submit(0, "elect /election");
    net.heal();
    net.run_ms(2_500);
    assert_eq!(acting(&net, 1), [0]);
}

#[test]
fn a_create_that_is_still_on_its_way_is_waited_for() {
    let mut net = serving(config(3, 1));
    let (client, leader) = (net.servers(), net.leader().unwrap());
    let follower = (0..3).find(|id| *id != leader).unwrap();
    net.call_op(0, "create /lock").unwrap();
    net.submit(0, &format!("connect s{}", follower + 1));
    net.run_ms(3_000);
    // All disks are slow, so the node is created long after the request.
    net.submit(0, "lock /lock");
    let created = |net: &Net| {
        net.count_requests(
            0,
            |op| matches!(&**op, Op::Create { path, .. } if path.as_str() != "/lock"),
        )
    };
    while created(&net) == 0 {
        net.run_ms(1);
    }
    (0..3).for_each(|id| net.stall(id));
    net.run_ms(5);
    net.break_stream(client, follower);
    net.submit(0, &format!("connect s{}", follower + 1));
    net.run_ms(300);
    (0..3).for_each(|id| net.sync(id));
    net.run_ms(2_000);
    assert_eq!((acting(&net, 1), net.paths(0).len()), (vec![0], 2), "{:?}", net.paths(0));
}

#[test]
fn a_client_that_restarts_a_recipe_first_releases_its_znode() {
    let mut net = contending("elect /election", 2);
    let client = net.servers();
    // The release is lost on the way, with its connection.
    net.submit(0, "release");
    net.isolate(client);
    net.submit(0, "elect /election");
    net.run_ms(50);
    net.heal();
    net.run_ms(3_000);
    assert_eq!(acting(&net, 2), [1], "the other one leads");
    assert_eq!(net.paths(0).len(), 3, "one node for each, and the one above them");
}

#[test]
fn who_runs_already_goes_on() {
    let mut net = contending("elect /election", 2);
    net.submit(0, "elect /election");
    net.run_ms(500);
    assert_eq!((acting(&net, 2), net.paths(0).len()), (vec![0], 3));
}

/// Waits until a client has asked to create its own node below this one, and has no answer yet.
fn run_until_create(net: &mut Net, index: u8, root: &str) {
    let below = |path: &Path| path.as_str().starts_with(&format!("{root}/"));
    while net.count_requests(index, |op| matches!(&**op, Op::Create { path, .. } if below(path)))
        == 0
    {
        net.run_ms(1);
    }
}

#[test]
fn another_recipe_begins_once_the_node_of_the_last_is_known_and_gone() {
    let mut net = contending("lock /lock", 2);
    net.submit(0, "unlock");
    net.run_ms(200);
    assert_eq!(acting(&net, 2), [1]);
    net.submit(0, "elect /election");
    run_until_create(&mut net, 0, "/election");
    net.submit(0, "lock /lock");
    net.run_ms(500);
    assert_eq!(acting(&net, 2), [1], "the first of an election has no lock by that");
    let election = |path: &&String| path.starts_with("/election/");
    assert_eq!(net.paths(0).iter().filter(election).count(), 0, "{:?}", net.paths(0));
    net.submit(1, "unlock");
    net.run_ms(200);
    assert_eq!(acting(&net, 2), [0]);
}

#[test]
fn who_gives_up_before_its_node_is_known_leaves_none_behind() {
    for lost in [false, true] {
        let mut net = serving(config(3, 2));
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
        assert_eq!(net.paths(0), ["/lock"], "its answer was lost: {lost}");
        net.submit(1, "lock /lock");
        net.run_ms(500);
        assert_eq!(acting(&net, 2), [1]);
    }
}

#[test]
fn who_leaves_a_group_takes_nothing_out_of_a_queue_by_that() {
    let mut net = serving(config(3, 1));
    net.submit(0, "join /group one");
    net.run_ms(500);
    assert_eq!(net.paths(0), ["/group", "/group/one"]);
    net.submit(0, "take /queue");
    net.run_ms(500);
    let dequeued = |note: &Note| matches!(note, Note::Client(ClientNote::Dequeued { .. }));
    assert!(!net.noted(net.servers(), dequeued), "the queue is empty");
    assert_eq!(net.paths(0), ["/group", "/queue"]);
    net.call_op(0, "create -s /queue/item- one").unwrap();
    net.run_ms(500);
    assert!(net.noted(net.servers(), dequeued));
}

#[test]
fn who_leaves_a_group_while_it_joins_is_no_member() {
    let mut net = serving(config(3, 1));
    net.submit(0, "join /group one");
    net.submit(0, "leave");
    net.run_ms(500);
    assert_eq!(net.paths(0), ["/group"]);
    net.submit(0, "join /group one");
    net.run_ms(500);
    assert_eq!(net.paths(0), ["/group", "/group/one"]);
}

#[test]
fn who_takes_from_a_queue_takes_one_thing() {
    let mut net = serving(config(3, 3));
    for item in ["one", "two", "three"] {
        net.call_op(0, &format!("create /queue-{item}")).unwrap();
    }
    net.call_op(0, "create /queue").unwrap();
    for item in ["one", "two", "three"] {
        net.call_op(0, &format!("create -s /queue/item- {item}")).unwrap();
    }
    (1..3).for_each(|index| net.submit(index, "take /queue"));
    net.run_ms(1_000);
    assert_eq!(
        net.call_op(0, "ls /queue").map(|_| net.paths(0).len()),
        Ok(5),
        "{:?}",
        net.paths(0)
    );
    net.submit(1, "take /queue");
    net.run_ms(1_000);
    assert!(!net.paths(0).iter().any(|path| path.contains("item")), "it asked once more");
}

#[test]
fn who_lost_its_session_waits_with_a_node_of_the_new_one() {
    let mut net = contending("elect /election", 3);
    let client = net.servers() + 1;
    // The client has a new session before the node of its old one is gone.
    net.submit(1, "renew");
    net.run_ms(1_000);
    let znodes: Vec<String> =
        net.paths(0).into_iter().filter(|path| path.contains("/c2.")).collect();
    assert_eq!(znodes.len(), 2, "the old one stays until its session ends: {znodes:?}");
    assert!(net.noted(client, |note| matches!(note, Note::Client(ClientNote::WrongOwner { .. }))));
    net.run_ms(10_000);
    net.submit(0, "release");
    net.run_ms(500);
    assert_eq!(acting(&net, 3), [2], "who came before that leads");
    assert_eq!(wakeups(&net, 1), 0, "and nobody else is woken");
}

#[test]
fn a_recipe_makes_all_that_is_missing_above_it_and_gives_up_where_nothing_can_be() {
    let mut net = serving(config(3, 4));
    for (index, recipe) in (0..).zip(["elect /a/b", "join /c/d one", "take /e/f"]) {
        net.submit(index, recipe);
    }
    net.run_ms(1_000);
    assert_eq!(acting(&net, 1), [0]);
    let paths = net.paths(0);
    for path in ["/a/b", "/c/d/one", "/e/f"] {
        assert!(paths.iter().any(|other| other == path), "{path} in {paths:?}");
    }
    net.call_op(3, "create -e /brief").unwrap();
    net.call_op(3, "create /full").unwrap();
    net.call_op(3, "create /full/item-1").unwrap();
    net.call_op(3, "create /full/item-1/part").unwrap();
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
        net.submit(3, recipe);
        net.run_ms(1_000);
        let requests = net.count_requests(3, |_| true) - before;
        assert!(requests < 8, "{recipe}: it asks for ever, {requests} times in a second");
    }
}

#[test]
fn who_leaves_without_having_had_its_name_leaves_the_node_of_who_has_it() {
    for leaves_at_once in [false, true] {
        let mut net = serving(config(3, 2));
        net.submit(0, "join /group one");
        net.run_ms(500);
        net.submit(1, "join /group one");
        if !leaves_at_once {
            net.run_ms(500);
        }
        net.submit(1, "leave");
        net.run_ms(500);
        assert_eq!(net.paths(0), ["/group", "/group/one"]);
        net.submit(0, "leave");
        net.run_ms(500);
        assert_eq!(net.paths(0), ["/group"]);
    }
}

#[test]
fn who_waits_for_a_name_has_it_next_whatever_was_written_there() {
    let mut net = serving(config(3, 2));
    net.submit(0, "join /group one");
    net.run_ms(500);
    net.submit(1, "join /group one");
    net.run_ms(500);
    net.call_op(0, "set /group/one busy").unwrap();
    net.run_ms(500);
    net.submit(0, "leave");
    net.run_ms(500);
    assert_eq!(net.paths(0), ["/group", "/group/one"]);
}
