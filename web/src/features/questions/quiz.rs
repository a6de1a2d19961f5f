//! What is asked, answered or judged at the playhead.

use run_format::Action as ScriptAction;
use run_format::solution::{last_question, reveal_point};
use view_model::{Task, TaskState};

use super::view::{Choices, Verdict, VerdictKind};
use super::{Answers, Playhead};
use crate::session::stops::Stops;

/// The questions at the playhead, with the reader's answers.
pub(crate) struct Quiz<'a> {
    pub(super) stops: Stops<'a>,
    /// Whether the run is on screen and paused. The run behind a title card is not.
    pub(super) is_paused: bool,
    /// Whether the run is on its way to the verdict on a task.
    pub(crate) is_checking: bool,
    pub(super) answers: Answers,
}

impl Quiz<'_> {
    fn script(&self) -> &[ScriptAction] {
        self.stops.script().actions()
    }

    pub(super) fn playhead(&self) -> Playhead {
        let frame = self.stops.frame();
        (frame.position.step, frame.position.at_us, frame.scripted_stop)
    }

    pub(super) fn paused_action(&self) -> Option<usize> {
        self.stops.scripted_stop().filter(|_| self.is_paused)
    }

    pub(super) fn paused_task(&self, state: TaskState) -> Option<Task> {
        self.stops.script().task().filter(|task| task.state == state && self.is_paused)
    }

    /// The index of the question whose answer belongs to the playhead, or of a failed task that has
    /// an answer.
    pub(super) fn answer_at_playhead(&self) -> Option<usize> {
        let script = self.script();
        if let Some(task) = self.paused_task(TaskState::Failed) {
            return script[task.action].solution.explanation().map(|_| task.action);
        }
        let here = self.paused_action()?;
        last_question(script, here).filter(|it| reveal_point(script, *it) == Some(here))
    }

    /// Like [`Self::answer_at_playhead`], if it is on screen. A stop without a text shows it at once.
    fn shown_answer(&self) -> Option<usize> {
        let action = self.paused_action().map(|here| &self.script()[here]);
        let is_silent = action.is_some_and(|it| it.caption.is_empty() && it.question.is_empty());
        self.answer_at_playhead().filter(|_| is_silent || self.answers.shown_at.is_some())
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
        let pick = self.answers.pick.filter(|(index, _)| *index == question);
        (!solution.choices.is_empty()).then(|| Choices {
            texts: solution.choices.clone(),
            picked: pick.map(|(_, choice)| choice),
            correct: answered.and(solution.correct),
        })
    }

    /// The answer on screen, or else the end of a task.
    pub(crate) fn verdict(&self) -> Option<Verdict> {
        let script = self.script();
        let verdict = |kind, index: usize, reason: &str| Verdict {
            kind,
            question: script[index].shown_question().into(),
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
        let hint = Some(script[task.action].solution.hints.join(" ")).filter(|it| !it.is_empty());
        let reason = self.stops.script().failure_reason(&task);
        Some(Verdict {
            hint: hint.map(Into::into),
            ..verdict(VerdictKind::NotSolved, task.action, &reason)
        })
    }
}
