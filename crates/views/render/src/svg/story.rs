//! A story as one figure: its panels on lettered cards, each with its sentence.

use scene::geometry::{Point, Rect, to_f64};

use super::{TextStyle, Theme, document, push, style, write_box, write_directed_text};
use super::{write_pieces, write_text};
use crate::cast::panel::{Measures, MovePanel};
use crate::direction::{Direction, direction};
use crate::layout::Anchor;
use crate::measure::{self, Face};
use crate::shapes::number;
use crate::wrap::wrap;

/// How much larger a panel is than in the strip.
const ZOOM: f64 = 1.7;
const CARD_WIDTH_MIN: f64 = 230.0;
/// The space between two cards, and within one.
const GAP: f64 = 12.0;
const PADDING: f64 = 16.0;
const LETTER_HEIGHT: f64 = 44.0;
const TITLE_HEIGHT: f64 = 44.0;
const TITLE_SIZE: f64 = 22.0;
const TEXT_SIZE: f64 = 16.0;
const LINE: f64 = 21.0;

/// One card of a figure.
#[derive(Clone, Debug, PartialEq)]
pub struct StoryCard {
    /// Its name: `(a)`.
    pub letter: String,
    /// Where it goes on from, if that is not the card before it: `or, after (c)`. Mostly empty.
    pub fork: String,
    /// Its picture.
    pub panel: MovePanel,
    /// Its sentence.
    pub text: String,
}

/// The figure of a story.
#[derive(Clone, Debug, PartialEq)]
pub struct StoryFigure {
    cards: Vec<StoryCard>,
    measures: Measures,
}

impl StoryFigure {
    /// The figure of these cards.
    pub fn new(cards: Vec<StoryCard>) -> Self {
        Self { measures: Measures::of_figure(cards.iter().map(|card| &card.panel)), cards }
    }

    /// Its cards, in order.
    pub fn cards(&self) -> &[StoryCard] {
        &self.cards
    }

    /// What its panels share.
    pub const fn measures(&self) -> &Measures {
        &self.measures
    }

    /// Its sentences, for those who cannot see it.
    pub fn description(&self) -> String {
        let words = self.cards.iter().flat_map(|card| [&*card.letter, &card.fork, &card.text]);
        words.filter(|words| !words.is_empty()).collect::<Vec<_>>().join(" ")
    }

    /// The number of cards in a row at which the figure is largest in a room of this size.
    pub fn columns_for(&self, room: (f64, f64)) -> usize {
        let scale = |columns: &usize| scale_to_fit(self.size(*columns), room);
        let candidates = (1..=self.cards.len()).rev();
        candidates.max_by(|a, b| scale(a).total_cmp(&scale(b))).unwrap_or(1)
    }

    /// The number of cards in a row if the figure is to be at most this wide, and may be as high as
    /// it needs. The rows are about equally long.
    pub fn columns_within(&self, width: f64) -> usize {
        let count = self.cards.len().max(1);
        let most = (1..=count).rfind(|columns| self.size(*columns).0 <= width).unwrap_or(1);
        count.div_ceil(count.div_ceil(most))
    }

    /// An SVG document of the size that the figure needs, below this title unless that is empty.
    pub fn paint(&self, title: &str, columns: usize, theme: &Theme) -> String {
        let (width, height) = self.size(columns);
        let mut body = String::new();
        let mut top = 0.0;
        let font = TextStyle::new(Face::Headline, Anchor::Start, theme.ink);
        let room = (width - 2.0 * GAP) * Face::Headline.size() / TITLE_SIZE;
        for line in wrap(title, Face::Headline, room) {
            top = if top > 0.0 { top + 1.3 * TITLE_SIZE } else { TITLE_HEIGHT };
            let at = Point::new(GAP + 2.0, top - 8.0);
            write_text(&mut body, at, TextStyle { size: TITLE_SIZE, ..font }, line);
        }
        self.write_cards(&mut body, columns, top, theme);
        document((width, top + height), theme, &self.description(), &body)
    }

