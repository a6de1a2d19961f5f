//! Starts and ends a comparison, and keeps its runs at the same time.

use catalog::{Counterpart, counterpart};
use playback::OpensAt;
use run_format::{SavedRun, pair};

use super::Session;
use super::comparison::Comparison;
use crate::pane::Pane;
use crate::pane::run::{Origin, Run};
use crate::ui::effect::{Derived, Effect, Effects};
use crate::ui::intent::{ComparisonIntent, Variation};
use crate::ui::notice::Notice;
use crate::ui::slot::Slot;

impl Session {
    pub(crate) fn handle_comparison(&mut self, intent: &ComparisonIntent, fx: &mut Effects) {
        match intent {
            ComparisonIntent::Compare(variation) => {
                let result = self.compare_with_variation(variation, fx);
                fx.report(result);
            }
            ComparisonIntent::RunSeeds => {
                self.pause(fx);
                self.analyse_comparison();
                let until_us = self.at_us();
                self.runs.comparison.iter_mut().for_each(|it| it.start_seeds(until_us, fx));
            }
            ComparisonIntent::Mirror(is_on) => self.runs.mirrors_interventions = *is_on,
            ComparisonIntent::Activate(slot) => _ = self.activate(*slot, fx),
        }
    }

    /// Compares the active run with the same script in another system or with other settings.
    fn compare_with_variation(
        &mut self,
        variation: &Variation,
        fx: &mut Effects,
    ) -> Result<(), String> {
        let saved = self.runs.active.run.simulation.save(OpensAt::Start);
        let mut saved = SavedRun { digests: Vec::new(), position: None, ..saved };
        let mut notice = None;
        match variation {
            Variation::Settings(values) => {
                values
                    .iter()
                    .try_for_each(|(key, value)| catalog::change_setting(&mut saved, key, value))?;
            }
            Variation::System(name) => {
                let system = catalog::require_system(name)?;
                let Counterpart { run, omitted: unsupported } =
                    counterpart(&saved, system).map_err(|error| error.to_string())?;
                saved = run;
                notice = (!unsupported.is_empty()).then(|| {
                    let (system, list) = (system.title, unsupported.join(", "));
                    format!(
                        "{system} does not support: {list}. All other actions apply to both runs"
                    )
                });
            }
        }
        self.compare_with(saved, fx)?;
        fx.push(Effect::CloseDialog);
        fx.push(Effect::Notify(notice.map(|text| Notice::Text(text.into()))));
        Ok(())
    }

    /// Opens a run beside the active one. The error is a message for the user.
    pub(crate) fn compare_with(&mut self, saved: SavedRun, fx: &mut Effects) -> Result<(), String> {
        let is_restoring = saved.position.is_some();
        let (run, active) = (Run::open(saved, Origin::Page)?, &self.runs.active);
        let slot = if active.slot == Slot::First { Slot::Second } else { Slot::First };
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

    /// Opens a replay without a cause beside the active run. Returns whether it opened.
    pub(crate) fn compare_with_replay(&mut self, saved: SavedRun, fx: &mut Effects) -> bool {
        let displaced = self.runs.comparison.as_ref().and_then(|it| {
            let is_temporary =
                it.replay == Some(it.other.slot) || self.runs.changed_run().is_some();
            if is_temporary {
                it.displaced.clone()
            } else {
                Some(it.other.run.simulation.save(OpensAt::Start))
            }
        });
        let result = self.compare_with(saved, fx);
        let Some(((), comparison)) = fx.report(result).zip(self.runs.comparison.as_mut()) else {
            return false;
        };
        (comparison.replay, comparison.displaced) = (Some(comparison.other.slot), displaced);
        true
    }

    /// Makes the run beside a replay the active one. Returns whether there is a replay.
    pub(super) fn leave_replay(&mut self, fx: &mut Effects) -> bool {
        let replay = self.runs.comparison.as_ref().and_then(|it| it.replay);
        if replay == Some(self.runs.active.slot) {
            self.activate_other(fx);
        }
        replay.is_some()
    }

    /// Opens the second run of a link or file, if it has one.
    pub(crate) fn open_second_run(&mut self, text: &str, fx: &mut Effects) {
        let Some(second) = pair::second(text) else { return };
        if let Err(error) = second.and_then(|saved| self.compare_with(saved, fx)) {
            fx.notify(format!("The second run could not be opened. {error}"));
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
        let has_changed = self.runs.activate(slot);
        if has_changed {
            self.player.swap_runs();
            self.invalidate_panels(fx);
            fx.invalidate(Derived::Title);
        }
        has_changed
    }

    pub(crate) fn activate_other(&mut self, fx: &mut Effects) {
        if let Some(slot) = self.runs.other().map(|other| other.slot) {
            self.activate(slot, fx);
        }
    }

    pub(crate) fn analyse_comparison(&mut self) {
        if self.runs.comparison.is_some()
            && let (first, Some(second)) = self.save(OpensAt::Start)
            && let Some(comparison) = &mut self.runs.comparison
        {
            comparison.analyse([first, second]);
        }
    }

    pub(super) fn find_divergence(&mut self) {
        if let Some(comparison) = &mut self.runs.comparison {
            comparison.find_divergence(&mut self.runs.active);
        }
    }

    /// Moves the other run towards the playhead for one frame, and returns whether it arrived.
    pub(super) fn sync(&mut self, fx: &mut Effects) -> bool {
        let (at_us, clock) = (self.at_us(), self.player.clock);
        let has_arrived = self.runs.comparison.as_mut().is_some_and(|it| it.sync(at_us, clock));
        if has_arrived && !self.player.is_playing() {
            self.find_divergence();
            self.refresh(fx);
        }
        has_arrived
    }

    /// Moves the other run to the playhead, however long that takes.
    pub(super) fn sync_fully(&mut self, fx: &mut Effects) {
        while self.runs.is_out_of_sync() {
            self.sync(fx);
        }
    }
}
