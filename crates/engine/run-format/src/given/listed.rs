//! Checks that a text keeps to the notations that the manual lists.
//!
//! [`super::line`] splits almost any line, and stored files rely on what it finds. Here each header,
//! label and row is read again, with only those notations, and whatever differs is a [`Doubt`].

use super::line::{self, LABEL_TITLES, Label, is_number, is_title};
use super::{Doubt, EMPTY_ROW, Kind, Notation, Row};

const INDEX_TITLES: [&str; 4] = ["index", "indexes", "indices", "idx"];
/// A dash as keyboards and word processors write it, and the other marks of an empty row.
const NOTHING: [&str; 9] = ["", EMPTY_ROW, "--", "–", "—", "−", "⊥", "none", "[]"];
/// What people and programs write in place of a missing value.
const PLACEHOLDERS: [&str; 7] = ["", "n/a", "na", "nan", "bot", "nothing", "undefined"];

/// The columns that a header announces, without that of the labels.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Columns {
    /// One for each of so many entries.
    Indexes(usize),
    /// One for the whole log or proposal.
    Whole,
    BallotAndValue,
}

/// What the rows of a text have in common.
pub(super) struct Layout<'a> {
    notation: Notation,
    /// The line above the rows, or an empty text.
    header: &'a str,
    /// What separates the cells of the header. The rows can have tabs without it.
    separator: Option<char>,
    /// The number of tabs before every row.
    indent: usize,
    /// Whether tabs separate cells, and do not merely align what follows a label.
    has_cells: bool,
}

impl<'a> Layout<'a> {
    pub(super) fn new(notation: Notation, header: &'a str, rows: &[Row]) -> Self {
        // The commas of `index: 1, 2` and the tab after its colon make no table.
        let (titles, separators) = match header.split_once(':') {
            Some((_, titles)) => (titles.trim(), "|\t"),
            None => (header.trim_end(), "|\t,;"),
        };
        let separator = separators.chars().find(|separator| titles.contains(*separator));
        let sources = rows.iter().map(|row| &row.source).filter(|text| !text.trim().is_empty());
        let indent = sources.map(|text| text.len() - text.trim_start_matches('\t').len()).min();
        let has_cells = separator.is_some() || rows.iter().any(Row::has_tab_between_cells);
        Self { notation, header, separator, indent: indent.unwrap_or(0), has_cells }
    }

    /// The titles of the header, which must be those of the notation, in their order.
    pub(super) fn header_doubt(&self, line: usize) -> Option<Doubt> {
        let Some((corner, columns)) = self.corner_and_columns() else {
            return Some(self.notation.wrong_header(line));
        };
        let is_listed = match corner.as_deref() {
            Some(corner) if INDEX_TITLES.contains(&corner) => true,
            None | Some("") => self.separator.is_some(),
            Some(corner) if LABEL_TITLES.contains(&corner) => self.separator.is_some(),
            // `log: 1 2` is more likely a server, and a first column “Term” holds no labels.
            Some(corner) if is_title(corner) => return Some(self.notation.wrong_header(line)),
            Some(_) => false,
        };
        let question = match (self.separator, columns) {
            _ if is_listed => return None,
            (Some(_), _) | (_, Columns::Indexes(_)) => columns.question(),
            (None, _) => "Is this line only a title? If so, delete it".to_owned(),
        };
        Some(Doubt::new(Kind::Question, line, question))
    }

    /// A first row such as `Name 1 2 3` is a header whose corner has an unknown word.
    pub(super) fn missed_header(&self, rows: &[Row]) -> Option<Doubt> {
        let [first, second, ..] = rows else { return None };
        if !self.header.is_empty() || first.line == second.line {
            return None;
        }
        let text = first.source.get(self.indent..)?;
        let (corner, rest) = text.split_at(text.find([':', '\t', ',', ';'])?);
        let (separator, rest) = (char::from(rest.as_bytes()[0]), &rest[1..]);
        // `Oslo: 1 2 3` is a server, unless the others have numbers.
        let cells = if separator != ':' {
            rest.trim_end().split(separator).collect()
        } else if rows.iter().any(Row::is_numbered) {
            line::words(rest)
        } else {
            return None;
        };
        let titles: Vec<String> = cells.into_iter().map(title).collect();
        let columns = self.notation.columns(&titles)?;
        if first.is_numbered()
            || corner.contains(char::is_numeric)
            || columns == Columns::Indexes(1)
        {
            return None;
        }
        let corrected = format!("{}{separator}{rest}", columns.corner());
        Some(Doubt::new(Kind::Header(corrected), first.line, columns.question()))
    }

