//! Questions and tasks: the reader's choice, the answer, and the verdict on a task.
//!
//! An answer is one more stop after the scripted stop that shows the outcome. It is no position of
//! the run, so it ends when the playhead moves.

mod quiz;
#[cfg(test)]
mod tests;
pub(crate) mod view;

use catalog::decks::{Moment, seek_time};
use playback::{Seek, TargetEvent};
use view_model::{Task, TaskState};

pub(crate) use self::quiz::Quiz;
use super::deck::{Cursor, OpenDeck};
use super::view_state::ViewState;
use crate::session::Session;
use crate::ui::effect::{Derived, Effect, Effects};
use crate::ui::intent::QuestionAction;

/// What the reader has done about the questions of the open run.
#[derive(Clone, Copy, Default)]
pub(crate) struct Answers {
    /// The index of the last question that the reader has answered, and that of the choice.
    pick: Option<(usize, usize)>,
    /// The position at which the reader has asked for the answer.
    shown_at: Option<Playhead>,
}

/// What the reader has done about a question before the program arrived.
#[derive(Clone, Copy)]
pub(crate) struct EarlyAnswer {
    /// The index of the question, and that of the choice.
    pub(crate) pick: Option<(usize, usize)>,
    /// Whether the answer is on screen.
    pub(crate) is_shown: bool,
}

/// The step, the time and the stop at the playhead.
type Playhead = (u64, u64, Option<usize>);

impl Answers {
    pub(crate) fn quiz<'a>(self, session: &'a Session, deck: Option<&OpenDeck>) -> Quiz<'a> {
        let is_paused = !session.player.is_busy() && deck.and_then(OpenDeck::card).is_none();
        Quiz {
            stops: session.runs.stops(),
            is_paused,
            is_checking: is_checking_task(session),
            answers: self,
        }
    }

    /// Continues where the reader was before the program arrived.
    pub(crate) fn take_over(&mut self, early: EarlyAnswer, session: &Session, fx: &mut Effects) {
        self.pick = early.pick;
        if early.is_shown && self.quiz(session, None).is_answer_next() {
            self.show(session, fx);
        }
        fx.invalidate(Derived::Panels);
    }

    /// Records the reader's choice, and plays on.
    pub(crate) fn pick(
        &mut self,
        choice: usize,
        session: &mut Session,
        deck: Option<&OpenDeck>,
        fx: &mut Effects,
    ) {
        let quiz = self.quiz(session, deck);
        if !quiz.choices().is_some_and(|it| it.is_open() && choice < it.texts.len()) {
            return;
        }
        self.pick = quiz.paused_action().map(|question| (question, choice));
        if quiz.is_answer_next() {
            self.show(session, fx);
        } else {
            session.play_towards_stop();
        }
        fx.push(Effect::FocusAfterRender("do-continue"));
    }

    pub(crate) fn perform(
        &mut self,
        action: QuestionAction,
        session: &mut Session,
        deck: Option<&mut OpenDeck>,
        view: &mut ViewState,
        fx: &mut Effects,
    ) {
        match action {
            QuestionAction::ShowAnswer => {
                self.show(session, fx);
                fx.push(Effect::FocusAfterRender("do-continue"));
            }
            QuestionAction::RetryTask => retry_task(session, deck, view, fx),
            QuestionAction::CheckTask => {
                let task = self.quiz(session, deck.as_deref()).paused_task(TaskState::Open);
                if let Some(Task { goal, deadline_us, .. }) = task {
                    session.seek(Seek::Until(TargetEvent::Action(goal), deadline_us), fx);
                }
            }
        }
    }

    /// Whether the reader has asked for the answer that is on screen.
    pub(crate) const fn is_shown(self) -> bool {
        self.shown_at.is_some()
    }

    /// Shows the answer that belongs to the playhead, if there is one.
    pub(crate) fn show(&mut self, session: &Session, fx: &mut Effects) {
        let quiz = self.quiz(session, None);
        self.shown_at = quiz.answer_at_playhead().map(|_| quiz.playhead());
        fx.invalidate(Derived::Panels);
    }

    pub(crate) const fn hide(&mut self, fx: &mut Effects) {
        self.shown_at = None;
        fx.invalidate(Derived::Panels);
    }

    /// Ends the answer if the playhead has left it. A question that is asked again has no pick.
    pub(crate) fn refresh(&mut self, session: &Session, deck: Option<&OpenDeck>, fx: &mut Effects) {
        if fx.take_stale(Derived::Answers) {
            *self = Self::default();
        }
        let quiz = self.quiz(session, deck);
        let here = quiz.is_paused.then(|| quiz.playhead());
        self.shown_at.take_if(|playhead| Some(*playhead) != here);
        if self.quiz(session, deck).is_asking() {
            self.pick = None;
        }
    }
}

/// Whether the run is on its way to the goal of a task, or else to its deadline.
fn is_checking_task(session: &Session) -> bool {
    let seek = session.player.pending_seek.as_ref();
    seek.is_some_and(|it| matches!(it.target, Seek::Until(TargetEvent::Action(_), _)))
}

/// Returns to the start of the task, without the reader's changes.
fn retry_task(
    session: &mut Session,
    deck: Option<&mut OpenDeck>,
    view: &mut ViewState,
    fx: &mut Effects,
) {
    let scripted_stop = session.runs.stops().scripted_stops_passed();
    if let Some(deck) = deck {
        return deck.show(Cursor { slide: deck.index, scripted_stop }, session, view, fx);
    }
    session.return_to_script(fx);
    seek_time(&mut session.runs.active.run.simulation, 0);
    OpenDeck::seek(Moment::ScriptedStop(scripted_stop), session, fx);
}
