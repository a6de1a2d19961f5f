//! **Show me**: performs an experiment through the user's own actions, points at each first, and
//! pauses on the answer.
//!
//! Invariant: it keeps nothing in the run, so Share and "Why?" cannot tell it from a user.
//!
//! Invariant: it acts at the same simulated times at any speed and frame rate, and however the user
//! moves the playhead meanwhile. So the written answer is true of every run that shows it.

use playback::{RunEdit, Seek};
use run_format::{Intervention, SavedRun};
use scene::ActorId;
use system_api::{Act, Experiment};
use view_model::Selection;

use crate::base::ByAddress;
use crate::features::faults::partition::PartitionEdit;
use crate::pane::Pane;
use crate::session::Session;
use crate::ui::effect::{Derived, Effects};
use crate::ui::intent::FaultIntent;

/// For how long a button is lit before it is pressed.
const POINTING_MS: f64 = 1_100.0;

/// An experiment that is being shown.
pub(crate) struct Show {
    experiment: &'static Experiment,
    steps_done: usize,
    /// The time of the next action, or after the last one that of the answer.
    due_us: u64,
    /// For how long it has pointed at the next action.
    pointed_ms: Option<f64>,
    /// Whether it has paused on the answer since the playhead was last before that.
    has_answered: bool,
    run: ByAddress<SavedRun>,
    /// What it has entered. Anything else is the user's.
    interventions: Vec<Intervention>,
    /// What was selected when it last looked, in the cluster and in the tree.
    selected: (Option<Selection>, Option<u64>),
}

/// What a show does with a frame.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Turn {
    /// It leaves the frame to the run.
    Waits,
    /// It points or lets the caption be read, and simulated time stands still.
    Holds,
    /// It has changed the selection or the run, or has paused.
    Acts,
}

impl Show {
    /// Begins in a run that has just opened for this experiment, and is ready at `ready_us`.
    pub(crate) fn new(experiment: &'static Experiment, pane: &Pane, ready_us: u64) -> Self {
        let mut show = Self {
            experiment,
            steps_done: 0,
            due_us: ready_us,
            pointed_ms: None,
            has_answered: false,
            run: pane.run.saved.clone(),
            interventions: Vec::new(),
            selected: (None, None),
        };
        show.schedule(pane);
        show
    }

    /// One that has paused on its answer at this time.
    pub(crate) fn at_answer(experiment: &'static Experiment, pane: &Pane, due_us: u64) -> Self {
        let steps_done = experiment.steps.len();
        Self { steps_done, due_us, has_answered: true, ..Self::new(experiment, pane, due_us) }
    }

    /// The number of the action that it points at or has made last, and how many there are. `None`
    /// once it has given its answer.
    pub(crate) fn progress(&self) -> Option<(usize, usize)> {
        let begun = self.steps_done + usize::from(self.pointed_ms.is_some());
        // Without an action, the only step is to watch.
        (!self.has_answered).then_some((begun.max(1), self.experiment.steps.len().max(1)))
    }

    /// Whether the user has changed the run.
    pub(crate) fn is_taken_over(&self, pane: &Pane) -> bool {
        self.run != pane.run.saved || self.interventions != pane.run.simulation.interventions()
    }

    /// Pauses for a user who looks at something, and shows the answer only at its moment.
    pub(crate) fn follow(&mut self, session: &mut Session, fx: &mut Effects) {
        let pane = &mut session.runs.active;
        if self.note_selection(pane) && !self.has_answered {
            (self.pointed_ms, pane.lit) = (None, None);
            if pane.has_selection() {
                session.pause(fx);
            }
        }
        let is_at_answer = self.has_answered
            && session.at_us() == self.due_us
            && !session.player.will_play()
            && !session.player.has_stepped();
        session.runs.active.answered = is_at_answer.then_some(self.experiment);
    }

