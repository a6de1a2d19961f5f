//! A panel of a story: the system's table after one move, in small, with the mover and its hearers.
//!
//! The strip of the whiteboard, the lettered figure and its exports all draw these pieces.

mod content;

use scene::geometry::{Point, Rect, to_f64};
use scene::{ActorId, EntryState, Prominence, Tone};

use self::content::{Branch, Cell, Row};
use super::node::bare_sign;
use super::{Colour, Form, Icon, Piece, Text, entry};
use crate::layout::Anchor;
use crate::measure::{self, Face};

/// The distance between two rows.
const ROW: f64 = 19.0;
const GAP: f64 = 2.5;
/// The width of the arrows before the names, and of the signs after the cells.
const ARROWS: f64 = 19.0;
const SIGN: f64 = 18.0;
const HEADINGS: f64 = 13.0;
const NAME_MAX: f64 = 64.0;
const TEXT_SIZE: f64 = 11.0;
/// The room for the lines from the clients to a tree, and the step of each of its levels.
const WIRES: f64 = 34.0;
const INDENT: f64 = 10.0;
const BRANCH_WIDTH_MAX: f64 = 84.0;

/// Who takes part in a move.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Parties {
    /// Those that act.
    pub movers: Vec<ActorId>,
    /// Those that hear them.
    pub hearers: Vec<ActorId>,
    /// Those that hear them and refuse.
    pub refusers: Vec<ActorId>,
}

/// What a panel shows.
#[derive(Clone, Debug, PartialEq)]
pub struct MovePanel {
    parties: Parties,
    rows: Vec<Row>,
    headings: Vec<String>,
    /// Whether the headings only count from 1, so that a small panel can do without them.
    has_plain_headings: bool,
    cell_width: f64,
    tree: Vec<Branch>,
}

/// The measures that panels share, so that their rows and columns line up.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Measures {
    rows: usize,
    columns: usize,
    name_width: f64,
    cell_width: f64,
    tree_width: f64,
    has_headings: bool,
}

impl Measures {
    /// Those of a figure of these panels.
    pub fn of_figure<'a>(panels: impl IntoIterator<Item = &'a MovePanel>) -> Self {
        let mut shared = Self::default();
        for panel in panels {
            let own = panel.measures();
            shared = Self {
                rows: shared.rows.max(own.rows),
                columns: shared.columns.max(own.columns),
                name_width: shared.name_width.max(own.name_width),
                cell_width: shared.cell_width.max(own.cell_width),
                tree_width: shared.tree_width.max(own.tree_width),
                has_headings: shared.has_headings || !panel.headings.is_empty(),
            };
        }
        shared
    }

    /// The width and the height of a panel.
    pub fn size(&self) -> (f64, f64) {
        (self.tree_left() + self.tree_width + 1.0, self.top() + to_f64(self.rows) * ROW)
    }

    fn top(&self) -> f64 {
        if self.has_headings { HEADINGS } else { 0.0 }
    }

    fn y(&self, row: usize) -> f64 {
        self.top() + (to_f64(row) + 0.5) * ROW
    }

    fn x(&self, column: usize) -> f64 {
        ARROWS + self.name_width + 2.0 * GAP + to_f64(column) * (self.cell_width + GAP)
    }

    fn tree_left(&self) -> f64 {
        let wires = if self.tree_width > 0.0 { WIRES } else { 0.0 };
        self.x(self.columns) + SIGN + wires
    }
}

impl MovePanel {
    /// The measures that it needs by itself.
    pub fn measures(&self) -> Measures {
        let names = self.rows.iter().map(|row| text_width(row.actor.shown_name()));
        let branches = self.tree.iter().map(|branch| branch.indent() + branch.width());
        Measures {
            rows: self.rows.len().max(self.tree.len()),
            columns: self.rows.iter().map(|row| row.cells.len()).max().unwrap_or(0),
            name_width: names.fold(0.0, f64::max).min(NAME_MAX),
            cell_width: self.cell_width,
            tree_width: branches.fold(0.0, f64::max),
            has_headings: !self.headings.is_empty() && !self.has_plain_headings,
        }
    }

