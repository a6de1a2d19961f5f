//! Figures: every label is legible, none is from the script, and they say what has happened.

use playback::{OpensAt, Simulation};
use render::layout::Anchor;
use render::measure::{FIGURE_SIZE, width};
use render::svg::Theme;
use run_format::{Action, Arrangement, Detail};
use scene::{Rect, Window};
use sequence_diagram::{Diagram, Drawing, Heartbeats, Item, Target, View, draw};
use synod_catalog::decks::Runs;
use synod_catalog::decks::stops::Walk;
use view_model::StepInput;

use crate::harness::{MS, Sim, assert_all_systems, course, scripted};

/// The room in the lecture view at 1280 × 720, on a desktop, and on a phone.
const SIZES: [(f64, f64); 3] = [(948.0, 400.0), (1160.0, 550.0), (360.0, 468.0)];

struct Figure {
    diagram: Diagram,
    view: View,
}

impl Figure {
    fn of(simulation: &mut Simulation) -> Self {
        let (saved, scene) =
            (simulation.save(OpensAt::Start), simulation.frame(Window::default()).scene);
        let (diagram, view) = sequence_diagram::figure_at_playhead(simulation, &saved, &scene);
        Self { diagram, view }
    }

    fn draw(&self, size: (f64, f64)) -> Drawing {
        draw(&self.diagram, &View { size, ..self.view.clone() }, &Theme::LIGHT)
    }

    fn labels(&self, size: (f64, f64)) -> Vec<(String, Rect)> {
        let drawing = self.draw(size);
        let scale = drawing.text_scale;
        let label = |item| {
            let Item::Text { at, anchor, face, text, .. } = item else { return None };
            assert!(FIGURE_SIZE <= face.size(), "{text}");
            let (width, height) = (width(&text, face) * scale, face.size() * scale);
            let left = match anchor {
                Anchor::Start => at.x,
                Anchor::Middle => at.x - width / 2.0,
                Anchor::End => at.x - width,
            };
            Some((text, Rect::new(left, at.y - 0.8 * height, width, height)))
        };
        drawing.items.into_iter().filter_map(label).collect()
    }

    fn count(&self, text: &str) -> usize {
        self.labels(SIZES[0]).iter().filter(|(own, _)| own == text).count()
    }

    /// Whether a label has a system's own words. The bar of a leader needs none.
    fn shows_a_state(&self) -> bool {
        let labels = self.labels(SIZES[1]);
        self.diagram.steps.iter().any(|step| {
            let honest = step.lanes.iter().filter(|lane| !lane.is_byzantine);
            let mut states = honest.filter_map(|lane| lane.state.as_ref()).chain(&step.milestones);
            states.any(|state| labels.iter().any(|(text, _)| *text == state.text))
        })
    }

    fn flaws(&self) -> Vec<String> {
        let is_command = |text: &str| {
            ["drop", "hold"].contains(&text)
                || self.diagram.steps.iter().any(
                    |step| matches!(&step.input, StepInput::Fault { command, .. } if command == text),
                )
        };
        let mut flaws = Vec::new();
        for size in SIZES {
            let labels = self.labels(size);
            for (index, (text, area)) in labels.iter().enumerate() {
                if let Some((other, _)) = labels[..index].iter().find(|(_, own)| own.overlaps(area))
                {
                    flaws.push(format!("{size:?}: “{text}” overlaps “{other}”"));
                }
                if !Rect::new(0.0, 0.0, size.0, size.1).encloses(area) {
                    flaws.push(format!("{size:?}: “{text}” is cut off"));
                }
                if is_command(text) {
                    flaws.push(format!("“{text}” is a command"));
                }
            }
        }
        flaws
    }
}

fn stops(runs: &Runs) -> Vec<Figure> {
    let mut walk = Walk::open(runs).unwrap();
    std::iter::from_fn(|| walk.next_stop().map(|_| Figure::of(&mut walk.first))).collect()
}

fn runs_of(deck: &str, id: &str) -> Runs {
    let deck = course().iter().find(|own| own.name == deck).unwrap().deck();
    Runs::of(deck.slides.iter().find(|slide| slide.id == id).unwrap()).unwrap().unwrap()
}

fn stops_of(deck: &str, id: &str) -> Vec<Figure> {
    stops(&runs_of(deck, id))
}

#[test]
#[ignore = "slow: plays the lessons"]
fn lessons_are_legible_at_every_stop() {
    let (mut flaws, mut count) = (Vec::new(), 0);
    for slide in course().iter().flat_map(|lesson| lesson.deck().slides) {
        let Some(runs) = Runs::of(&slide).unwrap() else { continue };
        let mut views = runs.first.script.iter().filter_map(Action::view).chain(slide.view);
        if views.any(|view| view != Arrangement::Cluster) {
            for (number, figure) in (1..).zip(stops(&runs)) {
                flaws.extend(
                    figure.flaws().iter().map(|flaw| format!("{} {number}: {flaw}", slide.id)),
                );
                count += 1;
            }
        }
    }
    assert!(flaws.is_empty() && 80 < count, "{count} stops: {flaws:#?}");
}

#[test]
#[ignore = "slow: plays many runs"]
fn random_runs_are_legible() {
    assert_all_systems(|entry| {
        let mut flaws = Vec::new();
        let (mut has_labels, mut has_states) = (false, false);
        for seed in 1..=if test_tier::is_long() { 40 } else { 3 } {
            let outcome = (entry.fuzz.unwrap().run)(seed, None);
            let mut sim = Sim::open(&outcome.run);
            for _ in 0..8 {
                sim.play(200, outcome.duration.0);
                let figure = Figure::of(&mut sim.0);
                has_labels |= figure.diagram.lanes.len() + 5 < figure.labels(SIZES[1]).len();
                has_states |= figure.shows_a_state();
                flaws.extend(
                    figure.flaws().iter().map(|flaw| format!("{} {seed}: {flaw}", entry.name)),
                );
            }
        }
        assert!(has_labels, "{} has no labels to judge", entry.name);
        assert!(has_states, "{} writes no state on its rows", entry.name);
        flaws
    });
}

