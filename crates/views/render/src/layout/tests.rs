//! Tests of the ring layout and of message positions.

use scene::geometry::Rect;
use scene::{
    Actor, ActorId, Delivery, Group, Lifecycle, Link, LinkState, Packet, PacketKind, Scene, Shape,
    Standing, StateLine, Subject, Tally, Tone,
};

use super::{Emphasis, Layout, Traffic, arrange};
use crate::shapes::DOT_RADIUS;

const DESKTOP: (f64, f64) = (1280.0, 450.0);
const SIZES: [(f64, f64); 8] = [
    DESKTOP,
    (1280.0, 620.0),
    (900.0, 450.0),
    (640.0, 620.0),
    (640.0, 400.0),
    (360.0, 380.0),
    (360.0, 200.0),
    (2400.0, 1400.0),
];

/// A ring in which every node has the longest label.
pub(crate) fn scene(servers: u8, clients: u8) -> Scene {
    let actor = |id: ActorId| Actor {
        id,
        name: format!("n{id}"),
        group: if id < servers { Group::Server } else { Group::Client },
        shape: if id < servers { Shape::Server } else { Shape::Client },
        role: "Candidate".into(),
        state: vec![
            StateLine::plain("promised 12.2"),
            StateLine::strong("accepted x=7 in 11.1", Tone::Value(0)),
        ],
        tally: Some(Tally { label: "promises", have: 2, of: 5, need: 3 }),
        ..Actor::default()
    };
    Scene { actors: (0..servers + clients).map(actor).collect(), ..Scene::default() }
}

fn desktop(scene: &Scene) -> Layout {
    arrange(scene, DESKTOP.0, DESKTOP.1)
}

/// A request in flight from 1 ms to 2 ms, shared by all tests of this crate.
pub(crate) fn packet(from: ActorId, to: ActorId, tag: &str) -> Packet {
    Packet {
        id: format!("n{from}>n{to}#{tag}"),
        from,
        to,
        sent_us: 1_000,
        due_us: 2_000,
        letter: 'A',
        kind: PacketKind::Request,
        tone: Tone::Term(1),
        label: String::new(),
        tag: tag.into(),
        detail: String::new(),
        delivery: Delivery::InFlight,
    }
}

fn each_case(check: impl Fn(&Layout, &str)) {
    for (size, (width, height)) in SIZES.into_iter().enumerate() {
        for (index, servers) in [1, 2, 3, 4, 5, 7, 9, 13].into_iter().enumerate() {
            for clients in test_tier::share([0, 1, 2, 5], 4, size + index) {
                let layout = arrange(&scene(servers, clients), width, height);
                check(&layout, &format!("{servers}+{clients} on {width}x{height}"));
            }
        }
    }
}

/// The boxes of all nodes and labels, followed by `others`.
fn boxes_with(layout: &Layout, others: impl Iterator<Item = Rect>) -> Vec<Rect> {
    boxes(layout).into_iter().chain(others).collect()
}

fn boxes(layout: &Layout) -> Vec<Rect> {
    layout.placements.iter().flat_map(|it| [it.bounds(), it.label.bounds]).collect()
}

fn assert_no_overlap(layout: &Layout, areas: &[Rect], case: &str) {
    for (index, area) in areas.iter().enumerate() {
        assert!(layout.stage().encloses(area), "{case}: {area:?} leaves the stage");
        let covered = areas[..index].iter().find(|other| other.overlaps(area));
        assert_eq!(covered, None, "{case}: {area:?}");
    }
}

#[test]
#[ignore = "slow: lays out many pictures"]
fn ring_fits_viewport_without_overlap() {
    each_case(|layout, case| assert_no_overlap(layout, &boxes(layout), case));
}

#[test]
#[ignore = "slow: lays out many pictures"]
fn links_avoid_labels_and_nodes() {
    each_case(|layout, case| {
        for (index, from) in layout.placements.iter().enumerate() {
            for to in &layout.placements[..index] {
                let route = layout.route(from.id, to.id).unwrap();
                for placement in &layout.placements {
                    let is_end = placement.id == from.id || placement.id == to.id;
                    let misses = placement.bounds().width / 2.0 <= route.distance(placement.centre);
                    let is_clear = !route.crosses(&placement.label.bounds) && (is_end || misses);
                    assert!(is_clear, "{case}: {}-{} touches {}", from.id, to.id, placement.id);
                }
            }
        }
    });
}

