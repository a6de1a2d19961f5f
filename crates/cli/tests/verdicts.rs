//! A check that did not do what it was asked has no verdict, and a correct run is never blamed.

use crate::common::{Folder, synod};

#[test]
fn script_that_does_not_happen_has_no_verdict() {
    for (system, action, reason) in [
        ("raft", "at = '1ms', do = 'crash node1'", "Unknown node “node1”"),
        ("zookeeper", "when = 'c1 leads', do = 'crash c1'", "waits for “c1 leads”"),
        ("zookeeper", "at = '1ms', do = 'c1 set /a'", "set needs data"),
    ] {
        let file = format!("system = '{system}'\nuntil = '10ms'\naction = [{{ {action} }}]");
        let text = synod(&["run", "-"], &file).assert_status(2).stdout;
        let verdict = text.lines().find(|line| line.starts_with("No verdict.")).expect(&text);
        assert!(verdict.contains(reason) && !text.contains(" hold;"), "{text}");
        assert_eq!(synod(&["run", "-", "--json"], &file).json()["verdict"], "no verdict");
    }
}

#[test]
fn every_command_has_to_happen() {
    for (action, reason) in [
        ("at = '1ms', do = 'restart s1'", "is refused"),
        (
            "at = '1ms', do = 'crash s1; timeout s1 heard by s2'",
            "“timeout s1 heard by s2” is refused",
        ),
        ("at = '1s', do = 'crash s1'", "comes after the end"),
        ("when = 'leader elected', do = 'crash leader'", "does not happen"),
    ] {
        for expect in ["", "expect = 'holds'"] {
            let file =
                format!("system = 'raft'\nuntil = '10ms'\n{expect}\naction = [{{ {action} }}]");
            let report = synod(&["run", "-", "--json"], &file).assert_status(2).json();
            assert!(report["no_verdict_because"].as_str().unwrap().contains(reason), "{report}");
        }
    }
}

#[test]
fn move_that_waits_for_its_timer_has_a_verdict() {
    let file = r#"system = "javascript"
        until = "10ms"
        config = { workload = "election", progress = "off" }
        action = [{ at = "1ms", do = "timeout s1 election heard by s2" }]
        program.file = [{ text = 'function onStart(node) { node.setTimer("election", 99); } function onTimer() {}' }]"#;
    assert_eq!(synod(&["run", "-"], file).assert_status(0).stderr, "");
}

#[test]
fn violation_outranks_a_refused_command() {
    let file = "system = 'raft'\nconfig = { servers = 3, bug = 'second-vote' }\naction = [\n\
        { at = '1us', do = 'restart s1' },\n\
        { at = '2us', do = 'timeout s1 heard by s2; timeout s3 heard by s2' }]";
    synod(&["run", "-"], file).assert_status(1);
}

#[test]
fn only_expect_demands_every_stop() {
    let file =
        "system = 'raft'\nuntil = '10ms'\naction = [{ when = 'leader elected', say = 'Now.' }]";
    synod(&["run", "-"], file).assert_status(0);
    synod(&["run", "-"], &format!("{file}\nexpect = 'holds'")).assert_status(2);
}

#[test]
fn only_the_script_itself_is_held_against_a_run() {
    let crash = "action = [{ at = '1s', do = 'crash s1' }]";
    let task = "action = [{ at = '1ms', ask = 'Task: Elect.' }, { when = 'leader elected', do = 'crash leader', pause = true }]";
    for (fields, options) in [
        (format!("until = '2s'\nexpect = 'holds'\n{crash}"), &["--until", "1ms"][..]),
        (format!("until = '1ms'\n{crash}"), &["--until", "2ms"]),
        (format!("{crash}\nmoment = {{ at = '1ms', digest = '0000' }}"), &[]),
        (format!("until = '1100ms'\n{crash}\nsuspension = {{ at = '1ms' }}"), &[]),
        (format!("until = '10ms'\n{task}"), &[]),
        ("until = '10ms'\nintervention = [{ at = '1ms', do = 'restart s1' }]".to_owned(), &[]),
    ] {
        let arguments = [&["run", "-"], options].concat();
        synod(&arguments, &format!("system = 'raft'\n{fields}")).assert_status(0);
    }
}

