//! Display names in the pictures of all systems: they come first, cover nothing, and leave the ids.

use playback::Seek;
use render::layout::{self, Body, Layout};
use render::shapes::outer_radius;
use scene::{Actor, Group, Scene};
use synod_catalog::{SYSTEMS, playground};

use crate::harness::Sim;
use crate::picture::collisions;

const DESKTOP: (f64, f64) = (1280.0, 500.0);
const PHONE: (f64, f64) = (360.0, 420.0);
const SHORT: &str = "Frankfurt";
/// The longest names, with spaces and without, in wide characters, and from right to left.
const NAMES: [&str; 4] =
    ["payment worker A", "eu-central-1-db7", "東京第一データセンター東側の一号", "مركز بيانات جدة"];

fn name_all(scene: &mut Scene, names: &[&str]) {
    for (actor, name) in scene.actors.iter_mut().zip(names.iter().cycle()) {
        (*name).clone_into(&mut actor.display_name);
    }
}

/// What is wrong with the label of a named node. Only a desktop has room for every name, and even
/// there a tree may truncate the long name of a server.
fn defect(actor: &Actor, layout: &Layout) -> Option<String> {
    let placement = layout.placement(actor.id)?;
    let lines: Vec<&str> = placement.label.lines.iter().map(|line| &*line.text).collect();
    let text = lines.concat().replace(' ', "");
    let name = actor.display_name.replace(' ', "");
    let is_tree_server = layout.tree.is_some() && actor.group == Group::Server;
    let may_be_truncated =
        layout.width < DESKTOP.0 || is_tree_server && actor.display_name != SHORT;
    let has_name = if may_be_truncated {
        text.chars().next() == name.chars().next()
    } else {
        text.starts_with(&name)
    };
    let inscription = placement.inscription(actor);
    let has_id =
        text.contains(&actor.name) || inscription.is_some_and(|it| it.main.0 == actor.name);
    (!has_name || !has_id).then(|| format!("{} has {lines:?}", actor.name))
}

/// The overlaps in a picture. A tree draws no timers, so its labels come closer to the bodies.
fn overlaps(scene: &Scene, layout: &Layout) -> Vec<String> {
    let mut layout = layout.clone();
    for placement in layout.placements.iter_mut().filter(|_| layout.tree.is_some()) {
        if let Body::Node { radius } = &mut placement.body {
            *radius -= outer_radius(*radius) - *radius;
        }
    }
    let mut found = collisions(scene, &layout);
    found.retain(|failure| !failure.ends_with("is clipped"));
    found
}

#[test]
#[ignore = "slow: goes through the built-in decks"]
fn names_fit_every_playground() {
    let mut failures = Vec::new();
    for system in SYSTEMS.iter().filter(|entry| entry.system.playground().is_some()) {
        let mut sim = Sim::open(&playground::start(system.name).unwrap());
        sim.seek(Seek::SavedPosition);
        let mut scenes = vec![sim.frame().scene];
        if system.has_tree {
            sim.0.intervene("partition s1 | s2 s3").unwrap();
            scenes.push(sim.frame().scene);
        }
        for mut scene in scenes {
            for names in [&[SHORT][..], &NAMES] {
                name_all(&mut scene, names);
                let found = failures_of(&scene).into_iter();
                failures.extend(found.map(|failure| format!("{}: {failure}", system.name)));
            }
        }
    }
    assert!(failures.is_empty(), "{failures:#?}");
}

fn failures_of(scene: &Scene) -> Vec<String> {
    let mut failures = Vec::new();
    for (width, height) in [DESKTOP, PHONE] {
        for arrange in [layout::arrange, layout::tree::arrange] {
            let layout = arrange(scene, width, height);
            let defects = scene.actors.iter().filter_map(|actor| defect(actor, &layout));
            let found = defects.chain(overlaps(scene, &layout));
            failures.extend(found.map(|failure| format!("{failure} at a width of {width}")));
        }
    }
    failures
}
