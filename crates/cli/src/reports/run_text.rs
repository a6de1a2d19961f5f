//! The text report of a run.

use std::collections::BTreeMap;
use std::io::{self, Write};

use catalog::verdict::{RunVerdict, missed_violation};
use playback::Reply;
use run_format::duration::show_us;
use run_format::link::{self, Fit};
use view_model::{
    ActionStatus, Alert, ConsoleOutput, InvariantState, InvariantStatus, Transcript,
    ViolationReport,
};

use crate::input::source;
use crate::output::{self, write_columns};
use crate::reports::code::write_cause;
use crate::reports::run_result::RunResult;
use crate::reports::{lanes_text, prediction};

/// Writes the report of a run or a comparison.
pub(crate) fn write_all(
    result: &RunResult,
    second: Option<&RunResult>,
    out: &mut dyn Write,
) -> io::Result<()> {
    output::write_printable(out, |out| {
        report(result, out)?;
        second.into_iter().try_for_each(|second| report_second(result, second, out))?;
        match result.link(second) {
            Some(link) => writeln!(out, "\nLink\n  {link}"),
            None if link::fit(&result.saved) == Fit::CodeTooLong => {
                writeln!(out, "\n{}.", source::CODE_TOO_LONG)
            }
            None => writeln!(out, "\nThe run is too long for a link."),
        }
    })
}

fn report_second(result: &RunResult, second: &RunResult, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "\nCompared with\n")?;
    report(second, out)?;
    let differences = catalog::differences([&result.saved, &second.saved]);
    if differences.is_empty() {
        return writeln!(out, "\nBoth runs have the same common settings and the same faults.");
    }
    let header = ("Differences".to_owned(), ["First run", "Second run"].map(str::to_owned));
    let indented = differences.into_iter().map(|(label, values)| (format!("  {label}"), values));
    let lines = [header].into_iter().chain(indented);
    writeln!(out)?;
    let rows: Vec<_> = lines.map(|(label, [one, other])| vec![label, one, other]).collect();
    write_columns(&rows, out)
}

fn report(result: &RunResult, out: &mut dyn Write) -> io::Result<()> {
    let position = &result.frame.position;
    let title = if result.title.is_empty() { "Untitled run" } else { &result.title };
    writeln!(out, "{title} ({}, seed {})", result.system, result.seed)?;
    prediction::write(&result.config, out)?;
    let steps = position.step;
    // The times of such moves are only those of their messages, and say nothing of the protocol.
    let timeless_moves = result.moves.as_ref().filter(|moves| moves.is_timeless);
    if timeless_moves.is_some() {
        writeln!(out, "Ran on the whiteboard, in {steps} steps.")?;
    } else {
        if !result.summary.is_empty() {
            writeln!(out, "{}", result.summary)?;
        }
        lanes_text::write(&result.lanes, out)?;
        writeln!(out, "Ran to {} in {steps} steps.", show_us(position.at_us))?;
    }
    if let Some(limit) = result.stopped_at {
        let hint = "raise it with --max-memory";
        writeln!(out, "The run stopped early at the {limit} memory limit; {hint}.")?;
    }
    if result.moves.is_none() {
        writeln!(out, "{}", result.frame.narration.headline)?;
    }
    writeln!(out, "Digest {}", position.digest)?;
    if let Some(bug) = result.frame.bug {
        writeln!(out, "Injected bug: {}. {} ({})", bug.label, bug.behaviour, bug.source)?;
    }
    if let Some(divergence) = &result.frame.divergence {
        writeln!(out, "{divergence}.")?;
    }
    match &result.verdict {
        RunVerdict::Holds => {}
        RunVerdict::NoVerdict(reason) => writeln!(out, "No verdict. {reason}.")?,
        RunVerdict::Violated | RunVerdict::Unexpected => {
            if let Some(message) = missed_violation(&result.saved, &result.frame) {
                writeln!(out, "FAILED: {message}.")?;
            }
        }
    }
    if let Some(moves) = &result.moves {
        moves.write_moves(out)?;
        moves.write_state(&result.frame.scene, out)?;
    }
    report_invariants(result, out)?;
    report_seeds(result, out)?;
    if timeless_moves.is_some() {
        return report_without_times(result, out);
    }
    report_replies(&result.replies, out)?;
    match result.saved.program {
        Some(_) => result.console.write(&result.transcript, out)?,
        None => report_console(&result.transcript, out)?,
    }
    report_script(result, out)?;
    report_alerts(&result.alerts, out)?;
    report_metrics(result, out)
}

