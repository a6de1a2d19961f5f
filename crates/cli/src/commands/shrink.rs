//! `synod shrink`: shortens a run that violates an invariant.

use std::ffi::OsStr;
use std::io::{self, Write};

use run_format::{ClockMode, SavedRun};
use verify::fuzz::{LINEARIZABILITY, PROGRESS};

use crate::base::Failure;
use crate::input::source;
use crate::reports::steps::write_steps;

/// Shrinks a run and writes the result.
pub(crate) fn shrink(name: &OsStr, out: &mut dyn Write) -> Result<(), Failure> {
    let run = source::open(name)?;
    if run.program.is_some() {
        let message = "Shrinking is not supported for a run with code. `synod fuzz --node` shrinks \
                       the failures that it finds";
        return Err(Failure::Input(message.to_owned()));
    }
    let checker = catalog::find(&run.system)
        .and_then(|entry| entry.model_check)
        .ok_or_else(|| Failure::Input(format!("Shrinking is not supported for {}", run.system)))?;
    let Some(shrunk) = (checker.shrink)(&run) else { return shrink_with_fuzzer(&run, out) };
    let (invariant, evidence, before) = (shrunk.invariant, &shrunk.message, shrunk.steps_before);
    let count = shrunk.run.interventions.len();
    match shrunk.run.clock {
        ClockMode::Stopped => writeln!(out, "{invariant}: shrunk from {before} to {count} steps.")?,
        ClockMode::Running => write_timed_summary(invariant, &run, &shrunk.run, out)?,
    }
    writeln!(out, "Violation: {evidence}.")?;
    Ok(write_steps(&shrunk.run, out)?)
}

/// Shrinks a run whose violation is detected only at its end.
fn shrink_with_fuzzer(run: &SavedRun, out: &mut dyn Write) -> Result<(), Failure> {
    let fuzzer = catalog::find(&run.system).and_then(|entry| entry.fuzz);
    let found = [PROGRESS, LINEARIZABILITY].iter().find_map(|invariant| {
        let (shrunk, found) = (fuzzer?.shrink)(run, invariant);
        Some((shrunk, found?))
    });
    let (shrunk, found) = found.ok_or_else(|| {
        Failure::Input("This run violates no invariant, or only as expected".to_owned())
    })?;
    write_timed_summary(found.invariant, run, &shrunk, out)?;
    writeln!(out, "Violation: {}.", found.message)?;
    Ok(write_steps(&shrunk, out)?)
}

fn write_timed_summary(
    invariant: &str,
    before: &SavedRun,
    shrunk: &SavedRun,
    out: &mut dyn Write,
) -> io::Result<()> {
    let [count, before] = [shrunk, before].map(|run| run.interventions.len());
    writeln!(
        out,
        "{invariant}: shrunk from {before} to {count} interventions; the violation depends on \
         timing."
    )
}
