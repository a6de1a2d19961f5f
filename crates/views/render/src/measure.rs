//! Measures text without a browser.
//!
//! Widths are exact for the page's font, Inter. Other characters come from a font of the system, and
//! are estimated on the wide side. The page's style sheet must use these font sizes and weights.

mod advances;

use scene::geometry::to_f64;
use serde::Serialize;

use self::advances::ADVANCES;
use crate::direction::is_right_to_left;

/// The role line of a label and the title of a card: sans, weight 650, in CSS pixels.
pub const ROLE_SIZE: f64 = 13.0;
/// The caption line: monospaced, in CSS pixels.
pub const CAPTION_SIZE: f64 = 12.0;
/// The name of a node of a tree: monospaced, weight 600, in CSS pixels.
pub const NAME_SIZE: f64 = 13.0;
/// The description of a node of a tree: sans, in CSS pixels.
pub const SMALL_SIZE: f64 = 11.0;
/// The change of a node of a tree, as in `+ new`: sans, weight 650, in CSS pixels.
pub const TAG_SIZE: f64 = 12.0;
/// A headline, and what a label stresses: sans, weight 700, in CSS pixels.
pub const HEADLINE_SIZE: f64 = 16.0;
/// All text of a figure, in CSS pixels. The lecture view makes it 20 at 1280 × 720.
pub const FIGURE_SIZE: f64 = 15.0;
/// The unit of [`ADVANCES`].
const UNITS_PER_EM: f64 = 2816.0;
/// The width of a character that the font lacks, as a fraction of the font size. It fits an emoji.
const WIDE_ADVANCE: f64 = 1.25;
/// The same for Latin, Greek, Cyrillic and Indian letters, which are narrower.
const LETTER_ADVANCE: f64 = 0.9;
/// The same for Arabic and Hebrew letters.
const RIGHT_TO_LEFT_ADVANCE: f64 = 0.7;
/// The same for Thai and Lao letters.
const THAI_ADVANCE: f64 = 0.75;
/// The width of one monospaced character, as a fraction of the font size: 7.25 px at 12 px.
pub const MONO_ADVANCE: f64 = 7.25 / 12.0;

/// The font of a line of text.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Face {
    /// Sans, [`ROLE_SIZE`].
    Role,
    /// Monospaced, [`CAPTION_SIZE`].
    Caption,
    /// Monospaced, [`NAME_SIZE`].
    Name,
    /// Sans, [`SMALL_SIZE`].
    Small,
    /// Sans, [`TAG_SIZE`].
    Tag,
    /// Sans, bold, [`HEADLINE_SIZE`].
    Headline,
    /// Sans, regular, [`ROLE_SIZE`].
    Text,
    /// Sans, regular, [`CAPTION_SIZE`].
    Note,
    /// Sans, medium, [`FIGURE_SIZE`].
    Figure,
    /// Sans, bold, [`FIGURE_SIZE`].
    FigureBold,
}

impl Face {
    /// The font size, in CSS pixels.
    pub const fn size(self) -> f64 {
        match self {
            Self::Role | Self::Text => ROLE_SIZE,
            Self::Caption | Self::Note => CAPTION_SIZE,
            Self::Name => NAME_SIZE,
            Self::Small => SMALL_SIZE,
            Self::Tag => TAG_SIZE,
            Self::Headline => HEADLINE_SIZE,
            Self::Figure | Self::FigureBold => FIGURE_SIZE,
        }
    }

    /// The font weight, as in CSS.
    pub const fn weight(self) -> u16 {
        match self {
            Self::Caption | Self::Small | Self::Text | Self::Note => 400,
            Self::Name => 600,
            Self::Role | Self::Tag => 650,
            Self::Figure => 500,
            Self::Headline | Self::FigureBold => 700,
        }
    }

    /// Whether all characters have the same width.
    pub const fn is_mono(self) -> bool {
        matches!(self, Self::Caption | Self::Name)
    }
}

/// The width of a line of text, in CSS pixels.
pub fn width(text: &str, face: Face) -> f64 {
    let em = |character: char| {
        let is_letter = character < '\u{530}';
        match advance(character, face.weight()) {
            None if is_combining(character) => 0.0,
            None if is_right_to_left(character) => RIGHT_TO_LEFT_ADVANCE,
            None if is_full_width(character) => 1.0,
            None if is_thai(character) => THAI_ADVANCE,
            None if is_indic(character) => LETTER_ADVANCE,
            None if !is_letter => WIDE_ADVANCE,
            _ if face.is_mono() => MONO_ADVANCE,
            known => known.unwrap_or(LETTER_ADVANCE),
        }
    };
    text.chars().map(em).sum::<f64>() * face.size()
}

