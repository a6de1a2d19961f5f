//! What a line calls its servers, and which servers those are.

use super::{Doubt, Entry, Reader, Row, is_number, row};
use crate::DisplayNames;

/// The words for a server. An id may have any start of one: `s3`, `Node 3`.
pub(super) const SERVER_WORDS: [&str; 5] = ["server", "node", "acceptor", "replica", "peer"];
/// Words that are no name, because they may stand for any number of servers, or for none.
const NO_NAMES: [&str; 10] =
    ["all", "others", "rest", "followers", "everyone", "index", "log", "term", "ballot", "value"];
const LIST_JOINTS: [&str; 3] = ["&", "/", " and "];
const RANGE_JOINTS: [&str; 5] = [" to ", "..", "–", "—", "-"];
/// No system has more servers, and a longer range is a slip.
const RANGE_MAX: usize = 20;

/// One server, as a line calls it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Label {
    /// `S3`, `Server 3` or `3)`.
    Id(usize),
    /// The name that the run has for the server with this number.
    OwnName(usize),
    /// `(c)`, which is the third.
    Letter(usize),
    /// Any other name: `Oslo`.
    Name(String),
    /// It may be no server, or several: `S3 log`.
    Unclear(String),
}

/// The labels with which a line begins, and the rest of it.
pub(super) fn split<'t>(text: &'t str, names: &DisplayNames) -> Option<(Vec<Label>, &'t str)> {
    let text = text.trim().trim_start_matches(['•', '*']).trim_start();
    let marked = [':', ')', '='].into_iter().filter_map(|mark| {
        let (head, rest) = text.split_once(mark)?;
        let head = head.trim_start_matches(['(', '-', ' ']);
        // `2: 1 1` has a label. `2:a` and `(7, x)` do not.
        let is_label = if head.starts_with(char::is_alphabetic) {
            true
        } else if head.contains(',') && text.starts_with('(') || mark == '=' {
            false
        } else {
            let is_apart = rest.starts_with([' ', '\t', '[', '(']);
            let has_numbers = read(head, names).iter().all(|label| matches!(label, Label::Id(_)));
            has_numbers && (is_apart || rest.is_empty() && !text.starts_with('('))
        };
        is_label.then(|| (read(head, names), rest))
    });
    let is_clear = |labels: &[Label]| !matches!(labels, [Label::Unclear(_)]);
    let (clear, unclear): (Vec<_>, Vec<_>) = marked.partition(|(labels, _)| is_clear(labels));
    let found = clear.into_iter().next().or_else(|| bare_id(text)).or(unclear.into_iter().next());
    found.map(|(labels, rest)| (labels, rest.trim()))
}

/// An id needs no colon: `s1 1 1 2`.
fn bare_id(text: &str) -> Option<(Vec<Label>, &str)> {
    let (word, rest) = text.split_once(' ').unwrap_or((text, ""));
    let is_row = row::is_nothing(rest.trim())
        || rest.trim().starts_with(|first: char| first.is_ascii_digit() || "[(".contains(first));
    let label = id(word).filter(|label| matches!(label, Label::Id(_)))?;
    (is_row && !is_number(word)).then(|| (vec![label], rest))
}

/// The servers of a label: one, a list such as `S1, S2`, or a range such as `S3-S5`.
pub(super) fn read(text: &str, names: &DisplayNames) -> Vec<Label> {
    let text = text.trim_matches(|character: char| " \t`():".contains(character));
    if let Some(label) = own_name(text, names) {
        return vec![label];
    }
    let list = LIST_JOINTS.iter().fold(text.to_owned(), |list, joint| list.replace(joint, ","));
    let parts = list.split(',').map(str::trim).filter(|part| !part.is_empty());
    let labels: Option<Vec<Vec<Label>>> = parts.map(|part| servers(part, names)).collect();
    match labels {
        Some(labels) if !labels.is_empty() => labels.concat(),
        Some(_) | None => vec![Label::Unclear(text.to_owned())],
    }
}

fn servers(text: &str, names: &DisplayNames) -> Option<Vec<Label>> {
    let known = |text: &str| own_name(text, names).or_else(|| id(text));
    if let Some(label) = known(text) {
        return Some(vec![label]);
    }
    if let Some((from, to)) = RANGE_JOINTS.iter().find_map(|joint| text.split_once(joint)) {
        let (from, to) = (known(from.trim())?, known(to.trim())?);
        let range = from.number()?..=to.number()?;
        let label = if matches!(from, Label::Letter(_)) { Label::Letter } else { Label::Id };
        return (!range.is_empty() && *range.end() <= RANGE_MAX)
            .then(|| range.map(label).collect());
    }
    let is_name = text.chars().all(|character| character.is_alphabetic() || character == ' ')
        && !text.to_lowercase().split(' ').any(|word| NO_NAMES.contains(&word));
    // Figure 7 calls its first server “leader for term 8”.
    let lowercase = text.to_lowercase();
    let is_name = is_name || lowercase.strip_prefix("leader for term ").is_some_and(is_number);
    is_name.then(|| vec![Label::Name(text.to_owned())])
}

