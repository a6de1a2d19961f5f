//! The rules of this repository that no compiler checks: layers, file names, sizes and banned words.
//!
//! Each rule is one test, and each failure names the file and what to do.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;
use std::process::Command;

const LINES_MAX: usize = 800;
const BYTES_MAX: u64 = 1_000_000;

/// This file spells out what the others must not say.
const SELF: &str = "crates/tools/xtask/tests/tidy.rs";

/// The crates of this workspace on which a crate may depend. The crates of a system have
/// [`Layer`]s instead, so a new system needs no line here.
const DEPENDENCIES: &[(&str, &[&str])] = &[
    ("protocol", &[]),
    ("sim", &["protocol"]),
    ("run-format", &["sim"]),
    ("verify", &["protocol", "sim", "run-format"]),
    ("scene", &[]),
    ("lab", ENGINE),
    ("sequence-diagram", &["sim", "run-format", "scene", "lab"]),
    ("cli", &["catalog", "lab", "page-server", "scene", "sequence-diagram", "sim", "run-format"]),
    ("web", &["catalog", "lab", "scene", "sequence-diagram", "run-format"]),
    ("bindgen", &[]),
    ("page-server", &[]),
    ("test-net", &["protocol"]),
    ("test-tier", &[]),
    ("xtask", &["page-server"]),
];

/// What a model is built on.
const ENGINE: &[&str] = &["protocol", "sim", "run-format", "verify", "scene", "lab"];

/// The libraries that a core may use: persistent collections, encodings, hashes and shell quoting.
const CORE_LIBRARIES: &[&str] =
    &["rpds", "serde", "postcard", "data-encoding", "sha1", "sha2", "hmac", "shlex"];

/// The files that every system has in `model/src`.
const MODEL_FILES: &[&str] = &[
    "system.rs",
    "settings.rs",
    "scenarios.rs",
    "messages.rs",
    "notes.rs",
    "notes.txt",
    "invariants.rs",
    "bugs.rs",
    "fuzz.rs",
    "model_check.rs",
];

/// The role of a crate, which follows from its folder.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Layer {
    /// A protocol as a pure state machine, or the interface of one.
    Core,
    /// Settings, invariants and presentation for one or more cores.
    Model,
    Catalog,
    /// It measures the engine from outside, so it may use all of it.
    Bench,
    /// A crate with a line in [`DEPENDENCIES`].
    Listed,
}

impl Layer {
    /// The layer of the crate that contains this path.
    fn of(path: &str) -> Self {
        match path.split('/').collect::<Vec<_>>()[..] {
            ["crates", "systems", "catalog", ..] => Self::Catalog,
            ["crates", "systems", _, "model" | "view" | "kv-history", ..] => Self::Model,
            ["crates", "systems", ..] | ["crates", "engine", "protocol", ..] => Self::Core,
            ["crates", "tools", "bench", ..] => Self::Bench,
            _ => Self::Listed,
        }
    }
}

/// What a core must not name. `sim` decides what happens, so it keeps to this too.
const NOT_IN_CORES: &[&str] =
    &["HashMap", "HashSet", "Instant", "SystemTime", "f32", "f64", "println", "eprintln"];

/// Words that no source says, each with the reason.
const BANNED: &[(&str, &str)] = &[
    ("FIXME", "fix it, or open an issue"),
    ("dbg!", "left from debugging"),
    ("todo!(", "unfinished code does not land"),
    ("unimplemented!(", "unfinished code does not land"),
    ("inner_html", "data never becomes markup"),
    ("innerHTML", "data never becomes markup"),
    ("from_html_unchecked", "data never becomes markup"),
    ("/root/", "a path of one machine"),
    ("/tmp/", "a path of one machine"),
    ("/home/", "a path of one machine"),
];

struct File {
    /// Below the root, with `/` between folders.
    path: String,
    text: String,
}

