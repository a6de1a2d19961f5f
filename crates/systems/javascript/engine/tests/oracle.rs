//! Small programs print what they print in Node.js, and fail on the same line.
//!
//! The files in the folder `oracle` have one program in each paragraph. A line `// file: NAME`
//! begins one of its files, of which the first is the main file.

use std::io::Write;
use std::path::Path;
use std::process::Command;
use std::{env, fs, io};

use javascript_wire::{CALLBACK_TIMER, Effect, FailureKind, Response};

use crate::harness::{Node, boot, failure};

const COLLECTIONS: &[(&str, &str)] = &[
    ("console", include_str!("oracle/console.txt")),
    ("errors", include_str!("oracle/errors.txt")),
    ("library", include_str!("oracle/library.txt")),
    ("modules", include_str!("oracle/modules.txt")),
    ("syntax", include_str!("oracle/syntax.txt")),
    ("values", include_str!("oracle/values.txt")),
];

pub(crate) struct Program {
    /// The collection, and the number of the paragraph.
    id: String,
    files: Vec<(String, String)>,
}

impl Program {
    pub(crate) fn read(id: String, text: &str) -> Self {
        let named = if text.starts_with("// file: ") { "" } else { "// file: node.js\n" };
        let text = format!("{named}{text}");
        let files = text.split("// file: ").filter_map(|file| file.split_once('\n'));
        let mut files: Vec<_> =
            files.map(|(name, text)| (name.to_owned(), text.to_owned())).collect();
        files[0].1 += "\nfunction onStart() {}\n";
        Self { id, files }
    }

    /// The lines that it prints in Synod, and one with the class and the place of its error.
    fn simulate(&self) -> Vec<String> {
        self.simulate_within_limits().expect("the program reaches no limit")
    }

    /// The same, or nothing if it reaches a limit.
    pub(crate) fn simulate_within_limits(&self) -> Option<Vec<String>> {
        self.finish(self.start())
    }

    /// The same for each of several nodes, which all start before the first one goes on.
    pub(crate) fn simulate_on(&self, nodes: usize) -> Vec<Option<Vec<String>>> {
        let started: Vec<_> = (0..nodes).map(|_| self.start()).collect();
        started.into_iter().map(|node| self.finish(node)).collect()
    }

    fn start(&self) -> (Node, Response) {
        let files: Vec<_> = self.files.iter().map(|(name, text)| (&**name, &**text)).collect();
        Node::boot(boot(&files))
    }

    fn finish(&self, (mut node, mut response): (Node, Response)) -> Option<Vec<String>> {
        let mut lines = Vec::new();
        loop {
            let (effects, failure) = match response {
                Response::Done(effects) => (effects, None),
                Response::Failed(effects, failure) => (effects, Some(failure)),
                Response::UnknownContext | Response::Listed(_) => {
                    panic!("{} has lost its context", self.id)
                }
            };
            let mut delay_us = None;
            for effect in effects {
                if let Effect::Print(line) = effect {
                    lines.push(line);
                } else if let Effect::SetTimer { min_us, .. } = effect {
                    delay_us = Some(min_us);
                }
            }
            if let Some(failure) = failure {
                let is_too_deep = failure.message.contains("the code is nested too deeply");
                if failure.kind == FailureKind::Limit || is_too_deep {
                    return None;
                }
                let class = failure.message.split(':').next().unwrap_or_default();
                let place = failure.location.map(|it| format!("{}:{}", it.file, it.line));
                lines.push(format!("{class} at {}", place.unwrap_or_default()));
                return Some(lines);
            }
            let Some(delay_us) = delay_us else { return Some(lines) };
            node.now_us += delay_us;
            response = node.expire(CALLBACK_TIMER);
        }
    }
}

fn programs() -> Vec<Program> {
    let mut programs = Vec::new();
    for (name, text) in COLLECTIONS {
        let paragraphs = text.trim_end().split("\n\n").zip(1..);
        programs
            .extend(paragraphs.map(|(it, number)| Program::read(format!("{name}-{number}"), it)));
    }
    let idioms = include_str!("oracle/idioms.js");
    programs.push(Program::read("idioms".to_owned(), idioms));
    programs
}

/// Whether Node.js is installed. If not, this says that the calling test is skipped, or fails it in CI.
pub(crate) fn has_node() -> bool {
    if Command::new("node").arg("--version").output().is_ok_and(|output| output.status.success()) {
        return true;
    }
    let is_ci = env::var_os("CI").is_some_and(|value| !value.is_empty());
    assert!(!is_ci, "Node.js is missing, and CI may not skip a test");
    // The test harness would hide the output of `eprintln!`, since the test passes.
    let thread = std::thread::current();
    let test = thread.name().unwrap_or("a test");
    writeln!(io::stderr(), "skipped {test}: it needs Node.js").expect("stderr is open");
    false
}

