//! Finds the exercise that `--exercise` names.

use std::ffi::OsStr;
use std::path::Path;

use catalog::lessons;
use catalog::links::{Form, Link, LinkContent};
use exercises::{Exercise, Step, StudentCopy};
use run_format::file::FILE_MAX;
use run_format::{FileError, link, text};

use super::files::Folder;
use crate::input::reading;
use crate::output::print_warning;

/// Like [`open`], for a command that takes only one step.
pub(crate) fn step(name: &OsStr, step: Option<&str>) -> Result<Step, String> {
    let (exercise, steps) = open(name, step)?;
    only_step(&exercise, &steps)
}

/// The step as students get it, whose starter gives no solution away. A built-in exercise shows its
/// solutions anyway.
pub(crate) fn step_for_students(name: &OsStr, step: Option<&str>) -> Result<Step, String> {
    let (mut exercise, mut steps) = open(name, step)?;
    if is_own(name) {
        let notices = exercise.withhold_solutions()?;
        notices.iter().for_each(|notice| print_warning("", notice));
        (exercise, steps) = with_steps(exercise, step)?;
    }
    only_step(&exercise, &steps)
}

fn only_step(exercise: &Exercise, steps: &[Step]) -> Result<Step, String> {
    match steps {
        [only] => Ok(only.clone()),
        steps => {
            let ids = steps.iter().map(|it| it.id.as_str()).collect::<Vec<_>>().join(", ");
            Err(format!("“{}” has several steps. Add --step with one of {ids}", exercise.title))
        }
    }
}

/// An exercise with its chosen step, or else with all. It is a file, a link, or a built-in exercise,
/// whose name may include the step after a slash. The error is a message for the user.
pub(crate) fn open(name: &OsStr, step: Option<&str>) -> Result<(Exercise, Vec<Step>), String> {
    let text = name.to_string_lossy();
    let (exercise, step) = if Path::new(name).is_file() {
        (read_file(Path::new(name))?, step)
    } else if let Some(file) = linked_file(&text) {
        let exercise = exercises::read(&file?, &|name| file_beside(None, name));
        (exercise.map_err(|error| format!("The exercise in the link is invalid. {error}"))?, step)
    } else if let LinkContent::Exercise(key) = Link::parse(&text).content {
        return open_built_in(&key, step);
    } else {
        return open_built_in(&text, step);
    };
    with_steps(exercise, step)
}

/// The built-in step with this key. The key may come from a link, so it never names a file.
pub(super) fn built_in_step(key: &str) -> Option<Step> {
    let (id, _) = key.split_once('/')?;
    let exercise = exercises::built_in(id).or_else(|| lessons::exercise(id))?;
    exercise.steps.into_iter().find(|step| step.key == key)
}

/// Whether this names a file or a link with an exercise, and not a built-in one.
pub(super) fn is_own(name: &OsStr) -> bool {
    Path::new(name).is_file() || linked_file(&name.to_string_lossy()).is_some()
}

/// The copy for students of the exercise with this text, which may be that of a file.
pub(crate) fn student_copy(text: &str, path: Option<&Path>) -> Result<StudentCopy, String> {
    StudentCopy::of(text, &|name| file_beside(path, name))
}

fn with_steps(exercise: Exercise, step: Option<&str>) -> Result<(Exercise, Vec<Step>), String> {
    let steps = match step {
        Some(step) => vec![exercise.step(step)?.clone()],
        None => exercise.steps.clone(),
    };
    Ok((exercise, steps))
}

fn open_built_in(key: &str, step: Option<&str>) -> Result<(Exercise, Vec<Step>), String> {
    let (id, own) = key.split_once('/').map_or((key, None), |(id, own)| (id, Some(own)));
    let lower = id.to_lowercase();
    let Some(exercise) = exercises::built_in(&lower).or_else(|| lessons::exercise(&lower)) else {
        let unknown = format!("“{key}” is not a file or a built-in exercise");
        let mut steps = lessons::all_exercises().flat_map(|it| it.steps);
        if let Some(step) = steps.find(|it| it.id.eq_ignore_ascii_case(id)) {
            return Err(format!("{unknown}. Did you mean “{}”?", step.key));
        }
        let ids = lessons::all_exercises().map(|it| it.id).collect::<Vec<_>>().join(", ");
        return Err(format!("{unknown} (choose from {ids})"));
    };
    if own.is_some() && step.is_some() {
        return Err(format!("“{key}” names a step already. Remove --step"));
    }
    with_steps(exercise, step.or(own))
}

fn read_file(path: &Path) -> Result<Exercise, String> {
    let in_file = |error: &dyn std::fmt::Display| format!("{}: {error}", path.display());
    let bytes = reading::read_bytes(path.as_os_str(), FILE_MAX as u64 + 1);
    let bytes = bytes.map_err(|error| in_file(&error))?;
    if FILE_MAX < bytes.len() {
        return Err(in_file(&FileError::TooLong));
    }
    let text = text::decode(bytes).map_err(|error| in_file(&error))?;
    // A link is too long for some shells, so it may come in a file. It is a stranger's text, and so
    // must not name the files beside that one.
    let (text, origin) = match linked_file(&text) {
        Some(file) => (file.map_err(|error| in_file(&error))?, None),
        None => (text, Some(path)),
    };
    exercises::read(&text, &|name| file_beside(origin, name)).map_err(|error| in_file(&error))
}

/// The exercise file in a link, if the text is such a link.
fn linked_file(text: &str) -> Option<Result<String, String>> {
    let file = link::exercise::decode(text)?;
    // A file may quote a link.
    (Link::parse_file(text).form == Form::Link).then_some(file)
}

/// The text of a file that an exercise names. One that is not a file itself has no folder.
fn file_beside(exercise: Option<&Path>, name: &str) -> Result<String, String> {
    let exercise = exercise.ok_or("only an exercise in a file can name other files")?;
    Ok(Folder::of(exercise)?.read(name)?.text)
}
