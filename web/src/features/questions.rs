//! Questions and tasks: the reader's choice, the answer, and the verdict on a task.
//!
//! An answer is one more stop after the pause point that shows the outcome. It is no position of
//! the run, so it ends when the playhead moves.

#[cfg(test)]
mod tests;
pub(crate) mod view;

use catalog::decks::{Moment, seek_time};
use playback::{NextPausePoint, Seek, TargetEvent};
use run_format::Action as ScriptAction;
use run_format::solution::{last_question, reveal_point};
use view_model::{Task, TaskState};

use self::view::{Choices, Verdict, VerdictKind};
use super::deck::{Cursor, OpenDeck};
use crate::ui::effect::{Derived, Effect, Effects};
use crate::ui::intent::Action;
use crate::workspace::Workspace;

/// What the reader has done about the questions of the open run.
#[derive(Default)]
pub(crate) struct Answers {
    /// The index of the last question that the reader has answered, and that of the choice.
    pick: Option<(usize, usize)>,
    /// The position at which the reader has asked for the answer.
    shown_at: Option<Playhead>,
}

/// The step, the time and the pause point at the playhead.
type Playhead = (u64, u64, Option<usize>);

impl Workspace {
    fn script(&self) -> &[ScriptAction] {
        self.pane().run.simulation.script().actions()
    }

    fn playhead(&self) -> Playhead {
        let frame = &self.pane().data.frame;
        (frame.position.step, frame.position.at_us, frame.pause_point)
    }

    /// Whether the run is on screen and paused. The run behind a title card is not.
    fn is_paused_on_run(&self) -> bool {
        !self.session.player.is_busy() && self.deck.as_ref().and_then(OpenDeck::card).is_none()
    }

    fn paused_action(&self) -> Option<usize> {
        self.pane().data.frame.pause_point.filter(|_| self.is_paused_on_run())
    }

    fn paused_task(&self, state: TaskState) -> Option<Task> {
        self.pane()
            .run
            .simulation
            .script()
            .task()
            .filter(|task| task.state == state && self.is_paused_on_run())
    }

    /// The index of the question whose answer belongs to the playhead, or of a failed task that has
    /// an answer.
    fn answer_at_playhead(&self) -> Option<usize> {
        let script = self.script();
        if let Some(task) = self.paused_task(TaskState::Failed) {
            return script[task.action].solution.explanation().map(|_| task.action);
        }
        let here = self.paused_action()?;
        last_question(script, here).filter(|it| reveal_point(script, *it) == Some(here))
    }

    /// Like [`Self::answer_at_playhead`], if it is on screen. A pause point without a text shows it at once.
    fn shown_answer(&self) -> Option<usize> {
        let action = self.paused_action().map(|here| &self.script()[here]);
        let is_silent = action.is_some_and(|it| it.caption.is_empty() && it.question.is_empty());
        self.answer_at_playhead().filter(|_| is_silent || self.session.answers.shown_at.is_some())
    }

    /// Whether the next stop is an answer.
    pub(crate) fn is_answer_next(&self) -> bool {
        self.answer_at_playhead().is_some() && self.shown_answer().is_none()
    }

    /// Whether the run waits at a question that is not a task.
    pub(crate) fn is_asking(&self) -> bool {
        let action = self.paused_action().map(|here| &self.script()[here]);
        action.is_some_and(|it| !it.question.is_empty() && !it.is_task())
            && self.shown_answer().is_none()
    }

    /// The choices of the question that is being asked or answered, if it has any.
    pub(crate) fn choices(&self) -> Option<Choices> {
        let answered = self.shown_answer();
        let question = answered.or(self.paused_action())?;
        let solution = &self.script()[question].solution;
        let pick = self.session.answers.pick.filter(|(index, _)| *index == question);
        (!solution.choices.is_empty()).then(|| Choices {
            texts: solution.choices.clone(),
            picked: pick.map(|(_, choice)| choice),
            correct: answered.and(solution.correct),
        })
    }

    /// The answer on screen, or else the end of a task.
    pub(crate) fn verdict(&self) -> Option<Verdict> {
        let (script, simulation) = (self.script(), &self.pane().run.simulation);
        let verdict = |kind, index: usize, reason: &str| Verdict {
            kind,
            question: script[index].question.clone().into(),
            reason: reason.to_owned().into(),
            hint: None,
        };
        if let Some(question) = self.shown_answer() {
            let kind = match self.choices().and_then(|it| it.picked.zip(it.correct)) {
                Some((picked, correct)) if picked == correct => VerdictKind::Correct,
                Some(_) => VerdictKind::Incorrect,
                None => VerdictKind::Answer,
            };
            return Some(verdict(kind, question, script[question].solution.explanation()?));
        }
        if let Some(task) = self.paused_task(TaskState::Solved) {
            return Some(verdict(VerdictKind::Solved, task.action, &script[task.goal].caption));
        }
        let task = self.paused_task(TaskState::Failed)?;
        let hint = Some(script[task.action].solution.hint.clone()).filter(|it| !it.is_empty());
        let reason = simulation.script().failure_reason(&task);
        Some(Verdict {
            hint: hint.map(Into::into),
            ..verdict(VerdictKind::NotSolved, task.action, &reason)
        })
    }

