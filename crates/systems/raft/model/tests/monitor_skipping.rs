//! Monitors run only after steps that change the state that they check. Running them after every
//! step must find the same violations.

use protocol::Micros;
use run_format::link;
use system_api::Cluster;
use verify::SystemUnderTest;

use crate::common::start;

/// Runs with violations: bug, invariant and link.
const LONG_RUNS: &str = include_str!("../../../../cli/tests/long_runs.tsv");

#[test]
fn skipping_monitors_misses_no_violation() {
    let mut violations = 0;
    for line in LONG_RUNS.lines() {
        let [bug, invariant, text] = *line.split('\t').collect::<Vec<_>>() else {
            panic!("malformed line: {line}");
        };
        let saved = link::decode(text).expect("the link opens");
        let (mut run, script) = start(&saved);
        let mut always = Cluster::monitors(run.world().config());
        let mut events = Vec::new();
        let mut unfiltered: Vec<(&str, sim::Sentence, u64)> = Vec::new();
        while run.step(&script, Micros(saved.until_us), &mut events).is_some() {
            for monitor in &mut always {
                let Some(message) = monitor.observe(run.world(), &events) else { continue };
                let name = monitor.property().name;
                if unfiltered.iter().all(|(known, ..)| *known != name) {
                    unfiltered.push((name, message, run.world().steps()));
                }
            }
        }
        let reported = run.violations().iter();
        let reported: Vec<_> = reported
            .map(|violation| (violation.invariant.name, violation.message.clone(), violation.step))
            .collect();
        assert!(reported.iter().any(|(name, ..)| *name == invariant), "{bug} violates {invariant}");
        assert_eq!(reported, unfiltered, "{bug}");
        violations += reported.len();
    }
    assert!(violations > 16, "some violate more than one invariant");
}
