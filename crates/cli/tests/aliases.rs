//! A standard term gives the same run, digest and link as the stored word that it stands for.

use crate::common::synod;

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

/// The output of a command that must succeed, without the line that has its wall-clock time.
fn output(arguments: &[&str], input: &str) -> String {
    let said = synod(arguments, input);
    assert_eq!(said.status, 0, "{arguments:?}: {}", said.err);
    said.out.lines().filter(|line| !line.starts_with("Time ")).collect::<Vec<_>>().join("\n")
}

#[test]
fn a_file_with_aliases_has_the_digest_and_the_link_of_the_stored_words() {
    let stored = ALIASES.iter().fold(STANDARD.to_owned(), |file, (standard, stored)| {
        assert!(file.contains(standard), "{standard}");
        file.replace(standard, stored)
    });
    let report = output(&["run", "-"], STANDARD);
    assert!(report.contains("\nDigest ") && !report.contains("refused"), "{report}");
    assert_eq!(report, output(&["run", "-"], &stored));
    assert_eq!(output(&["link", "-"], STANDARD), output(&["link", "-"], &stored));
}

#[test]
fn written_files_keep_the_stored_words() {
    let file = output(&["show", "-"], STANDARD);
    for (standard, stored) in ALIASES {
        assert!(file.contains(stored) && !file.contains(standard), "{stored}: {file}");
    }
}

#[test]
fn an_alias_and_its_stored_word_cannot_both_be_set() {
    for (both, error) in [
        ("[config]\nbug = \"none\"\nflaw = \"none\"", "appears twice"),
        ("[[action]]\nat = \"1s\"\nsay = \"x\"\npause = true\nbeat = false", "duplicate field"),
    ] {
        let said = synod(&["run", "-"], &format!("lab = \"raft\"\n{both}"));
        assert!(said.status == 2 && said.err.contains(error), "{}", said.err);
    }
}

#[test]
fn commands_and_options_have_both_names() {
    let bug = catalog::find("paxos").unwrap().flaws[0].name;
    for (standard, stored) in [
        ("help fuzz", "help sweep"),
        ("help model-check", "help search"),
        ("fuzz paxos --seeds 0..1 --bug BUG", "sweep paxos --seeds 0..1 --flaw BUG"),
        (
            "model-check paxos --max-depth 2 --bug BUG --invariant Agreement",
            "search paxos --max-depth 2 --flaw BUG --promise Agreement",
        ),
        (
            "model-check paxos --max-depth 2 --set bug=BUG",
            "search paxos --max-depth 2 --set flaw=BUG",
        ),
    ] {
        let [standard, stored] = [standard, stored]
            .map(|line| output(&line.replace("BUG", bug).split(' ').collect::<Vec<_>>(), ""));
        assert_eq!(standard, stored);
    }
    for all in ["--bugs", "--flaws"] {
        let said = synod(&["fuzz", "paxos", all, "--bug", bug], "");
        assert!(said.err.contains("cannot be used with"), "{}", said.err);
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
fn an_invariant_is_shown_by_its_standard_name_and_saved_by_its_stored_one() {
    assert_eq!(renamed_invariants().len(), 19);
    for [system, standard, stored] in renamed_invariants() {
        let [new, old] = [standard, stored].map(|name| {
            format!("lab = \"{system}\"\nuntil = \"1ms\"\nexpect = \"violates {name}\"")
        });
        let link = output(&["link", "-"], &new);
        assert_eq!(link, output(&["link", "-"], &old));
        assert!(output(&["show", "-"], &new).contains(&format!("\"breaks {stored}\"")), "{stored}");
        for source in [new, old, link] {
            let report = output(&["run", "-"], &source);
            assert!(report.contains(&format!(" {standard}: ")), "{standard}: {report}");
        }
    }
}

#[test]
fn traces_and_options_keep_the_stored_name_of_an_invariant() {
    let trace = synod(&["run", "first-reply", "--trace", "-"], "").out;
    assert!(trace.contains(r#""promise":"True answers""#), "{trace}");
    let [standard, stored] = ["Learner safety", "True learning"]
        .map(|name| output(&["model-check", "paxos", "--max-depth", "2", "--invariant", name], ""));
    assert_eq!(standard, stored);
}
