//! The slider of the current slide: its value, and the replay when it moves.

use catalog::decks::Runs;
use catalog::decks::slider::{Outcome, Scale};
use run_format::deck::Slide;

use super::{Cursor, OpenDeck};
use crate::app::effect::Effects;
use crate::app::session::Session;
use crate::app::view_state::ViewState;

/// The state of a slider.
pub(crate) struct SliderState {
    pub(crate) scale: Scale,
    /// The index of the current value.
    pub(crate) index: usize,
    /// The setting with its current value, which replaces a title that may have become false.
    pub(super) title: String,
    /// The outcome of each value. Empty until the slider moves, because the outcome may be the
    /// answer to a question of the slide.
    outcomes: Vec<Outcome>,
}

impl SliderState {
    /// The slider of a slide, at the value that its script was written for.
    pub(super) fn of(slide: &Slide) -> Option<Self> {
        let scale = Scale::of(slide).ok()??;
        Some(Self { index: scale.scripted, scale, title: String::new(), outcomes: Vec::new() })
    }

    pub(super) fn select(&mut self, index: usize) {
        if self.outcomes.is_empty() {
            self.outcomes = self.scale.outcomes();
        }
        (self.index, self.title) = (index, self.scale.title(index));
    }

    pub(crate) fn outcome(&self) -> Option<&Outcome> {
        self.outcomes.get(self.index)
    }

    pub(super) fn runs(&self) -> Option<Runs> {
        Some(self.scale.replay(self.index, self.outcome()?))
    }

    /// Says why the slide's own text is not shown.
    pub(super) fn subtitle(&self) -> String {
        let scripted = &self.scale.values[self.scale.scripted].label;
        format!(
            "The captions of this slide describe {scripted}, so this run is narrated as it happens."
        )
    }
}

impl OpenDeck {
    /// The slider, if its value is not the one that the script was written for.
    pub(crate) fn moved_slider(&self) -> Option<&SliderState> {
        self.slider.as_ref().filter(|slider| slider.index != slider.scale.scripted)
    }

    /// Replays the current slide from its start, with this value of its slider.
    pub(crate) fn move_slider(
        &mut self,
        index: usize,
        session: &mut Session,
        view: &mut ViewState,
        fx: &mut Effects,
    ) {
        if let Some(slider) = self.slider.as_mut().filter(|it| index < it.scale.values.len()) {
            slider.select(index);
            self.show(Cursor::start_of(self.index), session, view, fx);
            session.continue_lesson(fx);
        }
    }

    /// Shows a position with the value that has this name in a link. The error is a message for
    /// the user.
    pub(crate) fn show_with_value(
        &mut self,
        name: &str,
        cursor: Cursor,
        session: &mut Session,
        view: &mut ViewState,
        fx: &mut Effects,
    ) -> Result<(), String> {
        let found = self.slider.as_mut().and_then(|it| Some((it.scale.position(name)?, it)));
        let (index, slider) = found.ok_or_else(|| {
            format!(
                "Slide {} has no slider with the value “{name}”, so it shows its own run",
                cursor.slide + 1
            )
        })?;
        slider.select(index);
        self.show(cursor, session, view, fx);
        Ok(())
    }
}
