//! Files and links store older names for some commands, settings and invariants. Each standard
//! alias gives the same run, digest and link as its stored name.

use crate::common::{Output, synod};

const STANDARD: &str = r#"
lab = "pbft"
until = "1s"
expect = "violates Agreement"

[config]
bug = "none"
view-change-timeout = "300ms"

[[action]]
at = "100ms"
do = "isolate s1"
pause = true

[[action]]
when = "immediately"
do = "slow s2"

[[action]]
at = "600ms"
do = "reconnect s1"

[[action]]
at = "700ms"
do = "speed up s2"

[[action]]
at = "800ms"
do = "power off s3"

[[action]]
when = "invariant violated"
say = "Two replicas disagree."
"#;

const ALIASES: [(&str, &str); 9] = [
    ("violates", "breaks"),
    ("bug", "flaw"),
    ("view-change-timeout", "patience"),
    ("pause", "beat"),
    ("immediately", "at once"),
    ("reconnect", "heal"),
    ("speed up", "normal"),
    ("power off", "power"),
    ("invariant violated", "promise broken"),
];

/// The output of a command that must not be refused, without the line that has its wall-clock time.
fn stdout_of(arguments: &[&str], input: &str) -> String {
    let Output { stdout, stderr, .. } = synod(arguments, input);
    assert!(!stdout.is_empty(), "{arguments:?}: {stderr}");
    stdout.lines().filter(|line| !line.starts_with("Time ")).collect::<Vec<_>>().join("\n")
}

#[test]
fn aliases_keep_digest_and_link() {
    let stored = ALIASES.iter().fold(STANDARD.to_owned(), |file, (standard, stored)| {
        assert!(file.contains(standard), "{standard}");
        file.replace(standard, stored)
    });
    let report = stdout_of(&["run", "-"], STANDARD);
    assert!(report.contains("\nDigest ") && !report.contains("refused"), "{report}");
    assert_eq!(report, stdout_of(&["run", "-"], &stored));
    assert_eq!(stdout_of(&["link", "-"], STANDARD), stdout_of(&["link", "-"], &stored));
}

#[test]
fn written_files_use_stored_names() {
    let file = stdout_of(&["show", "-"], STANDARD);
    for (standard, stored) in ALIASES {
        assert!(file.contains(stored) && !file.contains(standard), "{stored}: {file}");
    }
}

#[test]
fn rejects_alias_with_stored_name() {
    for (fields, error) in [
        ("[config]\nbug = \"none\"\nflaw = \"none\"", "appears twice"),
        ("[[action]]\nat = \"1s\"\nsay = \"x\"\npause = true\nbeat = false", "duplicate field"),
    ] {
        synod(&["run", "-"], &format!("lab = \"raft\"\n{fields}")).assert_error(error);
    }
}

/// The system, the name and the stored form of each invariant in the manual's table.
fn renamed_invariants() -> Vec<[&'static str; 3]> {
    let manual = include_str!("../../../docs/reference/stored-words.md");
    let section = manual.split("\n## ").find(|it| it.starts_with("Invariants")).unwrap();
    let rows = section.lines().filter_map(|row| row.strip_prefix("| ")?.strip_suffix("` |"));
    let cells = |row: &'static str| row.split(" | ").map(|cell| cell.trim_start_matches('`'));
    rows.map(|row| cells(row).collect::<Vec<_>>().try_into().unwrap()).collect()
}

#[test]
#[ignore = "slow: starts the command many times"]
fn invariant_aliases_round_trip() {
    assert_eq!(renamed_invariants().len(), 19);
    for [system, standard, stored] in renamed_invariants() {
        let [new, old] = [standard, stored].map(|name| {
            format!("lab = \"{system}\"\nuntil = \"1ms\"\nexpect = \"violates {name}\"")
        });
        let link = stdout_of(&["link", "-"], &new);
        assert_eq!(link, stdout_of(&["link", "-"], &old));
        synod(&["show", "-"], &new).assert_prints(&format!("\"breaks {stored}\""));
        for source in [new, old, link] {
            let report = stdout_of(&["run", "-", "--invariants"], &source);
            assert!(report.contains(&format!(" {standard}: ")), "{standard}: {report}");
        }
    }
}

#[test]
fn traces_keep_stored_invariant_names() {
    let trace = synod(&["run", "first-reply", "--trace", "-"], "").stdout;
    assert!(trace.contains(r#""promise":"True answers""#), "{trace}");
    let [standard, stored] = ["Learner safety", "True learning"].map(|name| {
        stdout_of(&["model-check", "paxos", "--max-depth", "2", "--invariant", name], "")
    });
    assert_eq!(standard, stored);
}