impl File {
    fn ends_with(&self, endings: &[&str]) -> bool {
        endings.iter().any(|ending| self.path.ends_with(ending))
    }

    /// Is it in the `src` of this crate, which is given by its folder below `crates`?
    fn is_in(&self, folder: &str) -> bool {
        self.path.starts_with(&format!("crates/{folder}/src/"))
    }
}

fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR")).ancestors().nth(3).expect("three folders below the root")
}

/// What git holds or would hold, so that nothing built is looked at.
fn paths() -> Vec<String> {
    let mut git = Command::new("git");
    git.args(["ls-files", "--cached", "--others", "--exclude-standard"]).current_dir(root());
    let listed = git.output().expect("git starts").stdout;
    let listed = String::from_utf8(listed).expect("every path is text");
    let mut paths: Vec<String> = listed.lines().map(str::to_owned).collect();
    paths.retain(|path| root().join(path).is_file());
    assert!(!paths.is_empty(), "git lists no files: run the test in a clone");
    paths
}

fn sources() -> Vec<File> {
    const ENDINGS: &[&str] = &[".rs", ".js", ".mjs", ".css", ".html", ".toml", ".yml", ".md"];
    let is_source = |path: &String| ENDINGS.iter().any(|ending| path.ends_with(ending));
    let mut files = Vec::new();
    for path in paths().into_iter().filter(is_source) {
        let text = fs::read_to_string(root().join(&path)).expect("a source is text");
        files.push(File { path, text });
    }
    files
}

/// Fails with every complaint at once, one to a line.
fn settle(complaints: &[String]) {
    assert!(complaints.is_empty(), "\n{}\n", complaints.join("\n"));
}

#[test]
fn no_file_is_too_long_to_read_in_one_sitting() {
    let mut complaints = Vec::new();
    for file in sources().iter().filter(|file| file.ends_with(&[".rs", ".js", ".mjs", ".css"])) {
        let length = file.text.lines().count();
        let reasoned = file.text.lines().take(5).any(|line| line.contains("Long:"));
        if LINES_MAX < length && !reasoned {
            complaints.push(format!(
                "{}: {length} lines; split it, or begin with \"Long:\" and the reason",
                file.path
            ));
        }
    }
    settle(&complaints);
}

#[test]
fn every_rust_file_begins_with_what_it_is() {
    let mut complaints = Vec::new();
    for file in sources().iter().filter(|file| file.ends_with(&[".rs"])) {
        if !file.text.starts_with("//! ") {
            complaints.push(format!("{}: begin with `//!` and a sentence", file.path));
        }
    }
    settle(&complaints);
}

#[test]
fn no_source_says_a_banned_word() {
    let mut complaints = Vec::new();
    for file in sources().iter().filter(|file| file.path != SELF) {
        for (nth, line) in file.text.lines().enumerate() {
            let at = format!("{}:{}", file.path, nth + 1);
            for (word, reason) in BANNED.iter().filter(|(word, _)| line.contains(word)) {
                complaints.push(format!("{at}: `{word}`: {reason}"));
            }
            if has_word(line, "TODO") && !line.contains("issue ") {
                complaints.push(format!("{at}: a TODO without its issue"));
            }
            if let Some(emoji) = prose(file, line).chars().find(|letter| is_emoji(*letter)) {
                complaints.push(format!("{at}: an emoji, U+{:X}", u32::from(emoji)));
            }
        }
    }
    settle(&complaints);
}

#[test]
fn cores_know_no_clock_no_chance_no_floats_and_no_hash_order() {
    let mut complaints = Vec::new();
    for file in sources() {
        let is_core = Layer::of(&file.path) == Layer::Core && file.path.contains("/src/");
        if !is_core && !file.is_in("engine/sim") {
            continue;
        }
        for (nth, line) in file.text.lines().enumerate() {
            let code = line.split("//").next().unwrap_or_default();
            for word in NOT_IN_CORES.iter().filter(|word| has_word(code, word)) {
                complaints.push(format!("{}:{}: `{word}` in a core", file.path, nth + 1));
            }
        }
    }
    settle(&complaints);
}

