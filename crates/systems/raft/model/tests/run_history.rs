//! The history of a run: speed does not matter, past states can be visited, a branch keeps the old
//! future, and undo takes back exactly one intervention.

use playback::{OpensAt, RunEdit, Seek, Simulation, StopReason, TargetEvent};
use run_format::link;
use synod_raft_model::default_run;

use crate::common::{frame_of, open};

fn digest_at(sim: &mut Simulation, at_us: u64) -> String {
    while sim.seek(Seek::To(at_us), 10_000).stop == StopReason::StepLimit {}
    sim.position().digest
}

const SECOND: u64 = 1_000_000;

#[test]
fn digest_is_independent_of_frame_rate() {
    let whole = digest_at(&mut open(&default_run()), 5 * SECOND);
    for (rate, speed_permille) in [(10, 4_000), (30, 1_000), (60, 50), (144, 250)] {
        let mut sim = open(&default_run());
        let frame = SECOND * speed_permille / 1_000 / rate;
        let mut at = 0;
        while at < 5 * SECOND {
            at = (at + frame).min(5 * SECOND);
            while sim.advance(at, 7).stop == StopReason::StepLimit {}
        }
        assert_eq!(sim.position().digest, whole, "{rate} frames a second");
    }
}

#[test]
#[ignore = "slow: plays long or many runs"]
fn seeking_restores_same_states() {
    let mut sim = open(&default_run());
    let mut digests = vec![sim.position().digest];
    for _ in 0..3_000 {
        sim.seek(Seek::Step, 1);
        digests.push(sim.position().digest);
    }
    for step in [2_999, 2_500, 1_025, 1_024, 1_023, 513, 512, 511, 1, 0, 777, 3_000] {
        sim.seek(Seek::AfterStep(step), 10_000);
        let index = usize::try_from(step).unwrap();
        assert_eq!(sim.position().digest, digests[index], "after {step} steps");
    }
    for step in (2_900..3_000_usize).rev() {
        sim.seek(Seek::Back, 1);
        assert_eq!(sim.position().digest, digests[step], "back to {step}");
    }
}

#[test]
fn past_intervention_creates_branch() {
    let mut sim = open(&default_run());
    digest_at(&mut sim, SECOND);
    sim.intervene("crash leader").unwrap();
    let old_future = digest_at(&mut sim, 3 * SECOND);
    digest_at(&mut sim, 2 * SECOND);
    sim.intervene("isolate s3").unwrap();
    assert_eq!(sim.timeline().overview(100).branches.len(), 1);
    let new_future = digest_at(&mut sim, 3 * SECOND);
    assert_ne!(new_future, old_future);
    let number = sim.timeline().overview(100).branches[0].number;
    sim.change(RunEdit::Branch(number)).unwrap();
    assert_eq!(digest_at(&mut sim, 3 * SECOND), old_future, "the old future is as it was");
    let number = sim.timeline().overview(100).branches[0].number;
    sim.change(RunEdit::Branch(number)).unwrap();
    assert_eq!(digest_at(&mut sim, 3 * SECOND), new_future, "the new future is preserved too");
}

#[test]
fn undo_and_redo_one_intervention() {
    let mut sim = open(&default_run());
    let untouched = digest_at(&mut open(&default_run()), 3 * SECOND);
    digest_at(&mut sim, SECOND);
    sim.intervene("crash s1").unwrap();
    digest_at(&mut sim, 2 * SECOND);
    sim.intervene("slow s2 10").unwrap();
    let both = digest_at(&mut sim, 3 * SECOND);
    sim.change(RunEdit::Undo).unwrap();
    assert_eq!(sim.position().at_us, 2 * SECOND, "undo goes to where it was made");
    sim.change(RunEdit::Redo).unwrap();
    assert_eq!(digest_at(&mut sim, 3 * SECOND), both);
    sim.change(RunEdit::Undo).unwrap();
    sim.change(RunEdit::Undo).unwrap();
    assert!(sim.change(RunEdit::Undo).is_err(), "there is nothing left to undo");
    assert_eq!(digest_at(&mut sim, 3 * SECOND), untouched);
}

#[test]
fn link_restores_position_and_digest() {
    let mut sim = open(&default_run());
    digest_at(&mut sim, SECOND);
    sim.intervene("crash leader").unwrap();
    sim.intervene("c1 put x 7").unwrap();
    sim.seek(Seek::Step, 1);
    sim.seek(Seek::Step, 1);
    sim.intervene("isolate s5").unwrap();
    let (original, saved) = (sim.position(), sim.save(OpensAt::Playhead));
    digest_at(&mut sim, 4 * SECOND);
    let opened = link::decode(&link::encode(&saved)).unwrap();
    assert_eq!(opened, saved);
    let mut reopened = open(&opened);
    while reopened.seek(Seek::SavedPosition, 50).stop == StopReason::StepLimit {}
    let restored = reopened.position();
    assert_eq!((restored.at_us, restored.step), (original.at_us, original.step));
    assert_eq!(restored.digest, original.digest);
    assert_eq!(frame_of(&mut reopened).divergence, None);
    assert_eq!(digest_at(&mut reopened, 4 * SECOND), sim.position().digest);
}

