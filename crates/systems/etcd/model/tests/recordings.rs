//! Compares the simulated cluster with recordings of real servers.

use serde_json::Value;
use synod_etcd_model::ENTRY;

use crate::harness::Harness;

const ETCDCTL: &str = include_str!("recordings/etcdctl-3.4.23.jsonl");
const EDGE_CASES: &str = include_str!("recordings/etcdctl-3.4.23-edge-cases.jsonl");
const ELECTION: &str = include_str!("recordings/etcd-3.4.23-election.jsonl");

#[test]
fn etcdctl_output_matches_recordings() {
    for (text, bugs) in [(ETCDCTL, 1), (EDGE_CASES, 0)] {
        let replayed = ENTRY.replay.unwrap()(text).unwrap();
        assert_eq!(replayed.differences, []);
        assert_eq!(replayed.compared, text.matches("\"cmd\"").count() as u64);
        assert_eq!(replayed.upstream_bugs.len(), bugs);
    }
}

#[test]
fn known_etcd_bug_does_not_hide_other_differences() {
    let case: Vec<_> = ETCDCTL.lines().filter(|line| line.contains("bug-watch")).collect();
    let altered = case.join("\n").replace(r#""out": "PUT\na\n2\n""#, r#""out": "PUT\na\n3\n""#);
    let replayed = ENTRY.replay.unwrap()(&altered).unwrap();
    assert_eq!((replayed.differences.len(), replayed.upstream_bugs.len()), (1, 0));
}

#[test]
fn rejects_hour_long_recording() {
    let error = ENTRY.replay.unwrap()(r#"{"sleep_ms": 3600000}"#).unwrap_err();
    assert!(error.reason.contains("less than an hour"), "{error}");
}

/// The create revision of the first key of a response, relative to `base`, and the count.
fn leader(response: &Value, base: u64) -> (u64, u64) {
    let created = response["kvs"][0]["create_revision"].as_u64().expect("there is a key");
    (created - base, response["count"].as_u64().expect("there is a count"))
}

/// The recorded requests are those of the election recipe, so three clients run the recipe.
#[test]
fn election_matches_recording() {
    let steps: Vec<Value> = ELECTION.lines().map(|it| serde_json::from_str(it).unwrap()).collect();
    let base = steps[0]["result"]["rev"].as_u64().unwrap() - 1;
    let mut run = Harness::new("clients=4");
    let mut leases = Vec::new();
    let mut compared = 0;
    for step in &steps {
        let (op, recorded) = (step["op"].as_str().unwrap_or("txn"), &step["result"]);
        let query = match op.split(' ').collect::<Vec<_>>()[..] {
            ["txn"] => {
                let value = &step["op"]["txn"]["success"][0]["request_put"]["value"];
                run.act(&format!("c{} elect el {value}", leases.len() + 2));
                let newest = run.cli("get el/ --prefix --sort-by CREATE --order DESCEND --limit 1");
                leases.push(newest.lines().next().unwrap().replace("el/", ""));
                "el/ --prefix".to_owned()
            }
            ["revoke", id, ..] => {
                run.cli(&format!("lease revoke {}", leases[id.parse::<usize>().unwrap() - 101]));
                "el/ --prefix".to_owned()
            }
            ["range", "el/66"] => format!("el/{}", leases[1]),
            ["range", ..] if op.contains("ASCEND") => {
                "el/ --prefix --sort-by CREATE --order ASCEND --limit 1".to_owned()
            }
            ["range", ..] => {
                let waits = format!("c3 waits for the deletion of el/{}", leases[0]);
                assert_eq!(run.count_logged(&waits), 1, "{step}");
                continue;
            }
            _ => continue,
        };
        let read: Value = serde_json::from_str(&run.cli(&format!("get {query} -w json"))).unwrap();
        assert_eq!(read["header"]["revision"], recorded["rev"].as_u64().unwrap() - base, "{step}");
        if recorded["kvs"].is_array() {
            assert_eq!(leader(&read, 0), leader(recorded, base), "{step}");
        }
        compared += 1;
    }
    assert_eq!(compared, 9);
    assert_eq!(run.output("c4"), format!("el/{}\nn103", leases[2]));
    assert_eq!(run.output("c3"), "Error: elect: session expired");
}

/// Measured on three real members: a lease of 10 s with 4 s left had 10 s after a failover.
#[test]
fn failover_extends_lease_like_etcd() {
    let mut run = Harness::new("");
    let lease = run.grant(10);
    let remaining = |run: &mut Harness| run.cli(&format!("lease timetolive {lease}"));
    assert!(remaining(run.wait(5_500)).ends_with("remaining(4s)"));
    let (old, other) = run.leader_and_follower();
    run.act(&format!("c1 connect s{other}; crash s{old}"));
    let has_leader =
        |run: &mut Harness| run.wait(100).cli("endpoint status").contains("true, false");
    assert!((0..20).any(|_| has_leader(&mut run)));
    assert!(remaining(&mut run).ends_with("remaining(10s)"));
}
