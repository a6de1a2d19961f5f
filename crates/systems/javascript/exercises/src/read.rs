//! Reads an exercise from TOML. `docs/reference/exercises.md` describes the format.
//!
//! An unknown field is an error, and every error names its line. Reading runs no code.

mod checks;
mod code;
mod hint;
mod runs;
mod text;

use javascript_model::{Workload, with_problem};
use run_format::check::{TEXT_MAX, TITLE_MAX};
use run_format::file::code::{Files, read_text};
use run_format::file::{FILE_MAX, Fields, StringTracker, repair, syntax_error};
use run_format::{FileError, SavedRun};
use toml::de::DeTable;

use self::code::Code;
use self::text::{at_most, read_hints, read_id, read_line, read_paragraphs, read_title};
use crate::exercise::{DEFAULT_UNTIL_US, parse_workload, workload_run};
use crate::fault_class::unknown_name;
use crate::{Exercise, Step};

/// The field that marks an exercise file, and holds the version of its format.
const FORMAT_FIELD: &str = "exercise";
const FORMAT: u64 = 1;
const STEPS_MAX: usize = 20;
/// The maximum length of the title of a step or a check, in characters.
const LABEL_MAX: usize = 40;
const POINTS_MAX: u32 = 1_000;

const STEP_FIELDS: &[&str] = &[
    "id",
    "title",
    "task",
    "hints",
    "explanation",
    "points",
    "earns",
    "workload",
    "problem",
    "problem_file",
    "config",
    "network",
    "fsync",
    "starter",
    "starter_file",
    "solution",
    "solution_file",
    "code",
    "code_file",
    "edits",
    "continues",
    "run",
    "schedule",
    "schedules_of",
    "random",
    "search",
    "search_points",
];

/// Whether the text looks like an exercise, even an invalid one.
pub fn is_exercise(text: &str) -> bool {
    let is_noise = |c: &char| c.is_whitespace() || matches!(c, '>' | '\u{feff}');
    let marks_exercise = |line: &str| {
        let start: String = line.chars().filter(|c| !is_noise(c)).take(9).collect();
        let start = start.to_lowercase();
        start == "exercise=" || start.starts_with("[[step]]")
    };
    // A card of a deck has a field `exercise` too.
    if run_format::deck::is_deck(text) {
        return false;
    }
    let mut strings = StringTracker::default();
    text.split(['\n', '\r']).any(|line| !strings.is_within(line) && marks_exercise(line))
}

/// Reads an exercise. `files` returns the text of a file beside it, or else the reason why not. It
/// is only given relative paths that stay within the folder.
pub fn read(text: &str, files: &Files<'_>) -> Result<Exercise, FileError> {
    if FILE_MAX < text.len() {
        return Err(FileError::TooLong);
    }
    let text = &*repair(text);
    let mut document = DeTable::parse(text).map_err(|it| syntax_error(text, &it))?.into_inner();
    checks::complete_triggers(&mut document);
    let root = Fields::new(text, 0, &document);
    match root.integer(FORMAT_FIELD)? {
        Some(FORMAT) => {}
        Some(format) => return Err(root.unsupported_format(FORMAT_FIELD, format)),
        None => return Err(root.error(FORMAT_FIELD, "an exercise file starts with `exercise = 1`")),
    }
    root.deny_unknown(&[FORMAT_FIELD, "id", "title", "about", "step"])?;
    let title = read_title(&root, TITLE_MAX)?;
    let mut exercise = Exercise {
        id: read_id(&root, &title)?,
        title,
        about: read_line(&root, "about", TEXT_MAX)?,
        steps: Vec::new(),
    };
    for table in at_most(&root, "step", STEPS_MAX)? {
        let mut step = read_step(&table, &exercise, files)?;
        checks::inherit(&table, &exercise.steps, &mut step.checks)?;
        exercise.steps.push(step);
    }
    if exercise.steps.is_empty() {
        return Err(root.error("step", "an exercise needs at least one `[[step]]`"));
    }
    if exercise.steps.iter().all(|step| step.max_points() == 0) {
        exercise.steps.iter_mut().for_each(|step| step.points = 1);
    }
    Ok(exercise)
}

