//! Computes boxes, lines and arrows from rows and depths.

use scene::geometry::{Point, Rect, to_f64};
use scene::{Scene, TreePanel};

use super::rows::{Rows, TreeMode};
use super::{Arrow, Card, Density, Fold, MARGIN, Tree, rows_height, text};
use crate::shapes::number;

/// Horizontal sizes, in CSS pixels. None of them depends on a text.
#[derive(Clone, Copy)]
struct Spacing {
    margin: f64,
    /// The width of the root, of its children, and of all deeper nodes.
    widths: [f64; 3],
    /// Between two columns of nodes.
    gutter: f64,
    /// Between the last column of nodes and the watchers.
    bend: f64,
    watcher: f64,
}

/// The minimum legible width of the indented layout.
const INDENTED_MIN: f64 = 320.0;
/// The spacing of the indented layout.
const INDENTED: Spacing =
    Spacing { margin: 8.0, widths: [0.0; 3], gutter: 10.0, bend: 32.0, watcher: 122.0 };
/// The fraction of a wider indented layout that is given to watchers, up to `WATCHER_MAX`.
const WATCHER_SHARE: f64 = 0.33;
const WATCHER_MAX: f64 = 170.0;
/// The fraction of the width beyond `PHONE` that an indented layout gives to arrows.
const BEND_SHARE: f64 = 0.22;
const PHONE: f64 = 360.0;
/// The indentation of one level.
const INDENT: f64 = 13.0;
/// Deeper nodes are not indented further.
const INDENT_DEPTH_MAX: u32 = 6;
/// The offset from a parent's left edge to the vertical line to its children.
const DOWN: f64 = 6.0;

const SPACINGS: [Spacing; 3] = [
    Spacing {
        margin: 16.0,
        widths: [100.0, 132.0, 194.0],
        gutter: 44.0,
        bend: 132.0,
        watcher: 186.0,
    },
    Spacing {
        margin: 12.0,
        widths: [84.0, 116.0, 180.0],
        gutter: 26.0,
        bend: 92.0,
        watcher: 160.0,
    },
    Spacing { margin: 8.0, widths: [72.0, 112.0, 172.0], gutter: 18.0, bend: 64.0, watcher: 150.0 },
];

/// The maximum width of the area in which arrows bend.
const BEND_MAX: f64 = 300.0;
/// The minimum number of columns for which space is reserved.
const COLUMNS_MIN: u32 = 3;
const ARROWHEAD_LENGTH: f64 = 8.0;
/// The gap between a card and the tip of an arrow.
const GAP: f64 = 3.0;

/// The positions of the columns.
#[derive(Clone, Copy)]
pub(super) struct Columns {
    spacing: Spacing,
    /// The left side of the watchers.
    watchers: f64,
    /// The right side of the last column of nodes.
    end: f64,
    /// The total width.
    width: f64,
    pub(super) mode: TreeMode,
}

impl Spacing {
    fn width(&self, depth: u32) -> f64 {
        self.widths[(depth as usize).min(self.widths.len() - 1)]
    }

    fn left(&self, depth: u32) -> f64 {
        let before = (0..depth).map(|depth| self.width(depth) + self.gutter);
        self.margin + before.sum::<f64>()
    }

    fn end(&self, columns: u32) -> f64 {
        self.left(columns) - self.gutter
    }

    fn total(&self, columns: u32) -> f64 {
        self.end(columns) + self.bend + self.watcher + self.margin
    }
}

impl Columns {
    /// The widest columns in which a tree of this depth fits `max_width`, or else the indented
    /// layout.
    pub(super) fn best_fit(deepest: u32, max_width: f64) -> Self {
        let columns = (deepest + 1).max(COLUMNS_MIN);
        let fits = |spacing: &&Spacing| spacing.total(columns) <= max_width;
        let Some(spacing) = SPACINGS.iter().find(fits).copied() else {
            return Self::indented(max_width);
        };
        let spare = (max_width - spacing.total(columns)).max(0.0).min(BEND_MAX - spacing.bend);
        let end = spacing.end(columns);
        let watchers = end + spacing.bend + spare;
        let width = max_width.max(watchers + spacing.watcher + spacing.margin);
        Self { spacing, watchers, end, width, mode: TreeMode::Columns }
    }

