//! When the user's commands suspend the script, and where the run has left it.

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
        self.run.scripted_stops().last().copied().filter(|it| self.saved.script[*it].is_task())
    }

    /// Whether this choice, or without one a move, suspends the script. A read does not, and neither
    /// does an attempt at a task, which the script expects.
    pub(crate) fn is_suspended_by(self, choice: Option<&Choice<Node>>) -> bool {
        !choice.is_some_and(|choice| self.is_read(choice)) && !self.expects_intervention()
    }

    /// Whether this choice is a command that changes nothing.
    pub(crate) fn is_read(self, choice: &Choice<Node>) -> bool {
        let Choice::Command(_, command) = choice else { return false };
        let command_line = self.run.world().config().system.spec().command_line;
        command_line.is_some_and(|command_line| command_line.is_read(command))
    }

    /// Whether a task is open, or is the next stop.
    pub(crate) fn expects_intervention(self) -> bool {
        let mut actions = self.saved.script.iter().zip(self.run.actions());
        let next = actions.find(|(action, state)| action.is_stop() && state.is_open());
        self.open_task().is_some() || next.is_some_and(|(action, _)| action.is_task())
    }
}
