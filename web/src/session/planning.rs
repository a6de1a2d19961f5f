//! Spreads the planning of what-if mode over frames, so that a fault never makes the page stutter.

use super::open_runs::OpenRuns;
use super::player::{Clock, STEPS_PER_SLICE};

/// The time for planning in each frame.
const PLAN_BUDGET_MS: f64 = 6.0;

impl OpenRuns {
    /// Whether the consequences of an intervention are still being planned.
    pub(crate) fn is_planning(&self) -> bool {
        self.in_order().iter().any(|pane| pane.run.simulation.consequences().is_planning())
    }

    /// Lets playback pause at the consequences of the interventions in either run. A new plan gets
    /// its first slice at once, and the next frames do the rest.
    pub(super) fn plan_consequences(&mut self, clock: Clock) {
        let was_planning = self.is_planning();
        self.plan_steps(0);
        if !was_planning {
            self.continue_planning(clock);
        }
    }

    /// Plans for one frame, and returns whether all plans are complete.
    pub(super) fn continue_planning(&mut self, clock: Clock) -> bool {
        if self.is_planning() {
            let deadline_ms = clock() + PLAN_BUDGET_MS;
            while !self.plan_steps(STEPS_PER_SLICE) && clock() < deadline_ms {}
        }
        !self.is_planning()
    }

    /// Plans for this many steps in each run, and returns whether all plans are complete.
    fn plan_steps(&mut self, steps_max: u32) -> bool {
        let (active, mut other) = self.simulations();
        let mut is_complete = active.plan_consequences(steps_max);
        if let Some(other) = &mut other {
            is_complete &= other.plan_consequences(steps_max);
            other.share_stops(None);
        }
        active.share_stops(other.as_deref());
        is_complete
    }
}
