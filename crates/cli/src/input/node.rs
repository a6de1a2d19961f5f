//! A user's own node on the command line: `--node` and the options that say what it is for.

pub(crate) mod exercise;
pub(crate) mod files;
pub(crate) mod seeds;

use std::ffi::{OsStr, OsString};
use std::path::{Path, PathBuf};

use catalog::user_node::{self, Workload};
use exercises::Step;
use run_format::check::{TIME_US_MAX, TITLE_MAX, clean_text};
use run_format::{Program, SavedRun, Setting, Trigger, normalize};
use system_api::Config;

use crate::base::Failure;
use crate::input::{settings, values};

/// The section of the help for the options that concern code.
pub(crate) const HEADING: &str = "Your node";

const WORKLOAD_KEY: &str = "workload";

/// The code, and its workload or exercise.
#[derive(Clone, Default, clap::Args)]
pub(crate) struct NodeOptions {
    /// The servers run this JavaScript file, which may import or require other files in its folder
    #[arg(long, value_name = "FILE.js", help_heading = HEADING)]
    node: Option<PathBuf>,
    #[arg(long, value_name = "NAME", requires = "node", value_parser = read_workload, help_heading = HEADING)]
    #[arg(help = format!("The clients and the invariants: {}", Workload::NAMES.join(", ")))]
    workload: Option<&'static str>,
    /// A JavaScript file with further invariants, or without --workload with the whole problem
    #[arg(long, value_name = "FILE.js", requires = "node", conflicts_with = "exercise", help_heading = HEADING)]
    problem: Option<PathBuf>,
    /// Instead of a workload, the file or the link of an exercise, or a step that `synod exercises` lists
    #[arg(long, value_name = "ID|FILE|LINK", requires = "node", conflicts_with = "workload", help_heading = HEADING)]
    exercise: Option<OsString>,
    /// The id or the number of a step of the exercise
    #[arg(long, value_name = "STEP", requires = "exercise", help_heading = HEADING)]
    #[arg(conflicts_with_all = ["workload", "problem", "settings"])]
    step: Option<String>,
    /// A setting, such as servers=5; repeatable
    #[arg(long = "set", value_name = "KEY=VALUE", requires = "node", conflicts_with = "exercise")]
    #[arg(value_parser = values::setting, help_heading = HEADING)]
    settings: Vec<Setting>,
}

impl NodeOptions {
    /// The main file, if there is code.
    pub(crate) fn main_file(&self) -> Option<&Path> {
        self.node.as_deref()
    }

    /// The values of `--set`.
    pub(crate) fn settings(&self) -> &[Setting] {
        &self.settings
    }

    /// Whether `--exercise` names one that is not built in.
    pub(crate) fn has_own_exercise(&self) -> bool {
        self.exercise.as_deref().is_some_and(exercise::is_own)
    }

    /// The files that these options read, as far as they can be found.
    pub(crate) fn inputs(&self) -> Vec<OsString> {
        let Some(main) = self.main_file() else { return Vec::new() };
        let paths = files::load(main).map_or_default(|loaded| loaded.paths);
        let paths = paths.into_iter().map(PathBuf::into_os_string);
        let problem = self.problem.clone().map(PathBuf::into_os_string);
        paths.chain(self.exercise.clone()).chain(problem).collect()
    }

    /// A run of the code in this file: `base` with that code, or else the run of the workload or
    /// the exercise.
    pub(crate) fn run(&self, main: &Path, base: Option<SavedRun>) -> Result<SavedRun, Failure> {
        let program = files::read(main).map_err(Failure::Input)?;
        let run = match base {
            Some(base) => self.with_code(base, program)?,
            None => self.new_run(program)?,
        };
        catalog::open(&run).map_err(Failure::Input)?;
        self.refuse_unused(&run)?;
        Ok(run)
    }

    /// Refuses the options that have no effect on this run, which they have made.
    pub(crate) fn refuse_unused(&self, run: &SavedRun) -> Result<(), Failure> {
        let in_settings = self.settings.iter().filter(|set| set.key == WORKLOAD_KEY);
        let mut workloads = in_settings.map(|set| set.value.as_str()).chain(self.workload);
        if workloads.any(|name| !run.config.contains(&workload_setting(&name.to_lowercase()))) {
            let message = "--workload or --problem chooses the workload. Remove --set workload";
            return Err(Failure::Input(message.to_owned()));
        }
        settings::refuse_unused(run, &self.settings)
    }

    fn new_run(&self, program: Program) -> Result<SavedRun, Failure> {
        let step = self.step()?;
        let title: String = title(&program.files[0].name, &step).chars().take(TITLE_MAX).collect();
        let run = step.run_with(&Program { step: step.key.clone(), ..program });
        let until_us = run.until_us.max(recovery_us(&run)?);
        Ok(SavedRun { title: clean_text(&title), until_us, ..run })
    }

