//! Lays out a tree of keys or znodes: the root at the left, a column for each depth, and the
//! clients that own or watch nodes at the right.
//!
//! Every leaf has its own row. A parent is in the middle row of its children, or near the first if
//! there are many. This leaves the gaps between rows free for arrows. A layout that packs subtrees
//! (Reingold and Tilford 1981, Buchheim et al. 2002) is a little more compact, but one new node can
//! move everything in it.
//!
//! A list of keys, or a tree that is too wide for columns, is drawn as an indented list: every node
//! has its own row, with its children below it.
//!
//! Invariant: siblings keep the panel's order, and rows keep their height while a tree grows. A new
//! node moves no leaf above it, and no node by more than one row. Nodes move sideways only if the
//! tree becomes deeper. A tree that becomes too deep for columns is indented as a whole.

mod draw;
mod placement;
mod rows;
#[cfg(test)]
pub(crate) mod tests;
mod text;

pub(crate) use draw::{Corners, notifications, outline, outlines};
pub use draw::{NodeFacts, draw, inspect};
use placement::Columns;
pub use rows::in_order;
use rows::{Rows, TreeMode};
use scene::geometry::{Point, Rect, to_f64};
use scene::{Scene, TreePanel};
pub use text::{legend, tag};

use crate::drawing::Folding;
use crate::layout::{GaugeBar, TextLine};

/// The layout of a tree panel.
#[derive(Clone, Debug, PartialEq)]
pub struct Tree {
    /// The width in CSS pixels, which is at least the available width.
    pub width: f64,
    /// The height, in CSS pixels.
    pub height: f64,
    /// The gap between a card and its highlight ring, in CSS pixels.
    pub ring: f64,
    /// One card for each node of the panel, or `None` if the node is folded.
    pub nodes: Vec<Option<Card>>,
    /// The placeholder rows for folded nodes.
    pub folds: Vec<Fold>,
    /// One card for each watcher of the panel.
    pub watchers: Vec<Card>,
    /// Lines from parents to children: the child's index in the panel, and the SVG path.
    pub branches: Vec<(usize, String)>,
    /// Lines from nodes to their owners: the node's index in the panel, and the SVG path.
    pub owners: Vec<(usize, String)>,
    /// One arrow for each watch of the panel. Its path is empty if the watched node is not shown.
    pub arrows: Vec<Arrow>,
}

/// A box with its text.
#[derive(Clone, Debug, PartialEq)]
pub struct Card {
    /// The box.
    pub bounds: Rect,
    /// The text, truncated to fit and positioned relative to the top left corner of the box.
    pub lines: Vec<TextLine>,
    /// The gauge, positioned like the text.
    pub gauge: Option<GaugeBar>,
}

/// A placeholder row for folded siblings.
#[derive(Clone, Debug, PartialEq)]
pub struct Fold {
    /// The index of their parent in the panel.
    pub parent: usize,
    /// The number of folded siblings.
    pub count: u32,
    /// The box and text.
    pub card: Card,
    /// The SVG path of the line from the parent.
    pub branch: String,
}

/// An arrow from a watcher to the node that it watches. It ends horizontally, to the left.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Arrow {
    /// The SVG path of the line.
    pub path: String,
    /// The tip.
    pub tip: Point,
    /// See [`crate::TreeNotification::waypoints`].
    pub waypoints: [Point; 4],
}

impl Arrow {
    /// The SVG path of the filled arrowhead. Empty if the arrow has no line.
    pub fn arrowhead(&self) -> String {
        if self.path.is_empty() {
            return String::new();
        }
        placement::arrowhead(self.tip)
    }
}

/// The height and spacing of rows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Density {
    /// Cards of two lines, wide apart.
    Wide,
    /// Cards of two lines.
    Cards,
    /// Cards of two lines, close together.
    Close,
    /// One line each.
    Lines,
}

impl Density {
    /// The distance between rows, in CSS pixels.
    pub fn pitch(self) -> f64 {
        match self {
            Self::Wide => 64.0,
            Self::Cards => 52.0,
            Self::Close => 45.0,
            Self::Lines => 27.0,
        }
    }

    /// The height of a card.
    fn card(self) -> f64 {
        match self {
            Self::Wide | Self::Cards => 41.0,
            Self::Close => 38.0,
            Self::Lines => 21.0,
        }
    }

    /// The most spacious density at which this many rows fit, or else one line each.
    fn for_rows(rows: u32, height: f64) -> Self {
        let fits = |density: &Self| rows_height(rows, *density) <= height;
        [Self::Wide, Self::Cards, Self::Close].into_iter().find(fits).unwrap_or(Self::Lines)
    }
}

/// The rows expected in addition to one for each watcher.
const EXTRA_ROWS: u32 = 1;
/// The minimum number of rows expected.
const ROWS_MIN: u32 = 5;

/// The margin above the first row and below the last.
const MARGIN: f64 = 6.0;

fn rows_height(rows: u32, density: Density) -> f64 {
    to_f64(rows as usize) * density.pitch() + 2.0 * MARGIN
}

/// The number of rows that must fit. It depends on the watchers, which are constant during a run.
/// If it depended on the nodes, one new node could move all others.
fn rows_expected(panel: &TreePanel, mode: TreeMode) -> u32 {
    let watchers = u32::try_from(panel.watchers.len()).unwrap_or(u32::MAX);
    let rows = watchers.saturating_add(EXTRA_ROWS).max(ROWS_MIN);
    match mode {
        TreeMode::Columns => rows,
        TreeMode::Indented if panel.style.is_list => rows.saturating_add(1),
        // The root and the common parent have their own rows.
        TreeMode::Indented => rows.saturating_add(2),
    }
}

/// Lays out the panel in the available space. The tree grows beyond that space if it does not fit.
pub fn arrange(scene: &Scene, panel: &TreePanel, space: Point, folding: Folding) -> Tree {
    lay_out(scene, panel, space, folding, |_, mode| rows_expected(panel, mode))
}

/// Lays out the panel for a static picture, choosing the density by the actual number of rows.
pub(crate) fn arrange_static(scene: &Scene, panel: &TreePanel, space: Point) -> Tree {
    lay_out(scene, panel, space, Folding::Long, |rows, _| rows.count)
}

fn lay_out(
    scene: &Scene,
    panel: &TreePanel,
    space: Point,
    folding: Folding,
    rows_to_fit: impl FnOnce(&Rows, TreeMode) -> u32,
) -> Tree {
    let columns = if panel.style.is_list {
        Columns::indented(space.x)
    } else {
        Columns::best_fit(rows::deepest(panel), space.x)
    };
    let rows = Rows::new(panel, folding, columns.mode);
    let density = Density::for_rows(rows_to_fit(&rows, columns.mode), space.y);
    placement::TreeLayout { scene, panel, rows: &rows, columns, density }.tree()
}
