//! The tree of keys or znodes, at the stops of the scenarios and between them: no link
//! crosses it, candidates stand in the order of their queue, and the cards agree with each other.
//! When it changes, whatever stays remains visible.

use playback::Seek;
use playback::spotlight::of_subjects;
use render::cast::{Colour, Paint};
use render::layout::tree::{LineKind, TreeCard, TreeLayout, TreeText, arrange};
use render::layout::{Layout, Route, Transition};
use render::svg::{self, Theme};
use run_format::SavedRun;
use scene::{PacketKind, Prominence, Rect, Scene, Subject, Tone, TreeChange, TreeNode, TreePanel};
use synod_catalog::{SYSTEMS, gallery};

use crate::harness::{Sim, scenario};
use crate::what_if::slide;

/// A desktop, the lecture view and a phone.
const STAGES: [(f64, f64); 3] = [(1280.0, 610.0), (960.0, 400.0), (360.0, 520.0)];

fn panel(scene: &Scene) -> &TreePanel {
    render::tree::panel(scene).expect("the system has a tree")
}

fn tree(layout: &Layout) -> &TreeLayout {
    layout.tree.as_ref().expect("the system has a tree")
}

/// A scenario with only the actions that build its queue.
fn queue(slug: &str) -> SavedRun {
    let mut run = scenario(slug);
    let question = run.script.iter().position(|action| !action.question.is_empty());
    run.script.truncate(question.expect("the scenario has a question"));
    run
}

/// The scene at a time, after these commands at theirs. Times are in milliseconds.
fn scene_after(slug: &str, commands: &[(u64, &str)], at_ms: u64) -> Scene {
    let mut sim = Sim::open(&queue(slug));
    for (ms, command) in commands {
        sim.seek(Seek::To(ms * 1_000));
        sim.intervene(command);
    }
    sim.seek(Seek::To(at_ms * 1_000));
    sim.frame().scene
}

/// The links that cross a branch, a card or a text, and the lines that cross a text.
fn crossings(scene: &Scene, layout: &Layout) -> Vec<String> {
    let tree = tree(layout);
    let labels = layout.placements.iter().flat_map(|it| &it.label.lines).map(|line| line.area);
    let texts: Vec<Rect> = tree.texts.iter().map(TreeText::bounds).chain(labels).collect();
    let crosses_text = |route: &Route| texts.iter().any(|text| route.crosses(text));
    let is_branch = |kind| matches!(kind, LineKind::Branch | LineKind::BrokenBranch);
    let mut failures = Vec::new();
    for link in layout.connections(scene) {
        let route = layout.route(link.from, link.to).expect("both ends are laid out");
        let branches = tree.lines.iter().filter(|line| is_branch(line.kind));
        if crosses_text(&route)
            || tree.cards.iter().any(|card| route.crosses(&card.bounds))
            || branches.flat_map(|it| it.route.points()).any(|at| route.distance(*at) < 8.0)
        {
            failures.push(format!("link {}-{}", link.from, link.to));
        }
    }
    failures
        .extend(tree.lines.iter().filter(|it| crosses_text(&it.route)).map(|it| it.key.clone()));
    failures
}

