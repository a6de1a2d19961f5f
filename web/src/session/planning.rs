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

#[cfg(test)]
mod tests {
    use std::cell::Cell;

    use playback::Seek;

    use crate::ports::frames::AnimationFrame;
    use crate::session::Session;
    use crate::test_support::workspace;
    use crate::ui::effect::Effects;

    /// Every reading takes a millisecond, so a frame has room for only a few slices.
    fn slow_clock() -> f64 {
        thread_local!(static NOW_MS: Cell<f64> = const { Cell::new(0.0) });
        NOW_MS.replace(NOW_MS.get() + 1.0)
    }

    /// Crashes the leader in a scenario, and asks for the next stop at once.
    fn crash_and_seek(clock: fn() -> f64) -> Session {
        let mut session = workspace("#scenario=election").session;
        let fx = &mut Effects::default();
        session.seek(Seek::NextPausePoint, fx);
        session.player.clock = clock;
        session.inject("crash leader", fx);
        session.seek(Seek::NextPausePoint, fx);
        session
    }

    #[test]
    fn seek_waits_for_a_plan_that_takes_several_frames() {
        let expected = crash_and_seek(|| 0.0);
        let mut session = crash_and_seek(slow_clock);
        let status = |session: &Session| session.runs.active.data.frame.what_if.unwrap();
        assert_eq!((status(&session).reached, status(&session).count), (1, None));
        let frame = AnimationFrame { elapsed_ms: 16.0, started_ms: 0.0, budget_ms: None };
        while session.is_busy() {
            session.tick(frame, &mut Effects::default());
        }
        assert_eq!(status(&session).reached, 2);
        assert_eq!((session.at_us(), status(&session)), (expected.at_us(), status(&expected)));
    }
}
