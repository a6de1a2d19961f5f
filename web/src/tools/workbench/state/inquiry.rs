//! Follows the failure of the run on screen to its misstep.

use catalog::exercises::{FAILED_CHECK, Misstep};
use playback::OpensAt;
use run_format::SavedRun;

use super::State;
use crate::base::ByAddress;
use crate::pane::Pane;
use crate::ports::storage::Store;

/// The longest run that is replayed at once. The worker of the checks also examines longer ones.
const STEPS_MAX: u64 = 600;

/// A failure that has been examined. It lasts while the user rewinds to look at it.
pub(super) struct Inquiry {
    pub(super) run: ByAddress<SavedRun>,
    /// The number of steps up to the failure.
    pub(super) steps: u64,
    pub(super) misstep: Option<Misstep>,
}

impl<S: Store> State<S> {
    /// The misstep of the run on screen, unless the editor has other lines by now.
    pub(crate) fn misstep(&self) -> Option<&Misstep> {
        let inquiry = self.inquiry.as_ref()?;
        inquiry.misstep.as_ref().filter(|_| inquiry.run.program.as_ref() == Some(&self.program))
    }

    /// The misstep, unless the run fails in that very step.
    pub(crate) fn misstep_before_failure(&self) -> Option<&Misstep> {
        let failure = self.inquiry.as_ref()?.steps;
        self.misstep().filter(|misstep| misstep.step < failure)
    }

    /// Whether the step with this number is the misstep or the failure that it led to.
    pub(crate) fn is_explained(&self, step: u64) -> bool {
        let failure = self.inquiry.as_ref().map(|it| it.steps);
        self.misstep().is_some_and(|it| it.step == step || failure == Some(step))
    }

    pub(super) fn follow_failure(&mut self, pane: &Pane) {
        let failure = failed_step(pane);
        let is_over = |it: &mut Inquiry| match failure {
            _ if *it.run != *pane.run.saved => true,
            Some(steps) => steps != it.steps,
            None => it.steps < pane.position().step,
        };
        self.inquiry.take_if(is_over);
        if let Some(steps) = failure.filter(|_| self.inquiry.is_none() && pane.run.edited.is_none())
        {
            let starter = self.place.as_ref().map_or("", |place| &place.step().starter);
            let find = || Misstep::find(&pane.run.save(OpensAt::Start), steps, starter);
            let misstep = (steps <= STEPS_MAX).then(find).flatten();
            self.begin_inquiry(Inquiry { run: pane.run.saved.clone(), steps, misstep });
        }
    }

    /// Shows the file of the misstep, unless the user is editing.
    pub(super) fn begin_inquiry(&mut self, inquiry: Inquiry) {
        let suspect = inquiry.misstep.as_ref().and_then(|it| it.suspect.as_ref());
        let file = suspect.and_then(|it| self.index_of(&it.file));
        self.file = file.filter(|_| self.edited_at_us.is_none()).unwrap_or(self.file);
        self.inquiry = Some(inquiry);
    }
}

/// The step of the first violation, or that at which a failed check gives its verdict.
fn failed_step(pane: &Pane) -> Option<u64> {
    let frame = &pane.data.frame;
    let is_verdict = pane.run.saved.source == FAILED_CHECK
        && frame.scripted_stop.is_some_and(|at| at + 1 == frame.script.len());
    frame.violation.as_ref().map(|it| it.step).or(is_verdict.then_some(frame.position.step))
}
