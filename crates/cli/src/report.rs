//! A short report of a run.

use std::io::{self, Write};

use lab::{InvariantState, Metrics, PlanState};
use sim::saved::duration::show_us;

use crate::play::Played;

/// Writes the report of a run, and that of the run that it is compared with.
pub(crate) fn report_both(
    played: &Played,
    second: Option<&Played>,
    out: &mut dyn Write,
) -> io::Result<()> {
    report(played, out)?;
    let Some(second) = second else { return Ok(()) };
    writeln!(out, "\nCompared with\n")?;
    report(second, out)
}

/// Writes the report of a run.
fn report(played: &Played, out: &mut dyn Write) -> io::Result<()> {
    let position = &played.frame.position;
    let title = if played.title.is_empty() { "Untitled run" } else { &played.title };
    writeln!(out, "{title} ({}, seed {})", played.system, played.seed)?;
    let steps = position.step;
    writeln!(out, "Ran to {} in {steps} steps.", show_us(position.at_us))?;
    writeln!(out, "{}", played.frame.narration.headline)?;
    writeln!(out, "Digest {}", position.digest)?;
    if let Some(flaw) = played.frame.flaw {
        writeln!(out, "Injected bug: {}. {} ({})", flaw.label, flaw.instead, flaw.source)?;
    }
    if let Some(drift) = &played.frame.drift {
        writeln!(out, "{drift}.")?;
    }
    report_invariants(played, out)?;
    report_plan(played, out)?;
    report_metrics(&played.frame.metrics, out)?;
    match &played.link {
        Some(link) => writeln!(out, "\nLink\n  {link}"),
        None => writeln!(out, "\nThe run is too long for a link."),
    }
}

fn report_invariants(played: &Played, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "\nInvariants")?;
    let invariants = &played.frame.invariants;
    let is_shared =
        |assumption: &&&str| invariants.iter().all(|it| it.assumptions.contains(assumption));
    for invariant in invariants {
        let state = match invariant.state {
            InvariantState::Holds => "holds",
            InvariantState::Violated => "VIOLATED",
        };
        writeln!(
            out,
            "  {state:<8} {}: {} ({})",
            invariant.name, invariant.words, invariant.source
        )?;
        for assumption in invariant.assumptions.iter().filter(|it| !is_shared(it)) {
            writeln!(out, "           Assumes: {assumption}")?;
        }
        if let Some(broken) = &invariant.broken_assumption {
            writeln!(out, "           Expected: {broken}")?;
        }
    }
    for assumption in invariants.iter().take(1).flat_map(|it| &it.assumptions).filter(is_shared) {
        writeln!(out, "  All assume: {assumption}")?;
    }
    if let Some(violation) = &played.frame.violation {
        let at = show_us(violation.at_us);
        writeln!(
            out,
            "\n{} at {at}, step {}: {}",
            violation.invariant, violation.step, violation.words
        )?;
        if let Some(broken_assumption) = &violation.broken_assumption {
            writeln!(out, "This violation is expected, because an assumption does not hold.")?;
            writeln!(out, "{broken_assumption}")?;
        }
    }
    Ok(())
}

fn report_plan(played: &Played, out: &mut dyn Write) -> io::Result<()> {
    let frame = &played.frame;
    if !frame.plan.is_empty() {
        writeln!(out, "\nPlan")?;
    }
    for action in &frame.plan {
        let state = match &action.state {
            PlanState::Ahead => "pending".to_owned(),
            PlanState::Waits(why) => why.clone(),
            PlanState::Done(us) => format!("done at {}", show_us(*us)),
            PlanState::Refused(why) => format!("refused: {why}"),
        };
        let texts = [&action.words, &action.caption, &action.ask];
        let what = texts.into_iter().find(|text| !text.is_empty()).map_or("", String::as_str);
        writeln!(out, "  {}: {what} ({state})", action.trigger)?;
    }
    if !frame.skipped.is_empty() {
        writeln!(out, "\nSkipped")?;
    }
    for skipped in &frame.skipped {
        writeln!(out, "  at {}: {} ({})", show_us(skipped.at_us), skipped.words, skipped.why)?;
    }
    Ok(())
}

fn report_metrics(metrics: &Metrics, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "\nMetrics")?;
    for row in metrics.rows() {
        writeln!(out, "  {:<26} {}", row.label, row.value)?;
    }
    writeln!(out, "\nMessages by type")?;
    for row in metrics.kinds() {
        writeln!(out, "  {:<26} {}", row.label, row.value)?;
    }
    Ok(())
}

/// Lists the built-in scenarios by their names and titles.
pub(crate) fn list_scenarios(out: &mut dyn Write) -> io::Result<()> {
    let all = catalog::SYSTEMS.iter().flat_map(|system| system.scenarios);
    for scenario in all.chain(catalog::COMPARISONS) {
        let title = sim::saved::file::read(scenario.toml).map(|run| run.title);
        writeln!(out, "{:<20} {}", scenario.slug, title.unwrap_or_default())?;
    }
    Ok(())
}