    pub(super) fn indented(max_width: f64) -> Self {
        let width = max_width.max(INDENTED_MIN);
        let watcher = (width * WATCHER_SHARE).clamp(INDENTED.watcher, WATCHER_MAX);
        let bend = INDENTED.bend + (width - PHONE).max(0.0) * BEND_SHARE;
        let spacing = Spacing { bend, watcher, ..INDENTED };
        let watchers = width - spacing.margin - spacing.watcher;
        Self { spacing, watchers, end: watchers - spacing.bend, width, mode: TreeMode::Indented }
    }

    /// The left side and the width of a card at this depth.
    fn x_and_width(&self, depth: u32) -> (f64, f64) {
        match self.mode {
            TreeMode::Columns => (self.spacing.left(depth), self.spacing.width(depth)),
            TreeMode::Indented => {
                let left = self.spacing.margin + INDENT * f64::from(depth.min(INDENT_DEPTH_MAX));
                (left, self.end - left)
            }
        }
    }
}

/// Everything that the layout depends on.
pub(super) struct TreeLayout<'a> {
    pub(super) scene: &'a Scene,
    pub(super) panel: &'a TreePanel,
    pub(super) rows: &'a Rows,
    pub(super) columns: Columns,
    pub(super) density: Density,
}

impl TreeLayout<'_> {
    pub(super) fn tree(&self) -> Tree {
        let nodes: Vec<Option<Card>> =
            (0..self.panel.nodes.len()).map(|node| self.node(node)).collect();
        let watchers: Vec<Card> =
            (0..self.panel.watchers.len()).map(|watcher| self.watcher(watcher)).collect();
        Tree {
            width: self.columns.width,
            height: rows_height(self.rows.count, self.density),
            ring: (self.density.pitch() - self.density.card()).min(7.0) / 2.0,
            branches: self.branches(&nodes),
            owners: self.owners(&nodes, &watchers),
            arrows: self.arrows(&nodes, &watchers),
            folds: self.folds(&nodes),
            nodes,
            watchers,
        }
    }

    fn middle(&self, row: u32) -> f64 {
        MARGIN + (to_f64(row as usize) + 0.5) * self.density.pitch()
    }

    fn rect(&self, row: u32, x: f64, width: f64) -> Rect {
        let height = self.density.card();
        Rect::new(x, self.middle(row) - height / 2.0, width, height)
    }

    fn column(&self, row: u32, depth: u32) -> Rect {
        let (left, width) = self.columns.x_and_width(depth);
        self.rect(row, left, width)
    }

    fn node(&self, node: usize) -> Option<Card> {
        let bounds = self.column(self.rows.nodes[node]?, self.rows.depths[node]);
        Some(text::node_card(&self.panel.nodes[node], bounds, self.density))
    }

    fn watcher(&self, watcher: usize) -> Card {
        let width = self.columns.spacing.watcher;
        let bounds = self.rect(self.rows.watchers[watcher], self.columns.watchers, width);
        let lines =
            text::watcher_lines(self.scene, &self.panel.watchers[watcher], bounds, self.density);
        Card { bounds, lines, gauge: None }
    }

    fn folds(&self, nodes: &[Option<Card>]) -> Vec<Fold> {
        let fold = |fold: &super::rows::FoldRow| {
            let bounds = self.column(fold.row, self.rows.depths[fold.parent] + 1);
            let card = Card { bounds, lines: text::fold_lines(fold.count, bounds), gauge: None };
            let parent = nodes[fold.parent].as_ref();
            let branch =
                parent.map_or_else(String::new, |parent| self.branch(&parent.bounds, &bounds));
            Fold { parent: fold.parent, count: fold.count, card, branch }
        };
        self.rows.folds.iter().map(fold).collect()
    }

    fn branches(&self, nodes: &[Option<Card>]) -> Vec<(usize, String)> {
        let line = |(child, card): (usize, &Option<Card>)| {
            let parent = self.panel.nodes[child].parent? as usize;
            let parent = nodes.get(parent)?.as_ref()?;
            Some((child, self.branch(&parent.bounds, &card.as_ref()?.bounds)))
        };
        nodes.iter().enumerate().filter_map(line).collect()
    }

    fn branch(&self, parent: &Rect, child: &Rect) -> String {
        let to = left(child);
        match self.columns.mode {
            TreeMode::Columns => {
                let from = right(parent);
                format!("M{}{}", coordinates(from), curve(from, to))
            }
            TreeMode::Indented => {
                let from = Point::new(parent.x + DOWN, parent.y + parent.height);
                format!("M{}V{}H{}", coordinates(from), number(to.y), number(to.x))
            }
        }
    }

    /// Lines to owners run along the row of the node, which is free if it has no children.
    fn owners(&self, nodes: &[Option<Card>], watchers: &[Card]) -> Vec<(usize, String)> {
        let line = |(node, card): (usize, &Option<Card>)| {
            let owner = watchers.get(self.panel.nodes[node].owner? as usize)?;
            let (from, to) = (right(&card.as_ref()?.bounds), left(&owner.bounds));
            let bend = Point::new(self.columns.end, from.y);
            Some((node, format!("M{}H{}{}", coordinates(from), number(bend.x), curve(bend, to))))
        };
        nodes.iter().enumerate().filter_map(line).collect()
    }

    fn arrows(&self, nodes: &[Option<Card>], watchers: &[Card]) -> Vec<Arrow> {
        let arrow = |watch: &scene::TreeWatch| {
            let (node, watcher) = (watch.node as usize, watch.watcher as usize);
            let (card, watcher) = (nodes.get(node)?.as_ref()?, watchers.get(watcher)?);
            let below = if self.rows.shares_row[node] { self.density.pitch() / 2.0 } else { 0.0 };
            Some(self.arrow(&card.bounds, below, &watcher.bounds))
        };
        // A watch on a missing node gets an empty arrow, so that indexes still match.
        self.panel.watches.iter().map(|watch| arrow(watch).unwrap_or_default()).collect()
    }

    /// An arrow through the free column before the watchers. It reaches a leaf along the leaf's
    /// row, and an inner node along the gap that is `below` pixels under it.
    fn arrow(&self, node: &Rect, below: f64, watcher: &Rect) -> Arrow {
        let (node_y, watcher_y) = (node.centre().y, watcher.centre().y);
        let aside = node.height * 0.21 * side(watcher_y - node_y);
        let start = Point::new(watcher.x, watcher_y - aside);
        let tip = Point::new(node.right() + GAP, node_y + aside);
        let lane = if 0.0 < below { node_y + below } else { tip.y };
        let bend = Point::new(self.columns.end.max(tip.x) + ARROWHEAD_LENGTH, lane);
        let turn = Point::new(tip.x + self.columns.spacing.gutter.min(bend.x - tip.x), lane);
        let end = tip.offset(ARROWHEAD_LENGTH - 1.0, 0.0);
        let (first, last) = (curve(start, bend), curve(turn, end));
        let path = format!("M{}{first}H{}{last}", coordinates(start), number(turn.x));
        Arrow { path, tip, waypoints: [start, bend, turn, end] }
    }
}

/// Returns 1 for a positive vertical offset, and otherwise -1.
fn side(down: f64) -> f64 {
    if 0.0 < down { 1.0 } else { -1.0 }
}

fn left(card: &Rect) -> Point {
    Point::new(card.x, card.centre().y)
}

fn right(card: &Rect) -> Point {
    Point::new(card.right(), card.centre().y)
}

/// The SVG path of an arrowhead that points left.
pub(super) fn arrowhead(tip: Point) -> String {
    format!("M{}l{} -4v8z", coordinates(tip), number(ARROWHEAD_LENGTH))
}

fn coordinates(point: Point) -> String {
    format!("{} {}", number(point.x), number(point.y))
}

/// A curve with horizontal ends.
fn curve(from: Point, to: Point) -> String {
    let middle = f64::midpoint(from.x, to.x);
    let (first, second) = (Point::new(middle, from.y), Point::new(middle, to.y));
    format!("C{} {} {}", coordinates(first), coordinates(second), coordinates(to))
}
