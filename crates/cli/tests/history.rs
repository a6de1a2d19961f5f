//! Histories: the verdicts of `check-history`, its errors for invalid lines, and the output of `run
//! --history`.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use serde_json::{Value, json};

use crate::common::{Output, read_file, synod};

fn check(model: &str, history: &str) -> Output {
    synod(&["check-history", "-", "--model", model], history)
}

/// Expands a short form such as `0 invoke write 1` or `1 ok get x null` to a JSON line.
fn line(model: &str, entry: &str) -> String {
    let fields: Vec<&str> = entry.split(' ').collect();
    let (head, rest) = fields.split_at(3);
    let read = |text: &&str| serde_json::from_str(text).unwrap();
    let mut rest = rest.iter();
    let key: Value = if model == "kv" { json!(rest.next().unwrap()) } else { Value::Null };
    let value: Value = rest.next().map_or(Value::Null, read);
    let process: Value = serde_json::from_str(head[0]).unwrap();
    json!({"process": process, "type": head[1], "f": head[2], "key": key, "value": value})
        .to_string()
}

fn lines(model: &str, entries: &[&str]) -> String {
    entries.iter().map(|entry| line(model, entry) + "\n").collect()
}

#[test]
fn order_of_a_linearizable_history_merges_its_keys() {
    let entries = [
        "0 invoke get x",
        "1 invoke put y 2",
        "1 ok put y 2",
        "1 invoke put x 1",
        "0 ok get x 1",
        "1 ok put x 1",
    ];
    let expected = "linearizable\nOne order that explains it:\n  \
                    line 3: process 1, put \"y\" 2, invoked on line 2\n  \
                    line 6: process 1, put \"x\" 1, invoked on line 4\n  \
                    line 5: process 0, get \"x\" returned 1, invoked on line 1\n";
    assert_eq!(check("kv", &lines("kv", &entries)).stdout, expected);
    let long = lines("kv", &["0 invoke get x", "0 ok get x null"]).repeat(201);
    assert_eq!(check("kv", &long).stdout, "linearizable\n");
}

#[test]
fn prints_verdict_with_exit_status() {
    for (model, entries, status, expected) in [
        ("register", &["0 invoke read", "0 ok read null"][..], 0, "linearizable\n"),
        (
            "register",
            &["0 invoke write 1", "0 ok write 1", "1 invoke read", "1 ok read null"],
            1,
            "not linearizable\nline 4: process 1, read returned null, invoked on line 3\n\
             Only 1 was possible.\n",
        ),
        (
            "register",
            &["0 invoke write 1", "0 info write 1", "1 invoke read", "1 ok read null"],
            0,
            "linearizable\n",
        ),
        (
            "register",
            &["0 invoke write 1", "0 fail write 1", "1 invoke read", "1 ok read 1"],
            1,
            "not linearizable\nline 4: process 1, read returned 1, invoked on line 3\n\
             Only null was possible. The write of 1 failed on line 2.\n",
        ),
        (
            "kv",
            &[
                "0 invoke append x \"a\"",
                "0 ok append x \"a\"",
                "1 invoke cas x [\"a\",\"b\"]",
                "1 ok cas x [\"a\",\"b\"]",
                "\"c1\" invoke get x",
                "\"c1\" ok get x \"a\"",
            ],
            1,
            "not linearizable\nline 6: process \"c1\", get \"x\" returned \"a\", invoked on line 5\n",
        ),
        (
            "mutex",
            &["0 invoke acquire", "1 invoke acquire", "0 ok acquire", "1 ok acquire"],
            1,
            "not linearizable\nline 4: process 1, acquire, invoked on line 2\n",
        ),
    ] {
        let output = check(model, &lines(model, entries)).assert_status(status);
        let verdict = output.stdout.split("One order").next().unwrap();
        assert_eq!((verdict, &*output.stderr), (expected, ""), "{entries:?}");
    }
}

#[test]
fn state_limit_gives_unknown_verdict() {
    let writes = (0..12).map(|index| format!("{index} invoke write {index}"));
    let completions = (0..12).map(|index| format!("{index} ok write {index}"));
    let reads = ["20 invoke read".to_owned(), "20 ok read 99".to_owned()];
    let entries: Vec<String> = writes.chain(completions).chain(reads).collect();
    let entries: Vec<&str> = entries.iter().map(String::as_str).collect();
    let history = lines("register", &entries);
    let bounded = ["check-history", "-", "--model", "register", "--max-states", "1000"];
    let output = synod(&bounded, &history);
    assert_eq!((output.status, &*output.stdout, &*output.stderr), (2, "unknown\n", ""));
    // The default limit suffices.
    check("register", &history)
        .assert_status(1)
        .assert_prints("line 26: process 20, read returned 99");
}

