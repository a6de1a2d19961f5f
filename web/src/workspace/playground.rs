//! Opens a playground, keeps its run while another is open, and starts it again with another cluster.

#[cfg(test)]
mod tests;

use std::collections::BTreeMap;

use catalog::decks::Runs;
use catalog::playground::{self, given};
use playback::OpensAt;
use run_format::SavedRun;
use run_format::deck::Deck;
use system_api::Playground;

use super::Workspace;
use crate::base::ByAddress;
use crate::features::playground::experiment::Experiment;
use crate::pane::Pane;
use crate::pane::run::Origin;
use crate::ui::effect::{Effect, Effects};
use crate::ui::intent::{MainView, PlaygroundIntent};

/// What the playgrounds keep while another one is open.
#[derive(Default)]
pub(super) struct PlaygroundRuns {
    /// The run that the user has left in each system, saved at its playhead.
    left: Vec<SavedRun>,
    /// While a talk is being made, its runs. A new run takes over their names and sizes.
    of_talk: Option<Vec<SavedRun>>,
    /// The index of the experiment that each system shows.
    experiments: BTreeMap<&'static str, usize>,
    /// The run that the user had already changed when they turned to the present experiment.
    used_run: Option<ByAddress<SavedRun>>,
}

impl PlaygroundRuns {
    /// The run with which the playground of a system opens.
    fn take(&mut self, system: &str) -> Result<SavedRun, String> {
        if let Some(index) = self.left.iter().position(|run| run.system == system) {
            return Ok(self.left.swap_remove(index));
        }
        let earlier = self.of_talk.iter().flatten().rfind(|run| run.system == system);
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
        let system = playground::listing(name)?.name;
        let is_other_playground = self.session.is_free() && self.pane().run.system.name != system;
        // The tabs and the home page return to a run. A lesson's or a link's playground is a new one.
        if !is_other_playground && !self.is_home {
            self.playground_runs.left.retain(|run| run.system != system);
        }
        let saved = self.playground_runs.take(system)?;
        self.open(saved, Origin::Playground, fx)?;
        self.session.runs.suggest_main_view(Some(MainView::Tree));
        fx.push(Effect::CloseDialog);
        if !self.environment.is_embedded() && !self.awaits_first_move() {
            self.session.play_on_arrival();
        }
        Ok(())
    }

    /// Keeps the run of the open playground, if there is one, before another run replaces it.
    pub(super) fn leave_playground_for(&mut self, next: Origin) {
        if self.session.is_free() {
            let (left, _) = self.session.save(OpensAt::Playhead);
            self.playground_runs.left.retain(|run| run.system != left.system);
            self.playground_runs.left.push(left);
        }
        if next != Origin::Playground {
            self.playground_runs.of_talk = None;
        }
    }

    /// Lets each playground begin like the last run of its system in this talk.
    pub(crate) fn prepare_playgrounds_for(&mut self, talk: &Deck) {
        let runs = talk.slides.iter().filter_map(|slide| Runs::of(slide).ok().flatten());
        self.playground_runs.of_talk = Some(runs.map(|runs| runs.first).collect());
        self.playground_runs.left.clear();
    }

    /// Whether the user has come to the playground for a new run of their talk.
    pub(crate) const fn is_making_talk(&self) -> bool {
        self.playground_runs.of_talk.is_some()
    }

    /// The thing to try that the row shows.
    pub(crate) fn experiment(&self, playground: &Playground) -> Experiment {
        let (runs, run) = (&self.playground_runs, &self.pane().run);
        let count = playground.experiments.len();
        let index = runs.experiments.get(run.system.name).map_or(0, |turned| turned % count);
        let needs_new_start =
            runs.used_run.as_ref() == Some(&run.saved) && self.pane().data.frame.can_undo;
        Experiment {
            text: playground.experiments[index],
            number: index + 1,
            count,
            needs_new_start,
        }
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
                let saved = &self.pane().run.saved;
                self.start_again(self.new_start(|run| given::copy(saved, run)), fx);
            }
            PlaygroundIntent::Network(command) => self.session.inject(&command, fx),
            PlaygroundIntent::AddCandidate => self.session.add_candidate(fx),
            PlaygroundIntent::SplitVote => match self.pane().run.simulation.faults().split_vote() {
                Ok(commands) => self.session.as_one_change(|session| {
                    for command in &commands {
                        session.inject(command, fx);
                    }
                }),
                Err(reason) => fx.notify(reason),
            },
            PlaygroundIntent::NextExperiment => {
                let Pane { run, data, .. } = &self.session.runs.active;
                *self.playground_runs.experiments.entry(run.system.name).or_default() += 1;
                self.playground_runs.used_run = data.frame.can_undo.then(|| run.saved.clone());
            }
        }
    }

    /// Starts again from these rows of a given state, or from empty disks if there are none.
    pub(crate) fn start_from(&mut self, rows: &[String], fx: &mut Effects) {
        let rows: Vec<&str> = rows.iter().map(String::as_str).collect();
        if self.start_again(self.new_start(|run| given::replace(run, &rows)), fx) {
            fx.push(Effect::CloseDialog);
        }
    }

    /// The start of this playground with the sizes that the row shows, and a state to begin in.
    fn new_start(
        &self,
        set_state: impl FnOnce(&mut SavedRun) -> Result<(), String>,
    ) -> Result<SavedRun, String> {
        let mut run = playground::start_like(&self.as_it_stands()?)?;
        run.position = None;
        set_state(&mut run)?;
        playground::restart(run)
    }

    /// Whether the playground shows a given state, in which the first move is the user's.
    pub(super) fn awaits_first_move(&self) -> bool {
        let saved = &self.pane().run.saved;
        saved.interventions.is_empty() && !given::rows(saved).is_empty()
    }

    /// The start of this playground with one setting changed.
    fn with_setting(&self, key: &str, value: &str) -> Result<SavedRun, String> {
        let mut saved = self.as_it_stands()?;
        playground::change_setting(&mut saved, key, value)?;
        playground::restart(saved)
    }

    /// This run without its actions, but with the network and the sizes that the row shows.
    fn as_it_stands(&self) -> Result<SavedRun, String> {
        let run = &self.pane().run;
        let faults = run.simulation.faults();
        // Unlike the run as it was opened, this has the candidates that were added since.
        let config = run.save(OpensAt::Start).config;
        let mut saved =
            SavedRun { config, network: faults.network(), ..run.without_interventions() };
        if let Some((members, _)) = faults.membership() {
            let members = self.autopilot.wanted_members.unwrap_or(members).to_string();
            playground::change_setting(&mut saved, &catalog::size_key(run.system), &members)?;
            catalog::drop_unused_names(&mut saved);
        }
        Ok(saved)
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
