//! Reads a given state as people type or paste it, for files and for the page's dialog.
//!
//! A run stores the state as one setting, with a *row* for each server: `1 1 2, 1, -`. This module
//! only finds the rows, and their system checks them. It never sees a link, which has that form.
//!
//! Invariant: a text that can mean two things has no reading, only a [`Doubt`].

mod label;
mod row;
mod table;
#[cfg(test)]
mod tests;

use self::label::Label;
use self::table::Table;
use crate::DisplayNames;
use crate::check::TEXT_MAX;
use crate::text::normalize_newlines;

/// The row of a server that has nothing on disk.
pub const EMPTY_ROW: &str = "-";
/// The longest text that is read, in bytes. Even a padded table is far shorter.
const INPUT_MAX: usize = 10_000;

/// What the rows of a state hold.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Notation {
    /// The term of each entry: `1 1 2`.
    Logs,
    /// A ballot and a value: `2.1 x`.
    Acceptors,
}

/// What one server has on disk.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    /// The index of its line.
    pub line: usize,
    /// Its stored form.
    pub text: String,
}

/// Why a text has no reading.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Doubt {
    /// The index of the line.
    pub line: usize,
    /// A question, or what to change.
    pub message: String,
    /// If it is a question, the text that answers it with yes.
    pub confirmed: Option<String>,
}

impl Doubt {
    fn at(line: usize, message: impl Into<String>) -> Self {
        Self { line, message: message.into(), confirmed: None }
    }
}

/// The rows in the stored value of the setting.
pub fn stored_rows(value: &str) -> Vec<&str> {
    if value.is_empty() || value.eq_ignore_ascii_case("off") {
        return Vec::new();
    }
    value.split(',').map(str::trim).collect()
}

/// The stored value with these rows.
pub fn stored_value(rows: &[&str]) -> String {
    let spaced = rows.join(", ");
    if spaced.len() <= TEXT_MAX {
        return spaced;
    }
    // Whatever fits into a link must also fit after it has been a file.
    let short = rows.iter().map(|row| if *row == EMPTY_ROW { "" } else { row });
    short.collect::<Vec<_>>().join(",")
}

impl Notation {
    /// Writes stored rows with a label on each line, which leaves no doubt about their servers.
    pub fn write(self, rows: &[&str]) -> String {
        let letter = if self == Self::Logs { 's' } else { 'a' };
        let lines = (1..).zip(rows).map(|(number, row)| format!("{letter}{number}: {row}"));
        lines.collect::<Vec<_>>().join("\n")
    }

    /// Reads a text with a line for each server, or with commas between the servers. The rows are in
    /// the order of their servers, which a label may call by these names.
    pub fn read(self, text: &str, names: &DisplayNames) -> Result<Vec<Row>, Doubt> {
        check_length(text.len())?;
        let text = plain(&normalize_newlines(text));
        let mut lines: Vec<Line<'_>> = text.lines().enumerate().collect();
        lines.retain(|(_, line)| !line.trim_start().starts_with("```"));
        let mut reader = Reader::new(self, names);
        if let [only] = filled(&lines)[..]
            && let Some(items) = reader.split_list(only)
        {
            lines = items;
        }
        reader.read(&lines)
    }

    /// Reads a list with an item for each server. The items count as lines.
    pub fn read_list(self, items: &[&str], names: &DisplayNames) -> Result<Vec<Row>, Doubt> {
        check_length(items.iter().map(|item| item.len() + 1).sum())?;
        let items: Vec<String> = items.iter().map(|item| plain(or_empty_row(item))).collect();
        let lines: Vec<Line<'_>> = items.iter().map(String::as_str).enumerate().collect();
        Reader { is_list: true, ..Reader::new(self, names) }.read(&lines)
    }
}

/// The index and the text of a line.
type Line<'a> = (usize, &'a str);

/// A line that has been read, before it is known which servers it is for.
struct Entry {
    line: usize,
    labels: Vec<Label>,
    /// Its log or proposal as it was written, word by word.
    words: Vec<String>,
    /// The stored form of that.
    text: String,
}

struct Reader<'a> {
    notation: Notation,
    names: &'a DisplayNames,
    /// Whether the text itself has said where each server's row begins and ends.
    is_list: bool,
    /// The first question. Reading goes on as if the answer were yes.
    question: Option<Doubt>,
}

impl<'a> Reader<'a> {
    const fn new(notation: Notation, names: &'a DisplayNames) -> Self {
        Self { notation, names, is_list: false, question: None }
    }

    fn ask(&mut self, line: usize, question: impl Into<String>) {
        self.question.get_or_insert(Doubt::at(line, question));
    }

