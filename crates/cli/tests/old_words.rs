//! A file with the words of an earlier release is the same run, and Synod writes only today's words.

use crate::common::{Output, synod};

const TODAY: &str = r#"
system = "pbft"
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
at = "900ms"
do = "s4 byzantine equivocate"

[[action]]
when = "invariant violated"
say = "Two replicas disagree."
"#;

const WORDS: [(&str, &str); 11] = [
    ("system", "lab"),
    ("byzantine equivocate", "lie two-stories"),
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

fn old_file() -> String {
    WORDS.iter().fold(TODAY.to_owned(), |file, (today, old)| {
        assert!(file.contains(today), "{today}");
        file.replace(today, old)
    })
}

#[test]
fn old_file_has_the_same_digest_and_link() {
    let old = old_file();
    let report = stdout_of(&["run", "-"], TODAY);
    assert!(report.contains("\nDigest ") && !report.contains("refused"), "{report}");
    assert_eq!(report, stdout_of(&["run", "-"], &old));
    assert_eq!(stdout_of(&["link", "-"], TODAY), stdout_of(&["link", "-"], &old));
}

#[test]
fn written_files_have_only_the_words_of_today() {
    let file = stdout_of(&["show", "-"], &old_file());
    for (today, old) in WORDS {
        assert!(file.contains(today), "{today}: {file}");
        assert!(!file.replace(today, "").contains(old), "{old}: {file}");
    }
}

#[test]
fn both_names_of_a_field_are_a_duplicate() {
    for (fields, error) in [
        ("[config]\nbug = \"none\"\nflaw = \"none\"", "appears twice"),
        ("[[action]]\nat = \"1s\"\nsay = \"x\"\npause = true\nbeat = false", "duplicate field"),
    ] {
        synod(&["run", "-"], &format!("system = \"raft\"\n{fields}")).assert_error(error);
    }
    synod(&["show", "-"], "system = 'raft'\nlab = 'Raft'").assert_status(0);
}

#[test]
fn invariant_has_one_name_in_files_and_traces() {
    synod(&["show", "-"], "lab = 'pbft'\nexpect = 'breaks True answers'")
        .assert_prints("expect = \"violates Reply correctness\"");
    let trace = synod(&["run", "first-reply", "--trace", "-"], "").stdout;
    assert!(trace.contains(r#""promise":"Reply correctness""#), "{trace}");
}
