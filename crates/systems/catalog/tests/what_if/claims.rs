//! What stops and summaries owe beyond the truth: nothing that the audience sees is left out.

use protocol::NodeSet;
use view_model::{Finding, FindingKind, KeyNote, LaneValue, Outcome, Topic};

use super::truth::Replayed;
use super::{Stop, slide};
use crate::harness::{Sim, assert_all_systems, scenario, share};

/// What is misleading in the stops of an outcome.
pub(super) fn misleading(stops: &[Stop], outcome: &Outcome, run: &Replayed) -> Option<String> {
    late_routine_note(outcome, &run.notes)
        .or_else(|| unnamed_node(stops, outcome))
        .or_else(|| untold_finding(stops, outcome))
}

/// A routine note is the first of its kind after the fault, unless it makes a change of the lane.
fn late_routine_note(outcome: &Outcome, notes: &[(u64, KeyNote)]) -> Option<String> {
    let is_late = |finding: &&Finding| {
        let mut beside = outcome.findings.iter().filter(|other| other.step == finding.step);
        let mut earlier =
            notes.iter().filter(|(step, _)| (outcome.from_step..finding.step).contains(step));
        finding.is_routine()
            && !beside.any(|other| matches!(other.kind, FindingKind::Change(..)))
            && earlier.any(|(_, note)| note.kind == finding.note().unwrap().kind)
    };
    let late = outcome.findings.iter().find(is_late)?;
    Some(format!("“{}” is not the first of its kind", outcome.clause(late)))
}

/// Whoever loses or gains the main lane is named in a stop at such a step.
fn unnamed_node(stops: &[Stop], outcome: &Outcome) -> Option<String> {
    let main = outcome.lanes.main_in_use()?;
    if !matches!(main.topic, Topic::Holder(_) | Topic::Leader) {
        return None;
    }
    let mut changed = NodeSet::default();
    let mut named = NodeSet::default();
    for pair in main.intervals.windows(2).filter(|pair| outcome.from_step <= pair[1].step) {
        let [before, after] = [&pair[0], &pair[1]].map(|interval| interval.value.nodes());
        for node in before.union(after).without(before.intersection(after)).iter() {
            changed.insert(node);
            let name = outcome.lanes.display_name(node);
            // A new leader counts from its first commit.
            let is_due = |stop: &&Stop| {
                let is_stuck = matches!(pair[1].value, LaneValue::Stuck { .. });
                stop.at_us == pair[1].from_us || is_stuck && stop.at_us == pair[1].to_us
            };
            if stops.iter().filter(is_due).any(|stop| stop.caption.contains(&name)) {
                named.insert(node);
            }
        }
    }
    let unnamed = changed.without(named).first()?;
    Some(format!("no stop names {}", outcome.lanes.name(unnamed)))
}

/// Each finding is in a headline. The fault itself stands for a change that names only its nodes.
fn untold_finding(stops: &[Stop], outcome: &Outcome) -> Option<String> {
    let is_told = |finding: &&Finding| {
        let clause = outcome.clause(finding);
        let is_implied = matches!(finding.kind, FindingKind::Change(..))
            && stops.iter().filter(|stop| stop.at_us == outcome.from_us).any(|fault| {
                fault.at_us == finding.at_us
                    && clause
                        .nodes()
                        .iter()
                        .all(|node| fault.caption.contains(&outcome.lanes.display_name(node)))
            });
        is_implied
            || stops.iter().any(|stop| stop.caption.to_lowercase().contains(&clause.to_lowercase()))
    };
    let mut findings = outcome.findings.iter().filter(|finding| outcome.from_step <= finding.step);
    let untold = findings.find(|finding| !is_told(finding))?;
    Some(format!("“{}” is in no headline", outcome.clause(untold)))
}

#[test]
#[ignore = "slow: replays runs to test their causes"]
fn summaries_of_all_scenarios_are_true() {
    assert_all_systems(|entry| {
        let mut failures = Vec::new();
        for slug in share(entry, entry.scenarios.iter().map(|named| named.slug), 3) {
            let saved = scenario(slug);
            let summary = Sim::played(&saved).0.summary();
            let text = summary.text().to_string();
            let run = Replayed::of(&saved, 1, summary.lanes.end_us);
            let problem = super::truth::falsehood(&summary, [&run, &run])
                .or_else(|| late_routine_reason(&summary, &run.notes))
                .or_else(|| start_up(&summary));
            failures.extend(problem.map(|problem| format!("{slug}: {problem} in: {text}")));
        }
        failures
    });
}

/// A summary has no fault of its own, so its routine note is the first since its incident began.
fn late_routine_reason(summary: &Outcome, notes: &[(u64, KeyNote)]) -> Option<String> {
    let (lane, reason) = (summary.lane()?, summary.reason()?);
    if lane.intervals.iter().any(|interval| interval.step == reason.step) {
        return None;
    }
    let from_step =
        summary.incident().map_or(summary.from_step, |index| lane.intervals[index].step);
    late_routine_note(&Outcome { from_step, ..summary.clone() }, notes)
}

/// Whether a summary tells a first election that was over before anything was injected.
fn start_up(summary: &Outcome) -> Option<String> {
    let lane =
        summary.lane().filter(|lane| matches!(lane.topic, Topic::Leader | Topic::List(_)))?;
    let incident = &lane.intervals[summary.incident()?];
    let is_undisturbed = summary.lanes.injections.iter().all(|fault| incident.to_us < fault.at_us);
    (incident.from_us == 0 && incident.to_us < summary.lanes.end_us && is_undisturbed)
        .then(|| "it tells the start-up".to_owned())
}

#[test]
fn misleading_stops_are_detected() {
    let mut sim = slide("redis", "first-lock", 4);
    sim.what_if("crash c1");
    let stops = sim.page_down();
    let outcome = sim.0.outcome().unwrap();
    assert!(unnamed_node(&stops[..1], outcome).is_some());
    assert!(untold_finding(&stops[..1], outcome).is_some());

    let outcome = slide("raft", "introduction", 9).outcome_of(&["drop s1>s2#5"]);
    let earlier = (outcome.from_step, outcome.reason().unwrap().note().unwrap().clone());
    assert!(late_routine_note(&outcome, &[earlier]).is_some());
}
