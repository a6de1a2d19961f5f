//! Breaks a paragraph into lines, for the formats in which no browser does it.
//!
//! Lines break at spaces, and between the characters of Chinese and Japanese. The tables of
//! Unicode's whole algorithm would be too large for the page.

use crate::measure::{self, Face};

/// Closing punctuation, marks that repeat or lengthen a character, and small kana.
const NEVER_FIRST: &str = "!%),.:;?]}’”…‥、。〉》」』】〕〗〙〜々ゝゞ・ーヽヾ！％），．：；？］｝～｡｣､\
                           ぁぃぅぇぉっゃゅょゎァィゥェォッャュョヮヵヶ";
/// Opening punctuation.
const NEVER_LAST: &str = "([{‘“〈《「『【〔〖〘（［｛｢";
/// Absorbs the rounding of a sum, so that a text fits a box of its own width.
const TOLERANCE: f64 = 0.001;

/// The lines of a paragraph, each at most `max_width` wide in this face. For another font size,
/// scale the width. A word that is longer than a line is broken too.
pub fn wrap(text: &str, face: Face, max_width: f64) -> Vec<&str> {
    let mut lines = Vec::new();
    let mut rest = text.trim();
    while !rest.is_empty() {
        let (line, after) = rest.split_at(line_end(rest, face, max_width));
        lines.push(line.trim_end());
        rest = after.trim_start();
    }
    lines
}

/// Where the first line ends. It has at least one letter.
fn line_end(text: &str, face: Face, max_width: f64) -> usize {
    let mut used = 0.0;
    let mut last_break = None;
    let mut letter_start = 0;
    let mut previous = None;
    for (index, character) in text.char_indices() {
        if let Some(previous) = previous
            && !measure::are_one_letter(previous, character)
        {
            letter_start = index;
            if may_break(previous, character) {
                last_break = Some(index);
            }
        }
        used += measure::width(character.encode_utf8(&mut [0; 4]), face);
        if 0 < letter_start && character != ' ' && max_width + TOLERANCE < used {
            return last_break.unwrap_or(letter_start);
        }
        previous = Some(character);
    }
    text.len()
}

fn may_break(before: char, after: char) -> bool {
    if before == ' ' {
        return true;
    }
    let is_unspaced = measure::is_full_width(before) || measure::is_full_width(after);
    is_unspaced && !NEVER_LAST.contains(before) && !NEVER_FIRST.contains(after)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn breaks_at_spaces_then_within_words() {
        let width = measure::width("put x 7", Face::Caption);
        assert_eq!(wrap(" put x 7 waits ", Face::Caption, width), ["put x 7", "waits"]);
        assert_eq!(wrap("a linearizable", Face::Caption, width), ["a", "lineari", "zable"]);
        assert_eq!(wrap("ab", Face::Caption, 0.0), ["a", "b"]);
        assert!(wrap(" ", Face::Caption, width).is_empty());
    }

    #[test]
    fn thai_and_hindi_break_between_letters() {
        assert_eq!(wrap("ผู้นำเก่า", Face::Text, 0.0), ["ผู้", "นำ", "เก่า"]);
        assert_eq!(wrap("दिल्ली", Face::Text, 0.0), ["दि", "ल्ली"]);
        assert!(measure::width("ผู้", Face::Text) <= measure::width("ผ", Face::Text));
    }

    #[test]
    fn unspaced_text_keeps_punctuation_and_names_together() {
        for text in [
            "现在s3即将崩溃，其他服务器（s1和s2）会选出新的“领导者”。为什么？",
            "リーダーのs3がクラッシュすると、「ちょっと」待ってから選挙が始まります。",
        ] {
            for width in (70..300).map(f64::from) {
                let lines = wrap(text, Face::Text, width);
                assert_eq!(lines.concat(), text);
                for line in lines {
                    assert!(measure::width(line, Face::Text) <= width + TOLERANCE, "{line}");
                    assert!(
                        !line.starts_with(['，', '。', '、', '）', '」', '”', '？', 'ー', 'っ']),
                        "{line}"
                    );
                    assert!(!line.ends_with(['（', '「', '“', 's']), "{line}");
                }
            }
        }
    }
}
