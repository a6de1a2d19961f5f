//! Fuzzes the parsers with mutated real files. Each must return a result or an error message.

use playback::history::{self, HistoryError};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use verify::linearizability::Model;

const SCENARIOS: &[&str] = &[
    include_str!("../../systems/raft/model/scenarios/leader-crash.toml"),
    include_str!("../../systems/zookeeper/model/scenarios/two-leaders.toml"),
    include_str!("../../systems/pbft/model/scenarios/two-stories.toml"),
    include_str!("../../systems/multipaxos/model/scenarios/new-members.toml"),
];
const RECORDINGS: &[&str] = &[
    include_str!("../../systems/zookeeper/core/tests/recordings/errors.jsonl"),
    include_str!("../../systems/zookeeper/core/tests/recordings/watches.jsonl"),
];

/// The tokens that a mutation may insert, separated by spaces. The first one is empty.
const TOKENS: &str = " \" ' ” [ ]] { } = , \n \r \t \0 \u{feff} 0 -1 1e99 18446744073709551616 \
    99999999999h null true é 🎉 s9 c1 all # //";

/// A sample with one to six mutations. Each deletes, duplicates or replaces a short range.
fn mutated(samples: &'static [&'static str]) -> impl Strategy<Value = String> {
    let token = prop::sample::select(TOKENS.split(' ').collect::<Vec<_>>());
    let edit = (any::<prop::sample::Index>(), 0..12_usize, token, 0..3_u8);
    let edits = prop::collection::vec(edit, 1..7);
    (prop::sample::select(samples), edits).prop_map(|(sample, edits)| {
        let mut chars: Vec<char> = sample.chars().collect();
        for (position, length, token, kind) in edits {
            let from = position.index(chars.len() + 1);
            let to = (from + length).min(chars.len());
            let old: Vec<char> = chars[from..to].to_vec();
            let new = match kind {
                0 => Vec::new(),
                1 => [old.clone(), old].concat(),
                _ => token.chars().collect(),
            };
            chars.splice(from..to, new);
        }
        chars.into_iter().collect()
    })
}

proptest! {
    #![proptest_config(ProptestConfig {
        failure_persistence: None,
        rng_seed: RngSeed::Fixed(23),
        ..ProptestConfig::with_cases(400)
    })]

    #[test]
    #[ignore = "slow: tries many generated inputs"]
    fn mutated_scenario_opens_or_fails(text in mutated(SCENARIOS)) {
        match run_format::read(&text) {
            Err(reason) => prop_assert!(!reason.is_empty()),
            Ok(run) => {
                let reread = run_format::read(&run_format::file::write(&run));
                prop_assert_eq!(reread.as_ref(), Ok(&run), "a run round-trips");
                if let Err(reason) = catalog::open(&run) {
                    prop_assert!(!reason.is_empty());
                }
            }
        }
    }

    #[test]
    fn mutated_recording_replays_or_fails(text in mutated(RECORDINGS)) {
        let replay = catalog::find("zookeeper").and_then(|entry| entry.replay);
        if let Err(error) = replay.expect("ZooKeeper plays recordings")(&text) {
            prop_assert!(0 < error.line && !error.reason.is_empty());
        }
    }

    #[test]
    fn mutated_history_parses_or_fails(text in mutated(&[HISTORY])) {
        match history::read(&mut text.as_bytes(), Model::Kv) {
            Ok(_) => {}
            Err(HistoryError::Invalid { line, reason }) => prop_assert!(0 < line && !reason.is_empty()),
            Err(HistoryError::Unreadable(reason)) => panic!("{reason}"),
        }
    }
}

const HISTORY: &str = r#"{"process":0,"type":"invoke","f":"put","key":"z","value":"0"}
{"process":1,"type":"invoke","f":"cas","key":"x","value":["0","1"]}
{"process":0,"type":"ok","f":"put","key":"z","value":"0"}
{"process":0,"type":"invoke","f":"get","key":"z","value":null}
{"process":1,"type":"fail","f":"cas","key":"x","value":["0","1"]}
{"process":0,"type":"info","f":"get","key":"z","value":null}
"#;