    /// The cells of a row, and the way in which it and its label are written.
    pub(super) fn row_doubt(&self, row: &Row) -> Option<Doubt> {
        let cells = self.cells(row);
        if let Some(message) = self.flaw(row, &cells) {
            return Some(Doubt::new(Kind::Refusal, row.line, message.to_owned()));
        }
        let is_listed = self.notation.spells(&cells, &row.text)
            && self.is_label_listed(row)
            && !self.has_gap_below_index(row);
        // The system refuses a row that has no stored form, and says better what is wrong with it.
        if is_listed || !self.notation.is_stored(&row.text) {
            return None;
        }
        let label = match &row.label {
            None => String::new(),
            Some(Label { number: Some(number), .. }) => self.notation.label(*number),
            Some(Label { text, .. }) => format!("{text}: "),
        };
        let message = format!("Does this mean “{label}{}”? If so, write it like that", row.text);
        Some(Doubt::new(Kind::Spelling, row.line, message))
    }

    /// Why these cells cannot be the row that was read from them.
    fn flaw(&self, row: &Row, cells: &[&str]) -> Option<&'static str> {
        let entries = if row.text == EMPTY_ROW { 0 } else { row.text.split(' ').count() };
        let has_further_column = match self.corner_and_columns().map(|(_, columns)| columns) {
            Some(Columns::Indexes(count)) if count < entries => true,
            Some(Columns::Whole) => 1 < cells.len(),
            // A whole log in one cell is followed by something else.
            _ => 1 < cells.len() && cells.len() < entries,
        };
        let is_pair = |part: &str| part.trim().contains(' ');
        match cells {
            _ if cells.contains(&"") => {
                Some("This row has an empty cell before its last entry; fill it in")
            }
            _ if has_further_column => {
                Some("This row has a further column; delete it, or complete the header")
            }
            [log] if self.notation == Notation::Logs => {
                let log = log.trim_end_matches(',');
                (log.contains(',') && log.split(',').any(is_pair)).then_some(line::ONLY_TERMS)
            }
            _ => None,
        }
    }

    /// The cells after the label of a row, without the padding of a short one.
    fn cells<'r>(&self, row: &'r Row) -> Vec<&'r str> {
        let separator = self.separator.unwrap_or('\t');
        let (label, content) = row.parts();
        let mut cells =
            if self.has_cells { split(content, separator) } else { vec![content.trim()] };
        // What precedes the first cell is the end of the label's cell, a border or the indent.
        let before = match (label, separator) {
            ("", '\t') => self.indent,
            _ => usize::from(!label.ends_with(separator)),
        };
        cells.drain(..cells.iter().take(before).take_while(|cell| cell.is_empty()).count());
        while cells.pop_if(|cell| NOTHING.contains(&&*cell.to_lowercase())).is_some() {}
        cells
    }

    /// Whether a label is written as `S3:`, `3)` or `(c)`, or has a cell of its own.
    fn is_label_listed(&self, row: &Row) -> bool {
        let Some(label) = &row.label else {
            // Below a corner, the first cell may be a label. A line of tabs may be only an indent.
            let has_corner = matches!(self.corner_and_columns(), Some((Some(_), _)));
            let may_be_indent = row.source.trim().is_empty() && 0 < self.indent;
            return !(may_be_indent || has_corner && self.separator.is_some());
        };
        let separator = self.separator.unwrap_or('\t');
        let (written, content) = row.parts();
        let content = content.trim_start_matches([' ', '*']);
        let has_own_cell = self.has_cells
            && (written.ends_with(separator)
                || content.starts_with(separator)
                || content.is_empty());
        let marks =
            written.replacen(&label.text, "", 1).replace([separator, ' ', '\t', '*', '`'], "");
        match &*marks {
            ")" | "()" => true,
            // `3: 1` may be an index and its term.
            ":" => has_own_cell || !is_number(&label.text),
            "" => has_own_cell,
            _ => false,
        }
    }

    /// Whether a row that is aligned with spaces has nothing below an index, but more after it.
    fn has_gap_below_index(&self, row: &Row) -> bool {
        if self.has_cells || row.source.contains('\t') {
            return false;
        }
        let header: Vec<char> = self.header.chars().collect();
        let text: Vec<char> = row.source.trim_end().chars().collect();
        let is_start = |at: &usize| header[*at].is_ascii_digit() && header[at - 1] == ' ';
        let starts: Vec<usize> = (1..header.len()).filter(is_start).collect();
        let is_blank = |cell: &[char]| cell.iter().all(|character| *character == ' ');
        starts.windows(2).any(|pair| text.get(pair[0]..pair[1]).is_some_and(is_blank))
    }

    /// The title above the labels, if there is one, and the other columns of a valid header.
    fn corner_and_columns(&self) -> Option<(Option<String>, Columns)> {
        let header = self.header.to_lowercase().replace("log index", "index").replace(':', " ");
        let header = header.trim_end().trim_end_matches(['|', ',', ';']);
        let cells = match self.separator {
            None => line::words(header),
            Some('|') => split(header.trim_start().strip_prefix('|').unwrap_or(header), '|'),
            Some(separator) => split(header, separator),
        };
        let indent = cells.iter().take(self.indent).take_while(|cell| cell.is_empty()).count();
        let titles: Vec<String> = cells[indent..].iter().copied().map(title).collect();
        if let Some(columns) = self.notation.columns(&titles) {
            return Some((None, columns));
        }
        let (corner, titles) = titles.split_first()?;
        Some((Some(corner.clone()), self.notation.columns(titles)?))
    }
}

