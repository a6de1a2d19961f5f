//! No lost wakeup: a client that waits in an election or for a lock waits for a znode that exists,
//! or a notification of its deletion is in flight.

use std::rc::Rc;

use protocol::{Micros, NodeId, SortedMap};
use sim::{Sentence, World, sentence};
use system_api::{Cluster, Events};
use zookeeper::{ContenderState, Link, Message, Path, ToClient};

use crate::format;
use crate::system::{client, host, server};

/// No client waits longer than its session timeout for the deletion of a znode that its server does
/// not have. By then, a client that missed the notification knows that its connection broke.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct NoLostWakeup {
    /// The time since which each client seems to have missed its wakeup.
    since: Rc<SortedMap<NodeId, Micros>>,
}

/// The deleted znode that a client still waits for, and its timeout in milliseconds.
fn missed_deletion(world: &World<Cluster>, node: NodeId) -> Option<(Path, u64)> {
    let client = client(world, node).filter(|_| !host(world, node).paused)?;
    let ContenderState::Waiting(path) = &client.recipe()?.contender()?.state else { return None };
    let Link::Connected(server_id) = client.link() else { return None };
    let exists = server(world, server_id)?.tree().get(path).is_some();
    let is_notification = |message: &Message| {
        let Message::ToClient { packet: ToClient::Notify(event), .. } = message else {
            return false;
        };
        event.path == *path
    };
    let is_in_flight = || {
        world.packets().any(|(id, packet)| id.to() == node && is_notification(packet.message.get()))
    };
    (!exists && !is_in_flight()).then_some((path.clone(), client.session()?.timeout_ms))
}

impl NoLostWakeup {
    pub(super) fn check(&mut self, world: &World<Cluster>, _: &Events) -> Option<Sentence> {
        let now = world.now();
        let mut violation = None;
        for (node, _) in world.hosts() {
            match missed_deletion(world, node) {
                None if self.since.contains(node) => {
                    Rc::make_mut(&mut self.since).remove(node);
                }
                None => {}
                Some((path, timeout_ms)) => {
                    let since = self.since.get(node).copied().unwrap_or(now);
                    if now.0 - since.0 > timeout_ms * 1_000 {
                        let path = format::key(&path);
                        violation = Some(sentence!(
                            world,
                            "{} waits for the deletion of {}, which is already deleted",
                            node,
                            path
                        ));
                    } else if !self.since.contains(node) {
                        Rc::make_mut(&mut self.since).insert(node, now);
                    }
                }
            }
        }
        violation
    }
}
