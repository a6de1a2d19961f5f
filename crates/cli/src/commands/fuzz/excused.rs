//! The fuzz runs with an expected violation or stall, listed so that the user can check each one.
//!
//! A run is *excused* if it breaks a stated assumption of the system, which explains the result.

use std::io::{self, Write};

use run_format::SavedRun;
use run_format::duration::show_us;
use serde_json::{Value, json};
use verify::fuzz::{Excuse, FuzzRun, Report};

use super::NO_LINK;
use crate::input::source;

/// Excused runs, in the order of their seeds.
#[derive(Default)]
pub(super) struct ExcusedRuns(Vec<ExcusedRun>);

struct ExcusedRun {
    seed: u64,
    excuse: Excuse,
    /// The link to the run, which ends at the violation or the stall.
    link: Option<String>,
}

impl ExcusedRun {
    fn new(outcome: &FuzzRun, excuse: &Excuse) -> Self {
        let mut run = SavedRun { until_us: excuse.at.0, ..outcome.run.clone() };
        run.interventions.retain(|intervention| intervention.at_us <= excuse.at.0);
        Self { seed: outcome.seed, excuse: excuse.clone(), link: source::link(&run) }
    }
}

impl ExcusedRuns {
    /// Adds every expected violation and stall of a run.
    pub(super) fn add_all(&mut self, outcome: &FuzzRun) {
        self.0.extend(outcome.excuses.iter().map(|excuse| ExcusedRun::new(outcome, excuse)));
    }

    /// Adds only the first occurrence of each invariant or stall cause.
    pub(super) fn add_first(&mut self, outcome: &FuzzRun) {
        for excuse in &outcome.excuses {
            if self.0.iter().all(|known| name(&known.excuse) != name(excuse)) {
                self.0.push(ExcusedRun::new(outcome, excuse));
            }
        }
    }

    /// Writes in how many runs each invariant was violated as expected, and the first such run. If
    /// nothing was violated at all, it says how little that shows.
    pub(super) fn write_violations(&self, report: &Report, out: &mut dyn Write) -> io::Result<()> {
        if report.expected.is_empty() && report.failed == 0 {
            return writeln!(
                out,
                "No run violated an invariant, but that does not prove your settings safe. Try more \
                 --seeds, or `synod model-check` with the same settings."
            );
        }
        for ExcusedRun { seed, excuse, link } in &self.0 {
            let Excuse { invariant, stall: None, reason, at } = excuse else { continue };
            let (runs, all, at) = (report.expected[invariant], report.runs, show_us(at.0));
            writeln!(
                out,
                "“{invariant}” is violated in {runs} of {all} runs, first in seed {seed} at {at}. \
                 These do not count as failed, because an assumption does not hold: {reason}"
            )?;
            writeln!(out, "  {}", link.as_deref().unwrap_or(NO_LINK))?;
        }
        Ok(())
    }

    pub(super) fn write(&self, out: &mut dyn Write) -> io::Result<()> {
        if !self.0.is_empty() {
            writeln!(out, "\nThe first run with each expected result (--json lists all):")?;
        }
        for ExcusedRun { seed, excuse, link } in &self.0 {
            let (name, at, reason) = (name(excuse), show_us(excuse.at.0), &excuse.reason);
            writeln!(out, "“{name}” in seed {seed} at {at}: {reason}")?;
            writeln!(out, "  {}", link.as_deref().unwrap_or(NO_LINK))?;
        }
        Ok(())
    }

    pub(super) fn json(&self) -> Vec<Value> {
        let entry = |ExcusedRun { seed, excuse, link }: &ExcusedRun| {
            let Excuse { invariant, stall, reason, at } = excuse;
            json!({
                "seed": seed,
                "invariant": invariant,
                "stall": stall,
                "reason": reason,
                "at_us": at.0,
                "link": link,
            })
        };
        self.0.iter().map(entry).collect()
    }
}

fn name(excuse: &Excuse) -> &'static str {
    excuse.stall.unwrap_or(excuse.invariant)
}
