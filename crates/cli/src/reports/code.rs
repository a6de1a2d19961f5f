//! The parts of a report that only a run with code has: the line behind a violation, what the
//! code printed, and the status of a check.

use std::io::{self, Write};

use exercises::{Misstep, Status, Suspect};
use playback::{Seek, Simulation, StopReason};
use run_format::SavedRun;
use run_format::duration::show_us;
use serde_json::{Value, json};
use view_model::{SourceKind, SourceLine, Transcript};

use crate::base::STEPS;
use crate::input::node;

/// A line of minified code is cut after this many characters.
const QUOTE_MAX: usize = 160;

/// The line of code behind the step at this position.
pub(crate) fn source_at(simulation: &mut Simulation, position: Seek) -> Option<SourceLine> {
    while matches!(
        simulation.seek(position, STEPS).stop,
        StopReason::StepLimit | StopReason::Violation | StopReason::ScriptedStop
    ) {}
    simulation.frame(scene::Window::default()).source
}

/// Writes what is known of the code behind a failure: its misstep, or the line that threw an error.
/// The line that happened to send the last message is seldom to blame.
pub(crate) fn write_cause(
    misstep: Option<&Misstep>,
    source: Option<&SourceLine>,
    run: &SavedRun,
    out: &mut dyn Write,
) -> io::Result<()> {
    match (misstep, source) {
        (Some(misstep), _) => write_misstep(misstep, run, out),
        // The sentence about the error names its place already.
        (None, Some(it)) if it.kind.is_failure() => quote(&it.file, it.line, run, out),
        (None, _) => Ok(()),
    }
}

/// Writes the step in which the state first went wrong, and quotes its line.
fn write_misstep(misstep: &Misstep, run: &SavedRun, out: &mut dyn Write) -> io::Result<()> {
    let Misstep { step, at_us, server, input, body, mistake, suspect, .. } = misstep;
    writeln!(out, "  First wrong step: {step}, at {}. {mistake}", show_us(*at_us))?;
    let body = body.as_ref().map_or_else(|| ".".to_owned(), |body| format!(": {body}"));
    writeln!(out, "  {server} was handling {input}{body}")?;
    let Some(Suspect { file, line, effect, is_guess, path }) = suspect else { return Ok(()) };
    if !path.is_empty() {
        let blocks = path.iter().map(|it| format!("{} ({}:{})", it.name, it.file, it.first));
        writeln!(out, "  In {}", blocks.collect::<Vec<_>>().join(", then "))?;
    }
    let doubt = if *is_guess { " (a guess from the text of the code)" } else { "" };
    writeln!(out, "  {file}:{line} {effect}{doubt}:")?;
    quote(file, *line, run, out)
}

fn quote(file: &str, line: u32, run: &SavedRun, out: &mut dyn Write) -> io::Result<()> {
    let file = run.program.iter().flat_map(|it| &it.files).find(|it| it.name == file);
    let code = file.and_then(|it| it.text.lines().zip(1..).find(|(_, number)| *number == line));
    let Some((code, _)) = code else { return Ok(()) };
    let mut code = code.trim().chars();
    let quote: String = code.by_ref().take(QUOTE_MAX).collect();
    writeln!(out, "    {quote}{}", if code.next().is_some() { "…" } else { "" })
}

/// A line for `--json`.
pub(crate) fn source_json(source: &SourceLine) -> Value {
    let kind = match source.kind {
        SourceKind::Sent => "sent",
        SourceKind::Failed | SourceKind::Syntax => "failed",
    };
    json!({ "file": source.file, "line": source.line, "kind": kind })
}

/// Whether a report shows what the code printed.
#[derive(Clone, Copy, Default, PartialEq, Eq, clap::Args)]
pub(crate) struct Console {
    /// Show what the code printed with console.log
    #[arg(long, help_heading = node::HEADING)]
    console: bool,
}

impl Console {
    /// Writes the lines that the code printed, or says that there are some.
    pub(crate) fn write(self, transcript: &Transcript, out: &mut dyn Write) -> io::Result<()> {
        if transcript.outputs.is_empty() {
            return Ok(());
        }
        if !self.console {
            return writeln!(out, "\nAdd --console to see what the code printed.");
        }
        writeln!(out, "\nConsole")?;
        for (at_us, printed) in &transcript.outputs {
            let (at, node) = (show_us(*at_us), &printed.node);
            printed
                .output
                .lines()
                .try_for_each(|line| writeln!(out, "  {at:>10}  {node}  {line}"))?;
        }
        if transcript.is_truncated {
            let limit = Transcript::OUTPUTS_MAX;
            writeln!(
                out,
                "  These are the first {limit} outputs; `synod run --trace` writes all."
            )?;
        }
        Ok(())
    }
}

/// The status of a finished check, in reports and in JSON.
pub(crate) fn status_name(status: &Status) -> &'static str {
    match status {
        Status::Passed => "passed",
        Status::Skipped(_) => "skipped",
        Status::NoVerdict(_) => "no verdict",
        Status::Failed(_) => "failed",
        Status::Waiting | Status::Running | Status::Shrinking(_) => {
            unreachable!("every check has finished")
        }
    }
}
