//! An open deck: its current slide, and the navigation between slides.

pub(crate) mod card;
pub(crate) mod figure;
mod link;
pub(crate) mod progress;
pub(crate) mod slider;
#[cfg(test)]
mod tests;

use catalog::decks::stops::Counter;
use catalog::decks::{self, Moment, Runs, seek_time};
use catalog::links::DECK_IN_STORAGE;
use playback::NextPausePoint;
use run_format::deck::{Card, Content, Deck, ShownCode, Slide};
use run_format::{Arrangement, SavedRun};
use view_model::Frame;

pub(crate) use self::card::slide_counter;
use self::slider::SliderState;
use super::view_state::ViewState;
use crate::base::ByAddress;
use crate::pane::run::{Origin, Run};
use crate::session::Session;
use crate::session::player::Mode;
use crate::ui::effect::{Derived, Effects};
use crate::ui::intent::{Action, PlaybackAction, RunAction};

/// A deck that is being presented.
pub(crate) struct OpenDeck {
    pub(crate) deck: ByAddress<Deck>,
    /// Its name, if it is a deck of the course.
    built_in: Option<&'static str>,
    /// Whether it is the user's own talk, whose later changes it follows.
    pub(crate) is_own: bool,
    /// The title of each slide.
    pub(crate) titles: ByAddress<Vec<String>>,
    /// The id of each slide.
    ids: Vec<String>,
    /// The index of the current slide.
    pub(crate) index: usize,
    /// The subtitle of the current slide.
    pub(crate) subtitle: String,
    /// The slider of the current slide.
    pub(crate) slider: Option<SliderState>,
    /// The fragment of the deck's link. `None` if the deck is too long for a link.
    pub(crate) link: Option<String>,
    /// Whether the reader has asked for the code of the current slide.
    pub(crate) is_code_requested: bool,
    /// The stop that a link has asked for. A run whose code is not allowed yet cannot go there.
    pub(crate) linked_stop: Option<usize>,
    /// Numbers the stops of the current slide.
    stops: Counter,
    /// Whether the current slide has stops, but none at its start.
    has_empty_start: bool,
}

/// A position in a deck.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Cursor {
    /// The index of the slide.
    pub(crate) slide: usize,
    /// The number of the pause point, or 0 for the start of the slide.
    pub(crate) pause_point: usize,
}

impl Cursor {
    pub(crate) const fn start_of(slide: usize) -> Self {
        Self { slide, pause_point: 0 }
    }

    pub(super) const fn end_of(slide: usize) -> Self {
        Self { slide, pause_point: usize::MAX }
    }
}

impl OpenDeck {
    /// A deck whose first slide is yet to be shown.
    pub(crate) fn new(deck: Deck, link: Option<String>) -> Self {
        Self {
            titles: ByAddress::new(deck.slides.iter().map(decks::title).collect()),
            built_in: decks::name(&deck),
            is_own: false,
            ids: deck.ids(),
            slider: deck.slides.first().and_then(SliderState::of),
            deck: ByAddress::new(deck),
            index: 0,
            subtitle: String::new(),
            link,
            is_code_requested: false,
            linked_stop: None,
            stops: Counter::default(),
            has_empty_start: false,
        }
    }

    pub(crate) const fn is_built_in(&self) -> bool {
        self.built_in.is_some()
    }

    pub(crate) fn slide(&self) -> &Slide {
        &self.deck.slides[self.index]
    }

    /// The current slide, if it is a title card.
    pub(crate) fn card(&self) -> Option<&Card> {
        if let Content::Card(card) = &self.slide().content { Some(card) } else { None }
    }

    /// The code that the current slide shows without being asked.
    pub(crate) fn own_code(&self) -> Option<&ShownCode> {
        self.slide().code.as_ref().filter(|code| **code != ShownCode::None)
    }

    /// The slide whose picture stands beside the current one, if that is the opening card.
    pub(crate) fn cover(&self) -> Option<&Slide> {
        if self.index == 0 { decks::cover_of_card(&self.deck) } else { None }
    }

