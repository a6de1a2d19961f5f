//! Every task of a scenario or a deck has a solution and a failure, which the run tells apart.

use playback::Seek;
use run_format::deck::Content;
use run_format::{Action, SavedRun, file};
use synod_catalog::SYSTEMS;
use synod_catalog::decks::seek_scripted_stop;
use synod_catalog::decks::tasks::{self, Attempt};
use view_model::{Task, TaskState};

use crate::harness::{Sim, course};

/// A plausible mistake for each task, by the name of its scenario or the title of its slide.
const MISTAKES: &[(&str, Attempt)] = &[
    ("task-leader-returns", &[(0, "crash leader")]),
    ("task-lose-a-write", &[(0, "crash follower")]),
    ("task-lose-a-write-of-five", &[(0, "crash follower")]),
    ("Exercise: extend a lease without a keep-alive", &[(0, "crash s2")]),
    ("Exercise: break Redlock", &[(0, "crash s3")]),
    ("Exercise: fool the failure detector", &[(0, "crash i3")]),
    ("Exercise: restore the service", &[(0, "crash s5")]),
    ("Lose a value", &[(0, "crash a1")]),
    ("Is half enough?", &[(0, "isolate s4")]),
    ("Charge Alice twice", &[(0, "crash s2")]),
    ("Save the lock", &[(0, "crash s3")]),
    ("Exercise: get the other value chosen", &[(0, "crash a2")]),
    ("Exercise: a stale read without a lease", &[(0, "crash s3")]),
    ("Exercise: make a client accept a wrong result", &[(0, "crash s2"), (0, "crash s3")]),
    ("Exercise: elect the server with the lowest id", &[(0, "crash s3")]),
    ("task-third-in-line", &[(0, "crash c1")]),
    ("Task: abort a transfer that all want", &[(0, "crash s3")]),
    ("Task: keep the reply waiting", &[(0, "crash s1")]),
    ("Task: a stale read", &[(0, "crash s3")]),
    ("Task: fool SWIM", &[(0, "cut s1 s2")]),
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
    seek_scripted_stop(&mut sim.0, run.script[..=index].iter().filter(|it| it.is_stop()).count());
    assert!(sim.0.script().withholds_diagnosis(), "{}", run.title);
    let mut sim = Sim::open(run);
    let task = tasks::attempt(&mut sim.0, commands).expect("the attempt gets a verdict");
    (sim, task)
}

#[test]
#[ignore = "slow: goes through the built-in scenarios"]
fn tasks_have_solution_and_failure() {
    let mut tested = 0;
    for (name, run) in runs_with_task() {
        let found = MISTAKES.iter().find(|(slug, _)| *slug == name);
        let (_, mistake) =
            found.unwrap_or_else(|| panic!("add {name} to `MISTAKES` in {}", file!()));
        let solution = tasks::solution(&run)
            .unwrap_or_else(|| panic!("add “{}” to `SOLUTIONS` in decks/tasks.rs", run.title));
        assert_eq!(attempt(&run, solution).1.state, TaskState::Solved, "{name}");
        let [idle, mistaken] = [&[], *mistake].map(|commands| {
            let (sim, task) = attempt(&run, commands);
            assert_eq!(task.state, TaskState::Failed, "{name}: {commands:?}");
            sim.0.script().failure_reason(&task)
        });
        assert!(idle != mistaken && mistaken.ends_with('.'), "{name}: {mistaken}");
        tested += 1;
    }
    assert_eq!(tested, MISTAKES.len());
}

#[test]
#[ignore = "slow: goes through the built-in scenarios"]
fn failure_names_its_reason() {
    for (name, reason) in [
        ("task-leader-returns", "s5 is down."),
        ("task-lose-a-write", "Every invariant still holds."),
        ("task-third-in-line", "c3 still waits for this: The deletion of /"),
    ] {
        let (_, mistake) = MISTAKES.iter().find(|(slug, _)| *slug == name).unwrap();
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
        [(Seek::To(900_000), true), (Seek::NextStop, true), (Seek::Step, false)]
    {
        sim.seek(target);
        let actors = sim.frame().scene.actors;
        assert_eq!(actors[0].state[0].text == "?", is_hidden, "{target:?}");
        assert!(actors[1].state[0].text != "?" && actors[1].timers.is_empty(), "{target:?}");
    }
}