    /// A run that was shared at a moment, such as a failure, goes on beyond it, because other code
    /// may fail a little later.
    fn with_code(&self, mut run: SavedRun, program: Program) -> Result<SavedRun, Failure> {
        if run.system != user_node::NAME {
            let (system, name) = (&run.system, user_node::NAME);
            let message = format!("--node needs a run with system = \"{name}\", not \"{system}\"");
            return Err(Failure::Input(message));
        }
        if self.exercise.is_some() {
            let message = "An exercise has its own run. Enter either a run or --exercise";
            return Err(Failure::Input(message.to_owned()));
        }
        let workload = self.workload.map(workload_setting);
        for setting in workload.into_iter().chain(self.settings.iter().cloned()) {
            run.config.retain(|other| other.key != setting.key);
            run.config.push(setting);
        }
        let step = run.program.as_ref().map_or_default(|old| old.step.clone());
        run = user_node::with_program(run, Program { step, ..program });
        run = self.problem()?.into_iter().fold(run, user_node::with_problem);
        run.digests.clear();
        let mut run = normalize::run(&run);
        if run.until_us == 0 || run.position.is_some() {
            let timed = run.script.iter().filter_map(|action| match action.trigger {
                Trigger::At(us) => Some(us),
                Trigger::When(_) => None,
            });
            let times = timed.chain(run.interventions.iter().map(|it| it.at_us));
            let last_us = times.chain(run.position.take().map(|it| it.at_us)).max().unwrap_or(0);
            run.until_us = run.until_us.max(last_us + recovery_us(&run)?).min(TIME_US_MAX);
        }
        Ok(run)
    }

    /// The step of the exercise, or the workload with its default checks.
    pub(crate) fn step(&self) -> Result<Step, Failure> {
        let workload = self.workload.or(self.problem.as_ref().map(|_| Workload::Custom.name()));
        let step = match (&self.exercise, workload) {
            (Some(name), _) => exercise::step(name, self.step.as_deref()),
            (None, Some(workload)) => Step::for_problem(workload, &self.settings, self.problem()?),
            (None, None) => Err(format!(
                "--node needs --exercise, --problem, or --workload with one of {}",
                Workload::NAMES.join(", ")
            )),
        };
        step.map_err(Failure::Input)
    }

    /// The starter of `--exercise`, or else of the built-in step that the code of a run is for. Empty
    /// if there is neither.
    pub(crate) fn starter(&self, run: &SavedRun) -> String {
        let step = match (&self.exercise, &run.program) {
            (Some(name), _) => exercise::step(name, self.step.as_deref()).ok(),
            (None, Some(program)) => exercise::built_in_step(&program.step),
            (None, None) => None,
        };
        step.map_or_default(|step| step.starter)
    }

    /// The code in the file of `--problem`.
    fn problem(&self) -> Result<Option<String>, Failure> {
        self.problem.as_deref().map(files::read_one).transpose().map_err(Failure::Input)
    }
}

/// The time after which a node that makes no progress in a healthy cluster has failed.
fn recovery_us(run: &SavedRun) -> Result<u64, Failure> {
    let entry = catalog::require_system(&run.system).map_err(Failure::Input)?;
    let config = Config::read(entry.system, run).map_err(|it| Failure::Input(it.to_string()))?;
    Ok(user_node::recovery_us(&config))
}

/// Refuses a run with code whose workload has no history to check.
pub(crate) fn require_history(run: &SavedRun) -> Result<(), Failure> {
    let has = |workload: Workload| run.config.contains(&workload_setting(workload.name()));
    if run.system != user_node::NAME || has(Workload::LinKv) || has(Workload::Register) {
        return Ok(());
    }
    let message = "Histories are supported only for the workloads lin-kv and register. The others \
                   are checked as invariants during the run";
    Err(Failure::Input(message.to_owned()))
}

fn workload_setting(name: &str) -> Setting {
    values::new_setting(WORKLOAD_KEY, name)
}

/// Names a file, and what it is checked against.
pub(crate) fn title(file: &str, step: &Step) -> String {
    match step.key.as_str() {
        "" => format!("{file}, workload {}", step.workload),
        key => format!("{file}, exercise {key}"),
    }
}

fn read_workload(text: &str) -> Result<&'static str, String> {
    let letters = |name: &str| name.replace([' ', '-', '_'], "").to_ascii_lowercase();
    let found = Workload::NAMES.into_iter().find(|name| letters(name) == letters(text));
    found.ok_or_else(|| {
        let choice = format!("choose from {}", Workload::NAMES.join(", "));
        Workload::why_unsupported(text).map_or(choice, str::to_owned)
    })
}

/// Refuses the name of a JavaScript file where a run or a system belongs.
pub(crate) fn refuse_code(name: &OsStr) -> Result<(), String> {
    let extension = Path::new(name).extension().unwrap_or_default();
    if ["js", "cjs", "mjs"].iter().any(|it| extension.eq_ignore_ascii_case(it)) {
        let name = name.display();
        return Err(format!("“{name}” is code. Enter it as --node {name} --workload NAME"));
    }
    Ok(())
}