#[test]
fn ring_fills_desktop_viewport() {
    for (servers, clients) in [(3, 1), (4, 2), (5, 0), (5, 2)] {
        let layout = desktop(&scene(servers, clients));
        let all = boxes(&layout).into_iter().reduce(|all, area| all.union(&area)).unwrap();
        // A regular polygon is limited by the height of a wide stage.
        assert!(0.5 * DESKTOP.0 < all.width * layout.zoom, "{all:?}");
        assert!(0.9 * DESKTOP.1 < all.height * layout.zoom, "{all:?}");
        for placement in &layout.placements {
            assert!(32.0 < placement.radius * layout.zoom);
            assert_eq!(placement.label.lines.len(), 4);
            let sizes = placement.label.lines.iter().map(|line| line.size * layout.zoom);
            let smallest = sizes.fold(f64::MAX, f64::min);
            assert!(14.0 < smallest, "{servers}+{clients}: {smallest} at {}", layout.zoom);
            let filled: Vec<bool> = placement.label.pips.iter().map(|pip| pip.is_filled).collect();
            assert_eq!(filled, [true, true, false]);
        }
    }
}

#[test]
fn narrower_stage_does_not_turn_the_ring() {
    for servers in 3..=7 {
        let direction = |width| {
            let nodes = arrange(&scene(servers, 2), width, 430.0).placements;
            nodes[0].centre.direction_to(nodes[1].centre)
        };
        for width in [300.0, 360.0, 480.0, 640.0] {
            assert!(direction(width).distance(direction(1280.0)) < 0.01, "{servers} at {width}");
        }
    }
}

#[test]
fn state_change_keeps_positions() {
    let (full, mut bare) = (scene(5, 1), scene(5, 1));
    bare.actors.iter_mut().for_each(|actor| (actor.state, actor.tally) = (Vec::new(), None));
    for (width, height) in &SIZES[..5] {
        let [full, bare] = [&full, &bare].map(|scene| arrange(scene, *width, *height));
        for (full, bare) in full.placements.iter().zip(&bare.placements) {
            assert_eq!((full.centre, full.radius), (bare.centre, bare.radius));
            assert_eq!(full.label.lines[0].text, bare.label.lines[0].text, "the role comes first");
        }
    }
}

#[test]
#[ignore = "slow: lays out many pictures"]
fn degenerate_inputs_give_finite_positions() {
    for (width, height) in [(0.0, 0.0), (f64::NAN, 300.0), (-5.0, f64::INFINITY), (50.0, 40.0)] {
        for (servers, clients) in [(0, 0), (0, 1), (1, 1), (9, 9), (40, 20)] {
            let layout = arrange(&scene(servers, clients), width, height);
            assert_eq!(layout.placements.len(), usize::from(servers + clients));
            assert!(layout.placements.iter().all(|it| (it.centre.x + it.centre.y).is_finite()));
        }
    }
}

#[test]
fn label_shows_role_and_fault() {
    for (lifecycle, is_byzantine, cuts, text, emphasis) in [
        (Lifecycle::Up, false, 1, "Leader", Emphasis::Normal),
        (Lifecycle::Up, false, 2, "Leader · isolated", Emphasis::Normal),
        (Lifecycle::Paused, true, 0, "Leader · paused", Emphasis::Filled(Tone::Bad)),
        (Lifecycle::Crashed, false, 0, "crashed", Emphasis::Muted(Tone::Bad)),
        (Lifecycle::Wiped, false, 0, "disk lost", Emphasis::Muted(Tone::Bad)),
    ] {
        let mut scene = scene(3, 0);
        let (first, standing) = (scene.actors[0].clone(), Standing::Leader);
        scene.actors[0] =
            Actor { role: "Leader".into(), standing, lifecycle, is_byzantine, ..first };
        scene.links = (1..=cuts).map(|to| Link { from: 0, to, state: LinkState::Cut }).collect();
        let line = &desktop(&scene).placements[0].label.lines[0];
        assert_eq!((&*line.text, line.emphasis), (text, emphasis));
    }
}

