//! `synod why`.

use crate::common::synod;

const STALL: &str = r#"
system = "raft"
until = "2s"
[config]
servers = 3
[[action]]
at = "1s"
do = "crash s1"
[[action]]
at = "1.5s"
do = "crash s2"
"#;

#[test]
fn explains_first_violation() {
    let output = synod(&["why", "failover-loses-lock"], "").assert_status(1);
    output.assert_starts_with("At 6.708 s: Mutual Exclusion violated");
    output.assert_prints("s1 crashes; its disk survives.").assert_prints("\nSteps\n");
    let steps = output.stdout.split_once("\nSteps\n").unwrap().1;
    assert!(steps.contains("from s1 to s2 is lost") && steps.contains("promot"), "{steps}");
    assert!(!steps.contains("“DEL"), "{steps}");
}

#[test]
fn explains_end_or_given_moment() {
    let output = synod(&["why", "-"], STALL).assert_status(0);
    output.assert_prints("No quorum: 1 of 3 servers is up.").assert_prints("acted together");
    assert!(!synod(&["why", "-", "--at", "1.4s"], STALL).stdout.contains("No quorum"));
    synod(&["why", "double-vote", "--at", "0s"], "").assert_status(0);
    synod(&["why", "double-vote", "--at", "1s"], "").assert_status(1);
}

#[test]
fn gives_time_of_subject_and_offers_others() {
    let answer = synod(&["why", "-", "--at", "1.9s", "--json"], STALL).json();
    assert_eq!(answer["at_us"], 1_900_000);
    assert!(answer["event_at_us"].as_u64().is_some_and(|us| us <= 1_500_000), "{answer}");
    assert!(answer["others"][0]["event"].is_string(), "{answer}");
    synod(&["why", "-"], STALL).assert_status(0).assert_prints("\nAlso\n  At ");
}

#[test]
fn json_links_replay_without_violation() {
    let answer = synod(&["why", "redlock-restart", "--json"], "").assert_status(1).json();
    assert_eq!(answer["tested"]["complete"], true);
    let findings = answer["tested"]["findings"].as_array().unwrap();
    assert!(findings.iter().any(|it| it["causes"][0]["kind"] == "setting"), "{findings:?}");
    for finding in findings {
        synod(&["run", finding["link_without"].as_str().unwrap()], "").assert_status(0);
    }
}

#[test]
fn rejects_deck_and_invalid_time() {
    synod(&["why", "raft"], "").assert_status(2).assert_stderr("is a deck");
    synod(&["why", "duel", "--at", "soon"], "").assert_status(2).assert_stderr("--at");
}

#[test]
fn json_links_keep_display_names() {
    let named = synod(&["show", "paused-holder"], "").stdout + "\n[names]\nc1 = \"Alice\"\n";
    let answer = synod(&["why", "-", "--json"], &named).json();
    let link = answer["tested"]["findings"][0]["link_without"].as_str().unwrap();
    synod(&["show", link], "").assert_prints("c1 = \"Alice\"");
}
