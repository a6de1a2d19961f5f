//! Estimates text widths without a browser, erring on the wide side.
//!
//! The page's style sheet must use these font sizes. The table of character widths follows bold
//! `DejaVu Sans`, the page's widest fallback font, rounded up by about 5 %.

use scene::geometry::to_f64;
use serde::Serialize;

/// The role line of a label and the title of a card: sans, weight 650, in CSS pixels.
pub const ROLE_SIZE: f64 = 13.0;
/// The caption line: monospaced, in CSS pixels.
pub const CAPTION_SIZE: f64 = 12.0;
/// The name of a node of a tree: monospaced, weight 600, in CSS pixels.
pub const NAME_SIZE: f64 = 13.0;
/// The description of a node of a tree: sans, in CSS pixels.
pub const SMALL_SIZE: f64 = 11.0;
/// The change of a node of a tree, as in `+ new`: sans, weight 650, in CSS pixels.
pub const TAG_SIZE: f64 = 10.5;
/// The headline of a box: sans, weight 700, in CSS pixels.
pub const HEADLINE_SIZE: f64 = 16.0;
/// The exact ratio of the regular weight's width to the table's width.
const REGULAR: f64 = 0.85;
/// The same ratio with a safety margin, for small text.
const PLAIN: f64 = 0.9;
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
        }
    }
}

/// The width of a line of text, in CSS pixels.
pub fn width(text: &str, face: Face) -> f64 {
    let size = face.size();
    let sans = |size| text.chars().map(advance).sum::<f64>() * size;
    match face {
        Face::Caption | Face::Name => text.chars().map(|_| MONO_ADVANCE).sum::<f64>() * size,
        Face::Role | Face::Tag | Face::Headline => sans(size),
        Face::Small => sans(size * PLAIN),
        Face::Text | Face::Note => sans(size * REGULAR),
    }
}

/// Truncates a text with `…` to fit `max_width`. Empty if not even one character fits.
pub fn fit(text: &str, face: Face, max_width: f64) -> String {
    if width(text, face) <= max_width {
        return text.to_owned();
    }
    let chars: Vec<char> = text.chars().collect();
    for kept in (1..chars.len()).rev() {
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

/// Wraps a text between its parts (`a · b`), or else between words. The last line is truncated to
/// fit.
pub(crate) fn wrap(text: &str, face: Face, max_width: f64, lines_max: usize) -> Vec<String> {
    let (mut lines, mut rest) = (Vec::new(), text);
    while lines.len() + 1 < lines_max && max_width < width(rest, face) {
        let split = [" · ", " "].into_iter().find_map(|gap| {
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

fn advance(character: char) -> f64 {
    match character {
        'i' | 'j' | 'l' | 'I' | 'J' | ' ' | ',' | '.' | ':' | ';' | '|' | '!' | '\'' | '·' => 0.40,
        'f' | 't' | 'r' | '(' | ')' | '-' | '/' => 0.51,
        's' | 'c' | 'z' => 0.62,
        'k' | 'x' | 'v' | 'y' | 'a' | 'e' | 'L' => 0.70,
        'a'..='l' | 'n'..='u' | '0'..='9' => 0.74,
        'E' | 'F' | 'T' | 'P' | 'Y' | 'Z' | 'S' | 'C' | 'X' => 0.77,
        '+' | '=' => 0.88,
        'w' => 0.96,
        'A' | 'B' | 'D' | 'G' | 'H' | 'K' | 'N' | 'O' | 'Q' | 'R' | 'U' | 'V' => 0.87,
        _ => 1.12,
    }
}

#[cfg(test)]
mod tests {
    use super::{Face, fit, fit_middle, fit_parts, width};

    /// Measured in Chromium with the style sheet's font list on a machine that has `DejaVu` only.
    #[test]
    fn estimate_bounds_measured_width() {
        for (text, face, measured) in [
            ("Leader", Face::Role, 50.4),
            ("Candidate", Face::Role, 74.4),
            ("Follower, cut off", Face::Role, 117.1),
            ("Crashed, disk kept", Face::Role, 136.6),
            ("commit 1 · heartbeat in 31 ms", Face::Caption, 209.5),
            ("ephemeral · sequential · c2", Face::Small, 151.0),
        ] {
            let estimate = width(text, face);
            assert!(measured <= estimate, "{text}: {estimate}");
            assert!(estimate < measured * 1.12, "{text}: {estimate} is too wide");
        }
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