fn read_step(step: &Fields<'_>, exercise: &Exercise, files: &Files<'_>) -> Result<Step, FileError> {
    step.deny_unknown(STEP_FIELDS)?;
    let title = read_title(step, LABEL_MAX)?;
    let id = read_id(step, &title)?;
    if let Some(index) = exercise.steps.iter().position(|it| it.id == id) {
        return Err(step.error("id", format!("step {} already has the id “{id}”", index + 1)));
    }
    let task = read_paragraphs(step, "task")?;
    if task.is_empty() {
        return Err(step.missing("task"));
    }
    let problem = read_text(step, "problem", files)?;
    let workload = step.string("workload")?.or(problem.as_ref().map(|_| Workload::Custom.name()));
    let workload = workload.ok_or_else(|| step.missing("workload"))?;
    let workload = parse_workload(workload).map_err(|message| step.error("workload", message))?;
    let base =
        runs::read(step, problem.into_iter().fold(workload_run(workload), with_problem), &[])?;
    let previous = exercise.steps.last().and_then(|it| it.solution.as_deref());
    let Code { starter, solution } = code::read(step, previous, files)?;
    Ok(Step {
        key: format!("{}/{id}", exercise.id),
        id,
        task,
        hints: read_hints(step)?,
        explanation: read_paragraphs(step, "explanation")?,
        workload: workload.name().to_owned(),
        starter,
        continues: step.boolean("continues")?.unwrap_or(!step.has("edits")),
        solution,
        run: read_shown_run(step, SavedRun { title: exercise.title.clone(), ..base.clone() })?,
        checks: checks::read(step, &base)?,
        points: read_points(step, "points")?,
        earns: read_earns(step, &exercise.steps)?,
        title,
    })
}

/// The points of a step or a check; 0 if the field is absent.
fn read_points(table: &Fields<'_>, field: &str) -> Result<u32, FileError> {
    let points = table.narrow_integer(field)?.unwrap_or(0);
    if POINTS_MAX < points {
        return Err(table.error(field, format!("`{field}` must be at most {POINTS_MAX}")));
    }
    Ok(points)
}

fn read_earns(step: &Fields<'_>, earlier: &[Step]) -> Result<Vec<String>, FileError> {
    Ok(earlier_steps(step, "earns", earlier)?.iter().map(|earned| earned.id.clone()).collect())
}

/// The earlier steps whose ids are listed in this field.
fn earlier_steps<'s>(
    step: &Fields<'_>,
    field: &str,
    earlier: &'s [Step],
) -> Result<Vec<&'s Step>, FileError> {
    let mut named = Vec::new();
    for (index, id) in step.strings(field)?.into_iter().enumerate() {
        let Some(found) = earlier.iter().find(|it| it.id.eq_ignore_ascii_case(id.trim())) else {
            let ids: Vec<&str> = earlier.iter().map(|it| it.id.as_str()).collect();
            let message = match ids[..] {
                [] => format!("`{field}` names earlier steps, and this is the first"),
                _ => unknown_name("earlier step", id, &ids),
            };
            return Err(FileError::Invalid { line: step.line_of_item(field, index), message });
        };
        named.push(found);
    }
    Ok(named)
}

fn read_shown_run(step: &Fields<'_>, base: SavedRun) -> Result<SavedRun, FileError> {
    let base = SavedRun { until_us: DEFAULT_UNTIL_US, ..base };
    let Some(run) = step.table("run")? else { return Ok(base) };
    run.deny_unknown(&["about", "seed", "until", "config", "network", "fsync", "action"])?;
    runs::read(&run, SavedRun { about: read_line(&run, "about", TEXT_MAX)?, ..base }, &[])
}