#[test]
fn digest_mismatch_is_located() {
    let mut sim = open(&default_run());
    for second in 1..=3 {
        digest_at(&mut sim, second * SECOND);
        sim.intervene("c1 get x").unwrap();
    }
    let mut saved = sim.save(OpensAt::Playhead);
    saved.digests[2].digest ^= 1;
    let mut reopened = open(&saved);
    while reopened.seek(Seek::SavedPosition, 1_000).stop == StopReason::StepLimit {}
    let divergence = frame_of(&mut reopened).divergence.unwrap();
    assert!(divergence.contains("between interventions 2 and 3"), "{divergence}");
}

#[test]
fn skipped_intervention_is_listed() {
    let mut sim = open(&default_run());
    digest_at(&mut sim, SECOND);
    sim.intervene("crash s1").unwrap();
    let mut saved = sim.save(OpensAt::Start);
    saved.digests.clear();
    saved.interventions.push(saved.interventions[0].clone());
    let mut reopened = open(&saved);
    digest_at(&mut reopened, 2 * SECOND);
    let skipped = frame_of(&mut reopened).skipped;
    assert_eq!(skipped.len(), 1);
    assert_eq!((&*skipped[0].command, &*skipped[0].reason), ("crash s1", "The node is down"));
}

#[test]
fn rejected_intervention_changes_nothing() {
    let mut sim = open(&default_run());
    let before = digest_at(&mut sim, SECOND);
    for command in
        ["restart s1", "crash s9", "explode", "", "drop s1>s2#99", "c1 put x", "s1 get x"]
    {
        assert!(sim.intervene(command).is_err(), "{command}");
        assert_eq!(sim.position().digest, before, "{command}");
        assert!(!frame_of(&mut sim).can_undo, "{command}");
    }
}

#[test]
fn event_log_survives_seeking() {
    let mut sim = open(&default_run());
    digest_at(&mut sim, 4 * SECOND);
    let log = sim.event_log(60);
    assert_eq!(log.lines.len(), 60);
    digest_at(&mut sim, 8 * SECOND);
    digest_at(&mut sim, 4 * SECOND);
    assert_eq!(sim.event_log(60), log);
}

/// Only the latest events are kept; repeated requests for the whole event log reach the beginning.
#[test]
#[ignore = "slow: plays long or many runs"]
fn evicted_events_are_restored_without_duplicates() {
    let event_log = |sim: &mut Simulation, lines_max| {
        let lines = sim.event_log(lines_max).lines.into_iter();
        lines.map(|line| (line.step, line.node, line.text)).collect::<Vec<_>>()
    };
    let mut early = open(&default_run());
    digest_at(&mut early, 5 * SECOND);
    let first_lines = event_log(&mut early, usize::MAX);
    let mut sim = open(&default_run());
    digest_at(&mut sim, test_tier::pick(80, 200) * SECOND);
    let mut all = event_log(&mut sim, usize::MAX);
    assert!(first_lines[0].0 < all[0].0, "the beginning is forgotten by now");
    while first_lines[0].0 < all[0].0 {
        let more = event_log(&mut sim, usize::MAX);
        assert!(more.len() > all.len() && more.ends_with(&all), "older lines are prepended");
        all = more;
    }
    assert_eq!(all[..first_lines.len()], first_lines);
}

#[test]
fn stopped_clock_runs_only_interventions() {
    let mut run = default_run();
    run.clock = run_format::ClockMode::Stopped;
    let mut sim = open(&run);
    assert_eq!(sim.advance(10 * SECOND, 1_000).stop, StopReason::Idle);
    assert_eq!(sim.position().step, 7, "every node has started, and nothing else happened");
    sim.intervene("timeout s1 election").unwrap();
    sim.intervene("sync s1").unwrap();
    sim.intervene("deliver s1>s2#1").unwrap();
    assert_eq!(sim.position().step, 10);
    let saved = sim.save(OpensAt::Playhead);
    let mut reopened = open(&saved);
    while reopened.seek(Seek::SavedPosition, 10).stop == StopReason::StepLimit {}
    assert_eq!(reopened.position().digest, sim.position().digest);
}

#[test]
fn event_log_filters_by_node() {
    let mut sim = open(&default_run());
    digest_at(&mut sim, 2 * SECOND);
    let all = sim.event_log(usize::MAX).lines.into_iter();
    let s2_lines: Vec<_> = all.filter(|line| line.node == "s2").collect();
    assert!(!s2_lines.is_empty());
    assert_eq!(sim.node_event_log(1, usize::MAX).lines, s2_lines);
}

#[test]
fn seek_stops_early_at_a_question() {
    // In a scenario file, `ask` is a question and `say` a caption.
    let text = "system = \"raft\"\n\
        [[action]]\nwhen = \"leader elected\"\ndo = \"crash leader\"\n\
        [[action]]\nat = \"3s\"\nask = \"Who leads?\"\n\
        [[action]]\nat = \"4s\"\nsay = \"Somebody does.\"\n";
    let mut sim = open(&run_format::file::read(text).unwrap());
    let end = 60 * SECOND;
    let mut seek = |number| {
        let progress = sim.seek(Seek::Until(TargetEvent::Action(number), end), 100_000);
        (progress.stop, sim.position().at_us)
    };
    let (stop, crashed) = seek(0);
    assert!(stop == StopReason::Reached && crashed < 3 * SECOND);
    assert_eq!(seek(2), (StopReason::ScriptedStop, 3 * SECOND));
    let (stop, reached_us) = seek(2);
    assert!(stop == StopReason::Reached && (4 * SECOND..5 * SECOND).contains(&reached_us));
}
