//! Splits English text into the words that a search compares.

use crate::tools::dialogs::glossary::split_camel_case;

/// The most words of a query that count, so that a pasted page is answered at once.
const QUERY_WORDS_MAX: usize = 16;
/// Words that say nothing about the topic of a query.
const STOP_WORDS: &str = "a about actually all also an and any are as at be because been but by \
    can could did do does doesn don each else explain for from get gets go goes had happen happens \
    has have how i if in into is isn it its just keep keeps me my need needs not of on or other our \
    really s should show so some somebody someone still t than that the their them then there these \
    they this those to too us versus vs want was we were what when where whether which while who \
    whose why will with won work works would you your";
/// The endings that inflect a word. The first that fits is removed.
const ENDINGS: [&str; 12] =
    ["ability", "able", "ions", "ion", "ing", "ies", "ied", "ed", "es", "e", "s", "y"];
/// The shortest stem, so that "ping" and "yes" keep their endings.
const STEM_MIN: usize = 3;
/// How far the full-width forms of East Asian keyboards are from ASCII.
const FULL_WIDTH_OFFSET: u32 = 0xFEE0;

/// The words of a query, in lower case. Stop words stay only if it has no others.
pub(super) fn query_words(query: &str) -> Vec<String> {
    let query: String = query.chars().map(half_width).collect();
    let query = query.to_lowercase();
    let words = || split(&query);
    let is_topic = |word: &&str| !STOP_WORDS.split(' ').any(|it| it == *word);
    let has_topic = words().any(|it| is_topic(&it));
    words().filter(|it| !has_topic || is_topic(it)).take(QUERY_WORDS_MAX).map(spelling).collect()
}

/// The words of a text, in lower case. A compound such as `Pre-vote` or `CheckQuorum` gives both
/// its parts and the whole.
pub(super) fn index_words(text: &str) -> Vec<String> {
    let mut words = Vec::new();
    for compound in text.split(|ch: char| !ch.is_alphanumeric() && ch != '-') {
        let whole = compound.replace('-', "").to_lowercase();
        let spaced = split_camel_case(compound).to_lowercase();
        words.extend(split(&spaced).filter(|part| *part != whole).map(spelling));
        words.extend(split(&whole).map(spelling));
    }
    words
}

/// A word without its ending: "elect" for "elections", and "drop" for "dropped".
pub(super) fn stem(word: &str) -> &str {
    let mut stems = ENDINGS.iter().filter_map(|ending| word.strip_suffix(ending));
    let stem = stems.find(|stem| STEM_MIN <= stem.len()).unwrap_or(word);
    match stem.as_bytes() {
        [.., before, last]
            if before == last && last.is_ascii_alphabetic() && STEM_MIN < stem.len() =>
        {
            &stem[..stem.len() - 1]
        }
        _ => stem,
    }
}

fn split(text: &str) -> impl Iterator<Item = &str> {
    text.split(|ch: char| !ch.is_alphanumeric()).filter(|word| !word.is_empty())
}

/// One spelling for "linearisable" and "linearizable".
fn spelling(word: &str) -> String {
    word.replace("risab", "rizab").replace("lisab", "lizab").replace("isat", "izat")
}

fn half_width(ch: char) -> char {
    let is_full_width = ('！'..='～').contains(&ch);
    is_full_width.then(|| char::from_u32(u32::from(ch) - FULL_WIDTH_OFFSET)).flatten().unwrap_or(ch)
}