/// What is compacted is there for monitors; a protocol that read it would do what no server can.
#[test]
fn no_protocol_reads_the_compacted_part_of_a_log() {
    let mut complaints = Vec::new();
    let cores = ["raft/core", "raft/kv-server", "zookeeper/zab", "zookeeper/core"];
    let reads_logs = |file: &&File| cores.iter().any(|it| file.is_in(&format!("systems/{it}")));
    for file in sources().iter().filter(reads_logs) {
        for (number, line) in (1..).zip(file.text.lines()) {
            if line.contains(".history(") {
                complaints
                    .push(format!("{}:{number}: a protocol reads what is compacted", file.path));
            }
        }
    }
    settle(&complaints);
}

#[test]
fn the_browser_is_known_to_the_ports_alone() {
    let mut complaints = Vec::new();
    for file in sources() {
        let outside = file.ends_with(&[".rs"])
            && file.path != SELF
            && !file.path.starts_with("web/src/ports/")
            && file.path != "web/src/ports.rs";
        for (nth, line) in file.text.lines().enumerate().filter(|_| outside) {
            let code = line.split("//").next().unwrap_or_default();
            for name in [
                "web_sys",
                "js_sys",
                "gloo",
                "gloo_events",
                "gloo_render",
                "gloo_timers",
                "gloo_utils",
            ] {
                if has_word(code, name) {
                    complaints.push(format!("{}:{}: `{name}` outside ports", file.path, nth + 1));
                }
            }
        }
    }
    settle(&complaints);
}

/// A system stands in its own crates and in one line of the catalog; whoever else names it keeps a second list.
#[test]
fn no_system_is_named_outside_its_crates() {
    const GENERAL: &[&str] = &[
        "engine/sim",
        "engine/verify",
        "engine/lab",
        "views/scene",
        "systems/catalog",
        "cli",
        "tools/xtask",
    ];
    let mut complaints = Vec::new();
    let general = |file: &&File| {
        let page = file.path.starts_with("web/");
        file.ends_with(&[".rs", ".js"]) && (page || GENERAL.iter().any(|folder| file.is_in(folder)))
    };
    for file in sources().iter().filter(general) {
        // Tests may need some run.
        let (code, _) = file.text.split_once("#[cfg(test)]").unwrap_or((&file.text, ""));
        for (number, line) in (1..).zip(code.lines()) {
            // The course lists deck files, and a test of the catalog compares it with the systems.
            if file.ends_with(&["tests.rs", "catalog/src/decks.rs"]) {
                continue;
            }
            for name in ["\"raft\"", "\"zookeeper\"", "\"redis\""] {
                if line.split("//").next().unwrap_or_default().contains(name) {
                    complaints
                        .push(format!("{}:{number}: {name} belongs to its crates", file.path));
                }
            }
        }
    }
    settle(&complaints);
}

/// Whether a crate may have a dependency. `layers` has every crate of the workspace.
fn may_depend(layers: &BTreeMap<&str, Layer>, name: &str, dependency: &str) -> bool {
    let Some(other) = layers.get(dependency).copied() else {
        return layers[name] != Layer::Core
            || name != "protocol" && CORE_LIBRARIES.contains(&dependency);
    };
    match layers[name] {
        Layer::Core => other == Layer::Core,
        Layer::Model => matches!(other, Layer::Core | Layer::Model) || ENGINE.contains(&dependency),
        Layer::Catalog => {
            dependency.ends_with("-model") || ["lab", "sim", "run-format"].contains(&dependency)
        }
        Layer::Bench => true,
        Layer::Listed => {
            DEPENDENCIES.iter().any(|(it, allowed)| *it == name && allowed.contains(&dependency))
        }
    }
}

