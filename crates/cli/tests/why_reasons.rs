//! A step or a reason that `synod why` or the summary of `synod run` quotes belongs to the ballot,
//! sequence number or session that the result is about.

use serde_json::Value;

use crate::common::synod;

/// Runs a command on a built-in scenario, or on the text of a file.
fn json(command: &str, run: &str, options: &[&str]) -> Value {
    let (name, input) = if run.contains('=') { ("-", run) } else { (run, "") };
    synod(&[&[command, name, "--json"], options].concat(), input).json()
}

fn summary(run: &str) -> String {
    json("run", run, &[])["summary"].as_str().unwrap().to_owned()
}

fn texts(items: &Value) -> Vec<&str> {
    items.as_array().unwrap().iter().map(|item| item["text"].as_str().unwrap()).collect()
}

/// The sentences of the tested causes.
fn causes(answer: &Value) -> Vec<&str> {
    let findings = answer["tested"]["findings"].as_array().unwrap();
    findings.iter().flat_map(|finding| texts(&finding["causes"])).collect()
}

#[track_caller]
fn assert_has_step(answer: &Value, step: &str) {
    let steps = texts(&answer["steps"]);
    assert!(steps.contains(&step), "no “{step}” in {steps:#?}");
}

#[track_caller]
fn assert_no_step_has(answer: &Value, part: &str) {
    let steps = texts(&answer["steps"]);
    assert!(!steps.is_empty() && steps.iter().all(|step| !step.contains(part)), "{steps:#?}");
}

fn lie_to(replica: &str) -> String {
    format!(
        "s1 sends PRE-PREPARE B (#1, view 0) to {replica} instead of PRE-PREPARE A (#1, view 0)."
    )
}

#[test]
fn lie_is_about_the_disputed_number() {
    let file = r#"system = "pbft"
        until = "200ms"
        network = { delay = "constant 10ms" }
        fsync = "constant 1ms"
        config = { clients = 2, think = "off", bug = "primary-prepares" }
        action = [{ at = "10ms", do = "s1 byzantine equivocate; c1 put x 1; c2 put x 2" }]"#;
    let answer = json("why", file, &[]);
    assert_has_step(&answer, &lie_to("s3"));
    assert_has_step(&answer, "s3 accepts PRE-PREPARE B for sequence number 1 in view 0.");
    assert_no_step_has(&answer, "#2");
}

#[test]
#[ignore = "slow: replays runs to test their causes"]
fn lie_goes_to_a_replica_that_disagrees() {
    for (scenario, deceived) in [
        ("three-replicas", "s3"),
        ("three-liars", "s7"),
        ("two-liars", "s4"),
        ("second-proposal", "s4"),
    ] {
        let answer = json("why", scenario, &[]);
        assert_has_step(&answer, &lie_to(deceived));
        assert_no_step_has(&answer, "#2");
    }
}

#[test]
fn quorum_is_that_of_the_committed_number() {
    let answer = json("why", "two-stories", &[]);
    let event = "s2 commits A at sequence number 2, with COMMITs from s1, s2 and s3.";
    assert_eq!(answer["event"], event);
    assert_has_step(&answer, "The messages from s1 and s3 complete the quorum of s2.");
}

#[test]
fn previous_request_is_no_step() {
    let file = r#"system = "pbft"
        config = { clients = 3, think = "5ms" }"#;
    let answer = json("why", file, &["--at", "250ms", "--about", "s3"]);
    assert_eq!(answer["event"], "s3 accepts PRE-PREPARE J for sequence number 10 in view 0.");
    assert_no_step_has(&answer, "sequence number 7");
}

#[test]
#[ignore = "slow: replays runs to test their causes"]
fn earlier_commit_is_no_step() {
    assert_no_step_has(&json("why", "ack-before-disk", &[]), "1:1");
}

#[test]
#[ignore = "slow: replays runs to test their causes"]
fn lost_message_does_not_hide_its_crash() {
    assert_has_step(&json("why", "counter-only", &[]), "s2 crashes; its disk survives.");
}

