//! The label of a node: lines of text, some on a chip or a card, and the pips of a tally.

use scene::geometry::Point;
use scene::{Prominence, Thing};

use super::{Colour, Form, Icon, Paint, Piece, Text};
use crate::layout::{Emphasis, Label, LabelLine};
use crate::measure::Face;

pub(super) fn pieces(label: &Label, prominence: Prominence) -> Vec<Piece> {
    let mut pieces: Vec<Piece> = label.lines.iter().flat_map(|it| line(it, prominence)).collect();
    for pip in &label.pips {
        let dot = Piece::new("pip", Form::Circle(pip.centre, pip.radius));
        pieces.push(match pip.is_filled {
            true => dot.filled(Colour::Good).stroked(Colour::Good, 1.2),
            false => dot.filled(Colour::Panel).stroked(Colour::Soft, 1.2),
        });
    }
    pieces
}

/// One line. What is wrong never recedes.
fn line(line: &LabelLine, prominence: Prominence) -> Vec<Piece> {
    let is_receded = prominence == Prominence::Receded;
    let ink = if is_receded { Colour::Soft } else { Colour::Ink };
    let ground = |part| Piece::new(part, Form::Box(line.area, 8.0));
    let washed = |part, tone| match Colour::of(tone) {
        Some(colour) => ground(part).filled(Paint::Wash(colour)).stroked(colour, 1.0),
        None => ground(part).filled(Colour::Panel).stroked(Colour::Edge, 1.0),
    };
    let (mut pieces, colour) = match line.emphasis {
        Emphasis::Normal => (Vec::new(), ink),
        Emphasis::Muted(tone) => (Vec::new(), Colour::of_text(tone)),
        Emphasis::Marked => (vec![ground("chip").filled(Paint::Tint(Colour::Gold))], ink),
        Emphasis::Alert => (vec![ground("alert-tag").filled(Colour::Bad)], Colour::Panel),
        Emphasis::Filled(tone) => match Colour::of(tone) {
            Some(Colour::Bad) => (vec![ground("chip is-bad").filled(Colour::Bad)], Colour::Panel),
            Some(colour) if !is_receded => (vec![ground("chip").filled(colour)], colour.contrast()),
            Some(_) | None => (vec![washed("chip", tone)], ink),
        },
        Emphasis::Outlined(tone) => (vec![washed("chip", tone)], ink),
        Emphasis::Card(thing, tone) => {
            let icon = match thing {
                Thing::Lock => Icon::Lock,
                Thing::OpenLock => Icon::LockOpen,
                Thing::Write => Icon::Pencil,
            };
            let centre = Point::new(line.area.x + 14.0, line.area.centre().y);
            (vec![washed("thing", tone), Piece::icon(icon, centre, 14.0, ink)], ink)
        }
    };
    let LabelLine { at, anchor, face, size, .. } = *line;
    let text = Text { content: line.text.clone(), at, anchor, face, size };
    let part = if face == Face::Role { "label role" } else { "label" };
    pieces.push(Piece::new(part, Form::Text(text)).filled(Paint::from(colour)));
    pieces
}
