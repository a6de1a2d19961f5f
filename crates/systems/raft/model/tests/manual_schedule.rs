//! Manual scheduling: the clock is stopped, and the user picks every event from an inbox.

use playback::{Seek, Simulation, StopReason, TargetEvent};
use run_format::{ClockMode, SavedRun};
use view_model::MenuGroup;

use crate::common::{frame_of, open};

fn start(clock: ClockMode) -> Simulation {
    let mut sim = open(&SavedRun { clock, ..synod_raft_model::default_run() });
    sim.seek(Seek::To(0), 100);
    sim
}

/// The command of a button in the inbox of a node.
fn inbox_command(inbox: &[MenuGroup], node: &str, label: &str) -> Option<String> {
    let group = inbox.iter().find(|group| group.title == node)?;
    let action = group.actions.iter().find(|action| action.label.contains(label))?;
    Some(action.command.clone())
}

fn pick(sim: &mut Simulation, node: &str, label: &str) {
    let inbox = sim.inspector().inbox();
    let command =
        inbox_command(&inbox, node, label).unwrap_or_else(|| panic!("{node} {label}: {inbox:#?}"));
    sim.intervene(&command).expect("inbox actions are enabled");
}

#[test]
fn manual_delivery_elects_leader() {
    let mut sim = start(ClockMode::Stopped);
    assert_eq!(sim.seek(Seek::To(10_000_000), 100_000).stop, StopReason::Idle);
    let started = sim.position().step;
    pick(&mut sim, "s1", "election timer");
    pick(&mut sim, "s1", "Complete fsync");
    for voter in ["s2", "s3"] {
        pick(&mut sim, voter, "RequestVote");
        pick(&mut sim, voter, "Complete fsync");
        pick(&mut sim, "s1", &format!("from {voter}"));
    }
    let frame = frame_of(&mut sim);
    let leader = frame.scene.actors.iter().find(|actor| actor.role == "Leader");
    assert_eq!(leader.map(|leader| leader.name.as_str()), Some("s1"));
    assert_eq!(sim.position().step, started + 8, "only the picked steps happened");
}

#[test]
#[ignore = "slow: plays long or many runs"]
fn inbox_actions_apply_and_replay() {
    let mut sim = start(ClockMode::Stopped);
    for nth in 0..60_usize {
        let inbox = sim.inspector().inbox();
        let all: Vec<&view_model::MenuAction> =
            inbox.iter().flat_map(|group| &group.actions).collect();
        for action in &all {
            let mut copy = open(&sim.save(playback::OpensAt::Playhead));
            copy.seek(Seek::SavedPosition, 100_000);
            assert_eq!(copy.intervene(&action.command), Ok(()), "{action:?}");
            if nth > 8 {
                break;
            }
        }
        let command = all[nth * 7 % all.len()].command.clone();
        sim.intervene(&command).unwrap();
    }
    let mut replayed = open(&sim.save(playback::OpensAt::Playhead));
    replayed.seek(Seek::SavedPosition, 100_000);
    assert_eq!(replayed.position().digest, sim.position().digest);
    assert_eq!(replayed.position().step, sim.position().step);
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