#[test]
fn label_leaves_out_the_usual_until_a_caption_names_it() {
    let mut scene = scene(3, 0);
    let state = vec![StateLine::implied("commit 2"), StateLine::plain("voted for n1")];
    scene.actors[0] =
        Actor { role: "Follower".into(), state, tally: None, ..scene.actors[0].clone() };
    let lines = |scene: &Scene| -> Vec<String> {
        let label = desktop(scene).placements.swap_remove(0).label;
        label.lines.iter().map(|line| format!("{} {:?}", line.text, line.face)).collect()
    };
    assert_eq!(lines(&scene), ["voted for n1 Text"]);
    scene.spotlight.subjects.push(Subject::Actor(0));
    scene.spotlight.is_written = true;
    scene.spotlight.facts.push((0, "commit 2".to_owned()));
    assert_eq!(lines(&scene), ["commit 2 Headline", "voted for n1 Text"]);
    scene.spotlight.facts = vec![(0, "Follower".to_owned())];
    assert_eq!(lines(&scene), ["Follower Headline", "voted for n1 Text"]);
}

#[test]
fn messages_avoid_nodes_and_opposing_traffic() {
    let layout = desktop(&scene(2, 0));
    let (request, reply) = (packet(0, 1, ""), packet(1, 0, ""));
    let at = |packet, at_us| layout.packet(packet, at_us).unwrap().point;
    assert!(layout.packet(&request, 999).is_none());
    assert!(layout.placements[0].bounds().right() + DOT_RADIUS < at(&request, 1_000).x);
    assert!(at(&request, 9_000).x + DOT_RADIUS < layout.placements[1].bounds().x);
    assert!(at(&reply, 1_500).y < at(&request, 1_500).y);
}

#[test]
fn message_stops_at_a_cut_that_it_has_not_passed() {
    for (from, to) in [(0, 1), (1, 0)] {
        let progress = |since_us| {
            let mut scene = scene(3, 0);
            scene.links = vec![scene::Link { from: 0, to: 1, state: scene::LinkState::Cut }];
            scene.cuts = vec![scene::Cut { from, to, since_us }];
            desktop(&scene).packet(&packet(from, to, ""), 1_900).unwrap().progress
        };
        assert!((0.2..0.6).contains(&progress(1_100)), "{}", progress(1_100));
        assert!(progress(1_800) > 0.89);
    }
}

#[test]
fn lost_message_fades_out() {
    let layout = desktop(&scene(3, 0));
    let lost = Packet { delivery: Delivery::Lost, ..packet(0, 1, "") };
    for (at_us, opacity) in [(1_100, Some(1.0)), (1_500, Some(0.5)), (1_600, None), (9_999, None)] {
        let pose = layout.packet(&lost, at_us);
        assert_eq!(pose.is_some(), opacity.is_some(), "{at_us}");
        let error = pose.zip(opacity).map_or(0.0, |(pose, expected)| pose.opacity - expected);
        assert!(error.abs() < 1e-9, "{at_us}");
    }
}

#[test]
fn stationary_messages_do_not_overlap() {
    for delivery in [Delivery::Queued, Delivery::Held] {
        let mut scene = scene(3, 1);
        scene.packets = ["a", "b", "c"].map(|tag| Packet { delivery, ..packet(0, 1, tag) }).into();
        let layout = desktop(&scene);
        let at = |index: usize, at_us| layout.packet(&scene.packets[index], at_us).unwrap().point;
        for (first, second) in [(0, 1), (1, 2), (0, 2)] {
            let distance = at(first, 1_500).distance(at(second, 1_500));
            assert!(2.0 * DOT_RADIUS <= distance, "{delivery:?}: {distance}");
        }
        assert_eq!(at(0, 1_200), at(0, 90_000), "the message is stationary");
    }
}

