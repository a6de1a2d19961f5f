//! Fits a text into its box. Viewers do not agree on how to shrink a text, or do so only once it is
//! edited, so the file states a size that fits.
//!
//! The widths are those of the page's font, which is a little wider than Arial.

use render::measure::{self, Face};
use scene::geometry::{Rect, to_f64};

use super::page::{Paragraph, Role, Style, TextBox};

/// The height of a line, as a fraction of the font size.
const LINE_HEIGHT: f64 = 1.2;
/// The indent of an item of a list, in points.
pub(super) const BULLET_INDENT: f64 = 24.0;
/// At this size, the longest texts that a deck may have fit their boxes.
const SIZE_MIN: u8 = 6;

impl TextBox {
    /// The text at the largest size, up to `size_max`, at which it fits the area.
    pub(super) fn fit(role: Role, area: Rect, size_max: u8, paragraphs: Vec<Paragraph>) -> Self {
        let mut text = Self { role, area, size: size_max, paragraphs };
        while SIZE_MIN < text.size && area.height < text.needed_height() {
            text.size -= 1;
        }
        text
    }

    /// The height of the wrapped text, with its padding.
    pub(super) fn needed_height(&self) -> f64 {
        let (size, padding) = (f64::from(self.size), 2.0 * self.role.padding());
        let lines_of = |paragraph: &Paragraph| {
            let face = if self.role == Role::Code {
                Face::Caption
            } else if paragraph.style.is_bold() {
                Face::Headline
            } else {
                Face::Text
            };
            let indent = if paragraph.style == Style::Bullet { BULLET_INDENT } else { 0.0 };
            let width = self.area.width - padding - indent;
            line_count(&paragraph.text, face, width * face.size() / size)
        };
        let lines: usize = self.paragraphs.iter().map(lines_of).sum();
        let gaps = to_f64(self.paragraphs.len().saturating_sub(1)) * self.role.paragraph_gap();
        (to_f64(lines) * LINE_HEIGHT + gaps) * size + padding
    }
}

/// How many lines a text takes. It breaks at spaces, and within a word that is longer than a line.
fn line_count(text: &str, face: Face, width: f64) -> usize {
    let (mut lines, mut used) = (1, 0.0);
    for word in text.split_inclusive(' ') {
        if 0.0 < used && width < used + measure::width(word.trim_end(), face) {
            (lines, used) = (lines + 1, 0.0);
        }
        for character in word.chars() {
            let advance = measure::width(character.encode_utf8(&mut [0; 4]), face);
            if character != ' ' && width < used + advance {
                (lines, used) = (lines + 1, 0.0);
            }
            used += advance;
        }
    }
    lines
}

/// Whether the first letter of a text is of a script that runs from right to left.
pub(super) fn is_right_to_left(text: &str) -> bool {
    let first = text.chars().find(|character| character.is_alphabetic());
    matches!(first, Some('\u{590}'..='\u{8ff}' | '\u{fb1d}'..='\u{fdff}' | '\u{fe70}'..='\u{fefc}'))
}
