//! What the caption says while the sentence of the run would mislead.

use crate::ports::storage::Store;
use crate::session::CodeError;
use crate::tools::workbench::state::State;
use crate::workspace::{Headline, Workspace};

/// Whether a new step has opened with the program of an earlier one, and nothing has run yet.
pub(super) fn awaits_changes<S: Store>(state: &State<S>, workspace: &Workspace) -> bool {
    state.waits_for_edit && workspace.session.at_us() == 0 && state.lacks_changes()
}

pub(super) fn headline<S: Store>(state: &State<S>, workspace: &Workspace) -> Option<Headline> {
    // A syntax error has its mark in the editor, and most are gone with the next few keys.
    if let Some(error) = state.error.as_ref().filter(|error| !error.is_syntax()) {
        let title = match error {
            CodeError::At(it) => {
                format!("Your edited code stops at line {} of {}.", it.line, it.file)
            }
            CodeError::Elsewhere(_) | CodeError::Invalid(_) => {
                "Your edited code does not run.".to_owned()
            }
        };
        return Some(Headline::Notice {
            title,
            detail: "The picture still shows your earlier code.",
        });
    }
    let (session, pane) = (&workspace.session, workspace.pane());
    if session.player.is_playing() || pane.run.simulation.is_held() {
        return None;
    }
    if awaits_changes(state, workspace) {
        let title = "This step adds to your program.".to_owned();
        return Some(Headline::Notice { title, detail: "Press “Add the changes” to begin." });
    }
    let step = pane.position().step;
    // At the failure itself, the caption is the sentence of the check, and of a table of grades.
    if let Some(misstep) = state.misstep_before_failure().filter(|misstep| misstep.step == step) {
        return Some(Headline::Failure(misstep.mistake.clone()));
    }
    if let Some(violation) = &pane.data.frame.violation {
        if violation.step == step && state.misstep().is_some() {
            return Some(Headline::Failure(format!("{}.", violation.evidence)));
        }
        return (violation.step == step).then_some(Headline::Evidence);
    }
    if state.waits_for_edit && session.at_us() == 0 {
        let title = "The cluster starts when you edit the code.".to_owned();
        return Some(Headline::Notice { title, detail: "Press Play to see what it does so far." });
    }
    let failure = state.retried_failure(workspace).filter(|it| it.at_us == session.at_us())?;
    let title = match &failure.invariant {
        Some(invariant) => format!("With your edit, {invariant} holds up to here."),
        None => "This is the failed run, with your edited code.".to_owned(),
    };
    Some(Headline::Notice { title, detail: "Play on, or run the checks again." })
}