    /// The title of the current slide, or on a title card that of the deck.
    pub(crate) fn title(&self) -> &str {
        if let Some(slider) = self.moved_slider() {
            return &slider.title;
        }
        if self.card().is_some() { &self.deck.title } else { &self.titles[self.index] }
    }

    /// The slide number, as in `3 of 7`.
    pub(crate) fn counter(&self) -> String {
        format!("{} of {}", self.index + 1, self.deck.slides.len())
    }

    /// How many stops of the current slide a frame has reached, and how many there are. `None` once
    /// the presenter has suspended the script, because the consequences have their own numbers.
    pub(crate) fn progress(&self, session: &Session, frame: &Frame) -> Option<(usize, usize)> {
        if session.first_change.is_none() {
            return Some(self.stops.read(frame));
        }
        let is_suspended = frame.what_if.is_some_and(|it| it.is_suspended);
        (!is_suspended).then(|| self.stops.read_pause_points(frame))
    }

    pub(crate) fn has_next_slide(&self) -> bool {
        self.index + 1 < self.deck.slides.len()
    }

    /// The fragment of a link to the current position, without the presenter's changes.
    pub(crate) fn fragment(&self, session: &Session) -> String {
        let passed =
            session.first_change.unwrap_or_else(|| session.runs.active.pause_points_passed());
        let frame = &session.runs.active.data.frame;
        let stop = self.stops.read(frame).0;
        let is_generated =
            frame.pause_point.is_none() && frame.what_if.is_some_and(|it| 0 < it.reached);
        let is_pause_point = stop == passed && !is_generated;
        // Every release knows `pause`, but it counts from the start of the run, and only the script.
        let place = match self.card() {
            Some(_) => "pause=0".to_owned(),
            None if session.first_change.is_some() || is_pause_point => format!("pause={passed}"),
            None => format!("stop={stop}"),
        };
        let deck = self.link.as_deref().unwrap_or(DECK_IN_STORAGE);
        format!("#{deck}{}&{place}", self.slide_parameters())
    }

    /// Shows a position, paused. A slide that does not exist is ignored.
    pub(crate) fn show(
        &mut self,
        cursor: Cursor,
        session: &mut Session,
        view: &mut ViewState,
        fx: &mut Effects,
    ) {
        let Some(slide) = self.deck.slides.get(cursor.slide) else { return };
        if cursor.slide != self.index {
            (self.index, self.slider) = (cursor.slide, SliderState::of(slide));
            self.is_code_requested = false;
        }
        self.subtitle =
            self.moved_slider().map_or_else(|| decks::subtitle(slide), SliderState::subtitle);
        (session.first_change, view.explanation.content) = (None, None);
        self.linked_stop = None;
        session.pause(fx);
        fx.invalidate(Derived::Title);
        fx.invalidate(Derived::SavedRun);
        let result = self.load_runs(session, view, fx);
        (self.stops, self.has_empty_start) = (Counter::default(), false);
        let Some(runs) = fx.report(result).flatten() else { return };
        if let Some(cover) = self.cover() {
            view.pin_arrangement(Some(Arrangement::Cluster));
            decks::seek_cover(&mut session.runs.active.run.simulation, cover);
            return Self::arrive(session, fx);
        }
        if self.card().is_some() {
            return;
        }
        view.pin_arrangement(slide.view);
        seek_time(&mut session.runs.active.run.simulation, slide.start_us);
        session.refresh_frames();
        let start = &session.runs.active.data.frame;
        self.stops = Counter::new(&runs, start);
        self.has_empty_start = !self.stops.is_at_stop(start) && 0 < self.stops.read(start).1;
        Self::seek(Moment::PausePoint(cursor.pause_point), session, fx);
    }

