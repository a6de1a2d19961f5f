//! Tests of polygons, partitions, animated transitions, and the text on links.

use scene::{ActorId, Latency, Link, LinkState, Partition, QuorumVerdict, Scene, SideQuorum};

use super::tests::{packet, scene};
use super::{Layout, Transition, arrange};

/// The stages of the lecture view, the desktop and a phone, each with its minimum zoom.
const STAGES: [(f64, f64, f64); 6] = [
    (590.0, 420.0, 1.0),
    (960.0, 420.0, 1.0),
    (1280.0, 450.0, 1.0),
    (360.0, 400.0, 0.92),
    (360.0, 210.0, 0.92),
    (480.0, 260.0, 0.7),
];

/// A ring whose nodes are cut off from those in other groups. The rest form one more group.
fn partitioned(servers: u8, clients: u8, groups: &[&[ActorId]]) -> Scene {
    let mut scene = scene(servers, clients);
    scene.channels =
        (0..servers).flat_map(|a| (a + 1..servers + clients).map(move |b| (a, b))).collect();
    let group_of = |id| groups.iter().position(|group| group.contains(&id));
    scene.partition = Partition::find(&scene, |a, b| group_of(a) != group_of(b));
    for side in &mut scene.partition.sides {
        let have = side.actors.iter().filter(|id| **id < servers).map(|_| 1).sum();
        let has_quorum = u64::from(servers) < 2 * have;
        side.quorum = (0 < have).then_some(SideQuorum {
            voters: (have, servers.into()),
            old_voters: None,
            noun: None,
            has_stopped_voter: false,
            verdict: if has_quorum { QuorumVerdict::Quorum } else { QuorumVerdict::NoQuorum },
        });
    }
    scene
}

#[test]
fn partition_keeps_nodes_near_their_places() {
    let centre = |layout: &Layout, id| layout.placement(id).unwrap().centre;
    let whole = arrange(&partitioned(5, 0, &[]), 800.0, 520.0);
    for minority in [[0, 1], [1, 2], [2, 3], [3, 4], [0, 4]] {
        let divided = arrange(&partitioned(5, 0, &[&minority]), 800.0, 520.0);
        let is_left = |layout: &Layout| {
            let sum: f64 = minority.iter().map(|id| centre(layout, *id).x * layout.zoom).sum();
            sum < layout.width
        };
        let [a, b] = minority;
        if 1.0 < (centre(&whole, a).y - centre(&whole, b).y).abs() {
            assert_eq!(is_left(&divided), is_left(&whole), "{minority:?}");
            let is_above = |layout: &Layout| centre(layout, a).y < centre(layout, b).y;
            assert_eq!(is_above(&divided), is_above(&whole), "{minority:?}");
        }
    }
}

#[test]
fn peers_form_regular_polygon() {
    for (width, height, zoom_min) in STAGES {
        for (servers, clients) in [(3, 1), (3, 3), (4, 1), (5, 0), (5, 2)] {
            let layout = arrange(&scene(servers, clients), width, height);
            let case = format!("{servers}+{clients} on {width}x{height} at {}", layout.zoom);
            assert!(zoom_min <= layout.zoom, "{case}");
            let (peers, clients) = layout.placements.split_at(servers.into());
            let sum =
                peers.iter().fold((0.0, 0.0), |(x, y), it| (x + it.centre.x, y + it.centre.y));
            let centre = scene::Point::new(sum.0 / f64::from(servers), sum.1 / f64::from(servers));
            let (radius, edge) =
                (centre.distance(peers[0].centre), peers[0].centre.distance(peers[1].centre));
            for pair in peers.windows(2) {
                assert!((centre.distance(pair[1].centre) - radius).abs() < 0.01, "{case}");
                assert!((pair[0].centre.distance(pair[1].centre) - edge).abs() < 0.01, "{case}");
            }
            assert!(clients.iter().all(|it| radius < centre.distance(it.centre)), "{case}");
        }
    }
}

/// What a node takes of the stage. The frame of a round one has empty corners, which a wall may cut.
fn areas(node: &super::Placement) -> [scene::Rect; 2] {
    if node.is_framed { [node.frame; 2] } else { [node.bounds(), node.label.bounds] }
}

pub(super) fn is_within(node: &super::Placement, region: &super::SideRegion) -> bool {
    areas(node).iter().flat_map(scene::Rect::corners).all(|corner| region.contains(corner))
}

#[test]
fn nodes_stay_if_a_line_separates_them() {
    let places = |groups: &[&[ActorId]]| -> Vec<scene::Point> {
        let layout = arrange(&partitioned(5, 0, groups), 960.0, 560.0);
        assert_eq!(layout.partition.walls.len(), groups.len());
        layout.placements.iter().map(|node| node.centre).collect()
    };
    for side in [&[0][..], &[0, 1], &[2, 3]] {
        assert_eq!(places(&[side]), places(&[]), "{side:?}");
    }
    assert_ne!(places(&[&[0, 2]]), places(&[]), "no line separates a diagonal from the rest");
}

