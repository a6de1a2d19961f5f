//! Turns a run into a scenario: every intervention becomes an action of the script.

mod captioned;

use protocol::Micros;
use run_format::check::ACTIONS_MAX;
use run_format::{Action, Expect, Intervention, SavedRun, Suspension, Trigger};
use system_api::SystemRef;
use verify::ActionState;

pub use self::captioned::captioned_scenario;
use crate::input::control::{OpensAt, RecordedScenario};
use crate::input::error::Refused;
use crate::observe::replay::Replay;
use crate::timeline::Timeline;

/// The most steps of a run that becomes a scenario: it is played up to four times to compare.
const STEPS_MAX: u64 = 200_000;

/// The trigger of an intervention that came after other steps at the same time.
#[derive(Clone, Copy)]
enum LateTrigger {
    /// Right after the script action that it followed, if any.
    Immediately,
    /// A microsecond later.
    NextMicrosecond,
}

/// A run that was played again up to its tip.
struct Replayed {
    replay: Replay,
    tip: Micros,
    /// For each intervention, the last script action with an effect that ran before it at the same
    /// time.
    preceding: Vec<Option<usize>>,
    /// The suspension that the run had before its script was cut there.
    suspension: Option<Suspension>,
}

impl RecordedScenario {
    /// The run of a timeline as a scenario: interventions become actions of the script.
    pub fn of(timeline: &Timeline) -> Result<Self, Refused> {
        if STEPS_MAX < timeline.history().steps.len() {
            let reason = format!("Only a run of at most {STEPS_MAX} steps can become a scenario");
            return Err(Refused(reason));
        }
        let system = timeline.playhead().world().config().system;
        let play = |saved: &SavedRun| Replayed::play(system, saved, timeline.history().tip);
        let mut saved = timeline.save(OpensAt::Start);
        let suspension = saved.suspension.clone();
        let is_suspended = suspension.is_some();
        if is_suspended {
            saved = play(&saved)?.without_suspension(saved);
        }
        let whole = Replayed { suspension, ..play(&saved)? };
        let is_same =
            |other: Replayed| other.replay.world().digest() == whole.replay.world().digest();
        let run = whole.to_script(&saved, LateTrigger::Immediately)?;
        if is_same(play(&run)?) {
            return Ok(Self { run, warning: None });
        }
        let run = whole.to_script(&saved, LateTrigger::NextMicrosecond)?;
        if is_same(play(&run)?) {
            return Ok(Self { run, warning: None });
        }
        if is_suspended {
            // A stop is right after a step, where only an intervention can be placed.
            let SavedRun { script, interventions, .. } = saved;
            return Ok(Self { run: SavedRun { script, interventions, ..run }, warning: None });
        }
        let warning = "You intervened between two simultaneous events. The scenario acts one microsecond \
             later, so the run may differ from there on.";
        Ok(Self { run, warning: Some(warning.to_owned()) })
    }
}

impl Replayed {
    fn play(system: SystemRef, saved: &SavedRun, tip: Micros) -> Result<Self, Refused> {
        let mut replay = Replay::open(system, saved).map_err(|it| Refused(it.message))?.until(tip);
        let mut preceding = vec![None; saved.interventions.len()];
        loop {
            let index = replay.run().interventions_done();
            let now = replay.world().now();
            if saved.interventions.get(index).is_some_and(|next| next.at_us == now.0) {
                let mut states = replay.run().actions().iter().zip(&saved.script);
                preceding[index] = states.rposition(|(state, action)| {
                    *state == ActionState::Done(now) && !action.statement.is_empty()
                });
            }
            if replay.step().is_none() {
                return Ok(Self { replay, tip, preceding, suspension: None });
            }
        }
    }

    /// The same run without a suspension: its script has only the actions that the run keeps.
    fn without_suspension(&self, saved: SavedRun) -> SavedRun {
        let run = self.replay.run();
        let kept = saved.script.iter().enumerate().filter_map(|(index, action)| {
            let timed = |at: Micros| Action::new(Trigger::At(at.0), &action.statement, "");
            let is_left_out = run.actions()[index] == ActionState::Suspended;
            run.rescheduled(index).map(timed).or_else(|| (!is_left_out).then(|| action.clone()))
        });
        SavedRun { script: kept.collect(), suspension: None, ..saved }
    }

    fn to_script(&self, saved: &SavedRun, late: LateTrigger) -> Result<SavedRun, Refused> {
        // Script actions have odd positions, so that an even one lies between two of them.
        let mut script: Vec<(usize, Action)> = (1..).step_by(2).zip(saved.script.clone()).collect();
        let (mut at_us, mut before) = (0, 0);
        for (number, intervention) in saved.interventions.iter().enumerate() {
            if self.replay.run().skipped().iter().any(|skipped| skipped.index == number) {
                continue;
            }
            if intervention.at_us != at_us {
                (at_us, before) = (intervention.at_us, 0);
            }
            let late = (before < intervention.nth).then_some((late, self.preceding[number]));
            let (position, trigger) = self.position_of(saved, intervention, late);
            let index = script.iter().take_while(|(other, _)| *other <= position).count();
            script.insert(index, (position, Action::new(trigger, &intervention.command, "")));
            before += 1;
        }
        if ACTIONS_MAX < script.len() {
            return Err(Refused(format!("A scenario can have at most {ACTIONS_MAX} actions")));
        }
        let violation = self.replay.run().violations().first();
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
                let seen = self.stops_before(intervention);
                let next = saved.script.iter().enumerate().position(|(index, action)| {
                    let is_seen = action.statement.is_empty() && seen.contains(&index);
                    action.trigger == Trigger::At(at_us) && !is_seen
                });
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

    /// The stops that the user had seen before an intervention. One at its own instant must
    /// keep the picture without it.
    fn stops_before(&self, intervention: &Intervention) -> &[usize] {
        match &self.suspension {
            Some(suspension) if suspension.precedes(intervention) => {
                let reached = self.replay.run().scripted_stops();
                &reached[..reached.len().min(suspension.scripted_stops.into())]
            }
            Some(_) | None => &[],
        }
    }

    /// The last script action at this time that comes before the intervention. Actions that only
    /// show a caption may always come before it.
    fn last_before(&self, saved: &SavedRun, at_us: u64, preceding: Option<usize>) -> Option<usize> {
        let done_now = ActionState::Done(Micros(at_us));
        let states = self.replay.run().actions().iter().zip(&saved.script).enumerate();
        let simultaneous = states.filter(|(_, (state, _))| **state == done_now);
        let precedes = |number, action: &Action| {
            action.statement.is_empty() || preceding.is_some_and(|preceding| number <= preceding)
        };
        let before = simultaneous.take_while(|(number, (_, action))| precedes(*number, action));
        before.last().map(|(number, _)| number)
    }
}
