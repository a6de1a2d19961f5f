//! The pictures, the tables of bugs and the results in the manual are those of the current code.
//!
//! The long tier measures every row of the results again, and writes the full reports to
//! `target/results`. The default tier runs the same commands with small limits, and compares what
//! those can show: the coverage goals of each system, and the whole row of each short search.

use std::fs;
use std::path::Path;

use expect_test::expect_file;
use serde_json::Value;
use system_api::SystemEntry;
use view_model::Bug;

use crate::common::{read_file, repo_path, synod};

const HINT: &str = "see “Add a system” in CONTRIBUTING.md";
const BUG_TABLE_HEAD: &str = "| `bug` | effect | needs | scenario |\n| --- | --- | --- | --- |\n";
/// The seeds of `docs/results/fuzzing.md`.
const SEEDS: &str = "0..2000";
/// The seeds of the default tier.
const FEW_SEEDS: &str = "0..2";
/// The most states of a search that the default tier completes. Three systems have fewer.
const SHORT_SEARCH_MAX: u64 = 11_000;
/// How many states of any other search it visits.
const FEW_STATES: &str = "2000";
/// The limit on the search for one bug in `docs/results/model-checking.md`.
const BUG_STATES_MAX: &str = "100000";

#[test]
#[ignore = "slow: opens the example of every bug"]
fn bug_tables_are_current() {
    for entry in catalog::SYSTEMS {
        let path = format!("docs/systems/{}.md", entry.name);
        let page = read_file(&path, HINT);
        let (before, table) = page.split_once(BUG_TABLE_HEAD).expect(&path);
        let after: String =
            table.split_inclusive('\n').skip_while(|line| line.starts_with('|')).collect();
        let rows: String = entry.bugs.iter().map(|bug| bug_row(entry, bug)).collect();
        expect_file![repo_path(&path)].assert_eq(&[before, BUG_TABLE_HEAD, &rows, &after].concat());
    }
}

fn bug_row(entry: &SystemEntry, bug: &Bug) -> String {
    let setting = |(key, value): &(&str, &str)| match value.parse::<u64>() {
        Ok(number) => format!("`{key} = {number}`"),
        Err(_) => format!("`{key} = \"{value}\"`"),
    };
    let needs = bug.needs.iter().map(setting).collect::<Vec<_>>().join(", ");
    let example = catalog::bug_example(entry, bug).expect("every bug has an example").slug;
    format!("| `{}` | {} | {needs} | `{example}` |\n", bug.name, bug.behaviour)
        .replace("|  |", "| |")
}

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

/// Three tests for each system, because each can take minutes in the long tier.
macro_rules! results_of {
    ($($system:ident),*) => {
        const MEASURED: &[&str] = &[$(stringify!($system)),*];

        $(mod $system {
            #[test]
            #[ignore = "slow: plays fuzz runs"]
            fn fuzzing_results_are_current() {
                super::assert_fuzzing_row(stringify!($system));
            }

            #[test]
            #[ignore = "slow: runs a model check"]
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
    let report = run(system, "fuzz", &["--seeds", test_tier::pick(FEW_SEEDS, SEEDS)]);
    let goals = report["coverage"].as_array().unwrap();
    if !test_tier::is_long() {
        let (_, goal_count) = documented[1].split_once(" of ").unwrap();
        assert_eq!(goal_count, goals.len().to_string());
        assert_eq!(documented[4], report["failed"].to_string());
        return;
    }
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
    let [states, depth] = [0, 1].map(|column| documented[column].parse::<u64>().unwrap());
    if SHORT_SEARCH_MAX < states && !test_tier::is_long() {
        return assert_search_goes_on(system, depth);
    }
    let report = run(system, "model-check", &[]);
    assert_eq!(report["counterexample"], Value::Null);
    let complete = if report["result"] == "complete" { "yes" } else { "no" };
    let measured = [report["states"].to_string(), report["depth"].to_string(), complete.into()];
    assert_eq!(documented[..3], measured);
}

/// Checks the start of a long search: it finds nothing, does not end, and is within this depth.
fn assert_search_goes_on(system: &str, depth_max: u64) {
    let report = run(system, "model-check", &["--max-states", FEW_STATES]);
    assert_eq!(report["counterexample"], Value::Null);
    assert_ne!(report["result"], "complete");
    assert!(report["depth"].as_u64().unwrap() <= depth_max, "{report}");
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

/// Runs a command, and returns its report. The long tier also saves that.
fn run(system: &str, command: &str, options: &[&str]) -> Value {
    let output = synod(&[&[command, system, "--json"], options].concat(), "");
    if test_tier::is_long() {
        save(&format!("{command}-{system}.json"), &output.stdout);
    }
    output.json()
}

fn save(name: &str, report: &str) {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).with_file_name("results");
    fs::create_dir_all(&folder).unwrap();
    fs::write(folder.join(name), report).unwrap();
}
