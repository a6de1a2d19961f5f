//! Splits an author's text, or the label of a message, into words.

use std::ops::Range;

/// A word without its punctuation. It may be a path, a ballot or a command: `/a/b`, `1.2`, `x=1`.
#[derive(Clone, Debug)]
pub(super) struct Word<'a> {
    pub(super) text: &'a str,
    /// Its bytes in the text.
    pub(super) range: Range<usize>,
}

impl Word<'_> {
    /// Whether it is one of these, in any letter case.
    pub(super) fn is_any(&self, words: &[&str]) -> bool {
        words.iter().any(|word| self.text.eq_ignore_ascii_case(word))
    }
}

pub(super) fn words(text: &str) -> Vec<Word<'_>> {
    let is_separator =
        |letter: char| letter.is_whitespace() || "()[],;?!…“”‘\"`–—".contains(letter);
    let (mut words, mut start) = (Vec::new(), 0);
    for piece in text.split_inclusive(is_separator) {
        let word = piece.trim_end_matches(|it: char| is_separator(it) || ".:'’".contains(it));
        let word = ["'s", "’s"].iter().find_map(|it| word.strip_suffix(it)).unwrap_or(word);
        let end = start + word.len();
        let word = word.trim_start_matches('\'');
        if !word.is_empty() {
            words.push(Word { text: word, range: end - word.len()..end });
        }
        start += piece.len();
    }
    words
}

/// The word without the `s` of a plural.
pub(super) fn singular(word: &str) -> &str {
    word.strip_suffix('s').unwrap_or(word)
}

/// Whether two words are forms of one: `vote` and `Votes`, `Ack` and `acknowledges`.
pub(super) fn share_stem(a: &str, b: &str) -> bool {
    let pairs = a.bytes().zip(b.bytes());
    let common = pairs.take_while(|(a, b)| a.eq_ignore_ascii_case(b)).count();
    a == b || 5 <= common || 3 <= common && common == a.len().min(b.len())
}
