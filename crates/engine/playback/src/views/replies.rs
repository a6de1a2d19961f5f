//! The replies to the commands of a run, for a report.

use system_api::command_text;

use crate::observe::request::{RequestFollower, has_console};
use crate::timeline::Timeline;

/// A command to a client, and how its request ended.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reply {
    /// When the command was entered, in microseconds.
    pub at_us: u64,
    /// The command: `c2 get x`.
    pub command: String,
    /// When the request ended, and the client's sentence about that. None if it has not ended.
    pub end: Option<(u64, String)>,
}

/// The replies up to the playhead, in the order of their commands. It replays the run.
pub fn replies(timeline: &Timeline) -> Vec<Reply> {
    let mut replay = timeline.replay_before(0);
    let has_commands = timeline.saved().script.iter().any(|action| !action.command().is_empty())
        || !timeline.script().interventions.is_empty();
    // A real client's console has a transcript, and one of its commands may be many requests.
    if !has_commands || has_console(replay.world()) {
        return Vec::new();
    }
    let mut follower = RequestFollower::default();
    let mut replies: Vec<(u64, Reply)> = Vec::new();
    while replay.world().steps() < timeline.playhead().steps() {
        let step = replay.step().expect("the steps of the history can be replayed");
        follower.observe(replay.run(), &step.choice, replay.events());
        let world = replay.world();
        if follower.has_entered_in(world.steps()) {
            let command = command_text(world.config(), &step.choice);
            replies.push((world.steps(), Reply { at_us: step.at.0, command, end: None }));
        }
        for (request, ending) in follower.ended_in(world.steps()) {
            let entered = replies.iter_mut().rfind(|(step, _)| *step == request.step);
            let (_, reply) = entered.expect("a request is entered before it ends");
            reply.end = Some((ending.at.0, ending.note.to_string()));
        }
    }
    replies.into_iter().map(|(_, reply)| reply).collect()
}
