//! An option has its effect, or is refused before anything runs.

use run_format::Setting;

use crate::common::{Folder, Output};

const IDS: &str = "let count = 0;
function onRequest(node, request) { node.reply(request, { id: `${node.id}-${++count}` }); }";

/// Its only check is a schedule.
const EXERCISE: &str = r#"exercise = 1
title = "Ids"
[[step]]
title = "Answer"
workload = "unique-ids"
task = "Answer each request."
starter = "// Your code."
[[step.schedule]]
title = "One request"
config = { servers = 1, requests = 0 }
action = [{ repeat = "c1 generate to s1", until = "c1 ok 1" }]
"#;

const DECK: &str = r#"deck = 1
title = "Talk"
[[slide]]
title = "Welcome"
notes = "Say hello."
"#;

const HISTORY: &str = r#"{"process":0,"type":"invoke","f":"acquire"}
{"process":0,"type":"ok","f":"acquire"}
"#;

/// A command that succeeds, and options that would have no effect on it.
const CASES: &[(&str, &[&str])] = &[
    ("run duel --until 1ms --invariants", &["--slide", "--slide 1"]),
    ("run deck.toml", &["--invariants", "--console", "--seed 1"]),
    (
        "run --node ids.js --workload unique-ids --until 300ms --console --max-time 1min",
        &["--step 1", "--set workload=echo", "--set values=with-zero"],
    ),
    ("show code.toml --node ids.js --set workload=unique-ids", &["--workload echo"]),
    ("why duel --at 1ms", &["--slide"]),
    ("link duel", &["--slide", "--notes"]),
    ("link exercise.toml", &["--notes"]),
    ("link deck.toml --notes", &[]),
    ("show paxos --slide duel", &[]),
    ("draw first-lock --at 1ms", &["--logs"]),
    ("draw duel --at 1ms --logs --theme dark --size 480x300", &[]),
    ("draw duel --at 1ms --view sequence --format mermaid", &["--theme light", "--size 480x300"]),
    ("exercises --types", &["--step 1"]),
    ("check-history history.jsonl --model mutex", &["--initial 0"]),
    ("model-check raft --servers 1 --bug half-quorum", &["--set servers=3", "--set bug=none"]),
    (
        "fuzz paxos --seeds 0..1",
        &[
            "--workload echo",
            "--problem ids.js",
            "--crashes",
            "--save run.toml",
            "--exercise raft",
            "--step 1",
            "--console",
            "--max-step-time 1s",
            "--max-time 1s",
            "--write bugs.md",
        ],
    ),
    ("fuzz paxos --seeds 1..2 --bug acceptor-forgets", &["--write bugs.md", "--set bug=none"]),
    ("fuzz redis --seeds 0..1 --set deployment=single", &["--set quorum=2"]),
    (
        "fuzz --node ids.js --exercise exercise.toml",
        &["--write bugs.md", "--seeds 0..2", "--crashes", "--extra-seeds-from 9"],
    ),
    ("grade exercise.toml class --max-time 1min", &["--seeds 0..2", "--extra-seeds-from 9"]),
];

fn folder() -> Folder {
    let code = "system = \"javascript\"\n";
    let files = [
        ("ids.js", IDS),
        ("class/ada.js", IDS),
        ("code.toml", code),
        ("exercise.toml", EXERCISE),
        ("deck.toml", DECK),
        ("history.jsonl", HISTORY),
    ];
    Folder::new("options", &files)
}

#[test]
#[ignore = "slow: starts the command many times"]
fn option_without_effect_is_refused() {
    let folder = folder();
    for (line, options) in CASES {
        folder.synod(line).assert_status(0);
        for option in *options {
            let Output { status, stdout, stderr, .. } = folder.synod(&format!("{line} {option}"));
            assert_eq!((status, &*stdout), (2, ""), "{line} {option}: {stderr}");
        }
    }
}

#[test]
fn fuzz_refuses_invalid_settings() {
    let cases = [
        ("--set nonsense=1", "Setting “nonsense”: unknown key"),
        ("--bugs --set nonsense=1", "Setting “nonsense”: unknown key"),
        ("--set servers=99", "enter a whole number from 1 to 7"),
        ("--set servers=3 --set phase2-quorum=5", "5 exceeds the number of acceptors"),
    ];
    let folder = folder();
    for (options, message) in cases {
        folder.synod(&format!("fuzz paxos --seeds 0..1 {options}")).assert_error(message);
    }
}

#[test]
fn fuzz_with_disjoint_quorums_is_no_acquittal() {
    let folder = folder();
    let too_few = folder.synod("fuzz paxos --seeds 0..1 --set phase2-quorum=1").assert_status(0);
    too_few.assert_starts_with("No run violated an invariant, but that does not prove");

    let line = "fuzz paxos --seeds 0..20 --set phase1-quorum=1 --set phase2-quorum=1";
    let json = folder.synod(&format!("{line} --json")).json();
    assert_eq!(json["settings"]["phase2-quorum"], "1");
    let (runs, first) = (&json["expected_violations"]["Agreement"], &json["excused_runs"][0]);
    let seed = &first["seed"];
    let summary = format!("“Agreement” is violated in {runs} of 20 runs, first in seed {seed} ");
    folder.synod(line).assert_status(0).assert_starts_with(&summary);
    let replay = folder.synod(&format!("run --json {}", first["link"].as_str().unwrap()));
    assert_eq!(replay.json()["violation"]["invariant"], "Agreement");
}

#[test]
fn fuzz_draws_settings_that_suit_the_fixed_one() {
    // A system, a fixed setting, and another one that each run must then have.
    let cases = [
        ("redis", ["quorum", "2"], ["deployment", "sentinel"]),
        ("raft", ["reads", "lease"], ["check-quorum", "on"]),
        // These timeouts are shorter than the usual delays of a healed network.
        ("paxos", ["ballot-timeout", "10ms"], ["ballot-timeout", "10ms"]),
    ];
    let setting = |[key, value]: [&str; 2]| Setting { key: key.into(), value: value.into() };
    for (system, fixed, implied) in cases {
        let fuzzer = catalog::find(system).unwrap().fuzz.unwrap();
        for seed in 0..2 {
            let run = (fuzzer.run_with)(seed, None, &[setting(fixed)]).unwrap().run;
            assert_eq!(run.seed, seed);
            assert!(run.config.contains(&setting(fixed)), "{:?}", run.config);
            assert!(run.config.contains(&setting(implied)), "{:?}", run.config);
        }
    }
}
