//! A stopped clock makes only the steps that are entered, and a running one can be played to an event.

use playback::{Seek, Simulation, StopReason, TargetEvent};
use run_format::{ClockMode, SavedRun};

use crate::common::{frame_of, open};

fn start(clock: ClockMode) -> Simulation {
    let mut sim = open(&SavedRun { clock, ..synod_raft_model::default_run() });
    sim.seek(Seek::To(0), 100);
    sim
}

#[test]
fn single_steps_elect_leader() {
    let mut sim = start(ClockMode::Stopped);
    assert_eq!(sim.seek(Seek::To(10_000_000), 100_000).stop, StopReason::Idle);
    let started = sim.position().step;
    sim.intervene("timeout s1 election; sync s1").unwrap();
    for voter in ["s2", "s3"] {
        let exchange =
            format!("deliver s1>{voter} request-vote; sync {voter}; deliver {voter}>s1 vote-reply");
        sim.intervene(&exchange).unwrap();
    }
    let frame = frame_of(&mut sim);
    let leader = frame.scene.actors.iter().find(|actor| actor.role == "Leader");
    assert_eq!(leader.map(|leader| leader.name.as_str()), Some("s1"));
    assert_eq!(sim.position().step, started + 8, "only the picked steps happened");
}

#[test]
fn seeks_to_next_election_commit_and_response() {
    let mut sim = start(ClockMode::Running);
    let until = |sim: &mut Simulation, target| {
        let result = sim.seek(Seek::Until(target, 60_000_000), u32::MAX);
        (result.stop, sim.position().step)
    };
    let (stop, elected) = until(&mut sim, TargetEvent::Leader);
    assert_eq!(stop, StopReason::Reached);
    let leaders = |sim: &mut Simulation| {
        let actors = frame_of(sim).scene.actors;
        actors.iter().filter(|actor| actor.role == "Leader").count()
    };
    assert_eq!(leaders(&mut sim), 1);
    sim.seek(Seek::Back, 1);
    assert_eq!(leaders(&mut sim), 0, "it stopped right after the election");
    let (_, replayed) = until(&mut sim, TargetEvent::Leader);
    assert_eq!(replayed, elected);
    let (stop, committed) = until(&mut sim, TargetEvent::Commit);
    assert!(stop == StopReason::Reached && elected < committed);
    let (stop, next) = until(&mut sim, TargetEvent::Commit);
    assert!(stop == StopReason::Reached && committed < next, "a later commit");
    let (stop, answered) = until(&mut sim, TargetEvent::Response);
    assert!(stop == StopReason::Reached && next < answered);
}

#[test]
fn seek_to_unreachable_event_times_out() {
    let mut sim = start(ClockMode::Running);
    let result = sim.seek(Seek::Until(TargetEvent::Violation, 3_000_000), u32::MAX);
    assert_eq!((result.stop, result.at_us), (StopReason::TimedOut, 3_000_000));
}
