//! Reads a given state as people type or paste it, for files and for the page's dialog.
//!
//! A run stores the state as one setting, with a *row* for each server: `1 1 2, 1, -`. This module
//! only finds the rows, and their system checks them. It never sees a link, which has that form.
//!
//! Invariant: a text that can mean two things, or that leaves the notations of the manual, has a
//! [`Reading::doubt`] or an error. The dialog stops at a doubt. A file opens with it as a warning, so
//! a doubt never changes the rows.

mod line;
mod listed;
#[cfg(test)]
mod tests;

use self::line::{Header, Label};
use self::listed::Layout;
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

/// The state that a text describes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Reading {
    /// In the order of their servers.
    pub rows: Vec<Row>,
    /// The most pressing reason why the rows may not be what the text means.
    pub doubt: Option<Doubt>,
}

/// A place that can mean something else, or that is in no notation of the manual.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Doubt {
    /// Its line, and a question or what to enter.
    pub remark: Remark,
    kind: Kind,
}

/// What settles a doubt. The most pressing kind comes first.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Kind {
    /// A row may be the header, which would explain all other doubts. Yes replaces it by this line.
    Header(String),
    /// Only another text will do.
    Refusal,
    /// The text can mean two things. Yes takes the rows as they were read.
    Question,
    /// The same, for a line that is merely written in another way.
    Spelling,
}

/// What one server has on disk.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    /// The index of its line.
    pub line: usize,
    /// Its stored form.
    pub text: String,
    label: Option<Label>,
    /// The row as it was written, and the offset at which its label ends.
    source: String,
    content_start: usize,
}

/// An error or a question about one line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Remark {
    /// The index of the line.
    pub line: usize,
    /// A message for the user.
    pub message: String,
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
        let lines = (1..).zip(rows).map(|(number, row)| self.label(number) + row);
        lines.collect::<Vec<_>>().join("\n")
    }

    fn label(self, number: usize) -> String {
        match self {
            Self::Logs => format!("s{number}: "),
            Self::Acceptors => format!("a{number}: "),
        }
    }

    /// The text that answers the doubt about a text with yes, if that doubt is a question.
    pub fn confirm(self, text: &str, reading: &Reading) -> Option<String> {
        let Doubt { remark, kind } = reading.doubt.as_ref()?;
        match kind {
            Kind::Header(header) => {
                let text = normalize_newlines(text);
                let mut lines: Vec<&str> = text.lines().collect();
                *lines.get_mut(remark.line)? = header;
                Some(lines.join("\n"))
            }
            Kind::Question | Kind::Spelling if !reading.rows.is_empty() => {
                Some(self.write(&reading.texts()))
            }
            Kind::Refusal | Kind::Question | Kind::Spelling => None,
        }
    }

    /// Reads a text with a line for each server, or with commas between the servers.
    pub fn read(self, text: &str) -> Result<Reading, Remark> {
        check_length(text.len())?;
        let text = line::plain(&normalize_newlines(text));
        let lines: Vec<&str> = text.lines().collect();
        let has_cells = lines.iter().any(|text| text.trim_start().contains('\t'));
        let mut reader = Reader::new(self);
        reader.is_one_line = lines.iter().filter(|text| !line::is_decoration(text)).count() == 1;
        for (index, text) in lines.iter().enumerate() {
            let next = lines.get(index + 1).copied().unwrap_or_default();
            if text.trim().is_empty() {
                reader.blank_lines.push((index, has_cells && text.contains('\t')));
            } else if line::is_decoration(text) {
                reader.decorations.push((index, text.trim().to_owned()));
            } else if !reader.skip_header(index, text, next)? {
                reader.add_line(index, text)?;
            }
        }
        reader.settle_blank_lines();
        reader.doubt_decorations();
        reader.doubt_first_row();
        reader.finish()
    }

    /// Reads a list with an item for each server. The items count as lines.
    pub fn read_list(self, items: &[String]) -> Result<Reading, Remark> {
        check_length(items.iter().map(|item| item.len() + 1).sum())?;
        let mut reader = Reader::new(self);
        for (index, item) in items.iter().enumerate() {
            let item = line::plain(item);
            let next = items.get(index + 1).map_or("", String::as_str);
            if !reader.skip_header(index, &item, next)? {
                reader.add_row(index, &item)?;
            }
        }
        reader.finish()
    }
}

impl Reading {
    /// The stored form of each row.
    pub fn texts(&self) -> Vec<&str> {
        self.rows.iter().map(|row| row.text.as_str()).collect()
    }
}

impl Doubt {
    fn new(kind: Kind, line: usize, message: String) -> Self {
        Self { remark: Remark { line, message }, kind }
    }
}

