//! Finds the header of a text, and divides each line below it into a label and a row.

use super::label::{self, Label, SERVER_WORDS};
use super::row::{self, EMPTY_CELL, FURTHER_COLUMN};
use super::{Doubt, Entry, Line, Notation, Reader, filled, first_index, is_number};

const INDEX_TITLES: [&str; 5] = ["log index", "indexes", "indices", "index", "idx"];
const LABEL_TITLES: [&str; 3] = ["name", "id", "host"];

/// What a column holds.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Column {
    Labels,
    /// The entry with this index.
    Index(u64),
    /// A whole log or proposal.
    Whole,
    Ballot,
    Value,
    /// Something that is no part of the state, with its title.
    Other(String),
}

/// What the lines of a text have in common.
#[derive(Default)]
pub(super) struct Table {
    /// What separates the cells, if there are any.
    separator: Option<char>,
    /// The number of tabs before every line.
    indent: usize,
    /// The columns, if a header has their titles.
    columns: Vec<Column>,
    /// A header of indexes that is only aligned with its rows, or nothing.
    index_line: String,
}

impl Table {
    /// The table of these lines, and those below its header.
    pub(super) fn find<'l, 't>(
        lines: &'l [Line<'t>],
        reader: &Reader<'_>,
    ) -> Result<(Self, &'l [Line<'t>]), Doubt> {
        let mut filled = filled(lines);
        filled.retain(|(_, text)| !is_rule(text));
        let Some(&(line, first)) = filled.first() else { return Ok((Self::default(), &[])) };
        let texts = || filled.iter().map(|(_, text)| *text);
        let indent = texts().map(|text| text.len() - text.trim_start_matches('\t').len()).min();
        let indent = indent.unwrap_or(0);
        let separator = if first.trim_start().starts_with('|') {
            Some('|')
        } else {
            texts().any(|text| text[indent..].contains('\t')).then_some('\t')
        };
        let mut table = Self { separator, indent, ..Self::default() };

        let below = &lines[lines.iter().position(|it| *it == (line, first)).unwrap_or(0) + 1..];
        let header = table.read_header(first, below, reader);
        let is_header = header.map_err(|message| Doubt::at(line, message))?;
        Ok((table, if is_header { below } else { lines }))
    }

    pub(super) const fn has_header(&self) -> bool {
        !self.columns.is_empty() || !self.index_line.is_empty()
    }

    pub(super) const fn has_cells(&self) -> bool {
        self.separator.is_some()
    }

    /// Returns whether the first line is a header. The error is a message for the user.
    fn read_header(
        &mut self,
        text: &str,
        below: &[Line<'_>],
        reader: &Reader<'_>,
    ) -> Result<bool, &'static str> {
        let notation = reader.notation;
        let is_underlined = below.first().is_some_and(|(_, next)| is_rule(next));
        let next = filled(below).into_iter().find(|(_, next)| !is_rule(next));
        let is_above_labels =
            next.is_some_and(|(_, next)| label::split(next, reader.names).is_some());
        let lower = text.to_lowercase();
        let after_title = INDEX_TITLES.iter().find_map(|title| lower.trim().strip_prefix(title));
        let indexes = after_title.map_or(lower.trim(), |rest| rest.trim_start_matches(':').trim());
        let has_cells =
            indexes.contains(['|', '\t']) || after_title.unwrap_or(indexes).starts_with([',', ';']);
        let words: Vec<&str> = indexes.split([' ', ',']).filter(|word| !word.is_empty()).collect();
        if let Some(first) = first_index(&words)
            && notation == Notation::Logs
            && !has_cells
            && (after_title.is_some() || is_above_labels && 1 < words.len())
        {
            text.clone_into(&mut self.index_line);
            return if first == 1 { Ok(true) } else { Err("Enter the logs from index 1") };
        }

        let own = ['|', '\t', ',', ';'].into_iter().find(|it| lower[self.indent..].contains(*it));
        let titles = match own {
            Some(separator) => self.cells(&lower, separator),
            None => lower.split_whitespace().collect(),
        };
        let Some((corner, others)) = titles.split_first() else { return Ok(false) };
        let mut columns: Vec<Column> = titles.iter().map(|title| column(title, notation)).collect();
        let is_title = |column: &Column| !matches!(column, Column::Index(_) | Column::Other(_));
        // Numbers alone are rather a log, unless something else makes them titles.
        let has_corner = corner.is_empty() || columns[0] == Column::Labels;
        let is_server = !is_number(corner) && corner.contains(char::is_numeric);
        let counts = own.is_some()
            && (is_underlined && !is_server || has_corner && others.first() == Some(&"1"));
        let has_titles = columns.iter().skip(usize::from(own.is_some())).any(is_title)
            && (own.is_some() || columns.iter().all(is_title));
        if !counts && !has_titles {
            return Ok(false);
        }
        if !columns.contains(&Column::Labels) && matches!(columns[0], Column::Other(_)) {
            columns[0] = Column::Labels;
        }
        if columns.contains(&Column::Value) {
            // “Proposal” is then the title of its number.
            columns
                .iter_mut()
                .filter(|it| **it == Column::Whole)
                .for_each(|it| *it = Column::Ballot);
        }
        check_columns(&columns, notation)?;
        self.separator = own.or(Some(' '));
        self.columns = columns;
        Ok(true)
    }

    fn cells<'t>(&self, text: &'t str, separator: char) -> Vec<&'t str> {
        let text = text.strip_prefix(&"\t".repeat(self.indent)).unwrap_or(text);
        match separator {
            '|' => row::split(text.trim().strip_prefix('|').unwrap_or(text), &['|']),
            ' ' if self.columns.len() == 1 => vec![text.trim()],
            ' ' => {
                let mut cells = row::split(text, &[' ']);
                cells.retain(|cell| !cell.is_empty());
                cells
            }
            _ => row::split(text, &[separator]),
        }
    }

    /// `None` for a blank line or a rule.
    pub(super) fn entry(
        &self,
        (line, text): Line<'_>,
        reader: &mut Reader<'_>,
    ) -> Result<Option<Entry>, Doubt> {
        let refuse = |message: String| Doubt::at(line, message);
        let cells = match self.separator {
            Some(separator) => self.cells(text, separator),
            None => vec![text.trim().trim_matches('`')],
        };
        // A row of empty cells is a server, unless the others have labels.
        let is_blank = cells.iter().all(|cell| cell.is_empty());
        if is_rule(text) || is_blank && (cells.len() == 1 || self.columns.contains(&Column::Labels))
        {
            return Ok(None);
        }
        let (labels, cells) = if self.columns.is_empty() || self.columns == [Column::Whole] {
            self.split_untitled(cells, reader)
        } else {
            self.split_titled((line, &cells), reader)?
        };
        let words = row::words(&cells).map_err(refuse)?;
        let stored = reader.notation.row(&words).map_err(refuse)?;

        let indexes =
            self.index_line.split([' ', ',', ':', '\t']).filter(|word| is_number(word)).count();
        if (1..words.len()).contains(&indexes) {
            return Err(refuse(FURTHER_COLUMN.to_owned()));
        }
        let is_bare_list = labels.is_empty()
            && !self.has_header()
            && !reader.is_list
            && row::split(text.trim().trim_end_matches(','), &[',']).len() > 1;
        let may_be_index = text.contains(": ")
            && words.len() == 1
            && reader.notation == Notation::Logs
            && text.split(':').next().is_some_and(|head| is_number(head.trim()));
        if self.has_gap_below_index(text) {
            reader.ask(line, format!("Is this the log “{stored}”? {EMPTY_CELL}"));
        } else if is_bare_list || may_be_index {
            let spaces = if may_be_index && stored.len() > 1 {
                ", and put spaces between the terms"
            } else {
                ""
            };
            reader.ask(
                line,
                format!("Is this one server, with “{stored}”? Begin each line like “s1:”{spaces}"),
            );
        }
        let words = words.into_iter().map(str::to_owned).collect();
        Ok(Some(Entry { line, labels, words, text: stored }))
    }

    /// The label is in the first cell, or before the content of that.
    fn split_untitled<'t>(
        &self,
        mut cells: Vec<&'t str>,
        reader: &Reader<'_>,
    ) -> (Vec<Label>, Vec<&'t str>) {
        let first = cells[0];
        let labels = if let Some((labels, rest)) = label::split(first, reader.names) {
            cells[0] = rest;
            labels
        } else if 1 < cells.len()
            && first.starts_with(char::is_alphabetic)
            && !row::is_nothing(first)
        {
            cells[0] = "";
            label::read(first, reader.names)
        } else {
            return (Vec::new(), cells);
        };
        cells.drain(..usize::from(cells[0].is_empty()));
        // After a colon, tabs may only align the logs.
        if self.separator == Some('\t')
            && first.ends_with([':', ')'])
            && cells.iter().filter(|cell| !cell.is_empty()).count() == 1
        {
            cells.retain(|cell| !cell.is_empty());
        }
        (labels, cells)
    }

    /// The cells of the state are in their usual order, whatever that of the columns is.
    fn split_titled<'t>(
        &self,
        (line, cells): (usize, &[&'t str]),
        reader: &mut Reader<'_>,
    ) -> Result<(Vec<Label>, Vec<&'t str>), Doubt> {
        let mut labels = Vec::new();
        let mut content = Vec::new();
        for (index, cell) in cells.iter().copied().enumerate() {
            match self.columns.get(index) {
                Some(Column::Labels) if !cell.is_empty() => {
                    labels = label::read(cell, reader.names);
                }
                Some(Column::Ballot) => content.insert(0, cell),
                Some(Column::Index(_) | Column::Whole | Column::Value) => content.push(cell),
                _ if row::is_nothing(cell) => {}
                Some(Column::Other(title)) if !title.is_empty() => {
                    reader.ask(
                        line,
                        format!("Can the column “{title}” be left out? It is no part of the state"),
                    );
                }
                // Spaces also stand between the words of the last column.
                None if self.separator == Some(' ')
                    && self.columns.last() == Some(&Column::Whole) =>
                {
                    content.push(cell);
                }
                Some(Column::Labels | Column::Other(_)) | None => {
                    return Err(Doubt::at(line, FURTHER_COLUMN));
                }
            }
        }
        Ok((labels, content))
    }

    /// Whether a row that is aligned with spaces has nothing below an index, but more after it.
    fn has_gap_below_index(&self, text: &str) -> bool {
        if text.contains('\t') {
            return false;
        }
        let header: Vec<char> = self.index_line.chars().collect();
        let text: Vec<char> = text.trim_end().chars().collect();
        let is_start = |at: &usize| header[*at].is_ascii_digit() && header[at - 1] == ' ';
        let starts: Vec<usize> = (1..header.len()).filter(is_start).collect();
        let is_blank = |cell: &[char]| cell.iter().all(|character| *character == ' ');
        starts.windows(2).any(|pair| text.get(pair[0]..pair[1]).is_some_and(is_blank))
    }
}

