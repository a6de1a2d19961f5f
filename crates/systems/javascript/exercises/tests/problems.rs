//! Problems in JavaScript: they tell right from wrong, and their errors are never the student's.

use run_format::Program;
use synod_exercises::{Options, Report, Status, Step, check, read};

use crate::common::{report_of, report_until_failure, rows};

const ECHO: &str =
    "function onRequest(node, request) { node.reply(request, { echo: request.echo }); }";

fn file(name: &str) -> Result<String, String> {
    let path = format!("{}/tests/problems/{name}", env!("CARGO_MANIFEST_DIR"));
    std::fs::read_to_string(path).map_err(|error| error.to_string())
}

fn options(seeds: Option<u32>) -> Options {
    Options { seeds, shrink_steps: 2_000, ..Options::default() }
}

fn has_passed(report: &Report) -> bool {
    report.checks.iter().all(|it| it.status == Status::Passed)
}

/// Asserts that the program of this name passes, and that each edit of it violates an invariant.
fn assert_judges(name: &str, mistakes: &[(&str, &str, &str)]) {
    let text = |extension| file(&format!("{name}.{extension}")).expect("the fixture exists");
    let step = read(&text("toml"), &file).expect("the fixture is valid").steps.remove(0);
    let report = report_of(&step, &text("js"), options(Some(test_tier::pick(1, 3))));
    assert!(has_passed(&report), "{}", rows(&report));
    assert!(report_until_failure(&step, &step.starter, Some(1)).first_failure().is_some());
    for (find, replace, invariant) in test_tier::share(mistakes, test_tier::ONE, 0) {
        let report = report_of(&step, &text("js").replacen(find, replace, 1), options(None));
        assert!(rows(&report).contains(&format!("violates {invariant}")), "{}", rows(&report));
    }
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn bully_problem_finds_mistakes() {
    assert_judges(
        "bully",
        &[
            (r#"node.send(from, { type: "Answer" });"#, "", "No Usurper"),
            (r#"setTimer("election", SILENCE_MS)"#, r#"clearTimer("election")"#, "Highest Leads"),
        ],
    );
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn primary_backup_problem_finds_mistakes() {
    assert_judges(
        "primary-backup",
        &[
            ("pending.push(request);", "node.reply(request);", "Backup First"),
            ("message.version > version", "true", "Applied Once"),
            (r#"node.setTimer("retry", RETRY_MS);"#, "", "Writes Succeed"),
        ],
    );
}

/// The first default check of the workload `echo`, with this problem.
fn echo_step(problem: &str) -> Step {
    javascript_model::install_engine(javascript_engine::execute);
    let mut step = Step::for_problem("echo", &[], Some(problem.to_owned())).expect("echo exists");
    step.checks.truncate(1);
    step
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn error_in_problem_gives_no_verdict() {
    for (second_line, cause) in [
        ("let x = ;", "SyntaxError"),
        ("problem.invariant('A', 'B', (run) => run.x.y);", "TypeError"),
        ("problem.observe(() => { for (;;) {} });", "loop"),
        ("problem.invariant('A', 'B', () => true);", "returned true"),
        ("problem.invariant('A', 'B', async () => {});", "returned a promise"),
        ("problem.invariant('A' + 1, 'B', () => {});", "two plain strings"),
        ("problem.drop('Agreement');", "cannot drop"),
        ("problem.requests(() => ({ type: 'a' }));", "needs the workload custom"),
        ("problem.lane('A', () => 1);", "must return a text"),
        ("problem.outcome('A');", "problem.outcome needs a function"),
        ("problem.outcome(() => ['A']);", "returned an array"),
        ("problem.outcome(() => ''); problem.outcome(() => '');", "problem.outcome twice"),
        ("problem.mainLane(() => 'A');", "the title of a lane"),
        ("setTimeout(() => {}, 1);", "has no setTimeout"),
        ("export const x = 1;", "is one file"),
    ] {
        let step = echo_step(&format!("// A comment.\n{second_line}"));
        let report = report_of(&step, ECHO, options(Some(1)));
        assert!(report.first_failure().is_none() && !has_passed(&report), "{second_line}");
        let text = format!("{report:?}");
        assert!(text.contains("problem.js:2") && text.contains(cause), "{second_line}: {text}");
    }
}

#[test]
fn problem_drops_invariant() {
    let wrong = ECHO.replace("request.echo", "'other'");
    assert!(!has_passed(&report_of(&echo_step(""), &wrong, options(Some(1)))));
    let report = report_of(&echo_step("problem.drop('Echo');"), &wrong, options(Some(1)));
    assert!(has_passed(&report), "{}", rows(&report));
}

#[test]
fn submission_cannot_replace_problem() {
    let step = echo_step("problem.invariant('Never', 'It fails', () => 's1 is wrong');");
    let program = Program { problem: Some(String::new()), ..step.program(ECHO) };
    let report = check(&step, &program, options(Some(1))).expect("the request is valid");
    assert_eq!(rows(&report), "No faults: violates Never\n");
}

/// The rows of a step with this problem and these checks, for this code.
fn rows_with_problem(problem: &str, checks: &str, code: &str) -> String {
    let head = "exercise = 1\ntitle = 'T'\n[[step]]\ntitle = 'S'\ntask = 'Do it.'\nstarter = ''";
    let text = format!("{head}\nproblem = '''\n{problem}'''\n{checks}");
    let step = read(&text, &file).expect("the file is valid").steps.remove(0);
    rows(&report_of(&step, code, options(Some(1))))
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn deadline_needs_no_observer_and_no_event() {
    let deadline =
        "problem.invariant('Deadline', 'It is early', (run) => run.now > 1000 && 'Late');";
    let checks = "config = { clients = 0 }\n[[step.schedule]]\ntitle = 'A'";
    let silent = "function onStart(node) { node.setTimer('tick', 50); }
        function onTimer(node) { node.setTimer('tick', 50); }
        function onMessage() {}";
    let talkative =
        silent.replace("onTimer(node) {", "onTimer(node) { node.send('s1', { type: 'Hi' });");
    for observer in ["", "problem.observe(() => {});"] {
        for code in [silent, &talkative] {
            let rows = rows_with_problem(&format!("{deadline}{observer}"), checks, code);
            assert_eq!(rows, "A: violates Deadline\n", "{observer} {code}");
        }
    }
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn problem_without_its_requests_gives_no_verdict() {
    let progress = "problem.progress('Done', 'Requests are answered', () => null);";
    let requests = "const { requests } = problem; requests(() => ({ type: 'echo' }));";
    let rows = |problem: &str, config: &str| {
        let checks = format!("config = {{ settle = '500ms', {config} }}\n[[step.random]]");
        rows_with_problem(problem, &checks, ECHO)
    };
    let with_requests = format!("{progress}{requests}");
    for config in ["requests = 0", "clients = 0"] {
        assert_eq!(rows(&with_requests, config), "No faults: no verdict\n");
        assert_eq!(rows(progress, config), "No faults: 1 of 1 seed\n");
    }
    assert_eq!(rows(&with_requests, "requests = 1"), "No faults: 1 of 1 seed\n");
}
