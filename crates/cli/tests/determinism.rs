//! The same run has the same digest: in a trace, played forward, after seeking back, through a link
//! and through a file.

use playback::{Seek, Simulation, StopReason};
use run_format::{SavedRun, file, link};
use serde_json::Value;

use crate::common::{open, synod};

fn runs() -> Vec<SavedRun> {
    // The two runs below have clients, faults and loss, so the default tier needs few scenarios.
    let scenarios = test_tier::share(raft_model::SCENARIOS, 12, 0);
    let mut runs: Vec<SavedRun> =
        scenarios.iter().map(|scenario| file::read(scenario.toml).unwrap()).collect();
    let default_run = (raft_model::ENTRY.default_run)();
    runs.push(SavedRun { until_us: 4_000_000, ..default_run });
    runs.push(file::read(&with_interventions()).unwrap());
    runs
}

/// A run with manual interventions, some of them between two steps of the same instant.
fn with_interventions() -> String {
    let header = "system = \"raft\"\ntitle = \"Handled\"\nseed = 18446744073709551615\nuntil = \"5s\"\n\
                fsync = \"exponential 1ms 3ms\"\n[network]\ndelay = \"exponential 2ms 9ms\"\n\
                loss = 20\n[config]\nservers = 4\nthink = \"30ms\"\n\
                [[action]]\nwhen = \"leader elected\"\ndo = \"c1 cas x 1 2\"\nsay = \"It begins.\"\n";
    let interventions = [
        ("500ms", 0, "crash s1"),
        ("700ms", 1, "power off s2"),
        ("1s", 0, "restart s1"),
        ("1s", 1, "restart s2"),
        ("1.2s", 0, "c2 put y 7"),
        ("1.2s", 1, "c2 get y"),
        ("2s", 0, "partition s1 s2 c1 | s3 s4 c2"),
        ("3s", 0, "heal partition"),
        ("3.1s", 0, "drop s1>s2#9"),
    ];
    let tables = interventions.iter().map(|(at, index, command)| {
        format!("[[intervention]]\nat = \"{at}\"\nnth = {index}\ndo = \"{command}\"\n")
    });
    header.to_owned() + &tables.collect::<String>()
}

fn play(sim: &mut Simulation, until_us: u64, steps: u32) -> String {
    while matches!(
        sim.advance(until_us, steps).stop,
        StopReason::StepLimit | StopReason::Violation | StopReason::ScriptedStop
    ) {}
    sim.position().digest
}

fn trace_summary(run: &SavedRun, arguments: &[&str]) -> Value {
    let output = synod(&[&["run", "-", "--trace", "-"], arguments].concat(), &file::write(run));
    let last: Value = serde_json::from_str(output.stdout.lines().last().unwrap()).unwrap();
    let violations = last["summary"]["breaches"].as_array().unwrap().len();
    // A run that is cut short may not have done what it expects.
    let has_verdict = !output.stderr.contains("\nNo verdict. ");
    let status = if has_verdict { i32::from(violations > 0) } else { 2 };
    assert_eq!(output.status, status, "{}", output.stderr);
    last["summary"].clone()
}

#[test]
#[ignore = "slow: plays whole runs with the command"]
fn digest_is_independent_of_playback() {
    for run in runs() {
        let title = &run.title;
        let end = run.until_us;
        let summary = trace_summary(&run, &[]);
        let digest = summary["digest"].as_str().unwrap();
        let mut sim = open(&run);
        assert_eq!(play(&mut sim, end, u32::MAX), digest, "{title}, forward");
        assert_eq!(summary["steps"], sim.position().step, "{title}");
        for back in [end / 2, 0, end - 1] {
            sim.seek(Seek::To(back), u32::MAX);
            assert_eq!(play(&mut sim, end, 7), digest, "{title}, after going back to {back}");
        }
        let from_link = link::decode(&link::encode(&run)).unwrap();
        assert_eq!(play(&mut open(&from_link), end, 1), digest, "{title}, through a link");
        let from_file = file::read(&file::write(&run)).unwrap();
        assert_eq!(play(&mut open(&from_file), end, 100), digest, "{title}, through a file");
        assert_eq!(trace_summary(&from_link, &[]), summary, "{title}, traced again");
    }
}

#[test]
#[ignore = "slow: plays whole runs with the command"]
fn link_in_trace_reproduces_trace_end() {
    for run in runs() {
        for until in ["1.5s", "777ms"] {
            let summary = trace_summary(&run, &["--until", until]);
            let replay = link::decode(summary["link"].as_str().unwrap()).unwrap();
            assert!(replay.position.is_some());
            assert_eq!(trace_summary(&replay, &[]), summary, "{}", run.title);
            let to_saved_position = SavedRun { until_us: 0, ..replay };
            let replay = trace_summary(&to_saved_position, &[]);
            assert_eq!(replay["digest"], summary["digest"], "{}, to its moment", run.title);
        }
    }
}

#[test]
#[ignore = "slow: plays whole runs with the command"]
fn seed_override_discards_recorded_digests() {
    let run = file::read(&with_interventions()).unwrap();
    let old = trace_summary(&run, &[]);
    let new =
        trace_summary(&link::decode(old["link"].as_str().unwrap()).unwrap(), &["--seed", "5"]);
    assert_ne!(old["digest"], new["digest"]);
    let other = SavedRun { seed: 5, ..run };
    assert_eq!(trace_summary(&other, &[])["digest"], new["digest"]);
}

#[test]
fn report_and_trace_digests_agree() {
    let toml = raft_model::SCENARIOS[0].toml;
    let summary = trace_summary(&file::read(toml).unwrap(), &[]);
    let digest = summary["digest"].as_str().unwrap();
    synod(&["run", "-"], toml).assert_prints(&format!("Digest {digest}"));
}