impl Columns {
    /// The word that a header with these columns can begin with.
    fn corner(self) -> &'static str {
        if matches!(self, Self::Indexes(_)) { "Index" } else { "Server" }
    }

    fn question(self) -> String {
        let content =
            if matches!(self, Self::Indexes(_)) { "indexes" } else { "titles of a table" };
        let advice =
            format!("If so, begin it with “{}”. If not, number the servers", self.corner());
        format!("Does this line hold the {content}? {advice}")
    }
}

impl Row {
    /// Its label with all punctuation, and the rest, as they were written.
    fn parts(&self) -> (&str, &str) {
        self.source.split_at(self.content_start)
    }

    fn is_numbered(&self) -> bool {
        self.label.as_ref().is_some_and(|label| label.number.is_some())
    }

    fn has_tab_between_cells(&self) -> bool {
        let (label, content) = self.parts();
        let is_bare = !label.is_empty() && !label.contains([':', ')']);
        (if is_bare { content } else { content.trim() }).contains('\t')
    }
}

impl Notation {
    fn columns(self, titles: &[String]) -> Option<Columns> {
        let titles: Vec<&str> =
            titles.iter().map(|title| title.trim_start_matches("accepted ")).collect();
        match (self, &titles[..]) {
            (Self::Logs, ["log" | "logs" | "terms"])
            | (Self::Acceptors, ["accepted" | "proposal"]) => Some(Columns::Whole),
            (Self::Logs, indexes) if line::first_index(indexes) == Some(1) => {
                Some(Columns::Indexes(indexes.len()))
            }
            (Self::Acceptors, ["ballot" | "proposal", "value"]) => Some(Columns::BallotAndValue),
            _ => None,
        }
    }

    /// The refusal of a line with titles that are wrong, or in the wrong place.
    pub(super) fn wrong_header(self, line: usize) -> Doubt {
        let titles = match self {
            Self::Logs => "the indexes from 1, or the title “Log”",
            Self::Acceptors => "the titles “Ballot” and “Value”, in this order",
        };
        let label = self.label(1);
        let message = format!(
            "A header is one line above the rows, with only {titles}. A row begins like “{}”",
            label.trim_end()
        );
        Doubt::new(Kind::Refusal, line, message)
    }

    /// Whether these cells are a listed way to write a stored row.
    fn spells(self, cells: &[&str], row: &str) -> bool {
        let (open, close) = if self == Self::Logs { ('[', ']') } else { ('(', ')') };
        let words = match cells {
            [] => return row == EMPTY_ROW,
            [cell] => match cell.strip_prefix(open).and_then(|rest| rest.strip_suffix(close)) {
                Some(list) => split(list, ','),
                None if cell.contains(',') => return false,
                None => cell.split(' ').filter(|word| !word.is_empty()).collect(),
            },
            _ => cells.to_vec(),
        };
        match (self, &words[..]) {
            (Self::Logs, entries) => {
                entries.iter().filter_map(|entry| entry.split(':').next()).eq(row.split(' '))
            }
            (Self::Acceptors, [ballot, value]) => {
                row == format!("{ballot} {value}") || row == format!("{ballot}.1 {value}")
            }
            (Self::Acceptors, _) => false,
        }
    }