fn check_length(bytes: usize) -> Result<(), Remark> {
    if INPUT_MAX < bytes {
        let message = format!("This text has {bytes} bytes; shorten it to {INPUT_MAX}");
        return Err(Remark { line: 0, message });
    }
    Ok(())
}

struct Reader {
    notation: Notation,
    rows: Vec<Row>,
    doubts: Vec<Doubt>,
    header: Option<Header>,
    /// The index and the text of each line that was skipped as a header.
    header_lines: Vec<(usize, String)>,
    /// The same for rules, fences and lone brackets.
    decorations: Vec<(usize, String)>,
    is_one_line: bool,
    /// Whether the last line had only a label, so that its content may follow.
    awaits_content: bool,
    /// The index of each blank line, and whether it is a row of empty cells.
    blank_lines: Vec<(usize, bool)>,
}

impl Reader {
    fn new(notation: Notation) -> Self {
        Self {
            notation,
            rows: Vec::new(),
            doubts: Vec::new(),
            header: None,
            header_lines: Vec::new(),
            decorations: Vec::new(),
            is_one_line: false,
            awaits_content: false,
            blank_lines: Vec::new(),
        }
    }

    fn doubt(&mut self, line: usize, message: String) {
        self.doubts.push(Doubt::new(Kind::Question, line, message));
    }

    /// Returns whether this line is a header, which only a line above all servers can be.
    fn skip_header(&mut self, line: usize, text: &str, next: &str) -> Result<bool, Remark> {
        if !self.rows.is_empty() {
            return Ok(false);
        }
        let Some(header) = self.notation.header(text, next) else { return Ok(false) };
        if let Some(first @ 2..) = header.first_index {
            let message = format!("These indexes begin at {first}; enter the logs from index 1");
            return Err(Remark { line, message });
        }
        self.header = Some(header);
        self.header_lines.push((line, text.to_owned()));
        self.blank_lines.clear();
        Ok(true)
    }

    fn add_line(&mut self, line: usize, text: &str) -> Result<(), Remark> {
        let mut rows: Vec<&str> = text.split(',').map(str::trim).collect();
        let is_stored = self.is_one_line && rows.iter().all(|row| self.notation.is_stored(row));
        if !is_stored {
            let Some(listed) = self.notation.rows_in(text) else { return self.add_row(line, text) };
            rows = listed;
        }
        let has_final_comma = rows.pop_if(|last| last.is_empty()).is_some();
        let count = rows.len();
        if self.is_one_line && count > 1 && rows.iter().all(|row| row.parse::<u64>().is_ok()) {
            let advice = "For one log, put spaces between its terms";
            self.doubt(line, format!("Are these {count} servers with one entry each? {advice}"));
        } else if self.is_one_line && has_final_comma {
            let advice = "For one more, put a dash after the last comma";
            self.doubt(line, format!("Does the list end with server {count}? {advice}"));
        } else if rows.contains(&"") {
            self.doubt(line, "Is the gap in this list a server? Write a dash for it".to_owned());
        } else if !self.is_one_line || line::squeezed(text) != line::squeezed(&rows.join(",")) {
            let servers = if count == 1 { "one server" } else { &format!("{count} servers") };
            let advice = "Separate the servers by lines or by commas alone";
            self.doubt(line, format!("Does this line hold {servers}? {advice}"));
        }
        for (index, row) in rows.iter().enumerate() {
            self.add_row(line, row)?;
            // In `S1, S2: 1 1`, the first label has no colon and no row of its own.
            if self.awaits_content && index + 1 < count && !row.contains([':', ')']) {
                let labels = text.split(':').next().unwrap_or(text);
                self.doubts.push(listed::shared_row(line, labels.trim()));
            }
        }
        Ok(())
    }

    fn add_row(&mut self, line: usize, text: &str) -> Result<(), Remark> {
        let (label, content) =
            match self.header.as_ref().and_then(|header| header.split_label(text)) {
                Some((label, content)) => (Some(label), content),
                None => self.notation.split_label(text),
            };
        let row = self.notation.row(content).map_err(|message| Remark { line, message })?;
        let is_continuation = self.awaits_content && label.is_none();
        self.awaits_content = label.is_some() && content.trim().is_empty();
        match self.rows.last_mut() {
            Some(last) if is_continuation => *last = Row { line, text: row, ..last.clone() },
            _ => {
                let (source, content_start) = (text.to_owned(), text.len() - content.len());
                self.rows.push(Row { line, text: row, label, source, content_start });
            }
        }
        Ok(())
    }

    fn has_labels(&self) -> bool {
        self.rows.iter().any(|row| row.label.is_some())
    }

