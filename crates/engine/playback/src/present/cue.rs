//! When the next step of an experiment, or its answer, is due.

use system_api::Cue;
use view_model::Topic;

use crate::input::control::{OpensAt, Seek, StopReason};
use crate::simulation::Simulation;

/// How far a cue is searched for.
const STEPS_MAX: u32 = 20_000;

impl Simulation {
    /// The time at which a cue comes, if nobody acts. The step before it was made at `since_us`.
    ///
    /// A copy of the run plays ahead, so that the time depends on neither the speed nor the frames.
    pub fn time_of(&self, cue: Cue, since_us: u64) -> u64 {
        match cue {
            Cue::Then | Cue::AtOnce => since_us,
            Cue::AfterMs(wait_ms) => since_us + wait_ms * 1_000,
            Cue::Answered(_) | Cue::Leads(_) | Cue::Stored(_) => {
                let system = self.setup().config().system;
                let mut copy =
                    Self::open(system, &self.save(OpensAt::Playhead)).expect("this run has opened");
                copy.seek_through_violations(Seek::SavedPosition);
                for _ in 0..STEPS_MAX {
                    if copy.has_reached(cue) || copy.seek(Seek::Step, 1).stop == StopReason::Idle {
                        break;
                    }
                }
                copy.position().at_us
            }
        }
    }

    /// Whether the state at the playhead is what a cue waits for.
    fn has_reached(&self, cue: Cue) -> bool {
        let timeline = self.timeline();
        let playhead = timeline.playhead();
        let config = playhead.world().config();
        let node = |name| config.roster.node(name).expect("an experiment names its own nodes");
        match cue {
            Cue::Then | Cue::AtOnce | Cue::AfterMs(_) => true,
            Cue::Answered(client) => {
                let requests = timeline.history().requests.after(playhead.steps());
                requests.is_none_or(|requests| !requests.has_open(node(client)))
            }
            Cue::Leads(name) => timeline.lanes().lanes.iter().any(|lane| {
                matches!(lane.topic, Topic::Leader | Topic::Holder(_))
                    && lane.last().value.nodes().contains(node(name))
            }),
            Cue::Stored(value) => {
                let data = config.system.copies(playhead.world(), playhead.run.observed());
                data.is_some_and(|(copies, _)| copies.value == value)
            }
        }
    }
}
