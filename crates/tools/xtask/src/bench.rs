//! `cargo xtask bench`: measures the page and the engine, and fails if a limit is missed.
//!
//! Times differ threefold between machines. So a limit is a size, a count, or the ratio of two things
//! that ran in turns. Any other time is printed, and judges nothing.

mod page_rows;
mod turns;

use std::path::{Path, PathBuf};

use self::page_rows::{Quantity, ROWS, Row};
use self::turns::{Turns, median};
use crate::pages::Pages;
use crate::release::NATIVE_PROFILE;
use crate::shell::{TaskResult, command, failure, root, run_with_lines};
use crate::site::build;
use crate::{size, tools};

/// How a row ends if its limit is missed, also one of `synod-bench`.
const MISSED: &str = ", MISSED |";
/// The ratio of times from which a build is clearly slower than another. Two copies of one build
/// differ by up to a fifth.
const SLOWER_MIN: f64 = 1.35;

/// Builds the page, and prints the rows that have one of these words in their names, or else all.
/// `other` is the folder of another build of the site, against which times are judged.
pub(crate) fn bench(other: Option<&str>, words: &[&str]) -> TaskResult {
    let other = other.map(other_site).transpose()?;
    let site = root().join("dist");
    tools::wasm_target()?;
    tools::npm_tools()?;
    build(&site, &Pages::build(None)?)?;

    println!("\n| what | limit | measured |\n| --- | --- | --- |");
    let is_chosen = |name: &str| words.is_empty() || words.iter().any(|word| name.contains(word));
    let mut printed = Vec::new();
    let mut print = |line: String| {
        println!("{line}");
        printed.push(line);
    };
    if is_chosen("download") {
        for (name, bytes, limit) in size::limits(&site)? {
            let [measured, shown] =
                [bytes, limit].map(|it| format!("{:.0} kB", size::kilobytes(it)));
            print(line(name, &shown, &measured, Some(bytes <= limit)));
        }
    }
    let mut turns = Turns::new([site].into_iter().chain(other).collect());
    for row in ROWS.iter().filter(|row| is_chosen(row.name)) {
        print(page_line(row, &turns.values(row)?));
    }
    if is_chosen("engine") {
        let mut engine = command("cargo", &["run", "--quiet", "--profile", NATIVE_PROFILE]);
        engine.args(["--package", "synod-bench", "--", "--quick", "--rows"]);
        run_with_lines(&mut engine, |line| printed.push(line.to_owned()))?;
        // It needs the Wasm module that the engine's rows have built.
        let hosts = turns::hosts_line()?;
        println!("{hosts}");
        printed.push(hosts);
    }
    judge(&printed)
}

fn other_site(folder: &str) -> TaskResult<PathBuf> {
    match std::path::absolute(Path::new(folder)) {
        Ok(site) if site.join("index.html").is_file() => Ok(site),
        _ => failure(format!(
            "{folder} is no built site. Pass a copy of the dist/ of another commit"
        )),
    }
}

/// A row of the table. `is_met` is None for a figure that judges nothing.
fn line(name: &str, limit: &str, measured: &str, is_met: Option<bool>) -> String {
    let end = match is_met {
        None => " |",
        Some(true) => ", met |",
        Some(false) => MISSED,
    };
    format!("| {name} | {limit} | {measured}{end}")
}

/// The row for the value of each turn: of this site, and then of the other if there is one.
fn page_line(row: &Row, values: &[Vec<f64>]) -> String {
    let own = median(&values[0]);
    match (row.figure, values.get(1)) {
        (Quantity::AtMost(_, limit, unit), _) => {
            line(row.name, &format!("{limit} {unit}"), &format!("{own} {unit}"), Some(own <= limit))
        }
        (Quantity::Time(..), None) => line(row.name, "", &format!("{own} ms"), None),
        (Quantity::Time(..), Some(other)) => {
            let ratios: Vec<f64> =
                values[0].iter().zip(other).map(|(own, other)| own / other).collect();
            let ratio = median(&ratios);
            let turns: Vec<String> = ratios.iter().map(|ratio| format!("{ratio:.2}")).collect();
            let measured =
                format!("{ratio:.2}x ({}): {own} and {} ms", turns.join(" "), median(other));
            line(row.name, &format!("{SLOWER_MIN}x"), &measured, Some(ratio < SLOWER_MIN))
        }
    }
}

fn judge(printed: &[String]) -> TaskResult {
    if printed.is_empty() {
        return failure(
            "No row has that name. Try download, frame, fault, picture, node or engine",
        );
    }
    let missed: Vec<&str> =
        printed.iter().map(String::as_str).filter(|line| line.ends_with(MISSED)).collect();
    if !missed.is_empty() {
        return failure(format!("Limits missed:\n{}", missed.join("\n")));
    }
    println!("\nNo limit is missed.");
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn passes(figure: Quantity, values: &[Vec<f64>]) -> bool {
        let row = Row { name: "row", command: &[], figure };
        judge(&[page_line(&row, values)]).is_ok()
    }

    #[test]
    fn time_is_judged_only_against_another_build() {
        let time = Quantity::Time("ms", 1.0);
        assert!(passes(time, &[vec![900.0; 3]]));
        assert!(passes(time, &[vec![10.0, 30.0, 11.0], vec![10.0; 3]]), "one slow turn is noise");
        assert!(!passes(time, &[vec![20.0, 30.0, 11.0], vec![10.0; 3]]));
    }

    #[test]
    fn size_is_judged_alone() {
        let size = Quantity::AtMost("mb", 200.0, "MB");
        assert!(passes(size, &[vec![200.0; 3], vec![1.0; 3]]));
        assert!(!passes(size, &[vec![201.0; 3]]));
    }

    #[test]
    fn run_without_rows_fails() {
        assert!(judge(&[]).is_err());
    }
}
