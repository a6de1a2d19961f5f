//! The states that a figure writes on the rows.

use fenced_storage::Outcome;
use protocol::NodeId;
use redis::{Node, Note, SentinelNote, ServerNote};
use scene::Tone;
use sim::World;
use system_api::Cluster;
use view_model::{Milestone, NodeView};

use crate::nodes::Nodes;

#[expect(clippy::wildcard_enum_match_arm, reason = "few notes change what a figure shows")]
pub(crate) fn of(world: &World<Cluster>, note: &Note) -> Option<Milestone> {
    Some(match *note {
        Note::Server(ServerNote::Expired(_)) => Milestone::plain("expires"),
        Note::Server(ServerNote::RoleChanged(None)) => Milestone::plain("promoted"),
        Note::Server(ServerNote::RoleChanged(Some(_))) => Milestone::plain("replica"),
        Note::Sentinel(SentinelNote::Sdown(server)) => {
            Milestone::new(format!("suspects {}", world.display_name(server)), Tone::Warning)
        }
        Note::Sentinel(SentinelNote::Elected(..)) => Milestone::new("elected", Tone::Good),
        Note::Storage(write, Outcome::Rejected { highest }) => {
            let text = match write.fence {
                Some(token) => format!("rejects {token} < {highest}"),
                None => format!("rejects {}", world.display_name(write.client)),
            };
            Milestone::new(text, Tone::Good)
        }
        _ => return None,
    })
}

/// Each has the colour of the client that it is about.
pub(crate) fn lasting(world: &World<Cluster>, node: NodeId, view: &NodeView) -> Option<Milestone> {
    let text = match world.node(node)? {
        Node::Server(_) => format!("lock = {}", world.display_name(world.lock(node)?.writer)),
        Node::Client(client) if client.phase().holds_lock() => {
            match client.attempt().and_then(|attempt| attempt.fence) {
                Some(token) => format!("has token {token}"),
                None => view.role.clone(),
            }
        }
        Node::Storage(..) => {
            let write = world.storage().last()?;
            let writer = world.display_name(write.client);
            if !view.alert.is_empty() {
                return Some(Milestone::new(format!("{writer}'s {}", view.alert), Tone::Bad));
            }
            match write.fence {
                Some(token) => format!("{writer}'s write, {token}"),
                None => format!("{writer}'s write"),
            }
        }
        Node::Client(_) | Node::Sentinel(_) => return None,
    };
    Some(Milestone::new(text, view.tone?))
}
