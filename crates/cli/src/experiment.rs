//! `synod experiment`: one question, many runs on all processors, and a table with their spread.

use std::ffi::OsString;
use std::fs::File;
use std::io::{self, IsTerminal, Write};
use std::num::NonZero;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc;
use std::thread;

use catalog::experiment::{Experiment, Outcome, Row};
use lexopt::{Parser, ValueExt};

use crate::play::unwritable;
use crate::{Failure, source};

pub(crate) const USAGE: &str = "\
Usage: synod experiment servers|timeouts [SYSTEM] [--place NAME | --delay DELAY --fsync DELAY]
                        [--seeds NUMBER] [--csv OUT.csv] [--jobs NUMBER]

Runs each configuration with many seeds, and prints the median and the 10th to 90th percentile of
each metric.

  servers         compare clusters of 3, 4, 5, 7 and 9 servers; each server crashes twice in 20 s
  timeouts        compare heartbeat intervals and election timeouts for five servers whose leader
                  crashes, and recommend settings

  SYSTEM          the system to run (default: raft)
  --place NAME    rack, zones (three) or continents (two) (default: zones)
  --delay DELAY   custom network latency, such as \"uniform 10ms 15ms\"
  --fsync DELAY   custom fsync latency, such as \"constant 2ms\"
  --seeds NUMBER  runs per row, from 1 to 10000 (default: 20)
  --csv OUT.csv   also write the table as CSV; with -, print only the CSV
  --jobs NUMBER   number of threads, which does not affect the results (default: one per CPU)
";

/// The options of `synod experiment`.
#[derive(Clone, Default)]
pub(crate) struct ExperimentOptions {
    place: Option<String>,
    delay: Option<String>,
    fsync: Option<String>,
    csv: Option<OsString>,
    count: Option<String>,
}

/// A wanted experiment.
pub(crate) struct Wanted {
    experiment: Experiment,
    csv: Option<OsString>,
    jobs: usize,
}

/// True if `synod experiment` has this option.
pub(crate) fn is_option(name: &str) -> bool {
    ["place", "delay", "fsync", "csv", "seeds"].contains(&name)
}

impl ExperimentOptions {
    /// Reads the value of an option.
    pub(crate) fn take(&mut self, name: &str, words: &mut Parser) -> Result<(), lexopt::Error> {
        let value = words.value()?;
        match name {
            "csv" => self.csv = Some(value),
            "place" => self.place = Some(value.string()?),
            "delay" => self.delay = Some(value.string()?),
            "fsync" => self.fsync = Some(value.string()?),
            _ => self.count = Some(value.string()?),
        }
        Ok(())
    }

    /// The experiment that these options ask for.
    pub(crate) fn wanted(self, plain: &[OsString], jobs: Option<usize>) -> Result<Wanted, Failure> {
        let wrong = |why: &str| Failure::Words(why.to_owned(), USAGE);
        let (question, system) = match plain {
            [] => return Err(wrong("Missing experiment name (choose from servers, timeouts)")),
            [question] => (question, catalog::SYSTEMS[0].name.into()),
            [question, system] => (question, system.to_string_lossy()),
            [_, _, third, ..] => {
                return Err(wrong(&format!("Unexpected argument “{}”", third.display())));
            }
        };
        let (place, delay, fsync) = match (self.place, self.delay, self.fsync) {
            (place, None, None) => (place.unwrap_or("zones".to_owned()), None, None),
            (None, delay, fsync) => ("own".to_owned(), delay, fsync),
            (Some(_), ..) => {
                return Err(wrong("--place cannot be combined with --delay or --fsync"));
            }
        };
        let [delay, fsync, seeds] = [delay, fsync, self.count].map(Option::unwrap_or_default);
        let question = question.display();
        let request = format!("{question}\t{system}\t{place}\t{delay}\t{fsync}\t{seeds}");
        let experiment = Experiment::read(&request).map_err(|why| wrong(&why))?;
        let all = || thread::available_parallelism().map_or(1, NonZero::get);
        Ok(Wanted { experiment, csv: self.csv, jobs: jobs.unwrap_or_else(all) })
    }
}

