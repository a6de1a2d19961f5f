//! What comes next in a talk, and what came before.
//!
//! Invariant: only [`Workspace::next`] and [`Workspace::previous`] decide that. The button shows
//! their result, the key performs it, the speaker window previews it, and an embed passes either end
//! on to its host.

#[cfg(test)]
mod tests;

use playback::{NextPausePoint, Seek};
use view_model::TaskState;

use super::Workspace;
use crate::features::deck::{Cursor, enclosing_lesson};
use crate::session::player::Mode;
use crate::ui::effect::{Effect, Effects};
use crate::ui::intent::{PlaybackAction, QuestionAction};

/// What the next press does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Next {
    /// Shows the answer that belongs to this stop.
    Answer,
    /// Plays to the next stop, or jumps there if the run is playing.
    Stop,
    /// Runs an attempt at a task to its verdict.
    Check,
    /// Starts or pauses a run that has no stop to go to.
    Play,
    Pause,
    /// Returns from the outcome of a fault to the stop at which it was made.
    Script,
    /// Opens the slide with this index.
    Slide(usize),
    /// Opens the slide after this scenario, in the lesson that has it.
    Lesson,
    End,
}

/// What a press backwards does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Previous {
    HideAnswer,
    /// Goes to the previous stop, or outside a deck to the start of the run.
    Stop,
    /// Returns from a fault to the stop at which it was made.
    Script,
    /// Opens the start of this slide, or the end of the one before.
    Slide(Cursor),
    /// Opens the slide before this scenario, in the lesson that has it.
    Lesson,
    Start,
}

impl Workspace {
    pub(crate) fn next(&self) -> Next {
        let stops = self.stops();
        // The run behind a card belongs to another slide, and a remote cannot allow code to run.
        if self.is_card() || self.deck.is_some() && stops.run().simulation.is_held() {
            return self.after_run();
        }
        if self.quiz().is_answer_next() {
            return Next::Answer;
        }
        if stops.open_task().is_some() {
            return self.next_in_task();
        }
        if stops.progress().has_next() && !self.session.is_next_stop_unreachable {
            return Next::Stop;
        }
        if self.has_script_to_return_to() {
            return Next::Script;
        }
        // A run without stops is played once, also after it has been taken to the workbench.
        let is_unplayed =
            self.deck.as_ref().is_some_and(|deck| deck.is_at_slide_start(&self.session));
        if !stops.exist() && (is_unplayed || self.talk().is_some()) {
            return self.play_or_pause();
        }
        if self.session.is_next_stop_unreachable && !self.is_in_talk() {
            return self.play_or_pause();
        }
        self.after_run()
    }

    fn next_in_task(&self) -> Next {
        let (stops, player) = (self.stops(), &self.session.player);
        if self.quiz().is_checking {
            return Next::Check;
        }
        let is_attempted = stops.script().has_attempt();
        // A remote cannot solve a task, so a talk skips one that nobody has begun.
        let is_skipped = self.is_in_talk() && self.session.first_change.is_none();
        if is_skipped || stops.task_state() == Some(TaskState::Failed) {
            return self.after_run();
        }
        let has_consequence = stops.run().simulation.captions().upcoming_stop().is_some();
        if has_consequence || self.session.runs.is_planning() {
            return Next::Stop;
        }
        // A jump would use up the time that is left to solve the task.
        if !is_attempted || player.mode == Mode::Playing {
            return self.play_or_pause();
        }
        if player.is_playing() || matches!(stops.find_next(), NextPausePoint::At(_)) {
            Next::Stop
        } else {
            Next::Check
        }
    }

    /// What follows once the run has nothing more to show.
    fn after_run(&self) -> Next {
        match &self.deck {
            Some(deck) if deck.has_next_slide() => Next::Slide(deck.index + 1),
            None if self.continues_in_lesson() => Next::Lesson,
            Some(_) | None => Next::End,
        }
    }

    fn play_or_pause(&self) -> Next {
        if self.session.player.is_playing() { Next::Pause } else { Next::Play }
    }

    /// Whether other slides surround the run: those of its deck, or those of its host.
    const fn is_in_talk(&self) -> bool {
        self.deck.is_some() || self.environment.is_embedded()
    }

    /// Whether this is a built-in scenario in the lecture view, which pages on into its lesson.
    fn continues_in_lesson(&self) -> bool {
        self.view.is_lecture
            && !self.environment.is_embedded()
            && !self.session.player.is_playing()
            && enclosing_lesson(&self.session).is_some()
    }

