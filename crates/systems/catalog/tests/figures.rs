//! Figures: every label is legible, none is from the script, and they say what has happened.

use playback::{OpensAt, Simulation};
use render::layout::Anchor;
use render::measure::{FIGURE_SIZE, width};
use render::svg::Theme;
use run_format::{Action, Arrangement, Detail, Overlay};
use scene::{ActorId, Point, Prominence, Rect, Subject, Window};
use sequence_diagram::{Arrow, Diagram, Drawing, Heartbeats, Item, Target, View, draw};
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
        labels(&self.draw(size))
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

    /// Each arrow that is drawn, with its ends.
    fn arrows(&self, drawing: &Drawing) -> Vec<(&Arrow, (Point, Point))> {
        let arrows = drawing.hits.iter().filter_map(|hit| match hit.target {
            Target::Arrow(index) => Some((&self.diagram.arrows[index], hit.ends)),
            Target::Mark(_) => None,
        });
        arrows.collect()
    }

    /// Each head is the end of an arrow, on its receiver's row, and one in flight has its head too,
    /// unless it will be lost.
    fn false_heads(&self, drawing: &Drawing) -> Vec<String> {
        let mut flaws = Vec::new();
        for (arrow, (_, end)) in self.arrows(drawing) {
            let has_head = drawing.items.iter().any(
                |item| matches!(item, Item::Polygon(corners, _) if corners[0].distance(end) < 0.01),
            );
            // A head ends at the edge of a box.
            let is_on_row =
                (end.y - row(drawing, arrow.message.to)).abs() <= 14.1 * drawing.text_scale;
            let index = self.diagram.arrows.iter().position(|own| std::ptr::eq(own, arrow));
            if self.diagram.is_doomed(index.unwrap()) {
                if has_head {
                    flaws.push(format!("seems to arrive: {}", arrow.text(&self.diagram)));
                }
            } else if !arrow.is_lost() && (!is_on_row || (arrow.end.is_none() && !has_head)) {
                flaws.push(format!("no head at the receiver: {}", arrow.text(&self.diagram)));
            }
        }
        flaws
    }

    /// A label between the rows is nearest to its own arrow, and what a caption names has a label.
    fn false_labels(&self, drawing: &Drawing) -> Vec<String> {
        let (arrows, labels) = (self.arrows(drawing), labels(drawing));
        let names = |text: &str, arrow: &Arrow| {
            let tag = &arrow.message.view.tag;
            text == tag.name()
                || tag.starts_with(text.trim_end_matches('…')) && 2 * text.len() > tag.len()
        };
        let is_named = |arrow: &Arrow| {
            let subject = Subject::Packet(arrow.message.id.clone());
            self.view.spotlight.prominence(&subject) == Prominence::Highlighted
        };
        let rows: Vec<f64> = drawing
            .subject_areas
            .iter()
            .filter(|(subject, _)| matches!(subject, Subject::Actor(_)))
            .map(|(_, name)| name.centre().y)
            .collect();
        let mut flaws = Vec::new();
        for (text, area) in &labels {
            let centre = area.centre();
            let is_between = rows[0] < centre.y
                && centre.y < rows[rows.len() - 1]
                && rows.iter().all(|y| 3.0 < (y - centre.y).abs());
            let distance = |is_own: bool| {
                let chosen = arrows.iter().filter(|(arrow, _)| names(text, arrow) == is_own);
                let each = chosen.map(|(_, (from, to))| gap(area, *from, *to));
                each.fold(f64::MAX, f64::min)
            };
            let is_message = arrows.iter().any(|(arrow, _)| names(text, arrow));
            // The padding of a label, and the edges of boxes, move an arrow by a few pixels.
            if is_between
                && is_message
                && distance(false) + 8.0 * drawing.text_scale < distance(true)
            {
                flaws.push(format!("“{text}” is nearer to another arrow"));
            }
        }
        for (arrow, _) in arrows.iter().filter(|_| !self.view.hidden.contains(&Detail::Labels)) {
            if is_named(arrow) && !labels.iter().any(|(text, _)| names(text, arrow)) {
                flaws.push(format!("named, but without a label: {}", arrow.text(&self.diagram)));
            }
        }
        flaws
    }

    /// Each state that holds has a bar, and they all end together.
    fn false_bars(&self, drawing: &Drawing) -> Vec<String> {
        let Some(now) = self.diagram.steps.last() else { return Vec::new() };
        if self.view.overlay != Overlay::Plain || self.view.hidden.contains(&Detail::State) {
            return Vec::new();
        }
        let bars = drawing.items.iter().filter_map(|item| {
            let Item::Box { area, edge: Some(edge), .. } = item else { return None };
            (edge.colour == Theme::LIGHT.soft && edge.dash < 1.0).then_some(area)
        });
        let front = bars.clone().map(Rect::right).fold(0.0, f64::max);
        let mut flaws = Vec::new();
        for lane in
            self.diagram.lanes.iter().filter(|lane| self.view.filter.has_lane(Some(lane.node)))
        {
            let Some(state) = &now.lanes[usize::from(lane.node)].state else { continue };
            let end = Point::new(front - 0.01, row(drawing, lane.node));
            if !bars.clone().any(|bar| bar.inflated(0.1).contains(end)) {
                flaws.push(format!("{} has no bar for “{}”", lane.id, state.text));
            }
        }
        flaws
    }

    /// What the figure says that is not so, in any size.
    fn falsehoods(&self) -> Vec<String> {
        let mut flaws = Vec::new();
        for size in SIZES.into_iter().filter(|_| self.view.overlay != Overlay::Operations) {
            let drawing = self.draw(size);
            let own = [
                self.false_heads(&drawing),
                self.false_labels(&drawing),
                self.false_bars(&drawing),
            ];
            flaws.extend(own.concat().iter().map(|flaw| format!("{size:?}: {flaw}")));
        }
        flaws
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

fn labels(drawing: &Drawing) -> Vec<(String, Rect)> {
    let scale = drawing.text_scale;
    let label = |item: &Item| {
        let Item::Text { at, anchor, face, text, .. } = item else { return None };
        assert!(FIGURE_SIZE <= face.size(), "{text}");
        let (width, height) = (width(text, *face) * scale, face.size() * scale);
        let left = match anchor {
            Anchor::Start => at.x,
            Anchor::Middle => at.x - width / 2.0,
            Anchor::End => at.x - width,
        };
        Some((text.clone(), Rect::new(left, at.y - 0.8 * height, width, height)))
    };
    drawing.items.iter().filter_map(label).collect()
}

/// The y of a node's row.
fn row(drawing: &Drawing, node: ActorId) -> f64 {
    let name = drawing.subject_areas.iter().find(|(subject, _)| *subject == Subject::Actor(node));
    name.unwrap().1.centre().y
}

/// The distance between a label and an arrow, to a hundredth of the arrow's length.
fn gap(label: &Rect, from: Point, to: Point) -> f64 {
    if label.crosses(from, to) {
        return 0.0;
    }
    let points = (0..=100).map(|percent| from.lerp(to, f64::from(percent) / 100.0));
    points.map(|point| label.distance(point)).fold(f64::MAX, f64::min)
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
fn lessons_are_legible_and_true_at_every_stop() {
    let (mut flaws, mut count) = (Vec::new(), 0);
    for slide in course().iter().flat_map(|lesson| lesson.deck().slides) {
        let Some(runs) = Runs::of(&slide).unwrap() else { continue };
        let mut views = runs.first.script.iter().filter_map(Action::view).chain(slide.view);
        if views.any(|view| view != Arrangement::Cluster) {
            let (mut walk, mut number) = (Walk::open(&runs).unwrap(), 0);
            while walk.next_stop().is_some() {
                number += 1;
                for simulation in std::iter::once(&mut walk.first).chain(&mut walk.second) {
                    let figure = Figure::of(simulation);
                    let own = [figure.flaws(), figure.falsehoods()].concat();
                    flaws.extend(own.iter().map(|flaw| format!("{} {number}: {flaw}", slide.id)));
                    count += 1;
                }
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

#[test]
fn replica_without_a_commit_phase_has_only_prepared() {
    let figure = stops_of("pbft", "without-commit").swap_remove(0);
    let counts = ["A prepared", "A committed", "executed A as #1"].map(|text| figure.count(text));
    assert_eq!(counts, [1, 0, 1]);
}

#[test]
fn quorum_does_not_span_two_values() {
    let mut walk = Walk::open(&runs_of("paxos", "acceptor-forgets")).unwrap();
    while walk.next_stop().is_some() {}
    let scene = walk.frame().scene;
    assert!(scene.actors.iter().all(|actor| !actor.in_quorum));
    let quorums = scene.sets.iter().map(|set| {
        let names: Vec<&str> = set.members.iter().map(|id| scene.actor_name(*id)).collect();
        format!("{} {}", set.name, names.join(" "))
    });
    assert_eq!(quorums.collect::<Vec<_>>(), ["x is chosen by a1 a2", "y is chosen by a2 a3"]);
}

#[test]
fn message_across_a_cut_is_doomed_while_in_flight() {
    for (deck, slide, stop, cut_off) in
        [("pbft", "without-commit", 1, "s4"), ("multipaxos", "lease-and-clocks", 2, "s1")]
    {
        let diagram = stops_of(deck, slide).swap_remove(stop).diagram;
        let flying = diagram.arrows.iter().enumerate().filter(|(_, arrow)| arrow.end.is_none());
        let fates: Vec<(bool, bool)> = flying
            .map(|(index, arrow)| {
                let ends = [arrow.message.from, arrow.message.to].map(|end| diagram.id(end));
                (ends.contains(&cut_off), diagram.is_doomed(index))
            })
            .collect();
        assert!(fates.contains(&(true, true)) && fates.contains(&(false, false)), "{slide}");
        assert!(fates.iter().all(|(crosses, is_doomed)| crosses == is_doomed), "{slide}");
    }
}

#[test]
fn backups_show_their_wait_for_a_silent_primary() {
    assert_eq!(stops_of("pbft", "silent-primary")[3].count("waits 200 ms for A"), 3);
}

#[test]
fn short_evidence_is_written_out() {
    let figure = stops_of("time-and-order", "naive-snapshot").pop().unwrap();
    assert_eq!(figure.count("snapshot 1 has 100 + 70 + 0 in flight = 170, not 200"), 1);
}

#[test]
fn attempts_that_fail_again_are_folded() {
    let run = "system = 'redis'\nconfig = { deployment = 'redlock', think = 'off' }";
    let mut sim = Sim::open(&scripted(run, &[]));
    sim.run_for(10 * MS);
    for command in ["crash s1", "crash s2", "crash s3", "c1 acquire"] {
        sim.intervene(command);
    }
    let requests = |figure: &Figure| {
        let arrows = figure.arrows(&figure.draw((40_000.0, 400.0)));
        arrows.iter().filter(|(arrow, _)| arrow.label().starts_with("SET")).count()
    };
    sim.run_for(2_000 * MS);
    let mut figure = Figure::of(&mut sim.0);
    assert_eq!(requests(&figure), 5);
    figure.view.filter.heartbeats = Heartbeats::Shown;
    assert!(3 * 5 <= requests(&figure));

    sim.intervene("restart s1");
    sim.run_for(2_000 * MS);
    assert!(2 * 5 <= requests(&Figure::of(&mut sim.0)));
}

#[test]
fn states_outlast_a_pause_and_a_ballot() {
    for (deck, slide, stop, node, text) in [
        ("redis", "paused-holder", 3, "c1", "holds the lock"),
        ("multipaxos", "lease-read", 4, "s2", "lease for s1"),
    ] {
        let figure = stops_of(deck, slide).swap_remove(stop);
        let lane = figure.diagram.lanes.iter().find(|lane| lane.id == node).unwrap();
        let now = &figure.diagram.steps.last().unwrap().lanes[usize::from(lane.node)];
        assert_eq!(now.state.as_ref().map(|state| state.text.as_str()), Some(text));
        assert_eq!(figure.false_bars(&figure.draw(SIZES[0])), [""; 0]);
    }
}

#[test]
fn pbft_has_five_headings_in_every_size() {
    let mut sim = Sim::open(&scripted("system = 'pbft'\n[config]\nthink = 'off'", &[]));
    sim.run_for(10 * MS);
    sim.intervene("c1 put x 7");
    sim.run_for(400 * MS);
    for figure in [stops_of("pbft", "three-phases").pop().unwrap(), Figure::of(&mut sim.0)] {
        for size in SIZES.into_iter().chain([(560.0, 400.0), (620.0, 400.0)]) {
            let drawing = figure.draw(size);
            let top = row(&drawing, figure.diagram.lanes[0].node);
            let labels = labels(&drawing);
            let headings = labels.iter().filter(|(_, area)| area.bottom() < top);
            let names: Vec<_> = headings.filter_map(|(text, _)| text.split(' ').next()).collect();
            assert_eq!(names, ["REQUEST", "PRE-PREPARE", "PREPARE", "COMMIT", "REPLY"], "{size:?}");
        }
    }
}

#[test]
fn calls_that_succeed_again_are_folded() {
    let mut sim = Sim::open(&scripted("system = 'registry'", &[]));
    sim.run_for(10_000 * MS);
    sim.intervene("crash i1");
    sim.run_for(10_000 * MS);
    let mut figure = Figure::of(&mut sim.0);
    let successes = |figure: &Figure| {
        let arrows = figure.arrows(&figure.draw((40_000.0, 400.0)));
        arrows.iter().filter(|(arrow, _)| arrow.label() == "200 OK").count()
    };
    let folded = successes(&figure);
    figure.view.filter.heartbeats = Heartbeats::Shown;
    // One for each of two callers, before the crash and after it.
    assert!((1..=4).contains(&folded) && 3 * folded < successes(&figure), "{folded}");
}

#[test]
fn partition_is_a_wall_and_a_cut_link_is_none() {
    // The row of s1 is between those of c1 and s2.
    for (command, walls) in [("partition s1", 2), ("cut s1 s2", 0)] {
        let mut sim = Sim::open(&scripted("system = 'raft'\n[config]\nthink = 'off'", &[]));
        sim.run_for(MS);
        sim.intervene(command);
        sim.run_for(400 * MS);
        let items = Figure::of(&mut sim.0).draw(SIZES[1]).items;
        let is_wall = |item: &&Item| {
            matches!(item, Item::Line(from, to, pen)
                if pen.colour == Theme::LIGHT.warn && (from.y - to.y).abs() < 0.01)
        };
        assert_eq!(items.iter().filter(is_wall).count(), walls, "{command}");
    }
}

#[test]
fn skipped_time_measures_the_timeout() {
    let figure = stops_of("pbft", "silent-primary").pop().unwrap();
    // The client's timer, and then that of the backups.
    assert_eq!(["100 ms timeout", "200 ms timeout"].map(|text| figure.count(text)), [1, 1]);
}

#[test]
fn crowded_calls_keep_their_labels() {
    let labels = stops_of("redis", "fenced-write")[0].labels(SIZES[0]);
    for command in ["SET", "INCR"] {
        assert!(labels.iter().any(|(text, _)| text.starts_with(command)), "{labels:?}");
    }
}
