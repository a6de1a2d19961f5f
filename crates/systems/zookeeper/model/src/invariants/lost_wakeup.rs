//! No lost wakeup: a client that waits in an election or for a lock waits for a node that exists, or
//! a notification of its deletion is in flight.

use std::hash::{Hash, Hasher};
use std::rc::Rc;

use protocol::{Micros, NodeId, SortedMap};
use sim::{Event, World};
use system_api::{Cluster, Node};
use verify::{Monitor, Property};
use zookeeper::{Link, Message, Path, Stage, ToClient};

use crate::system::{client, host, server};

/// No client waits longer than its session timeout for the deletion of a node that its server does
/// not have. By then, a client that missed the notification knows that its connection broke.
#[derive(Clone, Debug, Default)]
pub(super) struct NoLostWakeup {
    /// The time since which each client seems to have missed its wakeup.
    since: Rc<SortedMap<NodeId, Micros>>,
}

/// The deleted znode that a client still waits for, and its timeout in milliseconds.
fn missing(world: &World<Cluster>, node: NodeId) -> Option<(Path, u64)> {
    let client = client(world, node).filter(|_| !host(world, node).paused)?;
    let Stage::Waiting(on) = &client.recipe()?.contender()?.stage else { return None };
    let Link::Connected(at) = client.link() else { return None };
    let there = server(world, at)?.tree().get(on).is_some();
    let told = |message: &Message| {
        let Message::ToClient { packet: ToClient::Notify(event), .. } = message else {
            return false;
        };
        event.path == *on
    };
    let under_way =
        || world.packets().any(|(id, packet)| id.to() == node && told(packet.message.get()));
    (!there && !under_way()).then_some((on.clone(), client.session()?.timeout_ms))
}

impl Monitor<Cluster> for NoLostWakeup {
    fn property(&self) -> Property {
        Property {
            name: "No lost wakeup",
            words: "A client waits only for the deletion of a znode that exists",
            source: "ZooKeeper Recipes, Locks, step 5",
        }
    }

    fn observe(&mut self, world: &World<Cluster>, _: &[Event<Node>]) -> Option<String> {
        let now = world.now();
        let mut broken = None;
        for (node, _) in world.hosts() {
            match missing(world, node) {
                None if self.since.contains(node) => {
                    Rc::make_mut(&mut self.since).remove(node);
                }
                None => {}
                Some((on, timeout_ms)) => {
                    let since = self.since.get(node).copied().unwrap_or(now);
                    if now.0 - since.0 > timeout_ms * 1_000 {
                        let name = world.name(node);
                        broken = Some(format!(
                            "{name} waits for the deletion of {on}, which is already deleted"
                        ));
                    } else if !self.since.contains(node) {
                        Rc::make_mut(&mut self.since).insert(node, now);
                    }
                }
            }
        }
        broken
    }

    fn remember(&self, into: &mut dyn Hasher) {
        self.since.hash(&mut { into });
    }

    fn copy(&self) -> Box<dyn Monitor<Cluster>> {
        Box::new(self.clone())
    }
}
