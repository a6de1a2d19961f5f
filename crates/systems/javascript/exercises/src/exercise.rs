//! An exercise as plain data, and the default checks of a workload.

use javascript_model::{ENTRY, Workload, recovery_us, with_problem, with_program};
use run_format::{Program, SavedRun, Setting, normalize};
use serde::{Deserialize, Serialize};

use crate::fault_class::unknown_name;
use crate::player::Player;
use crate::script_check::script_check;
use crate::{FaultClass, Schedule, Symptom, transport};

/// The maximum number of seeds in a group of random runs.
pub const SEEDS_MAX: u32 = 10_000;
/// The number of seeds in a group that states none.
pub(crate) const DEFAULT_SEEDS: u32 = 20;
/// The time with faults in a group that states none.
pub(crate) const DEFAULT_DURATION_US: u64 = 1_500_000;
/// The length of a scripted run that states none.
pub(crate) const DEFAULT_UNTIL_US: u64 = 3_000_000;
/// The key of the setting that selects the workload.
pub(crate) const WORKLOAD_KEY: &str = "workload";

/// An exercise.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Exercise {
    /// Its name in links and drafts: `raft`.
    pub id: String,
    /// Its title.
    pub title: String,
    /// A description; may be empty.
    pub about: String,
    /// Its steps, in order. There is at least one.
    pub steps: Vec<Step>,
}

/// One step of an exercise.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
    /// The ids of the exercise and the step: `raft/election`. Empty if there is no exercise.
    pub key: String,
    /// Its name within the exercise: `election`.
    pub id: String,
    /// Its title.
    pub title: String,
    /// What to do, as plain text with line breaks.
    pub task: String,
    /// Hints, to be shown one at a time.
    pub hints: Vec<String>,
    /// What to show once the checks have passed; may be empty.
    pub explanation: String,
    /// The name of the workload.
    pub workload: String,
    /// The code to start from.
    pub starter: String,
    /// Whether it opens with the user's program from the step before, if they have one.
    pub continues: bool,
    /// The reference solution, if there is one.
    pub solution: Option<String>,
    /// The run that is shown while editing. It has the problem, but no other code.
    pub run: SavedRun,
    /// The checks, with the schedules first. There is at least one.
    pub checks: Vec<Check>,
    /// The points for passing the step, in addition to those of its checks.
    pub points: u32,
    /// The ids of the earlier steps whose points are earned by passing this one.
    pub earns: Vec<String>,
}

/// One row of the checks.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Check {
    /// Its title.
    pub title: String,
    /// What to show if it fails; may be empty.
    pub hint: String,
    /// The failures that the hint is written for. If there are none, it is for any.
    pub hint_for: Vec<Symptom>,
    /// Its settings and network, and for a schedule its script. It has the problem, but no other code.
    #[serde(with = "transport::run")]
    pub run: SavedRun,
    /// How its runs are made.
    pub kind: CheckKind,
    /// Whether it is skipped for a Maelstrom program, unless the user asks for crashes.
    pub is_opt_in: bool,
    /// The points for passing it.
    pub points: u32,
}

/// How the runs of a check are made.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum CheckKind {
    /// One scripted run.
    Schedule(Schedule),
    /// One run with random faults for each seed.
    Random {
        /// The classes of faults.
        faults: Vec<FaultClass>,
        /// The number of seeds.
        seeds: u32,
        /// The time by which every fault is repaired.
        duration_us: u64,
    },
    /// One run with its steps in any order for each seed.
    Search {
        /// The classes of faults that the exercise allows.
        faults: Vec<FaultClass>,
        /// The number of seeds.
        seeds: u32,
    },
}

impl Exercise {
    /// The step with this id, key or number, counted from 1. The error is a message for the user.
    pub fn step(&self, name: &str) -> Result<&Step, String> {
        let name = name.trim().to_lowercase();
        let named = self.steps.iter().find(|step| step.id == name || step.key == name);
        let numbered = || self.steps.get(name.parse::<usize>().ok()?.checked_sub(1)?);
        named.or_else(numbered).ok_or_else(|| {
            let ids: Vec<&str> = self.steps.iter().map(|step| step.id.as_str()).collect();
            unknown_name("step", &name, &ids)
        })
    }
}

impl Step {
    /// A step without a task or code that has the default checks of a workload. The error is a
    /// message for the user.
    pub fn for_workload(workload: &str, settings: &[Setting]) -> Result<Self, String> {
        Self::for_problem(workload, settings, None)
    }

    /// Like [`Self::for_workload`], with the code of a problem if there is one.
    pub fn for_problem(
        workload: &str,
        settings: &[Setting],
        problem: Option<String>,
    ) -> Result<Self, String> {
        let workload = parse_workload(workload)?;
        let mut base = problem.into_iter().fold(workload_run(workload), with_problem);
        base.config.extend(settings.iter().filter(|it| it.key != WORKLOAD_KEY).cloned());
        let base = normalize::run(&base);
        let until_us = recovery_us(Player::open(base.clone())?.world().config());
        Ok(Self {
            key: String::new(),
            id: String::new(),
            title: workload.name().to_owned(),
            task: String::new(),
            hints: Vec::new(),
            explanation: String::new(),
            workload: workload.name().to_owned(),
            starter: String::new(),
            continues: false,
            solution: None,
            checks: default_checks(&base),
            points: 0,
            earns: Vec::new(),
            run: SavedRun { until_us: until_us.max(DEFAULT_UNTIL_US), ..base },
        })
    }

