//! Moves are real steps, say what came of them, and replay from their links.

mod captions;
mod figures;
pub(crate) mod random;
mod truth;

use playback::{ListedMove, OpensAt, RunEdit, Seek, Simulation};
use run_format::{Action, ClockMode, SavedRun, Trigger, link};
use scene::Window;
use synod_catalog::playground;

/// The whiteboard of a system as **Start over** gives it, with these other settings.
fn board(system: &str, settings: &[(&str, &str)]) -> Simulation {
    let mut run = playground::start_on_whiteboard(system).unwrap();
    for (key, value) in settings {
        synod_catalog::change_setting(&mut run, key, value).unwrap();
    }
    reopen(&playground::restart_on_whiteboard(run).unwrap())
}

/// Opens a run from its link, at its saved position.
fn reopen(run: &SavedRun) -> Simulation {
    let run = run_format::read(&format!("#{}", link::encode(run))).unwrap();
    let mut sim = synod_catalog::open(&run).unwrap();
    sim.seek_through_violations(Seek::SavedPosition);
    sim
}

/// Makes a move, and returns its caption.
fn make(sim: &mut Simulation, command: &str) -> String {
    sim.what_if(command).unwrap_or_else(|reason| panic!("{command}: {reason}"));
    sim.finish_move();
    let caption = sim.captions().narration();
    format!("{} {}", caption.headline, caption.detail).trim_end().to_owned()
}

fn violation(sim: &Simulation) -> Option<String> {
    sim.frame(Window::default()).violation.map(|report| report.invariant)
}

fn script(system: &str, commands: &[&str]) -> SavedRun {
    let mut run = playground::start_on_whiteboard(system).unwrap();
    run.position = None;
    for command in commands {
        let action = Action::new(Trigger::When(Trigger::IMMEDIATELY.to_owned()), command, "");
        run.script.push(Action { scripted_stop: true, ..action });
    }
    run
}

#[test]
fn impossible_move_changes_nothing_and_says_why() {
    let mut sim = board("raft", &[("batch", "8")]);
    let writes = "c1 put x 1 to s1 heard by nobody; c1 put x 2 to s1 heard by nobody";
    make(&mut sim, &format!("timeout s1 heard by all; {writes}; crash s2; send s1 heard by s4"));
    make(&mut sim, "c1 put x 3 to s1 heard by s5");
    make(&mut sim, "send s1 heard by nobody");
    let before = (sim.position(), sim.interventions());
    for (command, reason) in [
        ("timeout s1 heard by all", "s1 leads already"),
        ("timeout s2 heard by all", "s2 is down"),
        ("timeout s3 heard by s2", "s2 is down"),
        ("timeout s3 heard by s9", "s9"),
        ("timeout s3 heard by", "Name who hears it"),
        ("crash s3 heard by all", "sends nothing to hear"),
        ("send s3", "s3 has nothing to send"),
        ("send s1 s3", "Name who sends"),
        ("send s1 up to 1 heard by s3", "cannot be split"),
        ("send s1>s3#99", "not in flight"),
        ("wait", "Time out a node instead"),
        ("timeout s3 heard by s4\nsend s5", "s5 has nothing to send"),
    ] {
        let refusal = sim.what_if(command).unwrap_err().to_string();
        assert!(refusal.contains(reason), "{command}: {refusal}");
        assert_eq!((sim.position(), sim.interventions()), before, "{command}");
    }
}

#[test]
fn typed_move_is_stored_in_one_form() {
    for typed in [
        "timeout s5 heard by s3 s4",
        "$ Timeout S5 heard by S4, S3.",
        "timeout  s5, heard by s3 and s4\r\n",
    ] {
        let mut sim = board("raft", &[]);
        make(&mut sim, typed);
        make(&mut sim, "send leader");
        let stored: Vec<String> =
            sim.interventions().into_iter().map(|made| made.command).collect();
        assert_eq!(stored, ["timeout s5 heard by s3 s4", "send s5 heard by all"], "{typed}");
    }
}

