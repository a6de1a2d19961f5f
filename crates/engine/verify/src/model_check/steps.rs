//! The steps of a run with a stopped clock, in a form in which some can be removed. A message is
//! identified by its content, since its ID depends on the number of messages before it.

use protocol::{Micros, Process};
use run_format::{ClockMode, Intervention, SavedRun};
use sim::{Choice, Event, Fault, MessageOf, PacketId, World};

use super::ModelCheckable;
use super::state::{Failure, State};

/// A step, and the content of the message that it refers to, if any.
#[derive(Clone, Debug)]
pub(super) struct RecordedStep<S: ModelCheckable> {
    /// The time, if it matters.
    pub(super) at: Micros,
    pub(super) choice: Choice<S::Node>,
    pub(super) message: Option<MessageOf<S>>,
}

/// The steps that were possible and led to a violation, and that violation.
pub(super) type FailingTrace<S> = (Vec<RecordedStep<S>>, Failure);

impl<S: ModelCheckable> RecordedStep<S> {
    pub(super) const fn untimed(choice: Choice<S::Node>) -> Self {
        Self { at: Micros(0), choice, message: None }
    }

    pub(super) fn of(world: &World<S>, at: Micros, choice: &Choice<S::Node>) -> Self {
        let packet = packet(choice).and_then(|id| world.packet(id));
        let message = packet.map(|packet| packet.message.clone());
        Self { at, choice: choice.clone(), message }
    }

    /// The same choice in this world, if it is possible here.
    fn choice(&self, world: &World<S>, matcher: &mut MessageMatcher) -> Option<Choice<S::Node>> {
        let choice = match (packet(&self.choice), &self.message) {
            (Some(id), Some(message)) => {
                with_packet(&self.choice, matcher.find(world, id, message)?)
            }
            _ => self.choice.clone(),
        };
        world.check(&choice).is_ok().then_some(choice)
    }
}

/// Replays the steps that are possible, and returns them if the first violation is of this
/// property. Where a step matches several messages, the last one is tried, and in a second attempt
/// the first.
pub(super) fn reproduce<S: ModelCheckable>(
    initial: &State<S>,
    trace: &[RecordedStep<S>],
    invariant: &str,
) -> Option<FailingTrace<S>> {
    let mut matcher = MessageMatcher { pick: Pick::Last, was_ambiguous: false };
    let with_last = replay_to_violation(&mut initial.clone(), trace, &mut matcher, invariant);
    if with_last.is_some() || !matcher.was_ambiguous {
        return with_last;
    }
    matcher.pick = Pick::First;
    replay_to_violation(&mut initial.clone(), trace, &mut matcher, invariant)
}

/// Replays the steps that are possible.
pub(super) fn replay<S: ModelCheckable>(state: &mut State<S>, trace: &[RecordedStep<S>]) {
    let mut matcher = MessageMatcher { pick: Pick::Last, was_ambiguous: false };
    replay_to_violation(state, trace, &mut matcher, "");
}

fn replay_to_violation<S: ModelCheckable>(
    state: &mut State<S>,
    trace: &[RecordedStep<S>],
    matcher: &mut MessageMatcher,
    invariant: &str,
) -> Option<FailingTrace<S>> {
    let mut events: Vec<Event<S::Node>> = Vec::new();
    let mut done = Vec::new();
    for recorded in trace {
        let Some(choice) = recorded.choice(&state.world, matcher) else { continue };
        done.push(RecordedStep::of(&state.world, recorded.at, &choice));
        if let Some(failure) = state.execute_at(recorded.at, &choice, &mut events) {
            return (failure.invariant == invariant).then_some((done, failure));
        }
    }
    None
}

/// These steps as commands, each with its time.
pub(super) fn commands<S: ModelCheckable>(
    initial: &State<S>,
    trace: &[RecordedStep<S>],
) -> impl Iterator<Item = (Micros, String)> {
    trace.iter().map(|recorded| (recorded.at, S::command_for(&initial.world, &recorded.choice)))
}

/// The message to take if none has the same content: the first or the last of its kind on its link.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Pick {
    First,
    Last,
}

/// Finds the message that a recorded step refers to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct MessageMatcher {
    pick: Pick,
    was_ambiguous: bool,
}

impl MessageMatcher {
    /// The message with this ID if it has the same content; else one on that link with the same
    /// content; else one of the same kind there.
    fn find<S: ModelCheckable>(
        &mut self,
        world: &World<S>,
        id: PacketId,
        message: &MessageOf<S>,
    ) -> Option<PacketId> {
        if world.packet(id).is_some_and(|packet| packet.message == *message) {
            return Some(id);
        }
        let link = || world.packets_on_link(id.from(), id.to());
        if let Some((same, _)) = link().find(|(_, packet)| packet.message == *message) {
            return Some(same);
        }
        let kind = S::kind(message);
        let mut of_kind = link().filter(|(_, packet)| S::kind(&packet.message) == kind);
        let (first, _) = of_kind.next()?;
        let last = of_kind.last().map_or(first, |(last, _)| last);
        self.was_ambiguous |= first != last;
        Some(match self.pick {
            Pick::First => first,
            Pick::Last => last,
        })
    }
}

pub(super) fn packet<P: Process>(choice: &Choice<P>) -> Option<PacketId> {
    if let Choice::Fault(fault) = choice
        && let Fault::DeliverNow(id) | Fault::Drop(id) | Fault::Duplicate(id) = **fault
    {
        return Some(id);
    }
    if let Choice::Deliver(id) = choice { Some(*id) } else { None }
}

#[expect(clippy::wildcard_enum_match_arm, reason = "every other choice of a message delivers it")]
fn with_packet<P: Process>(choice: &Choice<P>, id: PacketId) -> Choice<P> {
    Choice::from(match choice {
        Choice::Fault(fault) if matches!(**fault, Fault::Drop(_)) => Fault::Drop(id),
        Choice::Fault(fault) if matches!(**fault, Fault::Duplicate(_)) => Fault::Duplicate(id),
        _ => Fault::DeliverNow(id),
    })
}

/// This run, continued by these steps. It is the result of a model check or a walk that started at
/// its end.
pub(super) fn continued_run<S: ModelCheckable>(
    start: &SavedRun,
    config: &S::Config,
    commands: impl Iterator<Item = String>,
) -> SavedRun {
    let before = start.interventions.iter().map(|step| (Micros(step.at_us), step.command.clone()));
    to_saved_run::<S>(start, config, before.chain(commands.map(|command| (Micros(0), command))))
}

/// The run that applies these steps after every node has started, and nothing else. A step with an
/// earlier time than the one before it happens right after that one.
pub(super) fn to_saved_run<S: ModelCheckable>(
    base: &SavedRun,
    config: &S::Config,
    steps: impl Iterator<Item = (Micros, String)>,
) -> SavedRun {
    let mut interventions: Vec<Intervention> = Vec::new();
    let (mut now, mut nth) = (Micros(0), u32::from(S::nodes(config)));
    for (at, command) in steps {
        if now < at {
            (now, nth) = (at, 0);
        }
        interventions.push(Intervention { at_us: now.0, nth, command });
        nth += 1;
    }
    SavedRun {
        clock: ClockMode::Stopped,
        until_us: now.0,
        expect: None,
        script: Vec::new(),
        interventions,
        digests: Vec::new(),
        position: None,
        ..base.clone()
    }
}
