//! At every stop of every scenario and for several canvas sizes, no label is covered, clipped
//! or missing, no link crosses a node, and nodes move only for a partition or its healing. A pill is
//! the label of a message in flight.

use playback::Seek;
use render::layout::{Layout, LayoutPlan, Marker, Placement, Traffic};
use run_format::SavedRun;
use scene::{Actor, Rect, Scene, StateLine};
use synod_catalog::{SYSTEMS, comparisons, gallery};

use crate::harness::{Sim, lesson_runs, scenario};

const DESKTOP: (f64, f64) = (1280.0, 450.0);
/// In the default tier, the runs take turns at these.
const OTHER_STAGES: [(f64, f64); 6] = [
    (1280.0, 620.0),
    (900.0, 450.0),
    (640.0, 620.0),
    (640.0, 400.0),
    (360.0, 380.0),
    (360.0, 200.0),
];
/// A polygon with more nodes has no space for every line of state and every message label.
const NODES_MAX: usize = 13;
/// Boxes that touch do not overlap.
const TOLERANCE: f64 = 0.1;

fn scripted_stops(run: &SavedRun) -> Vec<Scene> {
    let mut sim = Sim::open(run);
    let mut scenes = vec![sim.frame().scene];
    for _ in run.script.iter().filter(|action| action.is_stop()) {
        sim.seek(Seek::NextStop);
        scenes.push(sim.frame().scene);
    }
    scenes
}

/// Labels that overlap something, leave their bounds or are truncated.
pub(crate) fn collisions(scene: &Scene, layout: &Layout) -> Vec<String> {
    let mut failures = Vec::new();
    let mut boxes: Vec<(&str, Rect)> = Vec::new();
    boxes.extend(layout.titles.iter().map(|title| (&*title.text, title.bounds)));
    boxes.extend(layout.partition.headings().map(|line| (&*line.text, line.area)));
    boxes.extend(layout.link_notes.iter().map(|note| (&*note.text, note.area)));
    for node in &layout.placements {
        boxes.push(("a node", node.bounds()));
        boxes.extend(node.label.gauge.iter().map(|bar| ("a gauge", bar.track)));
        let pips = node.label.pips.iter();
        boxes.extend(pips.map(|it| ("a pip", Rect::square(it.centre, it.radius))));
        for line in &node.label.lines {
            boxes.push((&line.text, line.area));
            if line.text.ends_with('…') || !node.frame.inflated(TOLERANCE).encloses(&line.area) {
                failures.push(format!("{} is clipped", line.text));
            }
        }
    }
    let traffic = Traffic::from_scene(scene, layout);
    boxes.extend(traffic.pills().iter().map(|pill| (&*pill.text, pill.area)));
    for (index, (name, area)) in boxes.iter().enumerate() {
        let area = area.inflated(-TOLERANCE);
        failures
            .extend((!layout.stage().encloses(&area)).then(|| format!("{name} leaves the stage")));
        let covered = boxes[..index].iter().filter(|(_, other)| other.overlaps(&area));
        failures.extend(covered.map(|(other, _)| format!("{name} covers {other}")));
    }
    failures
}

/// Links that run through a label or a third node.
fn crossings(scene: &Scene, layout: &Layout) -> Vec<String> {
    let mut failures = Vec::new();
    for link in layout.connections(scene) {
        let route = layout.route(link.from, link.to).expect("both ends are laid out");
        let is_crossed = |node: &&Placement| {
            let is_third = node.id != link.from && node.id != link.to;
            let is_on_body =
                is_third && route.distance(node.centre) < render::shapes::outer_radius(node.radius);
            is_on_body || route.crosses(&node.label.bounds)
        };
        let crossed = layout.placements.iter().filter(is_crossed);
        failures
            .extend(crossed.map(|it| format!("link {}-{} crosses {}", link.from, link.to, it.id)));
    }
    failures
}

