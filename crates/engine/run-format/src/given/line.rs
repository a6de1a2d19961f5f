//! The parts of one line of a given state: a header, or a label and a row.
//!
//! Released files keep the readings that these rules give them, even the wrong ones. To be stricter,
//! change [`super::listed`].

use super::{EMPTY_ROW, Notation};

/// The titles of a column of labels, and the other words that a header may have.
pub(super) const LABEL_TITLES: [&str; 5] = ["server", "node", "acceptor", "replica", "peer"];
const OTHER_TITLES: [&str; 13] = [
    "index", "indexes", "indices", "idx", "log", "logs", "term", "terms", "entry", "ballot",
    "proposal", "accepted", "value",
];
pub(super) const ONLY_TERMS: &str = "Write each entry as its term, or as term:command";
pub(super) const ONLY_ACCEPTED: &str =
    "A line holds only an accepted proposal, such as 2.1 x. Without one, write only a dash";

/// What a line calls its server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Label {
    pub(super) text: String,
    /// 3 for `S3`, `Server 3` and `(c)`. None for a name.
    pub(super) number: Option<usize>,
}

/// The line above the rows of a table.
pub(super) struct Header {
    pub(super) first_index: Option<u64>,
    /// Whether the first cell of each row names its server.
    has_label_column: bool,
}

impl Header {
    /// The label in the first cell of a row and the other cells, if the table has such a column.
    pub(super) fn split_label<'a>(&self, text: &'a str) -> Option<(Label, &'a str)> {
        let (cell, rest) = first_cell(text)?;
        (self.has_label_column && !cell.trim().is_empty()).then(|| (Label::new(cell), rest))
    }
}

impl Label {
    fn new(text: &str) -> Self {
        let text = text.trim_matches(|character: char| !character.is_alphanumeric());
        let number = match text.to_ascii_lowercase().as_bytes() {
            [letter @ b'a'..=b'i'] => Some(usize::from(letter - b'a') + 1),
            _ => {
                text.trim_start_matches(|character: char| !character.is_ascii_digit()).parse().ok()
            }
        };
        Self { text: text.to_owned(), number }
    }

    pub(super) fn is_same(&self, other: &Self) -> bool {
        self.text.eq_ignore_ascii_case(&other.text)
    }
}

impl Notation {
    /// Whether a text has the stored form of a row. It is then taken as it is, because a value may
    /// contain any punctuation.
    pub(crate) fn is_stored(self, text: &str) -> bool {
        let words: Vec<&str> = text.split_whitespace().collect();
        match (self, &words[..]) {
            (_, [] | [EMPTY_ROW]) => true,
            (Self::Logs, terms) => terms.iter().all(|term| is_number(term)),
            (Self::Acceptors, [ballot, value]) => {
                let (round, proposer) = ballot.split_once('.').unwrap_or_default();
                is_number(round) && is_number(proposer) && value.is_ascii() && !value.contains(',')
            }
            (Self::Acceptors, _) => false,
        }
    }

    /// The line as a header, if its words or the next line show that it is one.
    pub(super) fn header(self, text: &str, next: &str) -> Option<Header> {
        // `Server 1: 2 3` is a row, although its numbers count up.
        if self.split_label(text).0.is_some_and(|label| label.number.is_some()) {
            return None;
        }
        let lower = text.to_lowercase().replace([':', '*'], " ");
        let words = words(&lower);
        let (titles, numbers) =
            words.split_at(words.iter().take_while(|word| !is_number(word)).count());
        let first_index = first_index(numbers).filter(|_| self == Self::Logs);
        let first_cell = first_cell(&lower).map(|(cell, _)| cell.trim());
        let is_header = if is_rule(next) {
            first_index.is_some() || !lower.contains(char::is_numeric)
        } else if titles.is_empty() {
            first_index.is_some() && self.split_label(next).0.is_some()
        } else {
            // `Server 1 2 3` may be a row, unless its first word has a cell of its own.
            let may_be_row =
                first_cell.is_none() && !numbers.is_empty() && LABEL_TITLES.contains(&titles[0]);
            !may_be_row
                && titles.iter().copied().all(is_title)
                && (numbers.is_empty() || first_index.is_some())
        };
        let has_label_column = first_cell.is_some_and(|cell| {
            cell.is_empty()
                || LABEL_TITLES.contains(&cell)
                || first_index.is_some() && !is_number(cell)
        });
        is_header.then_some(Header { first_index, has_label_column })
    }

