//! Numbers the stops of a run: those of its script, and those of what-if mode.
//!
//! Invariant: nothing else decides whether a run is at a stop, or at which.

use run_format::Action;
use system_api::Cluster;
use verify::Run;
use view_model::{StopKind, StopProgress};

use crate::story::script::{ScriptProgress, open_stops};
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
    } else if let Some(action) = script.scripted_stop_here() {
        Some(StopKind::Scripted(action))
    } else if generated.positions().any(|stop| stop.is_at(playhead.moment())) {
        Some(if is_attempt { StopKind::Attempt } else { StopKind::Compared })
    } else {
        None
    };

    // A scripted stop and a consequence at one position are one stop.
    let planned = consequences.scripted_stops();
    let has_own_number = |stop: &StopPosition| {
        let mut known = timeline.history().scripted_stops.iter().chain(planned);
        !is_attempt && !known.any(|scripted_stop| stop.is_at(*scripted_stop))
    };
    let numbered = || generated.positions().filter(has_own_number);
    let reached = numbered().filter(|stop| stop.is_reached(playhead.moment())).count();

    // Before a suspension, only the plan knows which stops it will leave out.
    let last_known = consequences.ending().unwrap_or(&playhead.run);
    let count = scripted_stop_count(last_known, script.actions()) + numbered().count();
    StopProgress {
        here,
        reached: playhead.run.scripted_stops().len() + reached,
        count: (is_attempt || !consequences.is_planning()).then_some(count),
    }
}

/// The stops that a run has passed, and those that it can still reach.
fn scripted_stop_count(run: &Run<Cluster>, script: &[Action]) -> usize {
    run.scripted_stops().len() + open_stops(run, script).count()
}
