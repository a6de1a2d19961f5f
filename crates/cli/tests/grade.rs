//! `synod grade`: points, the folders that teachers have, and submissions that go wrong.

use std::fmt::Write;

use serde_json::{Value, json};

use crate::common::{Folder, synod};

const IDS: &str = "exercise = 1\ntitle = 'Lab'\n[[step]]\ntitle = 'Ids'\ntask = 'Reply.'\n\
    workload = 'unique-ids'\nstarter = '//'\npoints = 1\n\
    [[step.random]]\ntitle = 'Calm'\nseeds = 1\npoints = 2\n\
    [[step.random]]\nfaults = ['crashes']\nseeds = 4\npoints = 4\n";
/// One short run, for the tests that are about files.
const ECHO_STEP: &str = "[[step]]\ntitle = 'Echo'\ntask = 'Reply.'\nworkload = 'echo'\n\
    starter = '//'\nconfig = { servers = 1 }\n[[step.random]]\nseeds = 1\nduration = '100ms'\n";
const ECHO: &str = "function onRequest(node, r) { node.reply(r, { echo: r.echo }); }";
const RANDOM: &str = "function onRequest(node, r) { node.reply(r, { id: Math.random() }); }";
/// Repeats its ids after a restart.
const COUNTER: &str =
    "let n = 0; function onRequest(node, r) { node.reply(r, { id: node.id + n++ }); }";

fn class(test: &str, exercise: &str, files: &[(&str, &str)]) -> Folder {
    let folder = Folder::new(&format!("grade-{test}"), &[("lab.toml", exercise)]);
    files.iter().for_each(|(name, text)| folder.write(&format!("class/{name}"), text));
    folder
}

fn echo_class(test: &str, files: &[(&str, &str)]) -> Folder {
    class(test, &format!("exercise = 1\ntitle = 'Lab'\n{ECHO_STEP}"), files)
}

fn submissions(folder: &Folder, options: &str) -> Vec<Value> {
    let output = folder.synod(format!("grade lab.toml class --json {options}").trim_end());
    output.assert_status(0).json()["submissions"].as_array().unwrap().clone()
}

/// The text at this pointer in each submission.
fn column<'a>(submissions: &'a [Value], pointer: &str) -> Vec<&'a str> {
    submissions.iter().map(|it| it.pointer(pointer).unwrap().as_str().unwrap_or("")).collect()
}

#[test]
fn table_has_points_and_first_failure() {
    let files = [("Bob.js", COUNTER), ("ada.js", RANDOM), ("cy.js", "function (")];
    let folder = class("table", IDS, &files);
    let output = folder.synod("grade lab.toml class --jobs 1").assert_status(0);
    output.assert_stderr("Submissions: 1 passed, 2 failed, 0 without a verdict.");
    let expected = [
        "submission,points,max_points,verdict,failed_checks,first_failure,no_verdict_because,file,",
        "ada,7,7,passed,,,,class",
        "Bob,2,7,failed,Crashes,",
        "cy,0,7,failed,\"Calm; Crashes\",",
    ];
    let lines: Vec<&str> = output.stdout.lines().collect();
    assert_eq!(lines.len(), expected.len());
    for (line, start) in lines.iter().zip(expected) {
        assert!(line.starts_with(start), "{line}");
    }
    let link = lines[2].rsplit(',').next().unwrap();
    synod(&["run", link], "").assert_status(1).assert_prints("VIOLATED Unique Ids");
    folder.synod("grade lab.toml class --jobs 3 --out grades.csv").assert_status(0);
    let file = std::fs::read_to_string(folder.0.join("grades.csv")).unwrap();
    assert_eq!(file, format!("\u{feff}{}", output.stdout));
}

#[test]
fn failures_have_link_or_file() {
    let mut long = format!("{COUNTER}\n//");
    (0..4_000_u64).for_each(|it| write!(long, "{:x}", it.pow(5) % 1_000_003).unwrap());
    let files = [("a b.js", COUNTER), ("a-b.js", COUNTER), ("long.js", &long)];
    let folder = class("replays", IDS, &files);
    let failure = "/steps/0/checks/1/failure";
    let graded = submissions(&folder, "--base https://example.org/#old");
    let links = column(&graded, &format!("{failure}/link"));
    assert!(links[0].starts_with("https://example.org/#s=") && links[2].is_empty(), "{links:?}");
    let files = column(&graded, &format!("{failure}/file"));
    assert_eq!(files[..2], ["", ""]);
    folder.synod(&format!("run {}", files[2])).assert_status(1);

    let graded = submissions(&folder, "--failures class/back");
    for (file, name) in column(&graded, &format!("{failure}/file")).iter().zip(["a b", "a-b"]) {
        folder.synod(&format!("show {file}")).assert_prints(&format!("{name}.js"));
    }
    let again = submissions(&folder, "--failures class/back");
    assert_eq!(again, graded, "the folder of failures is no submission");
}

