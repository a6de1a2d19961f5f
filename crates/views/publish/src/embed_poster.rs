//! The image that an embed shows until it is used.
//!
//! The page around an embed has another origin, so it can show an image of the site, but cannot read
//! a first picture. A poster therefore adapts itself: it is an SVG document without a size, whose
//! style sheet follows the width and the theme of the element. The poster of a slide has all its
//! stops, and a fragment such as `#stop-2` or `#pause-2` chooses one.

use catalog::decks;
use maud::{Html, html};
use render::svg::Theme;
use run_format::deck::{Content, Deck, Slide};

use crate::card::{Still, table_markup};
use crate::first_picture::stop_text;
use crate::html::{colours, dir, inline_svg, isolated};
use crate::player::{Picture, Room, SlidePlayer};
use crate::web_links;

/// The class of each layout, and the room of its picture below a caption.
const LAYOUTS: [(&str, (f64, f64)); 2] = [("wide", (760.0, 400.0)), ("narrow", (340.0, 440.0))];

/// A caption above a picture. `draw` paints that in the light theme, at a width and a height.
pub fn of_picture(caption: &str, draw: &mut dyn FnMut((f64, f64)) -> String) -> String {
    let pictures = html! {
        @for (class, size) in LAYOUTS {
            div class=(class) { figure { (inline_svg(&draw(size), class)) } }
        }
    };
    document(&html! { section { p dir=[dir(caption)] { (caption) } (pictures) } })
}

/// A title above the cover of a deck, if that has one.
pub fn of_cover(title: &str, deck: &Deck) -> String {
    let mut cover = Still::of_deck(deck);
    of_picture(title, &mut |size| {
        cover.as_mut().map_or_default(|cover| cover.draw(size, &Theme::LIGHT))
    })
}

/// The poster of a slide, if it is a title card. One with a picture shows that below its title.
pub fn of_card(deck: &Deck, index: usize) -> Option<String> {
    let Content::Card(card) = &deck.slides[index].content else { return None };
    if let Some(mut still) = Still::of_card(deck, index) {
        return Some(of_picture(&card.title, &mut |size| still.draw(size, &Theme::LIGHT)));
    }
    Some(document(&html! {
        section {
            h1 dir=[dir(&card.title)] { (card.title) }
            p dir=[dir(&card.subtitle)] { (card.subtitle) }
            ul dir=[dir(&card.points.join(" "))] {
                @for point in &card.points { li { (isolated(point, web_links::shorten(point))) } }
            }
            (table_markup(card))
        }
    }))
}

/// The start of a built-in slide with a run, and each of its stops.
pub(crate) fn of_stops(slide: &Slide) -> String {
    let mut player = SlidePlayer::open(slide).expect("every built-in slide opens");
    decks::seek_time(player.simulation(), slide.start_us);
    let start = moment("start", &decks::title(slide), &draw(&mut player));
    let stops = player.draw_stops(slide.start_us, draw);
    document(&html! {
        (start)
        @for drawn in stops {
            @let id = format!("stop-{}", drawn.number);
            div {
                a id=(id) {}
                // A generated stop has no number among the scripted stops.
                @if drawn.stop.index.is_some() { a id={ "pause-" (drawn.scripted_stops) } {} }
                (moment(&id, &stop_text(&drawn.stop.action), &drawn.pictures))
            }
        }
    })
}

/// A caption above the runs of a player at its playhead.
pub(crate) fn of_playhead(caption: &str, player: &mut SlidePlayer) -> String {
    document(&moment("start", caption, &draw(player)))
}

/// The picture of each run, in each layout.
fn draw(player: &mut SlidePlayer) -> [(&'static str, Vec<Picture>); 2] {
    LAYOUTS.map(|(class, (width, height))| {
        (class, player.pictures(Room { width, height: Some(height), theme: &Theme::LIGHT }))
    })
}

fn moment(id: &str, caption: &str, layouts: &[(&str, Vec<Picture>)]) -> Html {
    html! {
        section {
            p dir=[dir(caption)] { (caption) }
            @for (class, runs) in layouts {
                div class=(class) {
                    @for run in runs {
                        figure { (run.label) (inline_svg(&run.images.concat(), &format!("{id}-{class}"))) }
                    }
                }
            }
        }
    }
}

fn document(body: &Html) -> String {
    let svg = html! {
        svg xmlns="http://www.w3.org/2000/svg" {
            style {
                (Html::from_already_escaped(colours()))
                (Html::from_already_escaped_const(include_str!("../assets/poster.css")))
            }
            foreignObject width="100%" height="100%" {
                main xmlns="http://www.w3.org/1999/xhtml" { (body) }
            }
        }
    };
    svg.into_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn slide_has_each_stop_under_both_numbers() {
        let deck = run_format::deck::read(
            "deck = 1\n[[slide]]\nstart = '2ms'\n[slide.run]\nsystem = 'raft'\naction = [\n\
             { at = '1ms', say = 'Skipped', pause = true },\n\
             { at = '3ms', say = 'a < b', pause = true }]",
        );
        let poster = of_stops(&deck.unwrap().slides[0]);
        assert!(poster.contains(r#"<a id="stop-1"></a><a id="pause-2"></a><section><p>a &lt; b"#));
        assert!(!poster.contains("Skipped"));
    }
}
