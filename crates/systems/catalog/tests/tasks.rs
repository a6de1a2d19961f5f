//! Every task of a scenario or a deck has a solution and a failure, which the run tells apart.

use playback::{Seek, TargetEvent};
use run_format::deck::Content;
use run_format::{Action, SavedRun, duration, file};
use synod_catalog::SYSTEMS;
use synod_catalog::decks::{seek_pause_point, seek_time};
use view_model::{Task, TaskState};

use crate::harness::{Sim, course};

/// Commands, each with its delay from the start of the task.
type Attempt = &'static [(&'static str, &'static str)];

/// A solution and a plausible mistake for each task, by the name of its scenario or the title of
/// its slide.
const ATTEMPTS: &[(&str, Attempt, Attempt)] = &[
    (
        "task-leader-returns",
        &[("0us", "crash leader"), ("1s", "restart crashed")],
        &[("0us", "crash leader")],
    ),
    ("task-lose-a-write", &[("0us", "partition minority c1")], &[("0us", "crash follower")]),
    (
        "task-lose-a-write-of-five",
        &[("0us", "partition minority c1")],
        &[("0us", "crash follower")],
    ),
    (
        "Exercise: extend a lease without a keep-alive",
        &[("0us", "crash s1")],
        &[("0us", "crash s2")],
    ),
    (
        "Exercise: break Redlock",
        &[("0us", "crash s3"), ("1s", "restart s3")],
        &[("0us", "crash s3")],
    ),
    ("Exercise: fool the failure detector", &[("0us", "pause i3")], &[("0us", "crash i3")]),
    ("Exercise: restore the service", &[("0us", "restart s4")], &[("0us", "crash s5")]),
    ("Lose a value", &[("0us", "crash a2")], &[("0us", "crash a1")]),
    ("Is half enough?", &[("0us", "partition s1 s2 c1")], &[("0us", "isolate s4")]),
    ("Charge Alice twice", &[("0us", "crash s1")], &[("0us", "crash s2")]),
    ("Save the lock", &[("0us", "isolate s1")], &[("0us", "crash s3")]),
    ("Exercise: get the other value chosen", &[("0us", "crash a1")], &[("0us", "crash a2")]),
    (
        "Exercise: a stale read without a lease",
        &[("0us", "partition s1 c1")],
        &[("0us", "crash s3")],
    ),
    (
        "Exercise: make a client accept a wrong result",
        &[("0us", "s1 byzantine wrong-reply"), ("0us", "s2 byzantine wrong-reply")],
        &[("0us", "crash s2"), ("0us", "crash s3")],
    ),
    (
        "Exercise: elect the server with the lowest id",
        &[("0us", "crash s3"), ("1s", "crash s2"), ("1s", "restart s3")],
        &[("0us", "crash s3")],
    ),
    ("task-third-in-line", &[("0us", "crash c1"), ("0us", "crash c2")], &[("0us", "crash c1")]),
    ("Task: abort a transfer that all want", &[("0us", "isolate s3")], &[("0us", "crash s3")]),
    ("Task: keep the reply waiting", &[("0us", "isolate s1")], &[("0us", "crash s1")]),
    ("Task: a stale read", &[("0us", "cut s1 s3")], &[("0us", "crash s3")]),
    ("Task: fool SWIM", &[("0us", "pause s2")], &[("0us", "cut s1 s2")]),
];

/// The runs of all scenarios, and those that a deck defines, each with its name.
fn runs_with_task() -> impl Iterator<Item = (String, SavedRun)> {
    let scenarios = SYSTEMS.iter().flat_map(|entry| entry.scenarios);
    let scenarios = scenarios.map(|it| (it.slug.to_owned(), file::read(it.toml).unwrap()));
    let slides =
        course().iter().flat_map(|it| it.deck().slides).filter_map(|it| match it.content {
            Content::Run(runs) => Some((runs.0.title.clone(), runs.0)),
            Content::Card(_) | Content::Scenario(_) => None,
        });
    scenarios.chain(slides).filter(|(_, run)| run.script.iter().any(Action::is_task))
}

/// Makes an attempt at the task of a run, and plays until it has a verdict.
fn attempt(run: &SavedRun, commands: Attempt) -> (Sim, Task) {
    let mut sim = Sim::open(run);
    let index = run.script.iter().position(Action::is_task).unwrap();
    seek_pause_point(
        &mut sim.0,
        run.script[..=index].iter().filter(|it| it.is_pause_point()).count(),
    );
    assert!(sim.0.script().withholds_diagnosis(), "{}", run.title);
    let start_us = sim.now();
    for (delay, command) in commands {
        seek_time(&mut sim.0, start_us + duration::parse_us(delay).unwrap());
        sim.intervene(command);
    }
    loop {
        let task = sim.0.script().task().expect("the task has a goal");
        if task.state != TaskState::Open {
            return (sim, task);
        }
        sim.0.seek(Seek::Until(TargetEvent::Action(task.goal), task.deadline_us), u32::MAX);
    }
}

#[test]
#[ignore = "slow: goes through the built-in scenarios"]
fn tasks_have_solution_and_failure() {
    let mut tested = 0;
    for (name, run) in runs_with_task() {
        let found = ATTEMPTS.iter().find(|(slug, ..)| *slug == name);
        let (_, solution, mistake) =
            found.unwrap_or_else(|| panic!("add {name} to `ATTEMPTS` in {}", file!()));
        assert_eq!(attempt(&run, solution).1.state, TaskState::Solved, "{name}");
        let [idle, mistaken] = [&[], *mistake].map(|commands| {
            let (sim, task) = attempt(&run, commands);
            assert_eq!(task.state, TaskState::Failed, "{name}: {commands:?}");
            sim.0.script().failure_reason(&task)
        });
        assert!(idle != mistaken && mistaken.ends_with('.'), "{name}: {mistaken}");
        tested += 1;
    }
    assert_eq!(tested, ATTEMPTS.len());
}

#[test]
#[ignore = "slow: goes through the built-in scenarios"]
fn failure_names_its_reason() {
    for (name, reason) in [
        ("task-leader-returns", "s5 is down."),
        ("task-lose-a-write", "Every invariant still holds."),
        ("task-third-in-line", "c3 still waits for this: The deletion of /"),
    ] {
        let (.., mistake) = ATTEMPTS.iter().find(|(slug, ..)| *slug == name).unwrap();
        let (sim, task) = attempt(&crate::harness::scenario(name), mistake);
        let found = sim.0.script().failure_reason(&task);
        assert!(found.contains(reason), "{found}");
    }
}

#[test]
fn question_hides_state_until_run_goes_on() {
    let text = "system = \"raft\"\nhide = [\"timers\"]\n[[action]]\nat = \"1s\"\nask = \"Well?\"\nhide = [\"state s1\"]";
    let mut sim = Sim::open(&file::read(text).unwrap());
    for (target, is_hidden) in
        [(Seek::To(900_000), true), (Seek::NextPausePoint, true), (Seek::Step, false)]
    {
        sim.seek(target);
        let actors = sim.frame().scene.actors;
        assert_eq!(actors[0].state[0].text == "?", is_hidden, "{target:?}");
        assert!(actors[1].state[0].text != "?" && actors[1].timers.is_empty(), "{target:?}");
    }
}
