//! Conditions that end playback.

use view_model::MarkKind;

use super::Simulation;
use crate::{StopReason, TargetEvent};

/// A condition that ends playback before its time limit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum StopCondition {
    /// Nothing: playback runs to its time limit.
    Time,
    /// The next pause point.
    PausePoint,
    /// The next step with this event. The step at the playhead does not count, so that
    /// asking again finds the next one.
    Target(TargetEvent),
}

impl StopCondition {
    /// The result when playback reaches its time limit.
    pub(super) const fn at_time_limit(self) -> StopReason {
        match self {
            Self::Target(_) => StopReason::TimedOut,
            Self::Time | Self::PausePoint => StopReason::Reached,
        }
    }
}

impl Simulation {
    /// Whether the last step had this event.
    pub(super) fn reaches(&self, target: TargetEvent) -> bool {
        let step = self.step_count();
        let notes = || self.events.notes_of(step).map(|(_, note)| note);
        let marked = |kind| notes().any(|note| self.system.mark(note) == Some(kind));
        match target {
            TargetEvent::Leader => notes().any(|note| self.config().elects_leader(note)),
            TargetEvent::Commit => marked(MarkKind::Commit),
            TargetEvent::Response => marked(MarkKind::Response),
            TargetEvent::Violation => self.run.violations().iter().any(|it| it.step == step),
            TargetEvent::Action(number) => {
                self.run.actions().get(number).is_some_and(|it| !it.is_open())
            }
        }
    }
}
