//! The results of "Run checks" for one step.

mod pace;

use catalog::exercises::{CheckRequest, Report, Status, Step};
use catalog::job::{JobProgress, Request};
use run_format::{Program, SavedRun};

use self::pace::Pace;
use crate::ui::effect::{Effect, Effects, JobKind};

/// How far the worker is.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Phase {
    Running,
    Finished,
    Stopped,
    /// The worker has failed, with this message.
    Aborted(String),
}

/// The checks of one program.
pub(super) struct Checks {
    pub(super) program: Program,
    /// Whether it was the user's own code when the checks began, so that a pass is theirs.
    pub(super) is_own: bool,
    pub(super) workload: String,
    pub(super) report: Report,
    pub(super) phase: Phase,
    /// The index of the check whose failure was opened last.
    pub(super) replayed: Option<usize>,
    pace: Pace,
}

/// The failure that the page has opened, and the run that the user had before.
///
/// A random run has no script, and adds the settings of its seed. Taken for the user's own, it would
/// make the next checks weaker.
pub(super) struct ReplayedRun {
    pub(super) shown: SavedRun,
    pub(super) own: SavedRun,
}

impl ReplayedRun {
    /// Whether this run is still the failure, perhaps with other code.
    pub(super) fn is_shown_as(&self, current: &SavedRun) -> bool {
        let step = |run: &SavedRun| run.program.as_ref().map(|program| program.step.clone());
        current.title == self.shown.title
            && current.config == self.shown.config
            && step(current) == step(&self.shown)
    }
}

impl Checks {
    pub(super) fn start(step: &Step, program: &Program, fx: &mut Effects) -> Self {
        let request = CheckRequest::new(step, program).to_json();
        fx.push(Effect::StartJob(JobKind::Checks, Request::Checks(request)));
        Self {
            program: program.clone(),
            is_own: false,
            workload: step.workload.clone(),
            report: Report::waiting(&step.checks),
            phase: Phase::Running,
            replayed: None,
            pace: Pace::default(),
        }
    }

    pub(super) fn update(&mut self, progress: JobProgress) {
        let report = match progress {
            JobProgress::Checks { report, elapsed_ms } => {
                Report::from_json(&report).map(|report| (report, elapsed_ms))
            }
            JobProgress::Failed(error) => Err(error),
            JobProgress::ModelCheck(_) | JobProgress::Search(_) | JobProgress::Batch(_) => {
                unreachable!("the worker of the checks has no other job")
            }
        };
        match report {
            Ok((report, elapsed_ms)) => {
                self.pace.record(elapsed_ms, report.checks.iter().map(|check| check.passed).sum());
                self.phase = if report.is_finished() { Phase::Finished } else { Phase::Running };
                self.report = report;
            }
            Err(error) => self.phase = Phase::Aborted(error),
        }
    }

    /// How long the remaining runs will take, such as `about 40 s left`, once that can be told.
    pub(super) fn time_left(&self) -> Option<String> {
        // The number of runs says nothing about the time that shrinking takes.
        let is_shrinking =
            self.report.checks.iter().any(|check| matches!(check.status, Status::Shrinking(_)));
        if self.phase != Phase::Running || is_shrinking {
            return None;
        }
        let (done, total) = self.report.progress();
        self.pace.time_left(total - done)
    }

    pub(super) fn stop(&mut self) {
        if self.phase == Phase::Running {
            self.phase = Phase::Stopped;
        }
    }

    /// The index of the first check whose failure is final.
    pub(super) fn first_failed(&self) -> Option<usize> {
        self.report.checks.iter().position(|it| matches!(it.status, Status::Failed(_)))
    }
}