#[test]
fn dependencies_follow_the_layers() {
    let files = sources();
    let manifests = || files.iter().filter(|file| file.path.ends_with("/Cargo.toml"));
    let layers: BTreeMap<&str, Layer> =
        manifests().map(|file| (crate_name(&file.text), Layer::of(&file.path))).collect();
    let mut complaints = Vec::new();
    for file in manifests() {
        let name = crate_name(&file.text);
        let forbidden =
            dependencies(&file.text).into_iter().filter(|it| !may_depend(&layers, name, it));
        complaints.extend(forbidden.map(|it| format!("{}: must not depend on {it}", file.path)));
    }
    settle(&complaints);
    for (name, dependency) in [
        ("protocol", "rpds"),
        ("raft", "sim"),
        ("raft", "serde_json"),
        ("raft-model", "catalog"),
        ("catalog", "raft"),
        ("scene", "protocol"),
        ("lab", "raft"),
        ("web", "raft-model"),
    ] {
        assert!(!may_depend(&layers, name, dependency), "{name} on {dependency}");
    }
}

#[test]
fn every_system_has_the_same_files() {
    let paths = paths();
    let models: Vec<&str> =
        paths.iter().filter_map(|path| path.strip_suffix("/model/Cargo.toml")).collect();
    assert!(models.contains(&"crates/systems/raft"));
    let wanted = models.iter().flat_map(|system| {
        MODEL_FILES.iter().map(move |file| format!("{system}/model/src/{file}"))
    });
    let missing = wanted.filter(|path| !paths.contains(path));
    settle(&missing.map(|path| format!("{path} is missing")).collect::<Vec<_>>());
}

/// Each test binary compiles and links the engine again. With `autotests = false`, a file that
/// `tests/main.rs` does not declare would silently never run.
#[test]
fn each_crate_has_one_integration_test_binary_with_all_its_test_files() {
    let mut crates_with_binary = BTreeSet::new();
    let mut complaints = Vec::new();
    for path in &paths() {
        let in_tests = path.strip_suffix(".rs").and_then(|path| path.split_once("/tests/"));
        let Some((folder, below)) = in_tests.filter(|(folder, _)| !folder.contains("/src")) else {
            continue;
        };
        let parts: Vec<&str> = below.split('/').collect();
        let ([module] | [module, "main" | "mod"]) = parts[..] else { continue };
        let read = |file| fs::read_to_string(root().join(folder).join(file)).unwrap();
        if read("Cargo.toml").contains("autotests = false") {
            if module != "main" && !read("tests/main.rs").contains(&format!("mod {module};")) {
                complaints.push(format!("{path}: declare it in tests/main.rs"));
            }
        } else if parts.last() != Some(&"mod") && !crates_with_binary.insert(folder) {
            complaints.push(format!("{path}: a second test binary; see crates/cli/Cargo.toml"));
        }
    }
    settle(&complaints);
}

#[test]
fn no_unit_test_is_in_a_crate_that_does_not_run_them() {
    let files = sources();
    let mut complaints = Vec::new();
    for manifest in files.iter().filter(|file| file.text.contains("\ntest = false")) {
        let folder = manifest.path.replace("Cargo.toml", "src/");
        for file in files.iter().filter(|file| file.path.starts_with(&folder)) {
            if file.text.contains("#[test]") {
                complaints.push(format!("{}: move its tests to tests/", file.path));
            }
        }
    }
    settle(&complaints);
}

#[test]
fn scenario_names_are_unique() {
    let mut names = BTreeSet::new();
    let mut titles = BTreeSet::new();
    let mut complaints = Vec::new();
    for file in sources() {
        if !file.path.contains("/scenarios/") || !file.ends_with(&[".toml"]) {
            continue;
        }
        let name = file.path.rsplit('/').next().unwrap().to_owned();
        let title = file.text.lines().find(|line| line.starts_with("title")).map(str::to_owned);
        if !names.insert(name) || title.is_some_and(|title| !titles.insert(title)) {
            complaints.push(format!("{}: another scenario has this name or title", file.path));
        }
    }
    settle(&complaints);
}

