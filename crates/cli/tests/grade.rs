//! `synod grade`: points, the folders that teachers have, and submissions that go wrong.

use std::collections::BTreeMap;
use std::fmt::Write;

use expect_test::expect;
use serde_json::{Value, json};

use crate::common::{Folder, synod};

const IDS: &str = "exercise = 1\ntitle = 'Lab'\n[[step]]\ntitle = 'Ids'\ntask = 'Reply.'\n\
    workload = 'unique-ids'\nstarter = '//'\npoints = 1\n\
    [[step.random]]\ntitle = 'Calm'\nseeds = 1\npoints = 2\n\
    [[step.random]]\nfaults = ['crashes']\nseeds = 4\npoints = 4\n";
/// One short run, for the tests that are about files.
const ECHO_STEP: &str = "[[step]]\ntitle = 'Echo'\ntask = 'Reply.'\nworkload = 'echo'\n\
    starter = 'todo();'\nconfig = { servers = 1 }\n[[step.random]]\nseeds = 1\nduration = '100ms'\n";
const ECHO: &str = "function onRequest(node, r) { node.reply(r, { echo: r.echo }); }";
const SILENT: &str = "function onRequest() {}";
const RANDOM: &str = "function onRequest(node, r) { node.reply(r, { id: Math.random() }); }";
const REQUIRES_UTIL: &str =
    "const { echo } = require('./util');\nfunction onRequest(node, r) { echo(node, r); }";
const UTIL: &str = "exports.echo = (node, r) => node.reply(r, { echo: r.echo });";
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
#[ignore = "slow: starts the command, which runs JavaScript"]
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
    let link = lines[2].rsplit(',').nth(2).unwrap();
    synod(&["run", link], "").assert_status(1).assert_prints("VIOLATED Unique Ids");
    folder.synod("grade lab.toml class --jobs 3 --out grades.csv").assert_status(0);
    let file = std::fs::read_to_string(folder.0.join("grades.csv")).unwrap();
    assert_eq!(file, format!("\u{feff}{}", output.stdout));
}

#[test]
#[ignore = "slow: starts the command, which runs JavaScript"]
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
#[ignore = "slow: starts the command, which runs JavaScript"]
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
#[ignore = "slow: starts the command, which runs JavaScript"]
fn step_time_limit_affects_one_submission() {
    let hang = after_restart("/(a+)+$/.test('a'.repeat(60) + 'b');");
    let folder = class("hang", IDS, &[("hang.js", &hang), ("next.js", RANDOM)]);
    let graded = submissions(&folder, "--max-step-time 2s");
    assert_eq!(column(&graded, "/verdict"), ["no verdict", "passed"]);
    assert_eq!(graded.iter().map(|it| &it["points"]).collect::<Vec<_>>(), [2, 7]);
    assert_eq!(limits_reached(&graded), [Some("time"), None]);
}

#[test]
#[ignore = "slow: starts the command, which runs JavaScript"]
fn slow_submission_reaches_time_limit() {
    let slow = format!("{ECHO}\nsetInterval(() => {{ for (let i = 0; i < 240000; i++); }}, 1);");
    let output =
        echo_class("slow", &[("slow.js", &slow)]).synod("grade lab.toml class --max-time 200ms");
    let output = output.assert_status(0);
    output
        .assert_prints("slow,0,1,no verdict,")
        .assert_stderr("slow: no verdict: Stopped after the code had run");
}

#[test]
#[ignore = "slow: starts the command, which runs JavaScript"]
fn undecided_check_earns_nothing() {
    let exercise = IDS.replace("points = 1\n", "points = 1\nnetwork = { delay = '2s' }\n");
    let graded = submissions(&class("undecided", &exercise, &[("ada.js", RANDOM)]), "");
    assert_eq!((&graded[0]["verdict"], &graded[0]["points"]), (&json!("no verdict"), &json!(0)));
    assert_ne!(column(&graded, "/no_verdict_because"), [""]);
}

#[test]
#[ignore = "slow: starts the command, which runs JavaScript"]
fn idle_code_earns_nothing_for_safety() {
    let exercise = IDS.replace("seeds = 1\n", "seeds = 1\nnetwork = { delay = '2s' }\n");
    let files = [("ada.js", RANDOM), ("idle.js", SILENT)];
    let graded = submissions(&class("idle", &exercise, &files), "");
    assert_eq!([&graded[0]["points"], &graded[1]["points"]], [7, 0]);
}

