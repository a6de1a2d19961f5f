//! Every exercise in a scenario or a deck can be solved, and the run detects the solution.

use playback::Seek;
use run_format::deck::Content;
use run_format::{Action, SavedRun, duration, file};
use synod_catalog::SYSTEMS;
use synod_catalog::decks::{COURSE, seek_pause_point};
use view_model::ActionStatus;

use crate::harness::Sim;

/// A solution to each task, by the name of its scenario or the title of its slide: commands, each
/// with its delay from the start of the task.
const SOLUTIONS: &[(&str, &[(&str, &str)])] = &[
    ("task-leader-returns", &[("0us", "crash leader"), ("1s", "restart crashed")]),
    ("task-lose-a-write", &[("0us", "partition minority c1")]),
    ("task-lose-a-write-of-five", &[("0us", "partition minority c1")]),
    ("Exercise: extend a lease without a keep-alive", &[("0us", "crash s1")]),
    ("Exercise: break Redlock", &[("0us", "crash s3"), ("1s", "restart s3")]),
    ("Exercise: fool the failure detector", &[("0us", "pause i3")]),
    ("Exercise: restore the quorum", &[("0us", "restart s4")]),
    ("Exercise: get the other value chosen", &[("0us", "crash a1")]),
    ("Exercise: a stale read without a lease", &[("0us", "partition s1 c1")]),
    (
        "Exercise: make a client accept a wrong result",
        &[("0us", "s1 byzantine wrong-reply"), ("0us", "s2 byzantine wrong-reply")],
    ),
    (
        "Exercise: elect the server with the lowest id",
        &[("0us", "crash s3"), ("1s", "crash s2"), ("1s", "restart s3")],
    ),
    ("task-third-in-line", &[("0us", "crash c1"), ("0us", "crash c2")]),
];

fn is_done(run: &SavedRun, solution: &[(&str, &str)]) -> bool {
    let mut sim = Sim::open(run);
    let task = run.script.iter().position(Action::is_task).unwrap();
    let number = run.script[..=task].iter().filter(|it| it.is_pause_point()).count();
    seek_pause_point(&mut sim.0, number);
    assert_eq!(sim.frame().pause_point, Some(task), "{}", run.title);
    let start_us = sim.now();
    for (delay, command) in solution {
        sim.seek(Seek::To(start_us + duration::parse_us(delay).unwrap()));
        sim.intervene(command);
    }
    sim.seek(Seek::To(run.until_us));
    matches!(sim.frame().script.last().unwrap().state, ActionStatus::Done(_))
}

#[test]
fn exercises_are_solvable() {
    let mut solved = 0;
    let scenarios = SYSTEMS.iter().flat_map(|entry| entry.scenarios);
    let scenarios = scenarios.map(|it| (it.slug.to_owned(), file::read(it.toml).unwrap()));
    let slides = COURSE.iter().flat_map(|it| it.deck().slides).filter_map(|it| match it.content {
        Content::Run(runs) => Some((runs.0.title.clone(), runs.0)),
        Content::Card(_) | Content::Scenario(_) => None,
    });
    for (name, run) in scenarios.chain(slides) {
        if !run.script.iter().any(Action::is_task) {
            continue;
        }
        let solution = SOLUTIONS.iter().find(|(slug, _)| *slug == name);
        let (_, solution) =
            solution.unwrap_or_else(|| panic!("add {name} to `SOLUTIONS` in {}", file!()));
        assert!(!is_done(&run, &[]), "{name} is solved without any action");
        assert!(is_done(&run, solution), "{name}");
        solved += 1;
    }
    assert_eq!(solved, SOLUTIONS.len());
}
