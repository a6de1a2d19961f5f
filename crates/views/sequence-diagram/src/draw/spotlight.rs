//! The spotlight in a diagram: halos behind the names and arrows of its subjects.

use render::spotlight::HALO_OPACITY;
use scene::{Point, Prominence, Rect, Subject, Tone};

use super::Painter;
use super::arrows::PlacedArrow;
use crate::diagram::Arrow;
use crate::drawing::Pen;

/// Half the size of the halo behind the name of a lane.
const NAME_HALO: Point = Point { x: 22.0, y: 12.0 };

impl Painter<'_> {
    /// Unless the spotlight is on a message, an arrow recedes only if both of its nodes do.
    pub(super) fn prominence(&self, arrow: &Arrow) -> Prominence {
        let (spotlight, message) = (&self.view.spotlight, &arrow.message);
        if spotlight.is_empty() || self.view.highlight.is_some() {
            return Prominence::Normal;
        }
        let is_receded = |node| spotlight.of_actor(node) == Prominence::Receded;
        if spotlight.subjects.iter().any(|it| matches!(it, Subject::Packet(_))) {
            spotlight.prominence(&Subject::Packet(message.id.clone()))
        } else if is_receded(message.from) && is_receded(message.to) {
            Prominence::Receded
        } else {
            Prominence::Normal
        }
    }

    pub(super) fn arrow_halos(&mut self, arrows: &[PlacedArrow<'_>]) {
        for PlacedArrow { arrow, from, to, .. } in arrows {
            if self.prominence(arrow) == Prominence::Highlighted {
                let colour = self.theme.halo(arrow.message.view.tone);
                self.line(*from, *to, Pen { opacity: HALO_OPACITY, ..Pen::new(colour, 9.0) });
                let subject = Subject::Packet(arrow.message.id.clone());
                self.drawing.subject_areas.push((subject, Rect::square(from.lerp(*to, 0.5), 12.0)));
            }
        }
    }

    /// Paints the halo behind the name of each lane that is a subject, and frames the selected one.
    pub(super) fn name_halos(&mut self) {
        for node in self.lanes.clone() {
            let half = NAME_HALO.offset((self.area.x - super::LEFT) / 2.0, 0.0);
            let area = Rect::around(Point::new(self.area.x / 2.0, self.y(node)), half);
            // It shows around the shape at the head of the lane.
            let (drawn, corner) = match self.lane_head(node) {
                Some((_, centre)) => (Rect::square(centre, NAME_HALO.x), NAME_HALO.x),
                None => (area, 8.0),
            };
            if self.view.spotlight.of_actor(node) == Prominence::Highlighted {
                self.block(
                    drawn,
                    corner,
                    Pen::fill(self.theme.halo(Tone::Plain), HALO_OPACITY),
                    None,
                );
            }
            if self.view.selected_node == Some(node) {
                let frame = Pen::new(self.theme.ink, 2.0);
                self.block(drawn, corner, Pen::fill(self.theme.paper, 0.0), Some(frame));
            }
            self.drawing.subject_areas.push((Subject::Actor(node), area));
        }
    }
}
