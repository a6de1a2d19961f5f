//! Spreads the planning of what-if mode over frames, so that a fault never makes the page stutter.

use super::Session;
use super::open_runs::OpenRuns;
use super::player::Clock;
use crate::ui::effect::Effects;

/// The time for planning before the caption of a change is shown. Most plans take many frames, so
/// more would only delay that caption.
const FIRST_BUDGET_MS: f64 = 2.0;
/// The most steps between two checks of the time. The planner records each step, so a slice that
/// suits playback can take it many frames.
const PLAN_SLICE_MAX: u32 = 20;

impl Session {
    /// Completes the plans at once, for a caller that has to know the stops before it goes on.
    pub(crate) fn finish_planning(&mut self, fx: &mut Effects) {
        self.continue_planning(f64::INFINITY, fx);
    }

    /// Plans for this long, and returns whether that has completed the plans.
    pub(super) fn continue_planning(&mut self, budget_ms: f64, fx: &mut Effects) -> bool {
        if !self.runs.is_planning() || !self.runs.plan_for(budget_ms, self.player.clock) {
            return false;
        }
        // The narration that began with the change did not know of a stop at the playhead.
        if self.player.is_narrating() {
            let (active, other) = self.runs.simulations();
            self.player.narrate_change(active, other);
        }
        self.refresh(fx);
        true
    }
}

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
        if !was_planning && self.is_planning() {
            self.plan_for(FIRST_BUDGET_MS, clock);
        }
    }

    /// Plans for this long, and returns whether all plans are complete.
    fn plan_for(&mut self, budget_ms: f64, clock: Clock) -> bool {
        let deadline_ms = clock() + budget_ms;
        let slices = self.in_order().into_iter().map(|it| it.run.simulation.steps_per_slice());
        let slice = slices.fold(PLAN_SLICE_MAX, u32::min);
        while !self.plan_steps(slice) && clock() < deadline_ms {}
        !self.is_planning()
    }

    /// Plans for this many steps in each run, and returns whether all plans are complete.
    fn plan_steps(&mut self, steps_max: u32) -> bool {
        // A baseline may have earlier faults, whose consequences are not what is told.
        let is_beside_baseline = self.changed_run().is_some();
        let (active, mut other) = self.simulations();
        let mut is_complete = active.plan_consequences(steps_max);
        if let Some(other) = &mut other {
            is_complete &= other.plan_consequences(steps_max);
            other.share_stops(None);
        }
        active.share_stops(other.as_deref().filter(|_| !is_beside_baseline));
        is_complete
    }
}

#[cfg(test)]
mod tests {
    use std::cell::Cell;

    use playback::{RunEdit, Seek};

    use crate::ports::frames::AnimationFrame;
    use crate::session::Session;
    use crate::test_support::workspace;
    use crate::ui::effect::Effects;

    /// Every reading takes a millisecond, so a frame has room for only a few slices.
    fn slow_clock() -> f64 {
        thread_local!(static NOW_MS: Cell<f64> = const { Cell::new(0.0) });
        NOW_MS.replace(NOW_MS.get() + 1.0)
    }

    /// A scenario in which the user has crashed the leader, and has gone on to the next stop.
    fn at_second_stop() -> Session {
        let mut session = workspace("#scenario=election").session;
        let fx = &mut Effects::default();
        session.seek(Seek::NextStop, fx);
        session.inject("crash leader", fx);
        session.seek(Seek::NextStop, fx);
        session
    }

    #[test]
    fn frames_complete_the_plan_and_restore_the_caption() {
        let mut session = at_second_stop();
        let fx = &mut Effects::default();
        let shown = |session: &Session| {
            let frame = &session.runs.active.data.frame;
            (frame.what_if.unwrap(), frame.narration.clone())
        };
        let expected = shown(&session);
        session.inject("pause c1", fx);
        session.player.clock = slow_clock;
        session.change(RunEdit::Undo, fx);
        assert_eq!(shown(&session).0.count, None);
        let frame = AnimationFrame { elapsed_ms: 16.0, started_ms: 0.0, budget_ms: None };
        while session.is_busy() {
            session.tick(frame, fx);
        }
        assert_eq!(shown(&session), expected);
    }
}