#[test]
#[ignore = "slow: lays out many pictures"]
fn partition_regions_enclose_their_nodes() {
    let cases: [&[&[ActorId]]; 5] =
        [&[&[0, 4, 5]], &[&[2]], &[&[6]], &[&[0, 1, 5], &[2, 3]], &[&[0], &[1], &[2], &[3], &[4]]];
    for (width, height, _) in STAGES {
        for groups in cases {
            let (scene, case) =
                (partitioned(5, 2, groups), format!("{groups:?} on {width}x{height}"));
            let layout = arrange(&scene, width, height);
            let regions = &layout.partition.regions;
            assert_eq!(
                (regions.len(), layout.partition.walls.len()),
                (groups.len() + 1, groups.len()),
                "{case}"
            );
            assert!(
                regions.iter().all(|it| it.corners.iter().all(|at| layout.stage().contains(*at))
                    && !it.heading.is_empty())
            );
            for node in &layout.placements {
                assert!(
                    is_within(node, &regions[scene.partition.side_of(node.id).unwrap()]),
                    "{case}"
                );
                assert!(
                    !layout
                        .partition
                        .headings()
                        .any(|it| areas(node).iter().any(|area| it.area.overlaps(area))),
                    "{case}"
                );
            }
        }
    }
}

#[test]
fn partition_boundary_stops_links_and_messages() {
    let scene = partitioned(5, 2, &[&[0, 4, 5]]);
    let layout = arrange(&scene, 960.0, 420.0);
    let headings: Vec<&str> = layout.partition.headings().map(|line| &*line.text).collect();
    assert_eq!(headings, ["2 of 5: no quorum", "3 of 5: quorum"]);
    let links: Vec<_> = layout.connections(&scene).iter().map(|it| (it.from, it.to)).collect();
    assert_eq!(links, [(0, 4), (1, 2), (1, 3), (2, 3)]);
    let end = layout.packet(&packet(0, 2, "A"), 2_000).unwrap().point;
    assert!(layout.partition.walls[0].distance(end) < 25.0, "{end:?}");
}

#[test]
fn nodes_links_and_messages_move_smoothly() {
    let (whole, split) = (partitioned(5, 2, &[]), partitioned(5, 2, &[&[0, 4, 5]]));
    let at_rest = |scene| arrange(scene, 1280.0, 450.0);
    let pixels = |layout: &Layout| -> Vec<scene::Point> {
        let messages =
            [(0, 2), (5, 4)].map(|(a, b)| layout.packet(&packet(a, b, ""), 1_500).unwrap().point);
        let points = layout.placements.iter().map(|it| it.centre).chain(messages);
        points.map(|at| scene::Point::new(at.x * layout.zoom, at.y * layout.zoom)).collect()
    };
    let mut shown = at_rest(&whole);
    // The second move interrupts the first.
    for (scene, frames) in [(&split, 25), (&whole, 55), (&split, 55)] {
        let mut transition = Transition::new(shown.clone(), at_rest(scene));
        for _ in 0..frames {
            transition.advance(10.0);
            let next = transition.layout();
            assert!(pixels(&shown).iter().zip(pixels(&next)).all(|(a, b)| a.distance(b) < 35.0));
            shown = next;
        }
    }
    assert_eq!(shown, at_rest(&split));
}

#[test]
fn client_reaching_both_sides_keeps_its_links() {
    let mut scene = partitioned(3, 3, &[]);
    scene.partition = Partition::find(&scene, |a, b| a.max(b) == 2);
    for (width, height, _) in STAGES {
        let layout = arrange(&scene, width, height);
        let wall = layout.partition.wall_bounds().next().unwrap();
        for client in 3..6 {
            assert_eq!(layout.partition.side_at(layout.placement(client).unwrap().centre), None);
            assert!((0..3).all(|server| !layout.route(client, server).unwrap().crosses(&wall)));
        }
    }
}

#[test]
fn links_show_delay_and_direction() {
    let mut scene = scene(3, 0);
    let latency = |(from, to, delay_us)| Latency { from, to, delay_us };
    scene.latencies = [(0, 1, Some(500)), (0, 2, Some(42_500)), (1, 2, None)].map(latency).into();
    scene.links = [0, 1].map(|from| Link { from, to: 2, state: LinkState::Slow }).into();
    let texts = |scene: &Scene| -> Vec<String> {
        arrange(scene, 590.0, 420.0).link_notes.into_iter().map(|note| note.text).collect()
    };
    assert_eq!(texts(&scene), ["43 ms", "clogged", "0.5 ms"]);
    scene.links[0].state = LinkState::CutOneWay;
    assert_eq!(texts(&scene)[0], "one way");
}
