//! Output files, warnings, progress, and text that is safe to print.

mod file;
pub(crate) mod json_promise;
pub(crate) mod progress;

use std::ffi::OsStr;
use std::fs;
use std::io::{self, Write};
use std::path::Path;

use same_file::{Handle, is_same_file};
use tabwriter::TabWriter;

use self::file::OutputFile;
use crate::base::{Failure, is_dash};

/// Refuses outputs that would overwrite the input or each other. Each output comes with its option.
pub(crate) fn check_distinct(
    input: &OsStr,
    outputs: &[(&str, Option<&OsStr>)],
) -> Result<(), Failure> {
    let outputs: Vec<_> =
        outputs.iter().filter_map(|(option, path)| Some((option, (*path)?))).collect();
    for (index, (option, path)) in outputs.iter().enumerate() {
        let conflict = |(other, other_path): &(&&str, &OsStr)| {
            if is_dash(path) && is_dash(other_path) {
                Some(format!("Only one of {other} and {option} can write to standard output"))
            } else {
                is_same_path(path, other_path)
                    .then(|| format!("{other} and {option} name the same file, {}", path.display()))
            }
        };
        if let Some(error) = outputs[..index].iter().find_map(conflict) {
            return Err(Failure::Input(error));
        }
        let is_input = if is_dash(input) {
            is_standard_input(path)
        } else {
            Path::new(input).is_file() && is_same_path(input, path)
        };
        if is_input {
            return Err(Failure::Input(format!(
                "{option} would overwrite the input {}. Choose another file",
                path.display()
            )));
        }
    }
    Ok(())
}

fn is_standard_input(path: &OsStr) -> bool {
    let matches_stdin = || Some(Handle::stdin().ok()? == Handle::from_path(path).ok()?);
    Path::new(path).is_file() && matches_stdin() == Some(true)
}

/// Whether two paths refer to the same regular file, which need not exist yet. Devices may be
/// shared.
fn is_same_path(one: &OsStr, other: &OsStr) -> bool {
    let [one, other] = [one, other].map(Path::new);
    if one.exists() || other.exists() {
        one.is_file() && other.is_file() && is_same_file(one, other).unwrap_or(false)
    } else {
        let folder = |path: &Path| path.with_file_name(".");
        one.file_name() == other.file_name()
            && is_same_file(folder(one), folder(other)).unwrap_or(false)
    }
}

/// Prepares an output file, or standard output for `-`. Call it before the work begins, so that a
/// wrong path costs no time.
pub(crate) fn create(path: &OsStr) -> Result<OutputFile, Failure> {
    if is_dash(path) {
        return Ok(OutputFile::stream(io::stdout()));
    }
    OutputFile::create(Path::new(path))
        .map_err(|error| Failure::Input(format!("Cannot write {}: {error}", path.display())))
}

/// Writes a whole file, or standard output for `-`.
pub(crate) fn write(path: &OsStr, text: &str) -> Result<(), Failure> {
    let mut out = create(path)?;
    out.write_all(text.as_bytes())?;
    Ok(out.finish()?)
}

/// Writes a whole file, and creates the folders that it lacks.
pub(crate) fn write_with_folders(path: &Path, content: &[u8]) -> io::Result<()> {
    if let Some(folder) = path.parent() {
        fs::create_dir_all(folder)?;
    }
    let mut out = OutputFile::create(path)?;
    out.write_all(content)?;
    out.finish()
}

/// Writes a result for `--json`.
pub(crate) fn json(value: &serde_json::Value, out: &mut dyn Write) -> io::Result<()> {
    let mut text = String::new();
    for c in format!("{value:#}").chars() {
        // JSON allows these control characters in strings, but a terminal interprets them.
        match c {
            '\u{7f}'..='\u{9f}' => text.extend(["\\u00", &format!("{:x}", u32::from(c))]),
            c => text.push(c),
        }
    }
    let _stdout = io::stdout().lock();
    json_promise::settle_json();
    writeln!(out, "{text}")
}

/// Writes a report that may quote a user's text, without its control characters.
pub(crate) fn write_printable(
    out: &mut dyn Write,
    write: impl FnOnce(&mut dyn Write) -> io::Result<()>,
) -> io::Result<()> {
    let mut text = Vec::new();
    write(&mut text)?;
    out.write_all(printable(&String::from_utf8_lossy(&text)).as_bytes())
}

/// The text without control characters, which a terminal would interpret.
pub(crate) fn printable(text: &str) -> String {
    text.chars().filter(|ch| *ch == '\n' || !ch.is_control()).collect()
}

/// Writes a warning to standard error.
pub(crate) fn print_warning(prefix: &str, message: &str) {
    let line = printable(&format!("synod: warning: {prefix}{message}\n"));
    // A closed standard error does not stop the run.
    drop(io::stderr().write_all(line.as_bytes()));
}

/// Writes lines of cells in aligned columns.
pub(crate) fn write_columns(lines: &[Vec<String>], out: &mut dyn Write) -> io::Result<()> {
    let mut table = TabWriter::new(Vec::new()).minwidth(0).padding(2);
    for line in lines {
        // A tab or a line break within a cell would end it.
        let cells: Vec<_> = line.iter().map(|cell| cell.replace(['\t', '\n'], " ")).collect();
        writeln!(table, "{}", cells.join("\t"))?;
    }
    let aligned = table.into_inner().map_err(|error| error.error().kind())?;
    // Empty cells at the end of a line would leave spaces.
    String::from_utf8_lossy(&aligned)
        .lines()
        .try_for_each(|line| writeln!(out, "{}", line.trim_end()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn columns_align_on_screen() {
        let lines = [["東京", "a\tb", ""], ["Oslo", "c", "last"]];
        let mut out = Vec::new();
        write_columns(&lines.map(|line| line.map(str::to_owned).to_vec()), &mut out).unwrap();
        assert_eq!(String::from_utf8(out).unwrap(), "東京  a b\nOslo  c    last\n");
    }
}
