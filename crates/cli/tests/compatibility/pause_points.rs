//! A released link to a slide or a scenario opens the same run at the same moment, unless that run
//! was corrected. `c90ad958` named a slide by its number, and later releases by its id. If a test of
//! the numbers fails after a change to a lesson's pause points, add their recorded times to
//! `PAUSE_POINTS` in the catalog. If a test of the ids fails, give the changed slide a new id, and
//! move the old one to the catalog's `retired_slides.toml`.
//!
//! A line of a fixture has the final `digest` of a run. For a `slide` of a `deck`, `moments` has
//! the time and the digest that the page showed for `&pause=0`, `&pause=1` and so on. `values`
//! has them for `&pause=1` with each other value of its slider. A `scenario` may have the times of
//! its pause points, and a `link` to one `moment`. `last_stop` has the number for `&stop=` of a slide's
//! last stop, and its moment. `added_pause` has the number and the time of a pause point that a
//! release added to an earlier slide.
//!
//! `594f76a2-changes.jsonl` has the `link` that Share gave for a slide with `&then=`, the `moments` of
//! its runs on screen, and the result of `synod run`.

use catalog::decks::slider::SliderRuns;
use catalog::decks::stops::Counter;
use catalog::decks::{Place, Runs, SlideRun, Target, seek_time};
use catalog::links::{Link, LinkContent};
use playback::{Seek, Simulation, StopReason};
use run_format::deck::{Content, Deck, NamedScenario};
use scene::Window;
use serde_json::{Value, json};

use super::{assert_equal_results, current_digest, expected, fixtures, play, text};

const PAUSE_POINTS_C90AD958: &str = include_str!("c90ad958-pause-points.jsonl");
pub(super) const PAUSE_POINTS_6C36164C: &str = include_str!("6c36164c-pause-points.jsonl");
pub(super) const PAUSE_POINTS_C3476A0C: &str = include_str!("c3476a0c-pause-points.jsonl");
pub(super) const PAUSE_POINTS_594F76A2: &str = include_str!("594f76a2-pause-points.jsonl");
pub(super) const CHANGES_594F76A2: &str = include_str!("594f76a2-changes.jsonl");

/// The lines that have this field, except those of corrected runs.
fn recorded(field: &'static str) -> impl Iterator<Item = Value> {
    let is_same = |it: &Value| it["digest"].as_str().is_none_or(|it| current_digest(it) == it);
    let files = [
        PAUSE_POINTS_C90AD958,
        PAUSE_POINTS_6C36164C,
        PAUSE_POINTS_C3476A0C,
        PAUSE_POINTS_594F76A2,
    ];
    let all = files.into_iter().flat_map(fixtures);
    all.filter(move |it| it.get(field).is_some() && is_same(it)).map(|mut it| {
        it["name"] =
            it.get("scenario").cloned().unwrap_or_else(|| json!([it["deck"], it["slide"]]));
        it
    })
}

/// The deck that a link opens.
fn linked_deck(link: &str) -> Deck {
    catalog::user_node::install_engine(javascript_engine::execute);
    let LinkContent::Deck(linked) = Link::parse(link).content else { panic!("{link}") };
    linked.checked().unwrap()
}

/// The run that a link opens, as the page does it. `None` for a title card.
fn open(deck: &Deck, link: &str) -> Option<Simulation> {
    let Target { slide, moment } = Target::find(deck, &Place::parse(link)).unwrap();
    let (mut sim, _) = Runs::of(&deck.slides[slide]).unwrap()?.open().unwrap();
    seek_time(&mut sim, deck.slides[slide].start_us);
    moment.seek(&mut sim);
    Some(sim)
}

fn moment(sim: &Simulation) -> Value {
    json!([sim.position().at_us, sim.position().digest])
}

/// The link to a pause point of a fixture's slide.
fn slide_link(fixture: &Value, pause: usize) -> String {
    let slide = fixture["slide"].as_str().map_or(fixture["slide"].to_string(), str::to_owned);
    format!("#deck={}&slide={slide}&pause={pause}", text(fixture, "deck"))
}

#[test]
fn slides_keep_their_moments() {
    assert_equal_results(recorded("moments"), |fixture| {
        let expected = &fixture["moments"];
        let deck = linked_deck(&slide_link(fixture, 0));
        let link = |pause| slide_link(fixture, pause);
        let pauses = 0..expected.as_array().unwrap().len().max(1);
        let actual = pauses.filter_map(|pause| open(&deck, &link(pause))).map(|sim| moment(&sim));
        [expected.clone(), actual.collect()]
    });
}

#[test]
fn stops_keep_their_numbers() {
    assert_equal_results(recorded("last_stop"), |fixture| {
        let link = slide_link(fixture, 0);
        let deck = linked_deck(&link);
        let mut sim = open(&deck, &link).unwrap();
        let counter = Counter::new(&sim.frame(Window::default()));
        let expected = &fixture["last_stop"];
        counter.seek(&mut sim, usize::try_from(expected[0].as_u64().unwrap()).unwrap());
        [expected.clone(), json!([expected[0], moment(&sim)])]
    });
}

#[test]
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
fn numbered_slides_stay_distinct() {
    let slide = |fixture: Value| {
        let link = slide_link(&fixture, 0);
        let deck = linked_deck(&link);
        let target = Target::find(&deck, &Place::parse(&link)).unwrap();
        (text(&fixture, "deck").to_owned(), deck.slides[target.slide].id.clone())
    };
    let all = || fixtures(PAUSE_POINTS_C90AD958).filter(|it| it.get("deck").is_some());
    assert_eq!(all().map(slide).collect::<std::collections::BTreeSet<_>>().len(), all().count());
}

/// A user's deck can name any scenario.
#[test]
fn numbered_pause_points_keep_their_times() {
    assert_equal_results(recorded("pause_points_us"), |fixture| {
        let name = text(fixture, "scenario").to_owned();
        let slide = Content::Scenario(NamedScenario { name, ..NamedScenario::default() }).into();
        let (deck, expected) =
            (Deck { slides: vec![slide], ..Deck::default() }, &fixture["pause_points_us"]);
        let at_us =
            |pause| open(&deck, &format!("&slide=1&pause={pause}")).unwrap().position().at_us;
        [expected.clone(), (1..=expected.as_array().unwrap().len()).map(at_us).collect()]
    });
}

#[test]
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
fn added_pause_points_keep_their_times() {
    assert_equal_results(recorded("added_pause"), |fixture| {
        let (number, at_us): (usize, u64) =
            serde_json::from_value(fixture["added_pause"].clone()).unwrap();
        let link = slide_link(fixture, number);
        let sim = open(&linked_deck(&link), &link).unwrap();
        [json!(at_us), json!(sim.position().at_us)]
    });
}

#[test]
fn changed_slides_keep_their_digests() {
    assert_equal_results(fixtures(CHANGES_594F76A2), |fixture| {
        [expected(fixture), play(text(fixture, "link"))]
    });
}

#[test]
fn changed_slides_keep_their_moments() {
    let is_uncorrected = |fixture: &Value| expected(fixture)[1] == fixture["digests"];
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
