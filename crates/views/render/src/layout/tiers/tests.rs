//! Tests of the tiered layout across stage sizes and node counts.

use scene::{
    Actor, Delivery, Gauge, Group, Lifecycle, Link, LinkState, Packet, Point, Rect, Scene, Thing,
    Tier, Tone,
};

use crate::layout::{Emphasis, Layout, LayoutPlan, arrange, tests};
use crate::shapes::DOT_RADIUS;
use crate::{svg, text};

const DESKTOP: (f64, f64) = (1280.0, 450.0);
const PHONE: (f64, f64) = (360.0, 424.0);
const SIZES: [(f64, f64); 7] = [
    DESKTOP,
    PHONE,
    (960.0, 404.0),
    (714.0, 370.0),
    (640.0, 220.0),
    (280.0, 240.0),
    (2400.0, 1400.0),
];

/// Monitors, servers, clients and a store, with channels within, between and across tiers.
fn scene(monitors: u8, servers: u8, clients: u8) -> Scene {
    let tone = Tone::Term(2);
    let gauge = Some(Gauge { label: "expires in", full_us: 10_000_000, due_us: 6_500_000, tone });
    let monitor = Actor {
        role: "Monitor".into(),
        caption: ["3 of 5", "token 34"].iter().collect(),
        ..Actor::default()
    };
    let server =
        Actor { thing: Some(Thing::Lock), headline: "lock = c2".into(), gauge, ..monitor.clone() };
    let client = Actor {
        group: Group::Client,
        role: "thinks it holds the lock".into(),
        alert: "two holders".into(),
        gauge,
        ..monitor.clone()
    };
    let mut scene = Scene::default();
    let mut ids = 0..u8::MAX;
    for (title, role, count, template) in [
        ("Monitors", "Monitor", monitors, &monitor),
        ("Servers", "Server", servers, &server),
        ("Clients", "Client", clients, &client),
        ("Store", "Store", 1, &server),
    ] {
        let actors: Vec<u8> = ids.by_ref().take(count.into()).collect();
        let actor = |&id: &u8| Actor { id, name: format!("n{id}"), ..template.clone() };
        scene.actors.extend(actors.iter().map(actor));
        scene.tiers.push(Tier { title, role, actors });
    }
    let monitored: &[_] = if monitors == 0 { &[] } else { &[(0, 0), (0, 1), (0, 2), (1, 1)] };
    for &(first, second) in [(1, 2), (2, 3)].iter().chain(monitored) {
        let [first, second]: [&Tier; 2] = [first, second].map(|tier: usize| &scene.tiers[tier]);
        for &a in &first.actors {
            scene.channels.extend(second.actors.iter().filter(|b| a < **b).map(|&b| (a, b)));
        }
    }
    scene
}

fn each_case(check: impl Fn(&Scene, &Layout, Rect, &str)) {
    for (width, height) in SIZES {
        for monitors in [0, 3, 5] {
            for (servers, clients) in [(1, 1), (1, 5), (2, 4), (3, 2), (5, 3), (7, 1), (7, 5)] {
                let scene = scene(monitors, servers, clients);
                let layout = arrange(&scene, width, height);
                let case = format!("{monitors}+{servers}+{clients} on {width}x{height}");
                check(&scene, &layout, layout.stage(), &case);
            }
        }
    }
}

fn packet(from: u8, to: u8, delivery: Delivery) -> Packet {
    Packet { sent_us: 0, due_us: 40, delivery, ..tests::packet(from, to, "") }
}

#[test]
fn frames_enclose_content_without_overlap() {
    each_case(|scene, layout, stage, case| {
        assert_eq!(layout.placements.len(), scene.actors.len());
        for (index, node) in layout.placements.iter().enumerate() {
            let (frame, text) = (node.frame.inflated(0.1), node.label.bounds);
            assert!(stage.encloses(&frame), "{case}: {node:?}");
            assert!(frame.encloses(&node.bounds()) && frame.encloses(&text), "{case}: {node:?}");
            assert!(!node.bounds().inflated(-0.1).overlaps(&text), "{case}: {node:?}");
            let earlier = &layout.placements[..index];
            assert!(earlier.iter().all(|it| !it.frame.overlaps(&frame)), "{case}");
        }
    });
}

#[test]
fn essential_text_survives_scaling() {
    each_case(|scene, layout, _, case| {
        for (actor, node) in scene.actors.iter().zip(&layout.placements) {
            assert_eq!(node.label.gauge.is_some(), actor.gauge.is_some(), "{case}");
            let alert = node.label.lines.iter().filter(|line| line.emphasis == Emphasis::Alert);
            let alert = alert.map(|line| &*line.text).collect::<Vec<_>>().join(" ");
            assert!(alert.ends_with(&actor.alert), "{case}: {alert}");
            let mut lines = node.label.lines.iter();
            assert!(lines.any(|line| line.text.contains(&actor.headline)), "{case}");
        }
    });
}