/// Plays all runs and writes their table.
pub(crate) fn experiment(wanted: &Wanted, out: &mut dyn Write) -> Result<(), Failure> {
    let file = match &wanted.csv {
        Some(path) if !source::is_dash(path) => {
            Some(File::create(path).map_err(|why| unwritable(path, &why))?)
        }
        Some(_) | None => None,
    };
    let experiment = &wanted.experiment;
    let rows = experiment.rows(&play(experiment, wanted.jobs));
    match (file, &wanted.csv) {
        (None, Some(_)) => return Ok(write_csv(experiment, &rows, out)?),
        (Some(mut file), _) => write_csv(experiment, &rows, &mut file)?,
        (None, None) => {}
    }
    Ok(write_table(experiment, &rows, out)?)
}

/// The outcomes of all runs in the order of their numbers, whichever thread ran them.
fn play(experiment: &Experiment, jobs: usize) -> Vec<(usize, Outcome)> {
    let (runs, next) = (experiment.runs(), AtomicUsize::new(0));
    let mut outcomes = thread::scope(|scope| {
        let (sender, done) = mpsc::channel();
        for _ in 0..jobs {
            let (sender, next) = (sender.clone(), &next);
            scope.spawn(move || {
                loop {
                    let nth = next.fetch_add(1, Ordering::Relaxed);
                    if runs <= nth || sender.send((nth, experiment.play(nth))).is_err() {
                        return;
                    }
                }
            });
        }
        drop(sender);
        let mut outcomes = Vec::new();
        for outcome in done {
            outcomes.push(outcome);
            say_progress(outcomes.len(), runs);
        }
        outcomes
    });
    outcomes.sort_unstable_by_key(|(nth, _)| *nth);
    outcomes
}

/// Errors are ignored: if standard error is closed, nobody reads the progress.
fn say_progress(done: usize, runs: usize) {
    let end = if done == runs { "\n" } else { "" };
    if io::stderr().is_terminal() {
        drop(io::stderr().lock().write_all(format!("\r{done} of {runs} runs{end}").as_bytes()));
    }
}

fn write_csv(experiment: &Experiment, rows: &[Row], out: &mut dyn Write) -> io::Result<()> {
    let names = experiment.factors.iter().map(|factor| factor.name);
    write!(out, "{},runs", names.collect::<Vec<_>>().join(","))?;
    for measure in experiment.measures {
        let name = measure.name;
        write!(out, ",{name}_p10,{name}_median,{name}_p90")?;
    }
    writeln!(out, ",recommended")?;
    for row in rows {
        for (value, factor) in row.values.iter().zip(experiment.factors) {
            write!(out, "{},", factor.unit.plain(*value))?;
        }
        write!(out, "{}", row.runs)?;
        for (spread, measure) in row.spreads.iter().zip(experiment.measures) {
            match spread {
                Some(spread) => {
                    let values = [spread.low, spread.median, spread.high];
                    write!(out, ",{}", values.map(|value| measure.unit.plain(value)).join(","))?;
                }
                None => write!(out, ",,,")?,
            }
        }
        writeln!(out, ",{}", if row.is_advised { "yes" } else { "no" })?;
    }
    Ok(())
}

fn write_table(experiment: &Experiment, rows: &[Row], out: &mut dyn Write) -> io::Result<()> {
    let mut lines: Vec<Vec<String>> = Vec::new();
    let columns = experiment.factors.iter().chain(experiment.measures);
    lines.push(columns.map(|column| column.label.to_owned()).collect());
    for row in rows {
        let spreads = row.spreads.iter().zip(experiment.measures).map(|(spread, measure)| {
            spread.map_or("–".to_owned(), |spread| spread.shown(measure.unit))
        });
        let values = row.values.iter().zip(experiment.factors);
        let values = values.map(|(value, factor)| factor.unit.shown(*value));
        lines.push(values.chain(spreads).collect());
    }
    let width = |column: usize| lines.iter().map(|line| line[column].chars().count()).max();
    let widths: Vec<usize> = (0..lines[0].len()).filter_map(width).collect();
    for (nth, line) in lines.iter().enumerate() {
        let cells = line.iter().zip(&widths).map(|(cell, width)| format!("{cell:<width$}"));
        let line = cells.collect::<Vec<_>>().join("  ");
        let is_advised = nth.checked_sub(1).is_some_and(|nth| rows[nth].is_advised);
        let end = if is_advised { "  recommended" } else { "" };
        writeln!(out, "{}", format!("{line}{end}").trim_end())?;
    }
    let runs = rows.first().map_or(0, |row| row.runs);
    writeln!(
        out,
        "\n\
         Each cell shows the median of {runs} runs, with the 10th to 90th percentile in \
         parentheses."
    )?;
    if !experiment.advice.is_empty() {
        writeln!(out, "{}", experiment.advice)?;
    }
    Ok(())
}
