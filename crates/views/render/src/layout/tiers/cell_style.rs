//! The styles of a cell in a tier: its size range, and the positions of its body and label.

use scene::ActorId;
use scene::geometry::{Point, Rect};

use super::{Fit, TierNeeds};
use crate::layout::Anchor;
use crate::layout::cell::{Axis, Cell, CellKind, radius_within};
use crate::shapes::outer_radius;

/// The radius of the smallest node, which holds a name of three characters.
const RADIUS_MIN: f64 = 13.0;
/// The distance between a node and its label.
const GAP: f64 = 4.0;

/// Where a tier stands. The label of an outer one can be out of the way of all links.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Place {
    First,
    Between,
    Last,
}

/// A label position with the size range that it needs, in column coordinates.
#[derive(Clone, Copy)]
pub(super) struct CellStyle {
    label: LabelPosition,
    pub(super) min_size: Point,
    pub(super) max_size: Point,
}

#[derive(Clone, Copy)]
enum LabelPosition {
    /// The label keeps this height before the node grows.
    Below(f64),
    /// The label keeps this width before the node grows.
    Beside(f64),
}

/// A label position with three sizes on the stage: compressed, preferred and largest.
type Sizes = (LabelPosition, [[f64; 2]; 3]);

/// The styles of a kind of cell, the preferred one first. Clients in the first tier only make
/// requests, and have little to say.
const fn styles(kind: CellKind, place: Place, axis: Axis) -> &'static [Sizes] {
    use LabelPosition::{Below, Beside};
    match (axis, kind, place) {
        (Axis::Columns, CellKind::Client, Place::First) => &[
            (Below(35.0), [[80.0, 74.0], [92.0, 86.0], [156.0, 106.0]]),
            (Beside(76.0), [[112.0, 36.0], [130.0, 44.0], [190.0, 64.0]]),
        ],
        (Axis::Columns, CellKind::Server, _) => &[
            (Below(64.0), [[120.0, 116.0], [136.0, 130.0], [170.0, 152.0]]),
            (Beside(120.0), [[156.0, 48.0], [184.0, 62.0], [220.0, 86.0]]),
        ],
        (Axis::Columns, CellKind::Keeper | CellKind::Client, _) => &[
            (Below(68.0), [[130.0, 124.0], [164.0, 134.0], [190.0, 176.0]]),
            (Beside(140.0), [[170.0, 52.0], [210.0, 68.0], [250.0, 100.0]]),
        ],
        (Axis::Rows, CellKind::Client, Place::First) => &[
            (Beside(76.0), [[110.0, 36.0], [130.0, 48.0], [170.0, 64.0]]),
            (Below(35.0), [[60.0, 74.0], [80.0, 80.0], [110.0, 96.0]]),
        ],
        (Axis::Rows, CellKind::Server, _) => &[
            (Beside(106.0), [[150.0, 52.0], [164.0, 70.0], [220.0, 90.0]]),
            (Below(36.0), [[96.0, 74.0], [104.0, 96.0], [170.0, 130.0]]),
            (Below(56.0), [[60.0, 94.0], [96.0, 104.0], [96.0, 124.0]]),
        ],
        (Axis::Rows, CellKind::Keeper | CellKind::Client, _) => &[
            (Beside(106.0), [[150.0, 62.0], [164.0, 76.0], [250.0, 96.0]]),
            (Below(56.0), [[96.0, 94.0], [104.0, 116.0], [170.0, 150.0]]),
            (Below(68.0), [[60.0, 106.0], [96.0, 116.0], [96.0, 140.0]]),
        ],
    }
}

impl CellStyle {
    /// The best style for a tier whose length along the band is at most `length`.
    pub(super) fn best_fit(
        tier: &TierNeeds<'_>,
        axis: Axis,
        length: f64,
        fit: Fit,
    ) -> Option<Self> {
        let name_height = tier.name_height;
        // A client with a name needs as much room as one that has more to say.
        let place = if 0.0 < name_height { Place::Between } else { tier.place };
        let mut styles = styles(tier.kind, place, axis).iter().map(|&(label, sizes)| {
            // Rather than shrink all text, a compressed cell gives one of its lines to a name.
            let [compressed, preferred, max_size] = sizes.map(|[x, y]| Point::new(x, y));
            let compressed = axis.point(compressed);
            let preferred = axis.point(preferred.offset(0.0, name_height));
            let max_size = axis.point(max_size.offset(0.0, name_height));
            let label = match label {
                LabelPosition::Below(height) => {
                    LabelPosition::Below(height + name_height * (1.0 - fit.compression))
                }
                LabelPosition::Beside(_) => label,
            };
            Self { label, min_size: preferred.lerp(compressed, fit.compression), max_size }
        });
        styles.find(|style| style.min_size.y <= length)
    }

    pub(super) fn cell(
        &self,
        id: ActorId,
        frame: Rect,
        axis: Axis,
        place: Place,
        radius_max: f64,
    ) -> Cell {
        let middle = frame.centre();
        match self.label {
            LabelPosition::Below(height) => {
                let radius = radius_within((frame.height - height - GAP).min(frame.width));
                let radius = radius.min(radius_max).max(RADIUS_MIN);
                let centre = Point::new(middle.x, frame.y + outer_radius(radius) + 2.0);
                let top = centre.y + outer_radius(radius) + 1.0;
                let text = Rect { y: top, height: frame.bottom() - top - 1.0, ..frame };
                let is_framed = axis == Axis::Rows && place != Place::Last;
                Cell { id, frame, is_framed, centre, radius, text, anchor: Anchor::Middle }
            }
            LabelPosition::Beside(width) => {
                let radius = radius_within(frame.height.min(frame.width - width - GAP));
                let radius = radius.min(radius_max).max(RADIUS_MIN);
                let outer = outer_radius(radius);
                let text = Rect { width: frame.width - 2.0 * outer - GAP - 1.0, ..frame };
                if axis == Axis::Columns && place == Place::First {
                    let (centre, anchor) =
                        (Point::new(frame.right() - outer, middle.y), Anchor::End);
                    return Cell { id, frame, is_framed: false, centre, radius, text, anchor };
                }
                let centre = Point::new(frame.x + outer, middle.y);
                let text = Rect { x: centre.x + outer + GAP, ..text };
                let is_framed = axis == Axis::Columns && place == Place::Between;
                Cell { id, frame, is_framed, centre, radius, text, anchor: Anchor::Start }
            }
        }
    }
}
