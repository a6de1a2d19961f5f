//! Finds a violation for each injected bug, and writes the document of a system:
//! `docs/flaws.md` for Raft, `docs/flaws-zookeeper.md` for ZooKeeper, and so on.

use std::fmt::Write as _;
use std::io::{self, Write};

use lab::Flaw;
use lab::fuzz::Found;
use sim::saved::duration::show_us;

use crate::fuzz::{Fuzz, each};
use crate::{Failure, source};

/// A flaw, and the first seed whose run violates an invariant that the flaw should violate.
struct Case {
    flaw: &'static Flaw,
    /// The first seed, the violation in its shrunk run, the number of interventions of that run,
    /// and its link; none if no seed finds the flaw.
    hit: Option<Hit>,
}

struct Hit {
    seed: u64,
    found: Found,
    interventions: usize,
    link: String,
}

/// Remark on runs whose shrinking also tried other seeds, times and settings.
const VARIED: &str = "shrinking also tries parts of the run with other seeds, at other times and \
                      with other settings.\n\
                      The link may then have another seed than the table.\n";

/// Searches for every flaw. Returns true if one was not found.
pub(crate) fn find_all(wanted: &Fuzz, out: &mut dyn Write) -> Result<bool, Failure> {
    let mut cases = Vec::new();
    for flaw in wanted.entry.flaws {
        let case = Case { flaw, hit: search(wanted, flaw)? };
        let said = match &case.hit {
            Some(hit) => format!("{}: seed {}, {}\n", flaw.name, hit.seed, hit.found.invariant),
            None => format!("{}: not found\n", flaw.name),
        };
        drop(io::stderr().lock().write_all(said.as_bytes()));
        cases.push(case);
    }
    let document = document(wanted, &cases);
    match &wanted.write {
        Some(path) => std::fs::write(path, document)
            .map_err(|why| Failure::Run(format!("Cannot write {}: {why}", path.display())))?,
        None => out.write_all(document.as_bytes())?,
    }
    Ok(cases.iter().any(|case| case.hit.is_none()))
}

fn search(wanted: &Fuzz, flaw: &'static Flaw) -> Result<Option<Hit>, Failure> {
    let wanted = Fuzz { flaw: Some(flaw.name.to_owned()), ..wanted.clone() };
    let mut first = None;
    each(&wanted, &mut |outcome| {
        let found = outcome.found.as_ref();
        if found.is_some_and(|found| flaw.breaks.contains(&found.invariant)) {
            first = Some(outcome.clone());
        }
        Ok(first.is_none())
    })?;
    let Some(outcome) = first else { return Ok(None) };
    let invariant = outcome.found.as_ref().map_or("", |found| found.invariant);
    let (mut run, found) = (wanted.fuzzer.shrink)(&outcome.run, invariant);
    let found = found.expect("a shrunk run reproduces its violation");
    run.title = format!("{}: seed {}", flaw.label, outcome.seed);
    let interventions = run.interventions.len();
    let link = source::link(&run).expect("a fuzz run fits into a link");
    Ok(Some(Hit { seed: outcome.seed, found, interventions, link }))
}

/// The remark [`VARIED`], for all runs or for those that violate certain invariants.
fn varied(wanted: &Fuzz, cases: &[Case]) -> String {
    let invariants = cases.iter().filter_map(|case| Some(case.hit.as_ref()?.found.invariant));
    let (mut varied, others): (Vec<&str>, Vec<&str>) =
        invariants.partition(|invariant| (wanted.fuzzer.varies)(invariant));
    varied.sort_unstable();
    varied.dedup();
    match (varied.as_slice(), others.as_slice()) {
        ([], _) => String::new(),
        (_, []) => format!("For every bug, {VARIED}"),
        (some, _) => format!("For violations of {}, {VARIED}", some.join(" or ")),
    }
}

fn document(wanted: &Fuzz, cases: &[Case]) -> String {
    let (name, title) = (wanted.entry.name, wanted.entry.title);
    let seeds = &wanted.seeds;
    let path = wanted.write.as_deref().map_or("FILE".into(), |path| path.to_string_lossy());
    let varied = varied(wanted, cases);
    let mut text = format!(
        "# Injected bugs in {title}\n\n\
         Each bug disables one rule of the protocol. Inject it on the page with “Inject a bug”, or \
         in a file with `bug = \"name\"` in `[config]`.\n\
         For each bug, the table shows the first seed, counted from {}, whose fuzz run violates an \
         invariant that the rule protects.\n\
         The run is shrunk: interventions that the violation does not need are removed.\n\
         {varied}\
         The fuzzer is not tuned to the bugs, and finds no violation without them \
         (`docs/sweep.md`).\n\n\
         `synod fuzz {name} --bugs --seeds {}..{} --write {path}` writes this file.\n\
         `crates/cli/tests/flaws.rs` replays every row.\n\n\
         | bug | rule | violated invariant | seed | interventions | steps | at |\n\
         | --- | --- | --- | ---: | ---: | ---: | ---: |\n",
        seeds.start, seeds.start, seeds.end
    );
    for Case { flaw, hit } in cases {
        let Flaw { name, source, .. } = flaw;
        let row = hit.as_ref().map_or_else(
            || "not found | | | | ".to_owned(),
            |Hit { seed, found, interventions, .. }| {
                let (invariant, step, at) = (found.invariant, found.step, show_us(found.at.0));
                format!("{invariant} | {seed} | {interventions} | {step} | {at}")
            },
        );
        line(&mut text, &format!("| `{name}` | {source} | {row} |"));
    }
    for Case { flaw, hit } in cases {
        let Flaw { name, instead, cost, .. } = flaw;
        line(&mut text, &format!("\n## {name}\n\n{instead}\n{cost}"));
        if let Some(Hit { found, link, .. }) = hit {
            let seen = &found.words;
            line(&mut text, &format!("Violation: {seen}.\n\n```text\n{link}\n```"));
        }
    }
    text
}

fn line(text: &mut String, line: &str) {
    writeln!(text, "{line}").expect("a String grows");
}