#[test]
fn backlog_counters_do_not_overlap() {
    for (servers, (width, height)) in [3, 5, 9].into_iter().flat_map(|n| SIZES.map(|it| (n, it))) {
        let mut scene = scene(servers, 1);
        let delivery = Some(Delivery::Queued);
        let backlog = |from| scene::Backlog { from, to: 0, count: 10_000, delivery };
        scene.backlogs = (1..servers).map(backlog).collect();
        scene.backlogs.push(scene::Backlog { from: 0, to: 1, count: 7, delivery: None });
        let layout = arrange(&scene, width, height);
        let case = format!("{servers} servers in {width} x {height}");
        let counts = layout.counters.iter().filter_map(|it| it.text.split(' ').next());
        assert!(counts.eq([&*format!("+{}0000", servers - 1), "+7"]), "{case}");
        let counters = layout.counters.iter().map(|counter| counter.area);
        assert_no_overlap(&layout, &boxes_with(&layout, counters), &case);
    }
}

#[test]
fn backlog_has_one_label() {
    let mut scene = Scene { at_us: 1_500, ..scene(3, 0) };
    let queued = |tag| Packet { delivery: Delivery::Queued, ..packet(0, 1, tag) };
    scene.packets = ["", "A", "B"].map(queued).into();
    assert_eq!(Traffic::from_scene(&scene, &desktop(&scene)).pills().len(), 2);
    scene.backlogs =
        vec![scene::Backlog { from: 0, to: 1, count: 9, delivery: Some(Delivery::Queued) }];
    let traffic = Traffic::from_scene(&scene, &desktop(&scene));
    assert!(traffic.pills().iter().map(|pill| &*pill.text).eq(["A"]));
}

#[test]
fn broadcast_labelled_once_heartbeat_never() {
    let mut scene = Scene { at_us: 1_500, ..scene(4, 0) };
    let refusal = Packet { kind: PacketKind::Refused, ..packet(2, 0, "Nack") };
    scene.packets =
        vec![packet(0, 1, "A"), packet(0, 2, "B"), packet(0, 3, "B"), packet(1, 0, ""), refusal];
    let traffic = Traffic::from_scene(&scene, &desktop(&scene));
    let texts: Vec<&str> = traffic.pills().iter().map(|pill| &*pill.text).collect();
    assert_eq!(texts, ["A", "B", "✕ Nack"]);
    assert_eq!(traffic.markers().len(), 5);
    assert_eq!(traffic.packet_at(traffic.pills()[2].area.centre(), 0.0), Some(4));
}

#[test]
fn burst_has_one_label() {
    let mut scene = Scene { at_us: 1_500, ..scene(3, 0) };
    scene.packets = ["", "A", "B", "C", "D"].map(|tag| packet(0, 1, tag)).into();
    scene.packets.push(packet(0, 2, "B"));
    let traffic = Traffic::from_scene(&scene, &desktop(&scene));
    let texts: Vec<&str> = traffic.pills().iter().map(|pill| &*pill.text).collect();
    assert_eq!(texts, ["A and 3 more", "B"]);
}

#[test]
fn labels_move_smoothly_without_overlap() {
    let mut scene = scene(4, 1);
    let pairs = (0..4).flat_map(|from| (0..4).map(move |to| (from, to)));
    scene.packets = pairs.filter(|(a, b)| a != b).map(|(a, b)| packet(a, b, "PREPARE A")).collect();
    let (layout, mut traffic) = (desktop(&scene), Traffic::default());
    let mut jumps = 0;
    for at_us in (1_000..=2_000).step_by(10) {
        let before = traffic.pills().to_vec();
        traffic.update(&scene, &layout, |_| at_us);
        assert_eq!(traffic.pills().len(), 4, "{at_us}");
        let pills = traffic.pills().iter().map(|pill| pill.area);
        assert_no_overlap(&layout, &boxes_with(&layout, pills), "");
        let is_near = |area: Rect| {
            traffic.pills().iter().any(|pill| pill.area.centre().distance(area.centre()) < 15.0)
        };
        jumps += before.iter().filter(|pill| !is_near(pill.area)).count();
    }
    assert!(jumps <= 2, "{jumps} jumps in 100 frames");
}
