//! Turns a run into a scenario: every intervention becomes an action of the script.

use protocol::Micros;
use run_format::check::ACTIONS_MAX;
use run_format::{Action, Expect, Intervention, SavedRun, Trigger};
use verify::{ActionState, SkippedIntervention, Violation};

use super::Simulation;
use crate::{OpensAt, RecordedScenario, Refused};

/// The trigger of an intervention that came after other steps at the same time.
#[derive(Clone, Copy)]
enum LateTrigger {
    /// Right after the script action that it followed, if any.
    Immediately,
    /// A microsecond later.
    NextMicrosecond,
}

/// The result of a run.
struct Outcome<'a> {
    actions: &'a [ActionState],
    skipped: &'a [SkippedIntervention],
    violations: &'a [Violation],
    tip: Micros,
}

impl Simulation {
    /// The most steps of a run that becomes a scenario: it is played up to three times to compare.
    const RECORD_MAX: u64 = 200_000;

    /// The run as a scenario: interventions become actions of the script.
    pub fn to_scenario(&self) -> Result<RecordedScenario, Refused> {
        let mut saved = self.save(OpensAt::Start);
        if Self::RECORD_MAX < self.history.len() {
            let limit = Self::RECORD_MAX;
            return Err(Refused(format!(
                "Only a run of at most {limit} steps can become a scenario"
            )));
        }
        let is_suspended = saved.suspension.is_some();
        if is_suspended {
            saved = self.replay_saved(&saved)?.0.without_suspension(saved);
        }
        let saved = &saved;
        let (whole, preceding) = self.replay_saved(saved)?;
        let digest = whole.world().digest();
        let mut scripted =
            whole.outcome().to_script(saved, &preceding, LateTrigger::Immediately)?;
        let mut is_same = self.replay_saved(&scripted)?.0.world().digest() == digest;
        if !is_same {
            scripted =
                whole.outcome().to_script(saved, &preceding, LateTrigger::NextMicrosecond)?;
            is_same = self.replay_saved(&scripted)?.0.world().digest() == digest;
        }
        if is_suspended && !is_same {
            // A stop is right after a step, where only an intervention can be placed.
            let (script, interventions) = (saved.script.clone(), saved.interventions.clone());
            (scripted, is_same) = (SavedRun { script, interventions, ..scripted }, true);
        }
        let warning = "You intervened between two simultaneous events. The scenario acts one microsecond \
             later, so the run may differ from there on.";
        Ok(RecordedScenario { run: scripted, warning: (!is_same).then(|| warning.to_owned()) })
    }

    /// Plays this run again up to the tip. Also returns, for each intervention, the last script
    /// action with an effect that ran before it at the same time.
    fn replay_saved(&self, saved: &SavedRun) -> Result<(Self, Vec<Option<usize>>), Refused> {
        let mut replayed =
            Self::new(self.system, saved).map_err(|reason| Refused(reason.message))?;
        let mut preceding = vec![None; saved.interventions.len()];
        loop {
            let number = replayed.run.interventions_done();
            let now = replayed.world().now();
            if saved.interventions.get(number).is_some_and(|next| next.at_us == now.0) {
                let mut states = replayed.run.actions().iter().zip(&saved.script);
                preceding[number] = states.rposition(|(state, action)| {
                    *state == ActionState::Done(now) && !action.statement.is_empty()
                });
            }
            if replayed.step(self.tip).is_none() {
                replayed.tip = self.tip;
                return Ok((replayed, preceding));
            }
        }
    }

    fn outcome(&self) -> Outcome<'_> {
        Outcome {
            actions: self.run.actions(),
            skipped: self.run.skipped(),
            violations: self.run.violations(),
            tip: self.tip,
        }
    }
}

impl Outcome<'_> {
    fn to_script(
        &self,
        saved: &SavedRun,
        preceding: &[Option<usize>],
        late: LateTrigger,
    ) -> Result<SavedRun, Refused> {
        // Script actions have odd positions, so that an even one lies between two of them.
        let mut script: Vec<(usize, Action)> = (1..).step_by(2).zip(saved.script.clone()).collect();
        let (mut at_us, mut before) = (0, 0);
        for (number, intervention) in saved.interventions.iter().enumerate() {
            if self.skipped.iter().any(|skipped| skipped.index == number) {
                continue;
            }
            if intervention.at_us != at_us {
                (at_us, before) = (intervention.at_us, 0);
            }
            let late = (before < intervention.nth).then_some((late, preceding[number]));
            let (position, trigger) = self.position_of(saved, intervention, late);
            let index = script.iter().take_while(|(other, _)| *other <= position).count();
            script.insert(index, (position, Action::new(trigger, &intervention.command, "")));
            before += 1;
        }
        if ACTIONS_MAX < script.len() {
            return Err(Refused(format!("A scenario can have at most {ACTIONS_MAX} actions")));
        }
        let violation = self.violations.first();
        Ok(SavedRun {
            until_us: self.tip.0,
            expect: Some(violation.map_or(Expect::Holds, |violation| {
                Expect::Violates(violation.invariant.name.to_owned())
            })),
            script: script.into_iter().map(|(_, action)| action).collect(),
            interventions: Vec::new(),
            digests: Vec::new(),
            position: None,
            ..saved.clone()
        })
    }

    /// The position of an intervention in the script, and its trigger. It comes before the script
    /// actions of the same time, or after those that ran first.
    fn position_of(
        &self,
        saved: &SavedRun,
        intervention: &Intervention,
        late: Option<(LateTrigger, Option<usize>)>,
    ) -> (usize, Trigger) {
        let at_us = intervention.at_us;
        match late {
            None => {
                let is_simultaneous = |action: &Action| action.trigger == Trigger::At(at_us);
                let next = saved.script.iter().position(is_simultaneous);
                (next.map_or(usize::MAX, |next| 2 * next), Trigger::At(at_us))
            }
            Some((LateTrigger::Immediately, preceding))
                if let Some(last) = self.last_before(saved, at_us, preceding) =>
            {
                (2 * last + 2, Trigger::When(Trigger::IMMEDIATELY.to_owned()))
            }
            Some((LateTrigger::Immediately | LateTrigger::NextMicrosecond, _)) => {
                (usize::MAX, Trigger::At(at_us + 1))
            }
        }
    }

    /// The last script action at this time that comes before the intervention. Actions that only
    /// show a caption may always come before it.
    fn last_before(&self, saved: &SavedRun, at_us: u64, preceding: Option<usize>) -> Option<usize> {
        let done_now = ActionState::Done(Micros(at_us));
        let states = self.actions.iter().zip(&saved.script).enumerate();
        let simultaneous = states.filter(|(_, (state, _))| **state == done_now);
        let precedes = |number, action: &Action| {
            action.statement.is_empty() || preceding.is_some_and(|preceding| number <= preceding)
        };
        let before = simultaneous.take_while(|(number, (_, action))| precedes(*number, action));
        before.last().map(|(number, _)| number)
    }
}
