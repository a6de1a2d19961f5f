//! The summary of `synod run` tells the result, and warns of what a run does not do as written.

use crate::common::{Output, synod};

fn run(file: &str, options: &[&str]) -> Output {
    synod(&[&["run", "-"], options].concat(), file).assert_status(0)
}

/// The lines between the title and the length of the run, with single spaces.
fn result(output: &Output) -> Vec<String> {
    let lines = output.stdout.lines().skip(1).take_while(|line| !line.starts_with("Ran to"));
    lines.map(|line| line.split_whitespace().collect::<Vec<_>>().join(" ")).collect()
}

#[test]
#[ignore = "slow: plays whole runs with the command"]
fn begins_with_incidents() {
    let file = r#"system = "zookeeper"
        until = "10s"
        config = { clients = 1, session = "10ms" }
        action = [{ at = "1s", do = "c1 lock /lock" }]"#;
    let result = result(&run(file, &[]));
    assert_eq!(result[0], "c1 has waited 9 s for the lock.");
    assert_eq!(result[1], "Lock holder 1s to the end nobody, 9 s");
    assert!(result.contains(&"Waiting at the end c1".to_owned()), "{result:?}");
}

#[test]
fn tells_lanes_of_a_problem() {
    let link = "#deck=atomic-commit&slide=coordinator-crashes";
    let result = result(&synod(&["run", link, "--slide"], "").assert_status(0));
    assert!(result[1].starts_with("Blocked ") && result[1].contains("s2 and s3 are blocked, "));
    assert!(
        result.contains(&"Decision at the end the transfer is aborted".to_owned()),
        "{result:?}"
    );
}

