//! Fuzz runs of many seeds, on several threads. The output does not depend on the number of
//! threads, because the outcomes are taken in the order of their seeds.

#![expect(clippy::disallowed_types, reason = "here time is the machine's, not the simulation's")]

use std::collections::BTreeMap;
use std::ffi::OsString;
use std::io::{self, IsTerminal, Write};
use std::ops::Range;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::mpsc::{self, Receiver, Sender};
use std::thread;
use std::time::{Duration, Instant};

use lab::SystemEntry;
use lab::fuzz::{Count, Found, Fuzzer, Outcome, Report};
use sim::saved::duration::show_us;

use crate::{Failure, bugs, source};

/// Options of `synod fuzz`.
#[derive(Clone)]
pub(crate) struct Fuzz {
    /// The system.
    pub(crate) entry: &'static SystemEntry,
    /// The fuzzer of the system.
    pub(crate) fuzzer: Fuzzer,
    /// The seeds.
    pub(crate) seeds: Range<u64>,
    /// The injected bug, if any.
    pub(crate) flaw: Option<String>,
    /// Number of threads.
    pub(crate) jobs: usize,
    /// Whether to search for every flaw, one after the other.
    pub(crate) all_flaws: bool,
    /// File for the result of that search; none for standard output.
    pub(crate) write: Option<OsString>,
}

/// Shortest time between two progress messages.
const SILENCE: Duration = Duration::from_secs(2);

/// Plays the seeds and writes the result. Returns true if an invariant was violated, or if a flaw
/// that was searched for was not found.
pub(crate) fn fuzz(wanted: &Fuzz, out: &mut dyn Write) -> Result<bool, Failure> {
    if wanted.all_flaws {
        return bugs::find_all(wanted, out);
    }
    let mut report = Report::new(wanted.fuzzer.goals, wanted.fuzzer.stalls);
    let mut progress = Progress::begin(wanted.seeds.end - wanted.seeds.start);
    each(wanted, &mut |outcome| {
        report.add(outcome);
        progress.tell(&report);
        match &outcome.found {
            Some(found) => say_found(outcome, found, out).map(|()| true),
            None => Ok(true),
        }
    })?;
    progress.end(&report);
    say_report(&report, &wanted.fuzzer, out)?;
    Ok(report.broken > 0)
}

/// Plays the seeds and passes their outcomes on in order, until `take` returns false.
pub(crate) fn each(
    wanted: &Fuzz,
    take: &mut dyn FnMut(&Outcome) -> io::Result<bool>,
) -> Result<(), Failure> {
    let (next, enough) = (AtomicU64::new(wanted.seeds.start), AtomicBool::new(false));
    let play = |seed| (wanted.fuzzer.play)(seed, wanted.flaw.as_deref());
    let work = |done: Sender<Outcome>| {
        while !enough.load(Ordering::Relaxed) {
            let seed = next.fetch_add(1, Ordering::Relaxed);
            if wanted.seeds.end <= seed || done.send(play(seed)).is_err() {
                return;
            }
        }
    };
    thread::scope(|scope| {
        let (sender, done) = mpsc::channel();
        for _ in 0..wanted.jobs {
            let sender = sender.clone();
            scope.spawn(|| work(sender));
        }
        drop(sender);
        let taken = in_order(wanted.seeds.start, &done, take);
        enough.store(true, Ordering::Relaxed);
        taken
    })?;
    Ok(())
}

fn in_order(
    first: u64,
    done: &Receiver<Outcome>,
    take: &mut dyn FnMut(&Outcome) -> io::Result<bool>,
) -> io::Result<()> {
    let mut next = first;
    let mut early: BTreeMap<u64, Outcome> = BTreeMap::new();
    for outcome in done {
        early.insert(outcome.seed, outcome);
        while let Some(outcome) = early.remove(&next) {
            next += 1;
            if !take(&outcome)? {
                return Ok(());
            }
        }
    }
    Ok(())
}

/// The link to a fuzz run.
fn link(outcome: &Outcome) -> String {
    source::link(&outcome.run).unwrap_or_else(|| "The run is too long for a link.".to_owned())
}

fn say_found(outcome: &Outcome, found: &Found, out: &mut dyn Write) -> io::Result<()> {
    let Found { invariant, words, at, step, .. } = found;
    let seed = outcome.seed;
    writeln!(out, "Seed {seed} violates {invariant} at {}, step {step}: {words}", show_us(at.0))?;
    writeln!(out, "  {}", link(outcome))
}

fn say_report(report: &Report, fuzzer: &Fuzzer, out: &mut dyn Write) -> io::Result<()> {
    let Report { runs, steps, lasted_us, broken, .. } = report;
    let lasted = lasted_us / 1_000_000;
    writeln!(out, "{runs} runs, {steps} steps, {lasted} s of simulated time; {broken} failed")?;
    say_counts("Faults injected", &report.faults, *runs, out)?;
    say_counts("Coverage goals reached", &report.goals, *runs, out)?;
    let kept = "Expected stalls with a healthy majority";
    say_counts(kept, &report.stalls, *runs, out)?;
    if !report.expected.is_empty() {
        writeln!(
            out,
            "\n| Expected violations (an assumption does not hold) | runs |\n| --- | ---: |"
        )?;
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
fn say_counts(title: &str, counts: &[Count], runs: u64, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "\n| {title} | count | runs | share of runs |\n| --- | ---: | ---: | ---: |")?;
    for Count { name, times, runs: seen } in counts {
        let permille = (seen * 1_000).checked_div(runs).unwrap_or(0);
        let (percent, tenth) = (permille / 10, permille % 10);
        writeln!(out, "| {name} | {times} | {seen} | {percent}.{tenth} % |")?;
    }
    Ok(())
}

/// Reports progress on standard error, from time to time and at the end.
struct Progress {
    seeds: u64,
    began: Instant,
    said: Instant,
    is_seen: bool,
}

impl Progress {
    fn begin(seeds: u64) -> Self {
        let now = Instant::now();
        Self { seeds, began: now, said: now, is_seen: io::stderr().is_terminal() }
    }

    fn tell(&mut self, report: &Report) {
        if SILENCE <= self.said.elapsed() {
            self.said = Instant::now();
            self.say(report, if self.is_seen { "\r" } else { "\n" });
        }
    }

    fn end(&self, report: &Report) {
        self.say(report, "\n");
    }

    /// Errors are ignored: if standard error is closed, nobody reads the progress.
    fn say(&self, report: &Report, end: &str) {
        let ms = u64::try_from(self.began.elapsed().as_millis()).unwrap_or(u64::MAX).max(1);
        let (runs, seeds, broken) = (report.runs, self.seeds, report.broken);
        let rate = runs * 1_000 / ms;
        let line = format!("{runs} of {seeds} seeds, {broken} failed, {rate} seeds/s{end}");
        drop(io::stderr().lock().write_all(line.as_bytes()));
    }
}
