//! Selects the findings of a run, and makes its outcome of them.

use std::cmp::Reverse;

use scene::Order;
use sim::Sentence;
use system_api::Cluster;
use verify::{Run, Violation};
use view_model::{Baseline, Effect, Finding, FindingKind, Lane, LaneValue, Lanes, Outcome, Topic};

use super::comparison::Comparison;
use super::record::Record;
use crate::observe::violation;

/// The most key notes among the findings, and the most commands of the script.
const NOTES_MAX: usize = 3;
const SCRIPTED_MAX: usize = 2;
/// The most changes of the main lane among them, beside those of the incident.
const CHANGES_MAX: usize = 8;

/// What is known of the intervention that a baseline lacks.
pub(super) struct Fork {
    /// The lanes up to it.
    pub(super) lanes: Lanes,
    pub(super) from_us: u64,
    pub(super) from_step: u64,
    /// See [`Comparison::round_trips_us`].
    pub(super) round_trips_us: u64,
    pub(super) changes_delays: bool,
    /// See [`Baseline::lacks`].
    pub(super) noun: &'static str,
    /// A later violation in the baseline is no part of the script's story.
    pub(super) script_end_us: u64,
}

/// A run and its baseline, up to the same time.
#[derive(Clone, Copy)]
pub(super) struct Runs<'a> {
    pub(super) fork: &'a Fork,
    pub(super) actual: &'a Record,
    pub(super) baseline: &'a Record,
    /// The baseline as far as it was played, which decides what is new.
    pub(super) whole_baseline: &'a Record,
}

