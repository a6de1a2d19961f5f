//! Characters that pass for others: the full-width forms of East Asian keyboards, rare dashes, and
//! what web pages and PDF files add without showing it.

use super::typography::{is_dash, is_quote, pieces};

const SOFT_HYPHEN: char = '\u{ad}';
/// The first two mark a long vowel, but the hyphen key of a Japanese keyboard types them.
const RARE_DASHES: &str =
    "ーｰ\u{2d7}\u{2043}\u{207b}\u{208b}\u{2500}\u{2501}\u{2796}\u{2e3a}\u{2e3b}\u{fe58}\u{fe63}";

/// The ASCII character that a full-width form or a rare dash looks like; otherwise the character.
pub(super) fn to_ascii(c: char) -> char {
    match c {
        '\u{ff01}'..='\u{ff5e}' => char::from_u32(u32::from(c) - 0xfee0).unwrap_or(c),
        '、' => ',',
        '。' => '.',
        _ if RARE_DASHES.contains(c) => '-',
        _ => c,
    }
}

/// Whether [`to_ascii`] changes it.
pub(super) fn is_lookalike(c: char) -> bool {
    to_ascii(c) != c
}

/// The text with [`to_ascii`] applied to each character.
pub(super) fn fold(text: &str) -> String {
    text.chars().map(to_ascii).collect()
}

/// Whether a text begins as an option does. One rare dash counts only before a Latin letter or a
/// digit, because it is an ordinary character in other scripts.
pub(super) fn starts_option(text: &str) -> bool {
    let mut folded = text.chars().map(to_ascii);
    text.starts_with(is_dash)
        || folded.next() == Some('-')
            && folded.next().is_some_and(|c| is_dash(c) || c.is_ascii_alphanumeric())
}

/// The command with ASCII in just those words that must have it for `is_valid`, so that keys and
/// values keep their characters. `None` if that does not make it valid.
pub(super) fn fold_syntax(command: &str, is_valid: impl Fn(&str) -> bool) -> Option<String> {
    let mut words = vec![String::new()];
    for (_, piece) in pieces(command) {
        match words.last_mut() {
            Some(word) if piece != " " => word.push_str(piece),
            Some(_) | None => words.push(String::new()),
        }
    }
    // A word with quotes, or in another script, is data.
    let fold_word = |word: &String| {
        let ascii = fold(word);
        if ascii.is_ascii() && !word.contains(is_quote) { ascii } else { word.clone() }
    };
    let mut folded: Vec<String> = words.iter().map(fold_word).collect();
    if !is_valid(&folded.join(" ")) {
        return None;
    }
    for (index, word) in words.into_iter().enumerate().filter(|(_, word)| !word.is_ascii()) {
        let ascii = std::mem::replace(&mut folded[index], word);
        if !is_valid(&folded.join(" ")) {
            folded[index] = ascii;
        }
    }
    Some(folded.join(" "))
}

/// The text as it appears on a screen. Quoted text stays as it is.
pub(super) fn visible(text: &str) -> String {
    let mut shown = String::with_capacity(text.len());
    for (at, piece) in pieces(text) {
        let mut chars = text[at..].chars();
        let Some(first) = chars.next().filter(|c| !c.is_ascii()) else {
            shown.push_str(piece);
            continue;
        };
        let neighbours = [shown.chars().next_back(), chars.next()];
        match first {
            // A PDF file may have it in place of a hyphen. Without it, an option would be a key.
            SOFT_HYPHEN if shown.ends_with(char::is_whitespace) => shown.push('\u{2010}'),
            SOFT_HYPHEN
            | '\u{34f}'
            | '\u{61c}'
            | '\u{180e}'
            | '\u{200b}'
            | '\u{feff}'
            | '\u{200e}'
            | '\u{200f}'
            | '\u{202a}'..='\u{202e}'
            | '\u{2060}'..='\u{2069}' => {}
            // Joiners and selectors shape emoji and some scripts, but nothing in ASCII.
            '\u{200c}' | '\u{200d}' | '\u{fe00}'..='\u{fe0f}'
                if neighbours.iter().flatten().all(char::is_ascii) => {}
            // Blanks that are not white space.
            '\u{2800}' | '\u{3164}' | '\u{ffa0}' => shown.push(' '),
            _ => shown.push_str(piece),
        }
    }
    shown
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn removes_invisible_characters() {
        for (pasted, shown) in [
            ("\u{feff}del a\u{200b} \u{200e}--pre\u{ad}fix\u{200d}", "del a --prefix"),
            ("del a\u{3164}\u{ad}\u{ad}prefix", "del a \u{2010}prefix"),
        ] {
            assert_eq!(visible(pasted), shown);
        }
        for text in ["set '\u{200b}' “\u{ad}”", "set 👩\u{200d}💻 1\u{fe0f}\u{20e3}"] {
            assert_eq!(visible(text), text);
        }
    }

    #[test]
    fn folds_only_syntax() {
        let is_valid = |text: &str| text.starts_with("set ") && text.ends_with(" 10");
        let folded = fold_syntax("ｓｅｔ Ａ '好， Ｂ' １０", is_valid);
        assert_eq!(folded.unwrap(), "set Ａ '好， Ｂ' 10");
        assert_eq!(fold_syntax("ｇｅｔ Ａ", is_valid), None);
    }
}
