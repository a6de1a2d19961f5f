//! The open runs in their saved form, beside those of a slide or of their system.

use catalog::decks::{self, Runs};
use playback::OpensAt;
use run_format::SavedRun;

use super::Session;

impl Session {
    /// Whether the only run is its system's default, apart from its settings.
    pub(crate) fn is_plain_run(&self) -> bool {
        let (run, second) = self.save(OpensAt::Start);
        let default = (self.runs.active.run.system.default_run)();
        second.is_none()
            && run.interventions.is_empty()
            && run.program.is_none()
            && run.script == default.script
            && run.title == default.title
    }

    /// Whether an open run has an intervention that the slide's own runs lack.
    pub(crate) fn has_fault_beyond(&self, own: &Runs) -> bool {
        let (first, second) = self.save(OpensAt::Start);
        let is_own = |run: &SavedRun| {
            let mut own_runs = std::iter::once(&own.first).chain(&own.second);
            own_runs.any(|own| own.interventions.starts_with(&run.interventions))
        };
        !is_own(&first) || second.is_some_and(|second| !is_own(&second))
    }

    /// The open runs as a slide has them.
    pub(crate) fn runs_for_slide(&self) -> (SavedRun, Option<SavedRun>) {
        let mut runs = self.save(OpensAt::Start);
        // The lesson describes a script that this run has left.
        if runs.0.suspension.is_some() && decks::is_built_in_description(&runs.0.about) {
            runs.0.about.clear();
            runs.0.questions.clear();
        }
        runs
    }
}
