//! Tests the picture of a card, and the order in which its parts give way.

use render::svg::Theme;
use run_format::check::TEXT_MAX;
use run_format::deck;

use super::*;

const RUN: &str = "[[slide]]\nid = 'run'\nstart = '2ms'\n[slide.run]\nsystem = 'raft'\naction = [\n\
    { at = '1ms', say = 'Skipped', pause = true },\n\
    { at = '3ms', say = 'All are up', pause = true },\n\
    { at = '4ms', do = 'crash s1', say = 'One < all', pause = true }]";

fn talk(card: &str) -> Deck {
    deck::read(&format!("deck = 1\n[[slide]]\ntitle = 'Findings'\n{card}\n{RUN}")).unwrap()
}

fn card(points: usize, length: usize) -> Card {
    let points = vec!["a znode is gone. ".repeat(20)[..length].to_owned(); points];
    Card { title: "Findings".to_owned(), points, ..Card::default() }
}

#[test]
fn picture_is_that_of_the_numbered_stop() {
    for (stop, description, has_crash) in
        [(0, "Untitled", false), (1, "All are up", false), (2, "One < all", true)]
    {
        let deck = talk(&format!("picture = {{ slide = 'run', stop = {stop} }}"));
        let mut still = Still::of_deck(&deck).unwrap();
        assert_eq!(still.description, description);
        assert_eq!(still.draw((480.0, 400.0), &Theme::LIGHT).contains("s1 Down"), has_crash);
        assert_eq!(warnings(&deck), [""; 0]);
    }
}

#[test]
fn missing_picture_is_a_warning() {
    for (picture, expected) in [
        ("slide = 'gone', stop = 1", "no slide with a run has the id “gone”"),
        ("slide = 'findings', stop = 0", "no slide with a run has the id “findings”"),
        ("slide = 'run', stop = 3", "does not reach a stop 3"),
    ] {
        let deck = talk(&format!("picture = {{ {picture} }}"));
        assert!(Still::of_card(&deck, 0).is_none());
        assert!(warnings(&deck)[0].contains(expected), "{:?}", warnings(&deck));
    }
}

#[test]
fn picture_gives_way_before_text() {
    for (points, length, expected) in [
        (0, 0, &["text-medium", "picture-whole"][..]),
        (3, 110, &["text-medium", "picture-half"]),
        (6, 110, &["text-medium", "picture-third"]),
        (8, 200, &["text-small"]),
    ] {
        let layout = Layout::of(&card(points, length), Companion::Picture);
        assert_eq!((&layout.classes()[..], layout.overflows), (expected, false));
    }
    assert_eq!(Layout::of(&card(3, 110), Companion::Cover).picture, Some(PictureRoom::Cover));
    assert_eq!(Layout::of(&card(8, 110), Companion::Cover).picture, None);
}

#[test]
fn card_that_cannot_fit_is_a_warning() {
    let points = format!("points = {:?}", card(8, TEXT_MAX).points);
    assert_eq!(warnings(&talk(&points)), [""; 0]);
    for (more, expected) in [
        (format!("rows = {:?}", [["a", "b"]; 8]), "does not fit the screen"),
        ("figure = '3f+1'".to_owned(), "does not fit the screen"),
        ("picture = { slide = 'run', stop = 1 }".to_owned(), "no room for the picture"),
    ] {
        assert!(warnings(&talk(&format!("{points}\n{more}")))[0].contains(expected), "{more}");
    }
}

#[test]
fn table_keeps_text_as_text() {
    let card = Card { rows: vec![vec!["<b>".to_owned()]], ..Card::default() };
    assert!(table_markup(&card).into_string().contains("&lt;b&gt;"));
}

#[test]
fn empty_corner_of_table_is_no_header() {
    let card = Card { rows: vec![vec![String::new(), "Raft".to_owned()]], ..Card::default() };
    let markup = table_markup(&card).into_string();
    assert!(markup.contains("<thead><tr><td></td><th "), "{markup}");
}

#[test]
fn built_in_cards_show_whole() {
    for built_in in catalog::decks::COURSE {
        assert_eq!(warnings(&built_in.deck()), [""; 0], "{}", built_in.name);
    }
}
