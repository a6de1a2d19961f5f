//! A deck as an ordinary web page, for reading alone.
//!
//! The stops of a slide become figures, between its prose and its conclusion. A reader who only
//! scrolls misses nothing but the answers, which are folded.

mod stops;

use std::cell::Cell;

use catalog::decks::{self, Runs, slider::SliderRuns};
use maud::{Markup, html};
use run_format::deck::{Card, Content, Deck, Figure, ShownCode, Slide};

pub use self::stops::DOTS_MAX;
use self::stops::{Drawn, LiveLink};
use crate::figure::picture;
use crate::figure::state::FigureState;
use crate::html::inline_svg;
use crate::listing::whole_function;
use crate::player::{PRINT_THEME, Picture, Room, SlidePlayer};

/// The widths of a figure on a large screen and on a phone, as in `article.css`.
const WIDE: Room = Room::column(758.0);
const NARROW: Room = Room::column(342.0);
/// The height of the opening picture, which has to fit the first screen.
const COVER_HEIGHT: f64 = 340.0;

/// Where the links of an article lead.
pub struct Links<'a> {
    /// The address of the live page, if there is one.
    pub page: Option<&'a str>,
    /// The address of a page that a figure loads sooner, but which needs a web server.
    pub player: Option<&'a str>,
    /// The fragment that opens a slide there, given its id. `None` if it has none.
    pub slide: &'a dyn Fn(&str) -> Option<String>,
}

/// The text and the figures of a deck, without the rest of their page.
pub fn article(deck: &Deck, links: &Links<'_>) -> Markup {
    let ids = deck.ids();
    let writer = Writer { links, pictures: Cell::new(0) };
    let sections = || deck.slides.iter().zip(&ids);
    // The first card is the article's own heading.
    let opening = match deck.slides.first().map(|it| &it.content) {
        Some(Content::Card(card)) => Some(card),
        Some(Content::Run(_) | Content::Scenario(_)) | None => None,
    };
    let rest = || sections().skip(usize::from(opening.is_some()));
    html! {
        article {
            h1 { (title(deck)) }
            @if !deck.about.is_empty() { p.lead { (deck.about) } }
            @if let Some(card) = opening {
                (writer.cover(deck, &ids))
                (writer.card(&deck.slides[0], card))
            }
            @if 3 < rest().count() {
                details.contents {
                    summary { "Contents" }
                    ol { @for (slide, id) in rest() { li { a href={ "#" (id) } { (decks::title(slide)) } } } }
                }
            }
            @for (slide, id) in rest() {
                section id=(id) {
                    h2 { (decks::title(slide)) }
                    @if let Content::Card(card) = &slide.content {
                        (writer.card(slide, card))
                    } @else {
                        (writer.run(slide, id))
                    }
                }
            }
        }
    }
}

/// The heading of a deck's article. That of its first card leaves out the length of a talk.
pub fn title(deck: &Deck) -> String {
    match deck.slides.first() {
        Some(first) if deck.title.is_empty() || matches!(first.content, Content::Card(_)) => {
            decks::title(first)
        }
        Some(_) | None => deck.title.clone(),
    }
}

struct Writer<'a> {
    links: &'a Links<'a>,
    /// How many pictures have been written.
    pictures: Cell<usize>,
}

