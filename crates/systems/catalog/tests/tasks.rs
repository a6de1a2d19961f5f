//! Every task of a scenario or a deck has a solution and a failure, which the run tells apart.

use playback::Seek;
use run_format::deck::Content;
use run_format::{Action, SavedRun, file};
use synod_catalog::SYSTEMS;
use synod_catalog::decks::seek_scripted_stop;
use synod_catalog::decks::tasks;
use view_model::{Task, TaskState};

use crate::harness::{Sim, course};

/// A plausible mistake for each task, by the name of its scenario or the title of its slide.
const MISTAKES: &[(&str, &[&str])] = &[
    ("task-leader-returns", &["crash leader"]),
    ("task-lose-a-write", &["crash follower"]),
    ("task-lose-a-write-of-five", &["crash follower"]),
    ("Challenge: extend a lease without a keep-alive", &["crash s2"]),
    ("Challenge: break Redlock", &["crash s3"]),
    ("Challenge: fool the failure detector", &["crash i3"]),
    ("Challenge: restore the service", &["crash s5"]),
    ("Lose a value", &["crash a1"]),
    ("Is half enough?", &["isolate s4"]),
    ("Charge Alice twice", &["crash s2"]),
    ("Save the lock", &["crash s3"]),
    ("Challenge: get the other value chosen", &["crash a2"]),
    ("Challenge: a stale read without a lease", &["crash s3"]),
    ("Challenge: make a client accept a wrong result", &["crash s2", "crash s3"]),
    ("Challenge: elect the server with the lowest id", &["crash s3"]),
    ("task-third-in-line", &["crash c1"]),
    ("Challenge: abort a transfer that all want", &["crash s3"]),
    ("Challenge: keep the reply waiting", &["crash s1"]),
    ("Challenge: a stale read", &["crash s3"]),
    ("Challenge: fool SWIM", &["cut s1 s2"]),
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
fn attempt(run: &SavedRun, commands: &[&str]) -> (Sim, Task) {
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
        assert!(run.has_solution(), "{name}");
        assert_eq!(tasks::fault_of_solution(&run), None, "{name}");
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
