//! An open deck: the current slide, and the moves from slide to slide.

mod audience;
mod draft;
mod handout;
mod new_pause;
mod speaker;

use catalog::decks::{self, Runs, pause_points_reached, seek_pause_point, seek_time};
use playback::NextPausePoint;
use run_format::deck::link::part;
use run_format::deck::{self, Card, Content, Deck, Slide};

pub(super) use self::audience::Presenting;
pub(super) use self::draft::DeckDraft;
use super::course::LECTURE;
use super::pause_point::STEPS_MAX;
use super::run::Origin;
use super::{App, Dialog, Notice, arrange};
use crate::caption::open_task;
use crate::intent::{Action, DeckIntent};
use crate::look::ByAddress;
use crate::ports::document;
use crate::ports::storage::{Keep, Store};

/// The address of a deck that is too long for a link. Its file is in the storage of the tab.
const IN_TAB: &str = "deck=file";
/// Where releases without history ids kept that file.
const TAB_DECK: &str = "synod.open-deck";

/// A deck that is being presented.
pub(super) struct Talk {
    pub(super) deck: ByAddress<Deck>,
    /// The title of each slide.
    pub(super) titles: ByAddress<Vec<String>>,
    /// The sentence under the title of the current slide.
    pub(super) subtitle: String,
    /// The fragment of its link, unless it is too long for one.
    link: Option<String>,
    /// The current slide, counted from 0.
    pub(super) index: usize,
    /// How many pause points its run has passed when the slide opens.
    at_start: usize,
    /// The pause point at which the presenter first changed the run.
    pub(super) left_plan_at: Option<usize>,
}

impl Talk {
    fn slide(&self) -> &Slide {
        &self.deck.slides[self.index]
    }

    /// The current slide, if it is a title card.
    pub(super) fn card(&self) -> Option<&Card> {
        match &self.slide().content {
            Content::Card(card) => Some(card),
            Content::Scenario(_) | Content::Run(_) => None,
        }
    }

    /// The title of the current slide, or on a title card that of the deck.
    pub(super) fn title(&self) -> &str {
        if self.card().is_some() { &self.deck.title } else { &self.titles[self.index] }
    }

    pub(super) fn is_last(&self) -> bool {
        self.index + 1 == self.deck.slides.len()
    }

    /// The file of the deck, if it has no link.
    pub(super) fn file_if_too_long(&self) -> Option<String> {
        self.link.is_none().then(|| deck::write(&self.deck))
    }

    /// `3 of 7`
    pub(super) fn counter(&self) -> String {
        format!("{} of {}", self.index + 1, self.deck.slides.len())
    }
}

/// The deck in a file or a link, if the text holds one.
pub(super) fn read(text: &str) -> Option<Result<Deck, String>> {
    if !text.starts_with(&format!("#{IN_TAB}")) {
        return decks::read(text);
    }
    let kept = Keep::Tab.read(TAB_DECK).and_then(|file| decks::read(&file));
    Some(kept.unwrap_or(Err("This deck is too long for a link. Open its file instead".to_owned())))
}

impl App {
    /// Opens a deck at the place that its link names, or else at its start.
    pub(super) fn open_deck(&mut self, deck: Deck, link: &str) {
        let number = |key| part(link, key).and_then(|value| value.parse::<usize>().ok());
        let index = number("slide").unwrap_or(1).clamp(1, deck.slides.len()) - 1;
        let link_to_it = self.links.to_deck(&deck);
        self.talk = Some(Talk {
            titles: ByAddress::new(deck.slides.iter().map(decks::title).collect()),
            deck: ByAddress::new(deck),
            subtitle: String::new(),
            link: link_to_it,
            index,
            at_start: 0,
            left_plan_at: None,
        });
        self.lecture |= link.contains(LECTURE);
        self.notice = None;
        self.show_slide(index, number("pause").unwrap_or(0));
        self.focus.request("do-continue");
    }

