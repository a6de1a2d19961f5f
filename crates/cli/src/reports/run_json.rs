//! The report of a run for `--json`.

use catalog::verdict::RunVerdict;
use serde_json::{Value, json};
use view_model::{InvariantState, InvariantStatus, Transcript, ViolationReport};

use crate::reports::code::source_json;
use crate::reports::run_result::RunResult;
use crate::reports::{lanes_json, prediction};

/// The report of a run or a comparison.
pub(crate) fn report(result: &RunResult, second: Option<&RunResult>) -> Value {
    let mut report = run_json(result);
    report["link"] = json!(result.link(second));
    report["compared_with"] = json!(second.map(run_json));
    report
}

fn run_json(result: &RunResult) -> Value {
    let frame = &result.frame;
    let spreads = result.spreads.iter().flat_map(|(_, spreads)| spreads).map(|it| {
        let spread = it.spread;
        json!({ "metric": it.label, "p10": spread.low, "median": spread.median, "p90": spread.high })
    });
    let seed_violations = result
        .seed_violations
        .iter()
        .map(|violation| json!({ "seed": violation.seed, "invariant": violation.invariant }));
    let (verdict, reason) = match &result.verdict {
        RunVerdict::Holds => ("holds", None),
        RunVerdict::Violated => ("violated", None),
        RunVerdict::Unexpected => ("not as expected", None),
        RunVerdict::NoVerdict(reason) => ("no verdict", Some(reason)),
    };
    json!({
        "title": result.title,
        "system": result.saved.system,
        "seed": result.seed,
        "prediction": prediction::to_json(&result.config),
        "summary": result.summary,
        "bug": frame.bug.map(|bug| bug.name),
        "at_us": frame.position.at_us,
        "steps": frame.position.step,
        "digest": frame.position.digest,
        "complete": result.stopped_at.is_none(),
        "verdict": verdict,
        "no_verdict_because": reason,
        "diverges": frame.divergence,
        "invariants": frame.invariants.iter().map(invariant).collect::<Vec<_>>(),
        "violation": frame.violation.as_ref().map(|it| violation(it, result)),
        "warnings": result.warnings,
        "console": console(&result.transcript),
        "console_truncated": result.transcript.is_truncated,
        "alerts": result.alerts,
        "lanes": lanes_json::lanes(&result.lanes),
        "injections": lanes_json::injections(&result.lanes),
        "metrics": frame.metrics,
        "spreads": spreads.collect::<Vec<_>>(),
        "seed_violations": seed_violations.collect::<Vec<_>>(),
    })
}

/// What the consoles printed.
pub(crate) fn console(transcript: &Transcript) -> Value {
    let outputs = transcript.outputs.iter().map(|(at_us, it)| {
        json!({ "at_us": at_us, "node": it.node, "command": it.command, "output": it.output })
    });
    outputs.collect()
}

fn invariant(status: &InvariantStatus) -> Value {
    let state = match status.state {
        InvariantState::Holds => "holds",
        InvariantState::Violated => "violated",
    };
    json!({ "name": status.name, "statement": status.statement, "state": state, "assumptions": status.assumptions })
}

fn violation(report: &ViolationReport, result: &RunResult) -> Value {
    json!({
        "invariant": report.invariant,
        "evidence": report.evidence.as_str(),
        "at_us": report.at_us,
        "step": report.step,
        "broken_assumption": report.broken_assumption,
        "source": result.source.as_ref().map(source_json),
        "misstep": result.misstep,
    })
}
