//! The change of a lane that a headline tells.

use protocol::Micros;
use sim::{Sentence, World};
use system_api::Cluster;
use view_model::{Health, Lane, LaneValue, Lanes, Topic};

use crate::observe::lanes::{LaneLog, LaneTracker};
use crate::observe::replay::Moment;

pub(super) struct LaneChange {
    pub(super) text: Sentence,
    pub(super) ended_trouble: Option<Sentence>,
    pub(super) topic: Topic,
    /// That of the lane afterwards.
    pub(super) health: Health,
}

/// What the last step has changed in the main lane, or else in who leads the servers.
pub(super) fn lane_change(
    world: &World<Cluster>,
    tracker: &LaneTracker,
    lanes: &LaneLog,
) -> Option<LaneChange> {
    let is_told = |topic: &Topic| {
        matches!(topic, Topic::Holder(_) | Topic::List(_) | Topic::Chosen | Topic::Leader)
    };
    if !tracker.changed_topics(world.steps()).any(is_told) {
        return None;
    }
    // A moment later, so that what has ended is told in the past tense.
    let after = Moment { step: world.steps(), at: Micros(world.now().0 + 1) };
    let lanes = lanes.lanes(tracker, world.config(), after);
    let has_changed = |lane: &&Lane| is_told(&lane.topic) && lane.last().step == world.steps();
    let lane = lanes.lanes.iter().find(has_changed)?;
    let last = lane.intervals.len() - 1;
    let previous = last.checked_sub(1).map(|previous| &lane.intervals[previous].value);
    // Every proposal begins with no chosen value, and every lock with a wait.
    let is_first_wait = lane.last().value == LaneValue::Nobody && lane.first_normal().is_none();
    // A new leader that is about to commit its first entry is told once, when it has.
    let is_prelude = matches!(lane.last().value, LaneValue::Stuck { .. })
        && previous == Some(&LaneValue::Nobody);
    // At the start, each lane gets its first value.
    let is_start = world.now() == Micros(0);
    if is_start || is_first_wait || is_prelude {
        return None;
    }
    Some(LaneChange {
        text: lanes.change(lane, last).finished(),
        ended_trouble: ended_trouble(&lanes, lane),
        topic: lane.topic.clone(),
        health: lane.health(last),
    })
}

/// For how long something was wrong in a lane, if its last change has ended that.
fn ended_trouble(lanes: &Lanes, lane: &Lane) -> Option<Sentence> {
    let last = lane.intervals.len() - 1;
    let previous = last.checked_sub(1)?;
    let has_recovered =
        lane.health(last) == Health::Normal && Health::Normal < lane.health(previous);
    if has_recovered && lane.first_normal() != Some(last) {
        Some(lanes.duration_clause(lane, previous).finished())
    } else {
        None
    }
}
