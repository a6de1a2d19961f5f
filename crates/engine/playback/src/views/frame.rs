//! The lists beside the picture: invariants, violations, the script, and skipped interventions.

use run_format::duration::show_us;
use run_format::{Action, Trigger};
use system_api::Cluster;
use verify::{ActionState, Property, Run, Script, SkippedIntervention, Violation};
use view_model::{
    ActionStatus, InvariantState, InvariantStatus, ScriptAction, Skipped, ViolationReport,
};

use crate::timeline::Timeline;
use crate::wording::ignored;

/// See [`view_model::Frame::violation`].
pub(crate) fn violation(run: &Run<Cluster>) -> Option<ViolationReport> {
    run.unexpected().or(run.violations().first()).map(violation_report)
}

/// See [`view_model::Frame::reported`].
pub(crate) fn reported_violation(timeline: &Timeline) -> Option<ViolationReport> {
    timeline.current_violation().map(violation_report)
}

pub(crate) fn invariants(run: &Run<Cluster>) -> Vec<InvariantStatus> {
    let shared = run.world().config().system.spec().texts.assumptions;
    let statuses = run.monitors().map(|monitor| {
        let assumptions = monitor.assumption().into_iter().chain(shared.iter().copied());
        invariant(monitor.property(), assumptions.collect(), run.violations())
    });
    statuses.collect()
}

/// The actions of the script, with their states in this run.
pub(crate) fn script(run: &Run<Cluster>, script: &[Action]) -> Vec<ScriptAction> {
    let mut actions: Vec<_> = script.iter().zip(run.actions()).map(script_action).collect();
    for (index, action) in actions.iter_mut().enumerate() {
        // A suspended run still sends the request, but tells nothing about it.
        if run.rescheduled(index).is_some() {
            action.caption.clear();
            action.scripted_stop = false;
        }
    }
    for it in run.ignored() {
        if let Some(index) = it.action {
            actions[index].state = ActionStatus::Refused(ignored::reason(run.world(), it));
        }
    }
    actions
}

pub(crate) fn skipped(run: &Run<Cluster>, script: &Script<Cluster>) -> Vec<Skipped> {
    let line = |SkippedIntervention { index, reason }: &SkippedIntervention| {
        let saved = &script.interventions[*index].saved;
        Skipped { at_us: saved.at_us, command: saved.command.clone(), reason: reason.clone() }
    };
    run.skipped().iter().map(line).collect()
}

fn invariant(
    property: Property,
    assumptions: Vec<&'static str>,
    violations: &[Violation],
) -> InvariantStatus {
    // An unexpected violation is the last one recorded for its property.
    let last = violations.iter().rfind(|violation| violation.invariant == property);
    InvariantStatus {
        name: property.name.to_owned(),
        statement: property.statement.to_owned(),
        state: if last.is_some() { InvariantState::Violated } else { InvariantState::Holds },
        source: property.source.to_owned(),
        assumptions,
        broken_assumption: last.and_then(|violation| violation.broken_assumption.clone()),
    }
}

fn violation_report(violation: &Violation) -> ViolationReport {
    ViolationReport {
        invariant: violation.invariant.name.to_owned(),
        evidence: violation.message.clone(),
        broken_assumption: violation.broken_assumption.clone(),
        at_us: violation.at.0,
        step: violation.step,
    }
}

/// When an action runs, as the page shows it: `at 2s`, `when s1 leads`, `then`.
fn trigger_text(trigger: &Trigger) -> String {
    match trigger {
        Trigger::At(us) => format!("at {}", show_us(*us)),
        Trigger::When(condition) => match condition.as_str() {
            Trigger::IMMEDIATELY => "then".to_owned(),
            Trigger::VIOLATION => "when an invariant is violated".to_owned(),
            "leader elected" => "when a leader is elected".to_owned(),
            "no leader" => "when there is no leader".to_owned(),
            other => format!("when {other}"),
        },
    }
}

fn script_action((action, state): (&Action, &ActionState)) -> ScriptAction {
    ScriptAction {
        trigger: trigger_text(&action.trigger),
        command: action.statement.clone(),
        caption: action.caption.clone(),
        scripted_stop: action.is_stop(),
        question: action.shown_question(),
        is_task: action.is_task(),
        state: match state {
            ActionState::Pending => ActionStatus::Pending,
            ActionState::Waiting(reason) => ActionStatus::Waiting(reason.clone()),
            ActionState::Done(at) => ActionStatus::Done(at.0),
            ActionState::Refused(reason) => ActionStatus::Refused(reason.clone()),
            ActionState::Suspended => ActionStatus::Suspended,
        },
    }
}
