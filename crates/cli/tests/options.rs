//! An option has its effect, or is refused, or gets a warning.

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

/// A command that succeeds, and the options in it that have no effect.
const IGNORED: &[(&str, &[&str])] = &[
    ("run duel --until 1ms --slide", &["--slide"]),
    (
        "run duel --until 1ms --console --max-step-time 1s --max-time 1s",
        &["--console", "--max-step-time", "--max-time"],
    ),
    (
        "run deck.toml --invariants --console --max-time 1s",
        &["--invariants", "--console", "--max-time"],
    ),
    ("run --node ids.js --workload unique-ids --until 1ms --step 1", &["--step"]),
    (
        "run --node ids.js --workload unique-ids --until 1ms --set workload=echo",
        &["--set workload"],
    ),
    ("show code.toml --node ids.js --workload echo --set workload=unique-ids", &["--workload"]),
    ("history introduction --until 1ms --max-time 1s", &["--max-time"]),
    ("why duel --at 1ms --slide --max-step-time 1s", &["--slide", "--max-step-time"]),
    ("link duel --slide --no-notes", &["--slide", "--no-notes"]),
    ("link exercise.toml --no-notes", &["--no-notes"]),
    ("show duel --slide", &["--slide"]),
    ("draw first-lock --at 1ms --logs --max-time 1s", &["--logs", "--max-time"]),
    (
        "draw duel --at 1ms --view sequence --format mermaid --theme dark --size 480x300",
        &["--theme", "--size"],
    ),
    ("draw duel --at 1ms --view sequence --format shiviz --theme light", &["--theme"]),
    ("export deck.toml -o site --max-time 1s", &["--max-time"]),
    ("exercises --types --step 1", &["--step"]),
    ("check-history history.jsonl --model mutex --initial 0", &["--initial"]),
    ("model-check paxos --max-depth 1 --servers 2 --set servers=3", &["--set servers"]),
    (
        "fuzz paxos --seeds 0..1 --workload echo --problem ids.js --crashes --save run.toml",
        &["--workload", "--problem", "--crashes", "--save"],
    ),
    (
        "fuzz paxos --seeds 0..1 --exercise raft --step 1 --console --max-step-time 1s --max-time 1s",
        &["--exercise", "--step", "--console", "--max-step-time", "--max-time"],
    ),
    (
        "fuzz paxos --seeds 1..2 --bug acceptor-forgets --write bugs.md --set bug=none",
        &["--write", "--set bug"],
    ),
    (
        "fuzz --node ids.js --exercise exercise.toml --write bugs.md --seeds 0..2 --crashes",
        &["--write", "--seeds", "--crashes"],
    ),
    (
        "fuzz --node ids.js --exercise exercise.toml --extra-seeds-from 9 --save run.toml --console",
        &["--extra-seeds-from", "--save", "--console"],
    ),
    ("grade exercise.toml class --seeds 0..2 --crashes", &["--seeds", "--crashes"]),
    ("grade exercise.toml class --extra-seeds-from 9 --max-time 1min", &["--extra-seeds-from"]),
    // The same options, where they have their effect.
    ("run --node ids.js --workload unique-ids --until 1ms --console --max-time 1min", &[]),
    ("run duel --until 1ms --invariants", &[]),
    ("show code.toml --node ids.js --set workload=echo", &[]),
    ("show paxos --slide duel", &[]),
    ("link deck.toml --no-notes", &[]),
    ("draw duel --at 1ms --logs --theme dark --size 480x300", &[]),
    ("draw duel --at 1ms --view sequence --format mermaid", &[]),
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

fn ignored(output: &Output) -> Vec<&str> {
    let warnings = output.stderr.lines().filter_map(|line| line.strip_prefix("synod: warning: "));
    warnings.filter_map(|warning| Some(warning.split_once(" has no effect, because ")?.0)).collect()
}

#[test]
#[ignore = "slow: starts the command many times"]
fn option_without_effect_gets_a_warning() {
    let folder = folder();
    let mut wrong = Vec::new();
    for (line, expected) in IGNORED {
        let output = folder.synod(line);
        if output.status != 0 || ignored(&output) != *expected {
            wrong.push(format!("{line}\nexit status {}\n{}", output.status, output.stderr));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn unused_setting_gets_a_warning() {
    let cases = [
        ("show --node ids.js --workload unique-ids --set values=with-zero", "values"),
        ("model-check redis --max-depth 1 --set deployment=single --set quorum=2", "quorum"),
        ("fuzz redis --seeds 0..1 --set deployment=single --set quorum=2", "quorum"),
    ];
    let folder = folder();
    for (line, key) in cases {
        folder.synod(line).assert_status(0).assert_stderr(&format!("“{key}” has no effect with"));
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