impl<'a> Runs<'a> {
    pub(super) fn comparison(self) -> Comparison<'a> {
        let Fork { from_us, from_step, round_trips_us, changes_delays, .. } = *self.fork;
        Comparison {
            actual: &self.actual.lanes,
            baseline: &self.baseline.lanes,
            before: &self.fork.lanes,
            from_us,
            from_step,
            round_trips_us,
            has_new_note: self.new_notes().next().is_some(),
            changes_delays,
            skips_start_up: false,
        }
    }

    /// The first key note of each kind of which the baseline has none.
    pub(super) fn new_notes(self) -> impl Iterator<Item = &'a Finding> {
        let notes = &self.actual.notes;
        let is_first = move |index: &usize| !has_kind_of(&notes[..*index], &notes[*index]);
        let first_ones = (0..notes.len()).filter(is_first).map(move |index| &notes[index]);
        first_ones.filter(move |finding| self.is_new(finding))
    }

    /// The violations of the run since the intervention.
    pub(super) fn violations(self) -> &'a [Violation] {
        self.violations_in(self.actual)
    }

    /// A violation that only the baseline has.
    pub(super) fn averted(self) -> Option<&'a Violation> {
        let violation = self.violations_in(self.baseline).first()?;
        let holds = self.actual.run.violations().is_empty();
        (holds && violation.at.0 <= self.fork.script_end_us).then_some(violation)
    }

    /// The outcome at the end of both runs.
    pub(super) fn outcome(self) -> Outcome {
        let Fork { from_us, from_step, noun, .. } = *self.fork;
        let comparison = self.comparison();
        // An intervention that stops all clients leaves the run without its main lane.
        let main = self.baseline.lanes.main_in_use().map(|lane| &lane.topic);
        let reported = comparison.effect(main);
        let mut effect = reported.map_or(Effect::None, |(_, effect)| effect);
        let own_sentence = own_sentence(&self.actual.run);
        if effect == Effect::None && own_sentence != self::own_sentence(&self.baseline.run) {
            effect = Effect::Ending;
        }

        let mut changes =
            reported.map_or_default(|(lane, effect)| changes(comparison, lane, effect));
        if let Some(lane) = main.and_then(|topic| self.actual.lanes.get(topic)) {
            add_main_changes(&mut changes, lane, from_step);
        }
        // The interventions of one instant are one stop, which tells what any of them has changed.
        let actions = self.actions();
        let is_fault = |action: &&Finding| {
            action.at_us == from_us && matches!(action.kind, FindingKind::Intervention(_))
        };
        let fault_step = actions.iter().find(is_fault).map_or(from_step, |fault| fault.step);
        for change in &mut changes {
            change.step = change.step.max(fault_step);
        }
        let mut outcome = Outcome {
            findings: actions.into_iter().chain(self.violation()).collect(),
            lanes: self.actual.lanes.clone(),
            baseline: Some(Baseline {
                lanes: self.baseline.lanes.clone(),
                lacks: noun,
                has_own_violation: self.averted().is_some(),
            }),
            topic: reported.map(|(lane, _)| lane.topic.clone()),
            effect,
            lasting: comparison.lasting(reported),
            own_sentence,
            from_us,
            from_step,
            step: self.actual.run.world().steps(),
            is_cut_short: false,
            cancelled_repair: None,
        };
        // Within a step, a node's note goes before the change that it makes.
        let notes = self.told_notes(&outcome, &changes);
        outcome.findings.extend(notes.into_iter().chain(changes));
        let is_troubled = outcome.is_troubled();
        outcome.findings.extend(self.diagnosis().filter(|finding| finding.is_new || is_troubled));
        outcome.findings.order_by_key(|finding| finding.step);
        // A request is not meant to disturb a lane, so its outcome is its reply.
        if outcome.changes_nothing()
            && outcome.own_sentence.is_none()
            && noun == crate::wording::interventions::COMMAND
            && let Some(status) = self.actual.request.status(self.actual.run.world())
        {
            outcome.own_sentence = Some(status.text);
            outcome.effect = Effect::Ending;
        }
        outcome
    }

    fn is_new(self, finding: &Finding) -> bool {
        !has_kind_of(&self.whole_baseline.notes, finding)
    }

    fn violations_in(self, record: &'a Record) -> &'a [Violation] {
        violation::since(record.run.violations(), self.fork.from_step)
    }

    /// The interventions, and the first commands of the script that have changed a lane.
    fn actions(self) -> Vec<Finding> {
        let mut actions = self.actual.actions.clone();
        let mut scripted = 0;
        actions.retain(|action| {
            let is_scripted = matches!(action.kind, FindingKind::Scripted(_));
            scripted += usize::from(is_scripted && self.fork.from_step < action.step);
            !is_scripted || scripted <= SCRIPTED_MAX
        });
        actions
    }

    fn violation(self) -> Option<Finding> {
        let violation = violation::principal(self.violations(), None, &self.actual.lanes)?;
        let mut usual = self.violations_in(self.whole_baseline).iter();
        let is_new = usual.all(|usual| usual.invariant != violation.invariant);
        Some(Finding { is_new, ..of_violation(violation) })
    }

    /// The key notes that are told: the one that the outcome quotes, those beside its changes, and
    /// the highest new ones of other kinds. A step tells only one.
    fn told_notes(self, outcome: &Outcome, changes: &[Finding]) -> Vec<Finding> {
        let marked =
            |finding: &Finding| Finding { is_new: self.is_new(finding), ..finding.clone() };
        let is_beside = |note: &&Finding| changes.iter().any(|change| change.step == note.step);
        let beside = self.actual.notes_at_changes.iter().filter(is_beside).map(marked);
        let mut with_all = outcome.clone();
        with_all.findings.extend(self.actual.notes.iter().map(marked).chain(beside.clone()));
        let mut told: Vec<Finding> = with_all.best_note().cloned().into_iter().collect();

        let mut others: Vec<Finding> = self.new_notes().map(marked).collect();
        others.retain(|note| !note.is_routine() && !has_kind_of(&told, note));
        others.order_by_key(|note| Reverse(note.priority()));
        others.truncate(NOTES_MAX - told.len());
        for note in others.into_iter().chain(beside) {
            if told.iter().all(|earlier| earlier.step != note.step) {
                told.push(note);
            }
        }
        told
    }

    /// The diagnosis at the end of the run.
    fn diagnosis(self) -> Option<Finding> {
        let at_us = self.actual.lanes.end_us;
        let finding = diagnosis(&self.actual.run, at_us)?;
        let is_new =
            diagnosis(&self.baseline.run, at_us).is_none_or(|usual| usual.kind != finding.kind);
        Some(Finding { is_new, ..finding })
    }
}

