//! When the user's commands suspend the script, and where the run has left it.

use run_format::Trigger;
use sim::Choice;
use system_api::Node;
use verify::ActionState;

use super::ScriptProgress;

/// Where a run has left its script: at a suspension, or with an attempt at a task.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct Departure {
    /// The index of the first intervention since.
    pub(crate) first: usize,
    /// The action of the task that the interventions attempt.
    pub(crate) task: Option<usize>,
}

impl ScriptProgress<'_> {
    /// None if the user has not intervened since the suspension, or since the open task was set.
    pub(crate) fn departure(self) -> Option<Departure> {
        let mut interventions = self.parsed.interventions.iter().map(|it| &it.saved);
        if let Some(suspension) = &self.parsed.suspension {
            let first = interventions.position(|it| suspension.precedes(it))?;
            return Some(Departure { first, task: None });
        }
        let task = self.open_task()?;
        let ActionState::Done(asked) = self.run.actions()[task] else { return None };
        let first = interventions.position(|it| asked.0 <= it.at_us)?;
        Some(Departure { first, task: Some(task) })
    }

    /// The action of the task that the reader is solving.
    pub(crate) fn open_task(self) -> Option<usize> {
        self.run.pause_points().last().copied().filter(|it| self.saved.script[*it].is_task())
    }

    /// Whether this choice suspends the script. A read does not, and neither does an attempt at a
    /// task, which the script expects. `added_us` are the times of the user's own pause points.
    pub(crate) fn is_suspended_by(self, choice: &Choice<Node>, added_us: &[u64]) -> bool {
        let command_line = self.run.world().config().system.command_line();
        let is_read = matches!(choice, Choice::Command(_, command)
            if command_line.is_some_and(|it| it.is_read(command)));
        !is_read && !self.expects_intervention() && self.has_something_to_suspend(added_us)
    }

    /// Whether a task is open, or is the next pause point.
    fn expects_intervention(self) -> bool {
        let mut actions = self.saved.script.iter().zip(self.run.actions());
        let next = actions.find(|(action, state)| action.is_pause_point() && state.is_open());
        self.open_task().is_some() || next.is_some_and(|(action, _)| action.is_task())
    }

    /// Whether the script tells a story of its author's, or has a fault left.
    fn has_something_to_suspend(self, added_us: &[u64]) -> bool {
        self.saved.script.iter().enumerate().any(|(index, action)| {
            let is_added = matches!(action.trigger, Trigger::At(us) if added_us.contains(&us));
            let is_told = action.is_pause_point() || !action.caption.is_empty();
            let is_fault = || {
                !action.command().is_empty()
                    && self.run.is_request(self.parsed, index) != Some(true)
            };
            is_told && !is_added || self.run.actions()[index].is_open() && is_fault()
        })
    }
}
