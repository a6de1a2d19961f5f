//! Chooses the time of the outcome: when the run has settled, or will not do so any more.

use view_model::{Effect, Health, Lane, Topic};

use super::comparison::{Comparison, concerns_users};
use super::findings::Runs;
use crate::observe::lanes::STALL_US_MAX;

/// If a lane keeps failing, the outcome waits for this many incidents.
const INCIDENTS_MAX: usize = 4;
/// If requests take another time, it waits for as long as this many of them take.
const LATENCIES_SHOWN: u64 = 10;

/// The time of the outcome, in microseconds, from runs that were played beyond it.
pub(super) fn outcome_us(runs: Runs<'_>) -> u64 {
    let comparison = runs.comparison();
    let Comparison { from_us, round_trips_us, .. } = comparison;
    let config = runs.actual.run.world().config();
    // That nothing happens shows only once a timeout would have expired.
    let timeout_us = config.system.peer_timeout(config).map_or(0, |timeout| timeout.0);
    let quiet_us = runs.actual.last_action_us + (3 * timeout_us).max(5 * round_trips_us);
    // The last interval needs some width in the strip.
    let with_margin = |at_us: u64| at_us + (at_us.saturating_sub(from_us) / 3).max(round_trips_us);

    let conflict = first_conflict(comparison);
    let violation_us = runs.violations().first().map(|violation| violation.at.0);
    if let Some((start_us, end_us)) = conflict
        && violation_us.is_none_or(|at_us| start_us <= at_us)
    {
        // The picture at the outcome shows both holders. Playback stops at any further violation.
        let times = runs.violations().iter().map(|violation| violation.at.0);
        let limit_us = times.filter(|at_us| start_us < *at_us).fold(end_us, u64::min);
        let shown_us = with_margin(start_us).max(start_us + 5 * round_trips_us);
        return shown_us.min(limit_us.saturating_sub(1)).max(start_us + 1);
    }
    if let Some(at_us) = violation_us {
        return at_us + 1;
    }
    let notes = runs.new_notes().filter(|finding| !finding.is_routine());
    let news_us = (notes.map(|finding| finding.at_us))
        .chain(changes_us(comparison))
        .chain(changes_us(comparison.reversed()))
        .chain(runs.averted().map(|violation| violation.at.0));
    with_margin(news_us.fold(from_us, u64::max)).max(quiet_us)
}

/// The start and the end of a time with two holders or two chosen values that begins after the
/// intervention.
fn first_conflict(comparison: Comparison<'_>) -> Option<(u64, u64)> {
    let lane = comparison.actual.main()?;
    let mut conflicts =
        comparison.incidents(lane).filter(|index| lane.health(*index) == Health::Unsafe);
    let conflict = &lane.intervals[conflicts.next()?];
    (comparison.from_step <= conflict.step).then_some((conflict.from_us, conflict.to_us))
}

/// When the first incidents of the main lane end, and the new ones of the other lanes, and when
/// another latency shows.
fn changes_us(comparison: Comparison<'_>) -> Vec<u64> {
    let Some(main) = comparison.actual.main() else { return Vec::new() };
    let mut times = Vec::new();
    // Whatever the main lane was waiting for is part of the story.
    let next = main.intervals.iter().find(|interval| comparison.from_step < interval.step);
    times.extend(next.map(|interval| interval.from_us));
    times.extend(comparison.incidents(main).next().map(|index| end_us(comparison, main, index)));
    for lane in comparison.actual.lanes.iter().filter(|lane| concerns_users(lane)) {
        let incidents = comparison.new_incidents(lane).into_iter().take(INCIDENTS_MAX);
        times.extend(incidents.map(|index| end_us(comparison, lane, index)));
    }
    if let Some((_, Effect::Latency { mean_us, .. })) = comparison.latency() {
        times.push(comparison.from_us + LATENCIES_SHOWN * mean_us);
    }
    times
}

/// When an incident ends. If it does not, when it has lasted long enough to be seen.
fn end_us(comparison: Comparison<'_>, lane: &Lane, index: usize) -> u64 {
    let span = lane.span(index);
    let start_us = span.start.max(comparison.from_us);
    // Requests that keep failing end their interval with the last of them.
    let slack_us =
        if matches!(lane.topic, Topic::Requests(_)) { (span.end - start_us) / 4 } else { 0 };
    let goes_on = comparison.actual.end_us - span.end <= slack_us;
    if goes_on { start_us + ((span.end - start_us) / 2).min(STALL_US_MAX) } else { span.end }
}
