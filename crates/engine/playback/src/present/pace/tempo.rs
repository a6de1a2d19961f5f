//! The speed that the events of a story ask for, apart from the time to read about them.

use super::{hop, to_float};
use crate::input::control::{NextNarration, Novelty};

/// How long an important message is shown in flight.
const HOP_MS: f64 = 1_100.0;
/// While nothing happens, the time since the last event grows by a factor of e in this time.
const ACCELERATION_MS: f64 = 700.0;
/// The real time between two repeated events.
const REPEAT_MS: f64 = 1_200.0;
/// The fastest pace: thirty simulated seconds in a second.
const FASTEST: f64 = 30_000.0;

/// What the speed depends on of the events so far.
#[derive(Clone, Copy)]
pub(super) struct Tempo {
    /// The time of the last new narration, and of the last one of any kind.
    last_new_us: f64,
    last_us: f64,
    /// The smoothed interval between repeated narrations, in microseconds.
    repeat_interval: f64,
}

impl Tempo {
    /// The tempo after a new narration at this time.
    pub(super) const fn after(at_us: f64) -> Self {
        Self { last_new_us: at_us, last_us: at_us, repeat_interval: 0.0 }
    }

    pub(super) fn record(&mut self, novelty: Novelty, at_us: f64) {
        match novelty {
            Novelty::None => {}
            Novelty::Repeated => {
                let interval = at_us - self.last_us;
                self.repeat_interval = if self.repeat_interval == 0.0 {
                    interval
                } else {
                    self.repeat_interval.midpoint(interval)
                };
                self.last_us = at_us;
            }
            Novelty::New | Novelty::Scripted => *self = Self::after(at_us),
        }
    }

    /// In simulated microseconds per real millisecond.
    pub(super) fn speed(self, at_us: f64, next: NextNarration) -> f64 {
        let slow = hop(next) / HOP_MS;
        let is_just_after = at_us < self.last_new_us + 2.0 * hop(next);
        let is_just_before = next.novelty >= Novelty::New && to_float(next.from_us) <= at_us;
        if is_just_after || is_just_before {
            return slow;
        }
        let accelerated = (at_us - self.last_us) / ACCELERATION_MS;
        accelerated.max(self.repeat_interval / REPEAT_MS).min(FASTEST).max(slow)
    }

    /// About how long it takes to play from this time through these events, in real milliseconds.
    pub(super) fn duration_ms(mut self, mut at_us: f64, events: &[NextNarration]) -> f64 {
        const TICK_MS: f64 = 50.0;
        let mut total_ms = 0.0;
        for event in events {
            for edge_us in [event.from_us, event.at_us].map(to_float) {
                while at_us < edge_us {
                    let speed = self.speed(at_us, *event);
                    let next_us = (at_us + speed * TICK_MS).min(edge_us);
                    total_ms += (next_us - at_us) / speed;
                    at_us = next_us;
                }
            }
            self.record(event.novelty, at_us);
        }
        total_ms
    }
}
