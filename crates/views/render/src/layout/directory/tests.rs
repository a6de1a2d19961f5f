//! Tests of the directory layout across stage sizes and node counts.

use scene::{
    Actor, DirectoryEntry, Gauge, Group, Rect, Scene, Shape, StateLine, Tier, Tone, Usage,
};

use crate::layout::{Emphasis, Layout, arrange};
use crate::{svg, text};

const DESKTOP: (f64, f64) = (1280.0, 480.0);
const PHONE: (f64, f64) = (360.0, 380.0);

/// A directory in which every list has all members, and the last member is stale.
fn scene(clients: u8, registries: u8, members: u8) -> Scene {
    let gauge = Some(Gauge { label: "", full_us: 10, due_us: 5, tone: Tone::Good });
    let entry = |index| {
        let (name, is_stale) = (format!("m{index}"), index == members);
        Some(DirectoryEntry {
            shown_name: name.clone(),
            name,
            status: "passing",
            tone: Tone::Good,
            is_stale,
            gauge,
        })
    };
    let registry = Actor {
        entries: (1..=members).map(entry).collect(),
        state: vec![StateLine::plain("24 s old")],
        ..Actor::default()
    };
    let used_links = vec![(clients, Usage::Control), (clients + registries, Usage::Failures)];
    let client =
        Actor { shape: Shape::Client, group: Group::Client, used_links, ..registry.clone() };
    let member = Actor { role: "orders".into(), ..Actor::default() };
    let (mut scene, mut ids) = (Scene::default(), 0..u8::MAX);
    for (title, role, count, template) in [
        ("Clients", "Client", clients, client),
        ("Servers", "Server", registries, registry),
        ("Members", "Member", members, member),
    ] {
        let actors: Vec<u8> = ids.by_ref().take(count.into()).collect();
        let actor = |&id: &u8| Actor { id, name: format!("n{id}"), ..template.clone() };
        scene.actors.extend(actors.iter().map(actor));
        scene.tiers.push(Tier { title, role, actors });
    }
    scene
}

fn assert_no_overlap(scene: &Scene, layout: &Layout, case: &str) {
    let frames = layout.placements.iter().map(|it| it.frame);
    let boxes: Vec<Rect> = frames.chain(layout.titles.iter().map(|it| it.bounds)).collect();
    for (index, area) in boxes.iter().enumerate() {
        assert!(layout.stage().encloses(area), "{case}: box {index} leaves the stage");
        assert!(boxes[..index].iter().all(|it| !it.overlaps(area)), "{case}: box {index} overlaps");
    }
    let [clients, registries, members] = [0, 1, 2].map(|tier| &scene.tiers[tier].actors);
    for (starts, ends) in
        [(clients, registries), (clients, members), (registries, members), (registries, registries)]
    {
        for (&a, &b) in starts.iter().flat_map(|a| ends.iter().map(move |b| (a, b))) {
            let route = layout.route(a, b).expect("both nodes are placed");
            let mut others =
                layout.placements.iter().filter(|it| a != b && ![a, b].contains(&it.id));
            let crossed = others.find(|it| route.crosses(&it.bounds().inflated(-5.0)));
            assert_eq!(crossed.map(|it| it.id), None, "{case}: link {a}-{b}");
        }
    }
}

#[test]
fn all_entries_visible_without_overlap() {
    for (width, height) in [DESKTOP, PHONE, (640.0, 400.0), (900.0, 450.0), (360.0, 200.0)] {
        for (clients, registries, members) in
            [(1, 1, 1), (2, 1, 3), (2, 3, 6), (4, 3, 12), (4, 5, 12)]
        {
            let scene = scene(clients, registries, members);
            let layout = arrange(&scene, width, height);
            let case = format!("{clients}/{registries}/{members} at {width}x{height}");
            assert_no_overlap(&scene, &layout, &case);
            for placement in &layout.placements[..usize::from(clients + registries)] {
                let lines = || placement.label.lines.iter();
                let names = lines().filter(|line| line.text.starts_with('m')).count();
                let stale = lines().filter(|line| line.emphasis == Emphasis::Filled(Tone::Bad));
                assert_eq!((names, stale.count()), (members.into(), 1), "{case}");
                assert!(lines().any(|line| line.text == "24 s old"), "{case}");
            }
        }
    }
}

#[test]
fn large_directory_stays_legible() {
    for ((width, height), min_zoom) in [(DESKTOP, 1.0), (PHONE, 0.68)] {
        let zoom = arrange(&scene(4, 3, 12), width, height).zoom;
        assert!(min_zoom <= zoom, "{width}: {zoom}");
    }
}

#[test]
fn draws_active_links_and_instance_lists() {
    let scene = scene(1, 1, 2);
    let links: Vec<_> = scene.connections().iter().map(|it| (it.to, it.usage)).collect();
    assert_eq!(links, [(1, Some(Usage::Control)), (2, Some(Usage::Failures))]);
    let expected = "lists m1 passing / m2 passing (stale), sends failing requests to n2";
    assert!(text::paint(&scene).contains(expected), "{}", text::paint(&scene));
    let picture = svg::paint(&scene, &arrange(&scene, DESKTOP.0, DESKTOP.1), &svg::Theme::LIGHT);
    assert_eq!(picture.matches(">m2<").count(), 2);
}