#[test]
fn counts_incidents_beyond_the_limit() {
    let file = r#"system = "raft"
        until = "20s"
        config = { servers = 1 }
        action = [{ at = "1s", do = "crash s1" }, { at = "4s", do = "restart s1" }, ACTIONS]"#;
    let crash = |second| format!(r#"{{ at = "{second}s", do = "crash s1; restart s1" }}"#);
    let actions: Vec<String> = (5..15).map(crash).collect();
    let result = result(&run(&file.replace("ACTIONS", &actions.join(", ")), &[]));
    assert!(result.iter().any(|line| line.contains("1s to 4.")), "{result:?}");
    assert_eq!(result[7], "and 6 more, which --json has");
}

#[test]
fn lists_invariants_on_request() {
    let file = "system = 'raft'\nuntil = '1s'";
    let short = run(file, &[]);
    short.assert_prints("\nInvariants\n  All 9 hold; --invariants lists them.\n\n");
    run(file, &["--invariants"]).assert_prints("  holds    Election Safety: ");
    let violated = synod(&["run", "double-vote"], "").assert_status(1);
    violated.assert_prints("  VIOLATED One vote per term").assert_prints("  The other ");
}

#[test]
fn gives_replies_to_queued_requests() {
    for (system, written, read) in [
        ("raft", "c1 put x 8", "c1 get x"),
        ("multipaxos", "c1 put x 8", "c1 get x"),
        ("pbft", "c1 put x 8", "c1 get x"),
    ] {
        // The client's own requests go on, and must not be taken for the script's.
        let file = format!(
            "system = '{system}'\nuntil = '2s'\nconfig = {{ clients = 1 }}\n\
             action = [{{ at = '1s', do = '{written}; {read}' }}, {{ at = '2s', do = '{read}' }}]"
        );
        let output = run(&file, &[]);
        let section = output.stdout.split("\n\n").find(|it| it.starts_with("Replies")).unwrap();
        let lines: Vec<&str> = section.lines().skip(1).map(str::trim).collect();
        assert_eq!([lines[0], lines[2]], [written, read].map(|it| format!("at 1s: {it}")));
        let (_, sentence) = lines[3].split_once(": ").unwrap();
        assert!(sentence.contains('8'), "{section}");
        assert_eq!(lines[5], "No reply has arrived.");
    }
}

#[test]
fn topology_takes_no_reply_of_a_request() {
    let file = r#"system = "javascript"
        until = "1s"
        config = { workload = "broadcast", requests = 0, servers = 1 }
        action = [{ at = "100ms", do = "c1 topology" }, { at = "300ms", do = "c1 read" }]
        [[program.file]]
        text = "function onRequest(node, request) { node.reply(request, { messages: [] }); }""#;
    let output = run(file, &[]);
    let section = output.stdout.split("\n\n").find(|it| it.starts_with("Replies")).unwrap();
    let lines: Vec<&str> = section.lines().skip(1).map(str::trim).collect();
    assert_eq!(lines[0], "at 300ms: c1 read");
    assert!(lines.len() == 2 && lines[1].contains("“read”"), "{section}");
}

/// The kind and the message of each warning of a run, which ends before its actions.
fn warnings(fields: &str) -> Vec<String> {
    let report = run(fields, &["--json", "--until", "10ms"]).json();
    let line = |it: &serde_json::Value| {
        format!("{}: {}", it["kind"].as_str().unwrap(), it["message"].as_str().unwrap())
    };
    report["warnings"].as_array().unwrap().iter().map(line).collect()
}

#[test]
fn warns_of_changed_values() {
    let cases = [
        ("system = 'zookeeper'\nconfig = { tick = '2s', session = '100s' }", "100s", "40s"),
        ("system = 'zookeeper'\nconfig = { session = '10ms' }", "10ms", "400ms"),
        ("system = 'etcd'\nconfig = { session-ttl = 1 }", "1", "2"),
        ("system = 'etcd'\naction = [{ at = '1s', do = 'c1 lease grant 1' }]", "a TTL of 1s", "2s"),
        (
            "system = 'registry'\n[config]\nbackend = 'consistent'\nheartbeat = '300ms'\nttl = '1s'",
            "1s",
            "2s",
        ),
    ];
    for (fields, asked, granted) in cases {
        let [warning] = &warnings(fields)[..] else { panic!("{fields}: {:?}", warnings(fields)) };
        let expected = format!("asks for {asked}, but the servers grant {granted}: ");
        assert!(warning.starts_with("changed-value") && warning.contains(&expected), "{warning}");
    }
    assert_eq!(warnings("system = 'zookeeper'\nconfig = { session = '4s' }"), [""; 0]);
}

#[test]
fn why_names_the_granted_timeout() {
    let file = r#"system = "zookeeper"
        config = { clients = 2, tick = "2s", session = "100s" }
        action = [
            { when = "all connected", do = "c1 lock /lock" },
            { when = "c1 acts", do = "c2 lock /lock" },
            { at = "5s", do = "pause c1" },
        ]"#;
    let output = synod(&["why", "-", "--at", "43s"], file);
    output.assert_prints("Session timeout: 40s granted, 100s asked for");
}

#[test]
#[ignore = "slow: plays whole runs with the command"]
fn warns_of_clients_that_a_partition_leaves_out() {
    let of = |groups: &str| {
        warnings(&format!("system = 'raft'\naction = [{{ at = '1s', do = 'partition {groups}' }}]"))
    };
    for (groups, clients) in [
        ("s1 s2 | s3 s4 s5", "c1 and c2"),
        ("s1 s2 c1 | s3 s4 s5", "c2"),
        ("minority | majority", "c1 and c2"),
    ] {
        let expected = format!("cut-off-clients: Action 1 leaves out {clients}, which");
        assert!(of(groups).concat().starts_with(&expected), "{groups}: {:?}", of(groups));
    }
    for groups in ["s1 s2", "minority", "halves", "s1 s2 | s3 s4", "s1 s2 | s3 s4 s5 | c1 c2"] {
        assert_eq!(of(groups), [""; 0], "{groups}");
    }
}

#[test]
fn only_idle_clients_may_be_left_out_for_a_while() {
    for (think, later, count) in [
        ("off", "heal", 0),
        ("off", "crash s1", 1),
        ("off", "c2 get x; heal", 1),
        ("100ms", "heal", 1),
    ] {
        let warnings = warnings(&format!(
            "system = 'raft'\nconfig = {{ servers = 2, think = '{think}' }}\n\
             action = [{{ at = '1s', do = 'partition s1 | s2' }}, {{ at = '2s', do = '{later}' }}]"
        ));
        assert_eq!(warnings.len(), count, "{think}, {later}: {warnings:?}");
    }
}

#[test]
#[ignore = "slow: plays whole runs with the command"]
fn summary_is_about_what_the_script_did() {
    for (file, expected) in [
        (include_str!("summary/waiter-crashes.toml"), "c1 still leads, and c3 now watches n-0."),
        (include_str!("summary/checks-blocked.toml"), "No call has succeeded for 77.6 s."),
        (
            include_str!("summary/write-lost.toml"),
            "as a stale master, s1 copied the data of s2, and discarded 1 acknowledged write.",
        ),
        (
            include_str!("summary/election-deleted.toml"),
            "that they lead. s3 deleted the znode of c1",
        ),
        (include_str!("summary/key-deleted.toml"), "deleted the key of c1 at the request of c3"),
        (
            include_str!("summary/loser-quoted.toml"),
            "10 was chosen. p2 was free to propose its own “10” in ballot 1.2",
        ),
        (
            include_str!("summary/own-old-key.toml"),
            "Nobody has led for 25 s, of which c1 has waited 23 s. c1 waits for the abandoned key",
        ),
    ] {
        let report = synod(&["run", "-", "--json"], file).json();
        let summary = report["summary"].as_str().unwrap();
        assert!(summary.contains(expected), "{summary}");
        assert_eq!(synod(&["run", "-"], file).stdout.lines().nth(1), Some(summary));
    }
}

#[test]
#[ignore = "slow: plays whole runs with the command"]
fn why_has_the_step_that_began_the_trouble() {
    for (file, expected) in [
        (
            include_str!("summary/write-lost.toml"),
            ["s2 becomes the master", "discards 1 acknowledged write"],
        ),
        (
            include_str!("summary/election-deleted.toml"),
            ["deletes the znode of c1", "does not watch its own"],
        ),
        (
            include_str!("summary/leader-steps-down.toml"),
            ["18.103 s: c1 steps down", "c2 waits for the abandoned key"],
        ),
        (
            include_str!("summary/own-old-key.toml"),
            ["Since 5 s: Nobody has led for 25 s", "1. 5 s: c1 crashes"],
        ),
    ] {
        synod(&["why", "-"], file).assert_prints(expected[0]).assert_prints(expected[1]);
    }
}
