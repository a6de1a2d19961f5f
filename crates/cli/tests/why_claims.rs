//! What `synod why` and the summary of `synod run` claim, in situations from public reports.

use crate::common::synod;

fn why(file: &str, options: &[&str]) -> String {
    synod(&[&["why", "-"], options].concat(), file).stdout
}

fn run(file: &str) -> String {
    synod(&["run", "-"], file).stdout
}

fn summary(report: &str) -> &str {
    report.lines().nth(1).unwrap_or_default()
}

#[track_caller]
fn assert_has(text: &str, part: &str) {
    assert!(text.contains(part), "no “{part}” in:\n{text}");
}

const SLOW_DISKS: &str = r#"system = "etcd"
    until = "30s"
    config = { clients = 2, recipe = "election", session-ttl = 15, report-interval = "2s" }
    [[action]]
    at = "6s"
    do = "fsync s1 uniform 400ms 3s; fsync s2 uniform 400ms 3s; fsync s3 uniform 400ms 3s""#;

const NO_REPLICA: &str = r#"system = "redis"
    until = "40s"
    config = { deployment = "sentinel", servers = 2, sentinels = 1, quorum = 1 }
    action = [{ at = "5s", do = "crash s1; crash s2" }, { at = "15s", do = "restart s2" }]"#;

#[test]
#[ignore = "slow: replays runs to test their causes"]
fn group_has_every_fault_that_it_needs() {
    let answer = why(SLOW_DISKS, &[]);
    let (_, causes) = answer.split_once("Several of these cause it").expect(&answer);
    for server in ["s1", "s2", "s3"] {
        assert_has(causes, &format!("The fsync latency of {server}"));
    }
}

#[test]
#[ignore = "slow: replays runs to test their causes"]
fn shift_in_timing_is_no_cause() {
    assert_has(&why(NO_REPLICA, &[]), "No fault or command was needed");
}

#[test]
#[ignore = "slow: replays runs to test their causes"]
fn fault_during_an_outage_is_a_step() {
    let file = r#"system = "pbft"
        until = "8s"
        config = { replicas = 7 }
        action = [{ at = "1s", do = "crash s1" }, { when = "s2 wants view 1", do = "crash s2" }]"#;
    assert_has(&why(file, &["--about", "primary"]), ": s2 crashes.");
}

#[test]
fn sentinel_needs_a_replica() {
    assert_has(&why(NO_REPLICA, &["--at", "12s"]), "Needs: A replica that it can reach");
}

#[test]
fn names_an_incident_that_has_ended() {
    let file = r#"system = "raft"
        until = "10s"
        config = { servers = 3, timers = "etcd" }
        action = [
            { at = "4s", do = "power off s1; power off s2; power off s3" },
            { at = "5s", do = "restart s1; restart s2; restart s3" },
        ]"#;
    let answer = why(file, &[]);
    assert_has(answer.lines().next().unwrap(), "entry 30");
    assert_has(summary(&answer), "no working leader for 2.2 s. --about leader explains that.");
    let asked = why(file, &["--about", "leader"]);
    assert_has(asked.lines().next().unwrap(), "no working leader for 2.2 s");
    assert!(!asked.contains("Earlier"), "{asked}");
    let json: serde_json::Value = serde_json::from_str(&why(file, &["--json"])).unwrap();
    assert_eq!(json["earlier_incident"]["options"], serde_json::json!(["--about", "leader"]));
}

#[test]
fn election_says_why_the_highest_id_lost() {
    let file = r#"system = "zookeeper"
        until = "6s"
        config = { servers = 5, clients = 1 }
        action = [
            { at = "1s", do = "crash s4" },
            { at = "1.2s", do = "c1 create /a 1" },
            { at = "2s", do = "crash s5; crash s3; restart s4" },
        ]"#;
    assert_has(&why(file, &[]), "s4 has a higher id, but a lower zxid");
}

#[test]
fn unknown_outcome_says_what_became_of_the_write() {
    let file = |successor: &str| {
        format!(
            r#"system = "raft"
            until = "4s"
            config = {{ clients = 1, think = "off" }}
            action = [
                {{ at = "10ms", do = "timeout s1 election" }},
                {{ at = "500ms", do = "cut s1 s3; cut s1 s4; cut s1 s5; c1 put x 7 to s1" }},
                {{ when = "s2 entries 2", do = "crash s1" }},
                {{ at = "600ms", do = "{successor}" }},
            ]"#
        )
    };
    let answer = why(&file("timeout s2 election"), &["--about", "c1", "--at", "2s"]);
    assert_has(&answer, ": s1 crashes.");
    assert_has(&answer, "681 ms: s2 applies the request");
    let answer = why(&file("crash s2"), &["--about", "c1", "--at", "2s"]);
    assert_has(&answer, "No server has applied the request so far.");
}

#[test]
fn summary_counts_repeats() {
    let file = r#"system = "zookeeper"
        until = "16s"
        config = { clients = 1, session = "4s" }
        action = [
            { when = "all connected", do = "c1 elect /leader" },
            { at = "2s", do = "flap c1 off 1500ms on 1500ms" },
            { at = "14s", do = "heal all" },
        ]"#;
    assert_has(summary(&run(file)), "4 times, nobody led, for 1.5 s in all.");
}

#[test]
fn summary_names_what_is_in_the_way_now() {
    assert_has(summary(&run(SLOW_DISKS)), "c2 waits for the abandoned key");
}

#[test]
fn reason_explains_the_first_sentence() {
    let file = r#"system = "registry"
        until = "120s"
        action = [
            { at = "40s", do = "i3 register; i4 register" },
            { at = "45s", do = "i1 stop; i2 stop" },
        ]
        [config]
        backend = "available"
        servers = 1
        instances = 2
        spares = 2
        callers = 1
        heartbeat = "30s"
        ttl = "90s"
        drain = "off"
        request-interval = "1s""#;
    assert_has(summary(&run(file)), "refreshed its cache every 30 s, and c1 polled it every 30 s");
}

#[test]
fn error_in_a_request_is_no_outage() {
    let file = r#"system = "etcd"
        until = "6s"
        [[action]]
        at = "3s"
        do = "c1 put colour red --lease=77aa; get colour; lease revoke 77aa; get colour""#;
    let report = run(file);
    assert_has(&report, "requested lease not found");
    assert_has(summary(&report), "A request takes");
}

#[test]
fn console_shows_commands_as_typed() {
    let report = run(
        "system = 'zookeeper'\nuntil = '2s'\n[[action]]\nat = '1s'\ndo = 'c1 ls /; ls -s /; ls -R /'",
    );
    assert_has(&report, "c1 ls /\n    zookeeper\n");
    assert_has(&report, "c1 ls -s /\n    zookeeper; czxid");
    assert_has(&report, "c1 ls -R /\n    /zookeeper: config, quota\n");
}