    /// The label of the server with this number, which must name that server and no other.
    pub(super) fn label_doubt(self, row: &Row, number: usize, rows: &[Row]) -> Option<Doubt> {
        let label = row.label.as_ref()?;
        let text = label.text.to_lowercase();
        let numbers = text.split(|next: char| !next.is_ascii_digit());
        if numbers.filter(|digits| !digits.is_empty()).count() > 1 {
            return Some(shared_row(row.line, &label.text));
        }
        if text.split(' ').all(is_title) {
            return Some(self.wrong_header(row.line));
        }
        let is_listed = if label.number.is_some() {
            let title = text.trim_end_matches(|last: char| last.is_ascii_digit()).trim_end();
            text.len() == 1 || LABEL_TITLES.iter().any(|known| known.starts_with(title))
        } else {
            // A name among numbered servers may be something else, such as `commit:`.
            is_name(&text) && !rows.iter().any(Row::is_numbered)
        };
        (!is_listed).then(|| {
            let (text, label) = (&label.text, self.label(number));
            let message =
                format!("Is “{text}” server {number}? If so, write “{}”", label.trim_end());
            Doubt::new(Kind::Question, row.line, message)
        })
    }

    /// A value that may stand for the lack of one, or that has taken in the punctuation around it.
    pub(super) fn value_doubt(self, row: &Row) -> Option<Doubt> {
        let (_, value) = row.text.split_once(' ').filter(|_| self == Self::Acceptors)?;
        let bare = value.trim_matches(|character: char| !character.is_alphanumeric());
        // "off" is an empty row, but an ordinary value.
        let is_nothing = line::is_nothing(value) && value != "off";
        let message = if is_nothing || PLACEHOLDERS.contains(&&*bare.to_lowercase()) {
            format!("Is “{value}” a value? {}", line::ONLY_ACCEPTED)
        } else if value.ends_with('|') {
            format!("The value “{value}” includes the border of its table; put a space before that")
        } else if value != bare || line::words(value) != [value] {
            format!("The value “{value}” has punctuation; enter it without")
        } else {
            return None;
        };
        Some(Doubt::new(Kind::Refusal, row.line, message))
    }
}

/// The refusal of a row whose label covers several servers.
pub(super) fn shared_row(line: usize, label: &str) -> Doubt {
    let message = format!("“{label}” may name several servers; give each a line of its own");
    Doubt::new(Kind::Refusal, line, message)
}

/// `1:1 2:1 3:2` fits `term:command`, but logs that all count like this are rather `index:term`.
pub(super) fn index_term_doubt(rows: &[Row]) -> Option<Doubt> {
    let first_index = |row: &Row| {
        let indexes: Vec<&str> = row.text.split(' ').collect();
        let is_term =
            |after: &&str| after.trim_start_matches(['t', 'T']).starts_with(char::is_numeric);
        let pairs = line::words(row.parts().1).into_iter().filter_map(|word| word.split_once(':'));
        let terms = pairs.map(|(_, after)| after).filter(is_term).count();
        line::first_index(&indexes).filter(|_| terms == indexes.len())
    };
    let mut logs = rows.iter().filter(|row| row.text != EMPTY_ROW);
    let first = logs.next()?;
    let start = first_index(first)?;
    let question = "Are the numbers before the colons terms? For index:term, write only the terms";
    logs.all(|row| first_index(row) == Some(start))
        .then(|| Doubt::new(Kind::Question, first.line, question.to_owned()))
}

/// `oslo` or `new york`, but not `oslo and rome`, `server b` or `a-c`.
fn is_name(text: &str) -> bool {
    let is_part = |word: &str| {
        let joins = ["and", "or", "to"].contains(&word);
        !joins && !is_title(word) && (word.len() > 1 || word == text)
    };
    text.chars().all(|character| character.is_alphabetic() || character == ' ')
        && !text.contains("index")
        && text.split(' ').all(is_part)
}

/// The cells of a line, without Markdown's marks for code.
fn split(text: &str, separator: char) -> Vec<&str> {
    text.split(separator).map(|cell| cell.trim().trim_matches('`')).collect()
}

fn title(cell: &str) -> String {
    cell.trim_matches([' ', '*']).to_lowercase()
}
