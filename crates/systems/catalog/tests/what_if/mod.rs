//! What-if mode: a fault suspends the script, and its consequences are narrated truthfully.
//! Every name, number and note of an outcome occurs in a replay, and a note that is told as new is
//! absent from the baseline.

mod claims;
mod examples;
mod findings;
mod lane_claims;
mod summaries;
mod truth;

use std::rc::Rc;

use playback::{NextStop, OpensAt, RunEdit, Seek, StopReason};
use run_format::{SavedRun, file, link};
use synod_catalog::decks::{Place, SlideRun, seek_scripted_stop};
use view_model::{ActionStatus, Outcome};

use crate::harness::{Sim, course, scenario};

/// The most stops of one fault: itself, three key notes, the start and the end of its incident, eight
/// other changes of the main lane, two commands of the script, a violation and the outcome.
const STOPS_MAX: usize = 18;

/// A stop as the page shows it.
#[derive(Clone, Debug, PartialEq)]
struct Stop {
    step: u64,
    at_us: u64,
    caption: String,
    detail: String,
    is_scripted: bool,
    has_spotlight: bool,
}

impl Sim {
    fn at_scripted_stop(run: &SavedRun, number: usize) -> Self {
        let mut sim = Self::open(run);
        seek_scripted_stop(&mut sim.0, number);
        sim
    }

    fn what_if(&mut self, command: &str) {
        self.0.what_if(command).unwrap_or_else(|reason| panic!("{command}: {reason}"));
        self.0.plan_consequences(u32::MAX);
    }

    /// Enters these commands at one instant, and goes to their outcome.
    pub(crate) fn outcome_of(&mut self, commands: &[&str]) -> Rc<Outcome> {
        for command in commands {
            self.what_if(command);
        }
        self.page_down();
        Rc::clone(self.0.outcome().expect("the last stop is the outcome"))
    }

    fn time_to_next_stop(&self) -> u64 {
        let NextStop::At(at_us) = self.0.next_scripted_stop(20_000) else { panic!("none is left") };
        at_us - self.now()
    }

    fn stop(&mut self) -> Stop {
        let frame = self.frame();
        // The checks find nodes by their ids, which a frame replaces by display names.
        let narration = self.0.captions().narration();
        Stop {
            step: self.steps(),
            at_us: self.now(),
            caption: narration.headline.into(),
            detail: narration.detail.into(),
            is_scripted: frame.narration.kind == view_model::NarrationKind::Script
                || frame.scripted_stop.is_some(),
            has_spotlight: !frame.scene.spotlight.is_empty(),
        }
    }

    /// The stop at the playhead, and those to which Page Down leads.
    fn page_down(&mut self) -> Vec<Stop> {
        let mut stops = vec![self.stop()];
        while stops.len() <= 2 * STOPS_MAX
            && matches!(self.0.next_scripted_stop(20_000), NextStop::At(_))
        {
            self.0.seek(Seek::NextStop, u32::MAX);
            stops.push(self.stop());
        }
        stops
    }
}

/// The run of a slide, at the stop with this number on its counter.
pub(crate) fn slide(deck: &str, id: &str, stop: usize) -> Sim {
    let place = Place::parse(&format!("#deck={deck}&slide={id}&stop={stop}"));
    let deck = course().iter().find(|other| other.name == deck).unwrap().deck_with(Some(id));
    let mut sim = Sim::open(&SlideRun::find(&deck, &place).unwrap().first_at_stop().unwrap());
    while sim.0.seek(Seek::SavedPosition, u32::MAX).stop == StopReason::Violation {}
    sim
}

/// The introduction to Raft, in which the leader crashes during the first write.
fn crashed_leader() -> Sim {
    let mut sim = Sim::at_scripted_stop(&scenario("introduction"), 9);
    sim.what_if("crash leader");
    sim
}

