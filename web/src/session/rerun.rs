//! Plays the open runs again with other code, under the same seed and faults.

use catalog::user_node::NO_ERRORS;
use playback::{OpensAt, Seek, StopReason};
use run_format::Program;
use scene::Window;
use view_model::{Frame, Selection, SourceKind, SourceLine};

use super::Session;
use super::player::Mode;
use crate::pane::run::{Run, with_program};
use crate::ui::effect::{Derived, Effects};

/// How long new code may take to reach the playhead unseen. The rest is an ordinary seek.
const CATCH_UP_MS: f64 = 150.0;

/// What to do if new code fails before it reaches the playhead.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum OnFailure {
    /// Keeps the run on screen, unless the new failure takes the place of the one that it shows.
    KeepPicture,
    Show,
}

/// Why new code has not replaced that of the run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum CodeError {
    At(SourceLine),
    /// It fails without a known line, for this reason.
    Elsewhere(String),
    /// A run cannot carry it. The text is a message for the user.
    Invalid(String),
}

impl CodeError {
    /// Whether the code is not valid JavaScript, as it is in the middle of most lines.
    pub(crate) fn is_syntax(&self) -> bool {
        matches!(self, Self::At(line) if line.kind == SourceKind::Syntax)
    }
}

impl Session {
    /// Replaces the code of the open runs, and keeps the playhead and the user's interventions.
    /// After an error the picture stays, but the run is saved and shared with the new code, unless
    /// that is invalid.
    pub(crate) fn replace_program(
        &mut self,
        program: &Program,
        on_failure: OnFailure,
        fx: &mut Effects,
    ) -> Result<(), CodeError> {
        let at_us = match self.player.pending_seek.as_ref().map(|seek| seek.target) {
            Some(Seek::To(target_us)) => target_us,
            _ => self.at_us(),
        };
        self.record_change();
        let current = &mut self.runs.active.run;
        current.edited = Some(program.clone());
        fx.invalidate(Derived::SavedRun);
        if let Some(error) = current.code_error() {
            return Err(CodeError::Invalid(error));
        }
        let saved = current.save(OpensAt::Start);
        let invalid = |error| CodeError::Invalid(format!("This code cannot run. {error}"));
        let mut run = Run::open(saved, current.origin).map_err(invalid)?;
        run.fixed = current.fixed;
        let stop = catch_up(&mut run, at_us, self.player.clock);
        if let Err(error) = &stop
            && on_failure == OnFailure::KeepPicture
            && !replaces_failure(error, &run, &self.runs.active.data.frame)
        {
            return Err(error.clone());
        }
        let replaced = self.runs.active.run.saved.program.clone();
        let will_play = self.player.will_play() && stop.is_ok();
        self.put_run(run, fx);
        if will_play {
            self.play();
        }
        if stop == Ok(StopReason::StepLimit) {
            self.seek(Seek::To(at_us), fx);
        }
        let other = self.runs.other().filter(|it| it.run.saved.program == replaced);
        if let Some(other) = other.map(|it| with_program(it.run.save(OpensAt::Start), program)) {
            let result = self.compare_with(other, fx);
            fx.report(result);
        }
        Ok(())
    }

    /// Marks the interventions of the open run as those of a failed check.
    pub(crate) fn fix_interventions(&mut self) {
        let run = &mut self.runs.active.run;
        run.fixed = run.saved.interventions.len();
        self.refresh_frames();
    }

    /// Shows a run, paused where it is. A selected node stays selected.
    fn put_run(&mut self, run: Run, fx: &mut Effects) {
        let pane = &mut self.runs.active;
        let selection = pane.selected_actor().map(Selection::Actor);
        pane.load(run);
        pane.select(selection);
        (self.player.mode, self.player.pending_seek) = (Mode::Paused, None);
        self.player.reset(self.at_us());
        self.refresh(fx);
        fx.invalidate(Derived::AltText);
    }

    /// Opens a held run again, if its code may run by now.
    pub(crate) fn release_code(&mut self, fx: &mut Effects) {
        let run = &self.runs.active.run;
        if run.simulation.is_held()
            && run.code_error().is_none()
            && let Ok(run) = Run::open(run.save(OpensAt::Playhead), run.origin)
            && !run.simulation.is_held()
        {
            self.replace_active(run, fx);
        }
    }
}

/// Plays to this time, through any violation but a failure of the code.
fn catch_up(run: &mut Run, at_us: u64, clock: fn() -> f64) -> Result<StopReason, CodeError> {
    let deadline_ms = clock() + CATCH_UP_MS;
    loop {
        let stop = run.simulation.seek(Seek::To(at_us), run.simulation.steps_per_slice()).stop;
        if stop == StopReason::Violation {
            failure(&run.simulation.frame(Window::default())).map_or(Ok(()), Err)?;
        } else if stop != StopReason::StepLimit || deadline_ms <= clock() {
            return Ok(stop);
        }
    }
}

/// Whether the error at which a run has stopped takes the place of a failure on screen.
fn replaces_failure(error: &CodeError, run: &Run, shown: &Frame) -> bool {
    let Some(shown_error) = failure(shown) else { return false };
    if error.is_syntax() {
        return shown_error.is_syntax();
    }
    // An earlier error would take the playhead with it, and the next edit would then stop short of
    // the failure that the code still has.
    run.simulation.position().at_us == shown.position.at_us
}

/// The failure of the code that a frame shows.
fn failure(frame: &Frame) -> Option<CodeError> {
    let line = frame.source.clone().filter(|it| it.kind.is_failure());
    let report = frame.reported.as_ref().filter(|it| it.invariant == NO_ERRORS);
    line.map(CodeError::At).or_else(|| Some(CodeError::Elsewhere(report?.evidence.to_string())))
}
