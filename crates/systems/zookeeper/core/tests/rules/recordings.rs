//! Checks that the recordings of a real ZooKeeper are transcribed with their results unchanged.
//! `crates/cli/tests/replay.rs` replays them on a simulated ensemble, and
//! `crates/systems/RECORDINGS.md` describes the format.

use serde_json::Value;

const SEQUENCE: &str = include_str!("../recordings/sequence.jsonl");
const ERRORS: &str = include_str!("../recordings/errors.jsonl");
const WATCHES: &str = include_str!("../recordings/watches.jsonl");
/// The original recording, which describes operations in prose and omits their setup.
const ORIGINAL: &str = include_str!("../recordings/zookeeper-3.8.0.original.jsonl");

fn lines(text: &str) -> impl Iterator<Item = Value> {
    text.lines().map(|line| serde_json::from_str(line).expect("a line is JSON"))
}

#[test]
fn transcription_matches_original() {
    let transcribed: Vec<(&str, Value)> =
        [("sequence", SEQUENCE), ("errors", ERRORS), ("watches", WATCHES)]
            .into_iter()
            .flat_map(|(case, text)| lines(text).skip(1).map(move |line| (case, line)))
            .filter(|(_, line)| line.get("recorded").is_some())
            .collect();
    let original: Vec<Value> = lines(ORIGINAL).collect();
    assert_eq!((transcribed.len(), original.len()), (30, 30));
    for ((case, line), expected) in transcribed.iter().zip(&original) {
        assert_eq!(*case, expected["case"]);
        assert_eq!(line["recorded"], expected["op"]);
        let result = line.get("result").or_else(|| line.get("events")).expect("a result or events");
        assert_eq!(*result, expected["result"], "{}", expected["op"]);
    }
}
