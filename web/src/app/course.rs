//! A lecture: the lecture view, the way back to the plan, and the scenario that comes next.

use playback::Change;
use run_format::file;
use system_api::{Scenario, Shows};
use yew::AttrValue;

use super::run::{Origin, System};
use super::{App, Notice, preferences};
use crate::ports::address;

/// Added to a link after the run: open it in the lecture view. The decoder of runs ignores it.
pub(super) const LECTURE: &str = "&lecture=on";

/// The place of a scenario among those of its system.
pub(super) struct Course {
    place: usize,
    /// The key table that its captions refer to.
    pub(super) shows: Shows,
    /// The title of the one that follows.
    pub(super) next: Option<AttrValue>,
}

impl Course {
    /// The scenario of this title.
    pub(super) fn of(system: System, title: &str) -> Option<Self> {
        let title_of = |scenario: &Scenario| file::read(scenario.toml).ok().map(|run| run.title);
        // The text search spares parsing every file.
        let has_title =
            |it: &Scenario| it.toml.contains(title) && title_of(it).as_deref() == Some(title);
        let place = system.scenarios.iter().position(has_title).filter(|_| !title.is_empty())?;
        let next = system.scenarios.get(place + 1).and_then(title_of).map(AttrValue::from);
        Some(Self { place, shows: system.scenarios[place].shows, next })
    }
}

impl App {
    /// Shows the stage alone, or everything again.
    pub(super) fn toggle_lecture(&mut self) {
        self.lecture = !self.lecture;
        self.presenting.by_remote = false;
        if self.lecture {
            // The lecture view has no inspector.
            self.select(None);
        }
    }

    /// Opens the scenario that follows, if there is one.
    pub(super) fn next_scenario(&mut self) {
        if let Some(Course { place, .. }) = self.course {
            self.open_nth(place + 1);
        }
    }

    /// Opens a scenario of this system by its place in the gallery.
    fn open_nth(&mut self, place: usize) {
        let Some(scenario) = self.pane.run.system.scenarios.get(place) else { return };
        match file::read(scenario.toml) {
            Ok(saved) => self.open_lesson(saved, scenario.shows),
            Err(why) => self.notice = Some(Notice::Text(why.to_string().into())),
        }
    }

    /// Opens the introduction to this system, which is its first scenario.
    pub(super) fn open_introduction(&mut self) {
        self.preferences.welcomed = true;
        // If storage is forbidden, the next visit highlights the introduction again.
        let _kept = preferences::keep_welcomed();
        self.open_nth(0);
    }

    /// Is the introduction offered beside the caption?
    pub(super) fn offers_introduction(&self) -> bool {
        let is_free_run = self.pane.run.origin == Origin::Page && self.beside.is_none();
        is_free_run && self.talk.is_none() && !self.lecture && !address::is_embedded()
    }

    /// Has the user changed a run that follows a script?
    pub(super) fn is_off_plan(&self) -> bool {
        if let Some(talk) = &self.talk {
            return talk.left_plan_at.is_some();
        }
        let frame = &self.pane.shown.settled;
        frame.can_undo
            && frame.plan.iter().any(|plan| plan.pause_point)
            && self.pane.run.saved.interventions.is_empty()
    }

    /// Takes back what the user did, and stands where the user left the script.
    pub(super) fn back_to_plan(&mut self) {
        if !self.is_off_plan() {
            return;
        }
        while self.pane.run.lab.change(Change::Undo).is_ok() {}
        self.player.restart(self.pane.run.lab.position().at_us);
        self.pause();
        self.redraw();
        self.refresh_panels();
        self.pane.shown.refresh_reading();
        self.run_changed();
    }
}
