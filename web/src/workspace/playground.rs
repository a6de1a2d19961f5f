//! Opens a playground, and starts it again with another cluster.

#[cfg(test)]
mod tests;

use catalog::decks::Runs;
use catalog::playground;
use playback::OpensAt;
use run_format::SavedRun;
use run_format::deck::Deck;
use system_api::Playground;

use super::Workspace;
use crate::pane::run::Origin;
use crate::ui::effect::{Effect, Effects};
use crate::ui::intent::{MainView, PlaygroundIntent};

/// The key of the setting for servers that are no members.
const SPARE: &str = "spare";

/// What the playground of each system opens with, if not with its defaults.
#[derive(Default)]
pub(super) struct PlaygroundRuns {
    /// Runs of the user's talk, whose names and sizes a new run takes over. The latest is last.
    of_talk: Vec<SavedRun>,
}

impl PlaygroundRuns {
    fn take(&mut self, name: &str) -> Result<SavedRun, String> {
        let system = playground::listing(name)?.name;
        let earlier = self.of_talk.iter().rfind(|run| run.system == system);
        // A scenario can have a size that does not go with the settings of the playground.
        match earlier.map(playground::start_like) {
            Some(Ok(run)) => Ok(run),
            Some(Err(_)) | None => playground::start(system),
        }
    }
}

impl Workspace {
    /// The playground, if its controls are on screen.
    pub(crate) fn playground(&self) -> Option<&'static Playground> {
        let is_shown = self.view.is_simple() && self.session.runs.comparison.is_none();
        self.pane().run.simulation.playground().filter(|_| is_shown)
    }

    pub(crate) fn open_playground(&mut self, name: &str, fx: &mut Effects) -> Result<(), String> {
        let saved = self.playground_runs.take(name)?;
        self.open(saved, Origin::Playground, fx)?;
        self.session.runs.suggest_main_view(Some(MainView::Tree));
        fx.push(Effect::CloseDialog);
        if !self.environment.is_embedded() {
            self.session.play_on_arrival();
        }
        Ok(())
    }

    /// Lets each playground begin like the last run of its system in this talk.
    pub(crate) fn prepare_playgrounds_for(&mut self, talk: &Deck) {
        let runs = talk.slides.iter().filter_map(|slide| Runs::of(slide).ok().flatten());
        self.playground_runs = PlaygroundRuns { of_talk: runs.map(|runs| runs.first).collect() };
    }

    pub(crate) fn handle_playground(&mut self, intent: PlaygroundIntent, fx: &mut Effects) {
        match intent {
            PlaygroundIntent::ToggleChaos => self.autopilot.toggle_chaos(&mut self.session, fx),
            PlaygroundIntent::Members(count) => {
                self.autopilot.wanted_members = Some(count);
                let has_begun = self.autopilot.change_members(&mut self.session, fx);
                if !has_begun && self.autopilot.wanted_members.is_some() {
                    fx.notify("The change waits for a leader that has committed all earlier ones");
                }
            }
            PlaygroundIntent::Setting(key, value) => {
                let has_acted = self.pane().data.frame.can_undo;
                if self.start_again(self.with_setting(key, &value), fx) && has_acted {
                    fx.notify("That needed a new start. Undo returns to your run");
                }
            }
            PlaygroundIntent::StartOver => {
                self.start_again(playground::start(self.pane().run.system.name), fx);
            }
        }
    }

    /// The start of this playground with one setting changed. It keeps the network and the number of
    /// members that the row shows.
    fn with_setting(&self, key: &str, value: &str) -> Result<SavedRun, String> {
        let run = &self.pane().run;
        let faults = run.simulation.faults();
        // Unlike the run as it was opened, this has the candidates that were added since.
        let config = run.save(OpensAt::Start).config;
        let mut saved =
            SavedRun { config, network: faults.network(), ..run.without_interventions() };
        let Some((members, _)) = faults.membership() else {
            catalog::change_setting(&mut saved, key, value)?;
            return playground::restart(saved);
        };
        let members = self.autopilot.wanted_members.unwrap_or(members);
        catalog::change_setting(&mut saved, &catalog::size_key(run.system), &members.to_string())?;
        catalog::change_setting(&mut saved, key, value)?;
        // The spares count towards the largest size.
        playground::restart(saved.clone()).or_else(|_| {
            catalog::change_setting(&mut saved, SPARE, "0")?;
            playground::restart(saved)
        })
    }

    /// Opens a run with the names of this one in its place, so that Undo returns. Returns whether
    /// there was one.
    fn start_again(&mut self, saved: Result<SavedRun, String>, fx: &mut Effects) -> bool {
        let Some(mut saved) = fx.report(saved) else { return false };
        saved.names.clone_from(self.pane().run.simulation.names());
        catalog::drop_unused_names(&mut saved);
        self.undoably(|page| _ = page.reopen(saved, fx));
        true
    }
}