    /// The rows of a line that lists several servers. None if its commas are within one row.
    pub(super) fn rows_in(self, text: &str) -> Option<Vec<&str>> {
        let text = text.trim();
        let inner = text.strip_prefix('[').and_then(|rest| rest.strip_suffix(']'));
        let list = inner.filter(|inner| inner.trim_start().starts_with(['[', '(', '"']));
        let parts = split_outside_brackets(list.unwrap_or(text));
        let is_labelled = |part: &&str| self.split_label(part).0.is_some();
        let is_list = match &parts[..] {
            [] | [_] => false,
            [first, others @ ..] if is_labelled(first) || is_labelled(&text) => {
                others.iter().any(|part| is_labelled(part) && words(part).len() > 1)
            }
            _ => parts.iter().any(|part| words(part).len() > 1 || part.starts_with('[')),
        };
        is_list.then_some(parts)
    }

    /// The label of a row, and the rest of it.
    pub(super) fn split_label(self, text: &str) -> (Option<Label>, &str) {
        if self.is_stored(text) || words(text).iter().all(|word| is_nothing(word)) {
            return (None, text);
        }
        let bare = text.trim_start_matches(|character: char| !character.is_alphanumeric());
        let is_in_label =
            |character: char| character.is_alphanumeric() || " -_*`".contains(character);
        let (head, tail) =
            bare.split_at(bare.find(|next| !is_in_label(next)).unwrap_or(bare.len()));
        let rest = tail.strip_prefix([':', ')', '=', '.']).map(|rest| rest.trim_start_matches('*'));

        if !head.starts_with(char::is_alphabetic) {
            // `2: 1 1` and `2) 7 x` have labels. `2:a`, `7: x` and `(2)` do not.
            let is_row = |rest: &&str| match (self, &words(rest)[..]) {
                (_, []) => !text.contains('('),
                (Self::Acceptors, [only]) => is_nothing(only),
                _ => rest.starts_with([' ', '\t', '[', '(']),
            };
            return match rest.filter(is_row) {
                Some(rest) if is_number(head.trim()) => (Some(Label::new(head)), rest),
                _ => (None, text),
            };
        }
        // An id or a letter needs no colon: `s1 1 1 2`.
        let (first, after) = head.split_once(' ').unwrap_or((head, ""));
        if Label::new(first).number.is_some()
            && !after.trim().is_empty()
            && !after.starts_with(char::is_alphabetic)
        {
            return (Some(Label::new(first)), &bare[first.len()..]);
        }
        match rest {
            Some(rest) => (Some(Label::new(head)), rest),
            None if Label::new(first).number.is_some() => {
                (Some(Label::new(first)), &bare[first.len()..])
            }
            None if tail.starts_with(['\t', '|', ',', ';', '[', '(']) => {
                (Some(Label::new(head)), tail)
            }
            None => (None, text),
        }
    }

    /// The stored form of a row without its label. The error is a message for the user.
    pub(super) fn row(self, text: &str) -> Result<String, String> {
        let stored: Vec<&str> = text.split_whitespace().collect();
        if !stored.is_empty() && self.is_stored(text) {
            return Ok(stored.join(" "));
        }
        let mut words = words(text);
        words.retain(|word| !matches!(*word, "=" | ":"));
        if words.iter().all(|word| is_nothing(word)) {
            return Ok(EMPTY_ROW.to_owned());
        }
        match self {
            Self::Logs => log(text, words),
            Self::Acceptors => proposal(words),
        }
    }
}

fn log(text: &str, mut entries: Vec<&str>) -> Result<String, String> {
    // In `(1, 5) (2, 7)`, either number of a pair may be the term.
    let groups = text.matches(['(', '[']).count();
    if 1 < groups && groups < entries.len() {
        return Err(ONLY_TERMS.to_owned());
    }
    // A table pads its short rows.
    while entries.pop_if(|entry| is_nothing(entry)).is_some() {}
    let mut terms = Vec::new();
    for entry in entries {
        match entry.split_once(':') {
            Some((term, command)) if is_number(term) && !command.is_empty() => terms.push(term),
            _ => terms.push(entry),
        }
    }
    Ok(terms.join(" "))
}

