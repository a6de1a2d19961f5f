//! The built-in exercises: solutions pass their checks, and starters and mistakes fail them.

mod beginners;
mod blame;
mod mistakes;
mod mutants;
mod mutation;
mod others;
mod search;
mod variants;

use std::ops::RangeInclusive;

use synod_exercises::{BUILT_IN, BuiltIn, CheckKind, Failure, Options, Report, Status, Step};

use self::mistakes::{MISTAKES, Mistake};
use crate::common::{report_of, report_until_failure, rows};

const OTHER_RAFT: &str = include_str!("built_in/other_raft.js");

/// The longest line that fits the workbench's editor.
const COLUMNS_MAX: usize = 60;

fn steps() -> impl Iterator<Item = Step> {
    BUILT_IN.iter().map(BuiltIn::read).flat_map(|exercise| exercise.steps)
}

fn step(key: &str) -> Step {
    steps().find(|step| step.key == key).unwrap_or_else(|| panic!("no step {key}"))
}

fn solution(step: &Step) -> &str {
    step.solution.as_deref().expect("every built-in step has a solution")
}

fn edit(code: &str, find: &str, replace: &str) -> String {
    assert_eq!(code.matches(find).count(), 1, "occurrences of {find:?}");
    code.replace(find, replace)
}

/// The code with a false report, which leaves it to the clients to notice a bug in its log.
fn without_log_invariants(code: &str) -> String {
    edit(code, "function report(", "function honest(")
        + "function report(node) { return { ...honest(node), snapshotIndex: 1 }; }"
}

/// Runs the checks of `step`, with `seeds` in each random group.
fn check(step: &Step, code: &str, seeds: u32) -> Report {
    report_of(step, code, Options { seeds: Some(seeds), shrink_steps: 0, ..Options::default() })
}

/// Runs the schedules of `step` that `is_wanted`, with the latencies and timeouts of `seed`.
fn play(step: &Step, code: &str, seed: u64, is_wanted: impl Fn(&str) -> bool) -> Report {
    let mut step = step.clone();
    step.checks.retain(|it| matches!(it.kind, CheckKind::Schedule(_)) && is_wanted(&it.title));
    step.checks.iter_mut().for_each(|check| check.run.seed = seed);
    check(&step, code, 1)
}

/// A schedule always has seed 1. Other seeds stand for the different timing of other code.
fn schedule_seeds() -> RangeInclusive<u64> {
    1..=test_tier::pick(1, 6)
}

/// Asserts that `code` fails this schedule, by violating this invariant or else by a condition.
/// Returns the failure that a student sees.
fn assert_fails(
    name: &str,
    step: &Step,
    code: &str,
    schedule: &str,
    violates: Option<&str>,
) -> Failure {
    let failures = schedule_seeds().map(|seed| {
        let report = play(step, code, seed, |title| title == schedule);
        let failure = report.first_failure().map(|(_, failure)| failure.clone());
        let invariant = failure.as_ref().map(|failure| failure.invariant.as_deref());
        assert_eq!(invariant, Some(violates), "{name}, seed {seed}: {}", rows(&report));
        failure.expect("it has failed")
    });
    failures.collect::<Vec<_>>().swap_remove(0)
}

/// Asserts that `code` passes every schedule, and at least `seeds` random runs in all.
fn assert_passes(step: &Step, code: &str, seeds: u32) {
    let groups = step.checks.iter().filter(|check| matches!(check.kind, CheckKind::Random { .. }));
    let groups = u32::try_from(groups.count()).expect("there are few groups");
    let assert_passed = |report: Report, seed: u64| {
        let has_passed = report.checks.iter().all(|check| check.status == Status::Passed);
        assert!(has_passed, "{}, schedules with seed {seed}:\n{}", step.key, rows(&report));
    };
    assert_passed(check(step, code, seeds.div_ceil(groups.max(1))), 1);
    for seed in schedule_seeds().skip(1) {
        assert_passed(play(step, code, seed, |_| true), seed);
    }
}

/// Asserts that another design of Raft passes the last step, which has the schedules of the earlier
/// ones. In the default tier the designs share those schedules, and `turn` says which this one gets.
fn assert_other_raft_passes(code: &str, turn: usize) {
    let mut last = step("raft/reads");
    last.checks = test_tier::share(last.checks, 5, turn);
    let earlier = test_tier::pick(&[][..], &["raft/election", "raft/commit"]);
    for step in earlier.iter().map(|key| step(key)).chain([last]) {
        assert_passes(&step, code, test_tier::pick(1, 20));
    }
}

fn assert_solution_passes(key: &str) {
    let step = step(key);
    assert_passes(&step, solution(&step), test_tier::pick(3, 200));
}

