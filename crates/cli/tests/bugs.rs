//! The reports in `crates/cli/tests/bugs` are correct: every injected bug has a row, its seed finds the
//! listed violation, and its link reproduces it.

use playback::{Seek, StopReason};
use run_format::duration::show_us;
use run_format::link;
use system_api::SystemEntry;
use verify::fuzz::PROGRESS;
use view_model::Bug;

use crate::common::{open, read_file, synod};

/// Bugs that need more seeds than all others.
const RARE: [&str; 2] = ["change-without-own-commit", "accept-without-promise"];

/// The bugs of a system that have a seed and a link.
fn found_bugs(entry: &SystemEntry) -> impl Iterator<Item = &'static Bug> {
    let unreachable = entry.fuzz.unwrap().unreachable_bugs;
    entry.bugs.iter().filter(|bug| !unreachable.contains(&bug.name))
}

/// The report of a system, and a hint on how to regenerate it.
fn report(system: &str) -> (String, String) {
    let path = format!("crates/cli/tests/bugs/{system}.md");
    let hint = format!("run `synod fuzz {system} --bugs --write {path}`");
    (read_file(&path, &hint), format!("; {hint}"))
}

/// The cells of a row of the table.
fn row<'a>(document: &'a str, bug: &str) -> Vec<&'a str> {
    let prefix = format!("| `{bug}` | ");
    let line = document.lines().find(|line| line.starts_with(&prefix));
    let line = line.unwrap_or_else(|| panic!("{bug} has no row"));
    line.trim_matches('|').split('|').map(str::trim).collect()
}

/// The link in the section of a bug.
fn bug_link<'a>(document: &'a str, bug: &str) -> &'a str {
    let section = document.split(&format!("\n## {bug}\n")).nth(1).unwrap();
    section.split("```text\n").nth(1).unwrap().lines().next().unwrap()
}

/// A test for each system, because the long tier shrinks the run of every bug.
macro_rules! seeds_of {
    ($($system:ident),*) => {
        const FUZZED: &[&str] = &[$(stringify!($system)),*];

        mod documented_seeds_find_bugs {
            $(#[test]
            #[ignore = "slow: plays many seeds"]
            fn $system() {
                super::assert_seeds_find_bugs(stringify!($system));
            })*
        }
    };
}

seeds_of!(raft, zookeeper, etcd, paxos, multipaxos, pbft, redis, registry);

#[test]
fn every_fuzzed_system_has_its_seeds_tested() {
    for entry in catalog::SYSTEMS.iter().filter(|entry| entry.fuzz.is_some()) {
        assert!(FUZZED.contains(&entry.name), "add {} to `seeds_of` in {}", entry.name, file!());
    }
}

#[test]
fn bug_that_only_the_model_checker_finds_is_not_searched() {
    let report = synod(&["fuzz", "paxos", "--bugs", "--seeds", "0..1"], "").stdout;
    assert!(report.contains("`synod model-check paxos --bug ballot-reused` finds"), "{report}");
    assert!(report.contains("| `ballots-mixed` |") && !report.contains("| `ballot-reused` |"));
}

fn assert_seeds_find_bugs(system: &str) {
    let entry = catalog::require_system(system).unwrap();
    let fuzzer = entry.fuzz.unwrap();
    let (document, hint) = report(entry.name);
    let steps_of = |bug: &&str| row(&document, bug)[5].parse::<u64>().unwrap();
    let shortest = found_bugs(entry).map(|bug| bug.name).min_by_key(steps_of);
    for bug in found_bugs(entry) {
        let [_, source, invariant, seed, interventions, steps, at] = row(&document, bug.name)[..]
        else {
            panic!("the row of {} is malformed", bug.name);
        };
        assert_eq!(source, bug.source);
        assert!(bug.violates.contains(&invariant), "{}: {invariant}", bug.name);
        let seed: u64 = seed.parse().unwrap();
        let limit = if RARE.contains(&bug.name) { 50_000 } else { 5_000 };
        assert!(seed < limit, "{}: seed {seed}", bug.name);
        let outcome = (fuzzer.run)(seed, Some(bug.name));
        let found = outcome.failure.map(|found| found.invariant);
        assert_eq!(found, Some(invariant), "{} at seed {seed}{hint}", bug.name);
        // Shrinking is slow, so the default tier takes the shortest run of each system. Even
        // that takes seconds for etcd.
        let is_quick = shortest == Some(bug.name) && entry.name != "etcd";
        if !is_quick && !test_tier::is_long() {
            continue;
        }
        let (shrunk, found) = (fuzzer.shrink)(&outcome.run, invariant);
        let found = found.unwrap();
        let count = shrunk.interventions.len();
        let cells = [count.to_string(), found.step.to_string(), show_us(found.at.0)];
        assert_eq!(cells, [interventions, steps, at], "{}{hint}", bug.name);
        let linked = link::decode(bug_link(&document, bug.name)).unwrap();
        let title = linked.title.clone();
        assert_eq!(linked, run_format::SavedRun { title, ..shrunk }, "{}{hint}", bug.name);
    }
}

#[test]
#[ignore = "slow: replays every injected bug"]
fn documented_links_reproduce_violations() {
    for entry in catalog::SYSTEMS.iter().filter(|entry| entry.fuzz.is_some()) {
        let (document, _) = report(entry.name);
        for bug in found_bugs(entry) {
            let text = bug_link(&document, bug.name);
            if row(&document, bug.name)[2] == PROGRESS {
                assert_stalls_only_with_bug(text, bug.name);
                continue;
            }
            let mut sim = open(&link::decode(text).unwrap());
            let mut stop = StopReason::StepLimit;
            while stop == StopReason::StepLimit
                || stop == StopReason::Violation && is_expected(&mut sim)
            {
                stop = sim.seek(Seek::To(60_000_000), 100_000).stop;
            }
            assert_eq!(stop, StopReason::Violation, "{}", bug.name);
            let frame = sim.frame(scene::Window::default());
            assert_eq!(frame.bug.map(|it| it.name), Some(bug.name));
            let violation = frame.violation.unwrap();
            assert_eq!(violation.invariant, row(&document, bug.name)[2], "{}", bug.name);
            let correct =
                synod(&["show", text], "").stdout.replace(&format!("bug = \"{}\"", bug.name), "");
            assert!(!correct.contains("bug ="));
            let output = synod(&["run", "-"], &correct);
            let is_correct = output.status == 0
                || ["redis", "registry"].contains(&entry.name)
                    && output.stdout.contains("This violation is expected");
            assert!(is_correct, "{} without the bug: {}{}", bug.name, output.stdout, output.stderr);
        }
    }
}

/// Whether all violations so far are due to broken assumptions, as those of a Redis lock can be.
fn is_expected(sim: &mut playback::Simulation) -> bool {
    sim.frame(scene::Window::default()).violation.is_some_and(|it| it.broken_assumption.is_some())
}

/// No monitor checks progress, but the shrinker does at the end of a run. It must find a stall with
/// the bug, and none without it.
fn assert_stalls_only_with_bug(text: &str, bug: &str) {
    let run = link::decode(text).unwrap();
    let shrink = catalog::find(&run.system).unwrap().fuzz.unwrap().shrink;
    let (shrunk, found) = shrink(&run, PROGRESS);
    assert_eq!((shrunk, found.unwrap().invariant), (run.clone(), PROGRESS), "{bug}");
    let mut correct = run;
    correct.config.retain(|setting| setting.key != run_format::BUG_KEY);
    assert_eq!(shrink(&correct, PROGRESS), (correct, None), "{bug}");
}
