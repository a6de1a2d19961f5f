//! Reads one submission and runs the checks of one step on it, in a process of its own.
//!
//! The worker reads a [`Job`] from standard input, and writes [`Event`]s to standard
//! output. It reports each check as it ends, and a failure before it is shrunk, so those results
//! survive whatever happens later.

use std::ffi::OsString;
use std::io::{self, BufReader, Write};
use std::path::PathBuf;
use std::process::{Child, Stdio};

use exercises::{CheckReport, CheckRequest, Checker, Status};
use run_format::Program;
use serde::{Deserialize, Serialize};

use super::assignment::Assignment;
use super::program::{Answer, Search};
use super::review::Doubt;
use crate::base::Failure;
use crate::input::{source, values};
use crate::limits::code_time;
use crate::limits::memory::MemoryLimit;
use crate::limits::stop::{Stop, Stopped};
use crate::limits::supervisor::{self, Lifeline};
use crate::output::json_promise;

/// The hidden command that [`serve`] implements.
pub(crate) const COMMAND: &str = "grade-worker";

/// The limits of each worker.
#[derive(clap::Args)]
#[command(next_help_heading = "Limits for each step of each submission")]
pub(super) struct Limits {
    /// Memory, in megabytes
    #[arg(long = "max-memory", value_name = "MB", default_value = "1024")]
    memory: MemoryLimit,
    /// Real time for one call of the code [default: 10s]
    #[arg(long = "max-step-time", value_name = "TIME", value_parser = values::time)]
    step_us: Option<u64>,
    /// Real time for all its calls together [default: 5min, and 1s for each seed or schedule]
    #[arg(long = "max-time", value_name = "TIME", value_parser = values::time)]
    total_us: Option<u64>,
}

impl Limits {
    fn arguments(&self) -> impl Iterator<Item = String> {
        let memory = format!("--max-memory={}", self.memory.megabytes());
        let step = self.step_us.map(|us| format!("--max-step-time={us}us"));
        let total = self.total_us.map(|us| format!("--max-time={us}us"));
        [Some(memory), step, total].into_iter().flatten()
    }
}

/// What a worker is to do.
#[derive(Serialize, Deserialize)]
pub(super) struct Job {
    /// The files of the submission. Their paths need not be Unicode.
    pub(super) files: Vec<(String, OsString)>,
    /// Whether they may be those of several students.
    pub(super) may_be_mixed: bool,
    /// The option `--main`.
    pub(super) main: Vec<String>,
    pub(super) assignment: Assignment,
    /// The checks, with a program that the submission replaces.
    pub(super) request: CheckRequest,
}

/// A check that has ended.
#[derive(Serialize, Deserialize)]
pub(super) struct Checked {
    pub(super) report: CheckReport,
    /// The link to its failure. The worker makes it, because that may run the code again.
    pub(super) link: Option<String>,
}

impl Checked {
    fn new(report: CheckReport) -> Self {
        let link = report.status.failure().and_then(|failure| source::link(&failure.run));
        Self { report, link }
    }
}

/// The result of a worker.
#[derive(Default)]
pub(super) struct WorkerResult {
    /// The files of the program, if it could be read. The first is the main file.
    pub(super) paths: Vec<PathBuf>,
    /// The doubts about that program.
    pub(super) doubts: Vec<Doubt>,
    /// See [`Assignment::has_new_keys`].
    pub(super) has_new_keys: Option<bool>,
    /// The first checks, or all.
    pub(super) checks: Vec<Checked>,
    /// Why the other checks have not ended.
    pub(super) interruption: Option<Interruption>,
}

impl WorkerResult {
    /// Records why the worker has ended, unless that is known already.
    fn interrupt(&mut self, cause: Interruption) {
        self.interruption.get_or_insert(cause);
    }
}

/// Why a worker has ended early.
pub(super) enum Interruption {
    /// The code has reached a limit on memory or real time.
    Limit(Stopped),
    /// The code could not be checked, for this reason.
    Error(String),
}

/// Untagged, because the last is the object that [`Stop::exit`] prints for any command.
#[derive(Serialize, Deserialize)]
#[serde(untagged)]
enum Event {
    Read { paths: Vec<OsString>, doubts: Vec<Doubt>, has_new_keys: Option<bool> },
    Progress { runs: u32, shrink_attempt: Option<u32> },
    Failing { unshrunk: Box<Checked> },
    Checked { checked: Box<Checked> },
    Withheld { check: usize, because: String },
    Refused { reason: String },
    Stopped { stopped: Stopped },
}

