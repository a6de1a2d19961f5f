//! The results of a submission: its checks, verdicts and points.

use std::path::PathBuf;

use catalog::user_node::NO_ERRORS;
use exercises::{CheckReport, Failure, Report, Status, Step, StepVerdict};

use super::feedback::Replay;
use super::review::Doubt;
use super::submissions::Submission;
use super::worker::{Interruption, WorkerResult};
use crate::limits::stop::Stopped;

/// The verdict on one step or on all. That on all is the greatest of theirs.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Verdict {
    Passed,
    Undecided,
    Failed,
}

impl Verdict {
    pub(super) const fn name(self) -> &'static str {
        match self {
            Self::Passed => "passed",
            Self::Undecided => "no verdict",
            Self::Failed => "failed",
        }
    }
}

/// The results of one submission.
pub(super) struct Grade<'a> {
    pub(super) submission: &'a Submission,
    pub(super) steps: Vec<StepResult<'a>>,
}

impl Grade<'_> {
    pub(super) fn points(&self) -> u32 {
        self.steps.iter().map(StepResult::points).sum()
    }

    pub(super) fn verdict(&self) -> Verdict {
        self.steps.iter().map(StepResult::verdict).max().expect("an exercise has a step")
    }

    /// Why the first check without a verdict has none. Other checks may have failed.
    pub(super) fn no_verdict_reason(&self) -> Option<&str> {
        self.steps.iter().find_map(StepResult::no_verdict_reason)
    }

    /// The failed step that the student was working on: the first that they have not outgrown.
    pub(super) fn current_step(&self) -> Option<&StepResult<'_>> {
        self.steps.iter().find(|result| {
            let is_outgrown = self.steps.iter().any(|later| later.replaces(result));
            result.has_failed() && !is_outgrown
        })
    }

    /// Why a teacher should look at the submission, with the gravest reason first.
    pub(super) fn review(&self) -> Vec<String> {
        let mut doubts: Vec<Doubt> = self.steps.iter().flat_map(StepResult::doubts).collect();
        doubts.sort();
        doubts.dedup();
        doubts.iter().map(Doubt::to_string).collect()
    }

    /// The names of the files that no step has run.
    pub(super) fn passed_over(&self) -> Vec<&str> {
        let used: Vec<&PathBuf> = self.steps.iter().flat_map(|result| &result.paths).collect();
        self.submission.files_other_than(&used)
    }
}

/// The results of one step.
pub(super) struct StepResult<'a> {
    pub(super) step: &'a Step,
    /// The later step that has earned this one, whose checks then did not run.
    pub(super) earned_by: Option<&'a Step>,
    /// The files of the program, if it could be read. The first is the main file.
    paths: Vec<PathBuf>,
    /// The doubts about the choice and the reading of that program.
    doubts: Vec<Doubt>,
    /// Whether that program names the keys that the step adds to `report`, if it adds any.
    has_new_keys: Option<bool>,
    /// Every check in it has a final status.
    pub(super) report: Report,
    /// The limit that has ended the checks early.
    pub(super) stopped: Option<Stopped>,
    /// For each check that has ended, the replay of its failure.
    replays: Vec<Option<Replay>>,
}

impl<'a> StepResult<'a> {
    /// The checks that the worker has not ended get no verdict.
    pub(super) fn new(step: &'a Step, outcome: WorkerResult, replays: Vec<Option<Replay>>) -> Self {
        let (reason, stopped) = match outcome.interruption {
            Some(Interruption::Limit(stopped)) => (stopped.message.clone(), Some(stopped)),
            Some(Interruption::Error(reason)) => (reason, None),
            None => (String::new(), None),
        };
        let mut report = Report::waiting(&step.checks);
        let mut ended = outcome.checks.into_iter();
        for check in &mut report.checks {
            match ended.next() {
                Some(ended) => *check = ended.report,
                None => check.status = Status::NoVerdict(reason.clone()),
            }
        }
        let WorkerResult { paths, doubts, has_new_keys, .. } = outcome;
        Self { step, earned_by: None, paths, doubts, has_new_keys, report, stopped, replays }
    }

