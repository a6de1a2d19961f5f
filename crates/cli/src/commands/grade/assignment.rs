//! What the teacher has given out for a step, so that none of it is taken for a student's answer.

use std::fmt;

use exercises::{Exercise, Step, essence};
use run_format::Program;
use serde::{Deserialize, Serialize};

/// The functions that a problem calls at its top level.
const PROBLEM_CALLS: [&str; 6] = ["invariant", "progress", "drop", "requests", "observe", "lane"];

/// One step, and the others of its exercise. All code is reduced to its [`essence`].
#[derive(Serialize, Deserialize)]
pub(super) struct Assignment {
    exercise_id: String,
    step_id: String,
    other_ids: Vec<String>,
    /// `None` if it is also the solution.
    starter: Option<String>,
    other_starters: Vec<String>,
    problems: Vec<String>,
    /// The keys of `report` that no earlier step asks for.
    new_keys: Vec<String>,
}

/// Why a file of code is no answer. It is shown as the predicate of a sentence.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum NoAnswer {
    Empty,
    OnlyComments,
    Problem,
    Starter,
}

impl Assignment {
    pub(super) fn new(exercise: &Exercise, step: &Step) -> Self {
        let others = || exercise.steps.iter().filter(|other| other.id != step.id);
        let solution = step.solution.as_deref().map(essence);
        let unsolved = |step: &Step| {
            Some(essence(&step.starter)).filter(|starter| solution.as_ref() != Some(starter))
        };
        let problems = exercise.steps.iter().filter_map(|step| step.program("").problem);
        let earlier = exercise.steps.iter().take_while(|other| other.id != step.id);
        let earlier_keys: Vec<String> = earlier.flat_map(Step::report_keys).collect();
        let mut new_keys = step.report_keys();
        new_keys.retain(|key| !earlier_keys.contains(key));
        Self {
            new_keys,
            exercise_id: exercise.id.clone(),
            step_id: step.id.clone(),
            other_ids: others().map(|other| other.id.clone()).collect(),
            starter: unsolved(step),
            other_starters: others().filter_map(unsolved).collect(),
            problems: problems.map(|problem| essence(&problem)).collect(),
        }
    }

    /// `None` if the code may be an answer.
    pub(super) fn why_no_answer(&self, code: &str) -> Option<NoAnswer> {
        let essence = essence(code);
        if code.trim().is_empty() {
            Some(NoAnswer::Empty)
        } else if essence.is_empty() {
            Some(NoAnswer::OnlyComments)
        } else if self.problems.contains(&essence) || is_problem(code) {
            Some(NoAnswer::Problem)
        } else if self.starter == Some(essence) {
            Some(NoAnswer::Starter)
        } else {
            None
        }
    }

    /// Whether a program names the keys that the step adds to `report`. `None` if it adds none.
    pub(super) fn has_new_keys(&self, program: &Program) -> Option<bool> {
        if self.new_keys.is_empty() {
            return None;
        }
        let code: String = program.files.iter().map(|file| essence(&file.text)).collect();
        let code = code.to_lowercase();
        Some(self.new_keys.iter().all(|key| code.contains(key)))
    }

    pub(super) fn is_other_starter(&self, code: &str) -> bool {
        self.other_starters.contains(&essence(code))
    }

    /// Whether a file with this stem is named after the step.
    pub(super) fn is_for_step(&self, stem: &str) -> bool {
        is_named_after(stem, &self.step_id)
    }

    pub(super) fn is_for_exercise(&self, stem: &str) -> bool {
        is_named_after(stem, &self.exercise_id)
    }

    pub(super) fn is_for_other_step(&self, stem: &str) -> bool {
        self.other_ids.iter().any(|id| is_named_after(stem, id))
    }
}

/// `election` and `raft-election` are named after the step `election`.
fn is_named_after(stem: &str, id: &str) -> bool {
    stem.strip_suffix(id).is_some_and(|prefix| !prefix.ends_with(char::is_alphanumeric))
}

/// Recognises a problem that a student has edited, or has kept from an earlier version.
fn is_problem(code: &str) -> bool {
    let mut calls = code.lines().filter_map(|line| line.strip_prefix("problem.")?.split_once('('));
    calls.any(|(name, _)| PROBLEM_CALLS.contains(&name))
}

impl fmt::Display for NoAnswer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Empty => "is empty",
            Self::OnlyComments => "has only comments",
            Self::Problem => "is the problem",
            Self::Starter => "is the unchanged starter",
        })
    }
}