#[test]
fn nothing_large_is_kept_in_the_repository() {
    let mut complaints = Vec::new();
    for path in paths() {
        let bytes = fs::metadata(root().join(&path)).unwrap().len();
        if BYTES_MAX < bytes {
            complaints.push(format!("{path}: {bytes} bytes"));
        }
    }
    settle(&complaints);
}

#[test]
fn only_a_page_that_passed_the_checks_is_published() {
    let workflow = |name: &str| {
        let text = fs::read_to_string(root().join(".github/workflows").join(name)).unwrap();
        let lines = text.lines().filter(|line| !line.trim_start().starts_with('#'));
        lines.flat_map(str::split_whitespace).collect::<Vec<_>>().join(" ")
    };
    let (check, pages) = (workflow("check.yml"), workflow("pages.yml"));
    assert!(check.starts_with("name: check "));
    assert!(check.contains("run: .ci/run - uses: actions/upload-artifact@v4 with: name: site "));
    for needed in [
        "on: workflow_run: workflows: [check] types: [completed] branches: [main] permissions:",
        "publish: if: github.event.workflow_run.conclusion == 'success' \
         && github.event.workflow_run.event == 'push' runs-on:",
        "name: site path: dist run-id: ${{ github.event.workflow_run.id }}",
    ] {
        assert!(pages.contains(needed), "pages.yml lacks `{needed}`");
    }
    assert!(!pages.contains("configure-pages"), "it fails in a new or private repository");
}

/// The name of a package, without the prefix that all of them have.
fn crate_name(manifest: &str) -> &str {
    let name = manifest.lines().find_map(|line| line.strip_prefix("name = \"synod-"));
    name.expect("every package begins with synod-").trim_end_matches('"')
}

/// The names in a manifest's `[dependencies]` and `[build-dependencies]`; what tests use is their own affair.
fn dependencies(manifest: &str) -> Vec<&str> {
    let mut names = Vec::new();
    let mut inside = false;
    for line in manifest.lines().map(str::trim) {
        if line.starts_with('[') {
            inside = matches!(line, "[dependencies]" | "[build-dependencies]");
        } else if inside && !line.is_empty() && !line.starts_with('#') {
            names.extend(line.split(['.', '=', ' ']).next());
        }
    }
    names
}

fn has_word(line: &str, word: &str) -> bool {
    let part_of_name = |letter: char| letter.is_alphanumeric() || letter == '_';
    line.match_indices(word).any(|(at, _)| {
        !line[..at].ends_with(part_of_name) && !line[at + word.len()..].starts_with(part_of_name)
    })
}

/// What people read: all of the page and of documents, the comments of other code. A test may hold any letter.
fn prose<'a>(file: &File, line: &'a str) -> &'a str {
    let code = file.ends_with(&[".rs", ".mjs"]) && !file.path.starts_with("web/");
    if code { line.split_once("//").map_or("", |(_, comment)| comment) } else { line }
}

/// Pictures that fonts draw in their own colours; arrows and marks of the notation are none.
fn is_emoji(letter: char) -> bool {
    matches!(letter, '\u{1F000}'..='\u{1FAFF}' | '\u{FE0F}' | '\u{2705}' | '\u{274C}' | '\u{2728}')
}

#[test]
fn the_rules_see_what_they_look_for() {
    assert!(has_word("let x: f64 = 1;", "f64"));
    assert!(!has_word("let buf640 = 1;", "f64"));
    assert!(is_emoji('\u{1F680}'));
    assert!(!is_emoji('→'));
    let manifest = "[package]\nname = \"x\"\n[dependencies]\nlab.workspace = true\nyew = \"1\"\n";
    assert_eq!(dependencies(manifest), ["lab", "yew"]);
}
