//! Tests that a tree has no overlaps, keeps its actors in place, and shows the important nodes.

use scene::geometry::Rect;
use scene::{Actor, Delivery, Link, LinkState, Packet, PacketKind, Panel, Scene, Subject, Tone};

use super::{LineKind, MarkKind, TreeItem, TreeLayout, arrange, arrange_with_selection};
use crate::layout::Layout;
use crate::tree::tests::TreeFixture;

/// A desktop, the lecture view, half of each, a thumbnail and a phone.
const SIZES: [(f64, f64); 6] = [
    (1280.0, 615.0),
    (960.0, 400.0),
    (640.0, 540.0),
    (480.0, 300.0),
    (552.0, 282.0),
    (360.0, 520.0),
];

fn scene(fixture: &TreeFixture, servers: u8) -> Scene {
    let server = |id| Actor { id, name: format!("s{}", id + 1), ..Actor::default() };
    let actors = (0..servers).map(server).chain(fixture.scene.actors.clone()).collect();
    Scene { actors, panels: vec![Panel::Tree(fixture.panel.clone())], ..Scene::default() }
}

fn tree(layout: &Layout) -> &TreeLayout {
    layout.tree.as_ref().unwrap()
}

fn card(layout: &Layout, path: &str) -> Option<Rect> {
    tree(layout).cards.iter().find(|card| card.path == path).map(|card| card.bounds)
}

/// An election, 200 children of `/config`, and a chain of 12 nodes below the root.
fn large_tree(candidates: u8) -> TreeFixture {
    let mut fixture = TreeFixture::election(candidates);
    for number in 0..200 {
        fixture.node(Some(2), &format!("item-{number}"), "");
    }
    (0..12).fold(0, |parent, depth| fixture.node(Some(parent), &format!("level-{depth}"), ""));
    fixture
}

#[test]
fn nothing_overlaps_or_leaves_the_viewport() {
    let fixtures = [0, 2, 5, 9].map(|count| [TreeFixture::election(count), large_tree(count)]);
    for (fixture, servers) in fixtures.iter().flatten().flat_map(|it| [1, 3, 5, 9].map(|n| (it, n)))
    {
        for (width, height) in SIZES {
            let layout = arrange(&scene(fixture, servers), width, height);
            let (clients, nodes) = (fixture.panel.watchers.len(), fixture.panel.nodes.len());
            let case = format!("{servers} servers, {clients} clients, {nodes} nodes, {width}");
            let mut areas: Vec<Rect> = tree(&layout).obstacles().collect();
            for placement in &layout.placements {
                areas.push(Rect::square(placement.centre, 9.0));
                areas.extend(placement.label.lines.iter().map(|line| line.area));
            }
            for (index, area) in areas.iter().enumerate() {
                assert!(layout.stage().encloses(area), "{case}: {area:?}");
                let other = areas[..index].iter().find(|other| other.overlaps(area));
                assert_eq!(other, None, "{case}: {area:?}");
            }
            for card in &tree(&layout).cards {
                let fits = card.texts.iter().all(|text| card.outline().encloses(&text.bounds()));
                assert!(fits, "{case}: {card:?}");
            }
        }
    }
}

#[test]
fn nine_clients_keep_full_text_size() {
    for (width, height) in [(1280.0, 615.0), (960.0, 400.0), (360.0, 520.0)] {
        let layout = arrange(&scene(&TreeFixture::election(9), 9), width, height);
        assert!(1.0 <= layout.zoom, "{width}: {}", layout.zoom);
    }
}

#[test]
fn owned_node_is_in_line_with_its_owner() {
    let scene = scene(&TreeFixture::election(5), 3);
    let (wide, narrow) = (arrange(&scene, 960.0, 400.0), arrange(&scene, 360.0, 520.0));
    for number in 1..=5 {
        let path = format!("/election/n-{number:010}");
        let [(card, client), (row_card, row_client)] = [&wide, &narrow].map(|layout| {
            (card(layout, &path).unwrap().centre(), layout.placement(100 + number).unwrap().centre)
        });
        assert!((card.x - client.x).abs() < 1e-6 && card.y < client.y, "{path}");
        assert!((row_card.y - row_client.y).abs() < 1e-6 && row_card.x < row_client.x, "{path}");
    }
}

#[test]
fn servers_and_clients_stay_put_when_tree_changes() {
    let mut empty = TreeFixture::election(5);
    empty.panel.nodes.truncate(1);
    empty.panel.watches.clear();
    for (width, height) in SIZES {
        let [before, after] = [&empty, &large_tree(5)].map(|fixture| {
            let placements = arrange(&scene(fixture, 3), width, height).placements;
            placements.iter().map(|it| it.centre).collect::<Vec<_>>()
        });
        assert_eq!(before, after);
    }
}

#[test]
fn collapsed_tree_keeps_owned_selected_and_highlighted_nodes() {
    let fixture = large_tree(5);
    let mut scene = scene(&fixture, 3);
    let (deepest, selected) = (fixture.panel.nodes.last().unwrap(), &fixture.panel.nodes[150]);
    scene.spotlight.subjects.push(Subject::Key(deepest.path.clone()));
    let layout = arrange_with_selection(&scene, 960.0, 400.0, Some(selected.id));
    let owned = fixture.panel.nodes.iter().filter(|node| node.owner.is_some());
    for node in owned.chain([deepest, selected]) {
        assert!(card(&layout, &node.path).is_some(), "{}", node.path);
    }
    let next = TreeItem::Fold { parent: Some(2), next: selected.id + 1 };
    assert!(tree(&layout).cards.iter().any(|card| card.item == next), "a fold pages on");
}

#[test]
fn notification_travels_from_node_to_watcher() {
    let mut fixture = TreeFixture::election(3);
    fixture.panel.watches[0].packet = Some("s1>c2#1".to_owned());
    let mut scene = scene(&fixture, 3);
    scene.packets.push(Packet {
        id: "s1>c2#1".to_owned(),
        from: 0,
        to: 102,
        sent_us: 0,
        due_us: 100,
        letter: '!',
        kind: PacketKind::Request,
        tone: Tone::Warning,
        label: String::new(),
        tag: "NodeDeleted".to_owned(),
        delivery: Delivery::InFlight,
    });
    let layout = arrange(&scene, 960.0, 400.0);
    let fired: Vec<_> =
        tree(&layout).lines.iter().filter(|it| it.kind == LineKind::FiredWatch).collect();
    assert_eq!(fired.len(), 1);
    let [start, middle, end] =
        [0, 50, 100].map(|us| layout.packet(&scene.packets[0], us).unwrap().point);
    assert!(card(&layout, "/election/n-0000000001").unwrap().inflated(30.0).contains(start));
    assert!(fired[0].route.distance(middle) < 0.1);
    assert!(layout.placement(102).unwrap().bounds().inflated(20.0).contains(end));
}

#[test]
fn label_names_cut_links() {
    let mut scene = scene(&TreeFixture::election(3), 3);
    let cut = |from, to| Link { from, to, state: LinkState::Cut };
    scene.links = vec![cut(0, 101), cut(0, 103), cut(1, 103), cut(2, 103)];
    let layout = arrange(&scene, 960.0, 400.0);
    let lines = |id| layout.placement(id).unwrap().label.lines.iter().map(|it| &*it.text);
    assert!(lines(101).eq(["Client", "cut from s1"]));
    assert!(lines(103).eq(["Client, cut off"]));
    assert_eq!(tree(&layout).marks.iter().filter(|it| it.kind == MarkKind::CutOff).count(), 1);
}