fn own_name(text: &str, names: &DisplayNames) -> Option<Label> {
    let (server, _) = names.iter().find(|(_, name)| name.to_lowercase() == text.to_lowercase())?;
    server.strip_prefix(['s', 'a'])?.parse().ok().map(Label::OwnName)
}

fn id(text: &str) -> Option<Label> {
    let text = text.to_ascii_lowercase();
    let (word, last) = text.rsplit_once(' ').unwrap_or(("", &text));
    let is_server = |word: &str| {
        let word = word.trim();
        SERVER_WORDS
            .iter()
            .any(|known| known.starts_with(word) || word.strip_suffix('s') == Some(known))
    };
    if let [letter @ b'a'..=b'i'] = last.trim_matches(['(', ')']).as_bytes() {
        return is_server(word).then(|| Label::Letter(usize::from(letter - b'a') + 1));
    }
    let word = text.trim_end_matches(|digit: char| digit.is_ascii_digit());
    text[word.len()..].parse().ok().filter(|_| is_server(word)).map(Label::Id)
}

impl Label {
    const fn number(&self) -> Option<usize> {
        match self {
            Self::Id(number) | Self::OwnName(number) | Self::Letter(number) => Some(*number),
            Self::Name(_) | Self::Unclear(_) => None,
        }
    }
}

/// A row for each server, in their order.
pub(super) fn order(entries: &[Entry], reader: &mut Reader<'_>) -> Result<Vec<Row>, Doubt> {
    let row = |entry: &Entry| Row { line: entry.line, text: entry.text.clone() };
    if entries.iter().all(|entry| entry.labels.is_empty()) {
        return Ok(entries.iter().map(row).collect());
    }
    let mut labelled: Vec<(&Label, &Entry)> = Vec::new();
    for entry in entries {
        if entry.labels.is_empty() {
            let message = "This line names no server, but others do. Label all or none";
            return Err(Doubt::at(entry.line, message));
        }
        for label in &entry.labels {
            let is_same = |other: &Label| {
                other == label
                    || label.number().is_some_and(|number| other.number() == Some(number))
            };
            if labelled.iter().any(|(earlier, _)| is_same(earlier)) {
                return Err(Doubt::at(
                    entry.line,
                    "This line names a server that has a line already",
                ));
            }
            labelled.push((label, entry));
        }
    }

    // Beside a name, letters only count the others, as in Figure 7: the leader, and (a) to (f).
    let has_names = labelled.iter().any(|(label, _)| matches!(label, Label::Name(_)));
    let has_ids = labelled.iter().any(|(label, _)| matches!(label, Label::Id(_)));
    let number_of = |label: &Label| {
        label.number().filter(|_| !(has_names && matches!(label, Label::Letter(_))))
    };
    let servers = 1..=labelled.len();
    let (placed, mut others): (Vec<_>, Vec<_>) =
        labelled.into_iter().partition(|(label, _)| number_of(label).is_some());
    if let Some((_, entry)) =
        placed.iter().find(|(label, _)| !servers.contains(&number_of(label).unwrap_or(0)))
    {
        let count = servers.end();
        let question = format!(
            "Are these lines servers 1 to {count}, in this order? Servers are numbered from 1, without gaps"
        );
        reader.ask(entry.line, question);
        return Ok(entries.iter().flat_map(|entry| vec![row(entry); entry.labels.len()]).collect());
    }

    // The others take the free places, in the order of their lines.
    let mut rows = Vec::new();
    for server in servers {
        let own = placed.iter().copied().find(|(label, _)| number_of(label) == Some(server));
        let (label, entry) = own.unwrap_or_else(|| others.remove(0));
        let has_other_name = ['s', 'a']
            .iter()
            .any(|letter| reader.names.get(&format!("{letter}{server}")).is_some());
        match label {
            // A name among ids may be something else, such as `commit:`.
            Label::Name(_) if !has_ids && !has_other_name => {}
            Label::Name(text) | Label::Unclear(text) => {
                reader.ask(
                    entry.line,
                    format!("Is “{text}” server {server}? If so, write “{server})”"),
                );
            }
            Label::Id(_) | Label::OwnName(_) | Label::Letter(_) => {}
        }
        rows.push(row(entry));
    }
    Ok(rows)
}