impl Writer<'_> {
    /// The opening picture, with a link to the section that it is from.
    fn cover(&self, deck: &Deck, ids: &[String]) -> Markup {
        let Some(cover) = decks::cover(deck) else { return html! {} };
        let id = deck.slides.iter().zip(ids).find_map(|(slide, id)| (slide == cover).then_some(id));
        let draw = |room: Room| SlidePlayer::cover(cover, (room.width, COVER_HEIGHT), room.theme);
        html! {
            @if let (Some(wide), Some(narrow), Some(id)) = (draw(WIDE), draw(NARROW), id) {
                figure.cover {
                    div.wide { (self.inline(&wide)) }
                    div.narrow { (self.inline(&narrow)) }
                    figcaption { a href={ "#" (id) } { (decks::title(cover)) } }
                }
            }
        }
    }

    fn card(&self, slide: &Slide, card: &Card) -> Markup {
        let exercise = self.links.page.filter(|_| !card.exercise.is_empty());
        html! {
            (paragraphs(&slide.prose))
            @if !card.subtitle.is_empty() { p.subtitle { (card.subtitle) } }
            @if !card.points.is_empty() { ul { @for point in &card.points { li { (point) } } } }
            @if let Some(figure) = card.figure { (self.cases(figure)) }
            @if let Some(page) = exercise {
                p { a.button href={ (page) "#exercise=" (card.exercise) } { "Open the exercise" } }
            }
            (paragraphs(&slide.conclusion))
        }
    }

    /// The figure of a card: a case that is safe, beside one that is not.
    fn cases(&self, figure: Figure) -> Markup {
        let cases = [FigureState::new(figure), FigureState::counterexample(figure)];
        html! {
            div.cases {
                @for diagram in cases.map(|it| it.diagram()) {
                    figure {
                        (self.inline(&picture::document(&diagram, &PRINT_THEME)))
                        figcaption { b { (diagram.conclusion) } " " (diagram.reason) }
                    }
                }
            }
        }
    }

    fn run(&self, slide: &Slide, id: &str) -> Markup {
        let player = || SlidePlayer::open(slide);
        let draw = |player: &mut SlidePlayer| Drawn {
            scene: player.scene(),
            pictures: self.both_widths(player),
        };
        let stops = player().map(|player| player.draw_stops(slide.start_us, draw));
        let stops = stops.unwrap_or_default();
        // A run without stops is shown at its start.
        let start = stops.is_empty().then(player).flatten().map(|mut player| {
            decks::seek_time(player.simulation(), slide.start_us);
            self.both_widths(&mut player)
        });
        let live = self.links.page.zip((self.links.slide)(id));
        let live = live.map(|(page, fragment)| LiveLink {
            url: format!("{page}#{fragment}"),
            player: self.links.player,
        });
        let introduction =
            if slide.prose.is_empty() { &decks::subtitle(slide) } else { &slide.prose };
        html! {
            (paragraphs(introduction))
            (code(slide))
            @if let Some(start) = start { (stops::still(&start, live.as_ref())) }
            (stops::figures(&stops, id, live.as_ref()))
            (outcomes(slide))
            (paragraphs(&slide.conclusion))
        }
    }

    fn both_widths(&self, player: &mut SlidePlayer) -> Markup {
        let picture = |it: &Picture| html! { @for svg in &it.images { (self.inline(svg)) } };
        match &player.pictures(NARROW)[..] {
            [narrow] => html! {
                div.wide { (picture(&player.pictures(WIDE)[0])) }
                div.narrow { (picture(narrow)) }
            },
            // Two narrow pictures fill the wide column.
            both => {
                html! { div.pair { @for it in both { div { p { (it.label) } (picture(it)) } } } }
            }
        }
    }

    fn inline(&self, svg: &str) -> Markup {
        let number = self.pictures.replace(self.pictures.get() + 1);
        inline_svg(svg, &number.to_string())
    }
}

/// The function that a slide shows by its name.
fn code(slide: &Slide) -> Markup {
    let program = Runs::of(slide).ok().flatten().and_then(|runs| runs.first.program);
    let (Some(ShownCode::Function(name)), Some(program)) = (&slide.code, program) else {
        return html! {};
    };
    let Some(lines) = whole_function(&program, name) else { return html! {} };
    // A long line scrolls, which a keyboard can do only with the focus.
    html! { pre tabindex="0" { code { @for line in lines { (line.text) "\n" } } } }
}

/// The outcome of each value of a slide's slider.
fn outcomes(slide: &Slide) -> Markup {
    let Ok(Some(slider)) = SliderRuns::of(slide) else { return html! {} };
    html! {
        dl.outcomes {
            @for (index, outcome) in slider.outcomes().iter().enumerate() {
                dt { (slider.title(index)) }
                dd { (outcome.text()) }
            }
        }
    }
}

fn paragraphs(text: &str) -> Markup {
    html! { @for paragraph in text.split("\n\n").filter(|it| !it.trim().is_empty()) { p { (paragraph) } } }
}
