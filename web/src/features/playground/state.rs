//! What the playgrounds keep beside the open run, and the runs with which they start again.

use catalog::decks::Runs;
use catalog::playground;
use playback::{OpensAt, Seek};
use run_format::SavedRun;
use run_format::deck::Deck;
use view_model::Bug;

use super::Autopilot;
use super::experiment::ListedExperiment;
use super::show::{Show, Turn};
use crate::base::ByAddress;
use crate::pane::Pane;
use crate::pane::pointer::Drag;
use crate::pane::run::{Origin, Run};
use crate::session::Session;
use crate::ui::effect::Effects;

/// The state of all playgrounds.
#[derive(Default)]
pub(crate) struct Playgrounds {
    pub(crate) autopilot: Autopilot,
    /// It stays after its answer, until the user acts or turns to another experiment.
    pub(crate) show: Option<Show>,
    /// What dragging does while one is presented.
    pub(crate) drag: Drag,
    /// The run that the user has left in each system, saved at its playhead.
    left: Vec<SavedRun>,
    /// While a talk is being made, its runs. A new run takes over their names and sizes.
    of_talk: Option<Vec<SavedRun>>,
    /// The index of the chosen experiment, and the run that it is for.
    chosen: Option<(usize, ByAddress<SavedRun>)>,
}

impl Playgrounds {
    /// The run with which the playground of a system opens.
    pub(crate) fn take(&mut self, system: &str) -> Result<SavedRun, String> {
        if let Some(index) = self.left.iter().position(|run| run.system == system) {
            return Ok(self.left.swap_remove(index));
        }
        let earlier = self.of_talk.iter().flatten().rfind(|run| run.system == system);
        // A scenario can have a size that does not go with the settings of the playground.
        match earlier.map(playground::start_like) {
            Some(Ok(run)) => Ok(run),
            // An author decides on every request of their run.
            Some(Err(_)) | None if self.is_making_talk() => playground::start(system),
            Some(Err(_)) | None => playground::opening(system),
        }
    }

    /// Lets the playground of a system open with a new run.
    pub(crate) fn forget(&mut self, system: &str) {
        self.left.retain(|run| run.system != system);
    }

    /// Shows the task of the experiment with this index.
    pub(crate) fn turn_to(&mut self, index: usize, pane: &mut Pane) {
        self.end_show(pane);
        self.chosen = Some((index, pane.run.saved.clone()));
    }

    pub(crate) fn close_experiment(&mut self, pane: &mut Pane) {
        self.end_show(pane);
        self.chosen = None;
    }

    pub(crate) fn end_show(&mut self, pane: &mut Pane) {
        (self.show, pane.lit, pane.answered) = (None, None, None);
    }

    /// Ends what the page does by itself, once the user has taken over.
    pub(crate) fn follow(&mut self, session: &mut Session, fx: &mut Effects) {
        self.autopilot.follow(session);
        let Some(show) = &mut self.show else { return };
        if show.is_taken_over(&session.runs.active) || self.autopilot.has_chaos() {
            self.end_show(&mut session.runs.active);
        } else {
            show.follow(session, fx);
        }
    }

    /// Lets a show, chaos or a change of members have the frame.
    pub(crate) fn tick(
        &mut self,
        elapsed_ms: f64,
        session: &mut Session,
        fx: &mut Effects,
    ) -> Turn {
        if self.autopilot.tick(session, fx) {
            return Turn::Acts;
        }
        match &mut self.show {
            Some(show) if session.player.is_playing() => show.tick(elapsed_ms, session, fx),
            Some(_) | None => Turn::Waits,
        }
    }

    /// Keeps the run of the open playground, if there is one, before another run replaces it.
    pub(crate) fn leave(&mut self, session: &Session, next: Origin) {
        if session.is_free() {
            let (left, _) = session.save(OpensAt::Playhead);
            self.forget(&left.system);
            self.left.push(left);
        }
        if next != Origin::Playground {
            self.of_talk = None;
        }
    }

    /// Lets each playground begin like the last run of its system in this talk.
    pub(crate) fn prepare_for(&mut self, talk: &Deck) {
        let runs = talk.slides.iter().filter_map(|slide| Runs::of(slide).ok().flatten());
        self.of_talk = Some(runs.map(|runs| runs.first).collect());
        self.left.clear();
    }

    /// Whether the user has come to the playground for a new run of their talk.
    pub(crate) const fn is_making_talk(&self) -> bool {
        self.of_talk.is_some()
    }

    /// The experiment that the user has chosen in the open playground.
    pub(crate) fn experiment(&self, pane: &Pane) -> Option<ListedExperiment> {
        let (index, _) = *self.chosen.as_ref().filter(|(_, run)| *run == pane.run.saved)?;
        let data = &pane.run.simulation.playground()?.experiments[index];
        Some(ListedExperiment {
            data,
            index,
            progress: self.show.as_ref().and_then(Show::progress),
        })
    }

    /// The start of this playground with its bug, the sizes that **Set up** shows, and a state to begin in.
    pub(crate) fn new_start(
        &self,
        open: &Run,
        set_state: impl FnOnce(&mut SavedRun) -> Result<(), String>,
    ) -> Result<SavedRun, String> {
        let earlier = self.as_it_stands(open)?;
        let mut run = playground::start_like(&earlier)?;
        playground::copy_bug(&earlier, &mut run)?;
        run.position = None;
        set_state(&mut run)?;
        playground::restart(run)
    }

    /// The start of this playground with one setting changed.
    pub(crate) fn with_setting(
        &self,
        open: &Run,
        key: &str,
        value: &str,
    ) -> Result<SavedRun, String> {
        let mut saved = self.as_it_stands(open)?;
        playground::change_setting(&mut saved, key, value)?;
        playground::restart(saved)
    }

    /// The start of this playground with the rule that this bug has broken.
    pub(crate) fn without_bug(&self, open: &Run, bug: &Bug) -> Result<SavedRun, String> {
        let mut saved = self.as_it_stands(open)?;
        catalog::remove_bug(&mut saved, bug);
        playground::restart(saved)
    }

    /// This run without its actions, but with the network and the sizes that **Set up** shows.
    fn as_it_stands(&self, run: &Run) -> Result<SavedRun, String> {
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

    /// Turns to the experiment with this id. Returns whether the playground has it, and else says so.
    pub(crate) fn choose_experiment(
        &mut self,
        id: &str,
        pane: &mut Pane,
        fx: &mut Effects,
    ) -> bool {
        let experiments =
            pane.run.simulation.playground().map_or(&[][..], |playground| playground.experiments);
        let Some(index) = experiments.iter().position(|experiment| experiment.id == id) else {
            let ids: Vec<&str> = experiments.iter().map(|experiment| experiment.id).collect();
            fx.notify(format!("Unknown experiment “{id}” (choose from {})", ids.join(", ")));
            return false;
        };
        self.turn_to(index, pane);
        true
    }

    /// Skips what an untouched run does before its experiment begins: Raft's first election.
    pub(crate) fn skip_to_experiment(&self, session: &mut Session, fx: &mut Effects) {
        let pane = &session.runs.active;
        let (Some(experiment), Some(playground)) =
            (self.experiment(pane), pane.run.simulation.playground())
        else {
            return;
        };
        let ready_us = playground.ready_us;
        let begins_us = experiment.data.begins_us(ready_us);
        if session.at_us().max(ready_us) < begins_us && !session.runs.active.data.frame.can_undo {
            session.seek(Seek::To(begins_us), fx);
        }
    }
}