#[test]
#[ignore = "slow: lays out many pictures"]
fn links_avoid_labels_and_nodes() {
    each_case(|scene, layout, stage, case| {
        let half_size = Point::new(DOT_RADIUS, DOT_RADIUS);
        for &(from, to) in &scene.channels {
            let route = layout.route(from, to).unwrap();
            let is_clear = layout.placements.iter().all(|it| !route.crosses(&it.label.bounds));
            assert!(is_clear, "{case}: {from}-{to}");
            let message = packet(to, from, Delivery::InFlight);
            for at_us in 0..=message.due_us {
                let disc = Rect::around(layout.packet(&message, at_us).unwrap().point, half_size);
                let mut others = layout.placements.iter().filter(|it| it.id != from && it.id != to);
                assert!(stage.encloses(&disc), "{case}: {from}-{to} leaves the stage");
                assert!(others.all(|it| !it.frame.overlaps(&disc)), "{case}: {from}-{to}");
            }
        }
    });
}

#[test]
fn desktop_uses_columns_phone_rows() {
    for scene in [scene(0, 1, 5), scene(3, 3, 2), scene(0, 5, 2)] {
        let [desktop, phone] =
            [DESKTOP, PHONE].map(|(width, height)| arrange(&scene, width, height));
        assert!(desktop.titles.is_sorted_by(|a, b| a.at.x < b.at.x) && 0.95 <= desktop.zoom);
        assert!(phone.titles.is_sorted_by(|a, b| a.at.y < b.at.y) && 0.75 <= phone.zoom);
    }
}

#[test]
fn typical_clusters_are_not_scaled_down() {
    for (width, height) in [PHONE, (960.0, 404.0), (640.0, 404.0)] {
        for (monitors, servers, clients) in [(0, 1, 2), (3, 3, 2), (0, 5, 2)] {
            let layout = arrange(&scene(monitors, servers, clients), width, height);
            assert!(1.0 <= layout.zoom, "{monitors}+{servers}+{clients} on {width}x{height}");
        }
    }
}

#[test]
fn crash_keeps_positions() {
    let mut scene = scene(3, 3, 2);
    let before = LayoutPlan::new(&scene, DESKTOP.0, DESKTOP.1);
    for actor in &mut scene.actors {
        (actor.lifecycle, actor.gauge, actor.role) = (Lifecycle::Crashed, None, String::new());
    }
    assert!(before.matches(&scene));
    assert_eq!(before, LayoutPlan::new(&scene, DESKTOP.0, DESKTOP.1));
    for node in before.lay_out(&scene).placements {
        assert!(node.label.lines.iter().any(|line| line.text.ends_with("crashed")), "{node:?}");
    }
}

#[test]
fn links_are_drawn_for_channels_faults_and_messages() {
    let mut scene = scene(0, 2, 1);
    scene.links = vec![Link { from: 0, to: 2, state: LinkState::Cut }];
    let lines: Vec<_> = scene.connections().iter().map(|it| (it.from, it.to, it.fault)).collect();
    assert_eq!(lines, [(1, 2, None), (2, 3, None), (0, 2, Some(LinkState::Cut))]);
    let layout = arrange(&scene, DESKTOP.0, DESKTOP.1);
    assert!(layout.placements[0].label.lines.iter().any(|line| line.text.ends_with("isolated")));
    scene.packets.push(packet(3, 1, Delivery::Queued));
    assert_eq!(scene.connections().len(), 4);
}

#[test]
fn draws_headline_countdown_and_alert() {
    let scene = scene(0, 1, 2);
    let drawn = svg::paint(&scene, &arrange(&scene, DESKTOP.0, DESKTOP.1), &svg::Theme::LIGHT);
    for fact in ["lock = c2", "expires in 6.5 s", "thinks it holds the lock", "two holders"] {
        assert!(drawn.contains(&format!("{fact}</text>")), "{fact}");
        assert!(text::paint(&scene).contains(fact), "{fact}");
    }
    assert!(drawn.contains("Servers") && !drawn.contains("Monitors"));
}

#[test]
fn degenerate_sizes_give_finite_positions() {
    for (width, height) in [(0.0, 0.0), (f64::NAN, 300.0), (-5.0, f64::INFINITY)] {
        let layout = arrange(&scene(3, 3, 2), width, height);
        assert!(layout.placements.iter().all(|it| (it.centre.x + it.centre.y).is_finite()));
    }
}

#[test]
fn partition_gives_each_side_its_tiers() {
    for (width, height) in [DESKTOP, (590.0, 420.0), (360.0, 400.0)] {
        for inside in [&[0, 3, 6][..], &[4], &[6, 7]] {
            let mut scene = scene(3, 3, 2);
            scene.partition =
                scene::Partition::find(&scene, |a, b| inside.contains(&a) != inside.contains(&b));
            let layout = arrange(&scene, width, height);
            assert_eq!(
                (layout.partition.regions.len(), layout.placements.len()),
                (2, scene.actors.len())
            );
            for node in &layout.placements {
                let region = &layout.partition.regions[scene.partition.side_of(node.id).unwrap()];
                assert!(
                    crate::layout::network_tests::is_within(node, region),
                    "{inside:?}: {node:?}"
                );
            }
        }
    }
}

#[test]
fn small_node_shows_its_ballot_in_label() {
    let mut scene = Scene { epoch_name: "ballot", ..scene(3, 3, 2) };
    scene.actors[0].mark = "1.2".into();
    for ((width, height), is_in_label) in [(DESKTOP, false), (PHONE, true)] {
        let node = arrange(&scene, width, height).placements.swap_remove(0);
        let inscription = node.inscription(&scene.actors[0], "ballot").unwrap();
        assert_eq!(node.label.lines[0].text.ends_with("1.2"), is_in_label);
        assert_eq!(inscription.mark.is_none(), is_in_label);
    }
}