    /// The rows of the only line, if that lists several servers: `1 1 2, 1, -`.
    fn split_list<'t>(&mut self, (line, text): Line<'t>) -> Option<Vec<Line<'t>>> {
        let text = text.trim();
        let nested = row::within(text, "[]").filter(|inner| inner.starts_with(['[', '(']));
        let mut items = row::split(nested.unwrap_or(text), &[',', ';']);
        items.pop_if(|last| last.is_empty());
        // `S1: 1, 1, 2` and `S1, S2: 1` are one row each.
        let has_label =
            |item: &&str| label::split(item, self.names).is_some_and(|(_, rest)| !rest.is_empty());
        if items.len() < 2 || items.iter().any(has_label) && !items.iter().all(has_label) {
            return None;
        }
        if items.iter().all(|item| is_number(item)) {
            let (count, advice) = (items.len(), "For one log, put spaces between its terms");
            self.ask(line, format!("Are these {count} servers with one entry each? {advice}"));
        } else if items.contains(&"") {
            self.ask(line, "Is the gap in this list a server? Write a dash for it");
        }
        self.is_list = true;
        Some(items.into_iter().map(|item| (line, or_empty_row(item))).collect())
    }

    fn read(mut self, lines: &[Line<'_>]) -> Result<Vec<Row>, Doubt> {
        let (table, body) = Table::find(lines, &self)?;
        let mut entries = Vec::new();
        let mut gaps = Vec::new();
        for &(line, text) in body {
            match table.entry((line, text), &mut self)? {
                Some(entry) => entries.push(entry),
                None => gaps.push(line),
            }
        }
        self.ask_about_positions(&table, &entries, &gaps);
        self.read_as_index_and_term(&mut entries)?;
        let rows = label::order(&entries, &mut self)?;
        let Some(mut question) = self.question else { return Ok(rows) };
        let texts: Vec<&str> = rows.iter().map(|row| row.text.as_str()).collect();
        question.confirmed = Some(self.notation.write(&texts));
        Err(question)
    }

    /// Without labels a row belongs to a server by its position, so every line matters.
    fn ask_about_positions(&mut self, table: &Table, entries: &[Entry], gaps: &[usize]) {
        let [first, .., last] = entries else { return };
        let is_between = |line: &&usize| (first.line..last.line).contains(line);
        if first.labels.is_empty()
            && let Some(line) = gaps.iter().find(is_between)
        {
            self.ask(*line, "Is this line only a gap? For a server, write a single dash");
        }
        // A row of indexes looks just like a log, and in a spreadsheet its title like a name.
        let may_be_title = table.has_cells() && matches!(first.labels[..], [Label::Name(_)]);
        if (first.labels.is_empty() || may_be_title)
            && !(self.is_list || table.has_header())
            && 1 < first.words.len()
            && first_index(&first.words) == Some(1)
            && entries.iter().all(|entry| entry.words.len() <= first.words.len())
        {
            let advice = "If these are the indexes, begin the line with “index:”";
            self.ask(first.line, format!("Is “{}” the log of a server? {advice}", first.text));
        }
    }

    /// `1:1 2:1 3:2` fits `term:command`, but logs that all count like this are rather `index:term`.
    fn read_as_index_and_term(&mut self, entries: &mut [Entry]) -> Result<(), Doubt> {
        let mut logs = Vec::new();
        for entry in entries.iter_mut().filter(|entry| !entry.words.is_empty()) {
            let Some((start, terms)) = row::as_index_and_term(&entry.words) else { return Ok(()) };
            logs.push((entry, start, terms));
        }
        let Some(&(ref first, start, _)) = logs.first() else { return Ok(()) };
        let line = first.line;
        if logs.iter().any(|(_, other, _)| *other != start) {
            return Ok(());
        }
        if start != 1 {
            let message = "These entries may be index:term. Write only their terms, from index 1";
            return Err(Doubt::at(line, message));
        }
        self.ask(line, "Are these entries index:term? For term:command, leave out the commands");
        for (entry, _, terms) in logs {
            entry.text = terms;
        }
        Ok(())
    }
}

fn check_length(bytes: usize) -> Result<(), Doubt> {
    if INPUT_MAX < bytes {
        return Err(Doubt::at(
            0,
            format!("This text has {bytes} bytes; shorten it to {INPUT_MAX}"),
        ));
    }
    Ok(())
}

fn filled<'t>(lines: &[Line<'t>]) -> Vec<Line<'t>> {
    lines.iter().copied().filter(|(_, text)| !text.trim().is_empty()).collect()
}

pub(crate) fn or_empty_row(item: &str) -> &str {
    if item.trim().is_empty() { EMPTY_ROW } else { item }
}

/// The text without invisible characters and Markdown's marks, and with ASCII for wide characters
/// and subscripts.
fn plain(text: &str) -> String {
    let convert = |character: char| match character {
        '\u{feff}' | '\u{200b}'..='\u{200d}' | '\u{2060}' => None,
        '！'..='～' => char::from_u32(u32::from(character) - u32::from('！') + u32::from('!')),
        '₀'..='₉' => char::from_digit(u32::from(character) - u32::from('₀'), 10),
        '⟨' => Some('('),
        '⟩' => Some(')'),
        '“' | '”' => Some('"'),
        _ if character.is_whitespace() && !character.is_ascii() => Some(' '),
        _ => Some(character),
    };
    text.replace("**", "").chars().filter_map(convert).collect()
}

/// The first of these words, if they are consecutive numbers.
fn first_index(words: &[impl AsRef<str>]) -> Option<u64> {
    let first = u64::from(words.first()?.as_ref().parse::<u32>().ok()?);
    (first..).zip(words).all(|(index, word)| word.as_ref().parse() == Ok(index)).then_some(first)
}

fn is_number(word: &str) -> bool {
    word.parse::<u64>().is_ok()
}