/// A submission that passes the first checks, and runs this code when a server restarts.
fn after_restart(code: &str) -> String {
    format!(
        "{RANDOM}\nfunction onStart(node) {{ if (node.disk.read('up')) {{ {code} }}\n\
         node.disk.write('up', true); node.disk.sync(); }}"
    )
}

fn limits_reached(graded: &[Value]) -> Vec<Option<&str>> {
    graded.iter().map(|it| it["steps"][0]["stopped"]["limit"].as_str()).collect()
}

#[test]
fn memory_limit_affects_one_submission() {
    let files = [
        ("abort.js", after_restart("new Array(2 ** 32 - 1).join('x');")),
        ("good.js", RANDOM.to_owned()),
        ("hog.js", after_restart("const kept = []; for (;;) kept.push('x'.repeat(1e6));")),
        ("loop.js", after_restart("for (;;);")),
    ];
    let folder = class("memory", IDS, &files.each_ref().map(|(name, code)| (*name, code.as_str())));
    // On a busy machine, a short time limit would be reached before the memory is full.
    let graded = submissions(&folder, "--max-memory 100 --max-step-time 60s");
    assert_eq!(column(&graded, "/verdict"), ["no verdict", "passed", "no verdict", "failed"]);
    assert_eq!(graded.iter().map(|it| &it["points"]).collect::<Vec<_>>(), [2, 7, 2, 2]);
    assert_eq!(limits_reached(&graded), [Some("memory"), None, Some("memory"), None]);
}

#[test]
fn step_time_limit_affects_one_submission() {
    let hang = after_restart("/(a+)+$/.test('a'.repeat(60) + 'b');");
    let folder = class("hang", IDS, &[("hang.js", &hang), ("next.js", RANDOM)]);
    let graded = submissions(&folder, "--max-step-time 2s");
    assert_eq!(column(&graded, "/verdict"), ["no verdict", "passed"]);
    assert_eq!(graded.iter().map(|it| &it["points"]).collect::<Vec<_>>(), [2, 7]);
    assert_eq!(limits_reached(&graded), [Some("time"), None]);
}

#[test]
fn slow_submission_reaches_time_limit() {
    let slow = format!("{ECHO}\nsetInterval(() => {{ for (let i = 0; i < 240000; i++); }}, 1);");
    let output =
        echo_class("slow", &[("slow.js", &slow)]).synod("grade lab.toml class --max-time 200ms");
    let output = output.assert_status(0);
    output
        .assert_prints("slow,0,1,no verdict,")
        .assert_stderr("slow: Stopped after the code had run");
}

#[test]
fn undecided_check_earns_nothing() {
    let exercise = IDS.replace("points = 1\n", "points = 1\nnetwork = { delay = '2s' }\n");
    let graded = submissions(&class("undecided", &exercise, &[("ada.js", RANDOM)]), "");
    assert_eq!((&graded[0]["verdict"], &graded[0]["points"]), (&json!("no verdict"), &json!(0)));
    assert_ne!(column(&graded, "/no_verdict_because"), [""]);
}

#[test]
fn idle_code_earns_nothing_for_safety() {
    let exercise = IDS.replace("seeds = 1\n", "seeds = 1\nnetwork = { delay = '2s' }\n");
    let files = [("ada.js", RANDOM), ("idle.js", "function onRequest() {}")];
    let graded = submissions(&class("idle", &exercise, &files), "");
    assert_eq!([&graded[0]["points"], &graded[1]["points"]], [7, 0]);
}

#[test]
fn reads_exports_of_course_systems() {
    let main =
        "const { echo } = require('./util');\nfunction onRequest(node, r) { echo(node, r); }";
    let util = "exports.echo = (node, r) => node.reply(r, { echo: r.echo });";
    let folder = echo_class(
        "exports",
        &[
            ("47-815 - Flo Ray - Jan 31, 2026 1159 PM/server.js", ECHO),
            ("Ada King_47_assignsubmission_file_/lab 1/src/server.js", main),
            ("Ada King_47_assignsubmission_file_/lab 1/src/util.js", util),
            ("Ada King_47_assignsubmission_file_/__MACOSX/lab 1/other.js", ""),
            ("Ada King_47_assignsubmission_onlinetext_/onlinetext.html", "Sorry!"),
            ("bob_LATE_4711_90210_server-2.js", main),
            ("bob_LATE_4711_90211_util-2.js", util),
            ("Lab_cy_attempt_2026-01-31-23-59-00.txt", "Name: Cy"),
            ("Lab_cy_attempt_2026-01-31-23-59-00_server.js", main),
            ("Lab_cy_attempt_2026-01-31-23-59-00_util.js", util),
            ("lab-dee/.git/hook.js", ""),
            ("lab-dee/eslint.config.js", ""),
            ("lab-dee/node_modules/x/index.js", ""),
            ("lab-dee/server.js", ECHO),
            ("lab-dee/test/run.js", "require('../server');"),
            ("Zoë  M.JS.txt", ECHO),
            (".DS_Store", ""),
            ("index.html", ""),
        ],
    );
    let graded = submissions(&folder, "");
    let names = [
        "47-815 - Flo Ray - Jan 31, 2026 1159 PM",
        "Ada King_47",
        "bob_LATE_4711",
        "lab-dee",
        "Lab_cy_attempt_2026-01-31-23-59-00",
        "Zoë  M.JS",
    ];
    assert_eq!(column(&graded, "/submission"), names);
    assert_eq!(column(&graded, "/verdict"), ["passed"; 6], "{graded:#?}");
}

