//! The data model of logs side by side.

use serde::Serialize;

use super::{ActorId, Scene};

/// Logs side by side, one row for each node.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct LogPanel {
    /// The heading.
    pub title: String,
    /// The index of the first column. A frame contains only a window of a long log.
    pub first: u64,
    /// The highest index any row has, in or beyond the window.
    pub last: u64,
    /// Whether the entries have long texts, and so need fewer, wider columns.
    pub wide: bool,
    /// The headings of the columns from `first` on. Empty if the headings are the indexes.
    pub headers: Vec<String>,
    /// One row for each node.
    pub rows: Vec<LogRow>,
    /// An earlier window with the same rows, if the logs may diverge before this one.
    #[serde(skip)]
    pub earlier: Option<Box<Self>>,
}

impl LogPanel {
    /// The maximum number of columns in a frame.
    pub const COLUMNS_MAX: u64 = 64;

    /// The first column to show of logs that end at `last`: `wanted`, or by default the start of
    /// the newest window.
    pub fn first_column(wanted: Option<u64>, last: u64) -> u64 {
        let newest = last.saturating_sub(Self::COLUMNS_MAX - 1).max(1);
        wanted.unwrap_or(newest).clamp(1, last.max(1))
    }

    /// Makes the same change to the rows of both windows.
    pub fn edit_rows(&mut self, edit: &dyn Fn(&mut Vec<LogRow>)) {
        edit(&mut self.rows);
        if let Some(earlier) = &mut self.earlier {
            edit(&mut earlier.rows);
        }
    }

    /// The highest index with an entry to draw, which may be a discarded one.
    pub fn end(&self) -> u64 {
        let discarded = self.rows.iter().flat_map(|row| &row.discarded);
        discarded.map(|cell| cell.index).fold(self.last, u64::max)
    }

    /// The first index of this window at which one log lacks an entry, or has another one.
    pub fn divergence(&self) -> Option<u64> {
        let last = self.last.min(self.first + Self::COLUMNS_MAX - 1);
        (self.first..=last).find(|index| {
            // A snapshot stands for committed entries, on which all logs agree.
            let rows = self.rows.iter().filter(|row| row.compacted < *index);
            let mut cells = rows.map(|row| row.cell(*index));
            match cells.next() {
                None => false,
                Some(None) => true,
                Some(Some(first)) => !cells.all(|cell| cell.is_some_and(|cell| cell.agrees(first))),
            }
        })
    }

    /// Whether a cell has a line for its term. It has none if the names of entries contain it.
    pub const fn has_terms(&self) -> bool {
        self.headers.is_empty()
    }

    /// The term to write in a cell.
    pub fn term_label<'a>(&self, cell: &'a LogCell) -> &'a str {
        if self.has_terms() { &cell.term_name } else { "" }
    }

    /// The heading of the column at this log index.
    pub fn header(&self, index: u64) -> String {
        if self.headers.is_empty() {
            return index.to_string();
        }
        let offset = index.checked_sub(self.first).and_then(|offset| usize::try_from(offset).ok());
        offset.and_then(|offset| self.headers.get(offset)).cloned().unwrap_or_default()
    }

    /// The text of a cell. It begins with the name of the entry, unless that is the heading.
    pub fn text(&self, cell: &LogCell) -> String {
        if cell.is_skipped {
            format!("skip {}", cell.text)
        } else if self.header(cell.index) == cell.name {
            cell.text.clone()
        } else {
            format!("{} {}", cell.name, cell.text)
        }
    }
}

/// One actor's log.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct LogRow {
    /// The node that has this log.
    pub actor: ActorId,
    /// The entries in the window. Those up to `compacted` are absent.
    pub cells: Vec<LogCell>,
    /// The last index that a snapshot replaces; 0 if there is no snapshot.
    pub compacted: u64,
    /// The number of entries, including those outside the window.
    pub length: u64,
    /// The last index that the node knows to be committed.
    pub commit: u64,
    /// The last index that the node has applied.
    pub applied: u64,
    /// The name of the last applied entry: `12`, `1:3`.
    pub applied_name: String,
    /// The last index on disk.
    pub durable: u64,
    /// The leader's replication progress for this log, if it tracks any.
    pub progress: Option<FollowerProgress>,
    /// Entries that were just overwritten or truncated. They are drawn struck out.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub discarded: Vec<LogCell>,
}

impl LogRow {
    /// The entry at an index, if it is in the window.
    pub fn cell(&self, index: u64) -> Option<&LogCell> {
        self.cells.iter().find(|cell| cell.index == index)
    }

    /// The entry that was just discarded at an index.
    pub fn discarded_cell(&self, index: u64) -> Option<&LogCell> {
        self.discarded.iter().find(|cell| cell.index == index)
    }
}

/// A leader's replication progress for one follower.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct FollowerProgress {
    /// The highest index known to match.
    pub matched: u64,
    /// The next index to send. `None` if the leader sends everything at once, in which case
    /// `matched` is the last acknowledged index.
    pub next: Option<u64>,
}

/// A log entry.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct LogCell {
    /// The index.
    pub index: u64,
    /// The term, which determines the colour.
    pub term: u64,
    /// The formatted term: `4`, or `2.1` for a ballot.
    pub term_name: String,
    /// The name: `7`, `1:3`.
    pub name: String,
    /// A summary of the content: `x=7`, `no-op`.
    pub text: String,
    /// Whether the node knows that the entry is committed.
    pub committed: bool,
    /// Whether the state machine has left it out, as a duplicate. It is drawn struck out.
    #[serde(skip)]
    pub is_skipped: bool,
}

impl LogCell {
    /// Whether its term is wider than one digit, as a ballot is.
    pub const fn has_wide_term(&self) -> bool {
        1 < self.term_name.len()
    }

    /// Whether two logs have the same entry. In Multi-Paxos its ballots can differ once it is chosen.
    fn agrees(&self, other: &Self) -> bool {
        self.text == other.text && (self.term == other.term || (self.committed && other.committed))
    }
}

/// How an entry is drawn: filled once it is committed, and dashed until its node knows that.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EntryState {
    /// Part of a question, with nothing but its term.
    Given,
    /// Not committed.
    Stored,
    /// Committed, which its node does not know.
    Unaware,
    /// Known to be committed.
    Committed,
}

impl Scene {
    /// The state of an entry in the log of this node.
    pub fn entry_state(&self, actor: ActorId, cell: &LogCell) -> EntryState {
        if cell.committed {
            EntryState::Committed
        } else if self.unknown_commits.contains(&(actor, cell.index)) {
            EntryState::Unaware
        } else if cell.text.is_empty() {
            EntryState::Given
        } else {
            EntryState::Stored
        }
    }
}
