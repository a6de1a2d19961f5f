//! Tests that a tree has no overlaps, keeps the order of its queue, and shows the important nodes.

use scene::geometry::{Point, Rect};
use scene::{
    Actor, Delivery, Link, LinkState, Order, Packet, PacketKind, Panel, QuorumVerdict, Scene, Side,
    SideQuorum, Subject, Tone,
};

use super::{LineKind, MarkKind, TreeItem, TreeLayout, arrange, arrange_with_selection};
use crate::layout::{Layout, Traffic, Transition};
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

fn message(from: u8, to: u8, tag: &str) -> Packet {
    Packet {
        id: format!("{from}>{to}#1"),
        from,
        to,
        sent_us: 0,
        due_us: 100,
        letter: '!',
        kind: PacketKind::Request,
        tone: Tone::Warning,
        label: String::new(),
        tag: tag.to_owned(),
        detail: String::new(),
        delivery: Delivery::InFlight,
    }
}

/// Five clients, of which these own the znodes of an election, in this order.
fn queue(owners: &[u32]) -> Scene {
    let mut fixture = TreeFixture::election(5);
    fixture.panel.watches.clear();
    fixture.panel.nodes.truncate(3);
    for (number, owner) in owners.iter().enumerate() {
        let node = fixture.node(Some(1), &format!("n-{number}"), "");
        fixture.panel.nodes[node as usize].owner = Some(owner - 1);
    }
    scene(&fixture, 3)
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
#[ignore = "slow: lays out many pictures"]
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

/// A tree as ZooKeeper's. One with bars on its cards also leaves its room to the servers while it has
/// only a few keys.
fn without_bars(mut fixture: TreeFixture) -> TreeFixture {
    fixture.panel.style =
        Box::leak(Box::new(scene::TreeStyle { gauge: "", ..*fixture.panel.style }));
    fixture
}

#[test]
fn servers_and_clients_stay_put_when_tree_changes() {
    let (mut empty, large) = (without_bars(TreeFixture::election(5)), without_bars(large_tree(5)));
    empty.panel.nodes.truncate(2);
    empty.panel.watches.clear();
    for (width, height) in SIZES {
        let [before, after] = [&empty, &large].map(|fixture| {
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
    fixture.panel.watches[0].packet = Some(message(0, 102, "NodeDeleted").id);
    let mut scene = scene(&fixture, 3);
    scene.packets.push(message(0, 102, "NodeDeleted"));
    let layout = arrange(&scene, 960.0, 400.0);
    let fired: Vec<_> =
        tree(&layout).lines.iter().filter(|it| it.kind == LineKind::FiredWatch).collect();
    assert_eq!(fired.len(), 1);
    let [start, middle, end] =
        [0, 50, 100].map(|us| layout.packet(&scene.packets[0], us).unwrap().point);
    assert!(card(&layout, "/election/n-0000000001").unwrap().inflated(30.0).contains(start));
    assert!(fired[0].route.distance(middle) < 0.1);
    assert_eq!(*layout.packet_route(&scene.packets[0]).unwrap(), fired[0].route);
    assert!(layout.connections(&scene).iter().all(|link| link.to != 102), "it is drawn once");
    assert!(layout.placement(102).unwrap().bounds().inflated(20.0).contains(end));
}

#[test]
fn label_names_cut_links() {
    let mut scene = scene(&TreeFixture::election(3), 3);
    let cut = |from, to| Link { from, to, state: LinkState::Cut };
    scene.links = vec![cut(0, 101), cut(0, 103), cut(1, 103), cut(2, 103)];
    let layout = arrange(&scene, 960.0, 400.0);
    let lines = |id| layout.placement(id).unwrap().label.lines.iter().map(|it| &*it.text);
    assert!(lines(101).eq(["cut from s1"]));
    assert!(lines(103).eq(["Client, cut off"]));
    let walls = tree(&layout).lines.iter().filter(|line| line.kind == LineKind::Wall);
    assert!(walls.map(|wall| &*wall.key).eq(["cut-103"]));
    let cut_links = layout.connections(&scene).into_iter().filter(|link| link.fault.is_some());
    assert!(cut_links.map(|link| (link.from, link.to)).eq([(0, 101)]));
}

#[test]
fn servers_take_the_room_of_a_bare_tree() {
    let mut bare = TreeFixture::election(0);
    bare.panel.nodes.truncate(1);
    let [large, small] = [bare, TreeFixture::election(0)]
        .map(|it| arrange(&scene(&without_bars(it), 3), 960.0, 400.0));
    assert!(small.placements[0].bounds().width < large.placements[0].bounds().width);
    assert!(!tree(&small).has_places_of(tree(&large)));
}

#[test]
fn stroke_cuts_off_whom_it_seems_to() {
    let layout = arrange(&scene(&TreeFixture::election(5), 3), 960.0, 400.0);
    let centre = |id| layout.placement(id).unwrap().centre;
    let down = |x: f64, from_y: f64, to_y: f64| {
        let stroke = [Point::new(x, from_y), Point::new(x, to_y)];
        tree(&layout).cut_off_by(&layout, &stroke, |at| at.x < x)
    };
    let between = |a, b| f64::midpoint(centre(a).x, centre(b).x);
    assert_eq!(down(between(101, 102), 250.0, 390.0), [101]);
    assert_eq!(down(between(103, 104), 10.0, 390.0), [104, 105]);
    assert_eq!(down(between(0, 1), 10.0, 150.0), [0]);
    let above = centre(103).offset(0.0, -40.0);
    let across = [above.offset(-50.0, 0.0), above.offset(50.0, 0.0)];
    assert_eq!(tree(&layout).cut_off_by(&layout, &across, |at| at.y < above.y), [103]);
}

#[test]
fn label_names_direction_of_one_way_cut() {
    let mut scene = scene(&TreeFixture::election(3), 3);
    let cut = |from, to| Link { from, to, state: LinkState::CutOneWay };
    scene.links = vec![cut(101, 0), cut(1, 103)];
    let layout = arrange(&scene, 960.0, 400.0);
    let lines = |id| layout.placement(id).unwrap().label.lines.iter().map(|it| &*it.text);
    assert!(lines(101).eq(["cannot reach s1"]));
    assert!(lines(103).eq(["cannot hear s2"]));
}

#[test]
fn clients_stand_in_order_of_queue() {
    let cases: [(&[u32], [u8; 5]); 7] = [
        (&[], [1, 2, 3, 4, 5]),
        (&[1, 2], [1, 2, 3, 4, 5]),
        (&[2, 3, 4, 5], [1, 2, 3, 4, 5]),
        (&[2, 3, 4, 5, 1], [2, 3, 4, 5, 1]),
        (&[3, 4, 5, 1], [2, 3, 4, 5, 1]),
        (&[1, 2, 4, 5], [1, 2, 4, 5, 3]),
        (&[1, 2, 3, 1], [2, 3, 1, 4, 5]),
    ];
    for (owners, expected) in cases {
        for (width, height) in SIZES {
            let layout = arrange(&queue(owners), width, height);
            let along = |at| tree(&layout).axis.point(at).x;
            let mut clients = [1, 2, 3, 4, 5];
            let position = |number: &u8| along(layout.placement(100 + number).unwrap().centre);
            clients.order_by(|a, b| position(a).total_cmp(&position(b)));
            assert_eq!(clients, expected, "{owners:?}");
            let cards = (0..owners.len()).map(|it| card(&layout, &format!("/election/n-{it}")));
            assert!(cards.map(|it| along(it.unwrap().centre())).is_sorted(), "{owners:?}");
        }
    }
}

#[test]
fn rejoining_client_leaves_and_enters_at_the_end() {
    let [start, end] =
        [&[1, 2, 3, 4, 5], &[2, 3, 4, 5, 1]].map(|it| arrange(&queue(it), 960.0, 400.0));
    assert!(!tree(&end).has_places_of(tree(&start)));
    let mut transition = Transition::new(start.clone(), end.clone());
    transition.advance(Transition::DURATION_MS / 2.0);
    let halfway = transition.layout();
    assert_eq!([101, 103].map(|id| halfway.opacity(id)), [Some(0.0), None]);
    let [from, at, to] = [&start, &halfway, &end].map(|it| it.placement(103).unwrap().centre);
    assert!(to.x < at.x && at.x < from.x, "the others close up");
    transition.advance(Transition::DURATION_MS);
    assert_eq!(transition.layout(), end);
}

#[test]
fn request_stops_at_service() {
    let mut scene = Scene { at_us: 50, ..scene(&TreeFixture::election(5), 3) };
    scene.packets = vec![message(104, 1, "exists")];
    let layout = arrange(&scene, 960.0, 400.0);
    let route = layout.route(104, 1).unwrap();
    let own = card(&layout, "/election/n-0000000004").unwrap();
    assert!(route.points().iter().all(|at| own.bottom() < at.y));
    assert_eq!(Traffic::from_scene(&scene, &layout).pills()[0].text, "exists");
}

#[test]
fn partition_tints_servers_and_clients_without_quorum() {
    let side = |actors: &[u8], have, verdict| {
        let quorum = SideQuorum {
            voters: (have, 3),
            old_voters: None,
            noun: None,
            has_stopped_voter: false,
            verdict,
        };
        Side { actors: actors.to_vec(), quorum: Some(quorum) }
    };
    let mut scene = scene(&TreeFixture::election(5), 3);
    scene.partition.sides = vec![
        side(&[2, 102, 103], 1, QuorumVerdict::NoQuorum),
        side(&[0, 1, 101, 104, 105], 2, QuorumVerdict::Quorum),
    ];
    for (width, height) in SIZES {
        let layout = arrange(&scene, width, height);
        for placement in &layout.placements {
            let regions = tree(&layout).marks.iter().filter(|it| it.actor.is_none());
            let around = regions.filter(|it| it.area.contains(placement.centre)).map(|it| it.kind);
            let has_quorum = scene.partition.side_of(placement.id) == Some(1);
            let tone = if has_quorum { Tone::Good } else { Tone::Warning };
            let expected = (placement.id < 100 || !has_quorum).then_some(MarkKind::Region(tone));
            assert!(around.eq(expected), "{width}: {}", placement.id);
        }
        assert_eq!(tree(&layout).lines.iter().filter(|it| it.kind == LineKind::Wall).count(), 1);
        for verdict in ["quorum", "no quorum"] {
            assert!(tree(&layout).texts.iter().any(|it| it.text == verdict), "{width}: {verdict}");
        }
        assert!(layout.connections(&scene).iter().map(|it| (it.from, it.to)).eq([(0, 1)]));
    }
}