#[test]
fn hearers_make_a_move_in_every_console() {
    for (system, request, quoted) in [
        ("etcd", "c1 put a 1 heard by s2", "c1 put a \"1 heard by s2\""),
        ("redis", "c1 DEL a heard by s1", "c1 DEL \"a heard by s1\""),
        ("zookeeper", "c1 create /a x heard by s2", "c1 create /a \"x heard by s2\""),
        ("registry", "i1 deregister heard by r1", "i1 register \"zone heard by s1\""),
    ] {
        for (command, is_move) in [(request, true), (quoted, false)] {
            let mut sim = reopen(&playground::start(system).unwrap());
            if system == "registry" && !is_move {
                sim.what_if("i1 deregister").unwrap();
                sim.seek_through_violations(Seek::To(sim.position().at_us + 120_000_000));
            }
            sim.what_if(command).unwrap();
            sim.finish_move();
            assert_eq!(sim.is_on_whiteboard(), is_move, "{command}");
            let reopened = reopen(&sim.save(OpensAt::Playhead));
            assert_eq!(reopened.position().digest, sim.position().digest, "{command}");
        }
    }
}

#[test]
fn prose_after_heard_by_is_told_to_use_quotes() {
    let mut sim = reopen(&playground::start("zookeeper").unwrap());
    let error = sim.what_if("c1 create /a news heard by chance").unwrap_err().to_string();
    assert!(error.ends_with("put it in quotes"), "{error}");
}

#[test]
fn only_stored_runs_have_the_old_faults() {
    let mut sim = reopen(&playground::start("raft").unwrap());
    sim.what_if("isolate s1; slow s2").unwrap();
    for typed in ["heal s1", "normal s2", "power s3"] {
        assert!(sim.what_if(typed).is_err(), "{typed}");
    }
}

/// Four moves, with the playhead back at the end of the first.
fn back_at_first_move() -> (Simulation, Vec<ListedMove>) {
    let mut sim = board("raft", &[]);
    for command in [
        "timeout s1 heard by all",
        "c1 put x 7 to s1 heard by s2",
        "timeout s2 heard by all",
        "crash s2",
    ] {
        make(&mut sim, command);
    }
    let moves = sim.whiteboard().moves();
    sim.seek_through_violations(Seek::AfterStep(moves[0].last_step));
    (sim, moves)
}

#[test]
fn saved_whiteboard_keeps_its_later_moves() {
    let (sim, moves) = back_at_first_move();
    let reopened = reopen(&sim.save(OpensAt::Playhead));
    assert_eq!(reopened.whiteboard().moves(), moves);
    assert_eq!(reopened.save(OpensAt::Playhead), sim.save(OpensAt::Playhead));
}

#[test]
fn undo_brings_back_the_replaced_moves() {
    let (mut sim, moves) = back_at_first_move();
    sim.what_if("timeout s3 heard by all; crash s3").unwrap();
    sim.finish_move();
    let branch = sim.interventions();
    for _ in 0..2 {
        sim.change(RunEdit::Undo).unwrap();
        assert_eq!(sim.whiteboard().moves(), moves);
        assert_eq!(sim.position().step, moves[0].last_step);
        sim.change(RunEdit::Undo).unwrap();
        assert_eq!(sim.whiteboard().moves(), moves[..3]);
        sim.change(RunEdit::Redo).unwrap();
        sim.change(RunEdit::Redo).unwrap();
        assert_eq!(sim.interventions(), branch);
    }
}

#[test]
fn script_stops_at_the_end_of_each_move() {
    let run = script("raft", &["timeout s1 heard by s2 s3", "c1 put x 1 to s1 heard by s2"]);
    let mut sim = synod_catalog::open(&run).unwrap();
    for caption in ["s1 wins term 1, heard by s2 and s3.", "heard only by s2."] {
        sim.seek(Seek::NextStop, u32::MAX);
        assert_eq!(sim.whiteboard().open_move_us(), None);
        let headline = sim.captions().narration().headline;
        assert!(headline.ends_with(caption), "{headline}");
    }
}