/// Whether any of these notes is of the same kind as that one.
fn has_kind_of(notes: &[Finding], finding: &Finding) -> bool {
    let kind = finding.note().map(|note| &note.kind);
    notes.iter().any(|other| other.note().map(|note| &note.kind) == kind)
}

/// Adds the changes of the main lane from this step on, even if the baseline has them too: the
/// audience sees them in the picture.
fn add_main_changes(changes: &mut Vec<Finding>, lane: &Lane, from_step: u64) {
    if matches!(lane.topic, Topic::Requests(_)) {
        return;
    }
    let first = lane.intervals.partition_point(|interval| interval.step < from_step).max(1);
    let is_like =
        |one: usize, other: usize| lane.intervals[one].value.is_like(&lane.intervals[other].value);
    // Clients that take turns at a lock would otherwise fill the slide with the same stops.
    let is_repeat = |index: usize| {
        (first..index).any(|earlier| is_like(earlier, index) && is_like(earlier - 1, index - 1))
    };
    // A new leader that is about to commit its first entry is told once, when it has.
    let is_prelude = |index: usize| {
        let value = &lane.intervals[index].value;
        let next = lane.intervals.get(index + 1);
        matches!(value, LaneValue::Stuck { .. })
            && lane.intervals[index - 1].value == LaneValue::Nobody
            && next.is_some_and(|next| next.value.nodes() == value.nodes())
    };
    for index in (first..lane.intervals.len())
        .filter(|index| !is_repeat(*index) && !is_prelude(*index))
        .take(CHANGES_MAX)
    {
        let finding = Finding { is_new: false, ..change(lane, index) };
        if changes.iter().all(|told| told.step != finding.step) {
            changes.push(finding);
        }
    }
}

fn change(lane: &Lane, index: usize) -> Finding {
    Finding {
        step: lane.intervals[index].step,
        at_us: lane.intervals[index].from_us,
        is_new: true,
        kind: FindingKind::Change(lane.topic.clone(), index),
    }
}

/// The start and the end of the incident that is read aloud, or else the last change of its lane.
fn changes(comparison: Comparison<'_>, lane: &Lane, effect: Effect) -> Vec<Finding> {
    let last = lane.intervals.len() - 1;
    let indices = match effect {
        // The start of a stall is dated back, and nothing is seen there yet.
        _ if matches!(lane.topic, Topic::Requests(_)) => Vec::new(),
        Effect::Incident(index) => [index].into_iter().chain(lane.recovery(index)).collect(),
        Effect::Ending => vec![last],
        Effect::None | Effect::Latency { .. } => Vec::new(),
    };
    let changes = indices.into_iter().map(|index| change(lane, index));
    changes.filter(|finding| comparison.from_step <= finding.step).collect()
}

pub(super) fn of_violation(violation: &Violation) -> Finding {
    let kind = FindingKind::Violation {
        invariant: violation.invariant.name,
        evidence: violation.message.clone(),
    };
    Finding { step: violation.step, at_us: violation.at.0, is_new: true, kind }
}

/// What the system says of the state of a run at this time.
pub(super) fn diagnosis(run: &Run<Cluster>, at_us: u64) -> Option<Finding> {
    let world = run.world();
    let system = world.config().system;
    let text = system.diagnosis(world).map(Sentence::from).or_else(|| system.impairment(world))?;
    Some(Finding { step: world.steps(), at_us, is_new: true, kind: FindingKind::Diagnosis(text) })
}

/// What the run's problem says has become of it.
pub(super) fn own_sentence(run: &Run<Cluster>) -> Option<Sentence> {
    let config = run.world().config();
    (config.system.spec().program?.outcome)(config, run.observed())
}
