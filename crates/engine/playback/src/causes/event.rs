//! Chooses the event whose causes are tested.

use sim::{Event, World, executing_node};
use system_api::{Cluster, Role};

use super::Simulation;
use crate::causes::{Outcome, OutcomeKind};
use crate::metrics::STALL_US_MAX;
use crate::{CauseTest, OpensAt};

impl Simulation {
    /// Starts a test of the causes of a violation or a change of leader in this step, or of a stall
    /// at the playhead. None if there is no such event. The step is not after the playhead.
    pub fn cause_test(&self, step: u64) -> Option<CauseTest> {
        let violations = || self.run.violations().iter();
        let violation = violations().find(|it| it.step == step).map(|it| {
            let is_repeat =
                violations().any(|other| other.invariant == it.invariant && other.step < step);
            Outcome {
                step,
                at: it.at,
                kind: OutcomeKind::Violation { property: it.invariant, is_repeat },
            }
        });
        let now = |kind| Outcome { kind, step: self.step_count(), at: self.at };
        let stall_us = Some(self.counts.write_stall_us(self.at)).filter(|us| STALL_US_MAX < *us);
        let outcome = violation
            .or_else(|| self.diagnosis().map(OutcomeKind::Diagnosed).map(now))
            .or_else(|| self.election(step))
            .or_else(|| stall_us.map(OutcomeKind::WriteStall).map(now))?;
        Some(CauseTest::new(self.system, self.save(OpensAt::Start), outcome))
    }

    /// The election that a server wins or completes in this step.
    fn election(&self, step: u64) -> Option<Outcome> {
        self.config().election()?;
        let (_, (run, _)) = self.checkpoints.before(step.checked_sub(1)?)?;
        let (mut run, mut events) = (run.clone(), Vec::new());
        while run.world().steps() + 1 < step {
            run.step(&self.script, World::<Cluster>::TIME_MAX, &mut events)?;
        }
        let before = run.world().clone();
        let at = run.step(&self.script, World::<Cluster>::TIME_MAX, &mut events)?.at;
        let node = executing_node(&events).filter(|it| !events.contains(&Event::Started(*it)))?;
        let [old, role] = [&before, run.world()].map(|it| self.system.status(it, node).role);
        let kind = OutcomeKind::Election { role, after: None };
        (old != role && matches!(role, Role::Leader | Role::LeaderElect)).then_some(Outcome {
            kind,
            step,
            at,
        })
    }
}