#[test]
fn missed_violation_is_no_success() {
    let file = "system = 'raft'\nuntil = '10ms'\nexpect = 'violates Election Safety'";
    let message = "Expected a violation of Election Safety";
    synod(&["run", "-"], file).assert_status(1).assert_prints(message);
    synod(&["run", "-", "--until", "1ms"], file).assert_status(2).assert_prints(message);
}

#[test]
fn model_check_that_is_cut_off_has_no_verdict() {
    for limit in ["--max-states", "--max-depth"] {
        synod(&["model-check", "raft", limit, "3"], "")
            .assert_status(2)
            .assert_prints("No verdict");
    }
}

#[test]
fn history_leaves_out_a_key_whose_write_it_lacks() {
    let run = "system = 'etcd'\nuntil = '5s'\naction = [\n\
        { at = '3s', do = 'c1 put a 1; c1 put z 1' },\n\
        { at = '3500ms', do = 'c1 del a --prefix' },\n\
        { at = '4s', do = 'c1 get a' }]";
    let history = synod(&["history", "-"], run).assert_status(0);
    history.assert_stderr("leaves out “a”");
    assert!(history.stdout.contains("\"z\""), "{}", history.stdout);
    synod(&["check-history", "-", "--model", "kv"], &history.stdout).assert_status(0);
}

#[test]
fn zookeeper_stores_what_its_real_client_would() {
    let run = r#"system = "zookeeper"
        until = "3s"
        action = [
            { at = "1s", do = 'c1 create /a "x    y"' },
            { at = "1.3s", do = "c1 get /a" },
            { at = "1.6s", do = "c1 set /a two 0" },
            { at = "1.9s", do = "c1 get /a" },
        ]"#;
    let report = synod(&["run", "-", "--json"], run).assert_status(0).json();
    let outputs = [1, 3].map(|index| &report["console"][index]["output"]);
    assert_eq!(outputs, ["“x    y”, version 0", "“two”, version 1"]);
}

#[test]
fn javascript_that_the_sandbox_lacks_has_no_verdict() {
    for (code, name) in [
        ("try { new WeakRef({}); } catch {}", "WeakRef"),
        ("new URLSearchParams('a=1');", "URLSearchParams"),
        ("Date.parse('Jan 5 2020');", "Jan 5 2020"),
        ("new Date('5 January 2020');", "5 January 2020"),
        ("Array.fromAsync([]);", "Array.fromAsync"),
    ] {
        let code = format!("function onRequest() {{ {code} }}");
        let folder = Folder::new("lacking", &[("node.js", &code)]);
        let output = folder.synod("fuzz --node node.js --workload echo --seeds 1..2");
        output.assert_status(2).assert_prints(name);
    }
}

#[test]
fn program_for_maelstrom_gets_its_rules_in_a_scenario() {
    let run = |key: &str| format!("{key} = 'javascript'\n[[program.file]]\ntext = 'process.stdin'");
    synod(&["show", "-"], &run("system")).assert_prints("maelstrom-rules = \"on\"");
    let destructured = run("system").replace("process.stdin", "const { stdin } = process");
    synod(&["show", "-"], &destructured).assert_prints("maelstrom-rules = \"on\"");
    let stored = synod(&["show", "-"], &run("lab")).assert_status(0).stdout;
    assert!(!stored.contains("maelstrom-rules"), "{stored}");
    assert_eq!(synod(&["show", "-"], &stored).stdout, stored);
}

#[test]
fn violation_with_another_seed_is_named() {
    let file = "system = 'raft'\nuntil = '3s'\nnetwork = { loss = 300 }\n\
        config = { servers = 4, bug = 'half-quorum' }";
    synod(&["run", "-"], file).assert_status(0);
    let text = synod(&["run", "-", "--seeds", "3"], file).assert_status(1);
    text.assert_prints("All 9 hold with this seed").assert_prints("--seed 2");

    let report = synod(&["run", "-", "--seeds", "3", "--json"], file).json();
    assert_eq!(report["verdict"], "violated");
    let named = report["seed_violations"].as_array().unwrap();
    for seed in 1..=3 {
        let alone = synod(&["run", "-", "--seed", &seed.to_string()], file);
        assert_eq!(named.iter().any(|it| it["seed"] == seed), alone.status == 1, "{seed}");
    }
}

