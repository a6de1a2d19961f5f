//! The outcome of a run that is not compared with a baseline.

use std::ops::RangeInclusive;

use scene::Order;
use view_model::{Effect, Finding, Health, Lane, Lanes, Outcome, Topic};

use super::comparison::{Comparison, concerns_users};
use super::findings::{diagnosis, of_violation, own_sentence};
use super::record::{Goal, Recorder};
use super::{round_trips_us, steps_max};
use crate::input::control::StopReason;
use crate::observe::replay::{Observation, Observer};
use crate::observe::violation;
use crate::timeline::Timeline;

/// What the script or the user has done to the run up to the playhead, with the reason.
pub(crate) fn summary(timeline: &Timeline) -> Outcome {
    let mut outcome = summary_of_lanes(timeline);
    let run = &timeline.playhead().run;
    let expect = timeline.saved().expect.as_ref();
    let violation = violation::principal(run.violations(), expect, &outcome.lanes);
    outcome.findings.extend(violation.map(of_violation));
    // A broken rule is often only the start: the write that it has put at risk is lost later.
    if let Some(first) = violation
        && outcome.conflict().is_none()
    {
        let later = run.violations().iter().rev().filter(|later| first.at < later.at);
        outcome.findings.extend(later.min_by_key(|later| later.step).map(of_violation));
    }
    let steps = match (outcome.lane(), outcome.effect) {
        // Notes from elsewhere in the run would be taken for the reason of the violation.
        _ if violation.is_some() && outcome.conflict().is_none() => None,
        (Some(lane), Effect::Incident(index)) => Some(steps_of_incident(timeline, lane, index)),
        // The ballot that has chosen the value may precede every fault.
        (Some(lane), _) if lane.topic == Topic::Chosen && 0 < lane.last().from_us => {
            Some(0..=outcome.step)
        }
        // The faults have caused no incident, so their notes tell what they did instead.
        (Some(lane), _) => {
            let mut faults = outcome.lanes.injections.iter();
            let step = faults.find(|fault| lane.ready_us() <= fault.at_us).map(|fault| fault.step);
            outcome.from_step = step.unwrap_or(0);
            step.map(|step| step..=outcome.step)
        }
        (None, _) => None,
    };
    outcome.findings.extend(steps.map_or_default(|steps| key_notes(timeline, steps)));
    let note = outcome.best_note().cloned();
    outcome.findings.retain(|finding| finding.note().is_none());
    outcome.findings.extend(note);
    if outcome.loss().is_none()
        && let Some(step) = run.world().config().system.first_lost_write(run.observed())
    {
        outcome
            .findings
            .extend(key_notes(timeline, step..=step).into_iter().find(Finding::is_loss));
    }
    outcome.findings.extend(diagnosis(run, outcome.lanes.end_us));
    outcome.findings.order_by_key(|finding| finding.step);
    outcome
}

/// The first sentence of that, which needs no replay.
pub(crate) fn summary_of_lanes(timeline: &Timeline) -> Outcome {
    let lanes = timeline.lanes();
    let no_baseline = Lanes::default();
    let comparison = Comparison { skips_start_up: true, ..alone(timeline, &lanes, &no_baseline) };
    let reported = subject(comparison);
    // A summary is about the whole run, so it tells a lasting outage in any lane.
    let down = lanes.lanes.iter().find(|lane| {
        concerns_users(lane)
            && Health::Outage <= lane.topic.health(&lane.last().value)
            && comparison.ends_in_trouble(lane)
    });
    let lasting = down.map(|lane| lane.topic.clone()).or_else(|| comparison.lasting(reported));
    Outcome { lasting, ..outcome(timeline, &lanes, reported) }
}

/// One lane, or else the main one, from this time up to the playhead. It gives no reason.
pub(crate) fn reading(timeline: &Timeline, from_us: u64, topic: Option<&Topic>) -> Outcome {
    let lanes = timeline.lanes();
    let no_baseline = Lanes::default();
    let lane = topic.and_then(|topic| lanes.get(topic)).or_else(|| lanes.main());
    let mut comparison = Comparison { from_us, ..alone(timeline, &lanes, &no_baseline) };
    // The wait for the first leader or holder is no news beside a later incident.
    if let Some(lane) = lane
        && let Some(first) = lane.first_normal()
        && comparison.incidents(lane).any(|index| first < index)
    {
        comparison.from_us = from_us.max(lane.ready_us() + 1);
    }
    let mut reported = comparison.effect(topic);
    // A lane that was asked for is read aloud, even if only another has trouble.
    if topic.is_some()
        && let Some(lane) = lane
        && reported.is_some_and(|(other, _)| !other.topic.is_like(&lane.topic))
    {
        reported = Some((lane, Effect::None));
    }
    let lasting = comparison.lasting(reported);
    Outcome { from_us: comparison.from_us, lasting, ..outcome(timeline, &lanes, reported) }
}

