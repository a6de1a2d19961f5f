//! Suspends the script when the user changes the run, and returns to it.

use protocol::Micros;
use run_format::{Action, SavedRun, Suspension, Trigger};
use sim::Choice;
use system_api::Node;
use verify::ActionState;
use view_model::ScriptAction;

use super::Simulation;

/// What a fault or a write does to the rest of the script.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ScriptEffect {
    Continue,
    Suspend,
}

impl Simulation {
    /// The times of the pause points that the user has added. A suspension keeps them.
    pub fn added_pause_points(&mut self) -> &mut Vec<u64> {
        &mut self.added_pause_points
    }

    /// Undoes the suspension or the attempt at a task, with all interventions since.
    pub fn return_to_script(&mut self) {
        if let Some(episode) = self.episode() {
            while episode.first < self.script.interventions.len() && self.undo().is_ok() {}
        }
        if let Some(suspension) = self.script.suspension.take() {
            self.return_to(suspension.at_us, suspension.nth);
            self.show_captions(suspension.pause_points.into());
        }
    }

    /// The action of the task that the reader is solving.
    pub(super) fn open_task(&self) -> Option<usize> {
        self.run.pause_points().last().copied().filter(|it| self.saved.script[*it].is_task())
    }

    /// The suspension that this choice makes at the playhead. A read makes none, and neither does
    /// an attempt at a task, which the script expects.
    pub(super) fn suspension_by(&self, choice: &Choice<Node>) -> Option<Suspension> {
        let is_read = matches!(choice, Choice::Command(_, command)
            if self.system.command_line().is_some_and(|it| it.is_read(command)));
        if is_read || self.expects_intervention() || !self.has_script_to_suspend() {
            return None;
        }
        let here = self.saved();
        Some(Suspension {
            at_us: here.at_us,
            nth: here.nth,
            pause_points: u16::try_from(self.run.pause_points().len())
                .expect("a script has few actions"),
            kept_us: self.added_pause_points.clone(),
        })
    }

    /// Whether a task is open, or is the next pause point.
    fn expects_intervention(&self) -> bool {
        let mut actions = self.saved.script.iter().zip(self.run.actions());
        let next = actions.find(|(action, state)| action.is_pause_point() && state.is_open());
        self.open_task().is_some() || next.is_some_and(|(action, _)| action.is_task())
    }

    /// Whether the script tells a story of its author's, or has a fault left.
    fn has_script_to_suspend(&self) -> bool {
        self.saved.script.iter().zip(self.run.actions()).any(|(action, state)| {
            let is_added =
                matches!(action.trigger, Trigger::At(us) if self.added_pause_points.contains(&us));
            let is_told = action.is_pause_point() || !action.caption.is_empty();
            let is_fault = || {
                !action.command().is_empty() && self.run.is_request(action.command()) != Some(true)
            };
            is_told && !is_added || state.is_open() && is_fault()
        })
    }

    /// Shows the captions at the playhead until this many pause points are reached.
    pub(super) fn show_captions(&mut self, pause_points: usize) {
        while self.run.pause_points().len() < pause_points
            && self.run.show_caption(&self.script, self.at)
        {}
        self.record_pause_points();
    }

    /// Takes the captions from the requests that a suspended run still sends.
    pub(super) fn mark_rescheduled(&self, actions: &mut [ScriptAction]) {
        for (index, action) in actions.iter_mut().enumerate() {
            if self.run.rescheduled(index).is_some() {
                (action.caption, action.pause_point) = Default::default();
            }
        }
    }

    /// The same run without a suspension: its script has only the actions that the run keeps.
    pub(super) fn without_suspension(&self, saved: SavedRun) -> SavedRun {
        let kept = saved.script.iter().enumerate().filter_map(|(index, action)| {
            let timed = |at: Micros| Action::new(Trigger::At(at.0), &action.statement, "");
            let is_left_out = self.run.actions()[index] == ActionState::Suspended;
            self.run
                .rescheduled(index)
                .map(timed)
                .or_else(|| (!is_left_out).then(|| action.clone()))
        });
        let script = kept.collect();
        SavedRun { script, suspension: None, ..saved }
    }
}