    /// Goes to a slide. The simple player begins at its first stop, where there is something to see.
    pub(crate) fn enter(
        &mut self,
        slide: usize,
        session: &mut Session,
        view: &mut ViewState,
        fx: &mut Effects,
    ) {
        self.show(Cursor::start_of(slide), session, view, fx);
        if self.index == slide && self.skips_start(view) {
            self.seek_stop(1, session, fx);
        }
    }

    const fn skips_start(&self, view: &ViewState) -> bool {
        self.has_empty_start && view.is_simple()
    }

    /// Shows the start of the current slide with new runs, and plays to its first pause point.
    pub(crate) fn restart_slide(
        &mut self,
        session: &mut Session,
        view: &mut ViewState,
        fx: &mut Effects,
    ) {
        self.slider = SliderState::of(self.slide());
        self.show(Cursor::start_of(self.index), session, view, fx);
        session.continue_lesson(fx);
    }

    /// Moves on from the start of the current slide.
    pub(crate) fn seek(moment: Moment, session: &mut Session, fx: &mut Effects) {
        // A slide with a suspension has stops, which count among its pause points.
        session.finish_planning(fx);
        moment.seek(&mut session.runs.active.run.simulation);
        Self::arrive(session, fx);
    }

    /// Moves on from the start of the current slide to the stop with this number on its counter.
    pub(crate) fn seek_stop(&self, number: usize, session: &mut Session, fx: &mut Effects) {
        if self.card().is_none() {
            self.stops.seek(&mut session.runs.active.run.simulation, number);
            Self::arrive(session, fx);
        }
    }

    fn arrive(session: &mut Session, fx: &mut Effects) {
        session.player.reset(session.at_us());
        session.refresh_frames();
        session.pause(fx);
    }

    /// Opens the runs of the current slide, paused at their start, and returns them. A title card has
    /// the runs of its cover or of the nearest slide behind it, so that the header names their system.
    fn load_runs(
        &self,
        session: &mut Session,
        view: &mut ViewState,
        fx: &mut Effects,
    ) -> Result<Option<Runs>, String> {
        let (before, after) = self.deck.slides.split_at(self.index);
        let slides = self.cover().into_iter().chain(after).chain(before.iter().rev());
        let mut by_distance = slides.map(Runs::of);
        let replay = self.moved_slider().and_then(SliderState::replay).map(Ok);
        let nearest = replay.or_else(|| by_distance.find_map(Result::transpose)).transpose()?;
        let Some(Runs { first, second, view: shows }) = nearest.clone() else { return Ok(None) };
        let run = Run::open(SavedRun { position: None, ..first }, Origin::Scenario)?;
        view.adapt_to(&run);
        session.load(run, fx);
        session.runs.suggest_main_view(Some(shows.into()));
        if let Some(second) = second.filter(|_| self.cover().is_none()) {
            session.compare_with(SavedRun { position: None, ..second }, fx)?;
        }
        session.player.mode = Mode::Paused;
        (session.player.stops_at_pause_points, session.runs.mirrors_interventions) = (true, true);
        Ok(nearest)
    }

    /// Performs an action that has its own meaning in a deck, and returns whether it has one.
    pub(crate) fn handle(
        &mut self,
        action: Action,
        session: &mut Session,
        view: &mut ViewState,
        fx: &mut Effects,
    ) -> bool {
        use PlaybackAction::{
            Continue, NextPausePoint, PlayPause, PreviousPausePoint, StepBack, StepForward,
        };
        let (slide, is_card) = (self.index, self.card().is_some());
        let playback = if let Action::Playback(action) = action { Some(action) } else { None };
        let cursor = if action == RunAction::BackToScript.into() {
            session.first_change.map(|pause_point| Cursor { slide, pause_point })
        } else if is_card
            && matches!(playback, Some(NextPausePoint | Continue | PlayPause | StepForward))
            || action == RunAction::NextSlide.into()
            || playback == Some(NextPausePoint) && self.is_slide_finished(session)
        {
            self.enter(slide + 1, session, view, fx);
            None
        } else if playback == Some(NextPausePoint) && !session.runs.active.has_pause_points() {
            session.play();
            None
        } else if is_card && matches!(playback, Some(PreviousPausePoint | StepBack))
            || playback == Some(PreviousPausePoint) && self.is_at_opening(session, view)
        {
            slide.checked_sub(1).map(Cursor::end_of)
        } else if playback == Some(PreviousPausePoint) && self.is_in_first_segment(session) {
            Some(Cursor::start_of(slide))
        } else {
            return false;
        };
        if let Some(cursor) = cursor {
            self.show(cursor, session, view, fx);
        }
        true
    }

