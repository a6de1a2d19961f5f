//! `synod experiment`: runs an experiment in parallel, and prints its percentiles as a table.

use std::ffi::OsString;
use std::io::{self, Write};

use catalog::experiment::{ExperimentRequest, Measure, Results, Study};
use serde_json::{Value, json};
use system_api::SystemEntry;

use crate::base::{Failure, is_dash};
use crate::limits::batch::Jobs;
use crate::output::{self, write_columns};

/// Compare cluster sizes or timeouts over many runs
///
/// Runs each configuration with many seeds, and prints the median and the 10th to 90th percentile of
/// each metric, the assumptions and a conclusion.
#[derive(clap::Args)]
pub(crate) struct Options {
    /// servers: compare cluster sizes under crashes, pauses, disk stalls and a zone outage.
    /// timeouts: compare election timeouts and heartbeat intervals under pauses, disk stalls and a
    /// crash of the leader
    name: String,
    /// A system whose leader needs a quorum and whose clients send requests continuously
    #[arg(default_value = catalog::SYSTEMS[0].name, value_parser = catalog::require_system)]
    system: &'static SystemEntry,
    /// rack, zones (three) or continents (two) [default: zones]
    #[arg(long = "place", value_name = "NAME", conflicts_with_all = ["delay", "fsync"])]
    topology: Option<String>,
    /// Custom network latency, such as "uniform 10ms 15ms"
    #[arg(long)]
    delay: Option<String>,
    /// Custom fsync latency, such as "constant 2ms"
    #[arg(long, value_name = "DELAY")]
    fsync: Option<String>,
    /// Length of the pauses and stalls in timeouts, up to 5s [default: 500ms]
    #[arg(long, value_name = "TIME")]
    pause: Option<String>,
    /// Runs per row, from 1 to 10000 [default: 20]
    #[arg(long, value_name = "NUMBER")]
    seeds: Option<String>,
    /// Also write the table as CSV; with -, print only the CSV
    #[arg(long, value_name = "OUT.csv")]
    csv: Option<OsString>,
    #[command(flatten)]
    jobs: Jobs,
    /// Print the result as JSON
    #[arg(long)]
    json: bool,
}

impl Options {
    fn experiment(&self) -> Result<Study, String> {
        let is_custom = self.delay.is_some() || self.fsync.is_some();
        let topology = self.topology.as_deref().unwrap_or(if is_custom { "own" } else { "zones" });
        let [delay, fsync, seeds, pause] = [&self.delay, &self.fsync, &self.seeds, &self.pause]
            .map(|it| it.clone().unwrap_or_default());
        let (question, system, network) =
            (self.name.to_lowercase(), self.system.name.to_owned(), topology.to_owned());
        let request = ExperimentRequest { question, system, network, delay, fsync, seeds, pause };
        Study::new(&request)
    }
}

/// Plays all runs and writes their table.
pub(crate) fn experiment(options: &Options, out: &mut dyn Write) -> Result<(), Failure> {
    let experiment = options.experiment().map_err(Failure::Input)?;
    let csv = options.csv.as_deref();
    let outputs = [("--json", options.json.then_some("-".as_ref())), ("--csv", csv)];
    output::check_distinct("".as_ref(), &outputs)?;
    let file = csv.map(output::create).transpose()?;
    let results = experiment.results(&options.jobs.play(&experiment));
    if let Some(mut file) = file {
        file.write_all(experiment.csv(&results.rows).as_bytes())?;
        file.finish()?;
    }
    if options.json {
        output::json(&results_json(&experiment, &results), out)?;
    } else if !csv.is_some_and(is_dash) {
        write_results(&experiment, &results, out)?;
    }
    Ok(())
}

/// A row has the columns of the CSV, so that both formats share their names and units.
fn results_json(experiment: &Study, results: &Results) -> Value {
    let csv = experiment.csv(&results.rows);
    let mut lines = csv.lines().map(|line| line.split(','));
    let names: Vec<&str> = lines.next().into_iter().flatten().collect();
    let cell = |text: &str| match text {
        "" => Value::Null,
        _ => text.parse().map_or_else(|_| json!(text), Value::Number),
    };
    let rows: Vec<Value> =
        lines.map(|line| names.iter().copied().zip(line.map(cell)).collect()).collect();
    json!({ "rows": rows, "assumptions": experiment.assumptions, "conclusion": results.conclusion })
}

fn write_results(experiment: &Study, results: &Results, out: &mut dyn Write) -> io::Result<()> {
    let tolerance = experiment.varies_tolerance();
    let labels = |measures: &'static [Measure]| measures.iter().map(|it| it.label.to_owned());
    let header =
        labels(experiment.factors).chain(tolerance.then(|| "Failures tolerated".to_owned()));
    let mut lines: Vec<Vec<String>> = vec![header.chain(labels(experiment.measures)).collect()];
    for row in &results.rows {
        let values = row.values.iter().zip(experiment.factors);
        let values = values.map(|(value, factor)| factor.unit.format(*value));
        let values = values.chain(tolerance.then(|| row.tolerated.to_string()));
        let spreads = row.spreads.iter().zip(experiment.measures).map(|(spread, measure)| {
            spread.map_or("–".to_owned(), |spread| spread.format(measure.unit))
        });
        lines.push(values.chain(spreads).chain([row.annotations()]).collect());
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