/// Whether a character is Chinese or Japanese, and so fills a square in every font.
pub(crate) const fn is_full_width(character: char) -> bool {
    matches!(
        character,
        '\u{2e80}'..='\u{9fff}'
            | '\u{f900}'..='\u{faff}'
            | '\u{ff01}'..='\u{ff60}'
            | '\u{20000}'..='\u{3ffff}'
    )
}

const fn is_thai(character: char) -> bool {
    matches!(character, '\u{e00}'..='\u{eff}')
}

/// Devanagari, and the scripts up to Malayalam, which Unicode lays out alike in blocks of 128.
const fn is_indic(character: char) -> bool {
    matches!(character, '\u{900}'..='\u{d7f}')
}

/// Whether a character stands above or below the one before it, and so takes no room.
const fn is_combining(character: char) -> bool {
    matches!(
        character,
        // Accents, and the vowel signs of Hebrew and Arabic.
        '\u{300}'..='\u{36f}' | '\u{591}'..='\u{5bd}' | '\u{64b}'..='\u{65f}'
            // Devanagari.
            | '\u{900}'..='\u{902}' | '\u{93c}' | '\u{941}'..='\u{948}' | '\u{94d}'
            // Thai and Lao.
            | '\u{e31}' | '\u{e34}'..='\u{e3a}' | '\u{e47}'..='\u{e4e}'
            | '\u{eb1}' | '\u{eb4}'..='\u{ebc}' | '\u{ec8}'..='\u{ece}'
            // Joiners and variation selectors.
            | '\u{200c}' | '\u{200d}' | '\u{fe00}'..='\u{fe0f}'
    )
}

/// Whether two characters are parts of what a reader takes for one letter (UAX #14, LB9).
pub(crate) fn are_one_letter(before: char, after: char) -> bool {
    let place_in_block = |character: char| u32::from(character) % 128;
    let is_indic_sign = is_indic(after)
        && matches!(place_in_block(after), 0..=3 | 0x3c | 0x3e..=0x4f | 0x55..=0x57 | 0x62 | 0x63);
    // A virama joins two consonants.
    let is_conjunct = is_indic(before) && place_in_block(before) == 0x4d && is_indic(after);
    // Thai writes some vowels before their consonant, and some after it.
    let is_thai_vowel = matches!(before, 'เ'..='ไ') || matches!(after, 'ะ' | 'า' | 'ำ');
    is_combining(after) || before == '\u{200d}' || is_indic_sign || is_conjunct || is_thai_vowel
}

/// Truncates a text with `…` to fit `max_width`. Empty if not even one character fits.
pub fn fit(text: &str, face: Face, max_width: f64) -> String {
    if width(text, face) <= max_width {
        return text.to_owned();
    }
    let chars: Vec<char> = text.chars().collect();
    for kept in (1..chars.len()).rev() {
        if are_one_letter(chars[kept - 1], chars[kept]) {
            continue;
        }
        let mut cut: String = chars[..kept].iter().collect();
        cut.truncate(cut.trim_end_matches([' ', ',', '·']).len());
        cut.push('…');
        if width(&cut, face) <= max_width {
            return cut;
        }
    }
    text.chars().take(1).filter(|it| width(&it.to_string(), face) <= max_width).collect()
}

/// Drops trailing parts of a text (`a · b · c`) until it fits. The first part is truncated if
/// needed.
pub fn fit_parts(text: &str, face: Face, max_width: f64) -> String {
    let mut rest = text;
    while max_width < width(rest, face) {
        match rest.rsplit_once(" · ") {
            Some((shorter, _)) => rest = shorter,
            None => return fit(rest, face, max_width),
        }
    }
    rest.to_owned()
}

