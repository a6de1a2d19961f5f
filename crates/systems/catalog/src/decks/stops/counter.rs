//! Numbers the stops of a slide, from 1 for the first after its start.

use playback::Simulation;
use view_model::Frame;

use crate::decks::dry_run::seek_stops_while;

/// The counter of a slide: that of its run, less the stops that its start skips.
#[derive(Clone, Copy, Debug, Default)]
pub struct Counter {
    skipped: usize,
}

impl Counter {
    /// The counter of a slide that opens at this frame, whose stops are planned.
    pub const fn new(start: &Frame) -> Self {
        Self { skipped: start.stops.reached }
    }

    /// The number on the slide of the run's stop with this number.
    pub const fn number(self, in_run: usize) -> usize {
        in_run.saturating_sub(self.skipped)
    }

    /// How many stops of the slide a frame has reached, and how many are known.
    pub fn read(self, frame: &Frame) -> (usize, usize) {
        let stops = frame.stops;
        (self.number(stops.reached), self.number(stops.count.unwrap_or(stops.reached)))
    }

    /// Seeks forward to the stop of this number, or to the last reachable one.
    pub fn seek(self, sim: &mut Simulation, number: usize) {
        seek_stops_while(sim, |frame| self.number(frame.stops.reached) < number);
    }
}
