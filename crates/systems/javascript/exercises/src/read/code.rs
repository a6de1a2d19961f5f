//! Reads the starter code and the solution of a step.

use run_format::FileError;
use run_format::file::Fields;
use run_format::file::code::{Files, apply_edits, field, read_text};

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
            ((!step.has("edits")).then_some(starter), Some(solution))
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
