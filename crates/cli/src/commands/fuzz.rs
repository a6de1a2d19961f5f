//! `synod fuzz`: fuzzes many seeds in parallel. The output does not depend on the number of
//! threads, because outcomes are consumed in seed order.

mod bugs;
mod check;
mod excused;
mod fixed;

use std::ffi::OsString;
use std::io::{self, Write};
use std::ops::{ControlFlow, Range};

use clap::builder::Resettable;
use run_format::duration::show_us;
use serde_json::{Value, json};
use system_api::SystemEntry;
use verify::fuzz::{Count, FuzzFailure, FuzzRun, Fuzzer, Report};

use self::check::CheckOptions;
use self::excused::ExcusedRuns;
use self::fixed::{FixedSettings, explain_stall};
use crate::base::Failure;
use crate::input::node::{self, NodeOptions};
use crate::input::{source, values};
use crate::limits::batch::Jobs;
use crate::output;
use crate::output::progress::Progress;

const NO_LINK: &str = "The run is too long for a link.";

/// The options that are only for a user's code.
const FOR_CODE: [&str; 9] = [
    "node",
    "workload",
    "problem",
    "exercise",
    "step",
    "extra_seeds_from",
    "crashes",
    "save",
    "console",
];

/// Check the invariants under random faults, for many seeds
///
/// Generates a cluster, settings, a network, clients and faults from each seed, and runs it. Prints
/// each violation with a link to its run, then how often each fault was injected and each coverage
/// goal was reached, and a link to the first run with each expected violation or stall.
///
/// --set fixes a setting in every run, and the others stay random. If it breaks an assumption, the
/// violations are expected: they are counted, and the exit status is still 0.
///
/// With --node, runs the checks of a workload or an exercise on your own code instead. Each check
/// ends at its first failure, which is shrunk.
#[derive(clap::Args)]
#[command(mut_arg("settings", also_for_a_system))]
pub(crate) struct Options {
    /// The system, such as raft
    #[arg(value_name = "SYSTEM", value_parser = read_system)]
    #[arg(required_unless_present = "node", conflicts_with_all = FOR_CODE)]
    system: Option<&'static SystemEntry>,
    /// Seeds from A up to, but not including, B [default: 0..1000, or 0..20000 with --bugs; with --node, those of each check]
    #[arg(long, value_name = "A..B", value_parser = values::seeds)]
    pub(crate) seeds: Option<Range<u64>>,
    /// Inject this bug
    #[arg(long, value_name = "NAME", conflicts_with_all = ["bugs", "node"])]
    bug: Option<String>,
    /// Inject each bug in turn and fuzz until it violates an invariant; exit status 1 if one is not found
    #[arg(long, conflicts_with = "node")]
    bugs: bool,
    /// Write the report of --bugs to this file
    #[arg(long, value_name = "FILE", requires = "bugs", conflicts_with_all = ["bug", "node"])]
    pub(crate) write: Option<OsString>,
    #[command(flatten)]
    pub(crate) jobs: Jobs,
    /// Print the result as JSON
    #[arg(long)]
    pub(crate) json: bool,
    #[command(flatten)]
    pub(crate) node: NodeOptions,
    #[command(flatten)]
    pub(crate) check: CheckOptions,
}

impl Options {
    pub(crate) fn system(&self) -> &'static SystemEntry {
        self.system.expect("a system is required without --node")
    }

    pub(crate) fn seeds(&self) -> Range<u64> {
        self.seeds.clone().unwrap_or(if self.bugs { 0..20_000 } else { 0..1_000 })
    }
}

/// In the other commands, `--set` is only for code.
fn also_for_a_system(set: clap::Arg) -> clap::Arg {
    let help = "A setting that every run has, such as servers=5; repeatable";
    set.requires(Resettable::Reset).help_heading(None).help(help)
}

fn read_system(name: &str) -> Result<&'static SystemEntry, String> {
    node::refuse_code(name.as_ref())?;
    let entry = catalog::require_system(name)?;
    if entry.name == catalog::user_node::NAME {
        return Err("enter --node FILE.js and --workload NAME instead".to_owned());
    }
    Ok(entry)
}

