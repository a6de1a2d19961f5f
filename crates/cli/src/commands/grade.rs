//! `synod grade`: checks every submission in a folder, and writes a table of points.
//!
//! This process only lists files. Each step of each submission is read and checked by a [`worker`] process,
//! so code that hangs or exhausts its memory affects nothing else.

mod assignment;
mod export_names;
mod feedback;
mod program;
mod results;
mod review;
mod script;
mod spreadsheet;
mod submissions;
mod table;
pub(crate) mod worker;

use std::borrow::Borrow;
use std::ffi::{OsStr, OsString};
use std::io::{self, Write};
use std::ops::Range;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, PoisonError};

use exercises::{CheckRequest, Checker, Exercise, Step};
use rayon::prelude::{IndexedParallelIterator, IntoParallelRefIterator, ParallelIterator};
use run_format::check::clean_text;

use self::assignment::Assignment;
use self::feedback::Feedback;
use self::results::{Grade, StepResult, Verdict};
use self::submissions::Submission;
use self::worker::{Interruption, Job, WorkerResult};
use crate::base::{Failure, is_dash};
use crate::input::node::exercise;
use crate::input::node::seeds::{Seeds, has_random_check, request};
use crate::input::values;
use crate::limits::batch::Jobs;
use crate::output;
use crate::output::progress::Progress;

/// The first extra seed, far beyond those that students play. It is fixed, so that grading again
/// gives the same points.
const UNSEEN_SEED: u64 = 1_000_001;

/// Check every submission in a folder, and write a table of points
///
/// Each file or folder in FOLDER is one submission. The files of one student are grouped if they are
/// named as Moodle, Canvas, Blackboard or Brightspace export them.
///
/// The table has the points, the failed checks, and a link or a file that replays the first failure.
/// Read the rows that have a text under `review`: their program could not be judged, or failed for a
/// reason outside its logic. The exit status is 0 once the table is written.
#[derive(clap::Args)]
pub(crate) struct Options {
    /// The file or the link of an exercise, or a built-in exercise or step, such as raft or raft/election
    exercise: OsString,
    /// The folder with the submissions
    folder: PathBuf,
    /// The id or the number of the only step to check [default: all steps]
    #[arg(long)]
    step: Option<String>,
    /// The main file of a submission that has several programs; repeatable, and the first name that it has counts
    #[arg(long, value_name = "FILE.js")]
    main: Vec<String>,
    /// After its own seeds, give each random check and the search as many again, from this one on [default: 1000001]
    #[arg(long, value_name = "NUMBER", conflicts_with = "seeds")]
    extra_seeds_from: Option<u64>,
    /// Use only the seeds from A up to, but not including, B in each random check and in the search
    #[arg(long, value_name = "A..B", value_parser = values::seeds)]
    seeds: Option<Range<u64>>,
    /// The file for the table; JSON if its name ends in .json
    #[arg(long, short, value_name = "OUT.csv", default_value = "-")]
    out: OsString,
    /// Write the table as JSON
    #[arg(long)]
    json: bool,
    #[command(flatten)]
    feedback: feedback::Options,
    #[command(flatten)]
    jobs: Jobs,
    #[command(flatten)]
    limits: worker::Limits,
}

impl Options {
    /// The seeds that the user has chosen.
    fn seeds(&self) -> Seeds {
        Seeds::new(self.seeds.as_ref(), self.extra_seeds_from)
    }

    /// The first of the seeds that are played besides those of the students.
    fn extra_from(&self) -> Option<u64> {
        self.seeds.is_none().then(|| self.extra_seeds_from.unwrap_or(UNSEEN_SEED))
    }

    /// The checks of a step, for an empty program.
    fn request(&self, step: &Step) -> CheckRequest {
        request(step, &step.program(""), Seeds::new(self.seeds.as_ref(), self.extra_from()))
    }