    /// Shows a slide, paused at the pause point of this number, or at its start for 0.
    fn show_slide(&mut self, index: usize, pause_point: usize) {
        let Some(mut talk) = self.talk.take_if(|talk| index < talk.deck.slides.len()) else {
            return;
        };
        (talk.index, talk.left_plan_at) = (index, None);
        talk.subtitle = decks::subtitle(talk.slide());
        self.pause();
        self.explained = None;
        // The nearest run waits behind a title card, so that the header names its system.
        let (before, after) = talk.deck.slides.split_at(index);
        let mut nearest = after.iter().chain(before.iter().rev()).map(Runs::of);
        match nearest.find_map(Result::transpose).transpose().and_then(|runs| self.stage_runs(runs))
        {
            Ok(()) if talk.card().is_none() => {
                self.arranged = talk.slide().view.map(arrange::Chosen::lasting);
                seek_time(&mut self.pane.run.lab, talk.slide().start_us);
                self.redraw();
                talk.at_start = self.pause_points_passed();
                seek_pause_point(&mut self.pane.run.lab, pause_point);
                self.player.restart(self.pane.run.lab.position().at_us);
                self.redraw();
                self.pause();
            }
            Ok(()) => {}
            Err(why) => self.notice = Some(Notice::Text(why.into())),
        }
        self.talk = Some(talk);
        self.name_page();
        self.announce();
        self.run_changed();
    }

    /// Opens the runs of a slide, paused at their start.
    fn stage_runs(&mut self, runs: Option<Runs>) -> Result<(), String> {
        let Some(Runs { first, second, shows }) = runs else { return Ok(()) };
        self.install(run_format::SavedRun { moment: None, ..first }, Origin::Scenario)?;
        if self.pane.run.system.has_tree {
            self.view_as(shows.into());
        }
        if let Some(second) = second {
            self.stand_beside(run_format::SavedRun { moment: None, ..second })?;
        }
        (self.player.playing, self.player.pause_points, self.to_both) = (false, true, true);
        Ok(())
    }

    pub(super) fn pause_points_passed(&self) -> usize {
        pause_points_reached(&self.pane.shown.frame).0
    }

    /// Does the run of the slide wait at its start?
    pub(super) fn is_at_slide_start(&self) -> bool {
        let (at_us, passed) = (self.pane.shown.frame.position.at_us, self.pause_points_passed());
        let is_there = |talk: &Talk| at_us <= talk.slide().start_us && passed <= talk.at_start;
        !self.player.playing && self.talk.as_ref().is_some_and(is_there)
    }

    /// Is the start of the slide the stop before the playhead?
    fn is_in_first_step(&self) -> bool {
        let is_at_pause_point = self.pane.shown.frame.pause_point.is_some();
        let before = self.pause_points_passed().saturating_sub(is_at_pause_point.into());
        self.talk.as_ref().is_some_and(|it| before <= it.at_start && it.left_plan_at.is_none())
    }

    /// Notes that the presenter has changed the run of the slide.
    pub(super) fn leave_plan(&mut self) {
        let passed = self.pause_points_passed();
        if let Some(talk) = &mut self.talk {
            talk.left_plan_at.get_or_insert(passed);
        }
    }

    /// Carries out an action that has its own meaning in a deck. Returns whether it is one.
    pub(super) fn perform_in_deck(&mut self, action: Action) -> bool {
        let Some(talk) = &self.talk else { return false };
        let (index, is_card, left_at) = (talk.index, talk.card().is_some(), talk.left_plan_at);
        let is_any = |actions: &[Action]| actions.contains(&action);
        let forward = is_any(&[Action::NextPausePoint, Action::Continue, Action::NextSlide]);
        if action == Action::BackToPlan {
            left_at.into_iter().for_each(|pause_point| self.show_slide(index, pause_point));
        } else if is_card && (forward || is_any(&[Action::PlayPause, Action::Forward]))
            || action == Action::NextSlide
            || action == Action::NextPausePoint && self.is_done()
        {
            self.show_slide(index + 1, 0);
        } else if action == Action::NextPausePoint && !self.has_pause_points() {
            self.play();
        } else if is_card && is_any(&[Action::PreviousPausePoint, Action::Back])
            || action == Action::PreviousPausePoint && self.is_at_slide_start()
        {
            index.checked_sub(1).into_iter().for_each(|index| self.show_slide(index, usize::MAX));
        } else if action == Action::PreviousPausePoint && self.is_in_first_step() {
            self.show_slide(index, 0);
        } else {
            return false;
        }
        true
    }

