//! The simulated servers reply as the recorded real ones did.

use redis::{Bytes, join_line};
use serde_json::Value;
use synod_redis_model::ENTRY;

use crate::harness::TestRun;

const CLI: &str = include_str!("recordings/redis-cli-8.8.0.jsonl");
const EDGE_CASES: &str = include_str!("recordings/redis-cli-8.8.0-edge-cases.jsonl");
const CASES: &str = include_str!("recordings/redis-7.0.15.jsonl");

#[test]
fn matches_redis_cli_recordings() {
    for text in [CLI, EDGE_CASES] {
        let replayed = ENTRY.replay.unwrap()(text).unwrap();
        assert_eq!(replayed.differences, []);
        assert_eq!(replayed.compared, text.matches("\"cmd\"").count() as u64);
    }
}

#[test]
fn invalid_recording_reports_line() {
    for (line, expected) in [
        ("[1]", "JSON object"),
        (r#"{"cmd": "GET a"}"#, "“out”"),
        (r#"{"cmd": "GET 'a", "out": ""}"#, "unclosed quote"),
        (r#"{"cmd": "", "out": ""}"#, "empty"),
        (r#"{"sleep_ms": -1}"#, "whole number"),
        (r#"{"sleep_ms": 18446744073709551615}"#, "24 hours"),
    ] {
        let error = ENTRY.replay.unwrap()(&format!("\n{line}")).unwrap_err();
        assert!(error.line == 2 && error.reason.contains(expected), "{line}: {error}");
    }
}

/// Plays a case of the recording of Redis 7.0.15, and returns how many replies it compared.
fn play(case: &str, sim: &mut TestRun) -> usize {
    let steps = CASES.lines().map(|line| serde_json::from_str::<Value>(line).expect("JSON"));
    let mut compared = 0;
    for step in steps.filter(|step| step["case"] == case) {
        let args = step["cmd"].as_array().expect("a list").iter().filter_map(Value::as_str);
        let args: Vec<&str> = args.collect();
        match args[..] {
            ["__sleep_ms", ms] => _ = sim.wait(ms.parse().expect("a number")),
            ["master", "SIGKILL"] => _ = sim.inject("crash s1"),
            // The recording cut the link by pointing the replica at a closed port.
            ["REPLICA", "REPLICAOF", "127.0.0.1", _] => _ = sim.inject("cut s1 s2"),
            _ => {
                let line = join_line(&args.into_iter().map(Bytes::from).collect::<Vec<_>>());
                let line = line.replace("MASTER ", "-h s1 ").replace("REPLICA ", "-h s2 ");
                assert_eq!(sim.cli(&line), printed(&step["result"]), "{step}");
                compared += 1;
            }
        }
    }
    compared
}

fn printed(result: &Value) -> String {
    match result.as_str() {
        None if result.is_null() => "(nil)".to_owned(),
        None => format!("(integer) {result}"),
        Some("OK") => "OK".to_owned(),
        Some(text) => {
            text.strip_prefix("ERR ").map_or(result.to_string(), |it| format!("(error) {it}"))
        }
    }
}

#[test]
fn lock_commands_match_redis_7() {
    let cases = ["nx_px_basic", "expiry_frees", "set_plain_clears_ttl", "ttl_codes"];
    assert_eq!(cases.map(|case| play(case, &mut TestRun::new(""))), [10, 7, 8, 12]);
}

#[test]
fn failover_lock_loss_matches_redis_7() {
    let mut sim = TestRun::new("deployment=sentinel servers=2");
    assert_eq!(play("failover_loses_lock_partitioned", &mut sim), 6);
}
