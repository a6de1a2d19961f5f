//! What `synod why` takes for the subject, and which steps it gives for it.

use crate::common::synod;

fn why(file: &str, options: &[&str]) -> String {
    synod(&[&["why", "-"], options].concat(), file).stdout
}

fn subject(answer: &str) -> &str {
    answer.lines().next().unwrap_or_default()
}

const STALE_READ: &str = r#"system = "zookeeper"
    until = "4s"
    config = { clients = 2 }
    action = [
        { at = "500ms", do = "c1 connect s3; c2 connect s1" },
        { at = "1s", do = "c1 create /a 0" },
        { at = "1500ms", do = "delay s1 s3 constant 300ms" },
        { at = "2s", do = "c1 set /a 1" },
        { when = "c1 answered", do = "c2 get /a" },
    ]"#;

#[test]
fn end_of_trouble_is_no_takeover() {
    let answer = synod(&["why", "paused-holder", "--at", "13021001us"], "").stdout;
    assert!(subject(&answer).contains("c1 stops using the lock"), "{answer}");
    assert!(!answer.contains("c2 gets the lock"), "{answer}");

    let catching_up = r#"system = "raft"
        until = "36s"
        config = { servers = 3, clients = 4, think = "10ms" }
        action = [
            { at = "50ms", do = "timeout s1 election" },
            { at = "1s", do = "crash s3" },
            { at = "30s", do = "restart s3; crash s2" },
        ]"#;
    let answer = why(catching_up, &[]);
    assert!(answer.contains("s1, still the leader, can commit again"), "{answer}");
}

#[test]
fn explains_stale_read() {
    let answer = why(STALE_READ, &["--at", "2080ms"]);
    assert!(subject(&answer).contains("s1 answers the read of c2 from its own tree"), "{answer}");
}

#[test]
fn user_names_a_node_or_a_lane() {
    let about = |name| why(STALE_READ, &["--at", "2080ms", "--about", name]);
    assert!(subject(&about("C1")).contains(": c1 "), "{}", about("C1"));
    assert!(subject(&about("leader")).contains("no working leader"), "{}", about("leader"));
    synod(&["why", "session-expiry", "--at", "60s", "--about", "c1"], "")
        .assert_starts_with("At 2.526 s: c1 learns that its session");
    synod(&["why", "session-expiry", "--at", "0s", "--about", "c1"], "")
        .assert_error("has decided nothing");
    let output = synod(&["why", "-", "--about", "s9"], STALE_READ).assert_status(2);
    assert!(output.stderr.contains("no node or lane “s9”. It has s1, s2"), "{}", output.stderr);
}

#[test]
fn lane_has_the_name_that_the_strip_shows() {
    let about =
        |name| synod(&["why", "task-third-in-line", "--about", name], "").assert_status(0).stdout;
    assert_eq!(about("leading client"), about("leader"));
    assert_ne!(about("leading server"), about("leader"));
}

#[test]
fn explains_slow_requests_by_their_fault() {
    let file =
        "system = 'pbft'\nuntil = '10s'\naction = [{ at = '2s', do = 's1 byzantine delay' }]";
    let answer = why(file, &[]);
    assert!(subject(&answer).contains("requests had to wait"), "{answer}");
    assert!(answer.contains("1. 2 s: s1 turns Byzantine"), "{answer}");
}

#[test]
fn names_a_duplicate() {
    let file = r#"system = "paxos"
        until = "300ms"
        config = { think = "off" }
        action = [
            { at = "1ms", do = "c1 propose x to s1" },
            { when = "s1 proposes", do = "replay s1>s2#2 100ms" },
        ]"#;
    let answer = why(file, &[]);
    assert!(
        answer.contains("A copy of “Accept") && answer.contains("s2 had received it"),
        "{answer}"
    );
}

#[test]
fn names_the_message_that_a_partition_has_cost() {
    let file = r#"system = "javascript"
        seed = 0
        until = "3s"
        config = { workload = "broadcast", servers = 3, settle = "1s" }
        action = [{ at = "25ms", do = "cut s3 s1" }, { at = "885ms", do = "reconnect s3 s1" }]
        [[program.file]]
        name = "once.js"
        text = """
            const seen = new Set();
            function onRequest(node, request) {
              const { type, message } = request;
              if (type === "broadcast") {
                seen.add(message);
                for (const peer of node.peers) node.send(peer, { type: "Tell", message });
              }
              node.reply(request, type === "read" ? { messages: [...seen] } : {});
            }
            function onMessage(node, from, tell) { seen.add(tell.message); }
        """"#;
    let answer = why(file, &[]);
    let (_, rest) = subject(&answer).split_once("lacks the value ").expect(&answer);
    let value = rest.split(' ').next().unwrap();
    assert!(answer.contains(&format!("“Tell {{message: {value}}}” from")), "{answer}");
}

#[test]
#[ignore = "slow: starts the command many times"]
fn stall_counts_only_those_who_take_part() {
    let silent = r#"system = "pbft"
        until = "8s"
        action = [{ at = "1s", do = "s4 byzantine silent" }, { at = "2s", do = "crash s3" }]"#;
    assert!(subject(&why(silent, &[])).contains("s4 is silent"));
    let observers = r#"system = "zookeeper"
        until = "6s"
        config = { observers = 2 }
        action = [{ at = "3s", do = "crash s1; crash s2" }]"#;
    assert!(subject(&why(observers, &[])).contains("1 of 3 voters is up"));
}