#[test]
fn chooses_main_file() {
    let again = ECHO_STEP.replace("'Echo'", "'Again'");
    let files = [
        ("a/lab-echo.js", ECHO),
        ("a/again.js", "//"),
        ("b/node.js", ECHO),
        ("b/old.js", "//"),
        ("c/mine.js", ECHO),
        ("c/old.js", "//"),
    ];
    let folder = class("main", &format!("exercise = 1\ntitle = 'Lab'\n{ECHO_STEP}{again}"), &files);
    folder
        .synod("grade lab.toml class")
        .assert_prints(",verdict,points_echo,points_again,")
        .assert_prints("\na,1,2,failed,1,0,again/")
        .assert_prints("\nb,2,2,passed,1,1,")
        .assert_prints("\nc,0,2,no verdict,0,0,,,\"There are several programs: mine.js, old.js.");
    let graded = submissions(&folder, "--main Mine.js --step 1");
    assert_eq!(column(&graded, "/verdict"), ["passed"; 3]);
}

#[test]
fn takes_code_from_shared_run() {
    let folder = echo_class("shared", &[]);
    folder.write("node.js", ECHO);
    for (command, file) in [("show", "class/ada.toml"), ("link", "class/bob.txt")] {
        folder.write(
            file,
            folder.synod(&format!("{command} --node node.js --workload lin-kv")).stdout,
        );
    }
    assert_eq!(column(&submissions(&folder, ""), "/verdict"), ["passed"; 2]);
}

#[test]
fn unreadable_submissions_say_why() {
    let large = " ".repeat(300 << 10);
    let files =
        [("a.zip", ""), ("b/node.ts", ""), ("c.pdf", ""), ("d/.keep", ""), ("e.js", &large)];
    let folder = echo_class("unreadable", &files);
    folder.write("class/f.js", b"// Pr\xfcfung");
    folder.write("class/g.js", ECHO);
    let graded = submissions(&folder, "");
    let reasons = ["an archive", "TypeScript", "only c.pdf", "no files", "128 KiB", "not UTF-8"];
    for (found, expected) in column(&graded, "/no_verdict_because").iter().zip(reasons) {
        assert!(found.contains(expected), "{found}");
    }
    assert_eq!(graded.iter().map(|it| &it["points"]).collect::<Vec<_>>(), [0, 0, 0, 0, 0, 0, 1]);
}

#[test]
fn submission_cannot_use_another() {
    let files = [
        ("ada.js", &*format!("{ECHO}\nmodule.exports = {{ onRequest }};")),
        ("bob.js", "const { onRequest } = require('./ada');"),
        ("cy/node.js", "const { onRequest } = require('../ada');"),
    ];
    let folder = echo_class("copies", &files);
    #[cfg(unix)]
    for (target, link) in [("../ada.js", "dee/node.js"), ("..", "eve/all")] {
        let link = folder.0.join("class").join(link);
        std::fs::create_dir(link.parent().unwrap()).unwrap();
        std::os::unix::fs::symlink(target, link).unwrap();
    }
    let graded = submissions(&folder, "");
    assert_eq!(graded[0]["points"], 1);
    assert!(graded[1..].iter().all(|it| it["points"] == 0), "{graded:#?}");
}

#[test]
fn names_stay_text() {
    let folder = echo_class("text", &[("=1+1.js", ECHO), ("007.js", "throw ';=2+2\\x1b';")]);
    let output = folder.synod("grade lab.toml class").assert_status(0);
    output.assert_prints("\n'=1+1,1,1,").assert_prints("\n'007,0,1,").assert_prints(";'=2+2");
    assert_eq!(column(&submissions(&folder, ""), "/submission"), ["007", "=1+1"]);
}

#[test]
fn mistakes_get_messages() {
    let folder = echo_class("mistakes", &[("ada.js", ECHO)]);
    folder.write("empty/.keep", "");
    folder.write("class.zip", "");
    for (line, message) in [
        ("lab.toml none", "Cannot read none"),
        ("lab.toml empty", "empty has no submissions"),
        ("lab.toml class.zip", "Unpack it"),
        ("class lab.toml", "is not a file or a built-in exercise"),
        ("raft class --step none", "heartbeats"),
        ("lab.toml class --seeds 0..99999", "from 1 to 10000"),
        ("lab.toml class --out grades.xlsx", "CSV or JSON"),
        ("lab.toml class --out lab.toml", "would overwrite the input"),
        ("lab.toml class --out class/ada.js", "would overwrite the input"),
        ("lab.toml class --out none/grades.csv", "Cannot write"),
        ("lab.toml class --failures lab.toml", "Cannot create"),
    ] {
        folder.synod(&format!("grade {line}")).assert_error(message);
    }
}
