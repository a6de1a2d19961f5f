//! A tree of keys or znodes. A node has the colour of its owner, a watch is an eye on a dotted line,
//! and one that fires is an arrow from a bell.

use scene::{Prominence, Tone, TreeChange, TreeShape};

use super::{Colour, Form, Icon, Paint, Piece, Text};
use crate::layout::tree::{LineKind, MarkKind, TreeCard, TreeLine, TreeMark, TreeText};
use crate::measure::Face;
use crate::spotlight::HALO_OPACITY;

const DOTTED: Option<[f64; 2]> = Some([0.5, 5.5]);
const DASHED: Option<[f64; 2]> = Some([5.0, 4.0]);

/// The fill of the area that stands for the service.
pub const AREA: Paint = Paint::Solid(Colour::Sunk);

/// The region of a side, or the wall around a server.
pub fn mark(mark: &TreeMark) -> Piece {
    let piece = |part| Piece::new(part, Form::Box(mark.area, mark.corner));
    match mark.kind {
        MarkKind::Region(tone) => piece("tree-region").filled(Colour::of_text(tone)).faded(0.11),
        MarkKind::CutOff => {
            piece("tree-wall").filled(Colour::BadWash).stroked(Colour::Bad, 2.4).dashed(DASHED)
        }
    }
}

/// A line with its arrowhead and its sign.
pub fn line(line: &TreeLine) -> Vec<Piece> {
    let own = Colour::of(line.tone).unwrap_or(Colour::Soft);
    let (colour, width, dashes) = match line.kind {
        LineKind::Branch => (Colour::Edge, 1.6, None),
        LineKind::BrokenBranch => (Colour::Edge, 1.6, DOTTED),
        LineKind::Owner => (own, 4.0, None),
        LineKind::BrokenOwner => (own, 3.0, Some([1.0, 7.0])),
        LineKind::Watch if line.prominence == Prominence::Highlighted => (Colour::Ink, 3.0, DOTTED),
        LineKind::Watch => (Colour::Soft, 2.5, DOTTED),
        LineKind::FiredWatch => (Colour::Accent, 3.2, None),
        LineKind::Wall => (Colour::Bad, 2.4, None),
    };
    let path = Piece::new("tree-path", Form::Line(line.route.points().to_vec()));
    let mut pieces = vec![path.stroked(colour, width).dashed(dashes)];
    if let Some(head) = line.arrowhead() {
        pieces.push(Piece::new("tree-tip", Form::Polygon(head.into())).filled(colour));
    }
    if let Some(area) = line.sign() {
        let (centre, radius) = (area.centre(), area.width / 2.0);
        let disc = Piece::new("tree-sign", Form::Circle(centre, radius));
        pieces.extend(if line.kind == LineKind::FiredWatch {
            [disc.filled(colour), Piece::icon(Icon::Bell, centre, 1.3 * radius, Colour::Panel)]
        } else {
            let eye = Piece::icon(Icon::Eye, centre, 1.4 * radius, Colour::Ink);
            [disc.filled(Paint::Wash(own)).stroked(own, 1.3), eye]
        });
    }
    if line.prominence == Prominence::Receded {
        pieces[0].opacity = 0.5;
    }
    pieces
}

/// A card around the origin, without its gauge.
pub fn card(card: &TreeCard) -> Vec<Piece> {
    let is_deleted = card.change == TreeChange::Deleted;
    let is_receded = card.prominence == Prominence::Receded;
    let owner = card.owner_tone.and_then(Colour::of);
    let (fill, rim, width): (Paint, Paint, f64) = match (card.tone, owner) {
        _ if is_deleted => (Colour::Paper.into(), Colour::Bad.into(), 1.8),
        (Tone::Bad, _) => (Colour::BadWash.into(), Colour::Bad.into(), 2.4),
        (_, Some(owner)) if is_receded => (Colour::Panel.into(), owner.into(), 1.2),
        // The node that makes its owner the leader.
        (Tone::Good, Some(owner)) => (Paint::Tint(owner), Colour::Ink.into(), 2.4),
        (_, Some(owner)) => (Paint::Wash(owner), owner.into(), 1.6),
        (Tone::Good, None) => (Paint::Wash(Colour::Good), Colour::Good.into(), 2.4),
        (_, None) => (Colour::Panel.into(), Colour::Edge.into(), 1.0),
    };
    let dashes = match card.shape {
        _ if is_deleted => DASHED,
        // The line to an owner says that a node lives only as long as a session.
        TreeShape::Dashed if owner.is_none() || !card.is_node() => DASHED,
        TreeShape::Dotted => Some([2.0, 4.0]),
        TreeShape::Solid | TreeShape::Double | TreeShape::Dashed => None,
    };
    let outline = |part, grown: f64| {
        Piece::new(part, Form::Box(card.outline().inflated(grown), TreeCard::CORNER + grown))
    };
    let mut pieces = Vec::new();
    if card.prominence == Prominence::Highlighted {
        let colour = if is_deleted { Colour::Bad } else { owner.unwrap_or(Colour::Gold) };
        pieces.push(outline("halo", 5.5).filled(colour).faded(HALO_OPACITY));
    }
    pieces.push(outline("tree-card", 0.0).filled(fill).stroked(rim, width).dashed(dashes));
    if card.shape == TreeShape::Double {
        pieces.push(outline("tree-inner", -TreeCard::INNER).stroked(Colour::Edge, 1.0));
    }
    for line in &card.texts {
        let is_strong = line.face == Face::Name || line.tone == Tone::Good;
        pieces.push(match is_strong {
            _ if is_deleted => text(line).filled(Colour::Bad),
            true if !is_receded => text(line).filled(Colour::Ink),
            true | false => text(line),
        });
    }
    pieces
}

/// A text in the colour of its tone.
pub fn text(text: &TreeText) -> Piece {
    let TreeText { at, anchor, face, size, tone, .. } = *text;
    let part = if face == Face::Name { "tree-name" } else { "tree-note" };
    let text = Text { content: text.text.clone(), at, anchor, face, size };
    Piece::new(part, Form::Text(text)).filled(Colour::of_text(tone))
}
