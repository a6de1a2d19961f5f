//! What the home page and the built-in links show while the program downloads.
//!
//! Each is a JSON file, which `web/shell/first-picture.js` lays out with the page's own style sheet.

use catalog::DEFAULT_SYSTEM;
use catalog::decks::{self, seek_first_caption, seek_time};
use catalog::home::{CARDS, HEADING, SUMMARY, lesson_link, seek_first_reply};
use render::svg::Theme;
use run_format::deck::{Content, Deck, NamedScenario, ShownCode, Slide};
use run_format::{Action, Detail, file};
use serde_json::{Value, json};
use system_api::Scenario;

use crate::html::palette;
use crate::player::{Room, SlidePlayer};

/// The room of the picture in windows of 1280 × 800 and 360 × 740. In others it is scaled.
const ROOMS: [(f64, f64); 2] = [(1160.0, 580.0), (360.0, 498.0)];
const HOME_ROOMS: [(f64, f64); 2] = [(635.0, 470.0), (360.0, 310.0)];
const ROOMS_ABOVE_CODE: [(f64, f64); 2] = [(1160.0, 430.0), (360.0, 378.0)];
const COVER_ROOMS: [(f64, f64); 2] = [(580.0, 541.0), (360.0, 292.0)];

/// The first picture of the home page.
pub fn of_home() -> Value {
    let mut player = home_player();
    let card = |it: &catalog::home::Card| json!([it.link, it.question, it.subject]);
    let cards: Vec<Value> = CARDS.iter().map(card).collect();
    let home =
        json!({ "heading": HEADING, "summary": SUMMARY, "lesson": lesson_link(), "cards": cards });
    let stop = json!({ "pictures": pictures(&mut player, HOME_ROOMS) });
    with_stops(json!({ "home": home }), vec![stop])
}

/// The cluster of the home page, as a visitor first sees it.
pub(crate) fn home_player() -> SlidePlayer {
    let mut slide: Slide = Content::Run(Box::new(((DEFAULT_SYSTEM.default_run)(), None))).into();
    slide.presentation.hide = Some(vec![Detail::Logs]);
    let mut player = SlidePlayer::open(&slide).expect("the default run is valid");
    seek_first_reply(player.simulation());
    player
}

/// That of a scenario, which opens at its first caption or question.
pub fn of_scenario(scenario: &Scenario) -> Value {
    let run = file::read(scenario.toml).expect("every built-in scenario is a valid file");
    let mut player = scenario_player(scenario);
    let first = run.script.iter().find(|it| it.is_pause_point() || !it.caption.is_empty());
    let text = first.map(stop_text).unwrap_or_default();
    let is_question = first.is_some_and(|it| !it.question.is_empty());
    let stop = json!({ "text": text, "isQuestion": is_question, "pictures": pictures(&mut player, ROOMS) });
    with_stops(json!({ "title": run.title }), vec![stop])
}

/// A scenario at its first caption or question.
pub(crate) fn scenario_player(scenario: &Scenario) -> SlidePlayer {
    let run = file::read(scenario.toml).expect("every built-in scenario is a valid file");
    let named = NamedScenario { name: scenario.slug.to_owned(), ..NamedScenario::default() };
    let slide = Content::Scenario(named).into();
    let mut player = SlidePlayer::open(&slide).expect("every built-in scenario opens");
    seek_first_caption(player.simulation(), &run);
    player
}

/// Those of a slide: its start, and each of its stops.
pub fn of_slide(deck: &Deck, index: usize) -> Value {
    let slide = &deck.slides[index];
    if let Content::Card(card) = &slide.content {
        let card = json!({ "title": card.title, "subtitle": card.subtitle, "points": card.points });
        let cover = decks::cover_of_card(deck).filter(|_| index == 0).map(|cover| {
            let draw =
                |size| json!([{ "images": [SlidePlayer::cover(cover, size, &Theme::LIGHT)] }]);
            json!({ "pictures": COVER_ROOMS.map(draw) })
        });
        return with_stops(
            json!({ "title": deck.title, "card": card }),
            cover.into_iter().collect(),
        );
    }
    let has_code = slide.code.as_ref().is_some_and(|it| *it != ShownCode::None);
    let rooms = if has_code { ROOMS_ABOVE_CODE } else { ROOMS };
    let mut player = SlidePlayer::open(slide).expect("every built-in slide opens");
    seek_time(player.simulation(), slide.start_us);
    let (title, text) = (decks::title(slide), decks::subtitle(slide));
    let start = json!({ "stop": 0, "pause": 0, "heading": title, "text": text, "pictures": pictures(&mut player, rooms) });
    let stops = player.draw_stops(slide.start_us, |it| pictures(it, rooms)).into_iter().map(|it| {
        let action = &it.stop.action;
        json!({
            "stop": it.number,
            "pause": it.pause_points,
            "text": stop_text(action),
            "isQuestion": !action.question.is_empty(),
            "pictures": it.pictures,
        })
    });
    with_stops(
        json!({ "title": title, "hasCode": has_code }),
        std::iter::once(start).chain(stops).collect(),
    )
}

/// The file for each kind of window, which has only that window's pictures and so arrives sooner.
pub fn by_window(both: &Value) -> [(&'static str, String); 2] {
    [(0, "wide"), (1, "narrow")].map(|(index, window)| {
        let mut file = both.clone();
        for stop in file["stops"].as_array_mut().into_iter().flatten() {
            stop["pictures"] = stop["pictures"][index].take();
        }
        (window, file.to_string())
    })
}

pub(crate) fn stop_text(action: &Action) -> &str {
    if action.question.is_empty() { &action.caption } else { &action.question }
}

/// The pictures for a wide window and for a narrow one.
fn pictures(player: &mut SlidePlayer, rooms: [(f64, f64); 2]) -> Value {
    let room = |(width, height)| Room { width, height: Some(height), theme: &Theme::LIGHT };
    json!(rooms.map(|size| player.pictures(room(size))))
}

fn with_stops(mut file: Value, stops: Vec<Value>) -> Value {
    file["stops"] = stops.into();
    file["darkColours"] = palette().into_iter().map(|(_, light, dark)| (light, dark)).collect();
    file
}
