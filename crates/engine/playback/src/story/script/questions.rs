//! The questions and tasks of the script: which one is open, and whether a task is solved.

use protocol::NodeSet;
use run_format::verbs::{AllowedMoves, Verb};
use run_format::{Action, Trigger};
use sim::World;
use system_api::Cluster;
use verify::ActionState;
use view_model::{Task, TaskState, format_duration};

use super::ScriptProgress;
use crate::timeline::status;

/// The time for a task that its run's `until` does not limit.
const TASK_US: u64 = 10_000_000;

impl<'a> ScriptProgress<'a> {
    /// The task at the playhead, from its stop to that of its goal.
    pub fn task(self) -> Option<Task> {
        let script = &self.saved.script;
        let mut reached = self.run.scripted_stops().iter().rev().copied();
        let last = reached.next()?;
        let is_solved = !script[last].is_task();
        // The whiteboard has no time limit, and does not move on from a win.
        let is_on_whiteboard = self.run.world().is_whiteboard();
        if is_solved && !is_on_whiteboard {
            self.scripted_stop_here()?;
        }
        let action = if is_solved { reached.next()? } else { last };
        let goal = (action + 1..script.len()).find(|index| script[*index].is_stop())?;
        let ActionState::Done(start) = self.run.actions()[action] else { return None };
        let until_us = self.saved.until_us;
        let deadline_us = if is_on_whiteboard {
            World::<Cluster>::TIME_MAX.0
        } else if start.0 < until_us {
            until_us
        } else {
            start.0 + TASK_US
        };
        let state = match (is_solved, self.at.0 < deadline_us) {
            (true, _) => TaskState::Solved,
            (false, true) => TaskState::Open,
            (false, false) => TaskState::Failed,
        };
        // A question that follows a task is shown as a question.
        let is_task = script[action].is_task() && (!is_solved || script[last].question.is_empty());
        is_task.then_some(Task { action, goal, deadline_us, state })
    }

    /// What the open task, if there is one, lets the reader do.
    pub fn allowed_moves(self) -> AllowedMoves {
        self.open_task().map_or_default(|task| self.saved.script[task].solution.allowed_moves())
    }

    /// Whether that includes this verb.
    pub fn allows(self, verb: &Verb) -> bool {
        self.allowed_moves().allows(verb)
    }

    /// Whether the reader has intervened since the open task was set.
    pub fn has_attempt(self) -> bool {
        self.departure().is_some_and(|it| it.first < self.run.interventions_done())
    }

    /// Why a task has failed, in a few short sentences.
    pub fn failure_reason(self, task: &Task) -> String {
        if !self.has_attempt() {
            let end = format_duration(task.deadline_us);
            return format!("The run ended at {end}, before you changed anything.");
        }
        let condition = match &self.saved.script[task.goal].trigger {
            Trigger::When(condition) => condition.as_str(),
            Trigger::At(_) => "",
        };
        let holds = condition.ends_with(" violated") && self.run.violations().is_empty();
        let world = self.run.world();
        let state = world
            .config()
            .system
            .diagnosis(world)
            .map(|stall| format!("{stall}."))
            .or_else(|| holds.then(|| "Every invariant still holds.".to_owned()))
            .or_else(|| self.unmet_need(condition))
            .unwrap_or_else(|| status::brief(self.timeline, NodeSet::default()).into());
        format!("The goal was not reached in time. {state}")
    }

    /// What the node that a condition is about still waits for: `c3` in `c3 acts`.
    fn unmet_need(self, condition: &str) -> Option<String> {
        let name = condition.split(' ').next()?;
        let world = self.run.world();
        let node = world.config().roster.node(name)?;
        world.process(node)?;
        let label = world.config().system.wait(world, node)?.requirements.into_iter().next()?.label;
        Some(format!("{name} still waits for this: {label}."))
    }

    /// The question or task whose answer the picture must not give away: the one at the playhead,
    /// the task that is being solved, or the one that the script is playing towards.
    pub(crate) fn open_question(self) -> Option<&'a Action> {
        let script = &self.saved.script;
        let index = match (self.task(), self.scripted_stop_here()) {
            (Some(task), _) => (task.state == TaskState::Open).then_some(task.action),
            (None, Some(here)) => Some(here),
            (None, None) => {
                let mut states = script.iter().zip(self.run.actions());
                states.position(|(it, state)| it.is_stop() && *state == ActionState::Pending)
            }
        };
        Some(&script[index?]).filter(|action| !action.question.is_empty())
    }

    /// Whether what follows the playhead could give an answer away. That is so at a question, and
    /// before one, unless the user's commands have suspended the script.
    pub fn withholds_future(self) -> bool {
        let mut actions = self.saved.script.iter().zip(self.run.actions());
        let is_ahead =
            actions.any(|(action, state)| !action.question.is_empty() && state.is_open());
        is_ahead && self.parsed.suspension.is_none() || self.withholds_diagnosis()
    }

    /// Whether the [diagnosis](crate::Inspector::diagnosis) could give an answer away. That is so at a question,
    /// and for a task until the reader has acted.
    pub fn withholds_diagnosis(self) -> bool {
        self.open_question().is_some_and(|action| match action.is_task() {
            true => !self.has_attempt(),
            false => self.scripted_stop_here().is_some(),
        })
    }
}
