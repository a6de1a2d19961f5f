//! The table of grades, as CSV or JSON. `docs/reference/commands.md` documents both.

use std::path::PathBuf;

use exercises::{CheckReport, Failure, Status, Step};
use serde_json::{Value, json};

use super::feedback::Replay;
use super::listed;
use super::results::{Grade, StepResult};
use super::spreadsheet::{Cell, line};
use crate::reports::code::status_name;

/// The most names in a cell. The JSON has all.
const NAMES_MAX: usize = 20;

/// One row for each submission. With several steps, each has a column for its points.
pub(super) fn csv(steps: &[Step], grades: &[Grade<'_>]) -> String {
    let step_columns = if let [_] = steps { &[] } else { steps };
    let header = ["submission", "points", "max_points", "verdict"].map(str::to_owned).into_iter();
    let header = header.chain(step_columns.iter().map(|step| format!("points_{}", step.id)));
    let details = [
        "failed_checks",
        "first_failure",
        "no_verdict_because",
        "file",
        "failure_file",
        "link",
        "review",
        "passed_over",
    ];
    let mut text = line(header.chain(details.map(str::to_owned)).map(Cell::Text));
    for grade in grades {
        let summary = [
            Cell::Text(grade.submission.name.clone()),
            Cell::Number(grade.points()),
            Cell::Number(max_points(steps)),
            Cell::Text(grade.verdict().name().to_owned()),
        ];
        let points = grade.steps[..step_columns.len()].iter().map(|it| Cell::Number(it.points()));
        text += &line(summary.into_iter().chain(points).chain(details_of(grade).map(Cell::Text)));
    }
    text
}

fn max_points(steps: &[Step]) -> u32 {
    steps.iter().map(Step::max_points).sum()
}

fn details_of(grade: &Grade<'_>) -> [String; 8] {
    let title = |result: &StepResult<'_>, check: &CheckReport| match grade.steps.len() {
        1 => check.title.clone(),
        _ => format!("{}/{}", result.step.id, check.title),
    };
    let mut failed = Vec::new();
    for result in &grade.steps {
        failed.extend(result.failures().map(|(check, ..)| title(result, check)));
    }
    let current = grade.current_step();
    let first = current.and_then(|result| result.failures().next());
    let step = match current {
        Some(result) if 1 < grade.steps.len() => format!("Step “{}”. ", result.step.title),
        Some(_) | None => String::new(),
    };
    let replay = first.map(|(_, _, replay)| replay);
    let mut files: Vec<String> = grade.steps.iter().filter_map(StepResult::file).collect();
    files.dedup();
    [
        failed.join("; "),
        first.map_or_default(|(_, failure, _)| step + &describe(failure)),
        grade.no_verdict_reason().unwrap_or_default().to_owned(),
        files.join("; "),
        replay.and_then(|replay| shown(replay.file.as_ref())).unwrap_or_default(),
        replay.and_then(|replay| replay.link.clone()).unwrap_or_default(),
        grade.review().join("; "),
        listed(&grade.passed_over(), NAMES_MAX),
    ]
}

fn describe(failure: &Failure) -> String {
    match &failure.invariant {
        Some(invariant) => format!("{invariant} is violated: {}", failure.explanation),
        None => failure.explanation.clone(),
    }
}

fn shown(path: Option<&PathBuf>) -> Option<String> {
    path.map(|path| path.display().to_string())
}

/// Every check of every submission, and the names of the files that belong to none.
pub(super) fn json(steps: &[Step], grades: &[Grade<'_>], ignored: &[String]) -> Value {
    let submission = |grade: &Grade<'_>| {
        json!({
            "submission": grade.submission.name,
            "points": grade.points(),
            "verdict": grade.verdict().name(),
            "no_verdict_because": grade.no_verdict_reason(),
            "review": grade.review(),
            "passed_over": grade.passed_over(),
            "steps": grade.steps.iter().map(step_json).collect::<Vec<_>>(),
        })
    };
    json!({
        "max_points": max_points(steps),
        "submissions": grades.iter().map(submission).collect::<Vec<_>>(),
        "ignored": ignored,
    })
}

fn step_json(result: &StepResult<'_>) -> Value {
    let check = |(index, check): (usize, &CheckReport)| {
        let skipped = if let Status::Skipped(reason) = &check.status { Some(reason) } else { None };
        json!({
            "title": check.title,
            "status": status_name(&check.status),
            "points": result.check_points(index),
            "max_points": result.step.checks[index].points,
            "skipped_because": skipped,
            "no_verdict_because": check.status.no_verdict_reason(),
            "failure": result.failure(index).map(|(it, replay)| failure_json(check, it, replay)),
        })
    };
    json!({
        "exercise": result.step.key,
        "file": result.file(),
        "points": result.points(),
        "max_points": result.step.max_points(),
        "verdict": result.verdict().name(),
        "no_verdict_because": result.no_verdict_reason(),
        "earned_by": result.earned_by.map(|step| &step.key),
        "stopped": result.stopped,
        "checks": result.report.checks.iter().enumerate().map(check).collect::<Vec<_>>(),
    })
}

fn failure_json(check: &CheckReport, failure: &Failure, replay: &Replay) -> Value {
    json!({
        "invariant": failure.invariant,
        "evidence": failure.explanation,
        "hint": Some(&check.hint).filter(|hint| !hint.is_empty()),
        "seed": failure.seed,
        "at_us": failure.at_us,
        "link": replay.link,
        "file": shown(replay.file.as_ref()),
    })
}
