//! Where the reader can go from the playhead.

use super::Workspace;
use crate::features::navigation::{Context, Navigation};
use crate::pane::run::Origin;
use crate::ui::intent::{Action, DialogAction, PlaybackAction, QuestionAction, RunAction};

impl Workspace {
    pub(crate) fn navigation(&self) -> Navigation {
        let (session, pane, quiz) = (&self.session, self.pane(), self.quiz());
        let frame = &pane.data.panel_frame;
        let question_action = quiz.main_action();
        let has_script = self.deck.is_some() || !frame.script.is_empty();
        let side_action = if question_action == Some(QuestionAction::RetryTask) {
            quiz.is_answer_next().then_some(QuestionAction::ShowAnswer.into())
        } else {
            (self.is_off_script() && has_script).then_some(RunAction::BackToScript.into())
        };
        let is_first_crash =
            catalog::home::is_first_crash(&pane.run.saved) && frame.faults.len() == 1;
        let is_slide = self.deck.is_some() || self.edited_slide.is_some();
        Navigation {
            frame: frame.clone(),
            context: match &self.deck {
                Some(deck) if deck.card().is_some() => Context::Card,
                Some(_) => Context::Slide,
                None => Context::Alone,
            },
            is_playing: session.player.is_playing(),
            slide_progress: self.deck.as_ref().and_then(|deck| deck.progress(session, frame)),
            is_off_script: self.is_off_script(),
            question_action,
            side_action,
            repair: pane
                .run
                .simulation
                .outcome()
                .and_then(|outcome| outcome.cancelled_repair.clone()),
            sequel: (is_first_crash && !is_slide).then_some(catalog::home::AFTER_CRASH),
            // The faults of a slide are its author's, and a talk has them already.
            offers_talk: self.is_off_script()
                && !self.view.is_lecture
                && !self.environment.is_embedded(),
            at_end: self.action_at_end(),
        }
    }

    fn action_at_end(&self) -> Action {
        match &self.deck {
            Some(deck) if deck.has_next_slide() => RunAction::NextSlide.into(),
            // An embed stays with what its host has chosen.
            _ if self.environment.is_embedded() => RunAction::StartAgain.into(),
            Some(deck) if deck.is_own => DialogAction::DeckEditor.into(),
            // Somebody's talk is no part of the course.
            Some(deck) if !deck.is_built_in() => RunAction::StartAgain.into(),
            // An author goes on to the next moment to speak about.
            None if self.edited_slide.is_some() || self.pane().run.origin == Origin::Page => {
                PlaybackAction::PlayPause.into()
            }
            Some(_) | None => DialogAction::Lessons.into(),
        }
    }
}
