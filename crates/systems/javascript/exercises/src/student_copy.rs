//! The copy of an exercise that students get: one file, without solutions.
//!
//! It is the teacher's document with other fields for the code, so it has every other field without
//! knowing it. Comments are left out, because they are the teacher's notes.

use std::collections::BTreeSet;

use run_format::FileError;
use run_format::file::code::Files;
use run_format::file::{FILE_MAX, repair, write_document};
use toml::Spanned;
use toml::de::{DeTable, DeValue};

use crate::{Exercise, Step, read};

/// The fields of a step that hold code, name a file, or have a default that depends on those.
const CODE_FIELDS: [&str; 10] = [
    "starter",
    "starter_file",
    "solution",
    "solution_file",
    "code",
    "code_file",
    "edits",
    "continues",
    "problem",
    "problem_file",
];

/// An exercise as it is handed out.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StudentCopy {
    /// An exercise file that names no other file.
    pub file: String,
    /// What the teacher should know about its starters, in sentences.
    pub warnings: Vec<String>,
}

impl StudentCopy {
    /// The copy of an exercise file. The arguments are those of [`read()`], and the error is a
    /// message for the teacher.
    pub fn of(text: &str, files: &Files<'_>) -> Result<Self, String> {
        let mut exercise = read(text, files).map_err(|error| error.to_string())?;
        let warnings = exercise.withhold_solutions()?;

        let text = repair(text);
        let mut document = DeTable::parse(&text).expect("the file has been read").into_inner();
        for (table, step) in step_tables(&mut document).into_iter().zip(&exercise.steps) {
            replace_code(table, step);
        }
        let file = write_document(&document);
        if FILE_MAX < file.len() {
            return Err(FileError::TooLong.to_string());
        }
        Ok(Self { file, warnings })
    }
}

impl Exercise {
    /// Replaces each starter that gives an earlier step away by the starter of that step, and says
    /// so in sentences. The error names a starter that has a solution all the same.
    pub fn withhold_solutions(&mut self) -> Result<Vec<String>, String> {
        let originals = self.steps.clone();
        let steps = &mut self.steps;
        let mut warnings = Vec::new();
        for (index, step) in originals.iter().enumerate() {
            let is_given_away = |other: &Step| gives_away(&step.starter, other);
            let (earlier, rest) = originals.split_at(index);
            if let Some(solved) = earlier.iter().rposition(is_given_away) {
                let kept = steps[solved].starter.clone();
                steps[index].starter = kept;
                steps[index].continues = true;
                // Such a step is about its starter, as when that has a bug to find.
                let advice =
                    if step.continues { "" } else { ", so check that its task still fits" };
                warnings.push(format!(
                    "The starter of “{}” is left out, because it has the solution of “{}”. \
                     Students continue with their own code{advice}",
                    step.title, earlier[solved].title
                ));
            } else if let Some(solved) = rest.iter().find(|other| is_given_away(other)) {
                // No earlier code could take its place.
                return Err(format!(
                    "The starter of “{}” has the solution of “{}”. Take it out of the starter, or \
                     remove the solution if students may read it",
                    step.title, solved.title
                ));
            }
            steps[index].check_markers()?;
        }
        Ok(warnings)
    }
}

/// Whether code has most of the lines that the solution of a step adds to its starter. A later
/// starter is seldom that very solution, since it also prepares its own step.
fn gives_away(code: &str, step: &Step) -> bool {
    let Some(solution) = &step.solution else { return false };
    let code = statements(code);
    let solution = statements(solution);
    let answer = &solution - &statements(&step.starter);
    if answer.is_empty() {
        // The task is to remove or to move lines.
        return code == solution;
    }
    answer.len() < 2 * answer.intersection(&code).count()
}

/// The lines of code that are more than a comment or brackets.
fn statements(code: &str) -> BTreeSet<&str> {
    let is_statement =
        |line: &&str| line.contains(char::is_alphanumeric) && !line.starts_with("//");
    code.lines().map(str::trim).filter(is_statement).collect()
}

fn step_tables<'d, 't>(document: &'d mut DeTable<'t>) -> Vec<&'d mut DeTable<'t>> {
    let mut tables = Vec::new();
    for (key, value) in document.iter_mut() {
        if key.get_ref().eq_ignore_ascii_case("step")
            && let DeValue::Array(items) = value.get_mut()
        {
            for item in items.iter_mut() {
                if let DeValue::Table(table) = item.get_mut() {
                    tables.push(table);
                }
            }
        }
    }
    tables
}

fn replace_code(table: &mut DeTable<'_>, step: &Step) {
    let is_code = |name: &str| CODE_FIELDS.iter().any(|field| field.eq_ignore_ascii_case(name));
    *table = std::mem::take(table).into_iter().filter(|(key, _)| !is_code(key.get_ref())).collect();

    // Fields are written in the order of their spans, and the code reads best at the end.
    let mut append = |name: &'static str, value| {
        let end = usize::MAX..usize::MAX;
        table.insert(Spanned::new(end.clone(), name.into()), Spanned::new(end, value));
    };
    if !step.continues {
        append("continues", DeValue::Boolean(false));
    }
    if let Some(problem) = step.program("").problem {
        append("problem", DeValue::String(problem.into()));
    }
    append("starter", DeValue::String(step.starter.clone().into()));
}
