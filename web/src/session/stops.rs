//! The stops of what is on screen, and playback up to the next one. `workspace::paging` decides when
//! that is what a press does.
//!
//! Invariant: the stops belong to the talk, and not to whichever run of a comparison the user has
//! made active. So the page reads them only through [`Stops`].

use catalog::decks::scripted_stops_reached;
use playback::{NextStop, OpensAt, ScriptProgress, Seek};
use view_model::{ActionStatus, Frame, StopProgress, TaskState, WhatIf};

use super::Session;
use super::open_runs::OpenRuns;
use super::player::Mode;
use crate::base::ByAddress;
use crate::pane::Pane;
use crate::pane::run::Run;
use crate::ui::effect::Effects;
use crate::ui::slot::Slot;

/// How many steps the page looks ahead for the next stop.
const LOOKAHEAD_STEPS: u32 = 4_000;
const UNREACHABLE: &str = "The next stop is not reached before the scenario ends, so the run keeps playing. \
    Undo your changes or restart to reach it.";

/// The stops of the open runs, with their questions and tasks.
#[derive(Clone, Copy)]
pub(crate) struct Stops<'a>(&'a Pane);

impl OpenRuns {
    /// The stops of the active run, unless only the other has any, as when a reader looks into the
    /// second run of a slide.
    pub(crate) fn stops(&self) -> Stops<'_> {
        match self.other().map(Stops) {
            Some(other) if other.exist() && !Stops(&self.active).exist() => other,
            Some(_) | None => Stops(&self.active),
        }
    }
}

impl<'a> Stops<'a> {
    /// The run whose script has them.
    pub(crate) const fn run(self) -> &'a Run {
        &self.0.run
    }

    /// The frame of that run. The caption, the counter and the main button all read this one, so
    /// they change together.
    pub(crate) fn frame(self) -> &'a Frame {
        &self.0.data.frame
    }

    /// The same as of the last refresh of the panels, for a component that should render less often.
    pub(crate) const fn panel_frame(self) -> &'a ByAddress<Frame> {
        &self.0.data.panel_frame
    }

    pub(super) const fn slot(self) -> Slot {
        self.0.slot
    }

    pub(crate) fn script(self) -> ScriptProgress<'a> {
        self.run().simulation.script()
    }

    /// Whether there is any stop, scripted or generated.
    pub(crate) fn exist(self) -> bool {
        self.what_if().is_some() || self.has_scripted_stops()
    }

    /// Whether an author has set any.
    pub(crate) fn has_scripted_stops(self) -> bool {
        self.frame().script.iter().any(|action| action.scripted_stop)
    }

    pub(crate) fn progress(self) -> StopProgress {
        self.frame().stops
    }

    /// The stops that a fault has got.
    pub(crate) fn what_if(self) -> Option<WhatIf> {
        self.frame().what_if
    }

    /// The index of the action at which the playhead waits.
    pub(crate) fn scripted_stop(self) -> Option<usize> {
        self.frame().scripted_stop
    }

    pub(crate) fn scripted_stops_passed(self) -> usize {
        scripted_stops_reached(self.frame()).0
    }

    /// Whether the script has a stop that only a return to it can reach.
    pub(crate) fn has_suspended_stop(self) -> bool {
        let script = &self.frame().script;
        script.iter().any(|action| action.scripted_stop && action.state == ActionStatus::Suspended)
    }

    pub(crate) fn find_next(self) -> NextStop {
        self.run().simulation.next_scripted_stop(LOOKAHEAD_STEPS)
    }

    /// Whether the run can reach another stop.
    fn is_next_ahead(self) -> bool {
        matches!(self.find_next(), NextStop::At(_) | NextStop::BeyondLimit)
    }

    /// The time of the next stop in microseconds, if that is a generated one.
    pub(crate) fn next_generated_us(self) -> Option<u64> {
        self.run().simulation.next_generated_stop_us(LOOKAHEAD_STEPS)
    }

    /// The question at the playhead.
    pub(crate) fn question(self) -> Option<&'a str> {
        let question = &self.frame().script[self.scripted_stop()?].question;
        (!question.is_empty()).then_some(question)
    }

    /// The task that the user is solving: that of the last stop reached, if it sets one.
    pub(crate) fn open_task(self) -> Option<&'a str> {
        let scripted_stops = self.frame().script.iter().filter(|action| action.scripted_stop);
        let passed =
            scripted_stops.take_while(|action| matches!(action.state, ActionStatus::Done(_)));
        let last = passed.last()?;
        last.is_task.then_some(&last.question)
    }

    pub(crate) fn task_state(self) -> Option<TaskState> {
        self.script().task().map(|task| task.state)
    }
}

impl Session {
    /// Plays to the next stop, or jumps there if the run is playing.
    pub(crate) fn next_stop(&mut self, fx: &mut Effects) {
        if self.runs.stops().question().is_some() && self.player.has_just_arrived() {
            return;
        }
        if self.player.mode == Mode::ToOutcome {
            self.skip_consequences();
        }
        if !self.runs.stops().is_next_ahead() {
            self.is_next_stop_unreachable = true;
            self.play();
            fx.notify(UNREACHABLE);
        } else if self.player.is_playing() {
            self.seek(Seek::NextStop, fx);
            self.player.arrived_ms = (self.player.clock)();
        } else {
            self.play();
            self.player.mode = Mode::ToStop;
        }
    }

    /// Plays to the next stop, or without a limit if there is none.
    pub(crate) fn play_towards_stop(&mut self) {
        self.play();
        if self.runs.stops().is_next_ahead() {
            self.player.mode = Mode::ToStop;
        }
    }

    /// Whether the violation at the playhead is part of the story, which the next stop goes on to
    /// tell. One that the user may have caused is news, and halts playback.
    pub(super) fn is_violation_scripted(&self) -> bool {
        let stops = self.runs.stops();
        let simulation = &stops.run().simulation;
        // Undo and a restart can lead back to a built-in scenario as it was written.
        let is_unchanged = self.first_change.is_none()
            || simulation.save(OpensAt::Start).interventions.is_empty()
                && self.runs.scenario_name().is_some();
        is_unchanged && simulation.stops().here.is_none() && stops.is_next_ahead()
    }
}
