//! The speed of the whiteboard: each move plays within two seconds, however much time it covers.
//!
//! Invariant: the pace decides when a step is shown, never which step it is.

use super::pace::{to_float, to_integer};
use crate::input::control::StopReason;
use crate::simulation::Simulation;

/// How long a message is shown in flight.
const HOP_MS: f64 = 450.0;
/// How long the result of a move can be read before the next one plays.
const REST_MS: f64 = 1_500.0;

/// Plays a run that is on the whiteboard.
pub struct MovePace {
    /// The real time until the next move may begin.
    rest_ms: f64,
}

impl MovePace {
    /// The pace of a run that begins to play.
    pub const NEW: Self = Self { rest_ms: 0.0 };
    /// How long a whole move takes at most.
    pub const MOVE_MS_MAX: f64 = 1_700.0;

    /// Plays for `passed_ms`. Returns why the run stopped, if that matters.
    pub fn advance(&mut self, simulation: &mut Simulation, passed_ms: f64) -> Option<StopReason> {
        let stop = match simulation.whiteboard().open_move_us() {
            Some((start_us, end_us)) => {
                let hop_us = to_float(simulation.faults().network().delay.draw(u64::MAX / 2));
                let speed = (hop_us / HOP_MS).max(to_float(end_us - start_us) / Self::MOVE_MS_MAX);
                let target_us = simulation.position().at_us + to_integer(speed * passed_ms).max(1);
                self.rest_ms = REST_MS;
                // A violation is part of the move's result, so the move goes on to its end.
                let stop = simulation.advance(target_us.min(end_us), u32::MAX).stop;
                if stop == StopReason::Violation { StopReason::Reached } else { stop }
            }
            None if passed_ms < self.rest_ms && simulation.whiteboard().is_command_next() => {
                self.rest_ms -= passed_ms;
                StopReason::Reached
            }
            None => {
                let stop = simulation.advance(u64::MAX, 1).stop;
                self.rest_ms = if stop == StopReason::ScriptedStop { 0.0 } else { REST_MS };
                stop
            }
        };
        match stop {
            StopReason::Reached | StopReason::StepLimit | StopReason::TimedOut => None,
            StopReason::ScriptedStop | StopReason::Violation | StopReason::Idle => Some(stop),
        }
    }
}
