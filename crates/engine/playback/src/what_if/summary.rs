//! The outcome of a run that is not compared with a baseline, so that rank alone picks its note.

use protocol::Micros;
use scene::Order;
use view_model::{Effect, Finding, Health, Lane, Lanes, Outcome, Topic};

use super::comparison::Comparison;
use super::findings::{changes, diagnosis, own_sentence};
use super::record::{Goal, Recorder};
use super::{round_trips_us, steps_max};
use crate::replay::{Observation, Observer};
use crate::{StopReason, Timeline};

/// What has happened from this time up to the playhead, in one lane or else in the main one.
pub(crate) fn summary(timeline: &Timeline, from_us: u64, topic: Option<&Topic>) -> Outcome {
    let lanes = timeline.lanes();
    let lane = topic.and_then(|topic| lanes.get(topic)).or_else(|| lanes.main());
    let mut comparison = Comparison {
        actual: &lanes,
        baseline: &Lanes::default(),
        before: &Lanes::default(),
        from_us,
        from_step: timeline.steps_until(from_us) + 1,
        round_trips_us: round_trips_us(timeline),
        has_new_note: false,
        changes_delays: false,
    };
    // The wait for the first leader or holder is no news beside a later incident.
    if let Some(lane) = lane
        && let Some(first) = lane.indices().find(|index| lane.health(*index) == Health::Normal)
        && comparison.incidents(lane).any(|index| first < index)
    {
        comparison.from_us = from_us.max(lane.intervals[first].from_us);
        comparison.from_step = comparison.from_step.max(lane.intervals[first].step);
    }
    let mut reported = comparison.effect(topic);
    // A lane that was asked for is read aloud, even if only another has trouble.
    if topic.is_some()
        && let Some(lane) = lane
        && reported.is_some_and(|(other, _)| !other.topic.is_like(&lane.topic))
    {
        reported = Some((lane, Effect::None));
    }
    let run = &timeline.playhead().run;
    let mut findings: Vec<Finding> = diagnosis(run, lanes.end_us).into_iter().collect();
    if let Some((lane, effect @ Effect::Incident(index))) = reported {
        findings.extend(changes(comparison, lane, effect));
        findings.extend(best_note(timeline, lane, index));
    }
    findings.order_by_key(|finding| finding.step);
    Outcome {
        findings,
        baseline: None,
        topic: reported.map(|(lane, _)| lane.topic.clone()),
        effect: reported.map_or(Effect::None, |(_, effect)| effect),
        own_sentence: own_sentence(run),
        from_us: comparison.from_us,
        from_step: 0,
        step: run.world().steps(),
        is_cut_short: false,
        cancelled_repair: None,
        lanes,
    }
}

/// The highest key note of an incident. That of a conflict is among the steps that led to it.
fn best_note(timeline: &Timeline, lane: &Lane, index: usize) -> Option<Finding> {
    let is_conflict = lane.health(index) == Health::Unsafe;
    let searched = if is_conflict { index.saturating_sub(1) } else { index };
    let (first_step, until) = (lane.intervals[searched].step, Micros(lane.span(searched).end));
    let start = first_step.saturating_sub(1);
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
    let mut recorder = recorder.fork(Goal::None, first_step + steps_max(timeline));
    let reason = replay.play(&mut timeline.budget(u32::MAX), &mut recorder);
    let mut notes = recorder.finish(replay.run(), until, reason).notes;
    // What keeps the service going explains only trouble that has ended.
    if is_conflict || until.0 == lane.last().to_us {
        notes.retain(|finding| !finding.is_routine());
    }
    notes.into_iter().rev().max_by_key(Finding::priority)
}
