//! A user's own node on the command line: running, checking, grading and serving it.

use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::process::Stdio;

use catalog::user_node::{self, Workload};
use run_format::Program;
use serde_json::{Value, json};

use crate::common::{Folder, Output, synod};

const ECHO: &str =
    "function onRequest(node, request) {\n  node.reply(request, { echo: request.echo });\n}\n";
/// Repeats its ids after a restart.
const IDS: &str = "let count = 0;\nfunction onRequest(node, request) {\n  \
    node.reply(request, { id: node.id + count++ });\n}\n";
/// The same for Maelstrom, in two files.
const MAELSTROM: [(&str, &str); 2] = [
    (
        "node.js",
        "#!/usr/bin/env node\nconst reply = require('./lib/reply');\nlet count = 0;\n\
         require('readline').createInterface({ input: process.stdin }).on('line', (line) => {\n  \
         const request = JSON.parse(line);\n  reply(request, { id: request.dest + count++ });\n});\n",
    ),
    (
        "lib/reply.js",
        "module.exports = ({ src, dest, body }, fields) => console.log(JSON.stringify({ src: dest, \
         dest: src, body: { type: body.type + '_ok', in_reply_to: body.msg_id, ...fields } }));\n",
    ),
];

/// The check of a report that crashes servers.
fn crashes(report: &Value) -> &Value {
    report["checks"].as_array().unwrap().iter().find(|it| it["title"] == "Crashes").unwrap()
}

#[test]
fn link_reproduces_run() {
    let folder = Folder::new("link", &[("node.js", ECHO)]);
    let report = folder.synod("run --node node.js --workload echo --json").assert_status(0).json();
    let again = synod(&["run", report["link"].as_str().unwrap(), "--json"], "").json();
    assert_eq!((&again["digest"], &again["diverges"]), (&report["digest"], &Value::Null));
}

#[test]
#[ignore = "slow: starts the command, which runs JavaScript"]
fn idle_node_fails_every_workload() {
    let folder = Folder::new("idle", &[("node.js", "// Nothing yet.\n")]);
    for workload in Workload::NAMES {
        folder.synod(&format!("run --node node.js --workload {workload}")).assert_status(1);
    }
}