    /// Takes its turn in a frame of playback.
    pub(crate) fn tick(
        &mut self,
        elapsed_ms: f64,
        session: &mut Session,
        fx: &mut Effects,
    ) -> Turn {
        if session.at_us() < self.due_us {
            self.has_answered = false;
            if self.pointed_ms.take().is_none() {
                session.player.limit_us = Some(self.due_us);
                return Turn::Waits;
            }
            // The user has gone back, so the cue has to come again.
            self.point_at(None, session, fx);
            return Turn::Acts;
        }
        if self.has_answered {
            return Turn::Waits;
        }
        // An action or the answer replaces the caption, so they wait until that can have been read.
        let is_read = session.player.stand_still(elapsed_ms);
        match (self.experiment.steps.get(self.steps_done), self.pointed_ms) {
            (None, _) if !is_read => return Turn::Holds,
            (None, _) => {
                arrive(self.due_us, session, fx);
                self.point_at(None, session, fx);
                session.pause(fx);
                self.has_answered = true;
            }
            (Some(&(_, act)), None) => {
                self.point_at(Some(act), session, fx);
                self.pointed_ms = Some(0.0);
            }
            (Some(_), Some(pointed_ms)) if pointed_ms + elapsed_ms < POINTING_MS || !is_read => {
                self.pointed_ms = Some(pointed_ms + elapsed_ms);
                return Turn::Holds;
            }
            (Some(&(_, act)), Some(_)) => {
                // The user may have moved the playhead, and with it what the node offers.
                arrive(self.due_us, session, fx);
                self.point_at(Some(act), session, fx);
                perform(act, session, fx);
                self.point_at(None, session, fx);
                self.pointed_ms = None;
                self.steps_done += 1;
                self.schedule(&session.runs.active);
            }
        }
        Turn::Acts
    }

    /// Notes the run as it has left it, and finds the time of its next turn.
    fn schedule(&mut self, pane: &Pane) {
        let step = self.experiment.steps.get(self.steps_done);
        let cue = step.map_or(self.experiment.moment, |(cue, _)| *cue);
        self.due_us = pane.run.simulation.time_of(cue, self.due_us);
        self.interventions = pane.run.simulation.interventions();
    }

    fn point_at(&mut self, act: Option<Act>, session: &mut Session, fx: &mut Effects) {
        point(act, &mut session.runs.active, fx);
        self.note_selection(&session.runs.active);
    }

    /// Returns whether the selection has changed.
    fn note_selection(&mut self, pane: &Pane) -> bool {
        let selected = (pane.selection.clone(), pane.tree_node);
        std::mem::replace(&mut self.selected, selected) != self.selected
    }
}

/// Moves the playhead behind all that happens at this time.
pub(crate) fn arrive(at_us: u64, session: &mut Session, fx: &mut Effects) {
    session.seek(Seek::To(at_us), fx);
    session.finish_seek(fx);
}

/// Selects the node of an action, and lights its button.
pub(crate) fn point(act: Option<Act>, pane: &mut Pane, fx: &mut Effects) {
    pane.lit = act;
    pane.select(act.and_then(|act| selection(act, pane)));
    pane.refresh_selection();
    fx.invalidate(Derived::Panels);
}

/// Does what the user's press would, once [`point`] has selected the node.
pub(crate) fn perform(act: Act, session: &mut Session, fx: &mut Effects) {
    let pane = &session.runs.active;
    match act {
        Act::Press(node, verb) => {
            let verbs = &pane.data.verbs;
            let Some(action) = verbs.actions.iter().find(|action| action.verb == verb) else {
                return fx.notify(format!("{node} does not offer “{verb}” now"));
            };
            let text = verbs.example.unwrap_or_default().to_owned();
            FaultIntent::Verb { command: action.command.clone(), text }.apply(session, fx);
        }
        Act::Crash(_) | Act::Restart(_) | Act::Pause(_) | Act::Resume(_) | Act::Isolate(_) => {
            session.inject_verb(act.fault().expect("these are faults"), fx);
        }
        Act::Cut(names) => PartitionEdit::Cut(ids(names, pane)).apply(session, fx),
        Act::HealAll => session.change(RunEdit::HealAll, fx),
        Act::Button(id) => press_button(id, session, fx),
    }
}

/// Presses one of the system's buttons for the whole cluster.
pub(crate) fn press_button(id: &str, session: &mut Session, fx: &mut Effects) {
    let simulation = &session.runs.active.run.simulation;
    // The run of a slide has them too, although it is no free run.
    let playground = session.runs.active.run.system.system.spec().playground;
    let mut buttons = playground.into_iter().flat_map(|playground| playground.buttons);
    let Some(button) = buttons.find(|button| button.id == id) else { return };
    match simulation.faults().commands_of(button) {
        Ok(commands) => session.as_one_change(|session| {
            for command in &commands {
                session.inject(command, fx);
            }
        }),
        Err(reason) => fx.notify(reason),
    }
}

pub(super) fn ids(names: &[&str], pane: &Pane) -> Vec<ActorId> {
    let actors = pane.data.frame.scene.actors.iter();
    actors.filter(|actor| names.contains(&actor.name.as_str())).map(|actor| actor.id).collect()
}

fn selection(act: Act, pane: &Pane) -> Option<Selection> {
    ids(&[act.node()?], pane).pop().map(Selection::Actor)
}
