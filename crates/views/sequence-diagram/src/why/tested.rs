//! Combines the steps that led to an event with the test of its causes.

use playback::{CauseTest, Simulation};

use super::{Explanation, why};
use crate::diagram::Diagram;

/// Starts to test the causes of the last event, or of a stall. The diagram ends at the playhead.
/// None unless there is a violation, a stall or a change of leader to explain.
pub fn cause_test(diagram: &Diagram, simulation: &Simulation) -> Option<CauseTest> {
    let event = why(diagram, simulation.position().step, None).event;
    CauseTest::start(simulation.timeline(), event.map_or(0, |it| it.step))
}

/// Explains the playhead, with the rule of each step. Once the test is complete, the steps start
/// from its causes, and leave those out.
///
/// A stall is not a step: it has a title but no event, and the last event is one more reason.
pub fn explain(
    diagram: &Diagram,
    simulation: &Simulation,
    test: Option<&CauseTest>,
) -> Explanation {
    let causes = test.and_then(CauseTest::causes).and_then(|it| it.step_numbers());
    let mut explanation =
        why(diagram, simulation.position().step, causes.as_deref()).with_rules(simulation);
    if let Some(stall) = test.and_then(CauseTest::stall) {
        explanation.title = stall.into();
        // A fault is either among the tested causes, or did not matter.
        let last = explanation.event.take().filter(|it| it.note.is_some() || causes.is_none());
        explanation.reasons.extend(last);
    }
    explanation.reasons.retain(|it| !it.is_cause || causes.is_none());
    explanation
}