/// Fuzzes the seeds and writes the result. Returns the exit status, which is 1 if an invariant was
/// violated, or if `--bugs` did not find a bug.
pub(crate) fn fuzz(options: &Options, out: &mut dyn Write) -> Result<u8, Failure> {
    if let Some(main) = options.node.main_file() {
        return check::check(main, options, out);
    }
    let (entry, bug) = (options.system(), &options.bug);
    let unsupported = || Failure::Input(format!("Fuzzing is not supported for {}", entry.title));
    let fuzzer = entry.fuzz.ok_or_else(unsupported)?;
    let fixed = FixedSettings::new(options)?;
    fixed.refuse_unused(&fuzzer, options.seeds().start)?;
    if options.bugs {
        return bugs::find_all(options, &fuzzer, &fixed, out).map(u8::from);
    }
    let bug = bug.as_deref().map(|name| values::find_bug(entry, name)).transpose();
    let bug = bug.map_err(Failure::Input)?.map(|bug| bug.name);
    let (mut report, mut violations) =
        (Report::new(fuzzer.coverage_goals, fuzzer.stall_causes), Vec::new());
    let mut excused = ExcusedRuns::default();
    let mut stall = None;
    let seeds = options.seeds().end - options.seeds().start;
    let mut progress = Progress::new(Some(seeds));
    let status_line = |report: &Report, progress: &Progress| {
        let (runs, failed, rate) = (report.runs, report.failed, progress.rate(report.runs));
        format!("{runs} of {seeds} seeds, {failed} failed, {rate} seeds/s")
    };
    let consume = |outcome: Result<FuzzRun, String>| {
        let outcome = match outcome {
            Ok(outcome) => outcome,
            Err(reason) => return ControlFlow::Break(Failure::Input(reason)),
        };
        report.add(&outcome);
        stall = stall.take().or_else(|| explain_stall(&outcome, &fixed));
        if options.json {
            excused.add_all(&outcome);
        } else {
            excused.add_first(&outcome);
        }
        progress.set(report.runs, status_line(&report, &progress));
        let Some(violation) = &outcome.failure else { return ControlFlow::Continue(()) };
        if options.json {
            let link = source::link(&outcome.run);
            violations.push(violation_json(outcome.seed, violation, link.as_deref()));
        } else if let Err(error) = progress.suspend(|| write_violation(&outcome, violation, out)) {
            return ControlFlow::Break(error.into());
        }
        ControlFlow::Continue(())
    };
    let play = |seed| (fuzzer.run_with)(seed, bug, &fixed.0);
    if let ControlFlow::Break(failure) = options.jobs.for_each(options.seeds(), play, consume) {
        return Err(failure);
    }
    progress.print(&status_line(&report, &progress));
    drop(progress);
    if let Some(explanation) = stall {
        output::print_warning("", &explanation);
    }
    if options.json {
        let mut json = report_json(entry, &report, &violations, &excused);
        if !fixed.0.is_empty() {
            json["settings"] = fixed.json();
        }
        output::json(&json, out)?;
    } else {
        // "0 failed" alone would seem to acquit the user's settings.
        if !fixed.0.is_empty() {
            excused.write_violations(&report, out)?;
        }
        write_report(&report, &fuzzer, out)?;
        excused.write(out)?;
    }
    Ok(u8::from(report.failed > 0))
}

/// A violation for `--json`.
pub(crate) fn violation_json(seed: u64, violation: &FuzzFailure, link: Option<&str>) -> Value {
    let FuzzFailure { invariant, message, at, step, .. } = violation;
    json!({ "seed": seed, "invariant": invariant, "evidence": message, "at_us": at.0, "step": step, "link": link })
}

fn report_json(
    entry: &SystemEntry,
    report: &Report,
    violations: &[Value],
    excused: &ExcusedRuns,
) -> Value {
    let counts = |counts: &[Count]| -> Vec<Value> {
        let count = |it: &Count| json!({ "name": it.name, "count": it.times, "runs": it.runs });
        counts.iter().map(count).collect()
    };
    let expected: Value = report.expected.iter().map(|(name, runs)| (*name, *runs)).collect();
    json!({
        "system": entry.name,
        "runs": report.runs,
        "steps": report.steps,
        "simulated_us": report.duration_us,
        "failed": report.failed,
        "violations": violations,
        "expected_violations": expected,
        "excused": report.excused,
        "excused_runs": excused.json(),
        "checked_histories": report.histories,
        "faults": counts(&report.faults),
        "coverage": counts(&report.coverage_goals),
        "expected_stalls": counts(&report.stalls),
    })
}

fn write_violation(
    outcome: &FuzzRun,
    violation: &FuzzFailure,
    out: &mut dyn Write,
) -> io::Result<()> {
    let FuzzFailure { invariant, message, at, step, .. } = violation;
    let (seed, at) = (outcome.seed, show_us(at.0));
    writeln!(out, "Seed {seed} violates {invariant} at {at}, step {step}: {message}")?;
    writeln!(out, "  {}", source::link(&outcome.run).as_deref().unwrap_or(NO_LINK))
}

fn write_report(report: &Report, fuzzer: &Fuzzer, out: &mut dyn Write) -> io::Result<()> {
    let Report { runs, steps, duration_us, failed, .. } = report;
    let seconds = duration_us / 1_000_000;
    writeln!(out, "{runs} runs, {steps} steps, {seconds} s of simulated time; {failed} failed")?;
    write_counts("Faults injected", &report.faults, *runs, out)?;
    write_counts("Coverage goals reached", &report.coverage_goals, *runs, out)?;
    let title = "Expected stalls with a healthy majority";
    write_counts(title, &report.stalls, *runs, out)?;
    if !report.expected.is_empty() {
        let title = "Expected violations (an assumption does not hold)";
        writeln!(out, "\n| {title} | runs |\n| --- | ---: |")?;
    }
    for (invariant, runs) in &report.expected {
        writeln!(out, "| {invariant} | {runs} |")?;
    }
    match report.missing(fuzzer).as_slice() {
        [] => Ok(()),
        missing => writeln!(out, "\nNot covered: {}", missing.join("; ")),
    }
}

/// Writes the counts as a Markdown table.
fn write_counts(title: &str, counts: &[Count], runs: u64, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "\n| {title} | count | runs | share of runs |\n| --- | ---: | ---: | ---: |")?;
    for Count { name, times, runs: hits } in counts {
        let permille = (hits * 1_000).checked_div(runs).unwrap_or(0);
        let (percent, tenth) = (permille / 10, permille % 10);
        writeln!(out, "| {name} | {times} | {hits} | {percent}.{tenth} % |")?;
    }
    Ok(())
}
