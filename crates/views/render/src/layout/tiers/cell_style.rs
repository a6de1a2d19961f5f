//! The styles of a cell in a tier: its size range, and the positions of its body and label.

use scene::ActorId;
use scene::geometry::{Point, Rect, clamp};

use crate::layout::cell::{Align, Axis, Cell, CellKind, LABEL_HEIGHT, LABEL_WIDTH, radius_within};
use crate::layout::{Anchor, Body};
use crate::shapes::outer_radius;

/// A label position with the size range that it needs, in column coordinates.
#[derive(Clone, Copy)]
pub(super) struct CellStyle {
    label: LabelPosition,
    pub(super) min_size: Point,
    pub(super) max_size: Point,
}

#[derive(Clone, Copy)]
enum LabelPosition {
    Inside,
    /// Below a round body. The label needs this height.
    Below(f64),
    /// To the right of a round body.
    Beside,
}

impl CellStyle {
    /// The best style whose length along the band is at most `length`. An enlarged drawing must not
    /// omit lines, so its cells are taller.
    pub(super) fn best_fit(kind: CellKind, axis: Axis, length: f64, zoom: f64) -> Option<Self> {
        use LabelPosition::{Below, Beside, Inside};
        let min_height = if 1.0 < zoom { LABEL_HEIGHT } else { 54.0 };
        let styles: &[(LabelPosition, [f64; 2], [f64; 2])] = match (axis, kind) {
            (Axis::Columns, CellKind::Box) => &[(Inside, [150.0, min_height], [190.0, 116.0])],
            (Axis::Columns, CellKind::Card) => &[(Inside, [112.0, 44.0], [156.0, 68.0])],
            (Axis::Columns, CellKind::RoundServer) => &[
                (Below(LABEL_HEIGHT), [LABEL_WIDTH - 10.0, 138.0], [170.0, 164.0]),
                (Beside, [206.0, min_height], [240.0, 90.0]),
            ],
            (Axis::Columns, CellKind::RoundClient) => &[
                (Below(92.0), [LABEL_WIDTH, 150.0], [190.0, 190.0]),
                (Beside, [216.0, min_height], [260.0, 108.0]),
            ],
            (Axis::Rows, CellKind::Box) => &[(Inside, [84.0, 66.0], [190.0, 110.0])],
            (Axis::Rows, CellKind::Card) => &[(Inside, [84.0, 52.0], [156.0, 64.0])],
            (Axis::Rows, CellKind::RoundServer | CellKind::RoundClient) => &[
                (Beside, [196.0, 68.0], [250.0, 96.0]),
                (Below(60.0), [124.0, 94.0], [170.0, 140.0]),
                (Below(76.0), [84.0, 116.0], [170.0, 150.0]),
            ],
        };
        let mut styles = styles.iter().map(|&(label, min_size, max_size)| {
            let [min_size, max_size] =
                [min_size, max_size].map(|[x, y]| axis.point(Point::new(x, y)));
            Self { label, min_size, max_size }
        });
        styles.find(|style| style.min_size.y <= length)
    }

    pub(super) fn cell(&self, id: ActorId, frame: Rect, axis: Axis) -> Cell {
        let middle = frame.centre();
        let inset = clamp((frame.width - 60.0) / 10.0, 4.0, 12.0);
        let width = frame.width - 2.0 * inset;
        let inside = Cell {
            id,
            frame,
            is_framed: true,
            centre: middle,
            body: Body::Card(frame),
            text: Rect::new(frame.x + inset, frame.y + 3.0, width, frame.height - 6.0),
            anchor: Anchor::Start,
            align: Align::Middle,
        };
        match self.label {
            LabelPosition::Inside => inside,
            LabelPosition::Below(height) => {
                let radius = radius_within(frame.height - height - 5.0).max(14.0);
                let centre = Point::new(middle.x, frame.y + outer_radius(radius) + 2.0);
                let top = centre.y + outer_radius(radius) + 1.0;
                let text =
                    Rect::new(frame.x + 3.0, top, frame.width - 6.0, frame.bottom() - top - 2.0);
                Cell {
                    // In a row, links would cross the label on their way to the body.
                    is_framed: axis == Axis::Rows,
                    centre,
                    body: Body::Node { radius },
                    text,
                    anchor: Anchor::Middle,
                    align: Align::Top,
                    ..inside
                }
            }
            LabelPosition::Beside => {
                let radius = radius_within((frame.height - 4.0).min(frame.width * 0.33));
                let centre = Point::new(frame.x + outer_radius(radius) + 3.0, middle.y);
                let x = centre.x + outer_radius(radius) + 3.0;
                let text = Rect { x, width: frame.right() - x - 5.0, ..inside.text };
                Cell { centre, body: Body::Node { radius }, text, ..inside }
            }
        }
    }
}