#[test]
fn condition_holds_in_the_middle_of_a_move() {
    let mut run = script("raft", &["timeout s1 heard by all"]);
    run.script.push(Action::new(Trigger::When("leader elected".to_owned()), "crash leader", ""));
    let mut sim = synod_catalog::open(&run).unwrap();
    sim.seek_through_violations(Seek::To(1_000_000));
    assert_eq!(sim.frame(Window::default()).faults.len(), 1);
}

#[test]
fn late_messages_are_listed_and_not_drawn() {
    let mut sim = board("raft", &[]);
    sim.what_if("timeout s1 heard by s2").unwrap();
    sim.advance(sim.position().at_us + 5_000, u32::MAX);
    let scene = sim.scene(Window::default());
    assert_eq!(scene.packets.iter().map(|packet| &*packet.id).collect::<Vec<_>>(), ["s1>s2#1"]);
    assert!(scene.actors.iter().all(|actor| actor.timers.is_empty()));
    let late = sim.whiteboard().late_messages();
    assert_eq!(
        late.iter().map(|message| &*message.name).collect::<Vec<_>>(),
        ["s1>s3#1", "s1>s4#1", "s1>s5#1"]
    );
    assert!(make(&mut sim, "send copy of s1>s3#1").contains("wins term 1"));
    assert!(sim.whiteboard().late_messages().iter().any(|message| message.name == "s1>s3#1"));
}

#[test]
fn time_passes_only_in_moves() {
    let mut sim = board("raft", &[]);
    make(&mut sim, "timeout s1 heard by all");
    let at_us = sim.position().at_us;
    sim.advance(60_000_000, u32::MAX);
    assert_eq!(sim.position().at_us, at_us);
}

#[test]
fn going_live_loses_late_messages_and_keeps_the_leader() {
    let stopped = SavedRun { clock: ClockMode::Stopped, ..SavedRun::new("raft") };
    let mut began_stopped = synod_catalog::open(&stopped).unwrap();
    began_stopped.seek(Seek::To(1), u32::MAX);
    for mut sim in [board("raft", &[]), began_stopped] {
        make(&mut sim, "timeout s4 heard by s2 s3");
        // By now every election timer would be overdue.
        for _ in 0..20 {
            make(&mut sim, "send s4 heard by s2");
        }
        sim.what_if("live").unwrap();
        assert_eq!(sim.whiteboard().late_messages(), []);
        let step = sim.position().step;
        sim.advance(sim.position().at_us + 2_000_000, u32::MAX);
        assert!(step + 100 < sim.position().step);
        let actors = sim.scene(Window::default()).actors;
        assert!(
            actors[3].is_leader
                && actors[..5].iter().all(|actor| actor.epoch.as_deref() == Some("1"))
        );
    }
}

#[test]
fn move_that_never_rests_stops_at_its_limit() {
    // Each heartbeat is still on its way when the next is sent.
    let mut sim = board("etcd", &[]);
    make(&mut sim, "delay all constant 150ms");
    let caption = make(&mut sim, "c1 put x 1 heard by all");
    assert!(
        caption.ends_with("It does not come to rest, so it stops after 2000 steps."),
        "{caption}"
    );
}

#[test]
fn next_move_first_finishes_the_one_that_plays() {
    let (mut hasty, mut patient) = (board("raft", &[]), board("raft", &[]));
    for command in ["timeout s1 heard by all", "c1 put x 1 to s1 heard by s2", "crash s2"] {
        hasty.what_if(command).unwrap();
        make(&mut patient, command);
    }
    assert_eq!(hasty.position().digest, patient.position().digest);
    hasty.change(RunEdit::Undo).unwrap();
    assert_eq!(hasty.whiteboard().moves().len(), 2);
}
