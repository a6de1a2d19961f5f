//! The log or the proposal of one server.

use super::{EMPTY_ROW, Notation, first_index, is_number};

const ONLY_TERMS: &str = "Write each entry as its term, or as term:command";
const ONLY_ACCEPTED: &str =
    "A line holds only an accepted proposal, such as 2.1 x. Without one, write only a dash";
pub(super) const EMPTY_CELL: &str = "This row has an empty cell before its last entry; fill it in";
pub(super) const FURTHER_COLUMN: &str =
    "This row has a further column; delete it, or complete the header";
/// A dash as keyboards and word processors write it, and the other marks of an empty row.
const NOTHING: [&str; 13] =
    ["", EMPTY_ROW, "--", "–", "—", "−", "⊥", "∅", "[]", "none", "nil", "null", "empty"];
/// What people and programs write in place of a missing value.
const PLACEHOLDERS: [&str; 7] = ["", "n/a", "na", "nan", "bot", "nothing", "undefined"];

impl Notation {
    /// Whether a text has the stored form of a row, whose value may contain any punctuation.
    pub(crate) fn is_stored(self, text: &str) -> bool {
        let words: Vec<&str> = text.split_whitespace().collect();
        match (self, &words[..]) {
            (_, [] | [EMPTY_ROW]) => true,
            (Self::Logs, terms) => terms.iter().all(|term| is_number(term)),
            (Self::Acceptors, [ballot, value]) => {
                is_ballot(ballot) && value.is_ascii() && !value.contains(',')
            }
            (Self::Acceptors, _) => false,
        }
    }

    /// The stored form of these words. The error is a message for the user.
    pub(super) fn row(self, words: &[&str]) -> Result<String, String> {
        match (self, words) {
            // Some books give the ballot 0 to an acceptor that has accepted nothing.
            (_, []) | (Self::Acceptors, ["0" | "-1"]) => Ok(EMPTY_ROW.to_owned()),
            (Self::Logs, entries) => {
                let terms: Result<Vec<&str>, String> = entries.iter().copied().map(term).collect();
                Ok(terms?.join(" "))
            }
            (Self::Acceptors, [ballot, value]) => proposal(ballot.trim_end_matches(':'), value),
            (Self::Acceptors, [pair]) => {
                let (ballot, value) = pair.split_once([':', '=']).ok_or(ONLY_ACCEPTED)?;
                proposal(ballot, value)
            }
            (Self::Acceptors, _) => Err(ONLY_ACCEPTED.to_owned()),
        }
    }
}

/// The words in the cells of a row: all in one cell, or one in each. The error is a message for the
/// user.
pub(super) fn words<'t>(cells: &[&'t str]) -> Result<Vec<&'t str>, String> {
    let mut words = without_padding(cells.to_vec());
    if let [cell] = words[..] {
        let list = ["[]", "()", "\"\""].iter().find_map(|pair| within(cell, pair)).unwrap_or(cell);
        let has_commas = list.trim_end_matches(',').contains(',');
        words = without_padding(if has_commas {
            split(list, &[','])
        } else {
            list.trim_end_matches(',').split_whitespace().collect()
        });
        // In `1,5 2,7`, either number of a pair may be the term.
        if words.iter().any(|word| word.contains(' ')) {
            return Err(
                "Give each server a line, with spaces or commas between its words".to_owned()
            );
        }
    }
    if words.iter().any(|word| is_nothing(word)) {
        return Err(EMPTY_CELL.to_owned());
    }
    if words.iter().any(|word| word.contains(' ')) {
        return Err(FURTHER_COLUMN.to_owned());
    }
    Ok(words)
}

fn without_padding(mut cells: Vec<&str>) -> Vec<&str> {
    while cells.pop_if(|cell| is_nothing(cell)).is_some() {}
    cells
}

fn term(entry: &str) -> Result<&str, String> {
    match entry.split_once(':') {
        None if is_number(entry) => Ok(entry),
        Some((term, command)) if is_number(term) && !command.is_empty() => Ok(term),
        None | Some(_) => Err(format!("“{entry}” is no term. {ONLY_TERMS}")),
    }
}

fn proposal(ballot: &str, value: &str) -> Result<String, String> {
    let value = within(value, "\"\"").unwrap_or(value);
    let bare = value.trim_matches(|character: char| !character.is_alphanumeric());
    if is_nothing(value) || PLACEHOLDERS.contains(&&*bare.to_lowercase()) {
        return Err(format!("“{value}” is no value. {ONLY_ACCEPTED}"));
    }
    if value != bare || value.contains(|sign| ",;|()[]{}`\"".contains(sign)) {
        return Err(format!("The value “{value}” has punctuation; enter it without"));
    }
    // A whole number stays one, because it says that no ballot lies between it and the next.
    if is_ballot(ballot) || is_number(ballot) {
        Ok(format!("{ballot} {value}"))
    } else {
        Err(format!("“{ballot}” is no ballot. {ONLY_ACCEPTED}"))
    }
}

/// The first index and the terms, if these entries can be `index:term`.
pub(super) fn as_index_and_term(entries: &[String]) -> Option<(u64, String)> {
    let mut indexes = Vec::new();
    let mut terms = Vec::new();
    for entry in entries {
        let (index, term) = entry.split_once(':')?;
        indexes.push(index);
        terms.push(Some(term.trim_start_matches(['t', 'T'])).filter(|term| is_number(term))?);
    }
    Some((first_index(&indexes)?, terms.join(" ")))
}

fn is_ballot(word: &str) -> bool {
    word.split_once('.').is_some_and(|(round, proposer)| is_number(round) && is_number(proposer))
}

pub(super) fn is_nothing(word: &str) -> bool {
    NOTHING.iter().any(|nothing| nothing.eq_ignore_ascii_case(word))
}

/// The text between a pair of brackets or quotes around all of it.
pub(super) fn within<'t>(text: &'t str, pair: &str) -> Option<&'t str> {
    let (open, close) = pair.split_at(1);
    Some(text.strip_prefix(open)?.strip_suffix(close)?.trim())
}

/// Splits at the separators outside brackets and quotes. The parts have no marks for code.
pub(super) fn split<'t>(text: &'t str, separators: &[char]) -> Vec<&'t str> {
    let mut depth = 0;
    let mut is_quoted = false;
    let mut parts = Vec::new();
    let mut start = 0;
    for (at, character) in text.char_indices() {
        match character {
            '(' | '[' => depth += 1,
            ')' | ']' if depth > 0 => depth -= 1,
            '"' => is_quoted = !is_quoted,
            _ if depth == 0 && !is_quoted && separators.contains(&character) => {
                parts.push(&text[start..at]);
                start = at + character.len_utf8();
            }
            _ => {}
        }
    }
    parts.push(&text[start..]);
    parts.into_iter().map(|part| part.trim().trim_matches('`')).collect()
}
