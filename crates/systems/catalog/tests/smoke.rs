//! The smallest runs of every system, which are quick enough for an unoptimised `cargo test`.

use run_format::Expect;
use view_model::ActionStatus;

use crate::harness::{Sim, assert_all_systems, scenario};

/// The first scenario of a system is its introduction, in which nothing goes wrong.
#[test]
fn every_system_plays_its_introduction() {
    assert_all_systems(|entry| {
        let run = scenario(entry.scenarios[0].slug);
        assert_eq!(run.expect, Some(Expect::Holds), "{}", run.title);
        let frame = Sim::played(&run).frame();
        assert!(frame.violation.is_none(), "{}: {:?}", run.title, frame.violation);
        assert!(!frame.script.is_empty(), "{} has no script", run.title);
        let mut unfinished = frame.script;
        unfinished.retain(|action| !matches!(action.state, ActionStatus::Done(_)));
        unfinished.iter().map(|action| format!("{}: {action:?}", run.title)).collect()
    });
}

#[test]
fn every_system_passes_a_fuzz_run() {
    assert_all_systems(|entry| {
        let outcome = (entry.fuzz.expect("every system is fuzzed").run)(1, None);
        assert!(!outcome.run.interventions.is_empty(), "{} had no fault or command", entry.name);
        outcome.failure.iter().map(|failure| format!("{}: {failure:?}", entry.name)).collect()
    });
}
