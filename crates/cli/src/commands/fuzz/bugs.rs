//! `synod fuzz --bugs`: finds a violation for each injected bug, and writes the report that is kept
//! in `crates/cli/tests/bugs/SYSTEM.md`.

use std::fmt::Write as _;
use std::io::Write;
use std::ops::ControlFlow;

use run_format::duration::show_us;
use serde_json::json;
use verify::fuzz::{FuzzFailure, FuzzRun, Fuzzer};
use view_model::Bug;

use super::fixed::FixedSettings;
use super::{Options, violation_json};
use crate::base::Failure;
use crate::input::source;
use crate::output;
use crate::output::progress::Progress;

/// The result of fuzzing with one injected bug.
struct BugResult {
    bug: &'static Bug,
    /// `None` if no seed exposes the bug.
    finding: Option<Finding>,
}

/// The first seed that violates one of a bug's declared invariants, and its shrunk run.
struct Finding {
    seed: u64,
    violation: FuzzFailure,
    interventions: usize,
    link: String,
}

/// The footnote on runs whose shrinking also tried other seeds, times and settings.
const VARIATION_FOOTNOTE: &str = "shrinking also tries parts of the run with other seeds, at other times and \
                      with other settings.\n\
                      The link may then have another seed than the table.\n";
const INFALLIBLE: &str = "writing to a String cannot fail";

/// Fuzzes with each bug in turn. Returns true if one was not found.
pub(crate) fn find_all(
    options: &Options,
    fuzzer: &Fuzzer,
    fixed: &FixedSettings,
    out: &mut dyn Write,
) -> Result<bool, Failure> {
    let mut progress = Progress::new(None);
    let mut results = Vec::new();
    let is_reachable = |bug: &&Bug| !fuzzer.unreachable_bugs.contains(&bug.name);
    for bug in options.system().bugs.iter().filter(is_reachable) {
        let outcome = first_violation(options, fuzzer, bug, fixed, &mut progress)?;
        let finding = outcome.map(|outcome| shrink(fuzzer, bug, &outcome));
        progress.print(&match &finding {
            Some(it) => format!("{}: seed {}, {}", bug.name, it.seed, it.violation.invariant),
            None => format!("{}: not found", bug.name),
        });
        results.push(BugResult { bug, finding });
    }
    drop(progress);
    let report = report(options, fuzzer, fixed, &results);
    match &options.write {
        Some(path) => output::write(path, &report)?,
        None if options.json => {}
        None => out.write_all(report.as_bytes())?,
    }
    if options.json {
        let to_json = |it: &Finding| violation_json(it.seed, &it.violation, Some(&it.link));
        let bug_json = |it: &BugResult| json!({ "name": it.bug.name, "violation": it.finding.as_ref().map(to_json) });
        let bugs: Vec<_> = results.iter().map(bug_json).collect();
        output::json(&json!({ "system": options.system().name, "bugs": bugs }), out)?;
    }
    Ok(results.iter().any(|result| result.finding.is_none()))
}

/// The first run that violates one of the bug's invariants. Fails if a fixed setting is invalid.
fn first_violation(
    options: &Options,
    fuzzer: &Fuzzer,
    bug: &Bug,
    fixed: &FixedSettings,
    progress: &mut Progress,
) -> Result<Option<FuzzRun>, Failure> {
    let consume = |result: Result<FuzzRun, String>| {
        let Ok(outcome) = &result else { return ControlFlow::Break(result) };
        progress.set(outcome.seed, format!("{}: trying seed {}", bug.name, outcome.seed));
        let is_match =
            outcome.failure.as_ref().is_some_and(|it| bug.violates.contains(&it.invariant));
        if is_match { ControlFlow::Break(result) } else { ControlFlow::Continue(()) }
    };
    let play = |seed| (fuzzer.run_with)(seed, Some(bug.name), &fixed.0);
    let found = options.jobs.for_each(options.seeds(), play, consume).break_value();
    found.transpose().map_err(Failure::Input)
}

