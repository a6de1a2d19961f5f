//! Numbers the stops of a run: the pause points of its script, and the stops of what-if mode.
//!
//! Invariant: nothing else decides whether a run is at a stop, or at which.

use run_format::Action;
use system_api::Cluster;
use verify::Run;
use view_model::{StopKind, StopProgress};

use crate::story::script::{ScriptProgress, open_pause_points};
use crate::story::what_if::{Consequences, StopPosition};
use crate::timeline::Timeline;

/// See [`view_model::Frame::stops`].
pub(crate) fn progress(timeline: &Timeline, consequences: &Consequences) -> StopProgress {
    let playhead = timeline.playhead();
    let script = ScriptProgress::of(timeline);
    let generated = consequences.stops();
    let is_attempt = consequences.is_attempt();

    let here = if generated.caption(playhead, script).is_some() {
        Some(if is_attempt { StopKind::Attempt } else { StopKind::Generated })
    } else if let Some(action) = script.pause_point_here() {
        Some(StopKind::Scripted(action))
    } else if generated.positions().any(|stop| stop.is_at(playhead.moment())) {
        Some(if is_attempt { StopKind::Attempt } else { StopKind::Compared })
    } else {
        None
    };

    // A pause point and a consequence at one position are one stop.
    let planned = consequences.pause_points();
    let has_own_number = |stop: &StopPosition| {
        let mut known = timeline.history().pause_points.iter().chain(planned);
        !is_attempt && !known.any(|pause_point| stop.is_at(*pause_point))
    };
    let numbered = || generated.positions().filter(has_own_number);
    let reached = numbered().filter(|stop| stop.is_reached(playhead.moment())).count();

    // Before a suspension, only the plan knows which pause points it will leave out.
    let last_known = consequences.ending().unwrap_or(&playhead.run);
    let count = pause_point_count(last_known, script.actions()) + numbered().count();
    StopProgress {
        here,
        reached: playhead.run.pause_points().len() + reached,
        count: (is_attempt || !consequences.is_planning()).then_some(count),
    }
}

/// The pause points that a run has passed, and those that it can still reach.
fn pause_point_count(run: &Run<Cluster>, script: &[Action]) -> usize {
    run.pause_points().len() + open_pause_points(run, script).count()
}
