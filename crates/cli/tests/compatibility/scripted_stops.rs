//! A released link to a slide or a scenario opens the same run at the same moment, unless that run
//! was corrected. `c90ad958` named a slide by its number, and later releases by its id. If a test of
//! the numbers fails after a change to a lesson's stops, add their recorded times to
//! `STOPS_US` in the catalog. If a test of the ids fails, give the changed slide a new id, and
//! move the old one to its deck's file in the catalog's `retired/`.
//!
//! A line of a fixture has the final `digest` of a run. For a `slide` of a `deck`, `moments` has
//! the time and the digest that the page showed for `&pause=0`, `&pause=1` and so on. `values`
//! has them for `&pause=1` with each other value of its slider. A `scenario` may have the times of
//! its scripted stops, and a `link` to one `moment`. `last_stop` has the number for `&stop=` of a slide's
//! last stop, and its moment. `added_pause` has the number and the time of a scripted stop that a
//! release added to an earlier slide.
//!
//! `594f76a2-changes.jsonl` has the `link` that Share gave for a slide with `&then=`, the `moments` of
//! its runs on screen, and the result of `synod run`.

use std::collections::BTreeMap;

use catalog::decks::slider::SliderRuns;
use catalog::decks::stops::Counter;
use catalog::decks::{Moment, Place, Runs, SlideRun, Target, seek_time};
use catalog::links::{Link, LinkContent};
use playback::{Seek, Simulation, StopReason};
use run_format::deck::{Content, Deck, NamedScenario};
use scene::Window;
use serde_json::{Value, json};

use super::in_process::{linked_deck, moment};
use super::{
    assert_equal_results, current_digest, expected, fixtures, is_uncorrected, play, sample, text,
};

pub(super) const STOPS_C90AD958: &str = include_str!("c90ad958-pause-points.jsonl");
pub(super) const STOPS_6C36164C: &str = include_str!("6c36164c-pause-points.jsonl");
pub(super) const STOPS_C3476A0C: &str = include_str!("c3476a0c-pause-points.jsonl");
pub(super) const STOPS_594F76A2: &str = include_str!("594f76a2-pause-points.jsonl");
pub(super) const STOPS_4B165C9D: &str = include_str!("4b165c9d-pause-points.jsonl");
pub(super) const STOPS_8B373B7D: &str = include_str!("8b373b7d-pause-points.jsonl");
pub(super) const STOPS_20E97747: &str = include_str!("20e97747-pause-points.jsonl");
pub(super) const STOPS_7D0A0F5B: &str = include_str!("7d0a0f5b-pause-points.jsonl");
pub(super) const STOPS_6B3C1AD5: &str = include_str!("6b3c1ad5-stops.jsonl");
/// For each `deck`, the `ids` of the slides that `&slide=1`, `&slide=2` and so on opened.
pub(super) const SLIDE_NUMBERS_20E97747: &str = include_str!("20e97747-slide-numbers.jsonl");
pub(super) const CHANGES_594F76A2: &str = include_str!("594f76a2-changes.jsonl");

/// The lines that have this field, except those of corrected runs.
fn recorded(field: &'static str) -> impl Iterator<Item = Value> {
    let is_same = |it: &Value| it["digest"].as_str().is_none_or(|it| current_digest(it) == it);
    let files = [
        STOPS_C90AD958,
        STOPS_6C36164C,
        STOPS_C3476A0C,
        STOPS_594F76A2,
        STOPS_4B165C9D,
        STOPS_8B373B7D,
        STOPS_20E97747,
        STOPS_7D0A0F5B,
        STOPS_6B3C1AD5,
    ];
    let all = files.into_iter().flat_map(fixtures);
    all.filter(move |it| it.get(field).is_some() && is_same(it)).map(|mut it| {
        it["name"] =
            it.get("scenario").cloned().unwrap_or_else(|| json!([it["deck"], it["slide"]]));
        it
    })
}

/// The built-in decks by name. Reading one takes as long as playing a slide, so each is read once.
#[derive(Default)]
struct Decks(BTreeMap<String, Deck>);

