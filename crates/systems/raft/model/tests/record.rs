//! A scenario that is recorded from interventions replays identically, or reports the divergence.

use playback::{OpensAt, RecordedScenario, Seek};
use run_format::{Expect, SavedRun, Trigger, file, link};
use synod_raft_model::SCENARIOS;
use view_model::{ActionStatus, InvariantState};

use crate::common::{frame_of, next_scripted_stop, open, seek};

fn seeded_run(seed: u64) -> SavedRun {
    SavedRun { seed, ..SavedRun::new("raft") }
}

/// Plays a scenario to its end, and asserts that all scripted actions happened.
fn digest_of(run: &SavedRun) -> String {
    assert_eq!(link::decode(&link::encode(run)).as_ref(), Ok(run));
    assert_eq!(file::read(&file::write(run)).as_ref(), Ok(run));
    assert!(run.interventions.is_empty() && run.position.is_none() && run.digests.is_empty());
    let mut sim = open(run);
    seek(&mut sim, run.until_us);
    let script = frame_of(&mut sim).script;
    assert!(script.iter().all(|line| matches!(line.state, ActionStatus::Done(_))), "{script:?}");
    sim.position().digest
}

#[test]
#[ignore = "slow: plays long or many runs"]
fn recording_replays_with_same_digest() {
    for seed in 1..20 {
        let mut sim = open(&seeded_run(seed));
        seek(&mut sim, 400_123);
        sim.intervene("crash s1").expect("the node is running");
        sim.intervene("isolate s2").expect("the node is connected");
        sim.intervene("loss 100").expect("the command is valid");
        seek(&mut sim, 1_200_000);
        sim.intervene("restart s1").expect("the node is down");
        seek(&mut sim, 1_300_777);
        sim.intervene("heal").expect("there is a fault to heal");
        seek(&mut sim, 2_000_000);
        let recorded =
            RecordedScenario::of(sim.timeline()).expect("the run is short enough to record");
        assert_eq!(recorded.warning, None);
        assert_eq!((recorded.run.script.len(), recorded.run.until_us), (5, 2_000_000));
        assert_eq!(recorded.run.expect, Some(Expect::Holds));
        assert_eq!(digest_of(&recorded.run), sim.position().digest, "seed {seed}");
    }
}

#[test]
#[ignore = "slow: plays long or many runs"]
fn records_interventions_at_stops() {
    for scenario in SCENARIOS {
        let run = file::read(scenario.toml).expect("the file is valid");
        let scripted_stops = run.script.iter().filter(|action| action.is_stop()).count();
        for scripted_stop in 1..=scripted_stops {
            let mut sim = open(&run);
            // An exercise does not advance until the user acts.
            if !(0..scripted_stop).all(|_| next_scripted_stop(&mut sim)) {
                continue;
            }
            sim.intervene("loss 7").expect("the command is valid");
            sim.intervene("fsync s1 constant 3ms").expect("the command is valid");
            seek(&mut sim, run.until_us);
            let recorded =
                RecordedScenario::of(sim.timeline()).expect("the run is short enough to record");
            let slug = scenario.slug;
            assert_eq!(recorded.warning, None, "{slug}, stop {scripted_stop}");
            let mut replayed = open(&recorded.run);
            seek(&mut replayed, run.until_us);
            let digest = sim.position().digest;
            assert_eq!(replayed.position().digest, digest, "{slug}, stop {scripted_stop}");
        }
    }
}

#[test]
#[ignore = "slow: plays long or many runs"]
fn recording_reports_divergence() {
    let (mut same, mut other) = (0, 0);
    for step in 20..120 {
        let mut sim = open(&seeded_run(5));
        sim.seek(Seek::AfterStep(step), 10_000);
        sim.intervene("loss 100").expect("the command is valid");
        seek(&mut sim, 1_000_000);
        let recorded =
            RecordedScenario::of(sim.timeline()).expect("the run is short enough to record");
        let is_same = digest_of(&recorded.run) == sim.position().digest;
        assert_eq!(recorded.warning.is_none(), is_same, "after step {step}");
        *(if is_same { &mut same } else { &mut other }) += 1;
    }
    assert!(other > 0, "a step that comes a microsecond later is another step");
    assert_eq!(same + other, 100);
}

#[test]
fn recording_omits_skipped_interventions() {
    let text = "system = \"raft\"\nseed = 5\n[config]\nservers = 3\nclients = 0\n\
        bug = \"vote-not-durable\"\n\
        [[intervention]]\nat = \"10ms\"\ndo = \"fsync s2 constant 300ms\"\n\
        [[intervention]]\nat = \"10ms\"\nnth = 1\ndo = \"cut s1 s3\"\n\
        [[intervention]]\nat = \"20ms\"\ndo = \"restart s1\"\n\
        [[intervention]]\nat = \"50ms\"\ndo = \"timeout s1 election\"\n\
        [[intervention]]\nat = \"65ms\"\ndo = \"power off s2\"\n\
        [[intervention]]\nat = \"65ms\"\nnth = 1\ndo = \"partition s1 | s2 s3\"\n\
        [[intervention]]\nat = \"65ms\"\nnth = 2\ndo = \"restart s2\"\n\
        [[intervention]]\nat = \"65ms\"\nnth = 3\ndo = \"timeout s3 election\"\n";
    let mut sim = open(&file::read(text).expect("the file is valid"));
    seek(&mut sim, 300_000);
    let frame = frame_of(&mut sim);
    assert_eq!(frame.skipped.len(), 1);
    assert!(frame.invariants.iter().any(|invariant| invariant.state == InvariantState::Violated));
    let recorded = RecordedScenario::of(sim.timeline()).expect("the run is short enough to record");
    assert_eq!((recorded.run.script.len(), recorded.warning), (7, None));
    assert!(recorded.run.script.iter().all(|action| matches!(action.trigger, Trigger::At(_))));
    let first = frame.violation.expect("an invariant is violated").invariant;
    assert_eq!(recorded.run.expect, Some(Expect::Violates(first)));
    assert_eq!(digest_of(&recorded.run), sim.position().digest);
}

#[test]
fn recording_ignores_playhead() {
    let mut sim = open(&seeded_run(3));
    seek(&mut sim, 500_001);
    sim.intervene("crash leader").expect("there is a leader");
    seek(&mut sim, 1_500_000);
    let whole = RecordedScenario::of(sim.timeline());
    seek(&mut sim, 200_000);
    assert_eq!(RecordedScenario::of(sim.timeline()), whole);
    assert_eq!(sim.save(OpensAt::Start).interventions.len(), 1, "the run is unchanged");
}