fn shrink(fuzzer: &Fuzzer, bug: &Bug, outcome: &FuzzRun) -> Finding {
    let invariant = outcome.failure.as_ref().map_or("", |violation| violation.invariant);
    let (mut run, violation) = (fuzzer.shrink)(&outcome.run, invariant);
    let violation = violation.expect("a shrunk run reproduces its violation");
    run.title = format!("{}: seed {}", bug.label, outcome.seed);
    let interventions = run.interventions.len();
    let link = source::link(&run).expect("a fuzz run fits into a link");
    Finding { seed: outcome.seed, violation, interventions, link }
}

/// The footnote [`VARIATION_FOOTNOTE`], for all runs or for those that violate certain invariants.
fn variation_footnote(fuzzer: &Fuzzer, results: &[BugResult]) -> String {
    let invariants =
        results.iter().filter_map(|result| Some(result.finding.as_ref()?.violation.invariant));
    let (mut varied, others): (Vec<&str>, Vec<&str>) =
        invariants.partition(|invariant| (fuzzer.shrinks_timing)(invariant));
    varied.sort_unstable();
    varied.dedup();
    match (varied.as_slice(), others.as_slice()) {
        ([], _) => String::new(),
        (_, []) => format!("For every bug, {VARIATION_FOOTNOTE}"),
        (some, _) => format!("For violations of {}, {VARIATION_FOOTNOTE}", some.join(" or ")),
    }
}

fn report(
    options: &Options,
    fuzzer: &Fuzzer,
    fixed: &FixedSettings,
    results: &[BugResult],
) -> String {
    let (name, title) = (options.system().name, options.system().title);
    let seeds = options.seeds();
    let path = options.write.as_deref().map_or("FILE".into(), |path| path.to_string_lossy());
    let footnote = variation_footnote(fuzzer, results);
    let mut text = format!(
        "# Injected bugs in {title}\n\n\
         Each bug disables one rule of the protocol. Inject it on the page with “Inject a bug”, or \
         in a file with `bug = \"name\"` in `[config]`.\n\
         For each bug, the table shows the first seed, counted from {}, whose fuzz run violates an \
         invariant that the rule protects.\n\
         The run is shrunk: interventions that the violation does not need are removed.\n\
         {footnote}\
         The fault profiles target known classes of bugs. Without a bug, the fuzzer finds no unexpected violation \
         (`docs/reference/fuzzing.md`).\n\n\
         `synod fuzz {name} --bugs{fixed} --seeds {}..{} --write {path}` writes this file.\n\
         `crates/cli/tests/bugs.rs` replays every row.\n\n\
         | bug | rule | violated invariant | seed | interventions | steps | at |\n\
         | --- | --- | --- | ---: | ---: | ---: | ---: |\n",
        seeds.start, seeds.start, seeds.end
    );
    for BugResult { bug, finding } in results {
        let Bug { name, source, .. } = bug;
        let row = finding.as_ref().map_or_else(
            || "not found | | | | ".to_owned(),
            |Finding { seed, violation, interventions, .. }| {
                let (invariant, step, at) =
                    (violation.invariant, violation.step, show_us(violation.at.0));
                format!("{invariant} | {seed} | {interventions} | {step} | {at}")
            },
        );
        writeln!(text, "| `{name}` | {source} | {row} |").expect(INFALLIBLE);
    }
    for bug in fuzzer.unreachable_bugs {
        let command = format!("synod model-check {name} --bug {bug}");
        writeln!(text, "\nNo fault profile aims at `{bug}`, which `{command}` finds.")
            .expect(INFALLIBLE);
    }
    for BugResult { bug, finding } in results {
        let Bug { name, behaviour, harm, .. } = bug;
        writeln!(text, "\n## {name}\n\n{behaviour}\n{harm}").expect(INFALLIBLE);
        if let Some(Finding { violation, link, .. }) = finding {
            let evidence = &violation.message;
            writeln!(text, "Violation: {evidence}.\n\n```text\n{link}\n```").expect(INFALLIBLE);
        }
    }
    text
}
