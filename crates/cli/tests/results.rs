//! The pictures and the results in the manual are those of the current code.
//!
//! The long tier measures every row of the results again, and writes the full reports to
//! `target/results`. The default tier only has time for one.

use std::fs;
use std::path::Path;

use catalog::home::Preview;
use expect_test::expect_file;
use serde_json::Value;

use crate::common::{read_file, repo_path, synod};

const HINT: &str = "see “Add a system” in CONTRIBUTING.md";
/// The size for which the pictures of the home page are laid out. A card scales them down.
const CARD_SIZE: &str = "440x220";
/// The seeds of `docs/results/fuzzing.md`.
const SEEDS: &str = "0..2000";
/// The limit on the search for one bug in `docs/results/model-checking.md`.
const BUG_STATES_MAX: &str = "100000";

#[test]
#[ignore = "slow: lays out many pictures"]
fn system_pictures_are_current() {
    for entry in catalog::SYSTEMS {
        let page = read_file(&format!("docs/systems/{}.md", entry.name), HINT);
        let file = format!("{}.svg", entry.name);
        let command = page.lines().find_map(|line| line.split_once(&format!(" -o {file}")));
        let arguments: Vec<_> = command.expect(&file).0.split(' ').skip(1).collect();
        let picture = synod(&arguments, "").assert_status(0).stdout;
        expect_file![repo_path(&format!("docs/systems/{file}"))].assert_eq(&picture);
    }
}

#[test]
#[ignore = "slow: lays out many pictures"]
fn system_pictures_of_home_page_are_current() {
    for card in &catalog::home::CARDS {
        let Preview::Drawing { name, scenario, at, .. } = card.preview else { continue };
        for theme in ["light", "dark"] {
            let arguments = ["draw", scenario, "--at", at, "--size", CARD_SIZE, "--theme", theme];
            let picture = synod(&arguments, "").assert_status(0).stdout;
            let file = format!("crates/systems/catalog/pictures/{name}-{theme}.svg");
            expect_file![repo_path(&file)].assert_eq(&picture);
        }
    }
}

/// Three tests for each system, because each can take minutes in the long tier.
macro_rules! results_of {
    ($($system:ident),*) => {
        const MEASURED: &[&str] = &[$(stringify!($system)),*];

        $(mod $system {
            #[test]
            fn fuzzing_results_are_current() {
                super::assert_fuzzing_row(stringify!($system));
            }

            #[test]
            fn model_checking_results_are_current() {
                super::assert_model_checking_row(stringify!($system));
            }

            #[test]
            fn model_checking_results_count_bugs() {
                super::assert_count_of_bugs(stringify!($system));
            }
        })*
    };
}

results_of!(raft, zookeeper, etcd, paxos, multipaxos, pbft, redis, registry);

#[test]
fn every_system_has_results() {
    for entry in catalog::SYSTEMS {
        assert!(
            MEASURED.contains(&entry.name),
            "add {} to `results_of` in {}",
            entry.name,
            file!()
        );
    }
}

fn assert_fuzzing_row(system: &str) {
    let documented = row(&read_file("docs/results/fuzzing.md", HINT), system);
    if !test_tier::is_long() {
        return;
    }
    let report = run(system, "fuzz", &["--seeds", SEEDS]);
    let goals = report["coverage"].as_array().unwrap();
    let reached = goals.iter().filter(|goal| goal["runs"] != 0).count();
    let stalls = report["expected_stalls"].as_array().unwrap();
    let stalls: u64 = stalls.iter().map(|it| it["runs"].as_u64().unwrap()).sum();
    let measured = [
        report["steps"].to_string(),
        format!("{reached} of {}", goals.len()),
        report["excused"].to_string(),
        stalls.to_string(),
        report["failed"].to_string(),
    ];
    assert_eq!(documented, measured);
}

fn assert_model_checking_row(system: &str) {
    let documented = row(&read_file("docs/results/model-checking.md", HINT), system);
    if system != "raft" && !test_tier::is_long() {
        return;
    }
    let report = run(system, "model-check", &[]);
    assert_eq!(report["counterexample"], Value::Null);
    let complete = if report["result"] == "complete" { "yes" } else { "no" };
    let measured = [report["states"].to_string(), report["depth"].to_string(), complete.into()];
    assert_eq!(documented[..3], measured);
}

fn assert_count_of_bugs(system: &str) {
    let documented = row(&read_file("docs/results/model-checking.md", HINT), system);
    let (found, all) = documented[3].split_once(" of ").unwrap();
    let bugs = catalog::find(system).unwrap().bugs;
    assert_eq!(all, bugs.len().to_string());
    if test_tier::is_long() {
        let count = bugs.iter().filter(|bug| finds_bug(system, bug.name)).count();
        assert_eq!(found, count.to_string());
    }
}

fn finds_bug(system: &str, bug: &str) -> bool {
    let arguments = ["model-check", system, "--bug", bug, "--max-states", BUG_STATES_MAX, "--json"];
    let output = synod(&arguments, "");
    // The model checker refuses a bug that needs time to pass.
    let is_found = output.status == 1;
    if is_found {
        save(&format!("model-check-{system}-{bug}.json"), &output.stdout);
    }
    is_found
}

/// The cells of a system's row after its name, without thousands separators.
fn row(page: &str, system: &str) -> Vec<String> {
    let cells = page.lines().find_map(|line| line.strip_prefix(&format!("| `{system}` |")));
    let cells = cells.unwrap_or_else(|| panic!("{system} has no row; {HINT}"));
    cells.trim_end_matches('|').split('|').map(|cell| cell.trim().replace(',', "")).collect()
}

/// Runs a command, and saves and returns its report.
fn run(system: &str, command: &str, options: &[&str]) -> Value {
    let output = synod(&[&[command, system, "--json"], options].concat(), "");
    save(&format!("{command}-{system}.json"), &output.stdout);
    output.json()
}

fn save(name: &str, report: &str) {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).with_file_name("results");
    fs::create_dir_all(&folder).unwrap();
    fs::write(folder.join(name), report).unwrap();
}