#[test]
fn reads_exports_of_course_systems() {
    let folder = echo_class(
        "exports",
        &[
            ("47-815 - Flo Ray - Jan 31, 2026 1159 PM/server.js", ECHO),
            ("Ada King_47_assignsubmission_file_/lab 1/src/server.js", REQUIRES_UTIL),
            ("Ada King_47_assignsubmission_file_/lab 1/src/util.js", UTIL),
            ("Ada King_47_assignsubmission_file_/__MACOSX/lab 1/other.js", ""),
            ("Ada King_47_assignsubmission_onlinetext_/onlinetext.html", "Sorry!"),
            ("bob_LATE_4711_90210_server-2.js", REQUIRES_UTIL),
            ("bob_LATE_4711_90211_util-2.js", UTIL),
            ("Lab_cy_attempt_2026-01-31-23-59-00.txt", "Name: Cy"),
            ("Lab_cy_attempt_2026-01-31-23-59-00_server.js", REQUIRES_UTIL),
            ("Lab_cy_attempt_2026-01-31-23-59-00_util.js", UTIL),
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
#[ignore = "slow: starts the command, which runs JavaScript"]
fn chooses_main_file() {
    let again = ECHO_STEP.replace("'Echo'", "'Again'");
    let files = [
        ("a/lab-echo.js", ECHO),
        ("a/again.js", SILENT),
        ("b/node.js", ECHO),
        ("b/old.js", SILENT),
        ("c/mine.js", ECHO),
        ("c/old.js", SILENT),
    ];
    let folder = class("main", &format!("exercise = 1\ntitle = 'Lab'\n{ECHO_STEP}{again}"), &files);
    folder
        .synod("grade lab.toml class")
        .assert_prints(",verdict,points_echo,points_again,")
        .assert_prints("\na,1,2,failed,1,0,again/")
        .assert_prints("\nb,0,2,no verdict,0,0,,,\"There are several programs: node.js, old.js.")
        .assert_prints("\nc,0,2,no verdict,0,0,,,\"There are several programs: mine.js, old.js.");
    let graded = submissions(&folder, "--main Mine.js --main node.js --step 1");
    assert_eq!(column(&graded, "/verdict"), ["passed"; 3]);
    assert_eq!([&graded[0]["review"], &graded[2]["review"]], [&json!([]); 2]);
}

/// Each row of the table as its submission, points, verdict, review and the files passed over.
fn reviews(folder: &Folder, options: &str) -> String {
    let output = folder.synod(format!("grade lab.toml class {options}").trim_end());
    let mut table = csv::Reader::from_reader(output.stdout.as_bytes());
    let row = |row: csv::Result<BTreeMap<String, String>>| {
        let row = row.unwrap();
        let columns = ["submission", "points", "verdict", "review", "passed_over"];
        let line = columns.map(|name| row[name].as_str()).join(" | ");
        line.trim_end_matches([' ', '|']).to_owned() + "\n"
    };
    table.deserialize().map(row).collect()
}

#[test]
#[ignore = "slow: starts the command, which runs JavaScript"]
fn students_never_share_a_row() {
    let folder = echo_class(
        "mixed",
        &[
            ("cs_425_1234567_node.js", ECHO),
            ("cs_425_7654321_node.js", SILENT),
            ("lab_2026_111222_a.js", REQUIRES_UTIL),
            ("lab_2026_111222_util.js", UTIL),
            ("lab_2026_333444_b.js", SILENT),
            ("net_425_2026_111_node.js", ECHO),
            ("net_425_2026_222_node.js", SILENT),
            ("os_101_555_node.js", ECHO),
            ("os_101_666_mine.js", SILENT),
            ("os_102_555_node.js", ECHO),
            ("os_102_666_lab.zip", ""),
            ("team_101_4713_90212_node.js", REQUIRES_UTIL),
            ("team_101_4713_90213_util.js", UTIL),
            ("2026-1 - Ada - lab.js", ECHO),
            ("2026-1 - Lab - A - ada.js", ECHO),
            ("2026-1 - Lab - A - bob.js", SILENT),
        ],
    );
    expect![[r"
        2026-1 - Ada - lab | 1 | passed
        2026-1 - Lab - A - ada | 1 | passed
        2026-1 - Lab - A - bob | 0 | failed
        cs_425_1234567 | 1 | passed
        cs_425_7654321 | 0 | failed
        lab_2026_111222 | 1 | passed
        lab_2026_333444 | 0 | failed
        net_425_2026_111 | 1 | passed
        net_425_2026_222 | 0 | failed
        os_101 | 0 | no verdict | no verdict: There are several programs: node.js, mine.js. If they are of several students, give each a folder. Otherwise choose one with --main | node.js, mine.js
        os_102 | 1 | passed | guess: node.js was graded, and the other files may be of other students | lab.zip
        team_101_4713 | 1 | passed
    "]].assert_eq(&reviews(&folder, ""));
}

#[test]
fn every_file_is_accounted_for() {
    let files = [
        (".ada.js", ECHO),
        ("bob.json", "{}"),
        ("cy.js", ECHO),
        ("cy/cy.js", SILENT),
        ("dee/node.js", ECHO),
        ("dee/notes.pdf", ""),
        ("dee/test/run.js", SILENT),
    ];
    let table = echo_class("accounted", &files).synod("grade lab.toml class --json");
    table.assert_stderr("no submissions: .ada.js, bob.json");
    let table = table.json();
    assert_eq!(table["ignored"], json!([".ada.js", "bob.json"]));
    let [twice, dee] = [0, 1].map(|index| &table["submissions"][index]);
    assert_eq!(twice["verdict"], "no verdict");
    assert_eq!(twice["passed_over"].as_array().unwrap().len(), 2);
    assert_eq!(dee["passed_over"], json!(["notes.pdf", "test/run.js"]));
}

#[test]
fn never_grades_problem_or_starter() {
    let problem = "problem.lane('Echo', () => 'edited');";
    let starter = "// The task\r\n/* Ada */\ttodo( ); // later\r\n";
    let folder = echo_class(
        "teachers",
        &[
            ("a/echo.problem.js", problem),
            ("a/solution.js", ECHO),
            ("b/echo.js", starter),
            ("b/echo-final.js", ECHO),
            ("c/node.js", starter),
            ("c/test.js", SILENT),
            ("d.js", problem),
            ("e.js", " \n"),
            ("f/node.js", ""),
            ("f/mine.js", ECHO),
        ],
    );
    expect![[r"
        a | 1 | passed |  | echo.problem.js
        b | 1 | passed |  | echo.js
        c | 0 | no verdict | no verdict: There is no answer: the file node.js is the unchanged starter | node.js, test.js
        d | 0 | no verdict | no verdict: There is no answer: the file d.js is the problem | d.js
        e | 0 | no verdict | no verdict: There is no answer: the file e.js is empty | e.js
        f | 1 | passed |  | node.js
    "]].assert_eq(&reviews(&folder, ""));
}

#[test]
#[ignore = "slow: starts the command, which runs JavaScript"]
fn guess_has_no_verdict() {
    let folder = echo_class(
        "guesses",
        &[
            ("copy/node.js", SILENT),
            ("copy/node (1).js", ECHO),
            ("other/node.js", ECHO),
            ("other/old.js", SILENT),
            ("quotes.js", "let a = “b”;"),
            ("tests/test.js", ECHO),
            ("wrong.js", SILENT),
        ],
    );
    expect![[r#"
        copy | 0 | no verdict | no verdict: There are several programs: node.js, node (1).js. Choose one with --main | node (1).js, node.js
        other | 0 | no verdict | no verdict: There are several programs: node.js, old.js. Choose one with --main | node.js, old.js
        quotes | 0 | failed | does not start: s1 stopped at quotes.js:1: SyntaxError: a string needs straight quotes (" or '), not curly ones.
        tests | 0 | no verdict | no verdict: All its code is named like a test: test.js. Choose a file with --main | test.js
        wrong | 0 | failed
    "#]].assert_eq(&reviews(&folder, ""));
    let named = reviews(&folder, "--main node.js");
    assert!(named.contains("guess: node.js was graded, and not node (1).js"), "{named}");
    assert!(named.contains("other | 1 | passed |  | old.js"), "{named}");
}

#[test]
#[ignore = "slow: starts the command, which runs JavaScript"]
fn runs_what_ran_on_students_computer() {
    let requires = |path: &str| REQUIRES_UTIL.replace("./util", path);
    let folder = echo_class(
        "computers",
        &[
            ("accent/node.js", &requires("./z\u{e4}hler")),
            ("accent/za\u{308}hler.js", UTIL),
            ("backslash/node.js", &requires(r".\\util")),
            ("backslash/util.js", UTIL),
            ("case/node.js", &requires("./Util")),
            ("case/util.js", UTIL),
            ("forgot.js", &format!("function onRequest() {{ {REQUIRES_UTIL} }}")),
            ("parent/lib/util.js", UTIL),
            ("parent/src/node.js", &requires("../lib/util")),
        ],
    );
    expect![[r"
        accent | 1 | passed | repaired: node.js:1: “./zähler” was read as zähler.js
        backslash | 1 | passed | repaired: node.js:1: “.\util” was read as “./util”
        case | 1 | passed | repaired: node.js:1: “./Util” was read as util.js
        forgot | 0 | failed | missing file: forgot.js:1 requires “./util”
        parent | 1 | passed
    "]]
    .assert_eq(&reviews(&folder, "").replace("a\u{308}", "\u{e4}"));
}

#[test]
#[ignore = "slow: starts the command, which runs JavaScript"]
fn latin_1_gets_no_verdict() {
    let folder = echo_class("latin", &[("ada.js", ECHO)]);
    folder.write("class/latin.js", [b"\n// L\xf6sung \x96\n", ECHO.as_bytes()].concat());
    let rows = reviews(&folder, "");
    assert!(rows.contains("latin | 0 | no verdict"), "{rows}");
    assert!(rows.contains("latin.js: Line 2 is not UTF-8"), "{rows}");
}

#[test]
#[ignore = "slow: starts the command, which runs JavaScript"]
fn later_step_earns_earlier_one() {
    let first = IDS.replace("'Ids'", "'First'");
    let step = |title, earns| {
        ECHO_STEP.replace("'Echo'", &format!("'{title}'\npoints = 10\nearns = ['{earns}']"))
    };
    let exercise = [first, step("Second", "first"), step("Third", "second")].concat();
    let folder = class("earns", &exercise, &[("all.js", ECHO), ("first.js", RANDOM)]);
    let graded = submissions(&folder, "");
    assert_eq!([&graded[0]["points"], &graded[1]["points"]], [27, 7]);
    assert_eq!(column(&graded, "/verdict"), ["passed", "failed"]);
    assert_eq!(column(&graded, "/steps/0/earned_by"), ["lab/second", ""]);
    assert_eq!(graded[0]["steps"][0]["checks"][1]["points"], 4);

    folder.write("lab.toml", exercise.replace("['first']", "['third']"));
    folder.synod("grade lab.toml class").assert_error("Unknown earlier step “third”");
}

#[test]
#[ignore = "slow: starts the command, which runs JavaScript"]
fn raft_with_elections_earns_heartbeats() {
    let raft = exercises::built_in("raft").unwrap();
    let solution = raft.step("election").unwrap().solution.as_deref().unwrap();
    let folder = Folder::new("grade-raft", &[("class/ada/election.js", solution)]);
    // The later steps end at once.
    for step in ["replication", "commit", "reads"] {
        folder.write(&format!("class/ada/{step}.js"), "function (");
    }
    folder.synod("grade raft class --seeds 1..2").assert_prints("\nada,2,5,failed,1,1,0,0,0,");
}

#[test]
#[ignore = "slow: starts the command, which runs JavaScript"]
fn feedback_skips_only_an_outgrown_step() {
    let first = IDS.replace("'Ids'", "'First'");
    let second = ECHO_STEP.replace("'Echo'", "'Second'\nearns = ['first']");
    let second = second.replace("servers = 1", "servers = 1, report = 'echoes'");
    let ahead = format!("{SILENT} function report() {{ return {{ echoes: 0 }}; }}");
    let files = [
        ("ahead.js", ahead.as_str()),
        ("behind.js", COUNTER),
        ("both/first.js", COUNTER),
        ("both/second.js", &ahead),
    ];
    let table = class("outgrown", &(first + &second), &files).synod("grade lab.toml class").stdout;
    let rows: Vec<BTreeMap<String, String>> =
        csv::Reader::from_reader(table.as_bytes()).deserialize().map(Result::unwrap).collect();
    let starts = [
        "Step “Second”. Availability is violated",
        "Step “First”. Unique Ids is violated",
        "Step “First”. Unique Ids is violated",
    ];
    assert_eq!(rows.len(), starts.len());
    for (row, start) in rows.iter().zip(starts) {
        assert!(row["first_failure"].starts_with(start), "{row:?}");
        let (_, sentence) = row["first_failure"].split_once("violated: ").unwrap();
        let replay = synod(&["run", "--json", &row["link"]], "").stdout;
        assert!(replay.contains(sentence.trim_end_matches('.')), "{row:?}");
    }
}

#[test]
fn script_never_replaces_the_program() {
    let exported = format!("{ECHO}\nmodule.exports = {{ onRequest }};");
    let folder = echo_class(
        "scripts",
        &[
            ("broken/node.js", "function ("),
            ("broken/sample.js", ECHO),
            ("calls/mine.js", &exported),
            ("calls/try.js", "require('./mine').onRequest({ reply() {} }, {});"),
            ("checks/scripts/check.js", "require('child_process').execSync('synod fuzz');"),
            ("checks/src/mine.js", ECHO),
            ("exports/entry.js", "module.exports = require('./mine');"),
            ("exports/mine.js", &exported),
            ("loads/run.js", "console.log(require('./src/mine.js'));"),
            ("loads/src/mine.js", &exported),
            ("named/lab.js", ECHO),
            ("named/old.js", SILENT),
        ],
    );
    expect![[r"
        broken | 0 | no verdict | no verdict: There are several programs: sample.js, node.js. Choose one with --main | node.js, sample.js
        calls | 1 | passed |  | try.js
        checks | 1 | passed |  | scripts/check.js
        exports | 1 | passed
        loads | 1 | passed |  | run.js
        named | 0 | no verdict | no verdict: There are several programs: lab.js, old.js. Choose one with --main | lab.js, old.js
    "]]
    .assert_eq(&reviews(&folder, ""));
}

#[test]
fn document_from_canvas_needs_no_review() {
    let files = [("a_41200_9900100_mine.js", ECHO), ("a_41200_9900109_report.pdf", "")];
    assert_eq!(
        reviews(&echo_class("document", &files), ""),
        "a_41200 | 1 | passed |  | report.pdf\n"
    );
}

/// A class whose exercise has one calm run for 2 points, a search, and these fields.
fn search_class(test: &str, fields: &str, code: &str) -> Folder {
    let exercise = format!(
        "exercise = 1\ntitle = 'Lab'\n[[step]]\ntitle = 'Echo'\ntask = 'Reply.'\n\
         workload = 'echo'\nstarter = '//'\nsearch = true\n{fields}\n[[step.random]]\nseeds = 1\n\
         points = 2\nduration = '100ms'\nconfig = {{ servers = 1 }}\n"
    );
    class(test, &exercise, &[("ada.js", code)])
}

/// Fails only the search of [`search_class`], which alone has several servers.
const ECHO_IF_ALONE: &str =
    "function onRequest(node, r) { node.reply(r, { echo: node.peers.length ? 0 : r.echo }); }";

#[test]
fn extra_seeds_follow_the_students_own() {
    // Seed 1 has three servers, and seed 5000 has two.
    let [own, unseen] = [3, 2]
        .map(|servers| ECHO_IF_ALONE.replace("peers.length", &format!("all.length === {servers}")));
    let step = ECHO_STEP.replace("config = { servers = 1 }", "");
    let exercise = format!("exercise = 1\ntitle = 'Lab'\n{step}");
    let folder = class("extra-seeds", &exercise, &[("own.js", &own), ("unseen.js", &unseen)]);
    let graded = submissions(&folder, "--extra-seeds-from 5000");
    let seeds = [0, 1].map(|row| &graded[row]["steps"][0]["checks"][0]["failure"]["seed"]);
    assert_eq!(seeds, [1, 5000]);
}

#[test]
fn grades_use_unseen_seeds_by_default() {
    // It is lucky with seed 1, which the student has seen.
    let lucky = "let luck; function onRequest(node, r) { luck ??= node.random(); \
        node.reply(r, { echo: luck < 0.5 ? r.echo : 0 }); }";
    let graded = submissions(&echo_class("unseen", &[("lucky.js", lucky)]), "");
    assert_eq!(graded[0]["steps"][0]["checks"][0]["failure"]["seed"], 1_000_001);
}

#[test]
fn extra_seeds_double_the_search() {
    let command = "fuzz --node class/ada.js --exercise lab.toml --json --extra-seeds-from 5000";
    let output = search_class("extra-search", "", ECHO_IF_ALONE).synod(command).assert_status(1);
    assert!(!output.stderr.contains("warning"), "{}", output.stderr);
    let checks = &output.json()["checks"];
    assert_eq!([&checks[0]["seeds"], &checks[1]["seeds"]], [2, 100]);
}

#[test]
#[ignore = "slow: starts the command, which runs JavaScript"]
fn fewer_seeds_get_a_warning() {
    let folder = search_class("few-seeds", "", ECHO_IF_ALONE);
    for command in ["grade lab.toml class", "fuzz --node class/ada.js --exercise lab.toml"] {
        let command = format!("{command} --seeds 5000..5002");
        folder.synod(&command).assert_stderr("leaves “Any order” 2 of its 50 runs");
        folder
            .synod(&format!("{command} --extra-seeds-from 1"))
            .assert_error("cannot be used with");
    }
}

#[test]
fn failed_step_never_has_full_points() {
    assert_eq!(reviews(&search_class("full-points", "", ECHO_IF_ALONE), ""), "ada | 1 | failed\n");
}

#[test]
#[ignore = "slow: starts the command, which runs JavaScript"]
fn search_carries_points() {
    let folder = search_class("search-points", "search_points = 3", ECHO_IF_ALONE);
    folder.write("class/bob.js", ECHO);
    assert_eq!(reviews(&folder, "--seeds 1..2"), "ada | 2 | failed\nbob | 5 | passed\n");
    folder.write("lab.toml", IDS.replace("points = 1", "search_points = 1"));
    folder.synod("grade lab.toml class").assert_error("`search_points` needs `search = true`");
}

#[test]
fn reported_set_is_an_array() {
    let exercise = "exercise = 1\ntitle = 'Lab'\n[[step]]\ntitle = 'Add'\ntask = 'Add.'\n\
        workload = 'g-set'\nstarter = '//'\nconfig = { servers = 1, requests = 0 }\n\
        [[step.schedule]]\ntitle = 'Two'\npatience = '100ms'\naction = [\n\
        { at = '10ms', do = 'c1 add 7 to s1' },\n\
        { when = 'c1 ok 1 and s1 items = 1 and s1 items = [7]', do = 'c1 add 8 to s1' },\n\
        { when = 's1 items = 2', otherwise = 'One is missing.' }]";
    let [array, set] = ["[...set]", "set"].map(|items| {
        format!(
            "const set = new Set();\nconst report = () => ({{ items: {items} }});\n\
             function onRequest(node, r) {{ set.add(r.element); node.reply(r); }}"
        )
    });
    let folder = class("set", exercise, &[("array.js", &array), ("set.js", &set)]);
    assert_eq!(reviews(&folder, ""), "array | 1 | passed\nset | 1 | passed\n");
}

#[test]
#[ignore = "slow: starts the command, which runs JavaScript"]
fn limit_while_shrinking_keeps_the_failure() {
    // Seed 1 fails at a restart just before this timer, so only an attempt of the shrinker hangs.
    let code = after_restart("throw new Error('restarted');")
        + "setTimeout(() => /(a+)+$/.test('a'.repeat(60) + 'b'), 1100);";
    let exercise = IDS.replace("[[step.random]]\ntitle = 'Calm'\nseeds = 1\npoints = 2\n", "");
    let folder = class("shrinking", &exercise, &[("ada.js", &code)]);
    let graded = submissions(&folder, "--max-step-time 1s");
    assert_eq!(column(&graded, "/verdict"), ["failed"]);
    assert_eq!(limits_reached(&graded), [Some("time")]);
    let link = column(&graded, "/steps/0/checks/0/failure/link")[0];
    assert!(link.starts_with("#s="), "{link}");
}