/// One schedule, which is quick enough for an unoptimised `cargo test`.
#[test]
fn schedule_passes_solution_and_fails_starter() {
    let (step, schedule) = (step("paxos/paxos"), "One proposer");
    let report = play(&step, solution(&step), 1, |title| title == schedule);
    assert!(report.has_passed(), "{}", rows(&report));
    assert_fails("the starter", &step, &step.starter, schedule, None);
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn broadcast_solution_passes() {
    assert_solution_passes("broadcast/broadcast");
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn paxos_solution_passes() {
    assert_solution_passes("paxos/paxos");
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn heartbeats_solution_passes() {
    assert_solution_passes("raft/heartbeats");
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn election_solution_passes() {
    assert_solution_passes("raft/election");
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn replication_solution_passes() {
    assert_solution_passes("raft/replication");
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn commit_solution_passes() {
    assert_solution_passes("raft/commit");
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn reads_solution_passes() {
    assert_solution_passes("raft/reads");
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn repaired_bugs_pass() {
    let bug_steps: Vec<_> = steps().filter(|step| step.key.starts_with("bug-")).collect();
    assert!(!bug_steps.is_empty(), "no key begins with `bug-`");
    for step in bug_steps {
        assert_solution_passes(&step.key);
    }
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn other_rafts_pass() {
    let without_no_op = edit(OTHER_RAFT, "HAS_NO_OP = true", "HAS_NO_OP = false");
    let with_batches = edit(OTHER_RAFT, "BATCH = 1;", "BATCH = 100;");
    let codes = [OTHER_RAFT, &without_no_op, &with_batches];
    for (turn, code) in codes.into_iter().enumerate() {
        assert_other_raft_passes(code, turn);
    }
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn paxos_without_messages_to_itself_passes() {
    let step = step("paxos/paxos");
    let code = solution(&step).replace("node.send(", "post(node, ")
        + "function post(node, to, msg) {
             to === node.id ? onMessage(node, to, msg) : node.send(to, msg);
           }";
    assert_passes(&step, &code, test_tier::pick(2, 100));
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn starters_fail_for_their_task() {
    let expected = [
        ("broadcast/broadcast", "Packets are lost", None),
        ("paxos/paxos", "One proposer", None),
        ("raft/heartbeats", "A healthy leader", Some("Leader Elected")),
        ("raft/election", "Two candidates", None),
        ("raft/replication", "One write", None),
        ("raft/commit", "A server is down", None),
        ("raft/reads", "Reads leave the log alone", None),
        ("bug-two-leaders/two-leaders", "The cluster splits in half", Some("Election Safety")),
        ("bug-lost-write/lost-write", "A slow link fails", Some("Majority Commit")),
        ("bug-two-decisions/two-decisions", "Both at once", Some("Agreement")),
    ];
    assert_eq!(steps().count(), expected.len());
    for (key, title, invariant) in expected {
        let step = step(key);
        let report = report_until_failure(&step, &step.starter, Some(1));
        let (first, failure) = report.first_failure().unwrap_or_else(|| panic!("{key} passes"));
        assert_eq!((first.title.as_str(), failure.invariant.as_deref()), (title, invariant));
    }
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn mistakes_are_caught() {
    let mut explanations = Vec::new();
    for Mistake { name, step: key, edits, schedule, violates } in MISTAKES {
        let step = step(key);
        let correct = solution(&step).to_owned();
        let code = edits.iter().fold(correct, |code, (find, replace)| edit(&code, find, replace));
        let failure = assert_fails(name, &step, &code, schedule, *violates);
        let (mistake, suspect) = match failure.misstep {
            Some(misstep) => (misstep.mistake, misstep.suspect),
            None => ("No step is to blame.".to_owned(), None),
        };
        let marked = suspect.map_or("no line".to_owned(), |suspect| {
            let line = code.lines().nth(suspect.line as usize - 1).expect("the line exists");
            let function = suspect.path.last().map_or("", |block| &block.name);
            format!("{function}, line {}: {}", suspect.line, line.trim())
        });
        explanations.push(format!("{key}: {name}\n  {mistake}\n  {marked}\n"));
    }
    expect_test::expect_file!["built_in/mistakes.txt"].assert_eq(&explanations.concat());
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn false_reports_hide_no_mistake() {
    for Mistake { name, step: key, edits, schedule, .. } in test_tier::share(MISTAKES, 3, 0) {
        // A stale entry harms no client until voters compare logs, which the next step adds.
        let step =
            step(if *name == "keeps the entries after a conflict" { "raft/commit" } else { key });
        if step.workload == "lin-kv" {
            let correct = without_log_invariants(solution(&step));
            let code =
                edits.iter().fold(correct, |code, (find, replace)| edit(&code, find, replace));
            let report = play(&step, &code, 1, |title| title == *schedule);
            assert!(report.first_failure().is_some(), "{name}: {}", rows(&report));
        }
    }
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn figure_8_catches_another_raft() {
    let code = edit(OTHER_RAFT, "this.termOf(agreed) === this.term", "true");
    assert_fails(
        "another Raft",
        &step("raft/commit"),
        &code,
        "Figure 8",
        Some("Leader Completeness"),
    );
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn steps_have_hints_and_two_mistakes() {
    for step in steps() {
        assert!(step.hints.len() >= 3 && !step.explanation.is_empty(), "{}", step.key);
        let count = MISTAKES.iter().filter(|mistake| mistake.step == step.key).count();
        assert!(count >= 2 || step.key.starts_with("bug-"), "{}", step.key);
    }
}

#[test]
fn code_fits_the_editor() {
    for step in steps() {
        for line in step.starter.lines().chain(solution(&step).lines()) {
            assert!(line.chars().count() <= COLUMNS_MAX, "{}: {line}", step.key);
        }
    }
}