    pub(super) fn has_pause_points(&self) -> bool {
        self.pane.shown.frame.plan.iter().any(|plan| plan.pause_point)
    }

    /// Has the run of the slide nothing more to show?
    fn is_done(&mut self) -> bool {
        if !self.has_pause_points() {
            return !self.is_at_slide_start();
        }
        let is_changed = self.is_off_plan();
        // A remote cannot solve a task, so one that nobody has begun is skipped.
        if open_task(&self.pane.shown.frame).is_some() {
            return !is_changed;
        }
        match self.pane.run.lab.next_pause_point(STEPS_MAX) {
            NextPausePoint::Last => true,
            // The first press shows the effect of the change.
            NextPausePoint::Never => !is_changed || self.player.playing,
            NextPausePoint::At(_) | NextPausePoint::Far => false,
        }
    }

    /// At either end of a scenario in the lecture view, continues in the deck that contains it.
    pub(super) fn join_deck(&mut self, action: Action) {
        let at_end = if action == Action::NextPausePoint {
            self.has_pause_points()
                && !self.player.playing
                && self.pane.run.lab.next_pause_point(STEPS_MAX) == NextPausePoint::Last
        } else {
            action == Action::PreviousPausePoint && self.pane.run.lab.position().at_us == 0
        };
        if !at_end || !self.lecture || self.talk.is_some() {
            return;
        }
        let Some(slug) = self.built_in_scenario() else { return };
        let is_it =
            |slide: &Slide| matches!(&slide.content, Content::Scenario(it) if it.name == slug);
        let mut course = decks::COURSE.iter().map(decks::BuiltIn::deck);
        if let Some((index, deck)) =
            course.find_map(|it| Some((it.slides.iter().position(is_it)?, it)))
        {
            let pause = if action == Action::NextPausePoint { usize::MAX } else { 0 };
            self.open_deck(deck, &format!("#slide={}&pause={pause}", index + 1));
        }
    }

    /// The name of the built-in scenario that the open run began as.
    pub(super) fn built_in_scenario(&self) -> Option<&'static str> {
        let mut runs = self.panes_in_order().into_iter().map(|pane| pane.run.fresh());
        catalog::scenario_of(&runs.next()?, runs.next().as_ref()).map(|scenario| scenario.slug)
    }

    /// The fragment of the open deck at the current place.
    pub(super) fn deck_fragment(&self) -> Option<String> {
        let talk = self.talk.as_ref()?;
        let passed = talk.left_plan_at.unwrap_or_else(|| self.pause_points_passed());
        let pause = if talk.card().is_some() { 0 } else { passed };
        let deck = talk.link.as_deref().unwrap_or(IN_TAB);
        Some(format!("#{deck}&slide={}&pause={pause}", talk.index + 1))
    }

    /// The same for the address bar, which also holds the lecture view.
    pub(super) fn deck_address(&self) -> Option<String> {
        Some(self.deck_fragment()? + if self.lecture { LECTURE } else { "" })
    }

    pub(super) fn act_on_deck(&mut self, intent: DeckIntent) {
        match intent {
            DeckIntent::Open(name) => {
                if let Some(built_in) = decks::built_in(name) {
                    document::close_dialog();
                    self.open_deck(built_in.deck(), "");
                }
            }
            DeckIntent::GoTo(index) => {
                document::close_dialog();
                self.show_slide(index, 0);
            }
            DeckIntent::Edit(edit) => self.edit_draft(edit),
            DeckIntent::Version(intent) => self.act_on_deck_version(intent),
            DeckIntent::Expand(index) => self.deck_draft.expand(index),
            DeckIntent::OpenRun(index) => self.open_run_of_draft(index),
            DeckIntent::AddPause(pause) => self.add_pause(&pause),
        }
    }

    /// Shows all slides of the open deck, or else the user's own deck.
    pub(super) fn show_overview(&mut self) {
        if self.talk.is_some() {
            self.dialog = Some(Dialog::Overview);
        } else {
            self.open_deck_editor();
        }
    }
}