#[test]
fn node_that_answers_nothing_has_no_verdict() {
    let echo = "function onRequest(node, request) { node.reply(request, { echo: request.echo }); }";
    let files = [("mute.js", "function onRequest() {}"), ("empty.js", ""), ("echo.js", echo)];
    let folder = Folder::new("mute", &files);
    let run = |options: &str| folder.synod(&format!("run --until 1s --node {options}"));
    for options in ["mute.js", "empty.js"] {
        let output = run(&format!("{options} --workload echo")).assert_status(2);
        output.assert_prints("No verdict. No request has been answered");
    }
    run("mute.js --workload broadcast").assert_status(2);
    run("mute.js --workload echo --set progress=off").assert_status(0);
    run("echo.js --workload echo").assert_status(0);
}

#[test]
fn cluster_without_clients_owes_no_progress() {
    let arguments = ["fuzz", "raft", "--seeds", "0..3", "--set", "clients=0", "--json"];
    let report = synod(&arguments, "").assert_status(0).json();
    assert_eq!(report["expected_violations"]["Progress"], 3);
}

const IDS: &str = r#"exercise = 1
title = "Ids"
[[step]]
title = "Ids"
workload = "unique-ids"
task = "Make them unique."
config = { servers = 2, settle = "1s" }
starter = "function onRequest() {}"
"#;

/// It forgets its counter in a crash.
const COUNTER: &str = "let count = 0;
function onRequest(node, request) { node.reply(request, { id: `${node.id}-${++count}` }); }";

const COUNTER_FOR_MAELSTROM: &str = r#"let count = 0;
require("readline").createInterface({ input: process.stdin }).on("line", (line) => {
  const { src, dest, body } = JSON.parse(line);
  const reply = { type: `${body.type}_ok`, in_reply_to: body.msg_id };
  if (body.type === "generate") reply.id = `${dest}-${++count}`;
  console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
});"#;

/// The verdict and the points of each submission.
fn grades(checks: &str, class: &[(&str, &str)], options: &str) -> Vec<String> {
    let exercise = format!("{IDS}{checks}");
    let folder = Folder::new("verdicts", &[&[("ids.toml", exercise.as_str())], class].concat());
    let table =
        folder.synod(&format!("grade ids.toml class --json{options}")).assert_status(0).json();
    let rows = table["submissions"].as_array().unwrap().iter();
    rows.map(|row| format!("{} {}", row["verdict"].as_str().unwrap(), row["points"])).collect()
}

#[test]
#[ignore = "slow: grades classes"]
fn one_bug_has_one_grade_and_never_full_points() {
    let class = [("class/a.js", COUNTER), ("class/b.js", COUNTER_FOR_MAELSTROM)];
    assert_eq!(grades("points = 10", &class, " --seeds 1..4"), ["failed 0"; 2]);
    let free = "random = [{ seeds = 1, points = 10 }, { faults = ['crashes'], seeds = 5 }]";
    assert_eq!(grades(free, &class, ""), ["failed 9"; 2]);
}

#[test]
#[ignore = "slow: grades classes"]
fn draft_beside_the_answer_waits_for_main() {
    let class = [("class/a/main.js", "function onRequest(node) {}"), ("class/a/final.js", COUNTER)];
    let checks = "random = [{ seeds = 1, points = 10 }]";
    assert_eq!(grades(checks, &class, ""), ["no verdict 0"]);
    assert_eq!(
        grades(checks, &class, " --main none.js --main final.js --main main.js"),
        ["passed 10"]
    );
}

#[test]
fn starter_has_no_solution_of_an_earlier_step() {
    let exercise = format!(
        "{IDS}solution = 'secret()'\n[[step]]\ntitle = 'On'\nworkload = 'echo'\ntask = 'Go on.'"
    );
    let folder = Folder::new("starter", &[("ids.toml", &exercise)]);
    let starter = folder.synod("exercises ids.toml --step 2").assert_status(0).stdout;
    assert!(starter.contains("onRequest") && !starter.contains("secret"), "{starter}");
}
