//! `synod experiment`: one question, many runs on all processors, and a table with their spread.

use std::ffi::OsString;
use std::fs::File;
use std::io::{self, Write};

use catalog::experiment::{Experiment, Measure, Results};
use lexopt::{Parser, ValueExt};

use crate::play::unwritable;
use crate::report::write_columns;
use crate::{Failure, batch, source};

pub(crate) const USAGE: &str = "\
Usage: synod experiment servers|timeouts [SYSTEM] [--place NAME | --delay DELAY --fsync DELAY]
                        [--pause TIME] [--seeds NUMBER] [--csv OUT.csv] [--jobs NUMBER]

Runs each configuration with many seeds, and prints the median and the 10th to 90th percentile of
each metric, the assumptions and a conclusion (docs/experiments.md).

  servers         compare cluster sizes under crashes, pauses, disk stalls and a zone outage
  timeouts        compare election timeouts and heartbeat intervals under pauses, disk stalls and
                  a crash of the leader

  SYSTEM          a system whose leader needs a quorum and whose clients send requests
                  continuously (default: raft)
  --place NAME    rack, zones (three) or continents (two) (default: zones)
  --delay DELAY   custom network latency, such as \"uniform 10ms 15ms\"
  --fsync DELAY   custom fsync latency, such as \"constant 2ms\"
  --pause TIME    length of the pauses and stalls in timeouts, up to 5s (default: 500ms)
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
    pause: Option<String>,
}

/// A wanted experiment.
pub(crate) struct Wanted {
    experiment: Experiment,
    csv: Option<OsString>,
    jobs: usize,
}

/// True if `synod experiment` has this option.
pub(crate) fn is_option(name: &str) -> bool {
    ["place", "delay", "fsync", "csv", "seeds", "pause"].contains(&name)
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
            "pause" => self.pause = Some(value.string()?),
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
        let [delay, fsync, seeds, pause] =
            [delay, fsync, self.count, self.pause].map(Option::unwrap_or_default);
        let question = question.display();
        let request = format!("{question}\t{system}\t{place}\t{delay}\t{fsync}\t{seeds}\t{pause}");
        let experiment = Experiment::read(&request).map_err(|why| wrong(&why))?;
        Ok(Wanted { experiment, csv: self.csv, jobs: jobs.unwrap_or_else(batch::processors) })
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
    let results = experiment.results(&batch::play(experiment, wanted.jobs));
    let csv = experiment.csv(&results.rows);
    match (file, &wanted.csv) {
        (None, Some(_)) => return Ok(out.write_all(csv.as_bytes())?),
        (Some(mut file), _) => file.write_all(csv.as_bytes())?,
        (None, None) => {}
    }
    Ok(write_results(experiment, &results, out)?)
}

fn write_results(
    experiment: &Experiment,
    results: &Results,
    out: &mut dyn Write,
) -> io::Result<()> {
    let tolerance = experiment.varies_tolerance();
    let labels = |measures: &'static [Measure]| measures.iter().map(|it| it.label.to_owned());
    let heading =
        labels(experiment.factors).chain(tolerance.then(|| "Failures tolerated".to_owned()));
    let mut lines: Vec<Vec<String>> = vec![heading.chain(labels(experiment.measures)).collect()];
    for row in &results.rows {
        let values = row.values.iter().zip(experiment.factors);
        let values = values.map(|(value, factor)| factor.unit.shown(*value));
        let values = values.chain(tolerance.then(|| row.tolerated.to_string()));
        let spreads = row.spreads.iter().zip(experiment.measures).map(|(spread, measure)| {
            spread.map_or("–".to_owned(), |spread| spread.shown(measure.unit))
        });
        lines.push(values.chain(spreads).chain([row.remarks()]).collect());
    }
    write_columns(&lines, out)?;
    let runs = results.rows.first().map_or(0, |row| row.runs);
    writeln!(
        out,
        "\nEach cell shows the median over the seeds 1 to {runs}, with the 10th to 90th percentile in \
         parentheses.\n\nAssumptions"
    )?;
    for assumption in &experiment.assumptions {
        writeln!(out, "  {assumption}")?;
    }
    results.conclusion.iter().try_for_each(|sentence| writeln!(out, "\nConclusion\n  {sentence}"))
}
