//! Every injected bug has an example, which shows why its rule is needed.

use run_format::file;
use synod_catalog::bug_example;
use verify::fuzz::PROGRESS;
use view_model::{Bug, InvariantState};

use crate::harness::{Sim, assert_all_systems};

#[test]
#[ignore = "slow: plays the example of every bug"]
fn every_bug_has_an_example() {
    assert_all_systems(|entry| {
        let failure = |bug: &Bug| {
            let Some(example) = bug_example(entry, bug) else {
                return Some(format!("{}: add a scenario with the bug {}", entry.name, bug.name));
            };
            let frame = Sim::played(&file::read(example.toml).unwrap()).frame();
            let violated: Vec<&str> = frame
                .invariants
                .iter()
                .filter(|invariant| invariant.state == InvariantState::Violated)
                .map(|invariant| invariant.name.as_str())
                .collect();
            // Only a fuzz run checks progress, so the example of a stall violates nothing.
            let is_as_declared = if bug.violates == [PROGRESS] {
                violated.is_empty()
            } else {
                violated.iter().any(|name| bug.violates.contains(name))
            };
            if is_as_declared {
                return None;
            }
            let (slug, declared) = (example.slug, bug.violates);
            Some(format!("{slug} violates {violated:?}, but its bug declares {declared:?}"))
        };
        entry.bugs.iter().filter_map(failure).collect()
    });
}