    pub(crate) fn previous(&self) -> Previous {
        if self.answers.is_shown() {
            return Previous::HideAnswer;
        }
        let stops = self.stops().progress();
        let Some(deck) = &self.deck else {
            return if 0 < self.session.at_us() || 0 < stops.previous() {
                Previous::Stop
            } else if self.continues_in_lesson() {
                Previous::Lesson
            } else {
                Previous::Start
            };
        };
        if !self.is_card() {
            // A new fault replaces the stops of the slide's own faults, so they are no way back.
            let is_at_fault =
                self.session.first_change.is_some_and(|left| self.session.at_us() == left.at_us);
            if is_at_fault && deck.own_suspension_us.is_some() {
                return Previous::Script;
            }
            let is_past_fault = self.stops().what_if().is_some()
                && self.session.first_change.is_some_and(|left| left.at_us < self.session.at_us());
            if is_past_fault || 0 < deck.stops.number(stops.previous()) {
                return Previous::Stop;
            }
            if !deck.skips_start(&self.view) && !deck.is_at_slide_start(&self.session) {
                return Previous::Slide(Cursor::start_of(deck.index));
            }
        }
        match deck.index.checked_sub(1) {
            Some(slide) => Previous::Slide(Cursor::end_of(slide)),
            None => Previous::Start,
        }
    }

    /// Moves the playhead, or turns the slide.
    pub(crate) fn perform_playback(&mut self, action: PlaybackAction, fx: &mut Effects) {
        use PlaybackAction::{
            NextPausePoint, PlayPause, PreviousPausePoint, StepBack, StepForward,
        };
        // Space must not play past an answer, and a card has no run to play or step.
        let skips_answer = action == PlayPause
            && self.quiz().is_answer_next()
            && self.stops().open_task().is_none();
        let turns_card = self.is_card() && matches!(action, PlayPause | StepForward);
        if action == NextPausePoint || skips_answer || turns_card {
            self.go_forward(fx);
        } else if action == PreviousPausePoint || self.is_card() && action == StepBack {
            self.go_back(fx);
        } else if self.playground().is_some() && action == StepForward {
            self.session.seek(Seek::NextNotable, fx);
        } else if self.playground().is_some() && action == StepBack {
            self.session.seek(Seek::PreviousNotable, fx);
        } else {
            self.session.perform(action, fx);
        }
    }

    fn go_forward(&mut self, fx: &mut Effects) {
        self.clear_selection_for_stop(fx);
        self.session.activate_run_with_stops(fx);
        match self.next() {
            Next::Answer => self.perform_question_action(QuestionAction::ShowAnswer, fx),
            Next::Stop => self.session.next_stop(fx),
            Next::Check => self.perform_question_action(QuestionAction::CheckTask, fx),
            Next::Play => self.session.play(),
            Next::Pause => self.session.pause(fx),
            Next::Script => self.return_to_script(fx),
            Next::Slide(index) => self.enter_slide(index, fx),
            Next::Lesson => {
                if let Some((lesson, slide)) = enclosing_lesson(&self.session) {
                    self.open_deck(lesson, Some(Cursor::start_of(slide)), fx);
                    self.enter_slide(slide + 1, fx);
                }
            }
            Next::End if self.environment.is_embedded() => fx.push(Effect::PassKey("PageDown")),
            Next::End => {}
        }
    }

    fn go_back(&mut self, fx: &mut Effects) {
        self.clear_selection_for_stop(fx);
        self.session.activate_run_with_stops(fx);
        match self.previous() {
            Previous::HideAnswer => return self.answers.hide(fx),
            Previous::Script => return self.return_to_script(fx),
            Previous::Start if self.environment.is_embedded() => {
                return fx.push(Effect::PassKey("PageUp"));
            }
            Previous::Start => return,
            Previous::Stop => self.session.seek(Seek::PreviousPausePoint, fx),
            Previous::Slide(cursor) => {
                if let Some(deck) = &mut self.deck {
                    deck.show(cursor, &mut self.session, &mut self.view, fx);
                }
            }
            Previous::Lesson => {
                if let Some((lesson, slide)) = enclosing_lesson(&self.session) {
                    self.open_deck(lesson, Some(Cursor::end_of(slide.saturating_sub(1))), fx);
                }
            }
        }
        // An answer is the last thing that its stop shows, so on the way back it is the first.
        self.answers.refresh(&self.session, self.deck.as_ref(), fx);
        if self.quiz().is_answer_next() {
            self.answers.show(&self.session, fx);
        }
    }

    /// In the simple player, the faults of a selected node would hide the choices of the next stop.
    pub(super) fn clear_selection_for_stop(&mut self, fx: &mut Effects) {
        if self.view.is_simple() {
            self.view.select(None, &mut self.session.runs.active, fx);
        }
    }
}
