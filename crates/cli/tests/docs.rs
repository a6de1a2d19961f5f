//! The reference and the pages of the systems are complete: their examples parse, they explain every
//! command, script word, setting, invariant and trace field, and the trace that they show is real.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use lab::kit::Cluster;
use protocol::Micros;
use raft_model::ClusterConfig;
use run_format::{SavedRun, alias, file, normalize};
use serde_json::{Value, json};
use sim::{Setup, World};
use verify::{ActionError, Subject};

use crate::common::synod;

fn path(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").join(path)
}

fn text(of: &str) -> String {
    fs::read_to_string(path(of)).unwrap()
}

/// The words of Raft's scripts: those of every system, and its own.
fn raft_scripts() -> String {
    text("docs/reference/scenario.md") + &text("docs/systems/raft.md")
}

/// The text of each block of a kind.
fn blocks(document: &str, kind: &str) -> Vec<String> {
    let parts = document.split("\n```").skip(1).step_by(2);
    let of_kind = parts.filter_map(|block| block.strip_prefix(kind)?.strip_prefix('\n'));
    of_kind.map(str::to_owned).collect()
}

/// Every quoted word in the match patterns between two lines of a source.
fn quoted(source: &str, from: &str, to: &str) -> BTreeSet<String> {
    let start = source.find(from).unwrap_or_else(|| panic!("{from} is gone"));
    let part = &source[start..];
    let end = part.find(to).unwrap_or_else(|| panic!("{to} is gone"));
    let patterns = part[..end].lines().filter_map(|line| Some(line.split_once("=>")?.0));
    let words = patterns.flat_map(|pattern| pattern.split('"').skip(1).step_by(2));
    words.map(str::to_owned).collect()
}

/// Every quoted word in a list of a source.
fn listed(source: &str, from: &str) -> BTreeSet<String> {
    let list = source.split(from).nth(1).unwrap_or_else(|| panic!("{from} is gone"));
    let list = list.split("];").next().unwrap();
    list.split('"').skip(1).step_by(2).map(str::to_owned).collect()
}

/// True if the document explains this word: in backticks, alone or first in an example.
fn explains(document: &str, word: &str) -> bool {
    let alone = format!("`{word}`");
    let first = format!("`{word} ");
    let in_quotes = format!("`\"{word}\"`");
    [alone, first, in_quotes].iter().any(|form| document.contains(form))
}

fn world() -> World<Cluster> {
    let run = SavedRun::new("raft");
    let setup = Setup { network: run.network, fsync: run.fsync, seed: run.seed };
    let mut world = World::new(ClusterConfig::new(5, 4).to_run(), setup);
    let mut events = Vec::new();
    while let Some(step) = world.next_due().filter(|step| step.at < Micros::from_millis(500)) {
        world.apply(&step, &mut events).unwrap();
    }
    world
}

#[test]
fn every_action_in_the_document_reads() {
    let world = world();
    let blocks = blocks(&raft_scripts(), "words");
    assert!(blocks.len() >= 5);
    for words in blocks.iter().flat_map(|block| block.lines()) {
        match Cluster::choice(&world, &normalize::action(words)) {
            Ok(_) => {}
            Err(ActionError::Waits(_)) => assert!(words.contains("crashed"), "{words} waits"),
            Err(ActionError::Absent(why) | ActionError::Unclear(why) | ActionError::Never(why)) => {
                panic!("{words}: {why}")
            }
        }
    }
}

#[test]
fn every_condition_in_the_document_reads() {
    let blocks = blocks(&raft_scripts(), "conditions");
    assert_eq!(blocks.len(), 2);
    for words in blocks.iter().flat_map(|block| block.lines()) {
        let read = Cluster::condition(&ClusterConfig::new(5, 4).to_run(), words);
        assert!(read.is_ok(), "{words}: {read:?}");
    }
}

#[test]
fn every_file_in_the_documents_opens() {
    for document in ["docs/reference/scenario.md", "docs/reference/trace.md"] {
        let files = blocks(&text(document), "toml");
        assert!(!files.is_empty(), "{document} shows no file");
        for toml in files {
            let said = synod(&["run", "-"], &toml);
            assert_eq!(said.status, 0, "{document}: {}", said.err);
            assert!(!said.out.contains("refused:"), "{document}: {}", said.out);
        }
    }
}

/// Words that are only explained together with others.
const PARTS: [&str; 15] = [
    "add", "learn", "promote", "remove", "joint", "leader", "elected", "no", "logs", "agree", "in",
    "doubt", "true", "false", "network",
];