const SECOND_SESSION: &str = r#"system = "zookeeper"
    until = "8s"
    config = { clients = 1 }
    action = [
        { at = "1s", do = "c1 create -e /member up" },
        { at = "2s", do = "isolate c1" },
        { at = "6s", do = "heal all" },
    ]"#;

#[test]
#[ignore = "slow: replays runs to test their causes"]
fn isolation_expires_the_session_and_its_znode() {
    for (run, znode) in [(SECOND_SESSION, "/member"), ("session-expiry", "/here")] {
        let expiry = format!("The session of c1 expires, which deletes {znode}.");
        let answer = json("why", run, &["--about", "sessions"]);
        assert_eq!(answer["event"], expiry);
        assert_eq!(causes(&answer), ["c1 is isolated from all other nodes."]);
        assert_eq!(json("why", run, &[])["earlier_incident"]["event"], expiry);
        let (summary, deletion) = (summary(run), format!("znode {znode} was deleted along with"));
        assert!(summary.contains(&deletion), "{summary}");
    }
    synod(&["why", "-", "--about", "sessions"], SECOND_SESSION)
        .assert_prints("Remove this, and the session does not expire then:");
}

#[test]
fn summary_names_the_znodes_of_all_expired_sessions() {
    let file = r#"system = "zookeeper"
        until = "5s"
        config = { clients = 2 }
        action = [
            { at = "1s", do = "c1 create -e /a; c1 create -e /b; c2 create -e /c" },
            { at = "2s", do = "crash c1; crash c2" },
        ]"#;
    let summary = summary(file);
    let deletion = " and 2 more were deleted along with the sessions of c1 and c2.";
    assert!(summary.ends_with(deletion), "{summary}");
}

#[test]
fn summary_names_the_keys_of_an_expired_lease() {
    let summary = summary("leased-keys");
    let deletion = "The keys c1/load and c1/port were deleted along with the lease of c1.";
    assert!(summary.ends_with(deletion), "{summary}");
}

/// A replay in which s2 leads throughout does not have its return.
#[test]
#[ignore = "slow: replays runs to test their causes"]
fn return_of_a_leader_needs_its_departure() {
    let file = r#"system = "raft"
        until = "4s"
        config = { servers = 3 }
        action = [
            { at = "10ms", do = "timeout s2 election" },
            { at = "1s", do = "transfer s3" },
            { at = "2s", do = "transfer s2" },
        ]"#;
    let answer = json("why", file, &["--at", "2039ms"]);
    assert_eq!(answer["event"], "s2 becomes the leader, after a gap of 13 ms.");
    assert!(causes(&answer).contains(&"s2 is asked to hand its leadership to s3."), "{answer}");
}

#[test]
fn reason_is_that_of_the_ballot_that_chose() {
    let file = r#"system = "paxos"
        until = "1s"
        config = { accepted = ["1.1 x", "-", "-"], think = "off" }
        action = [
            { at = "1ms", do = "cut s1 s2; c1 propose y to s2" },
            { at = "300ms", do = "heal all; s2 prepare" },
        ]"#;
    let reason =
        "was free to propose its own “y” in ballot 2.2, because no promise reported another.";
    assert_eq!(summary(file), format!("The value y is chosen. s2 {reason}"));
    // Here an earlier ballot has proposed the same value, and lost.
    let summary = summary("duel-back-off");
    assert!(summary.ends_with(reason), "{summary}");
}

#[test]
fn adoption_is_a_step() {
    let step = "p2 adopts “x” instead of “y”, because a1 accepted it in ballot 1.1.";
    assert_has_step(&json("why", "adopted-value", &[]), step);
}

#[test]
fn summary_quotes_the_name_of_an_invariant() {
    let summary = summary("answered-too-early");
    assert!(summary.ends_with("That violates “No lost writes”."), "{summary}");
}
