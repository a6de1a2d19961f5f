//! A hint appears only for the failure that it was written for.

use crate::common::{read_alone, report_of};

/// Never reports `a`, and so misses the first goal.
const IDLE: &str = "function report() { return { a: 0, b: 0, c: 0 }; }";
const MISSES_B: &str = "function report() { return { a: 1, b: 0, c: 0 }; }";
const REACHES_C: &str = "function report() { return { a: 1, b: 1, c: 1 }; }";
/// Violates the problem's invariant, for which no step is to blame.
const HAS_D: &str = "function report() { return { d: 1 }; }";
const PROBLEM: &str =
    r#"problem.invariant("No D", "Nobody has d", (run) => run.reports.s1.d && "It has.");"#;

/// An exercise with one schedule for each of these values of `hint_for`.
fn exercise(symptoms: &[&str]) -> String {
    let schedule = |symptoms: &&str| {
        format!(
            r#"
[[step.schedule]]
title = "Goals"
hint = "Look."
hint_for = [{symptoms}]
until = "50ms"
never = [{{ when = "s1 c = 1", say = "It has c." }}]
action = [{{ when = "s1 a = 1", otherwise = "No a." }}, {{ when = "s1 b = 1", otherwise = "No b." }}]
"#
        )
    };
    let schedules: String = symptoms.iter().map(schedule).collect();
    let step = "title = 'One'\ntask = 'Elect.'\nworkload = 'election'\nstarter = ''";
    format!("exercise = 1\ntitle = 'Quiz'\n[[step]]\n{step}\nproblem = '{PROBLEM}'\n{schedules}")
}

/// Whether each check shows its hint.
fn hints(symptoms: &[&str], code: &str) -> Vec<bool> {
    let step = read_alone(&exercise(symptoms)).expect("the exercise is valid").steps.remove(0);
    let report = report_of(&step, code, synod_exercises::Options::default());
    assert!(report.checks.iter().all(|check| check.status.failure().is_some()));
    report.checks.iter().map(|check| !check.hint.is_empty()).collect()
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn hint_needs_its_symptom() {
    for (symptoms, expected) in [
        ("", [true, true, true, true]),
        ("'no d'", [false, false, false, true]),
        ("'Any violation'", [false, false, false, true]),
        ("'S1  b = 1'", [false, true, false, false]),
        ("'s1 c = 1', 's1 a = 1'", [true, false, true, false]),
    ] {
        let shown = [IDLE, MISSES_B, REACHES_C, HAS_D].map(|it| hints(&[symptoms], it)[0]);
        assert_eq!(shown, expected, "{symptoms}");
    }
}

#[test]
fn repeated_failure_gets_no_further_hint() {
    assert_eq!(hints(&["", "'No D'"], HAS_D), [true, false]);
}

#[test]
fn unknown_symptom_is_refused_with_the_choices() {
    let error = read_alone(&exercise(&["'Agreement'"])).unwrap_err().to_string();
    for part in
        ["Line 13", "“Agreement” is neither", "Election Safety", "s1 a = 1, s1 b = 1, s1 c = 1"]
    {
        assert!(error.contains(part), "{error}");
    }
}