    /// Its pieces, with the top left corner at the origin.
    pub fn pieces(&self, measures: &Measures) -> Vec<Piece> {
        let mut pieces = self.arrows(measures);
        if measures.has_headings {
            for column in 0..measures.columns {
                let heading = match self.headings.get(column) {
                    Some(heading) => heading.clone(),
                    None if self.has_plain_headings => (column + 1).to_string(),
                    None => continue,
                };
                let at = Point::new(measures.x(column) + measures.cell_width / 2.0, 6.0);
                pieces.push(small_text(heading, at).filled(Colour::Soft));
            }
        }
        for (index, row) in self.rows.iter().enumerate() {
            self.draw_row(row, measures.y(index), measures, &mut pieces);
        }
        for index in 0..self.tree.len() {
            self.draw_branch(index, measures, &mut pieces);
        }
        // The page styles and animates the parts of its large picture, but not these.
        pieces.into_iter().map(|piece| Piece { part: "in-panel", ..piece }).collect()
    }

    fn draw_row(&self, row: &Row, y: f64, measures: &Measures, pieces: &mut Vec<Piece>) {
        let is_down = row.actor.lifecycle.is_down();
        let colour = if is_down {
            Colour::Bad
        } else if self.parties.movers.contains(&row.actor.id) {
            Colour::Accent
        } else {
            Colour::Soft
        };
        let name = Point::new(ARROWS + measures.name_width / 2.0, y);
        pieces.push(text(row.actor.shown_name(), name, NAME_MAX).filled(colour));
        for column in 0..measures.columns {
            let area = box_at(measures.x(column), y, measures.cell_width);
            pieces.extend(cell_pieces(row.cells.get(column).unwrap_or(&Cell::Empty), area));
        }
        let sign = Point::new(measures.x(measures.columns) + SIGN / 2.0, y);
        pieces.extend(bare_sign(&row.actor, sign));
    }

    /// A line from the movers to their hearers. It ends in a bar at one that refuses.
    fn arrows(&self, measures: &Measures) -> Vec<Piece> {
        let Parties { movers, hearers, refusers } = &self.parties;
        let heights = |nodes: &[ActorId]| -> Vec<f64> {
            let rows =
                self.rows.iter().enumerate().filter(|(_, row)| nodes.contains(&row.actor.id));
            rows.map(|(index, _)| measures.y(index)).collect()
        };
        let sources = heights(movers);
        let refusals = heights(refusers);
        let mut targets = heights(hearers);
        targets.retain(|y| !refusals.contains(y));
        let ends = [&sources[..], &targets, &refusals].concat();
        let top = ends.iter().copied().fold(f64::MAX, f64::min);
        let bottom = ends.iter().copied().fold(0.0, f64::max);
        if sources.is_empty() || targets.len() + refusals.len() == 0 || bottom <= top {
            return Vec::new();
        }

        let (spine, tip) = (2.0, ARROWS - 3.0);
        let line = |from: (f64, f64), to: (f64, f64), colour| {
            let ends = vec![Point::new(from.0, from.1), Point::new(to.0, to.1)];
            Piece::new("arrow", Form::Line(ends)).stroked(colour, 1.6)
        };
        let mut pieces = Vec::new();
        for y in refusals {
            pieces.push(line((spine, y), (tip - 2.0, y), Colour::Bad));
            pieces.push(line((tip - 2.0, y - 4.0), (tip - 2.0, y + 4.0), Colour::Bad));
        }
        pieces.push(line((spine, top), (spine, bottom), Colour::Accent));
        for y in sources {
            pieces.push(line((spine, y), (tip - 1.0, y), Colour::Accent));
        }
        for y in targets {
            let head = [(tip, y), (tip - 6.5, y - 3.4), (tip - 6.5, y + 3.4)];
            let head = Form::Polygon(head.map(|(x, y)| Point::new(x, y)).into());
            pieces.push(line((spine, y), (tip - 6.0, y), Colour::Accent));
            pieces.push(Piece::new("arrow", head).filled(Colour::Accent));
        }
        pieces
    }

