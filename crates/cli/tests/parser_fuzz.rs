//! Whatever comes in a file, the answer is a run, a result or a sentence, and it comes soon.
//!
//! The files are real ones in which some places were changed.

#![expect(clippy::disallowed_types, reason = "an answer must come soon")]

use std::time::{Duration, Instant};

use lab::history::{self, BadLine};
use lab::linear::Model;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;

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

/// What stands in a place that was changed.
const PIECES: &[&str] = &[
    "",
    "\"",
    "'",
    "”",
    "[",
    "]]",
    "{",
    "}",
    "=",
    ",",
    "\n",
    "\r",
    "\t",
    "\0",
    "\u{feff}",
    "0",
    "-1",
    "1e99",
    "18446744073709551616",
    "99999999999h",
    "null",
    "true",
    "é",
    "🎉",
    "s9",
    "c1",
    "all",
    "#",
    "//",
];

/// A text in which one to six places were changed: each is cut out, doubled, or has something else.
fn changed(samples: &'static [&'static str]) -> impl Strategy<Value = String> {
    let edit = (any::<prop::sample::Index>(), 0..12_usize, prop::sample::select(PIECES), 0..3_u8);
    let edits = prop::collection::vec(edit, 1..7);
    (prop::sample::select(samples), edits).prop_map(|(sample, edits)| {
        let mut letters: Vec<char> = sample.chars().collect();
        for (place, length, piece, kind) in edits {
            let from = place.index(letters.len() + 1);
            let to = (from + length).min(letters.len());
            let old: Vec<char> = letters[from..to].to_vec();
            let new = match kind {
                0 => Vec::new(),
                1 => [old.clone(), old].concat(),
                _ => piece.chars().collect(),
            };
            letters.splice(from..to, new);
        }
        letters.into_iter().collect()
    })
}

/// The most time for one file.
const SOON: Duration = Duration::from_secs(10);

proptest! {
    #![proptest_config(ProptestConfig {
        failure_persistence: None,
        rng_seed: RngSeed::Fixed(23),
        ..ProptestConfig::with_cases(400)
    })]

    #[test]
    fn a_scenario_opens_or_says_why_not(text in changed(SCENARIOS)) {
        let began = Instant::now();
        match run_format::read(&text) {
            Err(why) => prop_assert!(!why.is_empty()),
            Ok(run) => {
                let again = run_format::read(&run_format::file::write(&run));
                prop_assert_eq!(again.as_ref(), Ok(&run), "what is written is read again");
                let system = catalog::find(&run.lab);
                if let Some(Err(why)) = system.map(|system| (system.open)(&run)) {
                    prop_assert!(!why.to_string().is_empty());
                }
            }
        }
        prop_assert!(began.elapsed() < SOON);
    }

    #[test]
    fn a_recording_is_played_or_the_line_is_named(text in changed(RECORDINGS)) {
        let began = Instant::now();
        let replay = catalog::find("zookeeper").and_then(|system| system.replay);
        if let Err(bad) = replay.expect("ZooKeeper plays recordings")(&text) {
            prop_assert!(0 < bad.line && !bad.why.is_empty());
        }
        prop_assert!(began.elapsed() < SOON);
    }

    #[test]
    fn a_history_is_judged_or_the_line_is_named(text in changed(&[HISTORY])) {
        let began = Instant::now();
        match history::read(&mut text.as_bytes(), Model::Kv) {
            Ok(_) => {}
            Err(BadLine::Wrong { line, why }) => prop_assert!(0 < line && !why.is_empty()),
            Err(BadLine::Unreadable(why)) => panic!("{why}"),
        }
        prop_assert!(began.elapsed() < SOON);
    }
}

const HISTORY: &str = r#"{"process":0,"type":"invoke","f":"put","key":"z","value":"0"}
{"process":1,"type":"invoke","f":"cas","key":"x","value":["0","1"]}
{"process":0,"type":"ok","f":"put","key":"z","value":"0"}
{"process":0,"type":"invoke","f":"get","key":"z","value":null}
{"process":1,"type":"fail","f":"cas","key":"x","value":["0","1"]}
{"process":0,"type":"info","f":"get","key":"z","value":null}
"#;