    fn job(&self, submission: &Submission, exercise: &Exercise, step: &Step) -> Job {
        Job {
            files: submission
                .files
                .iter()
                .map(|(name, path)| (name.clone(), path.into()))
                .collect(),
            may_be_mixed: submission.may_be_mixed,
            main: self.main.clone(),
            assignment: Assignment::new(exercise, step),
            request: self.request(step),
        }
    }

    fn writes_json(&self) -> Result<bool, Failure> {
        match extension(Path::new(&self.out)).as_str() {
            "xlsx" | "xls" | "ods" => Err(Failure::Input(
                "The table is CSV or JSON. Enter a name that ends in .csv; spreadsheets open it"
                    .to_owned(),
            )),
            extension => Ok(self.json || extension == "json"),
        }
    }

    /// The number of runs of a step. The error is about the exercise or the options.
    fn runs(&self, step: &Step) -> Result<u32, Failure> {
        let checker = Checker::new(self.request(step));
        Ok(checker.map_err(Failure::Input)?.report().progress().1)
    }
}

/// Grades the submissions, and writes the table and a summary.
pub(crate) fn grade(options: &Options) -> Result<(), Failure> {
    let writes_json = options.writes_json()?;
    let opened = exercise::open(&options.exercise, options.step.as_deref());
    let (exercise, steps) = opened.map_err(Failure::Input)?;
    options.seeds().require_random_check(&steps)?;
    let runs = steps.iter().map(|step| options.runs(step)).collect::<Result<Vec<_>, _>>()?;
    let own = [Path::new(&options.exercise), options.feedback.folder()];
    let found = submissions::find(&options.folder, &own).map_err(Failure::Input)?;
    let files = found.submissions.iter().flat_map(|it| it.files.values());
    for input in files.map(|path| path.as_os_str()).chain([&*options.exercise]) {
        output::check_distinct(input, &[("--out", Some(&options.out))])?;
    }
    let feedback = Feedback::new(&options.feedback, &found.submissions)?;
    let mut out = output::create(&options.out)?;
    options.seeds().warn_if_fewer(&steps);
    let extra_from = options.extra_from().filter(|_| has_random_check(&steps));
    if let Some(seed) = extra_from {
        note(&format!("Random checks play their own seeds, and as many from {seed} on."));
    }
    if !found.ignored.is_empty() {
        note(&format!("Not graded, as they are no submissions: {}", found.ignored.join(", ")));
    }
    for prefix in &found.split {
        note(&format!("The files {prefix}_… are of several students, so each number has a row."));
    }

    let class = Class { options, exercise: &exercise, steps: &steps, runs: &runs, feedback };
    let grades = class.grade_all(&found.submissions);
    if writes_json {
        let mut table = table::json(&steps, &grades, &found.ignored);
        table["extra_seeds_from"] = extra_from.into();
        output::json(&table, &mut out)?;
    } else {
        // Without a byte order mark, Excel misreads every name that is not ASCII.
        let mark = if is_dash(&options.out) { "" } else { "\u{feff}" };
        write!(out, "{mark}{}", table::csv(&steps, &grades))?;
    }
    out.finish()?;
    summarise(&grades);
    Ok(())
}

/// What all submissions are graded with.
struct Class<'a> {
    options: &'a Options,
    exercise: &'a Exercise,
    /// The steps that are graded.
    steps: &'a [Step],
    /// The number of runs of each step.
    runs: &'a [u32],
    feedback: Feedback<'a>,
}

/// The work that is done, on all threads.
struct Tally {
    progress: Progress,
    runs: u64,
    submissions: usize,
}

impl<'a> Class<'a> {
    fn grade_all(&self, submissions: &'a [Submission]) -> Vec<Grade<'a>> {
        let count = submissions.len();
        let total = count as u64 * self.runs.iter().copied().map(u64::from).sum::<u64>();
        let progress = Progress::new(Some(total));
        let tally = Mutex::new(Tally { progress, runs: 0, submissions: 0 });
        let add = |runs: u32, submissions: usize, activity: &str| {
            let tally = &mut *tally.lock().unwrap_or_else(PoisonError::into_inner);
            tally.runs += u64::from(runs);
            tally.submissions += submissions;
            let (done, runs) = (tally.submissions, tally.runs);
            let text = format!("{done} of {count} submissions, {runs} of {total} runs{activity}");
            tally.progress.set(runs, text);
        };
        let grade = |submission: &'a Submission| {
            let grade = self.grade(submission, &|runs, activity| add(runs, 0, activity));
            add(0, 1, "");
            grade
        };
        // One at a time, so that no submission waits behind a slow one.
        let pool = self.options.jobs.pool();
        pool.install(|| submissions.par_iter().with_max_len(1).map(grade).collect())
    }

