//! Tests of scripted checks: goals, forbidden states, and code that leaves the schedule.

use expect_test::expect;
use synod_exercises::{Options, Report};

use crate::common::{election, read_alone, report_of, rows, solution};

/// Checks the correct election code against schedules with these titles and fields.
fn report(schedules: &[(&str, &str)]) -> Report {
    let head = "exercise = 1\ntitle = 'T'\n[[step]]\ntitle = 'S'\ntask = 'Do it.'\nstarter = ''\n\
                workload = 'election'\nconfig = { election-timer = 'scripted' }\n";
    let table = |(title, fields): &(&str, &str)| {
        format!("[[step.schedule]]\ntitle = '{title}'\nuntil = '500ms'\n{fields}\n")
    };
    let text = head.to_owned() + &schedules.iter().map(table).collect::<Vec<_>>().concat();
    let exercise = read_alone(&text).expect("the file is valid");
    report_of(&exercise.steps[0], &solution(), Options::default())
}

#[test]
fn schedule_finds_unsaved_vote() {
    let mut step = election();
    step.checks.truncate(1);
    expect![[r"
        A voter restarts: violates Election Safety
    "]]
    .assert_eq(&rows(&report_of(&step, &step.starter, Options::default())));
    assert!(report_of(&step, &solution(), Options::default()).has_passed());
}

#[test]
fn missed_goal_or_forbidden_state_fails() {
    let report = report(&[
        ("Condition", "action = [{ when = 's1 leads', otherwise = 'No leader' }]"),
        ("Refused", "action = [{ at = '5ms', do = 'restart s1', otherwise = 'Still up.' }]"),
        (
            "Delayed",
            "action = [{ when = 's1 leads', otherwise = 'No leader.' }, \
             { after = '1ms', do = 'crash s1' }, { at = '9ms', do = 'crash s2' }]",
        ),
        (
            "Never",
            "never = [{ when = 's1 leads', say = 's1 leads.' }]\n\
             action = [{ after = '7ms', do = 'timeout s1 election' }]",
        ),
    ]);
    expect![[r"
        Condition: fails at 500 ms: No leader.
        Refused: fails at 250 ms: Still up.
        Delayed: fails at 500 ms: No leader.
        Never: fails at 35 ms: s1 leads.
    "]]
    .assert_eq(&rows(&report));
    let (_, failure) = report.first_failure().unwrap();
    assert_eq!(failure.run.script.last().unwrap().caption, "No leader.");
}

#[test]
fn unfollowed_schedule_never_passes() {
    let report = report(&[
        (
            "Condition",
            "action = [{ when = 's1 votedFor = s2', do = 'crash s1' }, \
             { when = 's2 leads', otherwise = 'The run does not get this far.' }]",
        ),
        ("Role", "action = [{ at = '5ms', do = 'crash leader' }]"),
        ("Refused", "action = [{ at = '5ms', do = 'restart s1' }]"),
        ("Late", "action = [{ after = '1s', do = 'crash s1' }]"),
    ]);
    expect![[r"
        Condition: not applicable: This code leaves the schedule: the condition “s1 votedFor = s2” never holds.
        Role: not applicable: This code leaves the schedule: “crash leader” is not possible (waits for a leader).
        Refused: not applicable: This code leaves the schedule: “restart s1” is not possible (the node is already running).
        Late: not applicable: This code leaves the schedule: the run ends before action 1.
    "]].assert_eq(&rows(&report));
    assert!(report.is_finished() && !report.has_passed());
}
