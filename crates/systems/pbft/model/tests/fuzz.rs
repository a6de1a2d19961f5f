//! The fuzzer finds more than f Byzantine replicas, and an idle run has empty panels.

use playback::{Seek, Simulation};
use synod_pbft_model::ENTRY;

/// With this injected bug, the first f + 1 replicas collude from the start.
#[test]
fn fuzzing_finds_too_many_faults() {
    let fuzzer = ENTRY.fuzz.expect("PBFT is fuzzed");
    let failure = |seed| (fuzzer.run)(seed, Some("too-many-liars")).failure;
    assert!((0..100).filter_map(failure).any(|found| found.invariant == "Unique certificate"));
}

#[test]
fn panels_start_empty() {
    let run = run_format::file::read("system = \"pbft\"\n[config]\nthink = \"off\"")
        .expect("the file is valid");
    let mut simulation = Simulation::open(ENTRY.system, &run).expect("the run is valid");
    simulation.seek(Seek::To(5_000), 1_000);
    let scene = simulation.frame(scene::Window::default()).scene;
    let [scene::Panel::Grid(table), scene::Panel::Quorum(quorums)] = &scene.panels[..] else {
        panic!("PBFT has a grid and quorums")
    };
    assert!(table.rows.iter().flat_map(|row| &row.cells).all(|it| it.text.is_empty()));
    assert!(quorums.parts.iter().all(|part| part.have == 0));
}
