//! Suspends the script of a run: its faults and captions are left out, and its clients continue.
//!
//! The condition of a request may never hold once the run has left its script. So each request is
//! sent at the time at which the script would have sent it, which a copy of the run finds out.

use protocol::Micros;
use run_format::Suspension;
use sim::{Choice, World};

use super::{ActionState, Next, Run};
use crate::script::{ParsedTrigger, Script, SystemUnderTest};
use crate::wait::WaitingActions;

/// A request that the script does not reach within this many steps is left out.
const LOOK_AHEAD_STEPS: u32 = 20_000;

impl<S: SystemUnderTest> Run<S> {
    /// Whether the run has reached the suspension of its script.
    pub const fn is_suspended(&self) -> bool {
        self.is_suspended
    }

    /// When a suspended run sends the request of this action. None for any other action.
    pub fn rescheduled(&self, action: usize) -> Option<Micros> {
        self.rescheduled.get(action).copied().flatten()
    }

    /// Whether the command of this action goes to a client. None if it has no command, or if that
    /// cannot be known yet, as for `holder write`.
    pub fn is_request(&self, script: &Script<S>, action: usize) -> Option<bool> {
        self.choice_of(script, action).map(|choice| self.goes_to_client(&choice))
    }

    fn goes_to_client(&self, choice: &Choice<S::Node>) -> bool {
        matches!(choice, Choice::Command(node, _) if S::is_client(self.world.config(), *node))
    }

    /// The time of the suspension, if it goes before `next` and before the next intervention.
    pub(super) fn suspension_due(
        &self,
        script: &Script<S>,
        next: Option<&Next<S>>,
    ) -> Option<Micros> {
        let suspension = script.suspension.as_ref().filter(|_| !self.is_suspended)?;
        let intervention = script.interventions.get(self.next_intervention);
        if intervention.is_some_and(|it| !suspension.precedes(&it.saved)) {
            return None;
        }
        self.point_due((suspension.at_us, suspension.nth), next.map(Next::at))
    }

    /// Whether `next` is a caption that the reader had already seen at the suspension.
    pub(super) fn was_shown(&self, script: &Script<S>, next: Option<&Next<S>>) -> bool {
        let (Some(suspension), Some(Next::Script(index, at))) = (&script.suspension, next) else {
            return false;
        };
        at.0 <= suspension.at_us
            && script.actions[*index].command.is_none()
            && self.scripted_stops.len() < usize::from(suspension.scripted_stops)
    }

    pub(super) fn suspend(&mut self, script: &Script<S>, suspension: &Suspension) {
        self.rescheduled = self.request_times(script, Micros(suspension.at_us));
        self.is_suspended = true;
        self.ready.clear();
        self.waiting = WaitingActions::default();
        self.timed = None;
        for (index, action) in script.actions.iter().enumerate() {
            let is_kept = action.command.is_none()
                && matches!(action.trigger, ParsedTrigger::At(at) if suspension.kept_us.contains(&at.0));
            if self.rescheduled[index].is_some() {
                self.actions[index] = ActionState::Pending;
            } else if self.actions[index].is_open() && !is_kept {
                self.actions[index] = ActionState::Suspended;
            }
        }
    }

    /// For each action, the time of its request, if it has one that is yet to be sent.
    fn request_times(&self, script: &Script<S>, now: Micros) -> Vec<Option<Micros>> {
        let (mut times, mut unknown) = (vec![None; script.actions.len()], Vec::new());
        for (index, action) in script.actions.iter().enumerate() {
            if action.command.is_none() || !self.actions[index].is_open() {
                continue;
            }
            match (self.is_request(script, index), &action.trigger) {
                (Some(false), _) => {}
                (Some(true), ParsedTrigger::At(at)) if now <= *at => times[index] = Some(*at),
                _ => unknown.push(index),
            }
        }
        let interventions = script.interventions[..self.next_intervention].to_vec();
        let original = Script { interventions, suspension: None, ..script.clone() };
        let (mut run, mut events) = (self.clone(), Vec::new());
        for _ in 0..LOOK_AHEAD_STEPS {
            if unknown.is_empty() {
                break;
            }
            let Some(step) = run.step(&original, World::<S>::TIME_MAX, &mut events) else { break };
            for index in unknown.extract_if(.., |index| !run.actions[*index].is_open()) {
                let is_done = matches!(run.actions[index], ActionState::Done(_));
                // A timed action goes before the other steps of its instant, and this one followed them.
                let at = Micros(step.at.0.max(now.0) + 1);
                times[index] = (is_done && self.goes_to_client(&step.choice)).then_some(at);
            }
        }
        times
    }
}