#[test]
fn every_word_that_is_read_is_explained() {
    let document = raft_scripts();
    let faults = text("crates/engine/sim/src/fault_words.rs");
    let script = text("crates/systems/raft/model/src/script.rs");
    let files = text("crates/engine/run-format/src/file/read.rs");
    let common = text("crates/engine/lab/src/kit/script.rs");
    let roles = text("crates/engine/lab/src/kit/roles.rs");
    let verbs = quoted(&faults, "pub fn parse(", "fn heal(");
    assert!(verbs.len() >= 19 && verbs.contains("fsync"), "{verbs:?}");
    let mut conditions = quoted(&script, "fn client_condition(", "impl CommandLine");
    let of_raft = text("crates/systems/raft/view/src/conditions.rs");
    conditions.extend(quoted(&of_raft, "fn condition<", "fn holds<"));
    conditions.extend(quoted(&common, "fn read(", "fn holds("));
    assert!(conditions.len() >= 11 && conditions.contains("entries"), "{conditions:?}");
    let mut actions = quoted(&common, "fn plain_choice(", "fn words(");
    let admin = text("crates/systems/raft/view/src/admin.rs");
    actions.extend(quoted(&admin, "let command = match tokens", "fn server_named<"));
    assert!(actions.contains("timeout") && actions.contains("transfer"), "{actions:?}");
    let roles = listed(&roles, "const ROLES");
    assert!(roles.len() >= 8 && roles.contains("halves"), "{roles:?}");
    let store = text("crates/systems/shared/kv-store/src/text.rs");
    let operations = quoted(&store, "pub fn parse(", "pub fn short(");
    assert!(operations.len() >= 4 && operations.contains("cas"), "{operations:?}");
    let fields = listed(&files, "const ROOT");
    assert!(fields.len() >= 14 && fields.contains("landmark"), "{fields:?}");
    let all = [verbs, conditions, actions, roles, operations, fields];
    for word in all.iter().flatten().filter(|word| !PARTS.contains(&word.as_str())) {
        assert!(explains(&document, word), "the manual does not explain “{word}”");
    }
    for pair in ["leader", "leader elected", "no leader", "logs agree", "in doubt", "network.delay"]
    {
        assert!(explains(&document, pair), "the manual does not explain “{pair}”");
    }
}

#[test]
fn every_setting_and_injected_bug_is_on_the_page_of_its_system() {
    for system in catalog::SYSTEMS {
        let page = format!("docs/systems/{}.md", system.name);
        let document = text(&page);
        let run = (system.open)(&SavedRun::new(system.name)).unwrap();
        // The last four are those of every run, which have names of their own in a file.
        let settings = run.settings();
        let own = settings.iter().rev().skip(4).map(|setting| alias::standard_key(&setting.key));
        for word in own.chain(system.flaws.iter().map(|flaw| flaw.name)) {
            assert!(explains(&document, word), "{page} does not explain “{word}”");
        }
    }
}

#[test]
fn every_invariant_is_on_the_page_of_its_system() {
    for system in catalog::SYSTEMS {
        let page = format!("docs/systems/{}.md", system.name);
        let mut document = text(&page);
        if document.contains("(raft.md#invariants)") {
            document += &text("docs/systems/raft.md");
        }
        // Settings decide which invariants apply.
        for scenario in system.scenarios {
            let mut run = (system.open)(&file::read(scenario.toml).unwrap()).unwrap();
            for invariant in run.frame(lab::Window::default()).invariants {
                let row = format!("\n| {} | ", invariant.name);
                assert!(document.contains(&row), "{page} has no row for {}", invariant.name);
            }
        }
    }
}

#[test]
fn every_command_is_in_the_reference() {
    let document = text("docs/reference/commands.md");
    let help = synod(&["help"], "").out;
    let listed = help.split_once("Commands:\n").unwrap().1.lines();
    for line in listed.take_while(|line| !line.is_empty()) {
        let command = line.split_whitespace().next().unwrap();
        assert!(explains(&document, command), "docs/reference/commands.md lacks “{command}”");
    }
}

#[test]
fn the_file_that_is_shown_first_is_one_that_synod_writes_back() {
    let document = text("docs/reference/scenario.md");
    let run = file::read(&blocks(&document, "toml")[0]).unwrap();
    assert_eq!(file::read(&file::write(&run)), Ok(run));
}

/// A line without the parts that may be reworded or that differ between builds.
fn stable(line: &str) -> Value {
    let mut line: Value = serde_json::from_str(line).unwrap();
    for note in line["notes"].as_array_mut().into_iter().flatten() {
        (note["text"], note["rule"]) = (json!(""), json!(""));
    }
    if !line["build"].is_null() {
        line["build"] = json!("");
    }
    if !line["summary"].is_null() {
        (line["summary"]["digest"], line["summary"]["link"]) = (json!(""), json!(""));
    }
    line
}

