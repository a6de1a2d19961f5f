//! Remembers where the messages were a moment ago, because that is where people aim.

use std::collections::VecDeque;

use render::layout::Traffic;
use scene::{Point, Rect};
use view_model::Frame;

use crate::base::ByAddress;

/// A reaction time of 300 ms, and some more.
const REACTION_MS: f64 = 400.0;

/// Where the messages were in the last few frames of playback.
#[derive(Default)]
pub(crate) struct RecentMessages(VecDeque<Painted>);

struct Painted {
    real_ms: f64,
    at_us: u64,
    frame: ByAddress<Frame>,
    /// Each dot and label, with the index of its message in that frame.
    areas: Vec<(usize, Rect)>,
}

impl RecentMessages {
    pub(crate) fn record(
        &mut self,
        traffic: &Traffic,
        frame: &ByAddress<Frame>,
        at_us: u64,
        now_ms: f64,
    ) {
        self.0.retain(|painted| now_ms - painted.real_ms <= REACTION_MS);
        let dots =
            traffic.markers().iter().map(|dot| (dot.packet, Rect::square(dot.pose.point, 0.0)));
        let labels = traffic.pills().iter().map(|pill| (pill.marker.packet, pill.area));
        let areas = dots.chain(labels).collect();
        self.0.push_back(Painted { real_ms: now_ms, at_us, frame: frame.clone(), areas });
    }

    /// The id of the message that has come nearest to a point, and the simulated time of that.
    pub(super) fn nearest(&self, point: Point, reach: f64, now_ms: f64) -> Option<(&str, u64)> {
        let mut nearest = None;
        let mut distance_min = reach;
        for painted in self.0.iter().filter(|painted| now_ms - painted.real_ms <= REACTION_MS) {
            for (index, area) in &painted.areas {
                let distance = area.distance(point);
                if distance <= distance_min {
                    distance_min = distance;
                    nearest =
                        Some((painted.frame.scene.packets[*index].id.as_str(), painted.at_us));
                }
            }
        }
        nearest
    }
}
