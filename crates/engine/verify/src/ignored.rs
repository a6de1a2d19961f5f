//! Finds the commands and forced timeouts that a node ignores or rejects.
//!
//! Such an action is still a step, so finding it changes no run.

use protocol::NodeId;
use sim::{Choice, Event, NoteOf, Step, World};

use crate::script::SystemUnderTest;

/// A command or a forced timeout that its node ignored or rejected.
#[derive(Clone, Debug)]
pub struct Ignored<S: SystemUnderTest> {
    /// The number of its step.
    pub step: u64,
    /// The index in the script. `None` for an intervention.
    pub action: Option<usize>,
    /// The node.
    pub node: NodeId,
    /// The reason, if [`SystemUnderTest::ignore_reason`] gave one.
    pub reason: Option<String>,
    /// The notes (event log entries) that the node emitted in that step.
    pub notes: Vec<NoteOf<S>>,
}

/// A snapshot of a node just before it receives a command or a forced timeout.
pub(crate) struct NodeSnapshot<S: SystemUnderTest> {
    node: NodeId,
    process: S::Node,
    pending_sends: u64,
    reason: Option<String>,
}

impl<S: SystemUnderTest> NodeSnapshot<S> {
    /// Returns `None` for any other step, and if the node is down.
    pub(crate) fn of(world: &World<S>, step: &Step<S::Node>) -> Option<Self> {
        let (Choice::Command(node, _) | Choice::Expire(node, _)) = step.choice else { return None };
        let (process, pending_sends) =
            (world.process(node)?.clone(), world.host(node)?.pending_send_count());
        Some(Self { node, process, pending_sends, reason: S::ignore_reason(world, step) })
    }

    /// Classifies the step after it was applied. It was ignored if the system gave a reason, or if
    /// it had no effect besides notes.
    pub(crate) fn ignored(
        self,
        world: &World<S>,
        step: &Step<S::Node>,
        events: &[Event<S::Node>],
        action: Option<usize>,
    ) -> Option<Ignored<S>> {
        let Self { node, process, pending_sends, reason } = self;
        let has_effect = events.iter().any(|event| is_effect::<S>(&step.choice, event))
            || world.host(node)?.pending_send_count() != pending_sends
            || world.process(node) != Some(&process);
        let notes = events.iter().filter_map(|event| {
            if let Event::Note { note, .. } = event { Some(note.clone()) } else { None }
        });
        let ignored = Ignored { step: world.steps(), action, node, reason, notes: notes.collect() };
        (ignored.reason.is_some() || !has_effect).then_some(ignored)
    }
}

/// Restarting the expired timer does not count as an effect.
fn is_effect<S: SystemUnderTest>(choice: &Choice<S::Node>, event: &Event<S::Node>) -> bool {
    match (choice, event) {
        (_, Event::Note { .. }) => false,
        (Choice::Expire(_, expired), Event::TimerSet { timer, .. }) => timer != expired,
        (_, _) => true,
    }
}