/// The rest of the report of a run in which time does not matter. The moves have told what was done.
fn report_without_times(result: &RunResult, out: &mut dyn Write) -> io::Result<()> {
    if !result.replies.is_empty() {
        writeln!(out, "\nReplies")?;
    }
    for Reply { command, end, .. } in &result.replies {
        let reply = end.as_ref().map_or("No reply has arrived.", |(_, sentence)| sentence);
        writeln!(out, "  {command}\n    {reply}")?;
    }
    if result.saved.program.is_some() {
        result.console.write(&result.transcript, out)?;
    }
    let mut omitted = Vec::new();
    for action in result.frame.script.iter().filter(|action| !action.command.is_empty()) {
        match &action.state {
            ActionStatus::Done(_) | ActionStatus::Suspended => {}
            ActionStatus::Pending => omitted.push((&action.command, "pending".to_owned())),
            ActionStatus::Waiting(reason) => omitted.push((&action.command, reason.clone())),
            ActionStatus::Refused(reason) => {
                omitted.push((&action.command, format!("refused: {reason}")));
            }
        }
    }
    omitted.extend(result.frame.skipped.iter().map(|it| (&it.command, it.reason.clone())));
    if !omitted.is_empty() {
        writeln!(out, "\nNot done")?;
    }
    omitted.iter().try_for_each(|(command, reason)| writeln!(out, "  {command} ({reason})"))
}

fn report_invariants(result: &RunResult, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "\nInvariants")?;
    let invariants = &result.frame.invariants;
    let is_shared =
        |assumption: &&&str| invariants.iter().all(|it| it.assumptions.contains(assumption));
    let is_listed = |invariant: &&InvariantStatus| {
        result.lists_invariants || invariant.state == InvariantState::Violated
    };
    let listed: Vec<_> = invariants.iter().filter(is_listed).collect();
    for invariant in &listed {
        let state = match invariant.state {
            InvariantState::Holds => "holds",
            InvariantState::Violated => "VIOLATED",
        };
        let InvariantStatus { name, statement, source, .. } = invariant;
        writeln!(out, "  {state:<8} {name}: {statement} ({source})")?;
        for assumption in invariant.assumptions.iter().filter(|it| !is_shared(it)) {
            writeln!(out, "           Assumes: {assumption}")?;
        }
        if let Some(assumption) = &invariant.broken_assumption {
            writeln!(out, "           Expected: {assumption}")?;
        }
    }
    match (invariants.len() - listed.len(), listed.is_empty()) {
        (0, _) => {}
        (_, true) if matches!(result.verdict, RunVerdict::NoVerdict(_)) => {
            writeln!(out, "  None is violated in the part that was played.")?;
        }
        (count, true) if !result.seed_violations.is_empty() => {
            writeln!(out, "  All {count} hold with this seed, but not with the seeds below.")?;
        }
        (1, true) => writeln!(out, "  The only one holds; --invariants lists it.")?,
        (1, false) => writeln!(out, "  The other one holds; --invariants lists it.")?,
        (count, true) => writeln!(out, "  All {count} hold; --invariants lists them.")?,
        (count, false) => writeln!(out, "  The other {count} hold; --invariants lists them.")?,
    }
    for assumption in listed.iter().take(1).flat_map(|it| &it.assumptions).filter(is_shared) {
        writeln!(out, "  All assume: {assumption}")?;
    }
    for unchecked in &result.frame.unchecked {
        writeln!(out, "  Not checked: {unchecked}")?;
    }
    if let Some(violation) = &result.frame.violation {
        let is_timeless = result.moves.as_ref().is_some_and(|moves| moves.is_timeless);
        let at =
            if is_timeless { String::new() } else { format!("{}, ", show_us(violation.at_us)) };
        let ViolationReport { invariant, step, evidence, .. } = violation;
        writeln!(out, "\n{invariant} at {at}step {step}: {evidence}")?;
        write_cause(result.misstep.as_ref(), result.source.as_ref(), &result.saved, out)?;
        if let Some(broken_assumption) = &violation.broken_assumption {
            writeln!(out, "This violation is expected, because an assumption does not hold.")?;
            writeln!(out, "{broken_assumption}")?;
        }
    }
    Ok(())
}

/// Names the first seeds that violate each invariant.
fn report_seeds(result: &RunResult, out: &mut dyn Write) -> io::Result<()> {
    const NAMED_MAX: usize = 20;
    let (Some((count, _)), Some(first)) = (&result.spreads, result.seed_violations.first()) else {
        return Ok(());
    };
    let mut by_invariant: BTreeMap<&str, Vec<String>> = BTreeMap::new();
    for violation in &result.seed_violations {
        by_invariant.entry(&violation.invariant).or_default().push(violation.seed.to_string());
    }
    writeln!(out, "\nSeeds")?;
    for (invariant, seeds) in by_invariant {
        let total = seeds.len();
        let named = seeds[..total.min(NAMED_MAX)].join(", ");
        let more = if total > NAMED_MAX { " and more; --json lists all" } else { "" };
        writeln!(out, "  VIOLATED {invariant}, with {total} of {count} seeds: {named}{more}")?;
    }
    writeln!(out, "  --seed {} plays the first.", first.seed)
}

