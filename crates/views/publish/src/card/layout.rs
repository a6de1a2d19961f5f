//! Fits a card to the screen. Its picture shrinks and then goes, and only then does its text shrink.
//!
//! The lengths are CSS pixels of the lecture view at 1280 × 720, and follow `web/style/deck.css`.
//! That scales the font with the window, so a card that fits here also fits on larger screens.

use render::measure::Face;
use render::wrap::wrap;
use run_format::deck::{Card, ConceptFigure};
use scene::geometry::to_f64;

use super::table;
use crate::web_links::shorten;

/// The room of a card, less a reserve for the rounding of lines.
const WIDTH: f64 = 895.0;
const HEIGHT: f64 = 460.0;
/// The size and the class of each font, from the largest.
const FONTS: [Font; 4] = [(21, "text-large"), BESIDE_PICTURE, BESIDE_COVER, (14, "text-tiny")];
const BESIDE_PICTURE: Font = (18, "text-medium");
const BESIDE_COVER: Font = (16, "text-small");
/// Lines in the largest font are shorter, so that they are easy to follow.
const LARGE_WIDTH: f64 = 785.0;
const BUTTON_HEIGHT: f64 = 60.0;
/// The size of a card's picture on a phone, where it stands above the points.
pub const PHONE_PICTURE: (f64, f64) = (330.0, 340.0);

type Font = (u8, &'static str);

/// What is to stand beside the text of a card.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Companion {
    /// No picture of a run.
    Nothing,
    /// The automatic cover of the deck.
    Cover,
    /// The picture that the card has chosen.
    Picture,
}

/// Where the picture of a card stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PictureRoom {
    /// Beside all of the text, also the title.
    Cover,
    /// Below the title of a card without points.
    Whole,
    /// Beside the points, in half of the width.
    Half,
    /// The same in a third.
    Third,
}

impl PictureRoom {
    /// The size at which to draw the picture.
    pub const fn size(self) -> (f64, f64) {
        match self {
            Self::Whole => (900.0, 390.0),
            Self::Cover | Self::Half => (480.0, 400.0),
            Self::Third => (330.0, 400.0),
        }
    }

    /// The width that it leaves for the points.
    const fn text_width(self) -> f64 {
        match self {
            Self::Whole => WIDTH,
            Self::Cover => 430.0,
            Self::Half => 405.0,
            Self::Third => 555.0,
        }
    }

    const fn class(self) -> &'static str {
        match self {
            Self::Cover => "has-cover",
            Self::Whole => "picture-whole",
            Self::Half => "picture-half",
            Self::Third => "picture-third",
        }
    }
}

/// How a card is arranged.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Layout {
    font: Font,
    /// `None` if there is no picture, or the text needs its room.
    pub picture: Option<PictureRoom>,
    /// Whether the card has to be scrolled, even in the smallest font.
    pub overflows: bool,
}

impl Layout {
    /// The first arrangement in which the card fits.
    pub fn of(card: &Card, companion: Companion) -> Self {
        if let Some(figure) = card.figure {
            let overflows = HEIGHT < height_with_figure(card, figure);
            return Self { font: FONTS[0], picture: None, overflows };
        }
        let with_picture: &[(Font, PictureRoom)] = match companion {
            Companion::Nothing => &[],
            Companion::Cover => &[(BESIDE_COVER, PictureRoom::Cover)],
            Companion::Picture if card.points.is_empty() => &[(BESIDE_PICTURE, PictureRoom::Whole)],
            Companion::Picture => {
                &[(BESIDE_PICTURE, PictureRoom::Half), (BESIDE_PICTURE, PictureRoom::Third)]
            }
        };
        let with_picture = with_picture.iter().map(|(font, room)| (*font, Some(*room)));
        for (font, picture) in with_picture.chain(FONTS.map(|font| (font, None))) {
            if height(card, font, picture) <= HEIGHT {
                return Self { font, picture, overflows: false };
            }
        }
        Self { font: FONTS[FONTS.len() - 1], picture: None, overflows: true }
    }

    /// The classes of the card's element in the page.
    pub fn classes(self) -> Vec<&'static str> {
        std::iter::once(self.font.1).chain(self.picture.map(PictureRoom::class)).collect()
    }
}

fn height(card: &Card, font: Font, picture: Option<PictureRoom>) -> f64 {
    let size = f64::from(font.0);
    let width = match picture {
        Some(PictureRoom::Cover) => PictureRoom::Cover.text_width(),
        None if font == FONTS[0] && card.rows.is_empty() => LARGE_WIDTH,
        Some(_) | None => WIDTH,
    };
    title_height(card, 1.9 * size, width)
        + subtitle_height(card, size, width)
        + points_height(card, size, picture.map_or(width, PictureRoom::text_width))
        + table_height(card, size)
        + button_height(card)
}

/// A figure is there to be used, so it keeps its room, and its text has one size.
fn height_with_figure(card: &Card, figure: ConceptFigure) -> f64 {
    let (size, width) = (17.7, 358.0);
    let controls_height = match figure {
        ConceptFigure::QuorumIntersection => 138.0,
        ConceptFigure::ByzantineQuorums => 96.0,
        ConceptFigure::RaftRoles => 0.0,
    };
    title_height(card, 33.4, WIDTH)
        + subtitle_height(card, size, width)
        + points_height(card, size, width)
        + controls_height
        + button_height(card)
}

fn title_height(card: &Card, size: f64, width: f64) -> f64 {
    line_count(&card.title, Face::Role, size, width) * 1.15 * size
}

fn subtitle_height(card: &Card, size: f64, width: f64) -> f64 {
    if card.subtitle.is_empty() {
        return 0.0;
    }
    (0.35 + line_count(&card.subtitle, Face::Role, size, width) * 1.45) * size
}

fn points_height(card: &Card, size: f64, width: f64) -> f64 {
    if card.points.is_empty() {
        return 0.0;
    }
    let lines = |point: &String| line_count(&shorten(point), Face::Text, size, width - 1.1 * size);
    (0.4 + card.points.iter().map(|point| 0.5 + lines(point) * 1.3).sum::<f64>()) * size
}

fn table_height(card: &Card, card_size: f64) -> f64 {
    if card.rows.is_empty() {
        return 0.0;
    }
    let size = 0.9 * card_size;
    let padding = 1.2 * size;
    let columns = table::columns(&card.rows, size, padding, WIDTH);
    if columns.breaks_words {
        return f64::INFINITY;
    }
    let row_height = |(index, row): (usize, &Vec<String>)| {
        let cells = row.iter().zip(&columns.widths);
        let lines =
            cells.map(|(cell, width)| line_count(cell, table::face(index), size, width - padding));
        (lines.fold(1.0, f64::max) * 1.25 + 0.7) * size + 1.0
    };
    size + card.rows.iter().enumerate().map(row_height).sum::<f64>()
}

fn button_height(card: &Card) -> f64 {
    if card.has_buttons() { BUTTON_HEIGHT } else { 0.0 }
}

fn line_count(text: &str, face: Face, size: f64, width: f64) -> f64 {
    to_f64(wrap(text, face, width * face.size() / size).len())
}