/// The key note with which the trouble in this interval began.
pub(crate) fn opening_note(
    timeline: &Timeline,
    lanes: &Lanes,
    lane: &Lane,
    index: usize,
) -> Option<Finding> {
    let first = *steps_of_incident(timeline, lane, index).start();
    let findings = key_notes(timeline, first..=lane.intervals[lane.onset(index)].step);
    let outcome = outcome(timeline, lanes, Some((lane, Effect::Incident(index))));
    Outcome { findings, ..outcome }.best_note().cloned()
}

/// The lane that a summary reads aloud, and what is news in it.
fn subject(comparison: Comparison<'_>) -> Option<(&Lane, Effect)> {
    let lanes = comparison.actual;
    let requests = lanes.get(&Topic::Requests(None));
    let (lane, effect) = comparison.effect(Some(&lanes.main_in_use()?.topic))?;
    if let Effect::Incident(index) = effect {
        // That no call succeeds matters more than the gaps in the list that it comes from.
        return Some(match comparison.worst_incident(requests.into_iter()) {
            Some(worse @ (other, Effect::Incident(own)))
                if lane.health(index) < other.health(own) =>
            {
                worse
            }
            _ => (lane, effect),
        });
    }
    // Nothing was done to the first leader, so the run is about what its clients asked for.
    let is_undisturbed = lanes.injections.iter().all(|injection| injection.at_us < lane.ready_us())
        && lane.first_normal() == lane.indices().last();
    match requests {
        Some(requests) if lane.topic == Topic::Leader && is_undisturbed => Some((requests, effect)),
        _ => Some((lane, effect)),
    }
}

/// A comparison of the whole run with nothing, in which every incident is news.
fn alone<'a>(timeline: &Timeline, lanes: &'a Lanes, empty: &'a Lanes) -> Comparison<'a> {
    Comparison {
        actual: lanes,
        baseline: empty,
        before: empty,
        from_us: 0,
        from_step: 0,
        round_trips_us: round_trips_us(timeline),
        has_new_note: false,
        changes_delays: false,
        skips_start_up: false,
    }
}

/// An outcome at the playhead, without findings.
fn outcome(timeline: &Timeline, lanes: &Lanes, reported: Option<(&Lane, Effect)>) -> Outcome {
    let run = &timeline.playhead().run;
    Outcome {
        findings: Vec::new(),
        lanes: lanes.clone(),
        baseline: None,
        topic: reported.map(|(lane, _)| lane.topic.clone()),
        effect: reported.map_or(Effect::None, |(_, effect)| effect),
        lasting: None,
        own_sentence: own_sentence(run),
        from_us: 0,
        from_step: 0,
        step: run.world().steps(),
        is_cut_short: false,
        cancelled_repair: None,
    }
}

/// The steps that may explain an incident. Those of a conflict are the ones that led to it.
fn steps_of_incident(timeline: &Timeline, lane: &Lane, index: usize) -> RangeInclusive<u64> {
    let onset = lane.intervals[lane.onset(index)].step;
    if lane.health(index) == Health::Unsafe {
        let previous = lane.intervals[index.saturating_sub(1)].step;
        return previous.max(onset.saturating_sub(steps_max(timeline)))..=onset;
    }
    onset..=timeline.steps_until(lane.told_span(index).end)
}

/// Replays these steps, or as many of the first as a look-ahead may take, and returns their key notes.
fn key_notes(timeline: &Timeline, steps: RangeInclusive<u64>) -> Vec<Finding> {
    let start = steps.start().saturating_sub(1);
    let until = timeline.history().tip;
    let mut replay = timeline.replay_before(start).until(until);
    let mut recorder =
        Recorder::new(replay.run(), timeline.history().lane_recorder(start), usize::MAX);
    let mut skipped = |seen: Observation<'_>| {
        recorder.observe(seen);
        (start <= seen.moment().step).then_some(StopReason::Reached)
    };
    if replay.world().steps() < start {
        replay.play(&mut timeline.budget(u32::MAX), &mut skipped);
    }
    let last_step = (steps.start() + steps_max(timeline)).min(*steps.end());
    let mut recorder = recorder.fork(Goal::None, last_step);
    let reason = replay.play(&mut timeline.budget(u32::MAX), &mut recorder);
    let record = recorder.finish(replay.run(), until, reason);
    let mut notes = [record.notes, record.notes_at_changes].concat();
    notes.order_by_key(|note| note.step);
    notes
}