/// With `UPDATE_EXPECT=1` in the environment this rewrites the document; read the diff.
#[test]
fn the_lines_in_the_document_are_those_of_the_run() {
    let document = text("docs/reference/trace.md");
    let toml = blocks(&document, "toml").remove(0);
    let shown = blocks(&document, "json").remove(0);
    let trace = synod(&["run", "-", "--trace", "-"], &toml).out;
    let number = |line: &str| serde_json::from_str::<Value>(line).unwrap()["n"].clone();
    let real = |shown: &str| {
        let line: Value = serde_json::from_str(shown).unwrap();
        let mut lines = trace.lines();
        let line = match (line.get("format"), line.get("summary")) {
            (Some(_), _) => lines.next(),
            (_, Some(_)) => lines.last(),
            (None, None) => lines.find(|candidate| number(candidate) == line["n"]),
        };
        line.unwrap_or_else(|| panic!("there is no such line: {shown}")).to_owned()
    };
    assert!(shown.lines().count() > 5);
    let real: Vec<String> = shown.lines().map(real).collect();
    if std::env::var_os("UPDATE_EXPECT").is_some() {
        let updated = document.replace(&shown, &real.join("\n"));
        fs::write(path("docs/reference/trace.md"), updated).unwrap();
        return;
    }
    for (shown, real) in shown.lines().zip(&real) {
        assert_eq!(
            stable(shown),
            stable(real),
            "run this test with UPDATE_EXPECT=1 and read the diff"
        );
    }
}

#[test]
fn every_field_and_code_of_a_trace_is_in_its_document() {
    let scenarios = ["first-election", "leader-crash", "log-repair"];
    let mut names = names_in_traces(scenarios);
    names.extend(names_in_trace(EVERY_SETTING));
    assert!(names.len() > 80, "{}", names.len());
    are_in(&names, "docs/reference/trace.md", &text("docs/reference/trace.md"));
}

#[test]
fn every_field_and_code_of_a_trace_of_a_described_system_is_in_its_document() {
    for name in ["etcd", "paxos", "multipaxos", "redis", "registry"] {
        let system = catalog::find(name).unwrap();
        let mut names = names_in_traces(system.scenarios.iter().map(|scenario| scenario.slug));
        let notes = text(&format!("crates/systems/{name}/model/src/notes.txt"));
        names.extend(
            notes.lines().filter_map(|line| Some(line.split_once(['\t', ' '])?.0.to_owned())),
        );
        assert!(names.len() > 80, "{}", names.len());
        let page = format!("docs/reference/trace/{name}.md");
        are_in(&names, &page, &(text("docs/reference/trace.md") + &text(&page)));
    }
}

#[test]
fn every_field_and_code_of_a_trace_of_pbft_is_in_its_document() {
    let mut names = names_in_traces(pbft_model::SCENARIOS.iter().map(|scenario| scenario.slug));
    let notes = text("crates/systems/pbft/model/src/notes.txt");
    names.extend(notes.lines().filter_map(|line| Some(line.split_once('\t')?.0.to_owned())));
    assert!(names.len() > 80, "{}", names.len());
    let document = text("docs/reference/trace.md") + &text("docs/reference/trace/pbft.md");
    are_in(&names, "docs/reference/trace/pbft.md", &document);
}

fn are_in(names: &BTreeSet<String>, page: &str, document: &str) {
    // A field for each follower is documented by that of s1.
    for name in names.iter().filter(|it| !it.ends_with("matchIndex") || it.starts_with("s1 ")) {
        assert!(document.contains(&format!("`{name}`")), "{page} does not name {name}");
    }
}

fn names_in_traces(scenarios: impl IntoIterator<Item = &'static str>) -> BTreeSet<String> {
    let scenarios = scenarios.into_iter().map(|slug| synod(&["scenarios", slug], "").out);
    scenarios.flat_map(|toml| names_in_trace(&toml)).collect()
}

/// The names of all fields, and the words that say what a line is about.
fn names_in_trace(toml: &str) -> BTreeSet<String> {
    let mut names = BTreeSet::new();
    let said = synod(&["run", "-", "--trace", "-"], toml);
    assert_ne!(said.status, 2, "{}", said.err);
    for line in said.out.lines() {
        let line: Value = serde_json::from_str(line).unwrap();
        collect(&line, &mut names);
        for note in line["notes"].as_array().into_iter().flatten() {
            names.insert(note["code"].as_str().unwrap().to_owned());
        }
        for word in [&line["kind"], &line["client"]["phase"], &line["message"]["type"]] {
            names.extend(word.as_str().map(str::to_owned));
        }
    }
    names
}

/// A run with settings beyond the paper's plain Raft, which add fields to its trace.
const EVERY_SETTING: &str = r#"
format = 1
lab = "raft"
until = "4s"

[config]
servers = 3
pre-vote = "on"
check-quorum = "on"
max-inflight = "4"
sessions = "on"
timeout = "100ms"

[[action]]
at = "1s"
do = "c1 append x 7"

[[action]]
at = "1.2s"
do = "loss 300"

[[action]]
at = "2s"
do = "isolate leader"

[[action]]
at = "3s"
do = "heal all"
"#;

/// Collects the names of all fields, except the settings, which `docs/reference/scenario.md`
/// explains.
fn collect(value: &Value, names: &mut BTreeSet<String>) {
    match value {
        Value::Object(fields) => {
            for (name, value) in fields {
                names.insert(name.clone());
                if name != "config" {
                    collect(value, names);
                }
            }
        }
        Value::Array(items) => items.iter().for_each(|item| collect(item, names)),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {}
    }
}
