//! Stops are scripted actions at which playback waits. That does not change the run.
//!
//! The scenarios use the keys `say` (caption), `ask` (question) and `pause`.

use playback::{NextStop, OpensAt, Seek, Simulation, StopReason};
use run_format::{Expect, SavedRun, file};
use synod_raft_model::RaftKv;
use verify::NamedSystem;
use view_model::{ActionStatus, Frame};

use crate::common::{frame_of, open};

const SCENARIO: &str = r#"
system = "raft"
seed = 5
until = "3s"

[[action]]
at = "50ms"
say = "Nobody leads."
pause = true

[[action]]
when = "committed 3"
ask = "Who leads next?"

[[action]]
when = "committed 3"
do = "crash leader"
say = "The leader crashes."

[[action]]
when = "leader elected"
say = "A new leader."
pause = true

[[action]]
when = "committed 6"
do = "restart crashed"
pause = true
"#;

fn scenario() -> SavedRun {
    file::read(SCENARIO).expect("the file is valid")
}

/// Plays until the run stops for another reason than its step budget.
fn play(sim: &mut Simulation, until_us: u64) -> StopReason {
    loop {
        let stop = sim.advance(until_us, 7).stop;
        if stop != StopReason::StepLimit {
            return stop;
        }
    }
}

fn scripted_stop(sim: &mut Simulation) -> (usize, u64, u64) {
    let Frame { scripted_stop, position, .. } = frame_of(sim);
    (scripted_stop.expect("the run is at a stop"), position.at_us, position.step)
}

fn scripted_stops(sim: &mut Simulation) -> Vec<(usize, u64, u64)> {
    let mut scripted_stops = Vec::new();
    while play(sim, 3_000_000) == StopReason::ScriptedStop {
        scripted_stops.push(scripted_stop(sim));
    }
    scripted_stops
}

fn is_up(frame: &Frame, name: &str) -> bool {
    frame.scene.actors.iter().any(|it| it.name == name && it.lifecycle == scene::Lifecycle::Up)
}

#[test]
fn pausing_does_not_change_run() {
    let mut plain = scenario();
    for action in &mut plain.script {
        action.scripted_stop = false;
        action.caption.push_str(&std::mem::take(&mut action.question));
    }
    let mut without = open(&plain);
    assert_eq!(play(&mut without, 3_000_000), StopReason::Reached);
    let mut sim = open(&scenario());
    let points = scripted_stops(&mut sim);
    assert_eq!(
        points.iter().map(|scripted_stop| scripted_stop.0).collect::<Vec<_>>(),
        [0, 1, 3, 4]
    );
    assert_eq!(sim.position().digest, without.position().digest);
    assert_eq!(sim.position().step, without.position().step);
    let script = frame_of(&mut sim).script;
    assert!(script.iter().all(|line| matches!(line.state, ActionStatus::Done(_))));
    let mut seeker = open(&scenario());
    while seeker.seek(Seek::To(3_000_000), 100).stop == StopReason::StepLimit {}
    assert_eq!(seeker.position().at_us, 3_000_000, "seeking skips stops");
    seeker.seek(Seek::To(0), 100);
    assert_eq!(scripted_stops(&mut seeker), points, "playback still finds them afterwards");
}

#[test]
fn question_pauses_before_its_action() {
    let mut sim = open(&scenario());
    play(&mut sim, 3_000_000);
    assert_eq!(play(&mut sim, 3_000_000), StopReason::ScriptedStop);
    let frame = frame_of(&mut sim);
    let (question, next) = (&frame.script[1], &frame.script[2]);
    assert_eq!(frame.scripted_stop, Some(1));
    assert_eq!((&*question.question, question.scripted_stop), ("Who leads next?", true));
    assert_eq!((next.scripted_stop, &next.state), (false, &ActionStatus::Pending));
    assert!(["s1", "s2", "s3", "s4", "s5"].iter().all(|name| is_up(&frame, name)));
    let (steps, at_us) = (frame.position.step, frame.position.at_us);
    sim.seek(Seek::Step, 1);
    let frame = frame_of(&mut sim);
    assert_eq!(frame.script[2].state, ActionStatus::Done(at_us), "the next step is the answer");
    assert_eq!(frame.position.step, steps + 1);
    assert!(!["s1", "s2", "s3", "s4", "s5"].iter().all(|name| is_up(&frame, name)));
}