    /// The action that replaces Continue, if an answer or the end of a task comes next.
    pub(crate) fn question_action(&self) -> Option<Action> {
        if self.paused_task(TaskState::Failed).is_some() {
            return Some(Action::RetryTask);
        }
        if self.is_answer_next() && !self.choices().is_some_and(|it| it.is_open()) {
            return Some(Action::ShowAnswer);
        }
        let is_attempted = self.paused_task(TaskState::Open).is_some()
            && self.pane().run.simulation.script().has_attempt();
        let runs = &self.session.runs;
        let has_stop_left = || {
            runs.is_planning()
                || matches!(runs.active.find_next_pause_point(), NextPausePoint::At(_))
        };
        (is_attempted && !has_stop_left()).then_some(Action::CheckTask)
    }

    /// Records the reader's choice, and plays on.
    pub(crate) fn pick(&mut self, choice: usize, fx: &mut Effects) {
        if !self.choices().is_some_and(|it| it.is_open() && choice < it.texts.len()) {
            return;
        }
        self.session.answers.pick = self.paused_action().map(|question| (question, choice));
        if self.is_answer_next() {
            self.show_answer(fx);
        } else {
            self.session.play_towards_pause_point(fx);
        }
        fx.push(Effect::FocusAfterRender("do-continue"));
    }

    /// Performs an action that has its own meaning at an answer or in a task, and returns whether
    /// it has one.
    pub(crate) fn handle_in_question(&mut self, action: Action, fx: &mut Effects) -> bool {
        let is_forward = matches!(action, Action::NextPausePoint | Action::Continue);
        let has_failed = self.paused_task(TaskState::Failed).is_some();
        if (is_forward || action == Action::PlayPause && !has_failed) && self.is_answer_next() {
            self.show_answer(fx);
        } else if action == Action::PreviousPausePoint && self.session.answers.shown_at.is_some() {
            self.session.answers.shown_at = None;
            fx.invalidate(Derived::Panels);
        } else if is_forward && has_failed && self.deck.is_some() {
            self.handle_in_deck(Action::NextSlide, fx);
        } else if is_forward && self.is_checking_task() {
            // A second press of the clicker must not replace the check by playback.
        } else if is_forward && self.question_action() == Some(Action::CheckTask) {
            self.check_task(fx);
        } else {
            return false;
        }
        true
    }

    pub(crate) fn show_answer(&mut self, fx: &mut Effects) {
        self.session.answers.shown_at = self.answer_at_playhead().map(|_| self.playhead());
        fx.invalidate(Derived::Panels);
        fx.push(Effect::FocusAfterRender("do-continue"));
    }

    /// Ends the answer if the playhead has left it. A question that is asked again has no pick.
    pub(crate) fn refresh_answer(&mut self) {
        let here = self.is_paused_on_run().then(|| self.playhead());
        self.session.answers.shown_at.take_if(|playhead| Some(*playhead) != here);
        if self.is_asking() {
            self.session.answers.pick = None;
        }
    }

    /// Goes to the goal of the open task, or else to its deadline.
    pub(crate) fn check_task(&mut self, fx: &mut Effects) {
        if let Some(Task { goal, deadline_us, .. }) = self.paused_task(TaskState::Open) {
            self.session.seek(Seek::Until(TargetEvent::Action(goal), deadline_us), fx);
        }
    }

    fn is_checking_task(&self) -> bool {
        let seek = self.session.player.pending_seek.as_ref();
        seek.is_some_and(|it| matches!(it.target, Seek::Until(TargetEvent::Action(_), _)))
    }

    /// Returns to the start of the task, without the reader's changes.
    pub(crate) fn retry_task(&mut self, fx: &mut Effects) {
        let pause_point = self.pane().pause_points_passed();
        if let Some(deck) = &mut self.deck {
            let cursor = Cursor { slide: deck.index, pause_point };
            return deck.show(cursor, &mut self.session, &mut self.view, fx);
        }
        self.session.return_to_script(fx);
        seek_time(&mut self.session.runs.active.run.simulation, 0);
        OpenDeck::seek(Moment::PausePoint(pause_point), &mut self.session, fx);
    }
}
