//! `synod replay`: recordings of real servers that match, that differ, and that are invalid.

use crate::common::synod;

const SEQUENCE: &str = include_str!("../../systems/zookeeper/core/tests/recordings/sequence.jsonl");
const ERRORS: &str = include_str!("../../systems/zookeeper/core/tests/recordings/errors.jsonl");
const WATCHES: &str = include_str!("../../systems/zookeeper/core/tests/recordings/watches.jsonl");

#[test]
fn zookeeper_recordings_match() {
    let mut total = 0;
    for text in [SEQUENCE, ERRORS, WATCHES] {
        let output = synod(&["replay", "zookeeper", "-"], text).assert_status(0);
        let steps = text.lines().count() - 1;
        let compared = text.lines().filter(|line| line.contains("\"recorded\"")).count();
        let numbers: Vec<usize> =
            output.stdout.split(' ').filter_map(|word| word.parse().ok()).collect();
        assert_eq!((numbers[0], numbers[2]), (steps, 0), "{}", output.stdout);
        assert!(compared <= numbers[1], "every recorded result is compared: {}", output.stdout);
        total += compared;
    }
    assert_eq!(total, 30);
}

#[test]
fn reports_each_difference() {
    let altered = SEQUENCE.replace("/p/a-0000000003", "/p/a-0000000002");
    let output = synod(&["replay", "zookeeper", "-"], &altered).assert_status(1);
    let lines: Vec<&str> = output.stdout.lines().collect();
    let difference = r#"create -s /p/a-: result "/p/a-0000000003", recorded "/p/a-0000000002""#;
    assert!(lines.len() == 2 && lines[0].ends_with(difference), "{}", output.stdout);
    let without_event = WATCHES.replace("[[\"child\", \"CHILD\", \"/w\"]]", "[]");
    let output = synod(&["replay", "zookeeper", "-"], &without_event);
    assert_eq!((output.status, output.stdout.lines().count()), (1, 3), "{}", output.stdout);
}

#[test]
fn rejects_invalid_recordings() {
    let first = "{\"ensemble\": {\"servers\": 1, \"tick_ms\": 200}}\n";
    let step = |fields: &str| format!("{first}{{{fields}}}\n");
    for (text, message) in [
        (String::new(), "line 1: the file is empty"),
        ("{".to_owned(), "line 1: invalid JSON"),
        (format!("```json\n{first}```"), "line 1: invalid JSON"),
        ("{}".to_owned(), "line 1: ensemble.servers must be a number from 1 to 9"),
        (step("\"session\": \"a\""), "line 2: command must be a string"),
        (step("\"session\": \"a\", \"command\": \"fly\""), "unknown command fly"),
        (step("\"session\": \"a\", \"command\": \"elect /e\""), "not a zkCli command"),
        (step("\"session\": \"a\", \"command\": \"get /\", \"x\": 1"), "unknown field “x”"),
    ] {
        synod(&["replay", "zookeeper", "-"], &text).assert_error(message);
    }
    for (args, message) in [
        (&["replay"][..], "<SYSTEM>"),
        (&["replay", "zookeeper"], "<FILE>"),
        (&["replay", "raft", "x"], "Replay is not supported for “raft”"),
        (&["replay", "zookeeper", "x", "y"], "unexpected argument 'y'"),
        (&["replay", "zookeeper", "no/such.jsonl"], "no/such.jsonl"),
    ] {
        synod(args, "").assert_error(message);
    }
}

#[test]
fn reads_recording_as_windows_saves_it() {
    let windows = format!("\u{feff}{WATCHES}\n").replace('\n', "\r\n");
    synod(&["replay", "zookeeper", "-"], &windows).assert_status(0);
}

#[test]
fn three_servers_match_recording() {
    let three = WATCHES.replace("\"servers\": 1", "\"servers\": 3");
    synod(&["replay", "zookeeper", "-"], &three).assert_status(0);
}

#[test]
fn redis_recording_matches() {
    let recording =
        include_str!("../../systems/redis/model/tests/recordings/redis-cli-8.8.0.jsonl");
    let output = synod(&["replay", "redis", "-"], recording).assert_status(0);
    assert_eq!(output.stdout, "411 steps replayed, 385 compared, 0 differences\n");
    let output = synod(&["replay", "redis", "-"], &recording.replacen("(nil)", "OK", 1));
    let difference = "line 2: SET lock B NX PX 600000: output (nil), recorded OK\n";
    output.assert_status(1).assert_starts_with(difference);
}

#[test]
fn etcd_recording_matches_except_upstream_bug() {
    let recording = include_str!("../../systems/etcd/model/tests/recordings/etcdctl-3.4.23.jsonl");
    let output = synod(&["replay", "etcd", "-"], recording).assert_status(0);
    output.assert_starts_with("line 122: known bug of the recorded server: a watch from");
    assert!(output.stdout.ends_with("\n395 steps replayed, 392 compared, 0 differences\n"));
}
