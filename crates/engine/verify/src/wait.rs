//! The actions of a script that are due, but not possible yet.
//!
//! Each says what it waits for, and is tried again only when that may have happened. Actions that
//! wait for the same thing form a group, so a step asks once for all of them.

use protocol::NodeId;
use sim::{Event, World};

use crate::script::SystemUnderTest;

/// What an action waits for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Awaited {
    /// A node sends a message, which may still have to wait for its disk.
    Message {
        /// The sender.
        from: NodeId,
        /// The receiver.
        to: NodeId,
        /// The type of the message, in any case.
        kind: String,
    },
    /// The state of this node changes.
    Node(NodeId),
    /// Some node has this role: see [`SystemUnderTest::has_role`].
    Role(String),
    /// Some node is paused.
    Pause,
    /// Anything, because the action depends on several of these.
    AnyStep,
}

/// The actions that wait for the same thing.
#[derive(Clone)]
struct Group {
    awaited: Awaited,
    /// Their indices in the script.
    actions: Vec<usize>,
    /// How many of the sends that wait for the sender's disk are known to be other messages.
    other_sends: usize,
}

impl Group {
    /// Whether the last step, which `actor` took, may have ended the wait. A fault has no actor.
    fn may_be_over<S: SystemUnderTest>(
        &mut self,
        world: &World<S>,
        actor: Option<NodeId>,
        events: &[Event<S::Node>],
    ) -> bool {
        // A node changes and sends only in its own steps, and in faults.
        let may_have_acted = |node: NodeId| actor.is_none_or(|actor| actor == node);
        match &self.awaited {
            Awaited::Message { from, to, kind } => {
                may_have_acted(*from)
                    && (has_sent(world, events, *from, *to, kind)
                        || has_queued(world, events, *from, *to, kind, &mut self.other_sends))
            }
            Awaited::Node(node) => may_have_acted(*node),
            Awaited::Role(role) => S::has_role(world, role),
            Awaited::Pause => world.hosts().any(|(_, host)| host.paused),
            Awaited::AnyStep => true,
        }
    }
}

/// Whether the last step has put a message of this type on the link. It had none before, so its
/// backlog need not be searched.
fn has_sent<S: SystemUnderTest>(
    world: &World<S>,
    events: &[Event<S::Node>],
    from: NodeId,
    to: NodeId,
    kind: &str,
) -> bool {
    events.iter().any(|event| {
        let Event::Sent(id) = *event else { return false };
        id.from() == from
            && id.to() == to
            && world
                .packet(id)
                .is_some_and(|sent| S::kind(&sent.message).eq_ignore_ascii_case(kind))
    })
}

/// Whether a message of this type waits for its sender's disk. Behind a stalled disk the sends pile
/// up, so this skips the first `searched` of them, and updates that number.
fn has_queued<S: SystemUnderTest>(
    world: &World<S>,
    events: &[Event<S::Node>],
    from: NodeId,
    to: NodeId,
    kind: &str,
    searched: &mut usize,
) -> bool {
    let Some(sender) = world.host(from) else { return false };
    let count = usize::try_from(sender.pending_send_count()).expect("they are all in memory");
    // Once some have left the queue, the others have new places in it.
    if count < *searched || events.iter().any(|event| matches!(event, Event::Synced { .. })) {
        *searched = 0;
    }
    let mut new_sends = sender.pending_sends_from(std::mem::replace(searched, count));
    new_sends
        .any(|(receiver, message, _)| receiver == to && S::kind(message).eq_ignore_ascii_case(kind))
}

/// The waiting actions, grouped by what they wait for.
#[derive(Clone, Default)]
pub(crate) struct WaitingActions {
    groups: Vec<Group>,
}

impl WaitingActions {
    pub(crate) fn insert(&mut self, action: usize, awaited: Awaited) {
        match self.groups.iter_mut().find(|group| group.awaited == awaited) {
            Some(group) => group.actions.push(action),
            None => self.groups.push(Group { awaited, actions: vec![action], other_sends: 0 }),
        }
    }

    /// Removes and returns the actions whose wait the step with these events may have ended.
    pub(crate) fn wake<S: SystemUnderTest>(
        &mut self,
        world: &World<S>,
        actor: Option<NodeId>,
        events: &[Event<S::Node>],
    ) -> Vec<usize> {
        let mut woken = Vec::new();
        self.groups.retain_mut(|group| {
            let is_over = group.may_be_over(world, actor, events);
            if is_over {
                woken.extend_from_slice(&group.actions);
            }
            !is_over
        });
        woken
    }
}
