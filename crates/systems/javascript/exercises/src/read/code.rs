//! Reads the starter code and the solution of a step.

use run_format::check::clean_text;
use run_format::file::Fields;
use run_format::text::normalize_newlines;
use run_format::{FileError, Program};

use super::text::{at_most, check_limit};

const EDITS_MAX: usize = 20;

/// Returns the text of the file with a given name, or the reason why it cannot be read.
pub(super) type Files<'a> = dyn Fn(&str) -> Result<String, String> + 'a;

pub(super) struct Code {
    pub(super) starter: String,
    pub(super) solution: Option<String>,
}

/// The part of a marked text that a line is in.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Region {
    Shared,
    Solution,
    Starter,
}

/// Reads the code of a step, given the solution of the previous one.
pub(super) fn read(
    step: &Fields<'_>,
    previous: Option<&str>,
    files: &Files<'_>,
) -> Result<Code, FileError> {
    let text = |name| read_text(step, name, files);
    let (starter, solution) = match (text("code")?, text("starter")?, text("solution")?) {
        (None, starter, solution) => (starter, solution),
        (Some(code), None, None) => {
            let (starter, solution) =
                split(&code).map_err(|message| step.error(&field(step, "code"), message))?;
            (Some(starter).filter(|_| !step.has("edits")), Some(solution))
        }
        (Some(_), ..) => {
            let message = "`code` holds both the starter and the solution; remove the others";
            return Err(step.error(&field(step, "code"), message));
        }
    };
    let starter = match (starter, &solution) {
        (None, Some(solution)) if step.has("edits") => apply_edits(step, solution)?,
        _ if step.has("edits") => {
            let message = "`edits` turn the solution into the starter, so the step needs a \
                           `solution` and no `starter`";
            return Err(step.error("edits", message));
        }
        (Some(starter), _) => starter,
        (None, _) => previous.ok_or_else(|| step.missing("starter"))?.to_owned(),
    };
    Ok(Code { starter, solution })
}

/// The field that gives this code: `name`, or else `name_file`.
fn field(step: &Fields<'_>, name: &str) -> String {
    if step.has(name) { name.to_owned() } else { format!("{name}_file") }
}

/// The code in the field `name`, or in the file that `name_file` names.
fn read_text(
    step: &Fields<'_>,
    name: &str,
    files: &Files<'_>,
) -> Result<Option<String>, FileError> {
    let file_field = format!("{name}_file");
    let error = |message: String| step.error(&file_field, message);
    let text = match (step.string(name)?, step.string(&file_field)?) {
        (None, None) => return Ok(None),
        (Some(_), Some(_)) => return Err(error(format!("remove `{name}` or `{file_field}`"))),
        (Some(text), None) if is_script_name(text) => {
            let message = format!("`{name}` holds the code itself; did you mean `{file_field}`?");
            return Err(step.error(name, message));
        }
        (Some(text), None) => text.to_owned(),
        (None, Some(path)) => {
            let path = clean_text(path).replace('\\', "/");
            let path = path.trim_start_matches("./");
            if !is_within_folder(path) {
                return Err(step.wrong_type(&file_field, "a file in the folder of the exercise"));
            }
            files(path).map_err(|reason| error(format!("cannot read “{path}”: {reason}")))?
        }
    };
    check_limit(step, &field(step, name), text.len(), (Program::BYTES_MAX, "bytes"))?;
    Ok(Some(normalize_newlines(text.trim_start_matches('\u{feff}')).into_owned()))
}

fn is_script_name(text: &str) -> bool {
    let is_name = text.chars().all(|c| c.is_alphanumeric() || "./-_".contains(c));
    is_name && text.rsplit_once('.').is_some_and(|(_, extension)| extension == "js")
}

fn is_within_folder(path: &str) -> bool {
    let is_name = |part: &str| !part.is_empty() && !part.starts_with('.') && !part.contains(':');
    path.len() <= 200 && path.split('/').all(is_name)
}

/// Splits a text with marked regions into the starter and the solution.
fn split(code: &str) -> Result<(String, String), String> {
    let (mut starter, mut solution) = (String::new(), String::new());
    let (mut region, mut opened) = (Region::Shared, 0);
    for (line, number) in code.split_inclusive('\n').zip(1..) {
        match (line.trim(), region) {
            ("// SOLUTION", Region::Shared) => (region, opened) = (Region::Solution, number),
            ("// STARTER", Region::Shared | Region::Solution) => {
                (region, opened) = (Region::Starter, number);
            }
            ("// END", Region::Solution | Region::Starter) => region = Region::Shared,
            (marker @ ("// SOLUTION" | "// STARTER" | "// END"), _) => {
                return Err(format!(
                    "`{marker}` is out of place in line {number} of the code; the order is \
                     `// SOLUTION`, `// STARTER`, `// END`"
                ));
            }
            (_, Region::Shared) => {
                starter.push_str(line);
                solution.push_str(line);
            }
            (_, Region::Solution) => solution.push_str(line),
            (_, Region::Starter) => starter.push_str(&uncomment(line)),
        }
    }
    if region != Region::Shared {
        return Err(format!("the region in line {opened} of the code has no `// END`"));
    }
    Ok((starter, solution))
}

fn uncomment(line: &str) -> String {
    let (indent, rest) = line.split_at(line.len() - line.trim_start().len());
    match rest.strip_prefix("//") {
        Some(code) if code.trim().is_empty() => "\n".to_owned(),
        Some(code) => format!("{indent}{}", code.strip_prefix(' ').unwrap_or(code)),
        None => line.to_owned(),
    }
}

fn apply_edits(step: &Fields<'_>, solution: &str) -> Result<String, FileError> {
    let mut code = solution.to_owned();
    for edit in at_most(step, "edits", EDITS_MAX)? {
        edit.deny_unknown(&["find", "replace"])?;
        let find = edit.string("find")?.filter(|it| !it.is_empty());
        let find = find.ok_or_else(|| edit.missing("find"))?;
        let replace = edit.string("replace")?.ok_or_else(|| edit.missing("replace"))?;
        let count = code.matches(find).count();
        if count != 1 {
            let message = format!("`find` must occur once in the solution, not {count} times");
            return Err(edit.error("find", message));
        }
        code = code.replacen(find, replace, 1);
    }
    check_limit(step, "edits", code.len(), (Program::BYTES_MAX, "bytes of code"))?;
    Ok(code)
}
