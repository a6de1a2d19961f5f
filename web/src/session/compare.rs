//! Starts and ends a comparison, and keeps its runs at the same time.

use catalog::links::LinkedRuns;
use playback::OpensAt;
use run_format::SavedRun;

use super::Session;
use super::comparison::Comparison;
use super::player::Mode;
use super::variant::Variant;
use crate::pane::Pane;
use crate::pane::run::{Origin, Run};
use crate::ui::effect::{Derived, Effect, Effects};
use crate::ui::intent::ComparisonIntent;
use crate::ui::notice::Notice;
use crate::ui::slot::Slot;

impl Session {
    pub(crate) fn handle_comparison(&mut self, intent: &ComparisonIntent, fx: &mut Effects) {
        match intent {
            ComparisonIntent::Compare(variation) => {
                let saved = self.runs.active.run.simulation.save(OpensAt::Start);
                let Some(variant) = fx.report(Variant::new(saved, variation)) else { return };
                let result = self.compare_with(variant.run, fx);
                if fx.report(result).is_some() {
                    fx.push(Effect::CloseDialog);
                    fx.push(Effect::Notify(variant.warning.map(|text| Notice::Text(text.into()))));
                }
            }
            ComparisonIntent::RunSeeds => {
                // The results are those of the playhead, so the dialog must not resume playback.
                self.player.suspended = Mode::Paused;
                self.pause(fx);
                self.runs.analyse_comparison();
                let until_us = self.at_us();
                self.runs.comparison.iter_mut().for_each(|it| it.start_seeds(until_us, fx));
            }
            ComparisonIntent::Mirror(is_on) => {
                self.runs.mirrors_interventions = *is_on;
                self.refresh(fx);
            }
            ComparisonIntent::Activate(slot) => _ = self.activate(*slot, fx),
        }
    }

    /// Opens a run beside the active one. The error is a message for the user.
    pub(crate) fn compare_with(&mut self, saved: SavedRun, fx: &mut Effects) -> Result<(), String> {
        let is_restoring = saved.position.is_some();
        let active = &self.runs.active;
        // An action means the same in both runs.
        let origin = match active.run.origin {
            shared @ (Origin::Playground | Origin::EditedSlide) => shared,
            Origin::Page
            | Origin::Scenario
            | Origin::Link
            | Origin::LinkWithStops
            | Origin::File => Origin::Page,
        };
        let run = Run::open(saved, origin)?;
        let slot = active.slot.other();
        let (width, height) = active.surface.stage.size;
        let pane =
            Pane { is_restoring, ..Pane::new(slot, run, active.main_view, (width / 2.0, height)) };
        self.runs.comparison = Some(Comparison::new(pane, self.runs.comparison.take()));
        if is_restoring && self.player.pending_seek.is_none() {
            self.sync(fx);
            self.runs.comparison.iter_mut().for_each(|it| it.divergence = None);
        }
        self.player.reset(self.at_us());
        self.refresh(fx);
        fx.invalidate(Derived::SavedRun);
        Ok(())
    }

    /// Opens the second run of a link or file, if it has one.
    pub(crate) fn open_second_run(&mut self, runs: &LinkedRuns, fx: &mut Effects) {
        let Some(second) = runs.second.clone() else { return };
        if let Err(error) = second.and_then(|saved| self.compare_with(saved, fx)) {
            fx.notify(format!("The second run could not be opened. {error}"));
        }
    }

    /// Compares with this run, if there is one. An error is shown as a notice.
    pub(crate) fn compare_with_any(&mut self, other: Option<SavedRun>, fx: &mut Effects) {
        if let Some(Err(error)) = other.map(|other| self.compare_with(other, fx)) {
            fx.notify(error);
        }
    }

    /// Keeps only the active run.
    pub(crate) fn end_comparison(&mut self, fx: &mut Effects) {
        if self.runs.comparison.take().is_some() {
            self.runs.active.move_to(Slot::First);
            self.player.reset(self.at_us());
            self.refresh_frames();
            fx.invalidate(Derived::SavedRun);
        }
    }

    /// Makes the run in this slot active, and returns whether that is a change.
    pub(crate) fn activate(&mut self, slot: Slot, fx: &mut Effects) -> bool {
        let has_changed = self.swap_to(slot);
        if has_changed {
            self.invalidate_panels(fx);
            fx.invalidate(Derived::Title);
        }
        has_changed
    }

    /// Like [`Self::activate`], but nothing on screen follows.
    pub(super) fn swap_to(&mut self, slot: Slot) -> bool {
        let has_changed = self.runs.activate(slot);
        if has_changed {
            self.player.swap_runs();
        }
        has_changed
    }

    /// Makes the run with the stops active, because a seek moves the active run.
    pub(crate) fn activate_run_with_stops(&mut self, fx: &mut Effects) {
        self.activate(self.runs.stops().slot(), fx);
    }

    pub(crate) fn activate_other(&mut self, fx: &mut Effects) {
        if let Some(slot) = self.runs.other().map(|other| other.slot) {
            self.activate(slot, fx);
        }
    }

    /// Moves the other run towards the playhead for one frame, and returns whether it arrived.
    pub(super) fn sync(&mut self, fx: &mut Effects) -> bool {
        let (at_us, clock) = (self.at_us(), self.player.clock);
        let has_arrived = self.runs.comparison.as_mut().is_some_and(|it| it.sync(at_us, clock));
        if has_arrived && !self.player.is_playing() {
            self.runs.find_divergence();
            self.refresh(fx);
        }
        has_arrived
    }

    /// Moves the other run to the playhead, however long that takes.
    pub(crate) fn sync_fully(&mut self, fx: &mut Effects) {
        while self.runs.is_out_of_sync() {
            self.sync(fx);
        }
    }
}
