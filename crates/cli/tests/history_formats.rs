//! `check-history` gives the same verdict for a history in any format, and never passes one that it
//! could not check.

use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use serde_json::{Value, json};

use crate::common::{Output, synod};

fn check(history: &str) -> Output {
    synod(&["check-history", "-", "--model", "register"], history)
}

/// Process, type, operation and value.
type Entry = (u64, &'static str, &'static str, Value);

fn edn(value: &Value) -> String {
    value.to_string().replace("null", "nil").replace(',', " ")
}

/// The same history in every format.
fn formats(entries: &[Entry]) -> Vec<String> {
    let objects: Vec<Value> = entries
        .iter()
        .map(|(process, kind, f, value)| json!({"process": process, "type": kind, "f": f, "value": value}))
        .collect();
    let lines =
        |line: &dyn Fn(&Entry) -> String| entries.iter().map(line).collect::<Vec<_>>().join("\n");
    let map = |process: String, (_, kind, f, value): &Entry| {
        format!("{{:process {process}, :type :{kind}, :f :{f}, :value {}}}", edn(value))
    };
    let maps = lines(&|entry| map(entry.0.to_string(), entry));
    let row =
        |(process, kind, f, value): &Entry| format!("{process}\t:{kind}\t:{f}\t{}", edn(value));
    let log = |prefix: &str| {
        let rows = lines(&|entry| format!("{prefix}{}", row(entry)));
        format!(
            "INFO  jepsen.core - Running test\n{prefix}:nemesis\t:info\t:start\t\"Cut off [\n\tat clojure.lang.AFn.run\n{rows}\n {{:process 3,\n :type :ok :f :read}}"
        )
    };
    vec![
        objects.iter().map(Value::to_string).collect::<Vec<_>>().join("\n"),
        json!(objects).to_string(),
        format!("\u{feff}{:#}\n\n", json!(objects)).replace('\n', "\r\n"),
        format!("{:#}", json!(objects)),
        format!("; a comment\n[{maps}]"),
        format!("#_{{:process 9}} ({maps})").replace('\n', "\r"),
        lines(&|entry| map(format!(":client-{}", entry.0), entry)),
        maps,
        lines(&row),
        lines(&row).replace('\t', "   ").replace('\n', "\r\n"),
        log("INFO  jepsen.util - "),
        log("INFO [2023-10-08 18:08:39,970] jepsen worker 1 - jepsen.util "),
        log("2024-01-01 10:00:00,000{GMT}\tINFO\t[jepsen worker 1] jepsen.print: "),
    ]
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: test_tier::pick(6, 200),
        rng_seed: RngSeed::Fixed(1),
        failure_persistence: None,
        ..ProptestConfig::default()
    })]

    /// Operations do not overlap, so a history is linearizable if each read finds the last write.
    #[test]
    #[ignore = "slow: tries many generated inputs"]
    fn all_formats_agree(
        rounds in prop::collection::vec((0..3_u64, 1..4_u64, prop::bool::weighted(0.2)), 1..5),
        is_keyed: bool,
    ) {
        let mut entries: Vec<Entry> = Vec::new();
        for &(process, written, is_wrong) in &rounds {
            let value = |value: Value| if is_keyed { json!([process, value]) } else { value };
            entries.extend(["invoke", "ok"].map(|kind| (process, kind, "write", value(json!(written)))));
            let swap = value(json!([written, written + 1]));
            entries.extend(["invoke", "ok"].map(|kind| (process, kind, "cas", swap.clone())));
            entries.push((process, "invoke", "read", value(Value::Null)));
            entries.push((process, "ok", "read", value(json!(written + u64::from(!is_wrong)))));
        }
        let expected = i32::from(rounds.iter().any(|(.., is_wrong)| *is_wrong));
        for text in formats(&entries) {
            let output = check(&text);
            prop_assert_eq!((output.status, &*output.stderr), (expected, ""), "{}", text);
        }
    }
}

#[test]
fn rejects_history_without_operations() {
    let faults = [
        "{:process :nemesis, :type :invoke, :f :start}",
        r#"{"process":"nemesis","type":"info","f":"start"}"#,
        ":nemesis\t:info\t:start\tnil",
        "INFO  jepsen.core - Everything looks good!",
        "; nothing\n",
    ];
    for text in formats(&[]).iter().map(String::as_str).chain(faults) {
        check(text).assert_error("No client operation was found");
    }
}

