//! Plays the moves of the whiteboard. A move is one command that stands for several steps.
//!
//! Invariant: all steps of a move are planned before the first, and nothing comes between them.

use std::rc::Rc;

use protocol::{Micros, NodeId, NodeSet};
use sim::{Choice, Event, PacketId, Sentence, Step};

use super::{ActionState, Run};
use crate::ignored::NodeSnapshot;
use crate::script::{ActionError, Script, SystemUnderTest};

/// The steps of a move, from the state in which it was planned.
#[derive(Clone, Debug)]
pub struct PlannedMove<S: SystemUnderTest> {
    /// The move, with nodes in place of its roles.
    pub command: S::ParsedCommand,
    /// At least one step.
    pub steps: Vec<Step<S::Node>>,
    /// The messages that it delivers.
    pub flights: Vec<Flight>,
    /// What it does, in words.
    pub caption: MoveCaption,
    /// Who has made it, and who has heard it.
    pub audience: Audience,
}

/// The part that each node has had in a move.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Audience {
    /// The nodes whose move it is.
    pub actors: NodeSet,
    /// The nodes that have got its message.
    pub heard: NodeSet,
    /// The running nodes for which that message is late or lost. Where time passes, those that were
    /// left out.
    pub missed: NodeSet,
    /// The nodes that have refused, each with the reason in two or three words.
    pub refusals: Vec<(NodeId, &'static str)>,
}

/// The way of a message during a move. One that has waited for the move departs with it.
#[derive(Clone, Copy, Debug)]
pub struct Flight {
    /// The message.
    pub id: PacketId,
    /// When it sets out.
    pub departs: Micros,
    /// When it is delivered.
    pub arrives: Micros,
}

/// The sentences of a move.
#[derive(Clone, Debug, Default)]
pub struct MoveCaption {
    /// Who does what, without a full stop.
    pub action: Sentence,
    /// What it sets out to do, and who hears it.
    pub act: Sentence,
    /// That with its result.
    pub summary: Sentence,
    /// The refusals, each with its reason. It may be empty.
    pub detail: Sentence,
    /// The number of the step that decided it: the first refusal, or else the result.
    pub key_step: Option<u64>,
}

impl<S: SystemUnderTest> PlannedMove<S> {
    /// The times of its first and its last step.
    pub fn span(&self) -> (Micros, Micros) {
        (self.steps[0].at, self.steps[self.steps.len() - 1].at)
    }
}

/// The move to which the last step of a run belongs.
#[derive(Clone)]
pub(super) struct Progress<S: SystemUnderTest> {
    planned: Rc<PlannedMove<S>>,
    /// The number of steps in the run before it.
    steps_before: u64,
    /// Its index in the script. `None` for an intervention.
    action: Option<usize>,
}

impl<S: SystemUnderTest> Run<S> {
    /// The move to which the last step belongs, and how many of its steps are made.
    pub fn last_move(&self) -> Option<(&Rc<PlannedMove<S>>, usize)> {
        let Progress { planned, steps_before, .. } = self.last_move.as_ref()?;
        let made = usize::try_from(self.world.steps() - steps_before).ok()?;
        (made <= planned.steps.len()).then_some((planned, made))
    }

    /// The move that has begun and has steps left.
    pub fn open_move(&self) -> Option<&PlannedMove<S>> {
        let (planned, made) = self.last_move()?;
        (made < planned.steps.len()).then_some(planned)
    }

    pub(super) fn next_step_of_move(&self) -> Option<&Step<S::Node>> {
        let (planned, made) = self.last_move()?;
        planned.steps.get(made)
    }

    /// The index of the action whose move is open.
    pub fn moving_action(&self) -> Option<usize> {
        self.open_move().and(self.last_move.as_ref()?.action)
    }

    /// Makes the only step of a command, or the first of its move.
    pub(super) fn begin(
        &mut self,
        command: &S::ParsedCommand,
        at: Micros,
        action: Option<usize>,
        events: &mut Vec<Event<S::Node>>,
    ) -> Result<Step<S::Node>, ActionError> {
        let Some(planned) = S::plan_move(self, at, command) else {
            let step = Step { at, choice: S::resolve(&self.world, command)? };
            let result = self.apply_scripted(step, action, events);
            return result.map_err(|error| ActionError::Invalid(error.to_string()));
        };
        let (planned, steps_before) = (Rc::new(planned?), self.world.steps());
        self.last_move = Some(Progress { planned, steps_before, action });
        Ok(self.apply_step_of_move(events))
    }

    /// Makes the next step of the open move. With the last one, its action is done.
    pub(super) fn continue_move(
        &mut self,
        script: &Script<S>,
        events: &mut Vec<Event<S::Node>>,
    ) -> Step<S::Node> {
        let action = self.moving_action();
        let step = self.apply_step_of_move(events);
        if let Some(index) = action.filter(|_| self.open_move().is_none()) {
            self.record_attempt(script, index, step.at, ActionState::Done(step.at));
            self.record_stop(script, index);
        }
        step
    }

    fn apply_step_of_move(&mut self, events: &mut Vec<Event<S::Node>>) -> Step<S::Node> {
        let step = self.next_step_of_move().expect("a move is open").clone();
        let is_command = matches!(step.choice, Choice::Command(..));
        let before = if is_command { NodeSnapshot::of(&self.world, &step) } else { None };
        let (action, first) = (self.moving_action(), events.len());
        self.world.apply(&step, events).expect("the step was made when the move was planned");
        if let Some(before) = before {
            self.ignored.extend(before.ignored(&self.world, &step, &events[first..], action));
        }
        step
    }
}