#[test]
fn paxos_marks_what_is_chosen_and_nothing_moves_between_stops() {
    for (slide, chosen) in
        [("already-chosen", [2, 0]), ("seen-not-chosen", [1, 0]), ("not-seen", [0, 1])]
    {
        let stops = stops_of("paxos", slide);
        let last = stops.last().unwrap();
        assert_eq!(["x is chosen", "y is chosen"].map(|text| last.count(text)), chosen, "{slide}");
        assert_eq!((stops[0].count("promised 1.2"), last.count("promised 1.2")), (0, 2));
        let [early, late] = [&stops[0], last].map(|figure| {
            let labels = figure.labels(SIZES[0]);
            labels.iter().find(|(text, _)| text == "x in 1.1").unwrap().1.centre()
        });
        assert!(early.distance(late) < 0.01, "{slide}");
    }
}

#[test]
fn acceptance_that_a_crash_takes_back_chooses_nothing() {
    let header = "system = 'paxos'\nfsync = 'constant 5ms'\n[network]\ndelay = 'constant 10ms'\n\
                  [config]\nroles = 'apart'\nthink = 'off'";
    for (delay_ms, chosen) in [(0, 0), (6, 1)] {
        let mut sim = Sim::open(&scripted(header, &[]));
        sim.run_for(MS);
        sim.intervene("crash a3");
        sim.intervene("c1 propose x to p1");
        while Figure::of(&mut sim.0).count("x in 1.1") < 2 {
            assert!(sim.now() < 100 * MS);
            sim.run_for(MS);
        }
        sim.run_for(delay_ms * MS);
        sim.intervene("crash a2");
        sim.run_for(20 * MS);
        assert_eq!(Figure::of(&mut sim.0).count("x is chosen"), chosen);
    }
}

#[test]
fn stale_write_is_red_unless_a_question_hides_it() {
    let mut figure = stops_of("redis", "paused-holder").pop().unwrap();
    let has_red_box = |figure: &Figure| {
        let items = figure.draw(SIZES[0]).items;
        items
            .iter()
            .any(|item| matches!(item, Item::Box { fill, .. } if fill.colour == Theme::LIGHT.bad))
    };
    assert_eq!((figure.count("c1's stale write"), figure.count("paused for 12 s")), (1, 1));
    assert!(has_red_box(&figure));
    figure.view.hidden.push(Detail::StateOf("db1".to_owned()));
    assert_eq!((figure.count("c1's stale write"), has_red_box(&figure)), (0, false));
}

#[test]
fn only_the_replies_of_a_liar_are_red() {
    for (commands, red_arrows) in [(&[][..], 0), (&[(1, "s2 byzantine wrong-reply")], 1)] {
        let mut sim = Sim::open(&scripted("system = 'pbft'\n[config]\nthink = 'off'", commands));
        sim.run_for(10 * MS);
        sim.intervene("c1 put x 7");
        sim.run_for(100 * MS);
        let items = Figure::of(&mut sim.0).draw(SIZES[1]).items;
        let is_red_head =
            |item: &&Item| matches!(item, Item::Polygon(_, pen) if pen.colour == Theme::LIGHT.bad);
        assert_eq!(items.iter().filter(is_red_head).count(), red_arrows);
    }
}

#[test]
fn stable_leader_saves_a_round_trip() {
    let runs = runs_of("multipaxos", "saved-round-trip");
    let mut walk = Walk::open(&runs).unwrap();
    while walk.next_stop().is_some() {}
    let (mut basic, mut stable) = (walk.first, walk.second.unwrap());
    assert_eq!(Figure::of(&mut basic).count("93 ms"), 1);
    assert_eq!(Figure::of(&mut stable).count("51 ms"), 1);
}

#[test]
fn retries_after_the_first_are_folded() {
    let mut figure = stops_of("pbft", "silent-primary").swap_remove(3);
    let arrows = |figure: &Figure| {
        let hits = figure.draw((4000.0, 400.0)).hits;
        hits.iter().filter(|hit| matches!(hit.target, Target::Arrow(_))).count()
    };
    // The request, its broadcast to four replicas, and what three backups forward.
    assert_eq!(arrows(&figure), 1 + 4 + 3);
    figure.view.filter.heartbeats = Heartbeats::Shown;
    assert!(2 * (4 + 3) < arrows(&figure));
}

#[test]
fn figure_grows_only_if_its_story_still_fits() {
    let figure = stops_of("paxos", "already-chosen").pop().unwrap();
    let [large, phone] = [(2400.0, 900.0), SIZES[2]].map(|size| figure.draw(size));
    assert!(1.4 < large.text_scale && large.hidden_left < 0.01);
    assert!(phone.text_scale < 1.01);
}

#[test]
fn fresh_start_keeps_only_the_bars() {
    let mut figure = stops_of("multipaxos", "lease-and-clocks").swap_remove(0);
    let has = |figure: &Figure, text: &str| {
        figure.labels((4000.0, 400.0)).iter().any(|(own, _)| own == text)
    };
    assert!(has(&figure, "holds a lease, slow clock") && !has(&figure, "elected"));
    figure.view.fresh_start_us = 0;
    assert!(has(&figure, "elected"));
}
