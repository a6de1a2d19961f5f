//! The messages of a run on its canvas: placing them in each frame, and finding one under a pointer.

use scene::{Fate, Packet, Point};
use view_model::Selection;

use super::pane::{Motion, Pane};
use crate::ports::canvas::Painting;

/// The reach of a message for a pointer, in units of the layout.
const REACH: f64 = 16.0;

impl Pane {
    pub(super) fn paint_packets(&mut self, at_us: u64, motion: Motion) {
        let (layout, scene) = (&*self.shown.layout, &self.shown.frame.scene);
        self.traffic.update(scene, layout, |packet| match motion {
            Motion::Still if packet.fate.moves() => end_of(packet),
            Motion::Still | Motion::Smooth => at_us,
        });
        let selected = match &self.selection {
            Some(Selection::Packet(id)) => scene.packets.iter().position(|it| it.id == *id),
            Some(Selection::Actor(_) | Selection::Link(..)) | None => None,
        };
        if let Some(canvas) = &mut self.canvas {
            let (packets, traffic) = (&scene.packets, &self.traffic);
            let has_trails = motion == Motion::Still;
            canvas.paint(&Painting { layout, packets, traffic, selected, has_trails });
        }
    }

    /// The message at a point of the stage, as it was last painted.
    pub(super) fn packet_at(&self, at: Point) -> Option<Selection> {
        let packet = self.shown.frame.scene.packets.get(self.traffic.packet_at(at, REACH)?)?;
        Some(Selection::Packet(packet.id.clone()))
    }
}

/// The time at which a message is as far along as it gets.
fn end_of(packet: &Packet) -> u64 {
    if packet.fate == Fate::Lost {
        // Halfway, before it disappears.
        packet.sent_us.midpoint(packet.due_us)
    } else {
        packet.due_us
    }
}
