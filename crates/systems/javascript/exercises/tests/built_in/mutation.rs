//! Measures the checks by mutation: every mutant of a reference solution fails them, unless
//! `survivors.txt` says why it is harmless.
//!
//! A line is mutated in the first step that has it. The default tier tries a sample of the mutants.

use std::collections::BTreeSet;
use std::slice;

use synod_exercises::{BUILT_IN, CheckKind, Failure, Options, Step};

use super::mutants::{Mutant, mutants};
use super::solution;

const SURVIVORS: &str = include_str!("survivors.txt");

/// The mutants of the step with this key, and that step.
fn mutants_of(key: &str) -> (Step, Vec<Mutant>) {
    let exercise =
        BUILT_IN.iter().find(|it| key.starts_with(it.id)).expect("it is built in").read();
    let index = exercise.steps.iter().position(|step| step.key == key).expect("the step exists");
    let earlier = index.checked_sub(1).map_or("", |previous| solution(&exercise.steps[previous]));
    let mut step = exercise.steps[index].clone();
    // Each harmless mutant would take a whole search. `search.rs` measures that on other designs.
    step.checks.retain(|check| !matches!(check.kind, CheckKind::Search { .. }));
    let mutants = mutants(solution(&step), earlier);
    (step, mutants)
}

/// The listed survivors of a step. A paragraph of the list is a reason, and then its mutants.
fn listed(key: &str) -> BTreeSet<&'static str> {
    let mut names = BTreeSet::new();
    for paragraph in SURVIVORS.split("\n\n") {
        assert!(paragraph.starts_with("# "), "no reason for {paragraph}");
        names.extend(paragraph.lines().filter_map(|it| it.strip_prefix(key)?.strip_prefix(' ')));
    }
    names
}

/// The first failure of the code. The check that finds it moves to the front of its kind, because
/// the next mutant is similar.
fn first_failure(step: &mut Step, code: &str) -> Option<Failure> {
    let options = Options { shrink_steps: 0, ..Options::default() };
    let (index, failure) = step.checks.iter().enumerate().find_map(|(index, check)| {
        let alone = Step { checks: slice::from_ref(check).to_vec(), ..step.clone() };
        let report = synod_exercises::check(&alone, &step.program(code), options);
        Some((index, report.expect("the request is valid").first_failure()?.1.clone()))
    })?;
    step.checks[..=index].rotate_right(1);
    step.checks.sort_by_key(|check| check.seeds().is_some());
    Some(failure)
}

#[expect(clippy::print_stdout, reason = "with --nocapture, the tests report their figures")]
fn assert_only_listed_mutants_survive(key: &str) {
    javascript_model::install_engine(javascript_engine::execute);
    let (mut step, mutants) = mutants_of(key);
    let listed = listed(key);
    for name in &listed {
        assert!(mutants.iter().any(|it| it.name == *name), "{key} has no mutant {name}");
    }
    // A survivor takes all checks, and so as long as a hundred other mutants.
    let is_tried = |it: &&Mutant| test_tier::is_long() || !listed.contains(it.name.as_str());
    let mut wrong = Vec::new();
    let mut by_random_runs = 0;
    for Mutant { name, code } in mutants.iter().filter(is_tried).step_by(test_tier::pick(40, 1)) {
        let failure = first_failure(&mut step, code);
        by_random_runs += u32::from(failure.as_ref().is_some_and(|it| it.seed.is_some()));
        match (failure, listed.contains(name.as_str())) {
            (Some(it), _) if it.explanation.contains("SyntaxError") => {
                wrong.push(format!("is no program: {key} {name}"));
            }
            (Some(it), true) => wrong.push(format!("is killed: {key} {name}: {}", it.explanation)),
            (None, false) => wrong.push(format!("survives: {key} {name}")),
            (Some(_), false) | (None, true) => {}
        }
    }
    let (all, harmless) = (mutants.len(), listed.len());
    println!("{key}: {all} mutants, {harmless} harmless, {by_random_runs} need the random runs");
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn broadcast() {
    assert_only_listed_mutants_survive("broadcast/broadcast");
}

#[test]
#[ignore = "slow: checks mutants of a solution"]
fn paxos() {
    assert_only_listed_mutants_survive("paxos/paxos");
}

#[test]
fn heartbeats() {
    assert_only_listed_mutants_survive("raft/heartbeats");
}

#[test]
#[ignore = "slow: checks mutants of a solution"]
fn election() {
    assert_only_listed_mutants_survive("raft/election");
}

#[test]
#[ignore = "slow: checks mutants of a solution"]
fn replication() {
    assert_only_listed_mutants_survive("raft/replication");
}

#[test]
#[ignore = "slow: checks mutants of a solution"]
fn commit() {
    assert_only_listed_mutants_survive("raft/commit");
}

#[test]
#[ignore = "slow: checks mutants of a solution"]
fn reads() {
    assert_only_listed_mutants_survive("raft/reads");
}
