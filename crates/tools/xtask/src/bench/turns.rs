//! Runs the scripts of `e2e/bench` on one or two sites, in turns.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use super::page_rows::{Quantity, Row};
use crate::shell::{Failure, TaskResult, capture, root};
use crate::tools;

/// How often each site is measured. A temporary slowdown of the machine then spoils only one turn.
const TURNS: usize = 3;

/// The outputs of the scripts that have run. Several rows may read one of them.
pub(super) struct Turns {
    sites: Vec<PathBuf>,
    /// For each command, the output of each site in each turn.
    outputs: BTreeMap<&'static [&'static str], Vec<Vec<String>>>,
}

impl Turns {
    pub(super) const fn new(sites: Vec<PathBuf>) -> Self {
        Self { sites, outputs: BTreeMap::new() }
    }

    /// For each site, the figure of a row in each turn. Times are in milliseconds.
    pub(super) fn values(&mut self, row: &Row) -> TaskResult<Vec<Vec<f64>>> {
        if !self.outputs.contains_key(row.command) {
            let mut outputs = vec![Vec::new(); self.sites.len()];
            for _ in 0..TURNS {
                for (site, own) in self.sites.iter().zip(&mut outputs) {
                    own.push(run(row.command, site)?);
                }
            }
            self.outputs.insert(row.command, outputs);
        }
        let (name, divisor) = match row.figure {
            Quantity::Time(name, per_ms) => (name, per_ms),
            Quantity::AtMost(name, ..) => (name, 1.0),
        };
        let value = |output: &String| match number(output, name) {
            Some(number) => Ok(number / divisor),
            None => Err(Failure(format!("Cannot measure {}: there is no {name}", row.name))),
        };
        self.outputs[row.command]
            .iter()
            .map(|outputs| outputs.iter().map(value).collect())
            .collect()
    }
}

/// The row that says whether every run has the same digest in each host.
pub(super) fn hosts_line() -> TaskResult<String> {
    let output = run(&["hosts.mjs"], &root().join("dist"))?;
    let problem = |host: &str| match number(&output, host) {
        Some(0.0) => None,
        Some(count) => Some(format!("{count} differ in {host}")),
        None => Some(format!("{host} is not installed")),
    };
    let problem = ["node", "chromium", "firefox"].into_iter().find_map(problem);
    let runs = number(&output, "runs").unwrap_or(0.0);
    let is_met = problem.is_none() && 0.0 < runs;
    let measured = problem.unwrap_or_else(|| format!("one digest for each of {runs} runs"));
    let name = "runs natively, in Node, Chromium and Firefox";
    Ok(super::line(name, "one digest", &measured, Some(is_met)))
}

/// The output of a script with its arguments.
fn run(command: &[&str], site: &Path) -> TaskResult<String> {
    let script = format!("e2e/bench/{}", command[0]);
    let mut node = tools::node_with_browsers(&script)?;
    capture(node.args(&command[1..]).env("SYNOD_SITE", site))
        .ok_or_else(|| Failure(format!("`node {script}` failed for {}", site.display())))
}

/// A figure in an output, whose lines have a name and a number.
fn number(output: &str, name: &str) -> Option<f64> {
    output.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(' ')?.parse().ok())
}

/// The middle one of an odd number of values.
pub(super) fn median(values: &[f64]) -> f64 {
    let mut sorted = values.to_vec();
    sorted.sort_unstable_by(f64::total_cmp);
    sorted[sorted.len() / 2]
}
