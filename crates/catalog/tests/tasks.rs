//! Every task of a scenario can be done, and the run notices it.

#![expect(clippy::unwrap_used, reason = "a test fails by panicking")]

use lab::{PlanState, Stop, Travel, Window};
use saved::{Action, SavedRun, duration, file};
use synod_catalog::SYSTEMS;

/// A way to do each task: how long after the task is set, and what the reader does.
const SOLUTIONS: &[(&str, &[(&str, &str)])] = &[
    ("task-leader-returns", &[("0us", "crash leader"), ("1s", "restart crashed")]),
    ("task-lose-a-write", &[("0us", "partition minority c1")]),
    ("task-lose-a-write-of-five", &[("0us", "partition minority c1")]),
    ("task-third-in-line", &[("0us", "crash c1"), ("0us", "crash c2")]),
];

fn is_done(run: &SavedRun, solution: &[(&str, &str)]) -> bool {
    let mut lab = (synod_catalog::find(&run.lab).unwrap().open)(run).unwrap();
    while !lab.travel(Travel::NextPausePoint, 10_000).stop.eq(&Stop::PausePoint) {}
    let set = lab.frame(Window::default()).pause_point.unwrap();
    assert!(run.script[set].is_task(), "the first pause point sets the task");
    let begun = lab.position().at_us;
    for (after, words) in solution {
        let at_us = begun + duration::parse_us(after).unwrap();
        while lab.travel(Travel::To(at_us), 10_000).stop != Stop::Reached {}
        lab.intervene(words).unwrap();
    }
    while !matches!(lab.travel(Travel::To(run.until_us), 10_000).stop, Stop::Reached | Stop::Quiet)
    {
    }
    let plan = lab.frame(Window::default()).plan;
    matches!(plan.last().unwrap().state, PlanState::Done(_))
}

#[test]
fn every_task_is_done_by_who_acts_and_by_nobody_else() {
    let mut solved = 0;
    for scenario in SYSTEMS.iter().flat_map(|system| system.scenarios) {
        let run = file::read(scenario.toml).unwrap();
        if !run.script.iter().any(Action::is_task) {
            continue;
        }
        let solution = SOLUTIONS.iter().find(|(slug, _)| *slug == scenario.slug);
        let (_, solution) = solution.unwrap_or_else(|| panic!("{}: no solution", scenario.slug));
        assert!(!is_done(&run, &[]), "{} is done by itself", scenario.slug);
        assert!(is_done(&run, solution), "{}", scenario.slug);
        solved += 1;
    }
    assert_eq!(solved, SOLUTIONS.len());
}
