//! The cells of logs and tables. `web/style/tables.css` gives the page's cells the same look.

use scene::geometry::Rect;
use scene::{EntryState, Prominence, Tone};

use super::{Colour, Form, Paint, Piece};

const CORNER: f64 = 6.0;

/// A cell in this state, and the colour of text on it. A dashed one never recedes, because its fill
/// alone says whether it is committed.
pub fn entry(area: Rect, state: EntryState, tone: Tone, prominence: Prominence) -> (Piece, Colour) {
    let cell = Piece::new("cell", Form::Box(area, CORNER));
    let dashes = Some([4.0, 3.0]);
    let Some(colour) = Colour::of(tone) else {
        let is_known = matches!(state, EntryState::Committed | EntryState::Given);
        let cell = cell.filled(Colour::Panel).stroked(Colour::Edge, 1.2);
        return (cell.dashed(dashes.filter(|_| !is_known)), Colour::Ink);
    };
    let is_receded = prominence == Prominence::Receded;
    match state {
        EntryState::Given if is_receded => (cell.filled(Paint::Wash(colour)), Colour::Soft),
        EntryState::Given => {
            (cell.filled(Paint::Tint(colour)).stroked(Paint::Rim(colour), 1.2), Colour::Ink)
        }
        EntryState::Stored => {
            let cell = cell.filled(Paint::Wash(colour)).stroked(Paint::Rim(colour), 1.4);
            (cell.dashed(dashes), Colour::Ink)
        }
        EntryState::Unaware => {
            (cell.filled(colour).stroked(Colour::Ink, 1.4).dashed(dashes), colour.contrast())
        }
        EntryState::Committed if is_receded => (cell.filled(Paint::Tint(colour)), Colour::Ink),
        EntryState::Committed => (cell.filled(colour), colour.contrast()),
    }
}

/// A place without an entry.
pub fn empty(area: Rect) -> Piece {
    Piece::new("cell", Form::Box(area, CORNER)).filled(Colour::Sunk)
}

/// An entry that is lost, and the stroke through it.
pub fn lost(area: Rect) -> [Piece; 2] {
    let cell = Piece::new("cell", Form::Box(area, CORNER)).filled(Colour::BadWash);
    let [_, top_right, _, bottom_left] = area.inflated(-3.0).corners();
    let stroke = Piece::new("stroke", Form::Line(vec![bottom_left, top_right]));
    [cell.stroked(Colour::Bad, 1.4), stroke.stroked(Colour::Bad, 1.2)]
}

/// The ring that points at a cell.
pub fn ring(area: Rect, colour: Colour) -> Piece {
    Piece::new("ring", Form::Box(area.inflated(1.5), CORNER + 1.5)).stroked(colour, 2.2)
}
