//! Replays a recording of a real server on the simulated system, and reports the differences.

use std::ffi::OsString;
use std::io::Write;

use lab::replay::ReplayFn;
use sim::saved::text::line_ends;

use crate::{Failure, source};

/// Options of `synod replay`.
pub(crate) struct Replay {
    /// Plays a recording on the system.
    pub(crate) play: ReplayFn,
    /// The file of the recording.
    pub(crate) file: OsString,
}

/// Writes each difference, and returns the exit status: 1 if there is one.
pub(crate) fn replay(asked: &Replay, out: &mut dyn Write) -> Result<u8, Failure> {
    let text = source::read(&asked.file)?;
    let bad = |why: &dyn std::fmt::Display| {
        Failure::Run(format!("{}: {why}", source::shown(&asked.file)))
    };
    let replayed = (asked.play)(&line_ends(&text)).map_err(|why| bad(&why))?;
    for difference in &replayed.differences {
        writeln!(out, "{difference}")?;
    }
    for (line, bug) in &replayed.upstream_bugs {
        writeln!(out, "line {line}: known bug of the recorded server: {bug}")?;
    }
    let (steps, compared, differ) = (replayed.steps, replayed.compared, replayed.differences.len());
    writeln!(out, "{steps} steps replayed, {compared} compared, {differ} differences")?;
    Ok(u8::from(!replayed.differences.is_empty()))
}
