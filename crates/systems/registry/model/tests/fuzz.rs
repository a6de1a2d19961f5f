//! Fuzz runs find no unexpected violation on any backend.

use synod_registry_model::ENTRY;
use verify::fuzz::Report;

#[test]
fn fuzzing_finds_no_unexpected_violation() {
    let fuzzer = ENTRY.fuzz.unwrap();
    let mut report = Report::new(fuzzer.coverage_goals, fuzzer.stall_causes);
    let outcomes = (0..test_tier::pick(300, 20_000)).map(|seed| (fuzzer.run)(seed, None));
    let found = outcomes.inspect(|it| report.add(it)).filter_map(|it| Some((it.seed, it.failure?)));
    assert_eq!(found.collect::<Vec<_>>(), []);
    let missing = report.missing(&fuzzer);
    assert!(
        fuzzer.coverage_goals.iter().all(|goal| !missing.iter().any(|it| it == goal)),
        "{missing:?}"
    );
}