#[test]
fn accepts_optional_fields_and_number_forms() {
    let history = r#"
{"process":0,"type":"invoke","f":"write","value":1,"time":5}

{"process":0,"type":"ok","f":"write","value":1.0,"error":"none"}
{"process":1,"type":"invoke","f":"cas","value":[1e0,"1"]}
{"process":1,"type":"ok","f":"cas"}
{"process":1,"type":"invoke","f":"read"}
{"process":1,"type":"ok","f":"read","value":"1"}"#;
    let output = check("register", history);
    assert_eq!((output.status, &*output.stderr), (0, ""));
    let output =
        check("register", &history.replace("read\",\"value\":\"1\"", "read\",\"value\":1"));
    let expected = "not linearizable\nline 8: process 1, read returned 1, invoked on line 7\n\
        Only \"1\" was possible.\n";
    assert_eq!(output.stdout, expected);
}

#[test]
#[ignore = "slow: plays whole runs with the command"]
fn errors_name_the_line() {
    let invocation = r#"{"process":0,"type":"invoke","f":"write","key":"x","value":1}"#;
    let assert_error_at = |model: &str, history: &str, line: usize, message: &str| {
        let output = check(model, history);
        output.assert_error(message);
        let prefix = format!("synod: Standard input: Line {line}: ");
        assert!(output.stderr.starts_with(&prefix), "{}", output.stderr);
    };
    for (second, message) in [
        ("{", "expected a JSON object: EOF while parsing an object at column 1"),
        ("[1]", "expected a JSON object"),
        (r#"{"type":"ok","f":"write"}"#, "missing field `process`"),
        (r#"{"process":[],"type":"ok","f":"write"}"#, "`process` must be a number or"),
        (r#"{"process":0,"f":"write"}"#, "missing field `type`"),
        (r#"{"process":0,"type":"ok"}"#, "missing field `f`"),
        (r#"{"process":0,"type":"done","f":"write"}"#, "unknown type “done”"),
        (r#"{"process":1,"type":"ok","f":"write"}"#, "process 1 completes an operation that"),
        (r#"{"process":0,"type":"invoke","f":"read"}"#, "process 0 invokes an operation"),
        (r#"{"process":1,"type":"invoke","f":"get"}"#, "unknown operation “get”"),
        (r#"{"process":1,"type":"invoke","f":"write"}"#, "write needs a `value`"),
        (r#"{"process":1,"type":"invoke","f":"write","value":[]}"#, "write needs a"),
        (r#"{"process":1,"type":"invoke","f":"cas","value":[1]}"#, "cas needs a"),
        (r#"{"process":0,"type":"ok","f":"read","value":1}"#, "completes `read` without"),
        (r#"{"process":0,"type":"ok","f":"write","key":"y"}"#, "on key \"x\""),
        (r#"{"process":0,"type":"ok","f":"write","value":2}"#, "with a different value"),
        (r#"{"process":0,"type":"ok","f":"write","key":{}}"#, "`key` must be a number, a"),
    ] {
        assert_error_at("register", &format!("{invocation}\n{second}\n"), 2, message);
    }
    for (model, choices) in [("mutex", "acquire, release"), ("kv", "put, get, append, cas")] {
        let message = format!("“write” for the {model} model (choose from {choices})");
        assert_error_at(model, &format!("{invocation}\n\n"), 1, &message);
    }
    for (entries, message) in [
        (&["0 invoke get x", "0 ok get x"][..], "0 completes a read without a value"),
        (&["0 invoke put x 1", "0 info put x 1", "0 invoke get x"], "0 continues after an `info`"),
        (
            &["0 invoke put x 1", "0 info put x 1", "0 ok put x 1"],
            "process 0 continues after an `info`",
        ),
        (&["0 invoke append x null"], "append needs a `value`"),
    ] {
        let history =
            lines("kv", entries).replace("\"type\":\"ok\",\"value\":null", "\"type\":\"ok\"");
        assert_error_at("kv", &history, entries.len(), message);
    }
    let keyless = check("kv", r#"{"process":0,"type":"invoke","f":"get","value":null}"#);
    keyless.assert_error("Line 1: get needs a `key`");
}

#[test]
fn rejects_invalid_arguments() {
    for (args, message) in [
        (&["check-history"][..], "<FILE>"),
        (&["check-history", "-"], "--model <MODEL>"),
        (&["check-history", "-", "--model", "queue"], "choose from register, kv, mutex"),
        (&["check-history", "-", "--model", "kv", "--max-states", "0"], "a positive whole number"),
        (&["check-history", "-", "--model", "kv", "--seed", "1"], "--seed"),
        (&["run", "-", "--model", "kv"], "--model"),
        (&["run", "-", "--trace", "-", "--history", "-"], "Only one of --trace"),
    ] {
        synod(args, "").assert_error(message);
    }
    let missing = synod(&["check-history", "no/such.jsonl", "--model", "kv"], "");
    missing.assert_error("Cannot read the input");
    assert!(missing.stderr.starts_with("synod: no/such.jsonl: Cannot read the input"));
}

/// Clients with a workload and scripted commands, while servers and one client crash.
const FAULTY: &str = r#"
system = "raft"
until = "12s"
action = [
    { at = "2s", do = "isolate leader" },
    { at = "3s", do = "heal all" },
    { at = "4s", do = "crash leader" },
    { at = "4s", do = "c2 append x 7" },
    { at = "4s", do = "crash c2" },
    { at = "5s", do = "restart crashed" },
    { at = "5s", do = "restart c2" },
    { at = "6s", do = "c1 put w fifteen-letters" },
    { at = "6s", do = "c1 append w more" },
    { at = "6s", do = "c1 delete w" },
    { at = "6s", do = "c1 get w" },
]
[network]
delay = "exponential 1ms 8ms"
loss = 50
[config]
servers = 3
clients = 3
think = "15ms"
timeout = "200ms"
"#;

fn history(toml: &str) -> Vec<Value> {
    let output = synod(&["run", "-", "--history", "-"], toml).assert_status(0);
    assert_eq!(output.stderr, synod(&["run", "-"], toml).stdout);
    output.json_lines()
}

#[test]
#[ignore = "slow: plays whole runs with the command"]
fn history_matches_trace() {
    let history = history(FAULTY);
    let trace_lines = synod(&["run", "-", "--trace", "-"], FAULTY).json_lines();
    let mut clients: BTreeMap<String, Vec<Value>> = BTreeMap::new();
    for client in trace_lines.iter().map(|line| &line["client"]).filter(|it| it.is_object()) {
        let is_delete = client["f"] == "delete";
        let kind = match client["phase"].as_str().unwrap() {
            "unknown" => "info",
            "ok" if client["swapped"] == false => "fail",
            other => other,
        };
        let f = if is_delete { "put" } else { client["f"].as_str().unwrap() };
        let event = json!([kind, f, client["key"], client["value"]]);
        clients.entry(client["id"].as_str().unwrap().to_owned()).or_default().push(event);
    }
    let mut written: BTreeMap<String, Vec<Value>> = BTreeMap::new();
    let mut crashed = 0;
    for (index, line) in history.iter().enumerate() {
        let fields: BTreeSet<&str> = line.as_object().unwrap().keys().map(String::as_str).collect();
        assert_eq!(fields, BTreeSet::from(["process", "type", "f", "key", "value"]));
        let client = format!("c{}", line["process"].as_u64().unwrap() % 3 + 1);
        let event = json!([line["type"], line["f"], line["key"], line["value"]]);
        let position = written.get(&client).map_or(0, Vec::len);
        // The history ends the operation of a client that crashed; the trace has no line for that.
        if line["type"] == "info" && clients[&client].get(position) != Some(&event) {
            assert_eq!(client, "c2", "line {index}");
            crashed += 1;
            continue;
        }
        written.entry(client).or_default().push(event);
    }
    assert_eq!((written, crashed), (clients, 1));
}

#[test]
#[ignore = "slow: plays whole runs with the command"]
fn process_id_not_reused_after_unknown_outcome() {
    let history = history(FAULTY);
    let mut retired = BTreeSet::new();
    for line in &history {
        let process = line["process"].as_u64().unwrap();
        assert!(!retired.contains(&process), "{line}");
        if line["type"] == "info" {
            retired.insert(process);
        }
    }
    assert!(retired.len() > 5, "{retired:?}");
    for kind in ["invoke", "ok", "fail", "info"] {
        assert!(history.iter().any(|line| line["type"] == kind), "{kind} never happens");
    }
    let append = json!({"process": 0, "type": "", "f": "append", "key": "w", "value": "more"});
    let same = |line: &&Value| line["f"] == append["f"] && line["value"] == append["value"];
    let kinds: Vec<&Value> = history.iter().filter(same).map(|line| &line["type"]).collect();
    assert_eq!(kinds, ["invoke", "fail"], "an oversized append fails");
}

#[test]
#[ignore = "slow: plays whole runs with the command"]
fn falsified_read_is_not_linearizable() {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join("history.jsonl");
    let path = path.to_str().unwrap();
    let output = synod(&["run", "-", "--history", path], FAULTY);
    assert_eq!((output.status, output.stdout), (0, synod(&["run", "-"], FAULTY).stdout));
    let verdict = synod(&["check-history", path, "--model", "kv"], "");
    assert_eq!(verdict.status, 0, "{}", verdict.stderr);
    let written = std::fs::read_to_string(path).unwrap();
    let mut lines: Vec<String> = written.lines().map(str::to_owned).collect();
    let reads = |line: &&String| line.contains("\"ok\",\"f\":\"get\"");
    let indices: Vec<usize> = (0..lines.len()).filter(|index| reads(&&lines[*index])).collect();
    for index in indices.iter().step_by(indices.len() / 10) {
        let mut line: Value = serde_json::from_str(&lines[*index]).unwrap();
        line["value"] = json!("never");
        let original = std::mem::replace(&mut lines[*index], line.to_string());
        let verdict = check("kv", &lines.join("\n"));
        let prefix = format!("not linearizable\nline {}: ", index + 1);
        verdict.assert_status(1).assert_starts_with(&prefix);
        lines[*index] = original;
    }
}

/// Half of all messages arrive again after 300 ms, those of clients too.
const DUPLICATED: &str = r#"
system = "raft"
until = "8s"
[config]
servers = 3
clients = 2
think = "20ms"
[[action]]
at = "1s"
do = "duplicate 500 constant 300ms"
"#;

/// Without sessions, a duplicated request is applied twice. No monitor detects that, but the
/// history shows it (Raft thesis §6.3).
#[test]
#[ignore = "slow: plays whole runs with the command"]
fn sessions_keep_duplicated_requests_linearizable() {
    for (sessions, status) in [("off", 1), ("on", 0)] {
        let toml = DUPLICATED.replace("[config]", &format!("[config]\nsessions = \"{sessions}\""));
        let run = synod(&["run", "-", "--history", "-"], &toml);
        assert_eq!(run.status, 0, "no monitor fires: {}", run.stderr);
        check("kv", &run.stdout).assert_status(status);
    }
}

#[test]
fn documented_example_is_current() {
    let document = read_file("docs/reference/history.md", "restore it");
    let block = |kind: &str| {
        let rest = document.split(&format!("\n```{kind}\n")).nth(1).unwrap();
        rest.split("\n```").next().unwrap().to_owned() + "\n"
    };
    let output = check("register", &block("json"));
    assert_eq!((output.status, output.stdout), (1, block("text")));
    for word in ["read", "write", "cas", "put", "get", "append", "acquire", "release"] {
        assert!(document.contains(&format!("`{word}`")), "{word}");
    }
}

#[test]
#[ignore = "slow: plays whole runs with the command"]
fn key_value_systems_export_histories() {
    for system in ["raft", "multipaxos", "pbft"] {
        let run = format!("system = \"{system}\"\nuntil = \"2s\"\n");
        let output = synod(&["history", "-"], &run);
        assert!(output.status == 0 && output.stderr.contains("Digest"), "{}", output.stderr);
        assert_eq!(output.stdout, synod(&["run", "-", "--history", "-"], &run).stdout);
        assert!(output.stdout.contains("\"type\":\"ok\""), "{system}: {}", output.stdout);
        let verdict = synod(&["check-history", "-", "--model", "kv"], &output.stdout);
        assert_eq!(verdict.status, 0, "{system}");
    }
}