/// Broadcasts without a label, and state lines and tallies that are not drawn.
fn omissions(scene: &Scene, layout: &Layout) -> Vec<String> {
    let traffic = Traffic::from_scene(scene, layout);
    // A burst on one link has one label, on its first message.
    let heads = traffic.markers().iter().filter(|marker| 0 < marker.label_count);
    let is_labelled = |marker: &&Marker| {
        traffic.pills().iter().any(|pill| pill.marker.shares_pill(marker, scene))
    };
    let unlabelled = heads.filter(|marker| !is_labelled(marker));
    let mut missing: Vec<_> = unlabelled.map(|it| scene.packets[it.packet].tag.clone()).collect();
    for actor in scene.actors.iter().filter(|actor| !actor.is_hidden) {
        let shown = &layout.placement(actor.id).expect("every actor is laid out").label.lines;
        let texts =
            actor.state.iter().filter(|line| !line.is_implied).map(|line| line.text.clone());
        let texts = texts.chain(actor.tally.map(|tally| tally.brief()));
        // A text may be wrapped.
        let shown = shown.iter().map(|line| &*line.text).collect::<Vec<_>>().join(" ");
        missing.extend(texts.filter(|text| !shown.contains(text)));
    }
    missing.dedup();
    missing.into_iter().map(|text| format!("{text} is missing")).collect()
}

/// Nodes without their role, which even the largest cluster shows unless it is the usual one, or a
/// crown stands for it.
fn missing_roles(scene: &Scene, layout: &Layout) -> Vec<String> {
    let lacks_role = |actor: &&Actor| {
        let lines = &layout.placement(actor.id).expect("every actor is laid out").label.lines;
        let shown = lines.iter().map(|line| &*line.text).collect::<Vec<_>>().join(" ");
        let is_usual = ["Server", "Client", "Follower", "Backup"].contains(&&*actor.role);
        !actor.lifecycle.is_down()
            && !is_usual
            && actor.standing != scene::Standing::Leader
            && !shown.contains(&*actor.role)
    };
    let actors = scene.actors.iter().filter(|actor| !actor.is_hidden).filter(lacks_role);
    actors.map(|actor| format!("the role of {} is missing", actor.name)).collect()
}