    /// `add_runs` takes the number of runs that have just been played, or are no longer needed, and
    /// the end of the progress line.
    fn grade(&self, submission: &'a Submission, add_runs: &dyn Fn(u32, &str)) -> Grade<'a> {
        let mut results: Vec<StepResult<'a>> = Vec::new();
        // From the last step on, because a step that a later one has earned needs no checks.
        for (step, runs) in self.steps.iter().zip(self.runs).rev() {
            let mut done = 0;
            let mut advance = |to: u32, shrink_attempt: Option<u32>| {
                let activity = match shrink_attempt {
                    Some(attempt) => {
                        let name = output::printable(&clean_text(&submission.name));
                        format!(", shrinking a failure of {name} (attempt {attempt})")
                    }
                    None => String::new(),
                };
                add_runs(to.saturating_sub(done), &activity);
                done = to;
            };
            let result = match results.iter().find(|later| later.earns(step)) {
                Some(later) => StepResult::earned(step, later),
                None => self.check(submission, step, &mut advance),
            };
            advance(*runs, None);
            results.push(result);
        }
        results.reverse();
        Grade { submission, steps: results }
    }

    fn check(
        &self,
        submission: &Submission,
        step: &'a Step,
        advance: &mut dyn FnMut(u32, Option<u32>),
    ) -> StepResult<'a> {
        let outcome = if let Some(error) = submission.error.clone() {
            WorkerResult {
                interruption: Some(Interruption::Error(error)),
                ..WorkerResult::default()
            }
        } else {
            let job = self.options.job(submission, self.exercise, step);
            worker::run(&job, &self.options.limits, advance)
        };
        let replay = |(index, check): (usize, &worker::Checked)| {
            let run = &check.report.status.failure()?.run;
            let name = format!("{}-{}", step.id, index + 1);
            Some(self.feedback.replay(submission, &name, run, check.link.as_deref()))
        };
        let replays = outcome.checks.iter().enumerate().map(replay).collect();
        StepResult::new(step, outcome, replays)
    }
}

/// Lists the submissions that need a look, and counts the verdicts.
fn summarise(grades: &[Grade<'_>]) {
    for grade in grades {
        for doubt in grade.review() {
            note(&format!("{}: {doubt}", clean_text(&grade.submission.name)));
        }
    }
    let count = |verdict| grades.iter().filter(|grade| grade.verdict() == verdict).count();
    let [passed, failed, undecided] =
        [Verdict::Passed, Verdict::Failed, Verdict::Undecided].map(count);
    note(&format!("Submissions: {passed} passed, {failed} failed, {undecided} without a verdict."));
    let doubtful = grades.iter().filter(|grade| !grade.review().is_empty()).count();
    if doubtful > 0 {
        note(&format!("Rows to look at: {doubtful}. The column `review` says why."));
    }
}

/// Prints a line on standard error, which may be closed.
fn note(line: &str) {
    drop(writeln!(io::stderr(), "{}", output::printable(line)));
}

/// At most this many names, and the number of the others.
fn listed(names: &[impl Borrow<str>], max: usize) -> String {
    match names.split_at_checked(max) {
        Some((first, rest @ [_, ..])) => format!("{} and {} more", first.join(", "), rest.len()),
        _ => names.join(", "),
    }
}

/// The extension of a file in lower case; empty if it has none.
fn extension(path: &Path) -> String {
    path.extension().map_or_default(OsStr::to_string_lossy).to_lowercase()
}