/// Wraps a text between its parts (`a · b`), at a comma, or else between words. The last line is truncated to
/// fit.
pub(crate) fn wrap(text: &str, face: Face, max_width: f64, lines_max: usize) -> Vec<String> {
    let (mut lines, mut rest) = (Vec::new(), text);
    while lines.len() + 1 < lines_max && max_width < width(rest, face) {
        let split = [" · ", ", ", " "].into_iter().find_map(|gap| {
            let (at, _) =
                rest.rmatch_indices(gap).find(|(at, _)| width(&rest[..*at], face) <= max_width)?;
            Some((&rest[..at], &rest[at + gap.len()..]))
        });
        let Some((line, after)) = split else { break };
        lines.push(line.to_owned());
        rest = after;
    }
    lines.extend((!rest.is_empty()).then(|| fit(rest, face, max_width)));
    lines
}

/// Shortens a [`Face::Name`] text to fit by replacing its middle with `…`.
pub fn fit_middle(name: &str, max_width: f64) -> String {
    let chars: Vec<char> = name.chars().collect();
    let mut kept = chars.len();
    while 1 < kept && max_width < width(name, Face::Name) / to_f64(chars.len()) * to_f64(kept) {
        kept -= 1;
    }
    if kept == chars.len() {
        return name.to_owned();
    }
    let first = (kept - 1) / 4;
    let last = chars.len() - (kept - 1 - first);
    chars[..first].iter().chain(&['…']).chain(&chars[last..]).collect()
}

/// The width of a text in the page's font, in CSS pixels, at a weight from 400 to 900. `None` if
/// the font lacks one of its characters.
pub fn exact_width(text: &str, size: f64, weight: u16) -> Option<f64> {
    text.chars().map(|it| advance(it, weight)).sum::<Option<f64>>().map(|em| em * size)
}

/// The advance of a character of the page's font, as a fraction of the font size.
fn advance(character: char, weight: u16) -> Option<f64> {
    let index = match u8::try_from(character) {
        Ok(ascii @ b' '..=b'~') => usize::from(ascii - b' '),
        _ => ADVANCES.binary_search_by_key(&character, |(it, ..)| *it).ok()?,
    };
    let [regular, black] = [ADVANCES[index].1, ADVANCES[index].2].map(f64::from);
    Some((regular + (black - regular) * (f64::from(weight) - 400.0) / 500.0) / UNITS_PER_EM)
}

#[cfg(test)]
mod tests {
    use super::{Face, exact_width, fit, fit_middle, fit_parts, width};

    /// Measured in Chromium with the page's font.
    #[test]
    fn width_equals_measured_width() {
        for (text, face, measured) in [
            ("Leader", Face::Role, 43.81),
            ("Crashed, disk kept", Face::Role, 118.59),
            ("2 of 5, needs 3", Face::Text, 92.38),
            ("ephemeral · sequential → c2", Face::Small, 147.11),
        ] {
            let width = width(text, face);
            assert!((width - measured).abs() < 0.1, "{text}: {width}");
        }
    }

    #[test]
    fn unknown_characters_count_as_wide() {
        for face in [Face::Text, Face::Caption] {
            assert!(2.0 * face.size() < width("漢🎉", face), "{face:?}");
        }
        assert_eq!(exact_width("s1 漢", 12.0, 400), None);
    }

    #[test]
    fn fit_truncates_with_ellipsis() {
        for (max_width, expected) in [
            (200.0, "put x 7 waits"),
            (60.0, "put x 7…"),
            (50.0, "put x…"),
            (15.0, "p…"),
            (8.0, "p"),
            (3.0, ""),
        ] {
            assert_eq!(fit("put x 7 waits", Face::Caption, max_width), expected);
        }
    }

    #[test]
    fn fit_parts_drops_trailing_parts() {
        for (max_width, expected) in
            [(200.0, "leads · of c2 · v1"), (80.0, "leads · of c2"), (50.0, "leads")]
        {
            assert_eq!(fit_parts("leads · of c2 · v1", Face::Small, max_width), expected);
        }
    }

    #[test]
    fn fit_middle_keeps_both_ends() {
        for (name, max_width, expected) in [
            ("n-0000000004", 100.0, "n-0000000004"),
            ("_c_6f1a2b-n-0000000004", 127.0, "_c_…n-0000000004"),
            ("n-0000000004", 30.0, "…04"),
            ("n-0000000004", 1.0, "…"),
            ("", 1.0, ""),
        ] {
            assert_eq!(fit_middle(name, max_width), expected, "{name} {max_width}");
        }
    }
}