#[test]
#[ignore = "slow: goes through the built-in scenarios"]
fn no_link_crosses_the_tree_or_a_label() {
    let cards = SYSTEMS.iter().filter(|system| system.has_tree).flat_map(gallery);
    let mut failures = Vec::new();
    let mut messages = 0;
    for run in cards.map(|card| card.run) {
        let mut sim = Sim::open(&run);
        let mut scenes = Vec::new();
        for _ in run.script.iter().filter(|action| action.is_stop()) {
            sim.seek(Seek::NextStop);
            scenes.push(sim.frame().scene);
        }
        let samples = test_tier::pick(5, 200);
        let end_us = sim.frame().scene.at_us;
        for sample in 1..samples {
            sim.seek(Seek::To(end_us * sample / samples));
            scenes.push(sim.frame().scene);
        }
        for scene in scenes.iter().filter(|scene| render::tree::panel(scene).is_some()) {
            messages += scene.packets.len();
            for (width, height) in STAGES {
                let context = format!("{}, {} us, {width}", run.title, scene.at_us);
                let found = crossings(scene, &arrange(scene, width, height));
                failures.extend(found.into_iter().map(|it| format!("{context}: {it}")));
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
    assert!(500 < messages, "only {messages} messages were drawn");
}

#[test]
fn rejoining_candidate_stands_last() {
    let cases = [
        (
            "election",
            [(1_300, "c1 release"), (1_600, "c1 elect /election")],
            2_000,
            "c2 c3 c4 c5 c1",
        ),
        ("election-queue", [(2_000, "c1 release"), (2_400, "c1 campaign")], 2_800, "c2 c3 c1 c4"),
    ];
    for (slug, commands, at_ms, expected) in cases {
        let scene = scene_after(slug, &commands, at_ms);
        assert_eq!(order(&scene), expected, "{slug}");
    }
}

#[test]
fn old_session_keeps_its_column_and_countdown() {
    let cases = [
        ("election", 1_300, "c1 elect /election", "c2 c3 c4 c5 c1"),
        ("election-queue", 2_000, "c1 campaign", "c2 c3 c1 c4"),
    ];
    for (slug, ms, join, expected) in cases {
        let commands = [(ms, "crash c1"), (ms + 100, "restart c1"), (ms + 200, join)];
        let before = arrange(&scene_after(slug, &commands[..1], ms), 1280.0, 610.0);
        assert!(tree(&before).old_sessions.is_empty(), "{slug}: a crashed client keeps its column");

        let scene = scene_after(slug, &commands, ms + 600);
        let layout = arrange(&scene, 1280.0, 610.0);
        let [old] = &tree(&layout).old_sessions[..] else { panic!("{slug}") };
        let above = |card: &&TreeCard| (card.bounds.centre().x - old.bounds.centre().x).abs() < 1.0;
        let first = panel(&scene).nodes.iter().find(|node| node.owner.is_some()).unwrap();
        let column: Vec<&TreeCard> = tree(&layout).all_cards().filter(above).collect();
        assert_eq!(column[0].path, first.path, "{slug}");
        let mut bars = column.iter().filter_map(|card| card.gauge.as_ref());
        assert!(bars.any(|bar| bar.has_reading), "{slug}");
        assert_eq!(order(&scene), expected, "{slug}");

        // Once a later write follows its end, nothing is left of it.
        let resigns = [&commands[..], &[(ms + 9_000, "c2 release")]].concat();
        let later = arrange(&scene_after(slug, &resigns, ms + 10_000), 1280.0, 610.0);
        assert!(tree(&later).old_sessions.is_empty(), "{slug}");
    }
}

/// The names of the clients from left to right.
fn order(scene: &Scene) -> String {
    let mut clients = arrange(scene, 1280.0, 610.0).placements.split_off(3);
    clients.sort_by(|a, b| a.centre.x.total_cmp(&b.centre.x));
    let names: Vec<&str> = clients.iter().map(|it| scene.actor_name(it.id)).collect();
    names.join(" ")
}

/// The paths of the cards, which an added client does not change.
fn paths(layout: &Layout) -> Vec<&str> {
    tree(layout).cards.iter().map(|card| &*card.path).collect()
}

/// Asserts that no two visible cards, bodies or lines of a label overlap.
fn assert_apart(layout: &Layout, context: &str) {
    let mut areas: Vec<Rect> = tree(layout).cards.iter().map(|card| card.bounds).collect();
    for placement in layout.placements.iter().filter(|it| layout.opacity(it.id).is_none()) {
        areas.push(Rect::square(placement.centre, 11.0));
        areas.extend(placement.label.lines.iter().map(|line| line.area));
    }
    for (index, area) in areas.iter().enumerate() {
        assert_eq!(areas[..index].iter().find(|other| other.overlaps(area)), None, "{context}");
    }
}

/// Asserts that the cards of both scenes are in every frame of the move between them.
fn assert_calm(before: &Scene, after: &Scene, context: &str) {
    for (width, height) in STAGES {
        let context = format!("{context}, {} us, {width}", after.at_us);
        let [start, end] = [before, after].map(|scene| arrange(scene, width, height));
        assert_apart(&end, &context);
        let mut staying = paths(&start);
        staying.retain(|path| panel(after).nodes.iter().any(|node| node.path == *path));
        let mut transition = Transition::new(start.clone(), end);
        while !transition.is_over() {
            transition.advance(Transition::DURATION_MS / 3.0);
            let frame = transition.layout();
            assert!(staying.iter().all(|path| paths(&frame).contains(path)), "{context}");
        }
    }
}

#[test]
#[ignore = "slow: goes through the built-in scenarios"]
fn tree_stays_whole_through_changes() {
    // Each command with the time that it gets, and the order of the clients by then.
    let zookeeper = [
        ("crash c2", 3_000, "c1 c2 c3 c4 c5 c6"),
        ("crash c1", 3_000, "c1 c2 c3 c4 c5 c6"),
        ("c6 elect /election", 500, "c1 c2 c3 c4 c5 c6"),
        ("c3 release", 500, "c1 c2 c3 c4 c5 c6"),
        ("c3 elect /election", 500, "c1 c2 c4 c5 c6 c3"),
        ("partition s3 c4 c6 | s1 s2 c1 c2 c3 c5", 5_000, "c1 c2 c4 c5 c6 c3"),
    ];
    let etcd = [
        ("crash c2", 4_000, "c1 c2 c3 c4 c5"),
        ("crash c1", 4_000, "c1 c2 c3 c4 c5"),
        ("c5 campaign", 500, "c1 c2 c3 c5 c4"),
        ("c3 release", 500, "c1 c2 c3 c5 c4"),
        ("c3 campaign", 500, "c1 c2 c5 c3 c4"),
        ("partition s1 c5 | s2 s3 c1 c2 c3 c4", 7_000, "c1 c2 c5 c3 c4"),
    ];
    for (slug, clients, steps) in [("election", "6", zookeeper), ("election-queue", "5", etcd)] {
        // The page adds a client by playing the run again.
        let mut run = queue(slug);
        synod_catalog::change_setting(&mut run, "clients", clients).unwrap();
        let mut sim = Sim::open(&run);
        sim.seek(Seek::To(2_000_000));
        let mut shown = sim.frame().scene;
        assert_calm(&scene_after(slug, &[], 2_000), &shown, slug);
        for (command, ms, expected) in steps {
            sim.intervene(command);
            for _ in 0..5 {
                sim.run_for(ms * 200);
                let next = sim.frame().scene;
                assert_calm(&shown, &next, command);
                shown = next;
            }
            assert_eq!(order(&shown), expected, "{slug}: {command}");
        }
        let deleted = panel(&shown).nodes.iter().filter(|it| it.change == TreeChange::Deleted);
        let owners: Vec<u32> = deleted.filter_map(|node| node.owner).collect();
        assert!(owners.starts_with(&[0, 1]), "{slug}: c1 and c2 keep their nodes: {owners:?}");
    }
}

#[test]
fn leader_never_recedes() {
    for slug in ["election", "election-queue"] {
        let scene = scene_after(slug, &[], 2_000);
        let [c1, c2, c3] = [0, 1, 2].map(|index| panel(&scene).watchers[index].actor);
        let spotlight = of_subjects([Subject::Actor(c3)], &scene);
        let prominences = [c1, c2].map(|id| spotlight.of_actor(id));
        assert_eq!(prominences, [Prominence::Normal, Prominence::Receded], "{slug}");
    }
}

#[test]
fn only_a_silent_client_has_a_number() {
    let cases = [
        ("election", "crash c1"),
        ("election", "isolate c1"),
        ("election-queue", "crash c1"),
        ("election-queue", "isolate c1"),
    ];
    for (slug, fault) in cases {
        let scene = scene_after(slug, &[(2_000, fault)], 2_500);
        let layout = arrange(&scene, 1280.0, 610.0);
        let on_cards = tree(&layout).cards.iter().filter_map(|card| card.gauge.as_ref());
        let bars = layout.placements.iter().filter_map(|it| it.label.gauge.as_ref());
        let numbered = bars.chain(on_cards).filter(|bar| bar.has_reading);
        assert_eq!(numbered.count(), 1, "{slug}: {fault}");
    }
}

#[test]
fn expired_nodes_read_deleted_while_a_minority_has_them() {
    let cases = [
        ("election", (1_300, "partition s3 c2 c3 c4 c5 | s1 s2 c1"), 5_000, 4),
        ("election-queue", (2_000, "partition s3 c2 c3 | s1 s2 c1 c4"), 8_000, 2),
    ];
    for (slug, partition, at_ms, expected) in cases {
        let scene = scene_after(slug, &[partition], at_ms);
        let deleted = panel(&scene).nodes.iter().filter(|it| it.change == TreeChange::Deleted);
        assert_eq!(deleted.count(), expected, "{slug}");
    }
}

#[test]
fn session_never_shows_more_than_its_timeout() {
    let mut sim = Sim::open(&scenario("election"));
    let mut readings = Vec::new();
    for ms in (500..1_100).step_by(20) {
        sim.seek(Seek::To(ms * 1_000));
        let scene = sim.frame().scene;
        let gauges = panel(&scene).watchers.iter().filter_map(|it| it.gauge);
        readings.extend(gauges.map(|gauge| gauge.reading(scene.at_us)));
    }
    assert_eq!(readings.iter().max().map(String::as_str), Some("expires in 2.0 s"));
}

#[test]
fn key_of_contender_does_not_repeat_its_lease() {
    let cases = [
        ("mutex-with-fencing", 1_100, ["token = rev 2", "token = rev 3"]),
        ("election-queue", 1_400, ["rev 2", "rev 3"]),
    ];
    for (slug, at_ms, expected) in cases {
        let scene = scene_after(slug, &[], at_ms);
        let keys = panel(&scene).nodes.iter().filter(|it| it.owner.is_some());
        assert_eq!(keys.map(|it| &*it.note).collect::<Vec<_>>(), expected, "{slug}");
    }
}

#[test]
fn svg_title_names_role_once() {
    let scene = scene_after("election", &[], 1_000);
    let picture = svg::paint(&scene, &arrange(&scene, 840.0, 460.0), &Theme::LIGHT);
    assert!(picture.contains("<title>c1 Leading</title>"));
}

fn at_stop(deck: &str, id: &str, stop: usize) -> Scene {
    slide(deck, id, stop).frame().scene
}

fn node<'a>(scene: &'a Scene, name: &str) -> &'a TreeNode {
    panel(scene).nodes.iter().find(|node| node.short_name == name).expect("the tree has it")
}

fn tags(scene: &Scene) -> Vec<&str> {
    scene.packets.iter().map(|packet| packet.tag.as_str()).collect()
}

#[test]
fn only_candidate_reads_ephemeral_until_it_leads() {
    assert_eq!(node(&at_stop("zookeeper", "candidates", 1), "n-0").note, "ephemeral");
    assert_eq!(node(&at_stop("zookeeper", "candidates", 2), "n-0").note, "lowest");
}

#[test]
fn heartbeat_in_focus_has_a_label() {
    assert_eq!(tags(&at_stop("zookeeper", "candidates", 5)), ["heartbeat"]);
}

#[test]
fn conditional_write_shows_its_version() {
    assert_eq!(tags(&at_stop("zookeeper", "conditional-write", 2)), ["set -v 0 /count 11"; 2]);
}

#[test]
fn resigned_client_keeps_its_column_in_a_new_session() {
    let columns = |stop| {
        let layout = arrange(&at_stop("zookeeper", "lock", stop), 1280.0, 610.0);
        let mut cards: Vec<&TreeCard> = tree(&layout).all_cards().collect();
        cards.sort_by(|a, b| a.bounds.x.total_cmp(&b.bounds.x));
        cards.iter().map(|card| card.path.clone()).collect::<Vec<_>>()
    };
    assert_eq!(columns(5), columns(6));
}

#[test]
fn write_of_former_holder_and_its_refusal_are_marked() {
    let scenes = [5, 6, 8].map(|stop| at_stop("zookeeper", "lock", stop));
    let tones = scenes.each_ref().map(|scene| node(scene, "data").tone);
    assert_eq!(tones, [Tone::Plain, Tone::Bad, Tone::Plain]);
    assert!(scenes[2].packets.iter().any(|packet| packet.kind == PacketKind::Refused));
}

#[test]
fn old_session_shortens_a_long_name() {
    let mut scene = at_stop("zookeeper-elections", "old-session", 2);
    let client = scene.actors.iter_mut().find(|actor| actor.name == "c1").unwrap();
    client.display_name = "worker A".to_owned();
    for (width, height) in STAGES {
        let layout = arrange(&scene, width, height);
        assert_eq!(tree(&layout).old_sessions[0].texts[0].text, "A", "{width}");
    }
}

#[test]
fn read_at_past_revision_shows_that_version() {
    assert_eq!(node(&at_stop("etcd", "revisions", 3), "mode").note, "rev 4");
    assert_eq!(node(&at_stop("etcd", "revisions", 4), "mode").note, "rev 4 · was fast at rev 2");
}

#[test]
fn client_shares_its_colour_with_its_znode() {
    let scene = scene_after("election", &[], 3_000);
    let layout = arrange(&scene, 1280.0, 610.0);
    let owners: Vec<Tone> = tree(&layout).cards.iter().filter_map(|card| card.owner_tone).collect();
    assert_eq!(owners[..3], [1, 2, 3].map(Tone::of_client));

    let picture = svg::paint(&scene, &layout, &Theme::LIGHT);
    for colour in owners.into_iter().filter_map(Colour::of) {
        let fills = [Paint::Solid(colour), Paint::Wash(colour), Paint::Tint(colour)];
        let [client, waiting, leading] =
            fills.map(|fill| picture.contains(&format!("fill=\"{}\"", Theme::LIGHT.paint(fill))));
        assert!(client && (waiting || leading), "{colour:?}");
    }
}
