//! The event whose causes are tested, and how a replay shows it.

use protocol::Micros;
use run_format::check::TIME_US_MAX;
use system_api::Cluster;
use verify::{Property, Run};
use view_model::Outcome;

use super::pattern::{DELAY_US, Pattern};
use super::period::Period;
use super::search::Occurrence;
use super::subject::Subject;
use crate::observe::lanes::LaneRecorder;
use crate::observe::replay::Moment;
use crate::simulation::Simulation;

/// How much later still a violation may occur with a default setting, such as a longer TTL.
const SETTING_DELAY_US: u64 = 30_000_000;

/// An event of the original run.
pub(super) struct Effect {
    kind: EffectKind,
    /// The number of steps up to it, or up to its end if it lasts.
    pub(super) step: u64,
    pub(super) at: Micros,
    /// The steps of the actions that are no matter of timing: the fault that began an outage, and the
    /// interventions that an outcome is about.
    pub(super) direct: Vec<u64>,
    /// Whether it follows the user's only fault, and the baseline does not have it.
    pub(super) is_due_to_only_fault: bool,
}

/// The kinds of events that have tested causes.
enum EffectKind {
    /// A property is violated. If it was violated before, an expected violation does not count.
    Violation { property: Property, is_repeat: bool },
    /// The system has a diagnosis.
    Diagnosis,
    /// A lane has an interval.
    Interval(Box<(Period, Pattern)>),
}

impl Effect {
    /// None if the subject has no causes to test.
    pub(super) fn of(simulation: &Simulation, subject: &Subject) -> Option<Self> {
        let playhead = simulation.timeline().playhead();
        let outcome = simulation.outcome();
        let interventions = outcome.into_iter().flat_map(|it| it.interventions());
        let mut direct: Vec<u64> = interventions.map(|it| it.step).collect();
        let tested =
            if let Subject::Outcome(outcome) = subject { &tested_part(outcome)? } else { subject };
        let (kind, step, at) = match tested {
            Subject::Violation(step) => {
                let violations = || playhead.run.violations().iter();
                let violation = violations().find(|it| it.step == *step)?;
                let property = violation.invariant;
                let is_repeat = violations().any(|it| it.invariant == property && it.step < *step);
                (EffectKind::Violation { property, is_repeat }, *step, violation.at)
            }
            Subject::Period(period) => {
                let mut pattern = Pattern::new(period);
                if let Subject::Outcome(outcome) = subject
                    && let Some(baseline) = &outcome.baseline
                    && outcome.effect != view_model::Effect::None
                {
                    pattern = pattern.unlike(&baseline.lanes);
                }
                direct.extend(period.trigger().map(|it| it.step));
                let kind = EffectKind::Interval(Box::new((period.clone(), pattern)));
                (kind, period.last_step(), Micros(period.last_us()))
            }
            Subject::Diagnosis(_) => (EffectKind::Diagnosis, playhead.steps(), playhead.at),
            Subject::Outcome(_) | Subject::Event(_) => return None,
        };
        let is_new = outcome.is_some_and(|outcome| match (tested, subject) {
            (Subject::Violation(step), _) => outcome
                .violation()
                .is_some_and(|violation| violation.is_new && violation.step == *step),
            (_, Subject::Outcome(_)) => outcome.effect != view_model::Effect::None,
            _ => false,
        });
        let is_due_to_only_fault = is_new && playhead.run.interventions_done() == 1;
        Some(Self { kind, step, at, direct, is_due_to_only_fault })
    }

    pub(super) const fn is_violation(&self) -> bool {
        matches!(self.kind, EffectKind::Violation { .. })
    }

    /// The interval, if it is one.
    pub(super) fn period(&self) -> Option<&Period> {
        if let EffectKind::Interval(it) = &self.kind { Some(&it.0) } else { None }
    }

    /// The time at which a replay ends. A violation may take half as long again.
    pub(super) fn horizon(&self) -> Micros {
        let us = match &self.kind {
            EffectKind::Violation { .. } => self.at.0 + DELAY_US.max(self.at.0 / 2),
            EffectKind::Diagnosis => self.at.0,
            EffectKind::Interval(it) => it.1.to_us,
        };
        Micros(us.min(TIME_US_MAX))
    }

    /// The time at which a replay with a default setting ends. A setting that only hastens a
    /// violation is not its cause.
    pub(super) fn horizon_with_defaults(&self) -> Micros {
        let delay_us = if self.is_violation() { SETTING_DELAY_US } else { 0 };
        Micros((self.horizon().0 + delay_us).min(TIME_US_MAX))
    }

    /// Whether the event is a violation, and this run has it too.
    pub(super) fn is_violated_in(&self, run: &Run<Cluster>) -> bool {
        let EffectKind::Violation { property, is_repeat } = self.kind else { return false };
        run.violations()
            .iter()
            .any(|it| it.invariant == property && !(is_repeat && it.is_expected()))
    }

    /// A clause that says that the event does not occur.
    pub(super) fn absence(&self) -> String {
        match &self.kind {
            EffectKind::Violation { property, is_repeat: false } => {
                format!("{} holds", property.name)
            }
            EffectKind::Violation { is_repeat: true, .. } => {
                "no unexpected violation occurs".to_owned()
            }
            EffectKind::Diagnosis => "there is no stall".to_owned(),
            EffectKind::Interval(it) => it.0.absence(),
        }
    }

    /// What a finished replay shows. It has recorded its lanes if the event is an interval.
    /// `removed` has the step and the time of each candidate that it lacks, or None for a setting.
    pub(super) fn occurrence(
        &self,
        run: &Run<Cluster>,
        lanes: Option<&LaneRecorder>,
        removed: &[Option<(u64, u64)>],
    ) -> Occurrence {
        let world = run.world();
        let diagnosis = || world.config().system.diagnosis(world);
        let occurs = match &self.kind {
            EffectKind::Violation { .. } => self.is_violated_in(run),
            EffectKind::Diagnosis => diagnosis().is_some(),
            EffectKind::Interval(it) => {
                let end = Moment { step: world.steps(), at: self.horizon() };
                let lanes = lanes.expect("its replays record lanes").lanes(world.config(), end);
                let is_direct =
                    removed.iter().flatten().any(|(step, _)| self.direct.contains(step));
                let times_us = removed.iter().map(|moment| moment.map_or(0, |(_, at_us)| at_us));
                let differs_from_us = if is_direct { None } else { times_us.min().or(Some(0)) };
                return it.1.occurrence(&lanes, diagnosis().as_deref(), differs_from_us);
            }
        };
        if occurs { Occurrence::Same } else { Occurrence::Absent }
    }
}

/// What of an outcome has causes worth testing: its violation, or an incident after several faults.
/// With one fault, the baseline has already shown the cause.
fn tested_part(outcome: &Outcome) -> Option<Subject> {
    if let Some(violation) = outcome.violation() {
        return Some(Subject::Violation(violation.step));
    }
    let faults = outcome.lanes.injections.iter().filter(|injection| !injection.is_repair);
    if faults.count() <= 1 {
        return None;
    }
    Period::of_outcome(outcome).map(Subject::Period)
}
