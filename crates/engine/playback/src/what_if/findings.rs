//! Selects the findings of a run, and makes its outcome of them.

use std::cmp::Reverse;

use scene::Order;
use sim::Sentence;
use system_api::Cluster;
use verify::{Run, Violation};
use view_model::{Baseline, Effect, Finding, FindingKind, Health, Lane, Lanes, Outcome, Topic};

use super::comparison::Comparison;
use super::record::Record;

/// The most key notes among the findings, and the most commands of the script.
const NOTES_MAX: usize = 3;
const SCRIPTED_MAX: usize = 2;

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
        }
    }

    /// The key notes of which the baseline has none.
    pub(super) fn new_notes(self) -> impl Iterator<Item = &'a Finding> {
        self.actual.notes.iter().filter(move |finding| self.is_new(finding))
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
        let main = self.baseline.lanes.main().map(|lane| &lane.topic);
        let reported = comparison.effect(main);
        let mut effect = reported.map_or(Effect::None, |(_, effect)| effect);
        let own_sentence = own_sentence(&self.actual.run);
        if effect == Effect::None && own_sentence != self::own_sentence(&self.baseline.run) {
            effect = Effect::Ending;
        }

        let mut findings = self.actions();
        findings.extend(self.violation());
        findings.extend(
            reported.map(|(lane, effect)| changes(comparison, lane, effect)).unwrap_or_default(),
        );
        let is_troubled = self.violation().is_some()
            || reported
                .is_some_and(|(lane, _)| Health::Normal < lane.health(lane.intervals.len() - 1));
        let mut notes = self.candidate_notes();
        if is_troubled {
            // What keeps the service going explains no trouble that lasts.
            notes.retain(|finding| !finding.is_routine());
        }
        findings.extend(best_notes(notes));
        findings.extend(self.diagnosis().filter(|finding| finding.is_new || is_troubled));
        findings.order_by_key(|finding| finding.step);
        Outcome {
            findings,
            lanes: self.actual.lanes.clone(),
            baseline: Some(Baseline {
                lanes: self.baseline.lanes.clone(),
                lacks: noun,
                has_own_violation: self.averted().is_some(),
            }),
            topic: reported.map(|(lane, _)| lane.topic.clone()),
            effect,
            own_sentence,
            from_us,
            from_step,
            step: self.actual.run.world().steps(),
            is_cut_short: false,
            cancelled_repair: None,
        }
    }

    fn is_new(self, finding: &Finding) -> bool {
        let kind = |finding: &Finding| finding.note().map(|note| note.kind.clone());
        self.whole_baseline.notes.iter().all(|usual| kind(usual) != kind(finding))
    }

    fn violations_in(self, record: &'a Record) -> &'a [Violation] {
        let violations = record.run.violations();
        &violations[violations.partition_point(|violation| violation.step < self.fork.from_step)..]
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

    /// One that a lane shows, such as two chosen values, means more to an audience than the lemma
    /// that fails just before it.
    fn violation(self) -> Option<Finding> {
        let shows_conflict = |violation: &&Violation| {
            self.actual.lanes.lanes.iter().any(|lane| {
                let mut begun =
                    lane.intervals.iter().filter(|interval| interval.step == violation.step);
                begun.any(|interval| lane.topic.health(&interval.value) == Health::Unsafe)
            })
        };
        let violations = self.violations();
        let violation = violations.iter().find(shows_conflict).or_else(|| violations.first())?;
        let mut usual = self.violations_in(self.whole_baseline).iter();
        Some(Finding {
            step: violation.step,
            at_us: violation.at.0,
            is_new: usual.all(|usual| usual.invariant != violation.invariant),
            kind: FindingKind::Violation {
                invariant: violation.invariant.name,
                evidence: violation.message.clone(),
            },
        })
    }

    /// The key notes that are new, and those that keep the service going.
    fn candidate_notes(self) -> Vec<Finding> {
        let marked =
            |finding: &Finding| Finding { is_new: self.is_new(finding), ..finding.clone() };
        let notes = self.actual.notes.iter().map(marked);
        notes.filter(|finding| finding.is_new || finding.is_routine()).collect()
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

/// The notes that get a stop. A routine one does only if it is the one that the outcome quotes.
fn best_notes(mut notes: Vec<Finding>) -> Vec<Finding> {
    notes.order_by_key(|finding| Reverse(finding.priority()));
    let others = notes.split_off(notes.len().min(1));
    notes.extend(others.into_iter().filter(|finding| !finding.is_routine()).take(NOTES_MAX - 1));
    notes
}

/// The start and the end of the incident that is read aloud, or else the last change of its lane.
pub(super) fn changes(comparison: Comparison<'_>, lane: &Lane, effect: Effect) -> Vec<Finding> {
    let last = lane.intervals.len() - 1;
    let indices = match effect {
        // The start of a stall is dated back, and nothing is seen there yet.
        _ if matches!(lane.topic, Topic::Requests(_)) => Vec::new(),
        Effect::Incident(index) => {
            let end = (index + 1..=last).find(|next| lane.health(*next) <= Health::Normal);
            [index].into_iter().chain(end).collect()
        }
        Effect::Ending => vec![last],
        Effect::None | Effect::Latency { .. } => Vec::new(),
    };
    let change = |index: usize| Finding {
        step: lane.intervals[index].step,
        at_us: lane.intervals[index].from_us,
        is_new: true,
        kind: FindingKind::Change(index),
    };
    indices.into_iter().map(change).filter(|finding| comparison.from_step <= finding.step).collect()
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
    config.system.outcome(config, run.observed())
}