fn column(title: &str, notation: Notation) -> Column {
    let title = title.trim_end_matches(':').trim_start_matches("accepted ");
    match (notation, title) {
        (Notation::Logs, "log" | "logs" | "terms")
        | (Notation::Acceptors, "accepted" | "proposal") => Column::Whole,
        (Notation::Acceptors, "ballot") => Column::Ballot,
        (Notation::Acceptors, "value") => Column::Value,
        _ if [&SERVER_WORDS[..], &LABEL_TITLES, &INDEX_TITLES].concat().contains(&title) => {
            Column::Labels
        }
        _ => title.parse().map_or_else(|_| Column::Other(title.to_owned()), Column::Index),
    }
}

/// The error is a message for the user.
fn check_columns(columns: &[Column], notation: Notation) -> Result<(), &'static str> {
    let is_state = |column: &&Column| !matches!(column, Column::Labels | Column::Other(_));
    let state: Vec<&Column> = columns.iter().filter(is_state).collect();
    let has_state = match (notation, &state[..]) {
        (
            _,
            [Column::Whole] | [Column::Ballot, Column::Value] | [Column::Value, Column::Ballot],
        ) => true,
        (Notation::Logs, indexes @ [_, ..]) => {
            (1..).zip(indexes).all(|(index, column)| **column == Column::Index(index))
        }
        _ => false,
    };
    match notation {
        _ if has_state && columns.iter().filter(|it| **it == Column::Labels).count() <= 1 => Ok(()),
        Notation::Logs => {
            Err("A header has one column of servers, and the indexes from 1 or “Log”")
        }
        Notation::Acceptors => {
            Err("A header has one column of acceptors, and “Ballot” and “Value” or “Accepted”")
        }
    }
}

/// `|---|:-:|`. A row of single dashes with spaces around them is an empty row.
fn is_rule(text: &str) -> bool {
    text.trim().chars().all(|character| "|-:+= ".contains(character))
        && ["---", "===", "|-", ":-", "-:"].iter().any(|part| text.contains(part))
}