#[test]
fn stepping_stops_at_question() {
    let mut sim = open(&scenario());
    let mut question = 0;
    while sim.position().at_us < 2_000_000 {
        let steps = sim.position().step;
        sim.seek(Seek::Step, 1);
        let frame = frame_of(&mut sim);
        if frame.scripted_stop == Some(1) && frame.position.step == steps {
            assert_eq!(frame.script[2].state, ActionStatus::Pending);
            question += 1;
        }
    }
    assert_eq!(question, 1);
}

#[test]
fn seeks_between_stops() {
    let mut reference = open(&scenario());
    let points = scripted_stops(&mut reference);
    let mut sim = open(&scenario());
    let next = |sim: &mut Simulation| loop {
        let stop = sim.seek(Seek::NextStop, 50).stop;
        if stop != StopReason::StepLimit {
            return stop;
        }
    };
    for expected in &points {
        assert_eq!(next(&mut sim), StopReason::ScriptedStop);
        assert_eq!(scripted_stop(&mut sim), *expected);
    }
    let end = sim.position();
    assert_eq!(next(&mut sim), StopReason::Reached, "no stop is left");
    assert_eq!(sim.position().at_us, end.at_us);
    for expected in points.iter().rev().skip(1) {
        assert_eq!(sim.seek(Seek::PreviousStop, 50).stop, StopReason::ScriptedStop);
        assert_eq!(scripted_stop(&mut sim), *expected);
    }
    assert_eq!(sim.seek(Seek::PreviousStop, 50).stop, StopReason::Reached);
    assert_eq!((sim.position().at_us, sim.position().step), (0, 0), "it seeks to the start");
    for expected in &points {
        assert_eq!(next(&mut sim), StopReason::ScriptedStop);
        assert_eq!(scripted_stop(&mut sim), *expected, "forward again over visited steps");
    }
    sim.seek(Seek::To(points[2].1 + 1), 1_000);
    sim.seek(Seek::PreviousStop, 50);
    assert_eq!(scripted_stop(&mut sim), points[2], "from after a stop, back to it");
}

#[test]
fn intervention_at_stop_replays() {
    for (number, command) in
        [(0, "crash s2"), (1, "isolate leader"), (2, "pause s3"), (3, "cut s1 s2")]
    {
        let mut sim = open(&scenario());
        for _ in 0..=number {
            assert_eq!(play(&mut sim, 3_000_000), StopReason::ScriptedStop);
        }
        let point = scripted_stop(&mut sim);
        sim.intervene(command).expect("the command is valid");
        let frame = frame_of(&mut sim);
        assert_eq!(frame.position.at_us, point.1);
        assert!(matches!(frame.script[point.0].state, ActionStatus::Done(_)), "it pauses once");
        let rest = scripted_stops(&mut sim);
        let mut replayed = open(&sim.save(OpensAt::Start));
        let all = scripted_stops(&mut replayed);
        assert_eq!(all[all.len() - rest.len()..], rest, "{command}");
        assert_eq!(replayed.position().digest, sim.position().digest, "{command}");
        let (left, right) = (frame_of(&mut sim), frame_of(&mut replayed));
        assert_eq!((left.script, left.divergence), (right.script, right.divergence), "{command}");
    }
}

/// The condition of the last action holds before the user intervenes, and not afterwards.
#[test]
fn intervention_precedes_next_scripted_action() {
    let text = "system = \"raft\"\nseed = 5\nuntil = \"1s\"\n\
        [[action]]\nwhen = \"leader elected\"\nask = \"Who?\"\n\
        [[action]]\nwhen = \"s1 leads\"\ndo = \"pause follower\"\n";
    let mut sim = open(&file::read(text).expect("the file is valid"));
    assert_eq!(play(&mut sim, 1_000_000), StopReason::ScriptedStop);
    sim.intervene("crash leader").expect("there is a leader");
    play(&mut sim, 1_000_000);
    let mut replayed = open(&sim.save(OpensAt::Start));
    while play(&mut replayed, 1_000_000) == StopReason::ScriptedStop {}
    assert_eq!(frame_of(&mut replayed).script, frame_of(&mut sim).script);
    assert_eq!(replayed.position().digest, sim.position().digest);
    assert_eq!(frame_of(&mut sim).script[1].state, ActionStatus::Pending, "there is no leader");
}

