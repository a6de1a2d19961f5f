//! Output files, and text that is safe to print.

use std::ffi::OsStr;
use std::fs::File;
use std::io::{self, BufWriter, Write};
use std::path::{Path, PathBuf};

use same_file::Handle;

use crate::Failure;
use crate::source::is_dash;

/// Refuses outputs that would overwrite the input or each other. Each output comes with its option.
pub(crate) fn check_distinct(
    input: &OsStr,
    outputs: &[(&str, Option<&OsStr>)],
) -> Result<(), Failure> {
    let outputs: Vec<_> =
        outputs.iter().filter_map(|(option, path)| Some((option, (*path)?))).collect();
    for (nth, (option, path)) in outputs.iter().enumerate() {
        let clash = |(other, other_path): &(&&str, &OsStr)| {
            if is_dash(path) && is_dash(other_path) {
                Some(format!("Only one of {other} and {option} can write to standard output"))
            } else {
                is_same(path, other_path)
                    .then(|| format!("{other} and {option} name the same file, {}", path.display()))
            }
        };
        if let Some(why) = outputs[..nth].iter().find_map(clash) {
            return Err(Failure::Run(why));
        }
        let is_input = if is_dash(input) {
            is_standard_input(path)
        } else {
            Path::new(input).is_file() && is_same(input, path)
        };
        if is_input {
            return Err(Failure::Run(format!(
                "{option} would overwrite the input {}. Choose another file",
                path.display()
            )));
        }
    }
    Ok(())
}

fn is_standard_input(path: &OsStr) -> bool {
    let is_it = || Some(Handle::stdin().ok()? == Handle::from_path(path).ok()?);
    Path::new(path).is_file() && is_it() == Some(true)
}

/// Whether two names lead to one regular file, which need not exist yet. Devices may be shared.
fn is_same(one: &OsStr, other: &OsStr) -> bool {
    let [one, other] = [one, other].map(Path::new);
    if one.exists() || other.exists() {
        one.is_file() && other.is_file() && same_file::is_same_file(one, other).unwrap_or(false)
    } else {
        resolved(one).is_some_and(|one| Some(one) == resolved(other))
    }
}

/// The place of a file that does not exist yet, also behind a dangling link.
fn resolved(path: &Path) -> Option<PathBuf> {
    let path = std::path::absolute(path).ok()?;
    let path = path.read_link().map_or_else(|_| path.clone(), |target| path.with_file_name(target));
    Some(path.parent()?.canonicalize().ok()?.join(path.file_name()?))
}

/// Creates an output file, or opens standard output for `-`. Call it before the work begins, so that a
/// wrong path costs no time.
pub(crate) fn create(path: &OsStr) -> Result<Box<dyn Write>, Failure> {
    if is_dash(path) {
        return Ok(Box::new(BufWriter::new(io::stdout())));
    }
    let file = File::create(path).map_err(|why| unwritable(path, &why))?;
    Ok(Box::new(BufWriter::new(file)))
}

/// Writes a whole file, or standard output for `-`.
pub(crate) fn write(path: &OsStr, text: &str) -> Result<(), Failure> {
    let mut out = create(path)?;
    out.write_all(text.as_bytes())?;
    Ok(out.flush()?)
}

fn unwritable(path: &OsStr, why: &io::Error) -> Failure {
    Failure::Run(format!("Cannot write {}: {why}", path.display()))
}

/// Writes a result for `--json`.
pub(crate) fn json(value: &serde_json::Value, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "{value:#}")
}

/// The text without control characters, which a terminal would interpret.
pub(crate) fn printable(text: &str) -> String {
    text.chars().filter(|letter| *letter == '\n' || !letter.is_control()).collect()
}