#[test]
#[ignore = "slow: goes through the built-in scenarios"]
fn stops_are_legible() {
    let mut runs: Vec<(SavedRun, bool)> = Vec::new();
    for cards in SYSTEMS.iter().map(gallery) {
        runs.extend(cards.iter().map(|card| (card.run.clone(), card.section == cards[0].section)));
    }
    let sides =
        comparisons().into_iter().flat_map(|card| card.second_run.into_iter().chain([card.run]));
    runs.extend(sides.chain(lesson_runs()).map(|run| (run, false)));
    let (mut failures, mut pills) = (Vec::new(), 0);
    for (turn, (run, is_lesson)) in runs.into_iter().enumerate() {
        let scenes = scripted_stops(&run);
        for (width, height) in [vec![DESKTOP], test_tier::share(OTHER_STAGES, 6, turn)].concat() {
            let mut plan = LayoutPlan::new(&scenes[0], width, height);
            for (index, scene) in scenes.iter().enumerate() {
                if !plan.matches(scene) {
                    let before = &scenes[index - 1].partition;
                    assert_ne!(
                        *before, scene.partition,
                        "{}: nodes move without a partition",
                        run.title
                    );
                    plan = LayoutPlan::new(scene, width, height);
                }
                let layout = plan.lay_out(scene);
                let mut defects = collisions(scene, &layout);
                // In rows, a straight link between two distant nodes must pass others.
                if !scene.is_large() {
                    defects.extend(crossings(scene, &layout));
                }
                if is_lesson && (width, height) == DESKTOP {
                    let is_large = NODES_MAX < scene.actors.len();
                    let check = if is_large { missing_roles } else { omissions };
                    defects.extend(check(scene, &layout));
                    pills += Traffic::from_scene(scene, &layout).pills().len();
                }
                let context = format!("{}, stop {index}, {width}x{height}", run.title);
                failures.extend(defects.into_iter().map(|defect| format!("{context}: {defect}")));
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
    assert!(100 < pills, "the lessons pause at {pills} labelled messages only");
}

#[test]
fn partition_sides_show_correct_quorum() {
    let cases: [(&str, &[&str]); 7] = [
        ("minority-leader", &["2 of 5: no quorum", "3 of 5: quorum"]),
        ("minority-client", &["2 of 5: no quorum", "3 of 5: quorum"]),
        ("serializable-get", &["1 of 3: no quorum", "2 of 3: quorum"]),
        ("forgetful-acceptor", &["2 of 3 acceptors: quorum", "1 of 3 acceptors: no quorum"]),
        ("flexible-quorums", &["2 of 4 acceptors: phase 2 only"; 2]),
        ("split-brain", &["1 of 3 Sentinels: no quorum", "2 of 3 Sentinels: quorum"]),
        ("redlock-restart", &[]),
    ];
    for (slug, expected) in cases {
        let mut sides = scripted_stops(&scenario(slug)).into_iter().map(|it| it.partition.sides);
        let sides = sides.find(|sides| !sides.is_empty()).unwrap_or_default();
        let quorums = sides.iter().filter_map(|side| Some(side.quorum.as_ref()?.describe()));
        assert_eq!(quorums.collect::<Vec<_>>(), expected, "{slug}");
    }
}

#[test]
fn dropped_message_leaves_a_mark_for_a_moment() {
    let mut sim = Sim::open(&(synod_catalog::DEFAULT_SYSTEM.default_run)());
    let drawn = |scene: &Scene| {
        let layout = LayoutPlan::new(scene, DESKTOP.0, DESKTOP.1).lay_out(scene);
        Traffic::from_scene(scene, &layout)
    };
    while sim.frame().scene.packets.is_empty() {
        sim.seek(Seek::Step);
    }
    sim.run_for(4_000);
    let scene = sim.frame().scene;
    let was_at = drawn(&scene).markers()[0].pose.point;
    sim.intervene(&format!("drop {}", scene.packets[0].id));
    let traffic = drawn(&sim.frame().scene);
    let [cross] = traffic.crosses() else { panic!("{:?}", traffic.crosses()) };
    assert!(cross.at.distance(was_at) < 6.0);
    sim.run_for(100_000);
    assert!(drawn(&sim.frame().scene).crosses().is_empty());
}

#[test]
fn message_dropped_from_a_stream_leaves_a_mark_too() {
    let mut sim = Sim::open(&scenario("election"));
    while sim.frame().scene.packets.is_empty() {
        sim.seek(Seek::Step);
    }
    let packet = sim.frame().scene.packets.remove(0);
    sim.intervene(&format!("drop {}", packet.id));
    let scene = sim.frame().scene;
    let layout = render::layout::tree::arrange(&scene, DESKTOP.0, DESKTOP.1);
    assert_eq!(Traffic::from_scene(&scene, &layout).crosses().len(), 1);
}

#[test]
fn detects_misplaced_node_and_missing_line() {
    let mut scene = scripted_stops(&gallery(&SYSTEMS[0])[0].run).remove(0);
    scene.actors[0].state = vec![StateLine::plain("w".repeat(60))];
    let mut layout = LayoutPlan::new(&scene, DESKTOP.0, DESKTOP.1).lay_out(&scene);
    assert_eq!(omissions(&scene, &layout).len(), 1);
    assert!(missing_roles(&scene, &layout).is_empty());
    scene.actors[1].role = "observer".into();
    assert_eq!(missing_roles(&scene, &layout).len(), 1);
    layout.placements[2].centre =
        layout.placements[0].centre.lerp(layout.placements[1].centre, 0.5);
    assert!(!crossings(&scene, &layout).is_empty());
    layout.placements[2].centre = layout.placements[0].label.bounds.centre();
    assert!(!collisions(&scene, &layout).is_empty());
}