#[test]
fn unsupported_node_gets_no_verdict() {
    let folder = Folder::new("unsupported", &[("node.js", "require('lodash');")]);
    let output = folder.synod("fuzz --node node.js --workload echo --seeds 1..2").assert_status(2);
    output.assert_prints(r#"No verdict. s1 stopped at node.js:1: the npm package "lodash""#);
}

#[test]
#[ignore = "slow: starts the command, which runs JavaScript"]
fn unchecked_node_gets_no_verdict() {
    let folder = Folder::new("unchecked", &[("node.js", "function onRequest() {}")]);
    let line = "fuzz --node node.js --workload lin-kv --seeds 1..2 --set requests=0";
    let output = folder.synod(line).assert_status(2);
    output.assert_prints("No verdict. Progress was not checked: `requests` is 0");
    let report = folder.synod(&format!("{line} --json")).assert_status(2).json();
    assert_eq!((&report["passed"], &report["verdict"]), (&json!(false), &json!("no verdict")));
    assert!(report["no_verdict_because"].as_str().unwrap().contains("`requests` is 0"));
    assert_eq!(report["checks"][0]["status"], "no verdict");
    folder.synod(&format!("{line} --set progress=off")).assert_status(0);
}

#[test]
#[ignore = "slow: starts the command, which runs JavaScript"]
fn failure_names_node_file_and_line() {
    let files = [("node.js", "const f = require('./lib');\nf();"), ("lib/index.js", "\nnull.x;")];
    let folder = Folder::new("failure", &files);
    for command in ["run", "fuzz"] {
        let output =
            folder.synod(&format!("{command} --node node.js --workload echo")).assert_status(1);
        output.assert_prints(" stopped at lib/index.js:2").assert_prints("    null.x;");
    }
    let report = folder.synod("run --node node.js --workload echo --json").json();
    let source = json!({ "file": "lib/index.js", "line": 2, "kind": "failed" });
    assert_eq!(report["violation"]["source"], source);
}

#[test]
#[ignore = "slow: starts the command, which runs JavaScript"]
fn failure_names_its_first_wrong_step() {
    let folder = Folder::new("misstep", &[("node.js", "")]);
    let starter = folder.synod("exercises bug-two-leaders").stdout;
    folder.write("node.js", starter);
    let line = "fuzz --node node.js --exercise bug-two-leaders --seeds 1..2 --save run.toml";
    for line in [line, "run run.toml"] {
        folder
            .synod(line)
            .assert_status(1)
            .assert_prints("became the leader, although only 2 of 4 servers had voted for it")
            .assert_prints("was handling Vote from s")
            .assert_prints(", then countVote (node.js:")
            .assert_prints("changes role (a guess from the text of the code):");
    }
    let misstep = &folder.synod("run run.toml --json").json()["violation"]["misstep"];
    assert_eq!(misstep["suspect"]["path"][0]["name"], "onVote");
}

#[test]
#[ignore = "slow: starts the command, which runs JavaScript"]
fn failures_with_one_cause_are_told_once() {
    let folder = Folder::new("folded", &[("node.js", "")]);
    let starter = folder.synod("exercises raft/heartbeats").stdout;
    folder.write("node.js", starter);
    let line = "fuzz --node node.js --exercise raft/heartbeats --seeds 1..2";
    let output = folder.synod(&format!("{line} --save run.toml")).assert_status(1);
    assert_eq!(output.stdout.matches("First wrong step").count(), 1);
    output.assert_prints("These failures follow from it: The leader crashes, ");
    // The run names its step, whose starter tells which function is still to be written.
    folder.synod("run run.toml").assert_prints("function sendHeartbeats(node) {");

    let report = folder.synod(&format!("{line} --json")).json();
    let causes = [0, 1].map(|index| report["checks"][index]["failure"]["follows_from"].clone());
    assert_eq!(causes, [json!(null), json!(0)]);
}

#[test]
fn prints_type_file() {
    let output = synod(&["exercises", "--types"], "").assert_status(0);
    output.assert_starts_with(exercises::TYPES).assert_prints(exercises::PROBLEM_TYPES);
}

#[test]
fn imported_files_are_bundled() {
    let library = format!("export {ECHO}");
    let files = [("node.mjs", "export * from './lib/echo.js';"), ("lib/echo.js", &library)];
    Folder::new("import", &files).synod("run --node node.mjs --workload echo").assert_status(0);
}

#[test]
fn text_that_is_not_javascript_is_named() {
    let typed = ECHO.replace("(node,", "(node: SynodNode,");
    let damaged = ECHO.replace("node.reply", "\u{200b}node.reply");
    let folder = Folder::new("foreign", &[("typed.js", &typed), ("damaged.js", &damaged)]);
    let output = folder.synod("run --node typed.js --workload echo").assert_status(2);
    assert!(output.stderr.contains("typed.js:1: TypeScript"), "{}", output.stderr);
    folder.synod("run --node damaged.js --workload echo").assert_status(1).assert_prints("U+200B");
}

#[test]
fn failure_names_misspelt_handler() {
    let code = format!("function onStart() {{}}\n{}", ECHO.replace("onRequest", "onrequest"));
    let output =
        Folder::new("misspelt", &[("node.js", &code)]).synod("run --node node.js --workload echo");
    output
        .assert_status(1)
        .assert_prints("onRequest is missing, because line 2 spells it onrequest");
}

#[test]
#[ignore = "slow: starts the command, which runs JavaScript"]
fn checks_do_not_depend_on_threads() {
    let folder = Folder::new("threads", &[("node.js", IDS)]);
    let [one, two] = [1, 2].map(|jobs| {
        let line =
            format!("fuzz --node node.js --workload unique-ids --seeds 1..5 --json --jobs {jobs}");
        folder.synod(&line).assert_status(1).json()
    });
    assert_eq!(one, two);
    assert_eq!((&one["failed"], &one["passed"]), (&json!(1), &json!(false)));
    let failure = &crashes(&one)["failure"];
    let replay = synod(&["run", failure["link"].as_str().unwrap(), "--json"], "").assert_status(1);
    assert_eq!(replay.json()["violation"]["invariant"], failure["invariant"]);
}

#[test]
#[ignore = "slow: starts the command, which runs JavaScript"]
fn new_code_runs_beyond_old_failure() {
    let fixed = IDS.replace("count++", "Math.random()");
    let folder = Folder::new("replay", &[("node.js", IDS), ("fixed.js", &fixed)]);
    folder
        .synod("fuzz --node node.js --workload unique-ids --seeds 1..5 --save run.toml")
        .assert_status(1);
    folder
        .synod("run run.toml --node node.js")
        .assert_status(1)
        .assert_prints("VIOLATED Unique Ids");
    let old = folder.synod("run run.toml --json").json();
    let new = folder.synod("run run.toml --node fixed.js --json").assert_status(0).json();
    assert!(old["at_us"].as_u64() < new["at_us"].as_u64() && new["diverges"].is_null(), "{new}");
}

/// The engine recurses too for a getter, and needs the most stack in the build of `cargo run`.
#[test]
fn endless_recursion_is_reported() {
    let folder = Folder::new("recursion", &[("node.js", "({ get x() { return this.x; } }).x;")]);
    let output = folder.synod("run --node node.js --workload echo --set servers=1");
    output.assert_status(1).assert_prints("the code nested more than 400 function calls");
}

/// The engine recurses once for each proxy, and counts none of that.
#[test]
#[ignore = "slow: starts the command, which runs JavaScript"]
fn nested_data_does_not_abort() {
    let code = "let a = {}; for (let i = 0; i < 100000; i++) a = new Proxy(a, {}); a.x.y;";
    let folder = Folder::new("nested", &[("node.js", code)]);
    let node = "--node node.js --workload echo --set servers=1";
    folder.write("run.toml", folder.synod(&format!("show {node}")).stdout);
    for run in [node, "run.toml"] {
        let output = folder.synod(&format!("run {run} --max-memory 300 --json"));
        assert!(
            matches!(output.status, 1 | 2) && output.json().to_string().contains("s1"),
            "{run}"
        );
    }
}

#[test]
#[ignore = "slow: starts the command, which runs JavaScript"]
fn crashes_are_opt_in_for_maelstrom() {
    let folder = Folder::new("maelstrom", &MAELSTROM);
    let line = "fuzz --node node.js --workload unique-ids --seeds 1..5 --json";
    assert_eq!(crashes(&folder.synod(line).assert_status(0).json())["status"], "skipped");
    let with_crashes = folder.synod(&format!("{line} --crashes")).assert_status(1);
    assert_eq!(crashes(&with_crashes.json())["status"], "failed");
}

/// The release `6c36164c` wrote the link. Its program states no `src`, which passed then.
#[test]
#[ignore = "slow: starts the command, which runs JavaScript"]
fn maelstrom_rules_spare_stored_runs() {
    let link = "#s=3.B58CPVBLTsMwEI35iUYcgOUoq0QEd5-qsIYFLDhAZJxp6ja1g8ctiqqeix034RI9AXaaZjYzfu_5vbHvjvFK7ARJq1p3r80jWclXlMO3sevGiApQLk3E4uPtGbk5XgWMZfOIXU9Y9HsZ-WK-_T1HY7GITUa7n4vptDcqQDmCDRKJGgmWYoegDQRVLI0mB43SnpiDxa-tspgmFkUVwCTj0s8OX7RDuxAS0z0o3W5dAa010ntycpXScMhmcW_DjU6T_m4OaegZzJ9gHwOcsvYhOIdPU3Vw8JmvH-9vvBWW8KSeDUrTIG9MnfY8Oat0rRadj6-QfPpoUnhH17VY9CceRniApDRrv4DSpcW26UpnBn5DdamqfPiYHgqjX-WQ-ezwjH8IG2IY";
    let code =
        include_str!("../../systems/javascript/model/tests/workloads/programs/maelstrom/no-src.js");
    let folder = Folder::new("stored", &[("node.js", code)]);
    let stored = folder.synod(&format!("run {link} --json")).assert_status(0);
    assert_eq!(stored.json()["digest"], "a8dae2e7c4251fdd");
    folder.synod("run --node node.js --workload echo").assert_status(1);
}

#[test]
fn unsupported_code_is_not_wrong() {
    let folder = Folder::new("unsupported", &[("node.js", "require('uuid');")]);
    let run = folder.synod("run --node node.js --workload unique-ids").assert_status(2);
    assert!(run.stdout.contains("the npm package"));
    folder.synod("run --node node.js --workload kafka").assert_error("the closest workload");
}

#[test]
#[ignore = "slow: starts the command, which runs JavaScript"]
fn checks_exercise_file() {
    let exercise = "exercise = 1\ntitle = 'Echo'\n[[step]]\ntitle = 'Reply'\ntask = 'Reply.'\n\
        workload = 'echo'\nstarter_file = 'starter.js'\n[[step.random]]\nfaults = ['loss']\nseeds = 2\n";
    let files = [("echo.toml", exercise), ("starter.js", "// Start here.\n"), ("node.js", ECHO)];
    let folder = Folder::new("exercise", &files);
    folder.synod("exercises echo.toml").assert_prints("// Reply.\n\n// Start here.\n");
    folder.synod("fuzz --node starter.js --exercise echo.toml").assert_status(1);
    let report = folder.synod("fuzz --node node.js --exercise echo.toml --json").assert_status(0);
    assert_eq!(report.json()["exercise"], "echo/reply");
    folder.synod("run echo.toml").assert_error("This is an exercise");
}

#[test]
#[ignore = "slow: starts the command, which runs JavaScript"]
fn other_commands_take_code() {
    let folder = Folder::new("commands", &[("node.js", ECHO)]);
    let run = folder.synod("show --node node.js --workload echo --set servers=2").stdout;
    let in_deck = run.replace("\n[[", "\n[[slide.run.").replace("\n[c", "\n[slide.run.c");
    let in_deck = in_deck.replace("\n[n", "\n[slide.run.n");
    folder.write("deck.toml", format!("deck = 1\n[[slide]]\n[slide.run]\n{in_deck}"));
    folder.write("run.toml", run);
    for (line, text) in [
        ("why run.toml", "At "),
        ("draw run.toml", "<svg"),
        ("draw run.toml --view sequence --format mermaid --to 1s", "c1->>s"),
        ("run run.toml --trace -", "echo_ok"),
        ("run run.toml --metrics -", "time"),
        ("run run.toml --seeds 2", "Median of 2 seeds"),
        ("run deck.toml", "Failed: 0"),
        ("link run.toml", "#s=3."),
    ] {
        folder.synod(line).assert_status(0).assert_prints(text);
    }
    folder.synod("model-check javascript").assert_error("Model checking is not supported");
    folder.synod("shrink run.toml").assert_error("`synod fuzz --node` shrinks");
}

#[test]
fn comparison_shows_first_different_line() {
    user_node::install_engine(javascript_engine::execute);
    let run = |code| user_node::run(Program::new(code), Workload::Echo);
    let row =
        |values: [&str; 2]| vec![("Code, from node.js:2 on".to_owned(), values.map(str::to_owned))];
    for (codes, expected) in [
        (["a\nb\n", "a\nb\n"], Vec::new()),
        (["a\n  b\nc", "a\nx\ny"], row(["b", "x"])),
        (["a\n", "a\nb"], row(["–", "b"])),
    ] {
        assert_eq!(catalog::differences(codes.map(run).each_ref()), expected);
    }
}

#[test]
fn history_of_store_can_be_checked() {
    let store = "function onRequest(node, request) {\n  \
        node.reply(request, { value: -1 });\n}";
    let folder = Folder::new("history", &[("node.js", store)]);
    folder.synod("history --node node.js --workload lin-kv --out out.jsonl").assert_status(1);
    folder.synod("check-history out.jsonl --model kv").assert_status(1);
    folder
        .synod("history --node node.js --workload echo")
        .assert_error("only for the workloads lin-kv and register");
}

#[test]
fn run_without_code_gets_warning() {
    synod(&["run", "-"], "system = 'javascript'")
        .assert_status(1)
        .assert_stderr("Add --node FILE.js");
}

#[test]
fn reads_code_as_editors_save_it() {
    let folder = Folder::new("encodings", &[("node.js", ECHO)]);
    let line = "show --node node.js --workload echo";
    let expected = folder.synod(line).assert_status(0).stdout;
    let windows = format!("\u{feff}{}", ECHO.replace('\n', "\r\n"));
    for bytes in [windows.encode_utf16().flat_map(u16::to_le_bytes).collect(), windows.into_bytes()]
    {
        folder.write("node.js", bytes);
        assert_eq!(folder.synod(line).stdout, expected);
    }
    folder.write("node.js", format!("\n```js\n{ECHO}```\n"));
    folder.synod(line).assert_prints("```js");
    folder.write("node.js", b"\n// Pr\xfcfung");
    folder.synod(line).assert_error("node.js: Line 2 is not UTF-8");
}

#[test]
fn empty_file_is_not_checked() {
    let folder = Folder::new("empty-file", &[("node.js", "\n")]);
    folder.synod("fuzz --node node.js --exercise raft/election").assert_error("node.js is empty");
}

#[test]
fn refuses_files_outside_folder() {
    let folder = Folder::new("outside", &[("solution.js", ECHO)]);
    let line = "run --node work/node.js --workload echo";
    for (path, message) in [
        ("../solution", "node.js:2: “../solution” is outside the folder"),
        ("./a/../../solution.js", "is outside the folder"),
        ("/solution.js", "is an absolute path"),
    ] {
        folder.write("work/node.js", format!("\nrequire('{path}');"));
        folder.synod(line).assert_error(message);
    }
    #[cfg(unix)]
    {
        std::os::unix::fs::symlink("../solution.js", folder.0.join("work/link.js")).unwrap();
        folder.write("work/node.js", "require('./link');");
        for line in [line, "run --node work/link.js --workload echo"] {
            folder.synod(line).assert_error("link.js is a link to a file outside its folder");
        }
    }
}

#[test]
#[ignore = "slow: starts the command, which runs JavaScript"]
fn mistakes_get_messages() {
    let large = " ".repeat(130 << 10);
    let folder = Folder::new("mistakes", &[MAELSTROM[0], MAELSTROM[1], ("large.js", &large)]);
    for (line, message) in [
        ("run node.js", "Enter it as --node node.js"),
        ("fuzz node.js", "Enter it as --node node.js"),
        ("run --node node.js", "--node needs --exercise, --problem, or --workload with one of"),
        ("run --node node.js --workload raft", "choose from election"),
        ("run --node none.js --workload echo", "Cannot read none.js"),
        ("run --node lib --workload echo", "lib is a folder"),
        ("run --node large.js --workload echo", "large.js has 130 KiB of code; the maximum is 128"),
        ("run duel --node node.js", "--node needs a run with system = \"javascript\""),
        ("fuzz --node node.js --exercise raft", "has several steps. Add --step"),
        ("fuzz --node node.js --exercise election", "Did you mean “raft/election”?"),
        ("fuzz --node node.js --exercise none", "is not a file or a built-in exercise"),
        ("run --node node.js --workload echo --trace lib/reply.js", "would overwrite the input"),
        ("fuzz --node node.js --workload echo --save node.js", "would overwrite the input"),
    ] {
        folder.synod(line).assert_error(message);
    }
}

#[test]
#[ignore = "slow: starts the command, which runs JavaScript"]
fn output_has_no_terminal_escapes() {
    let code = "function onStart(node) {\n  console.log('hello \\x1b[2J \\x9b');\n  \
        node.send('s2', { type: 'a\\x1b[2J\\x9b' });\n}\nfunction onMessage() { throw '\u{1b}[2J\u{9b}'; }";
    let folder = Folder::new("escapes", &[("node.js", code)]);
    let run = |command: &str| folder.synod(&format!("{command} --node node.js --workload echo"));
    assert!(!run("run").stdout.contains("hello"));
    run("run --console").assert_prints("s1  hello");
    for command in ["run --console", "run --json", "run --trace -", "fuzz --console", "why", "show"]
    {
        let Output { stdout, stderr, .. } = run(command);
        assert!(!(stdout + &stderr).contains(['\u{1b}', '\u{9b}']), "{command}");
    }
}

#[test]
#[ignore = "slow: starts the command, which runs JavaScript"]
fn backstops_name_node() {
    let memory = "const kept = []; for (;;) kept.push('x'.repeat(1e6));";
    let time = "/(a+)+$/.test('a'.repeat(60) + 'b');";
    let limits = [(memory, "memory", "--max-memory 100"), (time, "time", "--max-step-time 300ms")];
    for (turn, (code, limit, option)) in limits.into_iter().enumerate() {
        let code = format!("function onStart(node) {{ if (node.id === 's2') {{ {code} }} }}");
        let folder = Folder::new(limit, &[("node.js", &code)]);
        for command in test_tier::share(["run", "fuzz --jobs 1"], 2, turn) {
            let line = format!("{command} --node node.js --workload echo --json {option}");
            let output = folder.synod(&line).assert_status(2);
            let stopped = &output.assert_stderr("the code of s2").json()["stopped"];
            assert_eq!((&stopped["limit"], &stopped["node"]), (&json!(limit), &json!("s2")));
        }
    }
}

#[test]
#[ignore = "slow: starts the command, which runs JavaScript"]
fn backstop_names_problem() {
    let slow = "problem.invariant('I', 'i', () => { /(a+)+$/.test('a'.repeat(60) + 'b'); });";
    let folder = Folder::new("slow-problem", &[("node.js", ECHO), ("slow.js", slow)]);
    let output = folder.synod("run --node node.js --problem slow.js --max-step-time 300ms --json");
    let stopped = &output.assert_stderr("the code of the problem").json()["stopped"];
    assert_eq!((&stopped["limit"], &stopped["node"]), (&json!("time"), &json!(null)));
}

/// No single step is slow, and the run would take hours.
#[test]
#[ignore = "slow: starts the command, which runs JavaScript"]
fn whole_run_has_time_limit() {
    let code = "function onStart(node) { if (node.id === 's2') \
        setInterval(() => { for (let i = 0; i < 240000; i++); }, 2); }";
    let folder = Folder::new("slow-steps", &[("node.js", &format!("{code}\n{ECHO}"))]);
    for command in ["run --until 1h", "fuzz"] {
        let line = format!("{command} --node node.js --workload echo --max-time 1s --json");
        let output = folder.synod(&line).assert_status(2);
        let stopped = &output.assert_stderr("raise the limit with --max-time").json()["stopped"];
        assert_eq!((&stopped["limit"], &stopped["node"]), (&json!("time"), &json!("s2")));
    }
    let mut command = folder.command("run --until 1h --node node.js --workload echo");
    let mut run = command.stderr(Stdio::piped()).spawn().unwrap();
    let mut stderr = BufReader::new(run.stderr.take().unwrap());
    let mut progress = String::new();
    stderr.read_line(&mut progress).unwrap();
    run.kill().unwrap();
    run.wait().unwrap();
    assert!(progress.starts_with("Still running: s"), "{progress}");
    // The pipe closes once the second process has ended too.
    #[cfg(unix)]
    {
        stderr.read_to_string(&mut progress).unwrap();
        assert!(!progress.contains("Stopped"), "{progress}");
    }
}

/// The limit on the address space makes the allocation fail on every machine.
#[cfg(target_os = "linux")]
#[test]
#[ignore = "slow: starts the command, which runs JavaScript"]
fn failed_allocation_gives_json() {
    let folder = Folder::new("allocation", &[("node.js", "new Array(2 ** 32 - 1).join('x');")]);
    for command in ["run", "fuzz"] {
        let line = format!("{command} --node node.js --workload echo --max-memory 300 --json");
        let output = folder.synod_with_ulimit(&line).assert_status(2);
        let report = output.assert_stderr("synod: Stopped ").json();
        assert_eq!(report["stopped"]["limit"], "memory");
        assert_eq!(report["complete"], false);
    }
}

#[cfg(target_os = "linux")]
#[test]
#[ignore = "slow: starts the command, which runs JavaScript"]
fn checks_fit_limited_address_space() {
    let folder = Folder::new("address-space", &[("node.js", ECHO)]);
    for jobs in [2, 64] {
        let line = format!("fuzz --node node.js --workload echo --seeds 1..2 --jobs {jobs}");
        folder.synod_with_ulimit(&line).assert_status(0);
    }
}

#[test]
fn serves_current_code() {
    let page = ("page.html", "<!DOCTYPE html><head></head>");
    let folder = Folder::new("serve", &[page, MAELSTROM[0], MAELSTROM[1]]);
    let mut command = folder.command("serve page.html --node node.js --workload echo --port 0");
    let mut server = command.stdout(Stdio::piped()).stderr(Stdio::null()).spawn().unwrap();
    let mut line = String::new();
    BufReader::new(server.stdout.take().unwrap()).read_line(&mut line).unwrap();
    let host = line.split('/').nth(2).unwrap();
    let get = |path: &str, header: &str| {
        let mut stream = TcpStream::connect(host).unwrap();
        write!(stream, "GET {path} HTTP/1.1\r\nHost: {host}\r\nConnection: close\r\n{header}\r\n")
            .unwrap();
        let mut reply = String::new();
        stream.read_to_string(&mut reply).unwrap();
        reply
    };
    let mut replies = vec![get("/", ""), get("/feed.js", ""), get("/feed.json", "")];
    folder.write("lib/reply.js", "// Changed.");
    replies.extend([get("/feed.json", ""), get("/feed.json", "Sec-Fetch-Site: cross-site\r\n")]);
    folder.write("lib/reply.js", "require('../../other');");
    replies.extend([get("/feed.json", ""), get("/node.js", "")]);
    server.kill().unwrap();
    server.wait().unwrap();
    let expected = [
        "src=\"/feed.js\"",
        "page.load(",
        "in_reply_to",
        "// Changed.",
        "403",
        "is outside",
        "404",
    ];
    for (reply, text) in replies.iter().zip(expected) {
        assert!(reply.contains(text), "“{text}” is missing in:\n{reply}");
    }
}

#[test]
fn built_in_system_refuses_code() {
    let mut run = run_format::SavedRun::new("raft");
    run.program = Some(Program::new("function onStart() {}"));
    synod(&["run", "-"], &run_format::file::write(&run)).assert_error("runs no code");
}
