//! What the page shows of the algorithm beside the picture: the code of a slide, or the rules of a
//! system.

use publish::listing::Excerpt;
use run_format::deck::ShownCode;
use system_api::Playground;
use view_model::CodeLine;

use super::{Environment, Workspace};
use crate::features::deck::OpenDeck;
use crate::features::questions::Quiz;
use crate::features::rules::has_rules;
use crate::features::view_state::ViewState;
use crate::pane::Pane;
use crate::session::Session;

/// What that is decided from.
pub(crate) struct Algorithm<'a> {
    session: &'a Session,
    /// The active one.
    pane: &'a Pane,
    deck: Option<&'a OpenDeck>,
    view: &'a ViewState,
    environment: &'a Environment,
    quiz: Quiz<'a>,
    playground: Option<&'static Playground>,
    is_home: bool,
}

impl Workspace {
    pub(crate) fn algorithm(&self) -> Algorithm<'_> {
        Algorithm {
            session: &self.session,
            pane: self.pane(),
            deck: self.deck.as_ref(),
            view: &self.view,
            environment: &self.environment,
            quiz: self.quiz(),
            playground: self.playground(),
            is_home: self.is_home,
        }
    }
}

impl<'a> Algorithm<'a> {
    /// What the current slide shows of its program, if anything.
    pub(crate) fn shown_code(&self) -> Option<&'a ShownCode> {
        let deck = self.deck.filter(|_| self.has_slide_program())?;
        deck.own_code().or(deck.is_code_requested.then_some(&ShownCode::Running))
    }

    /// Whether the current slide has a program, which it shows only on request.
    pub(crate) fn offers_code(&self) -> bool {
        self.has_slide_program()
            && !self.environment.is_embedded()
            && self.deck.is_some_and(|deck| deck.own_code().is_none())
    }

    /// The lines of code on the current slide.
    pub(crate) fn excerpt(&self) -> Option<Excerpt> {
        let running = &self.pane.data.panel_frame.running_lines;
        Excerpt::new(self.pane.run.program()?, self.shown_code()?, running)
    }

    /// The run behind a title card belongs to another slide.
    fn has_slide_program(&self) -> bool {
        self.deck.is_some_and(|deck| deck.card().is_none()) && self.pane.run.program().is_some()
    }

    /// Whether the run on screen has rules, which the user can open.
    pub(crate) fn offers_rules(&self) -> bool {
        has_rules(self.pane) && self.deck.and_then(OpenDeck::card).is_none() && !self.is_home
    }

    pub(crate) fn shows_rules(&self) -> bool {
        // They would give the answer to a question away.
        self.view.rules.is_open && self.offers_rules() && !self.quiz.is_asking()
    }

    /// The lines that the injected bug changes, where they stand above the picture. A lesson, a
    /// playground and a comparison need the room, and name the bug in their own way.
    pub(crate) fn changed_lines(&self) -> &'a [CodeLine] {
        let pane = self.pane;
        let has_room = self.deck.is_none()
            && self.playground.is_none()
            && self.session.runs.comparison.is_none();
        if has_room && pane.data.frame.bug.is_some() && !pane.data.frame.is_bug_hidden {
            pane.run.changed_lines()
        } else {
            &[]
        }
    }
}
