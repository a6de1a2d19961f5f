//! Stops playback at the next event of a kind.

use run_format::Action;
use sim::Event;
use view_model::MarkKind;

use crate::input::control::{StopReason, TargetEvent};
use crate::observe::replay::{Observation, Observer};

/// Waits for an event. The step at the playhead does not count, so asking again finds the next one.
pub(super) struct TargetFinder {
    target: TargetEvent,
    /// The actions that ask a question and are still to come. A seek to an action stops at them.
    questions: Vec<usize>,
}

impl TargetFinder {
    /// `passed` are the actions whose stops are behind the playhead.
    pub(super) fn new(target: TargetEvent, script: &[Action], passed: &[usize]) -> Self {
        let is_ahead =
            |index: &usize| !script[*index].question.is_empty() && !passed.contains(index);
        Self { target, questions: (0..script.len()).filter(is_ahead).collect() }
    }
}

impl Observer for TargetFinder {
    fn observe(&mut self, seen: Observation<'_>) -> Option<StopReason> {
        let Observation { run, events, .. } = seen;
        let config = run.world().config();
        let mut notes = events.iter().filter_map(|event| {
            if let Event::Note { note, .. } = event { Some(note) } else { None }
        });
        let is_reached = match self.target {
            TargetEvent::Leader => notes.any(|note| config.elects_leader(note)),
            TargetEvent::Commit => notes.any(|it| config.system.mark(it) == Some(MarkKind::Commit)),
            TargetEvent::Response => {
                notes.any(|it| config.system.mark(it) == Some(MarkKind::Response))
            }
            TargetEvent::Violation => {
                let step = run.world().steps();
                seen.step().is_some() && run.violations().iter().any(|it| it.step == step)
            }
            TargetEvent::Action(index) => {
                let is_done = run.actions().get(index).is_some_and(|it| !it.is_open());
                if !is_done
                    && run.scripted_stops().last().is_some_and(|it| self.questions.contains(it))
                {
                    return Some(StopReason::ScriptedStop);
                }
                is_done
            }
        };
        is_reached.then_some(StopReason::Reached)
    }
}
