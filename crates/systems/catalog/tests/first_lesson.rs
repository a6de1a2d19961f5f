//! What the first lesson shows beside its captions.

use render::layout;
use scene::geometry::Point;
use synod_catalog::decks::{Runs, seek_scripted_stop};

use crate::harness::{Sim, course};

/// A slide of `consensus` at one of its stops.
fn at_stop(id: &str, stop: usize) -> Sim {
    let deck = course().iter().find(|built_in| built_in.name == "consensus").unwrap().deck();
    let slide = deck.slides.iter().find(|slide| slide.id == id).unwrap();
    let mut sim = Sim::open(&Runs::of(slide).unwrap().unwrap().first);
    seek_scripted_stop(&mut sim.0, stop);
    sim
}

#[test]
fn checker_is_silent_until_the_user_acts() {
    let mut sim = at_stop("split-brain", 4);
    let frame = sim.frame();
    assert!(frame.bug.is_some() && frame.reported.is_some());
    assert!(frame.told_violation().is_none());
    sim.intervene("skew s1 1s");
    assert!(sim.frame().told_violation().is_some());
}

#[test]
fn checker_speaks_where_the_author_names_its_invariant() {
    let mut frame = at_stop("split-brain", 4).frame();
    let (stop, name) = (frame.scripted_stop.unwrap(), frame.reported.clone().unwrap().invariant);
    frame.script[stop].question = "Which invariant is violated?".to_owned();
    assert!(frame.told_violation().is_none(), "that would give the answer away");
    frame.script[stop].caption = format!("That violates {}.", name.to_uppercase());
    assert!(frame.told_violation().is_some());
}

#[test]
fn diagnosis_knows_the_injected_rule() {
    let sim = at_stop("split-brain", 4);
    assert_eq!(sim.0.inspector().diagnosis(), None, "each side is a quorum under that rule");
}

#[test]
fn cities_stay_when_the_network_splits() {
    for (width, height) in [(900.0, 480.0), (780.0, 440.0), (360.0, 420.0)] {
        let places = |stop| -> Vec<Point> {
            let layout =
                layout::arrange(&at_stop("split-brain", stop).frame().scene, width, height);
            layout.placements.iter().map(|node| node.centre).collect()
        };
        assert_eq!(places(1), places(2), "on {width}x{height}");
    }
}

#[test]
fn messages_have_plain_labels() {
    let tags = |stop| -> Vec<String> {
        let packets = at_stop("slow-or-dead", stop).frame().scene.packets;
        packets.into_iter().map(|packet| packet.tag).collect()
    };
    assert_eq!(tags(1), ["message"; 2]);
    assert!(tags(3).contains(&"reply".to_owned()));
}