    /// Whether nothing of the deck lies before the playhead.
    pub(crate) fn is_at_start(&self, session: &Session, view: &ViewState) -> bool {
        self.index == 0 && (self.card().is_some() || self.is_at_opening(session, view))
    }

    /// Whether the run is no further than where [`Self::enter`] leaves it.
    fn is_at_opening(&self, session: &Session, view: &ViewState) -> bool {
        self.is_at_slide_start(session)
            || self.skips_start(view) && self.is_in_first_segment(session)
    }

    /// Whether no stop of the deck is left.
    pub(crate) fn is_at_end(&self, session: &Session) -> bool {
        !self.has_next_slide() && (self.card().is_some() || self.is_slide_finished(session))
    }

    /// Whether the run is paused at the start of the slide.
    pub(crate) fn is_at_slide_start(&self, session: &Session) -> bool {
        let frame = &session.runs.active.data.frame;
        !session.player.is_playing()
            && (frame.what_if.is_none() || session.first_change.is_none())
            && frame.position.at_us <= self.slide().start_us
            && self.progress(session, frame).is_some_and(|(reached, _)| reached == 0)
    }

    /// Whether no stop lies between the start of the slide and the playhead.
    fn is_in_first_segment(&self, session: &Session) -> bool {
        let frame = &session.runs.active.data.frame;
        self.stops.read(frame).0 <= usize::from(self.stops.is_at_stop(frame))
            && session.first_change.is_none()
    }

    fn is_slide_finished(&self, session: &Session) -> bool {
        if !session.runs.active.has_pause_points() {
            return !self.is_at_slide_start(session);
        }
        let is_changed = session.first_change.is_some();
        // A remote cannot solve a task, so a task that nobody has started is skipped.
        if session.runs.active.has_open_task() {
            return !is_changed;
        }
        match session.runs.active.find_next_pause_point() {
            // After the outcome of a change, the rest of the slide is not skipped by accident.
            NextPausePoint::NoneLeft => {
                !is_changed || !session.runs.active.has_suspended_pause_point()
            }
            // The first key press shows the effect of the change.
            NextPausePoint::Never => !is_changed || session.player.is_playing(),
            NextPausePoint::At(_) | NextPausePoint::BeyondLimit => false,
        }
    }
}

/// If the action pages past either end of a built-in scenario, finds that end in the built-in deck
/// that contains the scenario.
pub(crate) fn enclosing_deck(action: Action, session: &Session) -> Option<(Deck, Cursor)> {
    let is_past_end = action == PlaybackAction::NextPausePoint.into()
        && session.runs.active.has_pause_points()
        && !session.player.is_playing()
        && !session.runs.active.has_suspended_pause_point()
        && session.runs.active.find_next_pause_point() == NextPausePoint::NoneLeft;
    let is_past_start = action == PlaybackAction::PreviousPausePoint.into() && session.at_us() == 0;
    if !is_past_end && !is_past_start {
        return None;
    }
    let name = session.runs.scenario_name()?;
    let is_scenario =
        |slide: &Slide| matches!(&slide.content, Content::Scenario(it) if it.name == name);
    let mut decks = decks::COURSE.iter().filter(|it| !it.has_code()).map(decks::BuiltIn::deck);
    let (slide, deck) = decks.find_map(|it| Some((it.slides.iter().position(is_scenario)?, it)))?;
    Some((deck, if is_past_end { Cursor::end_of(slide) } else { Cursor::start_of(slide) }))
}