fn report_script(result: &RunResult, out: &mut dyn Write) -> io::Result<()> {
    let frame = &result.frame;
    if !frame.script.is_empty() {
        writeln!(out, "\nPlan")?;
    }
    for action in &frame.script {
        let state = match &action.state {
            ActionStatus::Pending => "pending".to_owned(),
            ActionStatus::Suspended => "suspended".to_owned(),
            ActionStatus::Waiting(reason) => reason.clone(),
            ActionStatus::Done(us) => format!("done at {}", show_us(*us)),
            ActionStatus::Refused(reason) => format!("refused: {reason}"),
        };
        let texts = [&action.command, &action.caption, &action.question];
        let summary = texts.into_iter().find(|text| !text.is_empty()).map_or("", String::as_str);
        writeln!(out, "  {}: {summary} ({state})", action.trigger)?;
    }
    if !frame.skipped.is_empty() {
        writeln!(out, "\nSkipped")?;
    }
    for skipped in &frame.skipped {
        writeln!(out, "  at {}: {} ({})", show_us(skipped.at_us), skipped.command, skipped.reason)?;
    }
    Ok(())
}

fn report_replies(replies: &[Reply], out: &mut dyn Write) -> io::Result<()> {
    if !replies.is_empty() {
        writeln!(out, "\nReplies")?;
    }
    for Reply { at_us, command, end } in replies {
        writeln!(out, "  at {}: {command}", show_us(*at_us))?;
        match end {
            Some((end_us, sentence)) => writeln!(out, "    at {}: {sentence}", show_us(*end_us))?,
            None => writeln!(out, "    No reply has arrived.")?,
        }
    }
    Ok(())
}

fn report_console(transcript: &Transcript, out: &mut dyn Write) -> io::Result<()> {
    if !transcript.outputs.is_empty() {
        writeln!(out, "\nConsole")?;
    }
    for (at_us, ConsoleOutput { node, command, output: text }) in &transcript.outputs {
        let command = output::printable(&command.replace('\n', " "));
        writeln!(out, "  at {}: {node} {command}", show_us(*at_us))?;
        for line in output::printable(&text.replace('\t', " ")).lines() {
            writeln!(out, "{}", format!("    {line}").trim_end())?;
        }
    }
    if transcript.is_truncated {
        let limit = Transcript::OUTPUTS_MAX;
        writeln!(out, "  These are the first {limit} outputs; --trace writes all of them.")?;
    }
    Ok(())
}

/// Writes one line for each alert rule that fired, with its first intervals.
fn report_alerts(alerts: &[Alert], out: &mut dyn Write) -> io::Result<()> {
    const INTERVALS_MAX: usize = 4;
    if !alerts.is_empty() {
        writeln!(out, "\nAlerts")?;
    }
    for (index, first) in alerts.iter().enumerate() {
        let is_same = |alert: &&Alert| alert.rule == first.rule;
        if alerts[..index].iter().any(|alert| is_same(&alert)) {
            continue;
        }
        let interval = |it: &Alert| format!("{} to {}", show_us(it.from_us), show_us(it.to_us));
        let mut intervals = alerts.iter().filter(is_same).map(interval);
        let listed = intervals.by_ref().take(INTERVALS_MAX).collect::<Vec<_>>().join(", ");
        match intervals.count() {
            0 => writeln!(out, "  {}: {listed}", first.rule)?,
            more => writeln!(out, "  {}: {listed} and {more} more", first.rule)?,
        }
    }
    Ok(())
}

fn report_metrics(result: &RunResult, out: &mut dyn Write) -> io::Result<()> {
    let metrics = &result.frame.metrics;
    writeln!(out, "\nMetrics")?;
    if let Some((seeds, _)) = result.spreads {
        writeln!(out, "  {:<26} {:<12} Median of {seeds} seeds (p10 to p90)", "", "This run")?;
    }
    for row in metrics.rows() {
        let mut spreads = result.spreads.iter().flat_map(|(_, spreads)| spreads);
        let spread = spreads.find(|it| it.label == row.label).map(|it| it.spread.format(it.unit));
        let line = format!("{:<26} {:<12} {}", row.label, row.value, spread.unwrap_or_default());
        writeln!(out, "  {}", line.trim_end())?;
    }
    let kinds = metrics.kinds();
    if !kinds.is_empty() {
        writeln!(out, "\nMessages by type")?;
    }
    for row in kinds {
        writeln!(out, "  {:<26} {}", row.label, row.value)?;
    }
    Ok(())
}
