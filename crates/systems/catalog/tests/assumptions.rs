//! A violation is expected if an assumption of its invariant is broken, but not if a bug caused it.

use run_format::file;
use synod_catalog::find;
use view_model::ViolationReport;

use crate::harness::Sim;

const DRIFTING_LEASE: &str = r#"
system = "multipaxos"
until = "4s"
config = { think = "off", reads = "lease", clock-drift = 0, election-timeout = "1s" }
network = { delay = "constant 1ms" }
action = [
    { at = "1001ms", do = "s1 prepare" },
    { at = "1500ms", do = "drift s1 -100000" },
    { at = "1500ms", do = "drift s2 100000" },
    { at = "1500ms", do = "drift s3 100000" },
    { at = "2s", do = "timeout s1 heartbeat" },
    { at = "2005ms", do = "partition s1 c1" },
    { at = "2930ms", do = "s2 prepare" },
    { at = "2960ms", do = "c2 put x 2 to s2" },
    { at = "3s", do = "drift s1 normal" },
    { at = "3s", do = "drift s2 normal" },
    { at = "3s", do = "drift s3 normal" },
    { at = "3010ms", do = "c1 get x to s1" },
]
"#;

fn violation(toml: &str) -> Option<ViolationReport> {
    Sim::played(&file::read(toml).unwrap()).frame().violation
}

#[test]
fn healed_drift_explains_stale_read() {
    let broken = violation(DRIFTING_LEASE).unwrap().broken_assumption.unwrap();
    assert!(broken.starts_with("Clock drift exceeded its bound"), "{broken}");
    assert_eq!(violation(&DRIFTING_LEASE.replace("clock-drift = 0", "clock-drift = 223")), None);
}

#[test]
fn past_drift_breaks_lease_assumption() {
    let scenario = find("raft").unwrap().scenarios.iter().find(|it| it.slug == "stale-lease");
    let heal = |server| format!("[[action]]\nat = \"4075ms\"\ndo = \"drift s{server} normal\"\n");
    let healed = scenario.unwrap().toml.to_owned() + &[1, 2, 3, 4, 5].map(heal).concat();
    assert!(violation(&healed).unwrap().broken_assumption.is_some());
}

#[test]
fn pbft_violation_expected_only_beyond_f() {
    let scenarios = find("pbft").unwrap().scenarios.iter();
    let expected =
        scenarios.filter_map(|it| violation(it.toml)?.broken_assumption.map(|_| it.slug));
    let more_than_f_byzantine = ["two-liars"];
    assert_eq!(expected.collect::<Vec<_>>(), more_than_f_byzantine);
}

#[test]
#[ignore = "slow: plays long or many runs"]
fn raft_violations_name_broken_assumptions() {
    for system_api::Scenario { slug, toml, .. } in find("raft").unwrap().scenarios {
        let broken = violation(toml).and_then(|violation| violation.broken_assumption);
        match *slug {
            "stale-lease" => assert!(broken.unwrap().contains("where leases allow 1.0%")),
            "returned-server" => {
                assert!(broken.unwrap().contains("s2 rejoined under its old name"));
            }
            _ => assert_eq!(broken, None, "{slug}"),
        }
    }
}