fn proposal(mut words: Vec<&str>) -> Result<String, String> {
    if let [pair] = words[..] {
        words = pair.splitn(2, [':', '=']).collect();
    }
    match words[..] {
        // Some books give the ballot 0 to an acceptor that has accepted nothing.
        ["0" | "-1", value] if is_nothing(value) => Ok(EMPTY_ROW.to_owned()),
        [ballot, value] if !is_nothing(value) || value == "off" => {
            let ballot = ballot.trim_end_matches(':');
            // Plain ballots are ordered by their rounds alone, so one proposer will do.
            let proposer = if is_number(ballot) { ".1" } else { "" };
            Ok(format!("{ballot}{proposer} {value}"))
        }
        _ => Err(ONLY_ACCEPTED.to_owned()),
    }
}

/// The text without invisible characters, and with ASCII for wide characters and subscripts.
pub(super) fn plain(text: &str) -> String {
    let convert = |character: char| match character {
        '\u{feff}' | '\u{200b}'..='\u{200d}' | '\u{2060}' => None,
        '！'..='～' => char::from_u32(u32::from(character) - u32::from('！') + u32::from('!')),
        '₀'..='₉' => char::from_digit(u32::from(character) - u32::from('₀'), 10),
        '⟨' => Some('('),
        '⟩' => Some(')'),
        _ if character.is_whitespace() && !character.is_ascii() => Some(' '),
        _ => Some(character),
    };
    text.chars().filter_map(convert).collect()
}

pub(super) fn squeezed(text: &str) -> String {
    text.split_whitespace().collect()
}

/// Whether a line says nothing: it is blank, a rule of a table, or opens or closes a block.
pub(super) fn is_decoration(text: &str) -> bool {
    let text = text.trim();
    matches!(text, "" | "[" | "]") || text.starts_with("```") || is_rule(text)
}

/// `|---|:-:|`. A row of single dashes with spaces around them is an empty row.
pub(super) fn is_rule(text: &str) -> bool {
    text.trim().chars().all(|character| "|-:+= ".contains(character))
        && ["---", "===", "|-", ":-", "-:"].iter().any(|part| text.contains(part))
}

/// The first of these words, if they are consecutive numbers.
pub(super) fn first_index(words: &[&str]) -> Option<u64> {
    let first = u64::from(words.first()?.parse::<u32>().ok()?);
    (first..).zip(words).all(|(index, word)| word.parse() == Ok(index)).then_some(first)
}

/// The first cell of a table's row, and the rest.
fn first_cell(text: &str) -> Option<(&str, &str)> {
    text.trim_start().strip_prefix('|').unwrap_or(text).split_once(['\t', '|', ',', ';'])
}

fn split_outside_brackets(text: &str) -> Vec<&str> {
    let mut depth = 0;
    let parts = text.split(|character| {
        match character {
            '(' | '[' | '{' => depth += 1,
            ')' | ']' | '}' if depth > 0 => depth -= 1,
            _ => {}
        }
        depth == 0 && matches!(character, ',' | ';')
    });
    parts.map(str::trim).collect()
}

pub(super) fn words(text: &str) -> Vec<&str> {
    let is_separator =
        |character: char| character.is_whitespace() || ",;|()[]{}`\"“”".contains(character);
    text.split(is_separator).filter(|word| !word.is_empty()).collect()
}

pub(super) fn is_title(word: &str) -> bool {
    LABEL_TITLES.contains(&word) || OTHER_TITLES.contains(&word)
}

pub(super) fn is_number(word: &str) -> bool {
    word.parse::<u64>().is_ok()
}

pub(super) fn is_nothing(word: &str) -> bool {
    ["-", "--", "–", "—", "−", "⊥", "∅", "none", "nil", "null", "empty", "off"]
        .iter()
        .any(|nothing| nothing.eq_ignore_ascii_case(word))
}