    /// A step for the code of a run that belongs to no exercise, such as that of a slide. Its checks
    /// are the run's script, and then the default ones. The error is a message for the user.
    pub fn for_run(run: &SavedRun) -> Result<Self, String> {
        let problem = run.program.as_ref().and_then(|program| program.problem.clone());
        let mut step = Self::for_problem(workload_of(run).name(), &without_script(run), problem)?;
        if let Some(check) = script_check(run, step.run.program.clone()) {
            step.checks.insert(0, check);
        }
        Ok(step)
    }

    /// The keys that its task asks `report` for, in lower case.
    pub fn report_keys(&self) -> Vec<String> {
        let words = setting(&self.run, "report").unwrap_or_default().split([' ', ',']);
        words.filter(|word| !word.is_empty()).map(str::to_lowercase).collect()
    }

    /// This code as a program for the step, with the step's problem.
    pub fn program(&self, code: &str) -> Program {
        let problem = self.run.program.as_ref().and_then(|it| it.problem.clone());
        Program { step: self.key.clone(), problem, ..Program::new(code) }
    }

    /// The run that is shown while this program is edited.
    pub fn run_with(&self, program: &Program) -> SavedRun {
        with_program(self.run.clone(), program.clone())
    }
}

impl Check {
    /// The number of seeds; `None` for a schedule.
    pub const fn seeds(&self) -> Option<u32> {
        match self.kind {
            CheckKind::Schedule(_) => None,
            CheckKind::Random { seeds, .. } | CheckKind::Search { seeds, .. } => Some(seeds),
        }
    }
}

pub(crate) fn parse_workload(name: &str) -> Result<Workload, String> {
    let found = Workload::from_name(&name.trim().to_lowercase());
    found.ok_or_else(|| match Workload::why_unsupported(name) {
        Some(reason) => reason.to_owned(),
        None => unknown_name("workload", name, &Workload::NAMES),
    })
}

/// A run whose only setting is the workload.
pub(crate) fn workload_run(workload: Workload) -> SavedRun {
    let setting = Setting { key: WORKLOAD_KEY.to_owned(), value: workload.name().to_owned() };
    SavedRun { config: vec![setting], ..SavedRun::new(ENTRY.name) }
}

/// The value of a setting, if the run sets it.
pub(crate) fn setting<'a>(run: &'a SavedRun, key: &str) -> Option<&'a str> {
    run.config.iter().rfind(|it| it.key == key).map(|it| it.value.as_str())
}

pub(crate) fn workload_of(run: &SavedRun) -> Workload {
    setting(run, WORKLOAD_KEY).and_then(Workload::from_name).unwrap_or(Workload::Election)
}

/// The settings of a run, without those that leave all requests or elections to a script.
pub(crate) fn without_script(run: &SavedRun) -> Vec<Setting> {
    let mut settings = run.config.clone();
    settings.retain(|Setting { key, value }| {
        !matches!((key.as_str(), value.as_str()), ("requests", "0") | ("election-timer", _))
    });
    settings
}

/// Adds a setting, unless the run sets it.
pub(crate) fn set_default(run: &mut SavedRun, key: &str, value: &str) {
    if setting(run, key).is_none() {
        run.config.push(Setting { key: key.to_owned(), value: value.to_owned() });
    }
}

/// The checks of a step that lists none. Like Maelstrom's network, they duplicate no message.
pub(crate) fn default_checks(base: &SavedRun) -> Vec<Check> {
    use FaultClass::{Crashes, Delays, Loss, Partitions, Pauses, Timeouts};

    let mut base = base.clone();
    // A broadcast may follow the topology, which one lost server can cut in two. And nothing says
    // that a custom problem can be solved by a majority.
    if !matches!(workload_of(&base), Workload::Broadcast | Workload::Custom) {
        set_default(&mut base, "progress", "majority");
    }
    let groups: [&[FaultClass]; 5] = [
        &[],
        &[Loss, Delays],
        &[Partitions],
        &[Pauses, Timeouts],
        &[Crashes, Partitions, Timeouts],
    ];
    let check = |faults: &[FaultClass]| {
        let title = FaultClass::title(faults.get(..1).unwrap_or_default()).to_owned();
        Check {
            run: SavedRun { title: title.clone(), ..base.clone() },
            title,
            hint: String::new(),
            hint_for: Vec::new(),
            is_opt_in: faults.contains(&Crashes),
            points: 0,
            kind: CheckKind::Random {
                faults: faults.to_vec(),
                seeds: DEFAULT_SEEDS,
                duration_us: DEFAULT_DURATION_US,
            },
        }
    };
    groups.into_iter().map(check).collect()
}