    /// An SVG document of this size, which the figure fills as far as it can.
    pub fn paint_within(&self, room: (f64, f64), theme: &Theme) -> String {
        let columns = self.columns_for(room);
        let size = self.size(columns);
        let scale = scale_to_fit(size, room).min(1.5);
        let left = number((room.0 - scale * size.0) / 2.0);
        let top = number((room.1 - scale * size.1) / 2.0);
        let mut body = format!("<g transform=\"translate({left} {top}) scale({scale:.4})\">\n");
        self.write_cards(&mut body, columns, 0.0, theme);
        body.push_str("</g>\n");
        document(room, theme, &self.description(), &body)
    }

    fn card_width(&self) -> f64 {
        (ZOOM * self.measures.size().0 + 2.0 * PADDING).max(CARD_WIDTH_MIN)
    }

    fn lines<'a>(&self, card: &'a StoryCard) -> Vec<&'a str> {
        let room = self.card_width() - 2.0 * PADDING;
        wrap(&card.text, Face::Text, room * Face::Text.size() / TEXT_SIZE)
    }

    fn text_top(&self) -> f64 {
        LETTER_HEIGHT + ZOOM * self.measures.size().1 + GAP
    }

    /// The cards of a row are as high as the one with the longest sentence.
    fn row_height(&self, row: &[StoryCard]) -> f64 {
        let lines = row.iter().map(|card| self.lines(card).len()).max().unwrap_or(0);
        self.text_top() + to_f64(lines) * LINE + GAP
    }

    fn size(&self, columns: usize) -> (f64, f64) {
        let rows = self.cards.chunks(columns).map(|row| self.row_height(row) + GAP);
        (GAP + to_f64(columns) * (self.card_width() + GAP), GAP + rows.sum::<f64>())
    }

    fn write_cards(&self, out: &mut String, columns: usize, top: f64, theme: &Theme) {
        let mut y = top + GAP;
        for row in self.cards.chunks(columns) {
            let height = self.row_height(row);
            for (column, card) in row.iter().enumerate() {
                let x = GAP + to_f64(column) * (self.card_width() + GAP);
                self.write_card(out, card, Rect::new(x, y, self.card_width(), height), theme);
            }
            y += height + GAP;
        }
    }

    fn write_card(&self, out: &mut String, card: &StoryCard, area: Rect, theme: &Theme) {
        write_box(out, area, 12.0, &style(theme.panel, theme.line, 1.0, "none"));
        let start = Point::new(area.x + PADDING, area.y + 30.0);
        let font = TextStyle::new(Face::Headline, Anchor::Start, theme.ink);
        write_text(out, start, TextStyle { size: 20.0, ..font }, &card.letter);
        if !card.fork.is_empty() {
            let at = start.offset(1.25 * measure::width(&card.letter, Face::Headline) + 8.0, 0.0);
            let font = TextStyle::new(Face::FigureBold, Anchor::Start, theme.accent);
            write_text(out, at, font, &card.fork);
        }

        let left = number(area.centre().x - ZOOM * self.measures.size().0 / 2.0);
        let top = number(area.y + LETTER_HEIGHT);
        push(out, format_args!("<g transform=\"translate({left} {top}) scale({ZOOM})\">"));
        write_pieces(out, card.panel.pieces(&self.measures), theme);
        push(out, format_args!("</g>"));

        // The direction is that of the whole sentence, whatever words a line happens to get.
        let direction = direction(&card.text);
        let (x, anchor) = match direction {
            Direction::LeftToRight => (start.x, Anchor::Start),
            Direction::RightToLeft => (area.right() - PADDING, Anchor::End),
        };
        let font = TextStyle { size: TEXT_SIZE, ..TextStyle::new(Face::Text, anchor, theme.ink) };
        for (index, line) in self.lines(card).into_iter().enumerate() {
            let at = Point::new(x, area.y + self.text_top() + to_f64(index) * LINE + 15.0);
            write_directed_text(out, at, font, line, direction);
        }
    }
}

fn scale_to_fit(size: (f64, f64), room: (f64, f64)) -> f64 {
    (room.0 / size.0).min(room.1 / size.1)
}
