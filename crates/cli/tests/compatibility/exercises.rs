//! The exercise files of a release still open, and run and grade their code as they did.
//!
//! A line of the fixture has an exercise's `name`, its `files` and its `steps`. A step has the exit
//! `status` and the `digests` of `synod run` for its `solution`, which is its `code_file`, and for
//! its `starter`. `checks` has the title and the status of each check of the solution, with one seed.
//!
//! `594f76a2` has an exercise of one step as students get it: as a `link`, and as one file.

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::{Value, json};

use super::{assert_equal_results, expected, fixtures, folder_of, sample, text};
use crate::common::{Output, synod};

pub(super) const EXERCISES_6C36164C: &str = include_str!("6c36164c-exercises.jsonl");
pub(super) const LINKED_594F76A2: &str = include_str!("594f76a2-exercises.jsonl");

/// All steps. Each gets its key as its `name`, and the name of its `exercise`.
fn steps() -> impl Iterator<Item = Value> {
    fixtures(EXERCISES_6C36164C).flat_map(|exercise| {
        let mut steps = exercise["steps"].as_array().unwrap().clone();
        for step in &mut steps {
            step["name"] = json!(format!("{}/{}", text(&exercise, "name"), text(step, "id")));
            step["exercise"] = exercise["name"].clone();
        }
        steps
    })
}

/// A folder with the released files.
struct Folder(PathBuf);

impl Folder {
    fn new(test: &str) -> Self {
        let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join("released-exercises").join(test);
        fs::create_dir_all(&path).unwrap();
        for exercise in fixtures(EXERCISES_6C36164C) {
            for (name, content) in exercise["files"].as_object().unwrap() {
                fs::write(path.join(name), content.as_str().unwrap()).unwrap();
            }
        }
        Self(path)
    }

    fn path(&self, name: &str) -> String {
        self.0.join(name).to_str().unwrap().to_owned()
    }

    /// Runs `synod` with these arguments, followed by the step's exercise file and its id.
    fn synod(&self, arguments: &[&str], step: &Value) -> Output {
        let exercise = self.path(&format!("{}.toml", text(step, "exercise")));
        synod(&[arguments, &[&exercise, "--step", text(step, "id")]].concat(), "")
    }

    /// The exit status and the digest of the step's run with the code in this file.
    fn play(&self, file: &str, step: &Value) -> Value {
        let run = self.synod(&["run", "--json", "--node", &self.path(file), "--exercise"], step);
        json!([run.status, [run.json()["digest"]]])
    }
}

#[test]
#[ignore = "slow: plays runs with code"]
fn solutions_keep_their_digests() {
    let folder = Folder::new("solutions");
    // A step of each exercise. The last one of Raft builds on all the others.
    let names = [
        "broadcast/broadcast",
        "paxos/paxos",
        "raft/reads",
        "bug-two-leaders/two-leaders",
        "bug-lost-write/lost-write",
        "bug-two-decisions/two-decisions",
    ];
    assert_equal_results(sample(steps(), &names), |step| {
        [expected(&step["solution"]), folder.play(text(step, "code_file"), step)]
    });
}

#[test]
#[ignore = "slow: plays runs with code"]
fn starters_keep_their_digests() {
    let folder = Folder::new("starters");
    // A first step, one that starts from an earlier solution, and one that starts with a bug.
    let names = ["broadcast/broadcast", "raft/election", "bug-two-decisions/two-decisions"];
    assert_equal_results(sample(steps(), &names), |step| {
        // The command prints the students' copy, which lacks a starter with an earlier solution.
        let read = |name: &str| fs::read_to_string(folder.path(name)).map_err(|it| it.to_string());
        let file = read(&format!("{}.toml", text(step, "exercise"))).unwrap();
        let exercise = exercises::read(&file, &read).unwrap();
        let starter = &exercise.step(text(step, "id")).unwrap().starter;
        fs::write(folder.path("starter.js"), starter).unwrap();
        [expected(&step["starter"]), folder.play("starter.js", step)]
    });
}

#[test]
#[ignore = "slow: runs the checks of exercises"]
fn solutions_pass_the_same_checks() {
    let folder = Folder::new("checks");
    // A workload with clients, a step that follows another, and a bug to fix.
    let names = ["broadcast/broadcast", "raft/election", "bug-two-decisions/two-decisions"];
    assert_equal_results(sample(steps(), &names), |step| {
        let solution = folder.path(text(step, "code_file"));
        let arguments = ["fuzz", "--json", "--seeds", "1..2", "--node", &solution, "--exercise"];
        let report = folder.synod(&arguments, step).json();
        let checks = report["checks"].as_array().unwrap().iter();
        [step["checks"].clone(), checks.map(|it| json!([it["title"], it["status"]])).collect()]
    });
}

/// Links name a step by its key, and browsers store drafts under it.
#[test]
#[ignore = "slow: starts the command for every step"]
fn built_in_steps_keep_their_keys() {
    for step in steps() {
        synod(&["exercises", text(&step, "name")], "").assert_status(0);
    }
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn copies_for_students_keep_their_starter_run_and_checks() {
    for exercise in fixtures(LINKED_594F76A2) {
        let folder = folder_of("handed-out", &exercise);
        for source in [text(&exercise, "link"), "for-students.toml"] {
            assert_eq!(folder.synod(&format!("exercises {source}")).stdout, exercise["starter"]);

            let options = format!("--json --node solution.js --exercise {source}");
            let run = folder.synod(&format!("run {options}"));
            assert_eq!(json!([run.status, [run.json()["digest"]]]), expected(&exercise));

            let report = folder.synod(&format!("fuzz --seeds 1..2 {options}")).json();
            let checks = report["checks"].as_array().unwrap().iter();
            let checks: Value =
                checks.map(|check| json!([check["title"], check["status"]])).collect();
            assert_eq!((&report["exercise"], &checks), (&exercise["key"], &exercise["checks"]));
        }
    }
}
