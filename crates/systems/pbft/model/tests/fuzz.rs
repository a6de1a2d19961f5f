//! Fuzz runs: at most f Byzantine replicas violate no invariant, and every log event is rendered.

use playback::{Seek, Simulation};
use synod_pbft_model::ENTRY;
use verify::fuzz::Report;

#[test]
fn fuzzing_passes_and_meets_coverage() {
    let fuzzer = ENTRY.fuzz.expect("PBFT is fuzzed");
    let mut report = Report::new(fuzzer.coverage_goals, fuzzer.stall_causes);
    for seed in 0..test_tier::pick(200, 3_000) {
        let outcome = (fuzzer.run)(seed, None);
        assert_eq!(outcome.failure, None, "seed {seed}");
        report.add(&outcome);
    }
    if test_tier::is_long() {
        assert_eq!(report.missing(&fuzzer), [""; 0]);
    }
}

/// With this injected bug, the first f + 1 replicas collude from the start.
#[test]
fn fuzzing_finds_too_many_faults() {
    let fuzzer = ENTRY.fuzz.expect("PBFT is fuzzed");
    let failure = |seed| (fuzzer.run)(seed, Some("too-many-liars")).failure;
    assert!((0..100).filter_map(failure).any(|found| found.invariant == "Unique certificate"));
}

#[test]
fn event_log_has_no_placeholders() {
    for seed in 0..20 {
        let run = (ENTRY.fuzz.expect("PBFT is fuzzed").run)(seed, None).run;
        let mut simulation = Simulation::open(ENTRY.system, &run).expect("the run is valid");
        simulation.seek(Seek::To(run.until_us), u32::MAX);
        for line in simulation.event_log(10_000).lines {
            assert!(!line.text.contains(['{', '}']), "{}", line.text);
        }
    }
}

#[test]
fn panels_start_empty() {
    let run = run_format::file::read("lab = \"pbft\"\n[config]\nthink = \"off\"")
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