    /// Without labels a row belongs to a server by its position, so a blank line may be one.
    fn settle_blank_lines(&mut self) {
        if self.has_labels() {
            return;
        }
        for (line, has_cells) in std::mem::take(&mut self.blank_lines) {
            let rows = &mut self.rows;
            let position = rows.partition_point(|row| row.line < line);
            if has_cells {
                let (text, source) = (EMPTY_ROW.to_owned(), String::new());
                rows.insert(position, Row { line, text, label: None, source, content_start: 0 });
            } else if 0 < position && position < rows.len() {
                let question = "Is this blank line only a gap? For a server, write a dash";
                self.doubt(line, question.to_owned());
            }
        }
    }

    /// A rule may be a server too, unless it underlines the header or the rows have labels.
    fn doubt_decorations(&mut self) {
        for (line, text) in std::mem::take(&mut self.decorations) {
            let is_below_header = self.header_lines.iter().any(|(header, _)| header + 1 == line);
            let is_listed = match text.strip_prefix("```") {
                Some(language) => language.chars().all(char::is_alphabetic),
                None => line::is_rule(&text) && (is_below_header || self.has_labels()),
            };
            if !is_listed {
                let question = "Can this line be skipped? For a server, write a single dash";
                self.doubt(line, question.to_owned());
            }
        }
    }

    /// A row of indexes without a title looks just like a log.
    fn doubt_first_row(&mut self) {
        let [first, others @ ..] = &self.rows[..] else { return };
        if self.is_one_line || self.header.is_some() || self.has_labels() {
            return;
        }
        let length = |row: &Row| row.text.split(' ').count();
        let spans_others = others.iter().all(|row| length(row) <= length(first));
        let words: Vec<&str> = first.text.split(' ').collect();
        if spans_others && words.len() > 1 && line::first_index(&words) == Some(1) {
            let advice = "If these are the indexes, put “index:” before them";
            self.doubt(first.line, format!("Is “{}” the log of s1? {advice}", first.text));
        }
    }

    /// Orders the rows, checks their notation, and chooses the doubt to report.
    fn finish(mut self) -> Result<Reading, Remark> {
        let notation = self.notation;
        let header_lines = std::mem::take(&mut self.header_lines);
        let header = header_lines.first().map_or("", |(_, text)| text);
        let layout = Layout::new(notation, header, &self.rows);
        let missed_header = layout.missed_header(&self.rows);
        if let Err(error) = self.order_rows() {
            // A header that was taken for a row has a label where the rows below it may have none.
            return Err(missed_header.map_or(error, |doubt| doubt.remark));
        }

        let Self { rows, mut doubts, .. } = self;
        doubts.extend(missed_header);
        if let [(first, _), others @ ..] = &header_lines[..] {
            doubts.extend(layout.header_doubt(*first));
            doubts.extend(others.iter().map(|(line, _)| notation.wrong_header(*line)));
        }
        for (number, row) in (1..).zip(&rows) {
            doubts.extend(notation.label_doubt(row, number, &rows));
            doubts.extend(notation.value_doubt(row));
            doubts.extend(layout.row_doubt(row));
        }
        doubts.extend(listed::index_term_doubt(&rows));
        let doubt = doubts.into_iter().min_by(|one, other| one.kind.cmp(&other.kind));
        Ok(Reading { rows, doubt })
    }

    /// Puts each row at the server that its label names.
    fn order_rows(&mut self) -> Result<(), Remark> {
        if !self.has_labels() {
            return Ok(());
        }
        let rows = self.rows.clone();
        let mut labels: Vec<&Label> = Vec::new();
        for row in &rows {
            let message = match &row.label {
                None => "This line names no server, but others do. Label all or none".to_owned(),
                Some(label) if labels.iter().any(|earlier| earlier.is_same(label)) => {
                    format!("“{}” has a line already", label.text)
                }
                Some(label) => {
                    labels.push(label);
                    continue;
                }
            };
            return Err(Remark { line: row.line, message });
        }
        let row_of = |number| labels.iter().position(|label| label.number == Some(number));
        if let Some(order) = (1..=rows.len()).map(row_of).collect::<Option<Vec<usize>>>() {
            self.rows = order.into_iter().map(|index| rows[index].clone()).collect();
            return Ok(());
        }
        // Names keep their order. That is a surprise only if one has another number.
        for ((number, label), row) in (1..).zip(labels).zip(&rows) {
            if label.number.is_some_and(|own| own != number) {
                let rule = "Servers are numbered from 1, without gaps";
                self.doubt(row.line, format!("Is “{}” server {number}? {rule}", label.text));
            }
        }
        Ok(())
    }
}
