//! The picture and its panels.

use playback::Simulation;
use scene::{Actor, Panel, Tally, TreePanel, Window};

use crate::support::{play_to, saved_run};

/// A run of three servers and one client, with these interventions by time in milliseconds.
fn run_until(script: &[(u64, &str)], to_ms: u64) -> Simulation {
    play_to(&saved_run(&[("clients", "1")], script), to_ms * 1_000)
}

fn tree(simulation: &mut Simulation, server: u8) -> TreePanel {
    let frame = simulation.frame(Window { tree_of: Some(server), ..Window::default() });
    assert!(frame.skipped.is_empty(), "{:?}", frame.skipped);
    let Panel::Tree(tree) = &frame.scene.panels[0] else { panic!("the tree comes first") };
    tree.clone()
}

/// The znodes that this server's tree marks as different on other servers.
fn differing(tree: &TreePanel) -> Vec<(String, String)> {
    let nodes = tree.nodes.iter().filter(|node| !node.differs.is_empty());
    nodes.map(|node| (node.path.clone(), node.differs.clone())).collect()
}

#[test]
fn marks_differences_between_trees() {
    // s3 leads, and c1 is connected to s1. s2 is paused after the first two writes.
    let script = [
        (500, "c1 create /old"),
        (600, "c1 create /both"),
        (700, "pause s2"),
        (710, "c1 delete /old"),
        (750, "c1 create /new"),
    ];
    let mut simulation = run_until(&script, 900);
    let entry = |path: &str, text: &str| (path.to_owned(), text.to_owned());
    let [behind, ahead] = [1, 2].map(|server| differing(&tree(&mut simulation, server)));
    assert!(behind.contains(&entry("/new", "s1 has it already · s3 has it already")), "{behind:?}");
    assert!(behind.contains(&entry("/old", "deleted on s1 · deleted on s3")), "{behind:?}");
    assert!(ahead.contains(&entry("/new", "not applied on s2")), "{ahead:?}");
    assert!(ahead.contains(&entry("/old", "s2 still has it")), "{ahead:?}");
    assert!(![&behind, &ahead].iter().any(|marks| marks.iter().any(|(path, _)| path == "/both")));
}

#[test]
fn restarted_server_shows_loaded_log() {
    let script = [
        (500, "c1 create /a"),
        (600, "crash s2"),
        (650, "c1 create /b"),
        (700, "isolate s2"),
        (710, "restart s2"),
    ];
    let mut simulation = run_until(&script, 800);
    let isolated = tree(&mut simulation, 1);
    let paths: Vec<&str> = isolated.nodes.iter().map(|node| &*node.path).collect();
    assert_eq!(paths, ["/", "/a", "/b"], "only the other servers have /b");
    let expected = ("/b".to_owned(), "s1 has it already · s3 has it already".to_owned());
    assert_eq!(differing(&isolated), [expected]);
}

#[test]
fn new_leader_knows_follower_progress() {
    let script = [(500, "c1 create /a"), (600, "c1 close"), (700, "crash s3")];
    let simulation = run_until(&script, 1_500);
    let panels = simulation.frame(Window::default()).scene.panels;
    let Some(Panel::Log(logs)) = panels.last() else { panic!("the logs come last") };
    let matched: Vec<u64> =
        logs.rows.iter().filter_map(|row| row.progress).map(|progress| progress.matched).collect();
    assert_eq!(matched, [logs.last], "the follower has the whole log");
}

fn actor(simulation: &mut Simulation, name: &str) -> Actor {
    let mut actors = simulation.frame(Window::default()).scene.actors.into_iter();
    actors.find(|actor| actor.name == name).expect("the actor exists")
}

fn state(actor: &Actor) -> Vec<&str> {
    actor.state.iter().map(|line| &*line.text).collect()
}

#[test]
fn leader_tallies_pending_acks() {
    let script = [(500, "pause s1"), (500, "pause s2"), (500, "c1 create /a")];
    let mut simulation = run_until(&script, 560);
    let leader = actor(&mut simulation, "s3");
    assert_eq!(state(&leader), ["committed 1:1", "pending 1:2"]);
    assert_eq!(leader.tally, Some(Tally::new("ACKs", 1, 3, 2)));
    let packets = simulation.frame(Window::default()).scene.packets;
    let tags: Vec<&str> = packets.iter().map(|it| &*it.tag).filter(|tag| !tag.is_empty()).collect();
    assert_eq!(tags, ["PROPOSAL 1:2"; 2], "pings have no tag");
}

#[test]
fn client_shows_znode_and_server() {
    let holder = actor(&mut run_until(&[(500, "c1 lock /lock")], 1_000), "c1");
    assert_eq!(holder.role, "Lock holder");
    assert_eq!(state(&holder), ["owns lock-0", "connected to s3"]);
}

#[test]
fn tree_keeps_root_without_servers() {
    let script = [(500, "c1 create /a"), (600, "crash s1"), (600, "crash s2"), (600, "crash s3")];
    let tree = tree(&mut run_until(&script, 700), 0);
    let nodes: Vec<_> = tree.nodes.iter().map(|node| (&*node.path, &*node.description)).collect();
    assert_eq!(nodes, [("/", "no server running")]);
}
