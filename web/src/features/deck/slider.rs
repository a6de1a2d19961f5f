//! The slider of the current slide: its value, and the replay when it moves.

pub(crate) mod view;

use catalog::decks::slider::{SliderEnding, SliderRuns};
use catalog::decks::{Runs, scripted_stops_reached, topic};
use run_format::deck::Slide;
use view_model::{Frame, Topic};

use super::{Cursor, OpenDeck};
use crate::features::view_state::ViewState;
use crate::session::Session;
use crate::ui::effect::Effects;

/// The state of a slider.
pub(crate) struct SliderState {
    pub(crate) runs: SliderRuns,
    /// The index of the current value.
    pub(crate) index: usize,
    /// The setting with its current value, which replaces a title that may have become false.
    pub(super) title: String,
    /// The outcome of each value. Empty until the slider moves.
    outcomes: Vec<SliderEnding>,
}

impl SliderState {
    /// The slider of a slide, at the value that its script was written for.
    pub(super) fn of(slide: &Slide) -> Option<Self> {
        let runs = SliderRuns::of(slide).ok()??;
        Some(Self { index: runs.scripted, runs, title: String::new(), outcomes: Vec::new() })
    }

    pub(super) fn select(&mut self, index: usize) {
        if self.outcomes.is_empty() {
            let outcomes = system_api::in_part!(
                controls,
                fn slider_outcomes() -> fn(&SliderRuns) -> Vec<SliderEnding> {
                    SliderRuns::outcomes
                }
            );
            self.outcomes = outcomes.expect("a deck waits for the controls")(&self.runs);
        }
        (self.index, self.title) = (index, self.runs.title(index));
    }

    /// The outcome, unless it may answer a question that the script is still dealing with.
    pub(crate) fn shown_outcome(&self, frame: &Frame) -> Option<&SliderEnding> {
        let (reached, count) = scripted_stops_reached(frame);
        let has_question = frame.script.iter().any(|action| !action.question.is_empty());
        self.outcomes.get(self.index).filter(|_| !has_question || reached == count)
    }

    pub(super) fn replay(&self) -> Option<Runs> {
        Some(self.runs.replay(self.index, self.outcomes.get(self.index)?))
    }

    /// Says why the slide's own text is not shown.
    pub(super) fn subtitle(&self) -> String {
        let scripted = &self.runs.values[self.runs.scripted].label;
        format!(
            "The captions of this slide describe {scripted}, so this run is narrated as it happens."
        )
    }
}

impl OpenDeck {
    /// The lane that the slide or the outcome of its slider is about, unless it is the main one.
    pub(crate) fn topic(&self) -> Option<Topic> {
        let outcome = self.slider.as_ref().and_then(|slider| slider.outcomes.first());
        outcome.map_or_else(|| topic(self.slide()), |outcome| outcome.topic.clone())
    }

    /// The slider, if its value is not the one that the script was written for.
    pub(crate) fn moved_slider(&self) -> Option<&SliderState> {
        self.slider.as_ref().filter(|slider| slider.index != slider.runs.scripted)
    }

    /// Replays the current slide from its start, with this value of its slider.
    pub(crate) fn move_slider(
        &mut self,
        index: usize,
        session: &mut Session,
        view: &mut ViewState,
        fx: &mut Effects,
    ) {
        if let Some(slider) = self.slider.as_mut().filter(|it| index < it.runs.values.len()) {
            slider.select(index);
            self.show(Cursor::start_of(self.index), session, view, fx);
            session.play_towards_stop();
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
        let found = self.slider.as_mut().and_then(|it| Some((it.runs.position(name)?, it)));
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

    /// Whether the slider of the slide is on screen. Moving it would drop the user's faults.
    pub(crate) const fn shows_slider(&self, session: &Session) -> bool {
        self.slider.is_some() && session.first_change.is_none()
    }
}