impl Decks {
    /// The deck that a link to the slide of a fixture opens.
    fn open(&mut self, fixture: &Value) -> Deck {
        let name = text(fixture, "deck");
        let read = || linked_deck(&format!("#deck={name}"));
        let deck = self.0.entry(name.to_owned()).or_insert_with(read);
        let link = slide_link(fixture, 0);
        // Only its own link puts a retired slide back.
        if test_tier::is_long() || Target::find(deck, &Place::parse(&link)).is_err() {
            return linked_deck(&link);
        }
        deck.clone()
    }
}

/// The run that a link opens, as the page does it. `None` for a title card.
fn open(deck: &Deck, link: &str) -> Option<Simulation> {
    let Target { slide, moment } = Target::find(deck, &Place::parse(link)).unwrap();
    let (mut sim, _) = Runs::of(&deck.slides[slide]).unwrap()?.open().unwrap();
    seek_time(&mut sim, deck.slides[slide].start_us);
    moment.seek(&mut sim);
    Some(sim)
}

/// The moments of links to one slide, which are in the order of their stops.
///
/// The long tier opens the run again for each link. The default tier goes on from the last one.
fn moments(deck: &Deck, links: impl Iterator<Item = String>) -> Vec<Value> {
    let mut played: Option<Simulation> = None;
    let mut moments = Vec::new();
    for link in links {
        let target = Target::find(deck, &Place::parse(&link)).unwrap().moment;
        // A time counts the stops of its instant from the start of the run.
        let goes_on = matches!(target, Moment::ScriptedStop(_)) && !test_tier::is_long();
        if goes_on && let Some(sim) = &mut played {
            target.seek(sim);
        } else {
            played = open(deck, &link);
        }
        moments.extend(played.as_ref().map(moment));
    }
    moments
}

/// The link to a stop of a fixture's slide.
fn slide_link(fixture: &Value, pause: usize) -> String {
    let slide = fixture["slide"].as_str().map_or(fixture["slide"].to_string(), str::to_owned);
    format!("#deck={}&slide={slide}&pause={pause}", text(fixture, "deck"))
}

fn has_code(fixture: &Value) -> bool {
    catalog::decks::built_in(text(fixture, "deck")).unwrap().has_code()
}

fn assert_same_moments(slides: impl Iterator<Item = Value>) {
    let mut decks = Decks::default();
    assert_equal_results(slides, |fixture| {
        let expected = &fixture["moments"];
        let deck = decks.open(fixture);
        let link = |pause| slide_link(fixture, pause);
        let pauses = 0..expected.as_array().unwrap().len().max(1);
        [expected.clone(), json!(moments(&deck, pauses.map(link)))]
    });
}

#[test]
#[ignore = "slow: plays every released slide"]
fn slides_keep_their_moments() {
    assert_same_moments(recorded("moments").filter(|fixture| !has_code(fixture)));
}

#[test]
#[ignore = "slow: plays the released slides with code"]
fn slides_with_code_keep_their_moments() {
    // Its 25 servers take long, and `added_stops_keep_their_times` plays them.
    let is_played = |fixture: &Value| test_tier::is_long() || fixture["slide"] != "fan-out";
    assert_same_moments(recorded("moments").filter(has_code).filter(is_played));
}

#[test]
#[ignore = "slow: plays slides to their last stops"]
fn stops_keep_their_numbers() {
    let mut decks = Decks::default();
    assert_equal_results(recorded("last_stop"), |fixture| {
        let link = slide_link(fixture, 0);
        let deck = decks.open(fixture);
        let mut sim = open(&deck, &link).unwrap();
        let counter = Counter::new(&sim.frame(Window::default()));
        let expected = &fixture["last_stop"];
        counter.seek(&mut sim, usize::try_from(expected[0].as_u64().unwrap()).unwrap());
        [expected.clone(), json!([expected[0], moment(&sim)])]
    });
}

