//! Runs of a Raft cluster for the unit tests. Only the script sends requests.

use protocol::Micros;
use run_format::{Action, SavedRun, Setting, Trigger};

use crate::input::command::Command;
use crate::simulation::Simulation;
use crate::timeline::Timeline;

pub(crate) const SECOND_US: u64 = 1_000_000;

/// An action at this many seconds.
pub(crate) fn action(seconds: u64, command: &str) -> Action {
    Action::new(Trigger::At(seconds * SECOND_US), command, "")
}

/// A caption at this many seconds, at which playback pauses.
pub(crate) fn scripted_stop(seconds: u64) -> Action {
    Action { caption: "Look.".to_owned(), scripted_stop: true, ..action(seconds, "") }
}

pub(crate) fn saved(script: &[Action]) -> SavedRun {
    let config = vec![Setting { key: "think".to_owned(), value: "off".to_owned() }];
    SavedRun { script: script.to_vec(), config, ..SavedRun::new(raft_model::ENTRY.name) }
}

pub(crate) fn simulation(script: &[Action]) -> Simulation {
    Simulation::open(&raft_model::RaftKv, &saved(script)).expect("the run is valid")
}

/// A timeline whose playhead is at this many seconds. A leader is elected within the first.
pub(crate) fn timeline_at(seconds: u64, script: &[Action]) -> Timeline {
    let mut timeline =
        Timeline::open(&raft_model::RaftKv, &saved(script)).expect("the run is valid");
    seek(&mut timeline, seconds);
    timeline
}

pub(crate) fn seek(timeline: &mut Timeline, seconds: u64) {
    timeline.seek_time(Micros(seconds * SECOND_US), timeline.budget(u32::MAX));
}

pub(crate) fn intervene(timeline: &mut Timeline, text: &str) {
    let playhead = timeline.playhead();
    for command in Command::read_all(&playhead.run, playhead.at, text).expect("it is possible") {
        timeline.intervene(command, None);
    }
}