    /// A node of the tree in the colour of its owner, with the lines to its parent and its clients.
    fn draw_branch(&self, index: usize, measures: &Measures, pieces: &mut Vec<Piece>) {
        let branch = &self.tree[index];
        let area =
            box_at(measures.tree_left() + branch.indent(), measures.y(index), branch.width());
        let left = Point::new(area.x, area.centre().y);
        if let Some(parent) =
            self.tree[..index].iter().rposition(|above| above.depth < branch.depth)
        {
            let corner = left.offset(-INDENT / 2.0, 0.0);
            let start = Point::new(corner.x, measures.y(parent) + (ROW - GAP) / 2.0);
            let twig = Piece::new("tree-path", Form::Line(vec![start, corner, left]));
            pieces.push(twig.stroked(Colour::Edge, 1.0));
        }
        for watcher in &branch.watchers {
            let Some(row) = self.rows.iter().position(|row| row.actor.id == *watcher) else {
                continue;
            };
            let client = Point::new(measures.tree_left() - WIRES, measures.y(row));
            let eye = client.lerp(left, 0.45);
            let wire = Piece::new("tree-path", Form::Line(vec![client, left]));
            pieces.push(wire.stroked(Colour::Soft, 1.4).dashed(Some([0.5, 3.0])));
            pieces.push(Piece::new("tree-sign", Form::Circle(eye, 6.5)).filled(Colour::Panel));
            pieces.push(Piece::icon(Icon::Eye, eye, 11.0, Colour::Ink));
        }
        pieces.extend(cell_pieces(&branch.cell, area));
    }
}

impl Branch {
    fn indent(&self) -> f64 {
        f64::from(self.depth) * INDENT
    }

    fn width(&self) -> f64 {
        (text_width(self.cell.text()) + 10.0).min(BRANCH_WIDTH_MAX)
    }
}

fn box_at(left: f64, y: f64, width: f64) -> Rect {
    Rect::new(left, y - (ROW - GAP) / 2.0, width, ROW - GAP)
}

fn cell_pieces(cell: &Cell, area: Rect) -> Vec<Piece> {
    let label = |colour| text(cell.text(), area.centre(), area.width - 3.0).filled(colour);
    let (ground, mark) = match *cell {
        Cell::Empty => (entry::empty(area), None),
        Cell::Entry { state, tone, .. } => {
            let (ground, ink) = entry::entry(area, state, tone, Prominence::Normal);
            (ground, Some(label(ink)))
        }
        Cell::Fact { tone, .. } => {
            let (ground, ink) = entry::entry(area, EntryState::Given, tone, Prominence::Normal);
            (ground, Some(label(ink)))
        }
        Cell::Refusal => {
            let cross = Piece::icon(Icon::X, area.centre(), 12.0, Colour::Bad);
            (entry::empty(area).filled(Colour::BadWash), Some(cross))
        }
        Cell::Gone(_) => {
            let (ground, _) = entry::entry(area, EntryState::Stored, Tone::Bad, Prominence::Normal);
            (ground, Some(label(Colour::Bad)))
        }
    };
    // The corners, outlines and dashes of a large cell would fill a small one.
    let ground = Piece {
        form: Form::Box(area, 3.5),
        width: ground.width * 0.6,
        dashes: ground.dashes.map(|_| [2.4, 1.8]),
        ..ground
    };
    std::iter::once(ground).chain(mark).collect()
}

fn text_width(content: &str) -> f64 {
    measure::width(content, Face::Tag) * TEXT_SIZE / Face::Tag.size()
}

/// A text around this point, shortened to this width.
fn text(content: &str, centre: Point, width: f64) -> Piece {
    let content = measure::fit(content, Face::Tag, width * Face::Tag.size() / TEXT_SIZE);
    let at = centre.offset(0.0, 0.36 * TEXT_SIZE);
    let text = Text { content, at, anchor: Anchor::Middle, face: Face::Tag, size: TEXT_SIZE };
    Piece::new("word", Form::Text(text))
}

fn small_text(content: String, centre: Point) -> Piece {
    let at = centre.offset(0.0, 3.5);
    let text = Text { content, at, anchor: Anchor::Middle, face: Face::Figure, size: 9.5 };
    Piece::new("word", Form::Text(text))
}
