//! Tests of the exercise file: the pinned format, damaged files, errors and the manual's example.

use std::fmt::Write;

use expect_test::{expect, expect_file};
use run_format::file::write;
use synod_exercises::{Options, Step, is_exercise};

use crate::common::{FORMAT_1, read_alone, read_with_files, report_of, rows};

const HEAD: &str = "exercise = 1\ntitle = \"T\"\n[[step]]\ntitle = \"S\"\ntask = \"Do it.\"\n";
const BODY: &str = "workload = \"election\"\nstarter = \"\"\n";

fn manual_example() -> &'static str {
    let manual = include_str!("../../../../../docs/reference/exercises.md");
    let (_, rest) = manual.split_once("```toml\n").expect("the manual has an example");
    rest.split_once("\n```").expect("the example ends").0
}

#[test]
fn format_1_keeps_its_meaning() {
    let exercise = read_with_files(FORMAT_1).unwrap();
    let mut text = format!("{}: {}: {}\n", exercise.id, exercise.title, exercise.about);
    for step in &exercise.steps {
        let Step { key, title, workload, task, hints, explanation, starter, solution, .. } = step;
        writeln!(text, "\n== {key}: {title} ({workload})\n{task}\n{hints:?} {explanation:?}")
            .unwrap();
        let solution = solution.as_deref().unwrap_or_default();
        for (label, code, other) in
            [("starter", &**starter, solution), ("solution", solution, starter)]
        {
            let own: Vec<&str> = code.lines().filter(|line| !other.contains(line)).collect();
            writeln!(text, "only in the {label}: {own:?}").unwrap();
        }
    }
    let step = &exercise.steps[0];
    write!(text, "\n== shown run\n{}", write(&step.run)).unwrap();
    for check in &step.checks {
        let kind = serde_json::to_string(&check.kind).unwrap();
        write!(text, "\n== {}: {}\n{kind}\n{}", check.title, check.hint, write(&check.run))
            .unwrap();
    }
    expect_file!["fixtures/format-1.txt"].assert_eq(&text);
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn manual_example_behaves_as_described() {
    let exercise = read_alone(manual_example()).unwrap();
    let step = exercise.step("1").unwrap();
    let options = Options { seeds: Some(5), ..Options::default() };
    expect![[r"
        A server restarts: violates Unique Ids
        No faults: 5 of 5 seeds
        Crashes: violates Unique Ids
    "]]
    .assert_eq(&rows(&report_of(step, &step.starter, options)));
    let report = report_of(step, step.solution.as_deref().unwrap(), options);
    assert_eq!(report.checks.iter().map(|it| it.passed).collect::<Vec<_>>(), [1, 5, 5]);
    assert!(report.has_passed());
}

#[test]
fn damaged_files_read_alike() {
    let text = manual_example();
    let each_line =
        |edit: &dyn Fn(&str) -> String| text.lines().map(edit).collect::<Vec<_>>().join("\n");
    let curl = |line: &str| match line.split_once(" = \"") {
        Some((name, value)) if !name.contains(' ') => {
            format!("{name} = “{}”", value.trim_end_matches('"'))
        }
        _ => line.to_owned(),
    };
    let expected = read_alone(text).unwrap();
    for damaged in [
        format!("\u{feff}{text}"),
        text.replace('\n', "\r\n"),
        text.replace('\n', "\r"),
        format!("Here it is:\n\n```toml\n{text}\n```\nGood luck!"),
        each_line(&|line| format!("> {line}")),
        each_line(&curl),
        text.replace("title = ", "Title\u{a0}= ").replace("\"crashes\"", "\"Crashes\""),
        text.replace("exercise = 1", "exercise = \"1\"").replace("\"50ms\"", "\"50 ms\""),
    ] {
        assert!(is_exercise(&damaged), "{damaged}");
        assert_eq!(read_alone(&damaged).as_ref(), Ok(&expected), "{damaged}");
    }
}

#[test]
fn code_in_scenario_is_no_exercise() {
    assert!(!is_exercise("system = \"javascript\"\ncode = '''\nexercise = 1\n'''\n"));
    assert!(!is_exercise("deck = 1\n[[slide]]\ntitle = \"Homework\"\nexercise = \"raft\"\n"));
    assert!(is_exercise("title = \"No version\"\n[[step]]\n"));
}

#[test]
fn errors_name_line_and_remedy() {
    let step = |rest: &str| format!("{HEAD}{BODY}{rest}");
    let code = |rest: &str| format!("{HEAD}workload = \"echo\"\n{rest}");
    let schedule = |rest: &str| step(&format!("[[step.schedule]]\ntitle = \"A\"\n{rest}"));
    let action = |fields: &str| schedule(&format!("action = [\n{{ {fields} }},\n]"));
    let files = [
        String::new(),
        "exercise = 2".to_owned(),
        "exercise = 1\ntitle = \"T\"".to_owned(),
        "exercise = 1\ntitle = \"実験 1\"".to_owned(),
        "exercise = 1\ntitle = \"T\"\nid = \"a/b\"".to_owned(),
        "exercise = 1\ntitle = \"T\"\n[step]".to_owned(),
        format!("{HEAD}workload = \"linkv\""),
        step("hint = \"x\""),
        step("config = { servres = 3 }"),
        step("config = { workload = \"echo\" }"),
        step(&format!("hints = [\n\"a\",\n\"{}\"]", "x".repeat(501))),
        step(&format!("[[step]]\ntitle = \"s\"\n{BODY}")),
        step("edits = []"),
        step("points = 1.5"),
        step("points = 1001"),
        code(""),
        code("starter = \"node.js\""),
        code("starter_file = \"node.js\""),
        code("starter_file = \"../node.js\""),
        code("starter_file = \"/node.js\""),
        code("starter = '''\nlet a;"),
        code(&format!("starter = \"{}\"", " ".repeat(200_000))),
        code("code = '''\n// SOLUTION\n'''"),
        code("code = '''\na\n// END\n'''"),
        code("solution = \"a a\"\nedits = [{ find = \"a\", replace = \"b\" }]"),
        step("[[step.random]]\nfaults = [\n\"loss\",\n\"crash\"]"),
        step("[[step.random]]\nseeds = 0"),
        step("[[step.random]]\nduration = 2"),
        schedule("until = \"11min\""),
        schedule("[step.schedule.config]\nclients = 1\nservers = 99"),
        schedule("never = [{ when = \"s7 leads\", say = \"No.\" }]"),
        schedule("never = [{ when = \"s1 leads\" }]"),
        action("at = \"1s\", do = \"crash s7\""),
        action("at = \"1s\", do = \"crsh s1\""),
        action("at = \"4s\", do = \"crash s1\""),
        action("at = \"1s\", do = \"crash s1\\ncrash s2\""),
        action("at = \"1s\", after = \"1s\", do = \"crash s1\""),
        action("when = \"s7 leads\", do = \"crash s1\""),
        action("when = \"s1 leads\", otherwize = \"No.\""),
        action("do = \"timeout s1\", until = \"s1 leads\""),
        action("repeat = \"timeout s1\", when = \"s1 leads\""),
        action("repeat = \"timeout s7\", until = \"s1 leads\""),
        action("repeat = \"timout s1\", until = \"s1 leads\""),
        action("repeat = \"timeout s1\", until = \"s1 wins\""),
        action("after = \"1s\", within = \"1s\", do = \"crash s1\""),
        schedule("patience = \"0s\""),
        step("schedules_of = [\"s\"]"),
        "#".repeat((1 << 20) + 1),
    ];
    let error = |text: &String| format!("{}\n", read_alone(text).expect_err(text));
    expect_file!["fixtures/errors.txt"].assert_eq(&files.iter().map(error).collect::<String>());
}

#[test]
fn points_are_optional() {
    let checks = "[[step.schedule]]\ntitle = 'A'\npoints = 2\n\
        [[step.random]]\npoints = 3\n[[step.random]]\n";
    for (rest, expected) in [(format!("points = 5\n{checks}"), 5), (checks.to_owned(), 0)] {
        let step = read_alone(&format!("{HEAD}{BODY}{rest}")).unwrap().steps.remove(0);
        assert_eq!(step.points, expected);
        assert_eq!(step.checks.iter().map(|it| it.points).collect::<Vec<_>>(), [2, 3, 0]);
    }
    assert_eq!(read_alone(&format!("{HEAD}{BODY}")).unwrap().steps[0].max_points(), 1);
}

#[test]
fn finds_step_by_id_key_or_number() {
    let exercise = read_with_files(FORMAT_1).unwrap();
    for name in ["find-the-bug", "Vote/Find-the-bug", "2"] {
        assert_eq!(exercise.step(name).unwrap().title, "Find the bug");
    }
    assert!(exercise.step("elections").unwrap_err().ends_with("Did you mean “election”?"));
    assert!(exercise.step("0").is_err());
}