#[test]
fn rejects_malformed_histories() {
    let invoke = r#"{"process":0,"type":"invoke","f":"read"}"#;
    for (text, reason) in [
        (&*format!("[{invoke},"), "Line 1: the array is not closed"),
        (
            &format!("[{invoke},\n{{\"process\":\n0,,}}]"),
            "Line 2: expected a JSON object: key must be a string at line 3, column 3",
        ),
        (
            &format!("```json\n{invoke}\n```"),
            "Line 1: expected a JSON object, not “```json”. Remove",
        ),
        (
            &format!("{invoke}\n// Mine"),
            "Line 2: expected a JSON object, not “// Mine”. Remove comments",
        ),
        ("[{:process 0 :type :invoke :f :read}", "Line 1: the list is not closed"),
        ("{:process 0 :type :invoke :f :txn :value []}", "unknown operation “txn”"),
        ("{:process :a :type :invoke :f :add :value 1}", "unknown operation “add”"),
        ("{:process 0 :type :invoke :f}", "a key of a map has no value"),
        ("0\t:invoke\t:read\tnil\n0\t:okay\t:read\t2", "Line 2: unknown type “okay”"),
        ("0\t:invoke\t:read\tnil\n0\t:ok\t:read", "Line 2: expected a process, a type"),
        ("0\t:invoke\t:read\tnil\n\t:ok\t:read\t2", "Line 2: expected a process, a type"),
        ("0 :invoke :read nil\nO :ok :read 2", "Line 2: process \"O\" completes"),
        (
            "0 :invoke :read nil\n{:process 0 :type :ok :f :read :value 2}",
            "Line 2: expected a process",
        ),
        ("0 :invoke :read nil\nINFO jepsen.core - 0 :ok :read 2", "Line 2: expected a process"),
        ("0 :invoke :read nil\n> 0 :ok :read 2", "Line 2: expected a process"),
        ("0 :invoke :write hello world", "Line 1: unexpected “world” after the value"),
        ("0,invoke,read,", "Line 1: unknown format"),
        ("0 :invoke :write [1 2]\n0 :ok :write [1 2]\n0 :invoke :read nil", "Line 3: either all"),
    ] {
        check(text).assert_error(reason);
    }
}

#[test]
#[ignore = "slow: tries many generated inputs"]
fn reads_all_edn_in_ignored_fields() {
    let values = r#"
        "caf\u00e9 \f\b \ud83d\ude00 \" \\"
        "refused (n1 ; #"
        [12N 1.5M -1e-3 +7 22/7 0x1f 123456789012345678901234567890N ##NaN ##-Inf]
        [\a \newline \u00e9 \( \" \; \\ \,]
        #{1 "1" :a/b a.b/c <= nil true}
        {[1 2] {nil ()} 3 #_ #_ 4 5 6}
        #inst "1985-04-12T23:20:50.52Z"
        #object[java.lang.Object 0x5e9f "x"]
        #:a{:b #'c/d :e #"\d+"}
    "#;
    for value in values.trim().lines() {
        let round = format!(
            "{{:process 0 :type :invoke :f :read}}\n{{:process 0 :error {value} :type :ok :f :read :value READ}}\n"
        );
        let history = round.repeat(300);
        assert_eq!(check(&history.replace("READ", "nil")).status, 0, "{value}");
        assert!(check(&history.replace("READ", "2")).stdout.contains("\nline 2: "), "{value}");
    }
}

#[test]
fn compares_edn_values() {
    for (written, read, status) in [
        ("12N", "12", 0),
        ("1.5M", "1.5", 0),
        (r#""\u00e9\ud83d\ude00""#, "\"é\u{1f600}\"", 0),
        ("#{1 2}", "#{2 1}", 0),
        ("#{1 2}", "#{1 3}", 1),
        ("1", "\"1\"", 1),
        ("123456789012345678901234567890N", "123456789012345678901234567891N", 1),
    ] {
        let history = format!(
            "0 :invoke :write {written}\n0 :ok :write {written}\n0 :invoke :read nil\n0 :ok :read {read}"
        );
        assert_eq!(check(&history).status, status, "{written} {read}");
    }
}

#[test]
fn suggests_initial_flag_for_zero_register() {
    let read = "0 :invoke :read nil\n0 :ok :read 0\n";
    for history in [read, "0 :invoke :cas [0 1]\n0 :ok :cas [0 1]\n"] {
        let hint = "Keys start as null. If they start as 0, add --initial 0\n";
        assert_eq!(check(history).stderr, hint);
        let arguments = ["check-history", "-", "--model", "register", "--initial", "0"];
        assert_eq!(synod(&arguments, history).status, 0);
    }
    let stale = check(&format!("0 :invoke :write 1\n0 :ok :write 1\n{read}"));
    assert_eq!((stale.status, &*stale.stderr), (1, ""));
}

#[test]
fn names_entry_within_shared_line() {
    let entries = [
        r#"{"process":"nemesis","type":"info","f":"start"}"#,
        r#"{"process":0,"type":"invoke","f":"read"}"#,
        r#"{"process":0,"type":"ok","f":"read","value":7}"#,
    ];
    let json = format!("[{}]", entries.join(","));
    let edn = "[{:process :nemesis :type :info :f :start} {:process 0 :type :invoke :f :read} \
               {:process 0 :type :ok :f :read :value 7}]";
    for history in [&json, edn] {
        check(history).assert_prints(
            "line 1, entry 3: process 0, read returned 7, invoked on line 1, entry 2",
        );
        check(&history.replace("invoke", "call")).assert_error("Line 1: in entry 2, unknown type");
    }
}
