//! The commands on a run that starts from a given state.

use serde_json::json;

use crate::common::synod;

const LOGS: &str = "system = 'raft'\nuntil = '1s'\nconfig = { logs = ['1 2', '1', '-'] }";
const ACCEPTED: &str =
    "system = 'paxos'\nuntil = '1s'\nconfig = { accepted = ['1.1 X', '-', '-'] }";

#[test]
fn report_begins_with_the_prediction() {
    let report = synod(&["run", "-"], LOGS).assert_status(0).stdout.clone();
    assert_eq!(report.lines().nth(1), Some("s1 and s2 can win the next election."));
    let raft = synod(&["run", "-", "--json"], LOGS).json();
    let second = json!({ "server": "s2", "voters": ["s2", "s3"], "can_win": true });
    assert_eq!(raft["prediction"]["candidates"][1], second);

    let link = synod(&["link", "-"], ACCEPTED).stdout;
    let values = json!([
        { "value": "X", "quorums": [["s1", "s2"], ["s1", "s3"]] },
        { "value": null, "quorums": [["s2", "s3"]] },
    ]);
    assert_eq!(synod(&["run", link.trim(), "--json"], "").json()["prediction"]["values"], values);
}

#[test]
fn model_check_starts_from_the_state() {
    synod(&["model-check", "raft", "--set", "logs=1 2, 1", "--ask", "-"], "").assert_status(0);
    // One ballot alone violates nothing, even with this bug.
    let check = ["model-check", "paxos", "--bug", "reports-ignored", "--ask", "c1 propose x to s1"];
    synod(&check, "").assert_status(0);
    synod(&[&check[..], &["--set", "accepted=1.1 y, 1.1 y, -"]].concat(), "").assert_status(1);
}