    /// The result of a step that the pass of a later one has earned.
    pub(super) fn earned(step: &'a Step, later: &Self) -> Self {
        let reason = format!("Passing “{}” earns this step.", later.step.title);
        let mut report = Report::waiting(&step.checks);
        for check in &mut report.checks {
            check.status = Status::Skipped(reason.clone());
        }
        Self {
            step,
            earned_by: Some(later.step),
            paths: later.paths.clone(),
            doubts: Vec::new(),
            has_new_keys: None,
            report,
            stopped: None,
            replays: Vec::new(),
        }
    }

    /// Whether it has passed, and so earns this earlier step.
    pub(super) fn earns(&self, earlier: &Step) -> bool {
        self.step.earns.contains(&earlier.id) && self.verdict() == Verdict::Passed
    }

    /// Whether it is a failed attempt to earn this earlier step, with the same program. Such a
    /// program fails the earlier step by design, which tells the student nothing.
    fn replaces(&self, earlier: &Self) -> bool {
        let passes_a_check = self.report.checks.iter().any(|check| check.status == Status::Passed);
        let is_attempt = self.has_new_keys.unwrap_or(passes_a_check);
        self.step.earns.contains(&earlier.step.id)
            && self.paths == earlier.paths
            && is_attempt
            && self.has_failed()
    }

    fn has_failed(&self) -> bool {
        self.failures().next().is_some()
    }

    /// The main file, if the program could be read.
    pub(super) fn file(&self) -> Option<String> {
        self.paths.first().map(|path| path.display().to_string())
    }

    pub(super) fn points(&self) -> u32 {
        match self.earned_by {
            Some(_) => self.step.max_points(),
            None => self.step.points_for(&self.report),
        }
    }

    /// The part of them for the check with this index.
    pub(super) fn check_points(&self, index: usize) -> u32 {
        match self.earned_by {
            Some(_) => self.step.checks[index].points,
            None => self.step.check_points_for(index, &self.report),
        }
    }

    fn doubts(&self) -> Vec<Doubt> {
        let mut doubts = self.doubts.clone();
        doubts.extend(self.no_verdict_reason().map(|reason| Doubt::NoVerdict(reason.to_owned())));
        // A syntax error, or a file without a handler, may be damage or the wrong file.
        if let Some((_, failure)) = self.report.first_failure()
            && failure.at_us == 0
            && failure.invariant.as_deref() == Some(NO_ERRORS)
        {
            doubts.push(Doubt::NoStart(failure.explanation.clone()));
        }
        doubts
    }

    pub(super) fn verdict(&self) -> Verdict {
        if self.earned_by.is_some() {
            return Verdict::Passed;
        }
        match self.report.verdict().expect("every check has a final status") {
            StepVerdict::Passed => Verdict::Passed,
            StepVerdict::Failed => Verdict::Failed,
            StepVerdict::NoVerdict(_) => Verdict::Undecided,
        }
    }

    pub(super) fn no_verdict_reason(&self) -> Option<&str> {
        if self.earned_by.is_some() {
            return None;
        }
        match self.report.verdict()? {
            StepVerdict::NoVerdict(reason) => Some(reason),
            StepVerdict::Passed | StepVerdict::Failed => {
                self.report.checks.iter().find_map(|check| check.status.no_verdict_reason())
            }
        }
    }

    /// The failure of the check with this index.
    pub(super) fn failure(&self, index: usize) -> Option<(&Failure, &Replay)> {
        self.report.checks[index].status.failure().zip(self.replays.get(index)?.as_ref())
    }

    /// The checks that have failed, in order.
    pub(super) fn failures(&self) -> impl Iterator<Item = (&CheckReport, &Failure, &Replay)> {
        self.report.checks.iter().enumerate().filter_map(|(index, check)| {
            self.failure(index).map(|(failure, replay)| (check, failure, replay))
        })
    }
}