#[test]
fn undo_returns_to_stop() {
    let mut sim = open(&scenario());
    play(&mut sim, 3_000_000);
    play(&mut sim, 3_000_000);
    let (point, digest) = (scripted_stop(&mut sim), sim.position().digest);
    sim.intervene("crash s2").expect("the node is running");
    play(&mut sim, 2_000_000);
    sim.change(playback::RunEdit::Undo).expect("there is an intervention to undo");
    assert_eq!((scripted_stop(&mut sim), sim.position().digest), (point, digest));
    let rest = scripted_stops(&mut sim);
    assert_eq!(rest, scripted_stops(&mut open(&scenario()))[2..]);
}

#[test]
fn rejects_unknown_expected_invariant() {
    let open_error = |name: &str| {
        let expect = Some(Expect::Violates(name.to_owned()));
        Simulation::open(RaftKv::SYSTEM, &SavedRun { expect, ..scenario() })
            .err()
            .map(|error| error.message)
    };
    assert_eq!(open_error("Election Safety"), None);
    let error = "Unknown invariant “Eternal Peace”";
    assert_eq!(open_error("Eternal Peace").as_deref(), Some(error));
}

#[test]
fn open_errors_have_locations() {
    let location = |text: &str| {
        let run = file::read(&format!("system = \"raft\"\n{text}")).expect("the file is valid");
        Simulation::open(RaftKv::SYSTEM, &run)
            .err()
            .and_then(|error| Some(error.location?.to_string()))
    };
    let settings = "[config]\nservers = 3\nbatch = 900\nclients = 70";
    assert_eq!(location(settings).as_deref(), Some("value of setting 2"));
    let actions = "[[action]]\nat = \"1s\"\ndo = \"heal\"\n[[action]]\nwhen = \"x\"\ndo = \"heal\"";
    assert_eq!(location(actions).as_deref(), Some("condition of action 2"));
    assert_eq!(location("expect = \"violates Peace\"").as_deref(), Some("expect"));
    assert_eq!(location("seed = 7"), None);
}

#[test]
fn immediate_trigger_follows_previous_action() {
    let text = "system = \"raft\"\nuntil = \"1s\"\n\
        [[action]]\nat = \"123456us\"\nask = \"Who?\"\n\
        [[action]]\nwhen = \"immediately\"\ndo = \"crash s2\"\n\
        [[action]]\nwhen = \"leader elected\"\ndo = \"crash s3\"\n\
        [[action]]\nwhen = \"immediately\"\nsay = \"Two are down.\"\npause = true\n";
    let mut sim = open(&file::read(text).expect("the file is valid"));
    assert_eq!(play(&mut sim, 1_000_000), StopReason::ScriptedStop);
    assert_eq!(frame_of(&mut sim).script[1].state, ActionStatus::Pending, "the question is first");
    assert_eq!(play(&mut sim, 1_000_000), StopReason::ScriptedStop);
    let script = frame_of(&mut sim).script;
    assert_eq!(script[1].state, ActionStatus::Done(123_456));
    assert_eq!(script[2].state, script[3].state);
}

#[test]
fn incremental_seek_passes_stops() {
    let mut reference = open(&scenario());
    reference.seek(Seek::To(3_000_000), u32::MAX);
    let mut sim = open(&scenario());
    let slices =
        (0..2_000).take_while(|_| sim.seek(Seek::To(3_000_000), 1).stop == StopReason::StepLimit);
    assert!(slices.count() < 2_000);
    assert_eq!(sim.position().digest, reference.position().digest);
}

#[test]
fn look_ahead_leaves_run_unchanged() {
    let mut run = scenario();
    let mut sim = open(&run);
    let mut points = Vec::new();
    while let NextStop::At(at_us) = sim.next_scripted_stop(10_000) {
        let before = sim.position();
        assert_eq!(sim.next_scripted_stop(10_000), NextStop::At(at_us));
        assert_eq!(sim.position(), before);
        while sim.seek(Seek::NextStop, 50).stop == StopReason::StepLimit {}
        points.push((at_us, scripted_stop(&mut sim).1));
    }
    assert_eq!(points.len(), 4);
    assert!(points.iter().all(|(predicted, actual)| predicted == actual), "{points:?}");
    assert_eq!(sim.next_scripted_stop(10_000), NextStop::NoneLeft);

    sim.seek(Seek::To(0), 10_000);
    let visited = sim.next_scripted_stop(1);
    assert!(matches!(visited, NextStop::At(_)), "a visited stop needs no look-ahead");
    assert_eq!(open(&run).next_scripted_stop(1), NextStop::BeyondLimit);
    run.until_us = 40_000;
    assert_eq!(open(&run).next_scripted_stop(10_000), NextStop::Never);
}