#[test]
#[ignore = "slow: replays runs to test their causes"]
fn narration_survives_link_and_file() {
    let mut sim = crashed_leader();
    let (saved, stops) = (sim.0.save(OpensAt::Playhead), sim.page_down());
    for saved in
        [link::decode(&link::encode(&saved)).unwrap(), file::read(&file::write(&saved)).unwrap()]
    {
        let mut opened = Sim::open(&saved);
        opened.seek(Seek::SavedPosition);
        opened.0.plan_consequences(u32::MAX);
        assert_eq!(opened.page_down(), stops);
    }
}

#[test]
fn page_up_retraces_stops() {
    let scripted = Sim::at_scripted_stop(&scenario("introduction"), 9).stop();
    let mut sim = crashed_leader();
    let stops = sim.page_down();
    for stop in stops.iter().rev().skip(1).chain([&scripted]) {
        sim.seek(Seek::PreviousStop);
        assert_eq!(sim.stop(), *stop);
    }
    assert_eq!(sim.page_down()[1..], stops);
}

#[test]
#[ignore = "slow: replays runs to test their causes"]
fn undo_resumes_script_and_redo_suspends_it() {
    let run = scenario("introduction");
    let scripted_stops = 1..=run.script.iter().filter(|it| it.is_stop()).count();
    for number in test_tier::share(scripted_stops, 5, 0) {
        let mut sim = Sim::at_scripted_stop(&run, number);
        let scripted = sim.stop();
        sim.what_if("isolate s2");
        let stops = sim.page_down();
        sim.0.change(RunEdit::Undo).unwrap();
        assert_eq!((sim.stop(), sim.0.save(OpensAt::Start)), (scripted, run.clone()));
        sim.0.change(RunEdit::Redo).unwrap();
        sim.0.plan_consequences(u32::MAX);
        assert_eq!(sim.page_down(), stops);
    }
}

#[test]
#[ignore = "slow: replays runs to test their causes"]
fn only_faults_and_writes_suspend() {
    for (slug, read, write) in [
        ("introduction", "c1 get x", "c1 put x 9"),
        ("one-phase", "c1 get x", "c1 put x 9"),
        ("normal-case", "c1 get x", "c1 put x 9"),
        ("first-write", "c1 ls /", "c1 create /a b"),
        ("first-put", "c1 get x", "c1 put x 9"),
        ("first-lock", "c1 GET lock", "c1 DEL lock"),
        ("stale-cache", "c1 request", "i3 fail"),
    ] {
        let mut sim = Sim::at_scripted_stop(&scenario(slug), 1);
        sim.what_if(read);
        sim.intervene("loss 1");
        assert_eq!(sim.frame().what_if, None, "{slug}");
        sim.what_if(write);
        assert!(sim.frame().what_if.is_some_and(|it| it.is_suspended), "{slug}");
    }
}

#[test]
fn suspended_script_still_sends_its_requests() {
    let mut sim = Sim::at_scripted_stop(&scenario("one-phase"), 1);
    sim.what_if("crash s1");
    sim.page_down();
    let script = sim.frame().script;
    let requests: Vec<_> = script.iter().filter(|it| it.command.starts_with("c1 ")).collect();
    assert!(!requests.is_empty());
    assert!(requests.iter().all(|it| matches!(it.state, ActionStatus::Done(_))), "{requests:?}");
}

#[test]
fn fault_before_task_keeps_it() {
    let mut sim = Sim::open(&scenario("task-leader-returns"));
    sim.run_for(1_000);
    sim.what_if("crash s1");
    sim.seek(Seek::NextStop);
    assert!(sim.0.script().task().is_some());
}

#[test]
#[ignore = "slow: replays runs to test their causes"]
fn task_is_narrated_until_solved() {
    let mut sim = Sim::at_scripted_stop(&scenario("task-leader-returns"), 1);
    sim.what_if("crash leader");
    let stops = sim.page_down();
    assert!(stops.iter().any(|it| it.caption.contains("is the leader")), "{stops:?}");
    assert!(sim.frame().what_if.is_some_and(|it| !it.is_suspended && it.is_finished()));
    sim.what_if("restart crashed");
    assert!(sim.page_down().last().unwrap().is_scripted);
    assert_eq!((sim.frame().what_if, sim.0.save(OpensAt::Start).suspension), (None, None));
}
