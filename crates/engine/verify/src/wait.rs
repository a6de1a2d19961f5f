//! The actions of a script that are due, but not possible yet.
//!
//! Each says what it waits for, and is tried again only when that may have happened. Actions that
//! wait for the same thing form a group, so a step asks once for all of them.

use protocol::NodeId;
use sim::{Host, World};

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

impl Awaited {
    /// Whether it may have happened in the last step, which `actor` took. A fault has no actor.
    fn may_have_happened<S: SystemUnderTest>(
        &self,
        world: &World<S>,
        actor: Option<NodeId>,
    ) -> bool {
        // A node changes and sends only in its own steps, and in faults.
        let may_have_acted = |node: NodeId| actor.is_none_or(|actor| actor == node);
        match self {
            Self::Message { from, to, kind } => {
                may_have_acted(*from) && has_sent(world, *from, *to, kind)
            }
            Self::Node(node) => may_have_acted(*node),
            Self::Role(role) => S::has_role(world, role),
            Self::Pause => world.hosts().any(|(_, host)| host.paused),
            Self::AnyStep => true,
        }
    }
}

/// Whether a message of this type is in flight on the link, or waits for its sender's disk.
fn has_sent<S: SystemUnderTest>(world: &World<S>, from: NodeId, to: NodeId, kind: &str) -> bool {
    let is_awaited = |message| S::kind(message).eq_ignore_ascii_case(kind);
    if world.packets_on_link(from, to).any(|(_, packet)| is_awaited(&packet.message)) {
        return true;
    }
    let mut unsent = world.host(from).into_iter().flat_map(Host::pending_sends);
    unsent.any(|(receiver, message, _)| receiver == to && is_awaited(message))
}

/// The indices of the waiting actions, grouped by what they wait for.
#[derive(Clone, Default)]
pub(crate) struct WaitingActions {
    groups: Vec<(Awaited, Vec<usize>)>,
}

impl WaitingActions {
    pub(crate) fn insert(&mut self, action: usize, awaited: Awaited) {
        match self.groups.iter_mut().find(|(other, _)| *other == awaited) {
            Some((_, actions)) => actions.push(action),
            None => self.groups.push((awaited, vec![action])),
        }
    }

    /// Removes and returns the actions whose wait the last step may have ended.
    pub(crate) fn wake<S: SystemUnderTest>(
        &mut self,
        world: &World<S>,
        actor: Option<NodeId>,
    ) -> Vec<usize> {
        let mut woken = Vec::new();
        self.groups.retain(|(awaited, actions)| {
            let is_over = awaited.may_have_happened(world, actor);
            if is_over {
                woken.extend_from_slice(actions);
            }
            !is_over
        });
        woken
    }
}