/// The same lines as [`Program::simulate`] for each program, all from one process of Node.js.
pub(crate) fn run_in_node(folder: &str, programs: &[Program]) -> Vec<Vec<String>> {
    let root = Path::new(env!("CARGO_TARGET_TMPDIR")).join(folder);
    fs::create_dir_all(&root).expect("a folder");
    let mut node = Command::new("node");
    node.arg("--no-warnings").arg(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/oracle/run.mjs"));
    for Program { id, files } in programs {
        for (name, text) in files {
            let path = root.join(id).join(name);
            fs::create_dir_all(path.parent().expect("it is in a folder")).expect("a folder");
            fs::write(path, text).expect("a file");
        }
        node.arg(root.join(id).join(&files[0].0));
    }
    fs::write(root.join("package.json"), r#"{ "type": "commonjs" }"#).expect("a file");
    let output =
        node.env("TZ", "UTC").env("LC_ALL", "en_US").output().expect("Node.js is installed");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    fs::remove_dir_all(root).expect("the folder is ours");
    serde_json::from_slice(&output.stdout).expect("the lines of each program")
}

#[test]
#[ignore = "slow: compares many programs with Node.js"]
fn programs_do_what_they_do_in_node() {
    if !has_node() {
        return;
    }
    let programs = programs();
    let expected = run_in_node("oracle", &programs);
    assert!(programs.len() >= 200 && expected.len() == programs.len());
    let mut differences = Vec::new();
    for (program, expected) in programs.iter().zip(expected) {
        assert!(!expected.is_empty(), "{} does nothing", program.id);
        let actual = program.simulate();
        if actual != expected {
            let (id, text) = (&program.id, &program.files[0].1);
            differences.push(format!("{id}\n{text}  Node.js: {expected:?}\n  Synod:   {actual:?}"));
        }
    }
    assert!(differences.is_empty(), "{} differ\n{}", differences.len(), differences.join("\n\n"));
}

/// Node.js names line 2 in all three: the start of the statement, or the parameter.
#[test]
fn some_errors_name_a_nearer_line_than_in_node() {
    for (text, expected) in [
        ("function f() {\nreturn (\n1 &&\nnope\n);\n}\nf();", "ReferenceError at node.js:4"),
        ("async function f() {\nconst x = await\nnope();\n}\nf();", "ReferenceError at node.js:3"),
        ("let a;\nfunction f({ term }) {\nreturn term;\n}\nf();", "TypeError at node.js:5"),
    ] {
        assert_eq!(Program::read(String::new(), text).simulate(), [expected]);
    }
}

/// The standard leaves these open, and Node.js changes them between its releases. A stored run must
/// play for ever as it does now.
#[test]
fn results_that_node_may_change_stay_fixed() {
    for (text, expected) in [
        (
            "const calls = [];
            [5, 2, 8, 1, 9, 3].sort((a, b) => (calls.push(`${a}${b}`), a - b));
            console.log(calls.join());",
            "25,82,85,15,12,95,98,35,32",
        ),
        (
            "const all = [{ t: 3 }, {}, { t: 1 }, { t: 2 }, {}, { t: 0 }];
            console.log(all.sort((a, b) => a.t - b.t).map((x) => x.t));",
            "[ 3, undefined, 1, 2, undefined, 0 ]",
        ),
        (
            "const hidden = Object.defineProperty({ a: 1 }, 'b', { value: 2 });
            console.log(new Proxy([1, { a: 2 }], {}), new Proxy(hidden, {}));",
            "[ 1, { a: 2 } ] { a: 1 }",
        ),
    ] {
        assert_eq!(Program::read(String::new(), text).simulate(), [expected]);
    }
}

#[test]
fn recent_global_of_node_is_refused_and_no_error() {
    let lines = Program::read(String::new(), "Temporal.Now.instant();").simulate();
    assert!(lines[0].starts_with("Temporal is not available in Synod"), "{lines:?}");
}

#[test]
fn feature_test_takes_the_way_without_a_missing_global() {
    let text = "console.log(typeof Blob === 'undefined' ? 'abc'.length : new Blob(['abc']).size);";
    assert_eq!(Program::read(String::new(), text).simulate(), ["3"]);
}

#[test]
fn super_in_a_field_is_refused() {
    let text = "class A { f() {} }\nclass B extends A { g = () => super.f(); }";
    let lines = Program::read(String::new(), text).simulate();
    assert!(lines[0].starts_with("super is not available") && lines[0].ends_with("node.js:2"));
}

#[test]
fn valid_code_that_boa_misreads_is_refused() {
    for (text, start) in [
        ("let a; ({ ['k']: a = 1 } = {});", "a computed or numeric key"),
        ("let a; ({ 0: a = 1 } = []);", "a computed or numeric key"),
        ("const f = ({ ['k']: { a } }) => a;", "a computed or numeric key"),
        ("let a; switch (true) { case [].some((a) => a): }", "a function in the label"),
        (
            "let a; () => { switch (true) { case [].some((a) => a): a; } };",
            "a function in the label",
        ),
        ("class A { static { class B { #f() { return arguments[0]; } } } }", "arguments is not"),
    ] {
        let failure = failure(&Node::start(text).1);
        assert!(
            failure.starts_with(&format!("Unsupported node.js:1: {start}")),
            "{text}: {failure}"
        );
    }
}