#[test]
#[ignore = "slow: plays every value of each slider"]
fn slider_values_keep_their_moments() {
    assert_equal_results(recorded("values"), |fixture| {
        let deck = linked_deck(&slide_link(fixture, 1));
        let target = Target::find(&deck, &Place::parse(&slide_link(fixture, 1))).unwrap();
        let slider = SliderRuns::of(&deck.slides[target.slide]).unwrap().unwrap();
        let outcomes = slider.outcomes();
        let open_value = |name: &String| {
            let index = slider.position(name).unwrap();
            let (mut sim, _) = slider.replay(index, &outcomes[index]).open().unwrap();
            target.moment.seek(&mut sim);
            (name.clone(), moment(&sim))
        };
        let expected = &fixture["values"];
        [expected.clone(), expected.as_object().unwrap().keys().map(open_value).collect()]
    });
}

#[test]
#[ignore = "slow: reads every deck"]
fn numbers_keep_their_slides() {
    let mut decks = Decks::default();
    for lesson in fixtures(SLIDE_NUMBERS_20E97747) {
        for (number, id) in (1..).zip(lesson["ids"].as_array().unwrap()) {
            let slide = json!({ "deck": lesson["deck"], "slide": number });
            let deck = decks.open(&slide);
            let target = Target::find(&deck, &Place::parse(&slide_link(&slide, 0))).unwrap();
            assert_eq!(*id, deck.ids()[target.slide], "{slide}");
        }
    }
}

/// A user's deck can name any scenario.
#[test]
#[ignore = "slow: plays many scenarios"]
fn numbered_stops_keep_their_times() {
    // The scenarios with a link are those of that release's lessons.
    let is_played = |fixture: &Value| test_tier::is_long() || fixture.get("link").is_some();
    assert_equal_results(recorded("pause_points_us").filter(is_played), |fixture| {
        let name = text(fixture, "scenario").to_owned();
        let slide = Content::Scenario(NamedScenario { name, ..NamedScenario::default() }).into();
        let (deck, expected) =
            (Deck { slides: vec![slide], ..Deck::default() }, &fixture["pause_points_us"]);
        let pauses = 1..=expected.as_array().unwrap().len();
        let actual = moments(&deck, pauses.map(|pause| format!("&slide=1&pause={pause}")));
        [expected.clone(), actual.iter().map(|moment| moment[0].clone()).collect()]
    });
}

#[test]
#[ignore = "slow: plays every scenario that has a link"]
fn scenario_links_keep_their_moments() {
    assert_equal_results(recorded("link"), |fixture| {
        let link = Link::parse(text(fixture, "link"));
        let LinkContent::Scenario(scenario) = link.content else { panic!("{fixture}") };
        let runs = scenario.runs().unwrap();
        let (mut sim, _) = runs.open().unwrap();
        while sim.seek(Seek::SavedPosition, 10_000).stop == StopReason::StepLimit {}
        [fixture["moment"].clone(), moment(&sim)]
    });
}

#[test]
#[ignore = "slow: plays slides with code"]
fn added_stops_keep_their_times() {
    assert_equal_results(recorded("added_pause"), |fixture| {
        let (number, at_us): (usize, u64) =
            serde_json::from_value(fixture["added_pause"].clone()).unwrap();
        let link = slide_link(fixture, number);
        let sim = open(&linked_deck(&link), &link).unwrap();
        [json!(at_us), json!(sim.position().at_us)]
    });
}

#[test]
#[ignore = "slow: explains the faults of several runs"]
fn changed_slides_keep_their_digests() {
    // Each takes its runs from another place: a slider, a second run, and the link itself.
    let changes = sample(fixtures(CHANGES_594F76A2), &["slider", "comparison", "own-talk"]);
    assert_equal_results(changes, |fixture| [expected(fixture), play(text(fixture, "link"))]);
}

#[test]
fn changed_slides_keep_their_moments() {
    assert_equal_results(fixtures(CHANGES_594F76A2).filter(is_uncorrected), |fixture| {
        let link = text(fixture, "link");
        let slide = SlideRun::find(&linked_deck(link), &Place::parse(link)).unwrap();
        let (first, second) = slide.runs.open().unwrap();
        let moments = std::iter::once(first).chain(second).map(|mut sim| {
            while sim.seek(Seek::SavedPosition, 10_000).stop == StopReason::StepLimit {}
            moment(&sim)
        });
        [fixture["moments"].clone(), moments.collect()]
    });
}
