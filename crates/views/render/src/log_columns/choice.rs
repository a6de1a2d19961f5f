//! Chooses the columns of a log table that fit a width: the newest ones, and the place where the logs
//! diverge.

use scene::{LogPanel, Scene, Subject};

use super::{GAP, WIDTH_MIN, column_width};

/// The width of a fold, whose heading has up to four digits.
const FOLD_WIDTH: f64 = 40.0;
/// A log with fewer entries is filled up with empty columns.
const SHORT: u64 = 8;

/// A column of a log table.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Column<'a> {
    /// The entries at one index.
    Entries {
        /// The window that has them.
        panel: &'a LogPanel,
        /// The index.
        index: u64,
    },
    /// Entries that are left out.
    Fold {
        /// The first index.
        first: u64,
        /// Their number.
        count: u64,
    },
}

impl Column<'_> {
    /// The width, in CSS pixels.
    pub fn width(&self) -> f64 {
        match *self {
            Self::Entries { panel, index } => column_width(panel, index),
            Self::Fold { .. } => FOLD_WIDTH,
        }
    }

    const fn index(&self) -> Option<u64> {
        if let Self::Entries { index, .. } = *self { Some(index) } else { None }
    }

    /// The heading.
    pub fn header(&self) -> String {
        match *self {
            Self::Entries { panel, index } => panel.header(index),
            Self::Fold { count, .. } => format!("+{count}"),
        }
    }
}

/// The columns of a log table.
pub struct Columns<'a> {
    /// From left to right.
    pub shown: Vec<Column<'a>>,
    /// The index that the table is scrolled to.
    pub first: u64,
    /// The same when it follows the newest entry.
    pub newest_first: u64,
}

impl<'a> Columns<'a> {
    /// The columns from the one that the user has scrolled to, or else those that the scene is about.
    pub fn of(panel: &'a LogPanel, scene: &Scene, scrolled: Option<u64>, max_width: f64) -> Self {
        let first = scrolled.or_else(|| first_referenced(panel, &scene.spotlight.subjects));
        // Given logs are a question about all of their entries, until a leader adds to them.
        let has_leader = scene.actors.iter().any(|actor| actor.is_leader);
        let is_given = !has_leader && super::has_only_terms(panel, panel.end());
        // nextIndex mostly points past the last entry.
        let spare = if scene.shows_next_index && !is_given { WIDTH_MIN + GAP } else { 0.0 };
        let mut columns = Self::new(panel, first.or(is_given.then_some(1)), max_width - spare);
        if let Some(comparison) = scene.comparisons.first().filter(|_| first.is_none()) {
            let compared = comparison.own.1.min(comparison.other.1).max(1);
            let is_shown = columns.shown.iter().any(|column| column.index() == Some(compared));
            if !is_shown && compared >= panel.first {
                columns = Self::new(panel, Some(compared), max_width - spare);
            }
        }
        // Empty columns show that a short log is a table, and where its entries will go.
        let is_short =
            |last| last < SHORT && !scene.hides_cluster && !is_given && panel.has_terms();
        while let Some(last) = columns.shown.last().and_then(Column::index)
            && (scene.shows_next_index || is_short(last))
            && columns.width() + GAP + column_width(panel, last + 1) <= max_width
        {
            columns.shown.push(Column::Entries { panel, index: last + 1 });
        }
        columns
    }

    /// The columns from `first` on. Without one they are the newest, after those at which the logs
    /// diverge.
    pub fn new(panel: &'a LogPanel, first: Option<u64>, max_width: f64) -> Self {
        let newest_first = first_of_newest(panel, max_width);
        if first.is_none()
            && let Some(shown) = around_divergence(panel, newest_first, max_width)
        {
            return Self { shown, first: newest_first, newest_first };
        }
        // The frame may hold fewer columns than fit; earlier ones are unknown.
        let first = first.map_or(newest_first, |first| first.min(newest_first)).max(panel.first);
        // One empty column shows where the next entry goes, unless earlier ones are out of view.
        let has_spare = 0 < panel.end() && newest_first == 1;
        let indices = first..=panel.end().max(first) + u64::from(has_spare);
        let count = count_that_fit(panel, indices.clone(), max_width);
        let shown = indices.take(count).map(|index| Column::Entries { panel, index }).collect();
        Self { shown, first, newest_first }
    }

    /// The width of all columns.
    pub fn width(&self) -> f64 {
        self.shown.iter().map(|column| column.width() + GAP).sum::<f64>() - GAP
    }
}

/// The columns at which the logs diverge, a fold, and the newest ones. `None` if the logs agree up
/// to `newest_first`.
fn around_divergence(
    panel: &LogPanel,
    newest_first: u64,
    max_width: f64,
) -> Option<Vec<Column<'_>>> {
    let mut windows = panel.earlier.as_deref().into_iter().chain([panel]);
    let (window, diverges) = windows.find_map(|window| Some((window, window.divergence()?)))?;
    if newest_first <= diverges {
        return None;
    }
    let room = max_width - FOLD_WIDTH - GAP;
    // The last common entry shows how far a log that merely lags has come.
    let common = (diverges - 1).max(window.first);
    let has_common = count_that_fit(window, common..=diverges, room * 0.7) == 2;
    let start = if has_common { common } else { diverges };
    let known = start..newest_first.min(window.first + LogPanel::COLUMNS_MAX);
    let count = count_that_fit(window, known.clone(), room / 2.0).max(1 + usize::from(has_common));
    let head: Vec<u64> = known.take(count).collect();
    let after_head = head.last()? + 1;

    let mut shown: Vec<Column<'_>> =
        head.iter().map(|index| Column::Entries { panel: window, index: *index }).collect();
    let left = room - shown.iter().map(|column| column.width() + GAP).sum::<f64>();
    let tail_first = if column_width(panel, panel.end()) <= left {
        first_of_newest(panel, left).max(after_head)
    } else {
        panel.end() + 1
    };
    if after_head < tail_first {
        shown.push(Column::Fold { first: after_head, count: tail_first - after_head });
    }
    shown.extend((tail_first..=panel.end()).map(|index| Column::Entries { panel, index }));
    Some(shown)
}

/// The first index from which all columns up to the end fit.
fn first_of_newest(panel: &LogPanel, max_width: f64) -> u64 {
    let count = count_that_fit(panel, (1..=panel.end()).rev(), max_width);
    panel.end() + 1 - count as u64
}

/// How many of these columns fit, but at least one if there is any.
fn count_that_fit(panel: &LogPanel, indices: impl Iterator<Item = u64>, max_width: f64) -> usize {
    let mut used = -GAP;
    let mut count = 0;
    for index in indices {
        used += column_width(panel, index) + GAP;
        if max_width < used && 0 < count {
            break;
        }
        count += 1;
    }
    count
}

/// The first column that a caption refers to, which must then be in view.
fn first_referenced(panel: &LogPanel, subjects: &[Subject]) -> Option<u64> {
    let is_subject =
        |name| subjects.iter().any(|it| matches!(it, Subject::Entry(it) if it == name));
    let cells = panel.rows.iter().flat_map(|row| &row.cells).filter(|it| is_subject(&it.name));
    let discarded = panel.rows.iter().flat_map(|row| &row.discarded);
    let indices = cells.chain(discarded.filter(|it| is_subject(&it.text))).map(|cell| cell.index);
    // An entry that a snapshot has replaced has a column, but no cell.
    let columns = panel.first..=panel.last.min(panel.first + LogPanel::COLUMNS_MAX);
    let named = columns.filter(|index| subjects.contains(&Subject::Entry(panel.header(*index))));
    indices.chain(named).min()
}