/// Does a job in a new process. `advance` takes the number of runs that are done, and the
/// [`Checker::shrink_attempt`].
pub(super) fn run(
    job: &Job,
    limits: &Limits,
    advance: &mut dyn FnMut(u32, Option<u32>),
) -> WorkerResult {
    let mut outcome = WorkerResult::default();
    let mut failing = None;
    let lifeline = Lifeline::new();
    let status = start(job, limits, &lifeline).and_then(|mut child| {
        let stdout = BufReader::new(child.stdout.take().expect("it is piped"));
        let events = serde_json::Deserializer::from_reader(stdout).into_iter();
        for event in events.map_while(Result::ok) {
            match event {
                Event::Read { paths, doubts, has_new_keys } => {
                    outcome.paths = paths.into_iter().map(PathBuf::from).collect();
                    outcome.doubts = doubts;
                    outcome.has_new_keys = has_new_keys;
                }
                Event::Progress { runs, shrink_attempt } => advance(runs, shrink_attempt),
                Event::Failing { unshrunk } => failing = Some(*unshrunk),
                Event::Checked { checked } => {
                    failing = None;
                    outcome.checks.push(*checked);
                }
                Event::Withheld { check, because } => {
                    outcome.checks[check].report.status = Status::NoVerdict(because);
                }
                Event::Refused { reason } => outcome.interrupt(Interruption::Error(reason)),
                Event::Stopped { stopped } => outcome.interrupt(Interruption::Limit(stopped)),
            }
        }
        child.wait()
    });
    // The worker has ended while it was shrinking, which cannot undo the failure.
    outcome.checks.extend(failing);
    if outcome.checks.len() < job.request.checks.len() {
        outcome.interrupt(match status.map(supervisor::own_status) {
            Ok(None) => Interruption::Limit(Stop::System.into()),
            Ok(Some(status)) => Interruption::Error(format!(
                "Synod failed on this code with exit status {status}. `synod fuzz --node` shows why"
            )),
            Err(error) => Interruption::Error(format!("Cannot start the checks: {error}")),
        });
    }
    outcome
}

fn start(job: &Job, limits: &Limits, lifeline: &Lifeline) -> io::Result<Child> {
    let job = serde_json::to_vec(job)?;
    let mut command = supervisor::child(lifeline)?;
    command.arg(COMMAND).args(limits.arguments());
    let mut child =
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::null()).spawn()?;
    // If the worker has ended already, its output or its status says why.
    drop(child.stdin.take().expect("it is piped").write_all(&job));
    Ok(child)
}

/// The worker's side.
pub(crate) fn serve(out: &mut dyn Write) -> Result<(), Failure> {
    let job = serde_json::from_reader(io::stdin().lock())
        .map_err(|_| Failure::Input("Only `synod grade` uses this command".to_owned()))?;
    let Job { files, may_be_mixed, main, assignment, mut request } = job;
    json_promise::promise_json();
    let files = files.into_iter().map(|(name, path)| (name, path.into())).collect();
    let search = Search { files: &files, may_be_mixed, main: &main, assignment: &assignment };
    let checker = match search.answer() {
        Ok(Answer { program, paths, doubts }) => {
            let paths = paths.into_iter().map(PathBuf::into_os_string).collect();
            let has_new_keys = assignment.has_new_keys(&program);
            send(&Event::Read { paths, doubts, has_new_keys }, out)?;
            request.program = Program { step: request.program.step, ..program };
            Checker::new(request)
        }
        Err(reason) => Err(reason),
    };
    Ok(match checker {
        Ok(checker) => check(checker, out),
        Err(reason) => send(&Event::Refused { reason }, out),
    }?)
}

fn check(mut checker: Checker, out: &mut dyn Write) -> io::Result<()> {
    code_time::plan_runs(checker.report().progress().1.into());
    for index in 0..checker.report().checks.len() {
        while !checker.report().checks[index].status.is_final() {
            if code_time::is_short_of_time() {
                checker.stop_shrinking();
            }
            checker.advance();
            let shrink_attempt = checker.shrink_attempt();
            send(&Event::Progress { runs: checker.report().progress().0, shrink_attempt }, out)?;
            let report = &checker.report().checks[index];
            if let Status::Shrinking(failure) = &report.status
                && shrink_attempt == Some(1)
            {
                let failed =
                    CheckReport { status: Status::Failed(failure.clone()), ..report.clone() };
                send(&Event::Failing { unshrunk: Box::new(Checked::new(failed)) }, out)?;
            }
        }
        let checked = Box::new(Checked::new(checker.report().checks[index].clone()));
        send(&Event::Checked { checked }, out)?;
    }
    // Only all the checks together tell whether a pass shows anything.
    for (check, report) in checker.report().checks.iter().enumerate() {
        if let Some(reason) = report.status.no_verdict_reason() {
            send(&Event::Withheld { check, because: reason.to_owned() }, out)?;
        }
    }
    Ok(())
}

/// Writes in one call, so that the watchdog cannot write into the middle.
fn send(event: &Event, out: &mut dyn Write) -> io::Result<()> {
    out.write_all((serde_json::to_string(event)? + "\n").as_bytes())
}
