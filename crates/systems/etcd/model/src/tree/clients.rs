//! The clients beside the key tree, and their watches.

use etcd::{Message, WatchResponse};
use mvcc::{Event, KeyRange};
use protocol::NodeId;
use scene::{TreeWatch, TreeWatcher};
use sim::World;
use system_api::Cluster;

use super::outline::{Outline, RowItem};
use crate::node_view;
use crate::nodes::Nodes;
use crate::observations::Observations;

/// An arrow for a watch stream, or for a batch of events in flight on it.
pub(super) struct WatchArrow<'a> {
    /// The index of the client.
    client: u8,
    member: String,
    pub(super) keys: KeyRange,
    pub(super) events: &'a [Event],
    /// The send and delivery times of the events.
    in_flight: Option<(u64, u64)>,
}

impl WatchArrow<'_> {
    pub(super) fn to_tree_watch(&self, outline: &Outline) -> Option<TreeWatch> {
        let node = outline.index(&RowItem::watched(&self.keys))?;
        let kind = format!("on {}", self.member);
        Some(TreeWatch { watcher: self.client.into(), node, kind, notification: self.in_flight })
    }
}

/// One arrow for each stream that a member serves, or for each batch of events in flight on it.
pub(super) fn arrows(world: &World<Cluster>) -> Vec<WatchArrow<'_>> {
    let streams = world.members().flat_map(|(id, it)| it.watchers().iter().map(move |it| (id, it)));
    let mut arrows = Vec::new();
    for (member, watcher) in streams {
        let arrow = |events, in_flight| WatchArrow {
            client: world.etcd().client_index(watcher.caller.client),
            member: world.name(member),
            keys: watcher.watch.keys.clone(),
            events,
            in_flight,
        };
        let before = arrows.len();
        for (_, packet) in world.link_sample(member, watcher.caller.client).packets {
            if let Message::WatchReply(serial, WatchResponse::Events(events)) = packet.message.get()
                && *serial == watcher.caller.serial
            {
                arrows.push(arrow(events, Some((packet.sent.0, packet.due.0))));
            }
        }
        if arrows.len() == before {
            arrows.push(arrow(&[], None));
        }
    }
    arrows
}

pub(super) fn cards(world: &World<Cluster>, observed: &Observations) -> Vec<TreeWatcher> {
    let card = |id: NodeId| {
        let node_view::Activity { role, tone, detail } = node_view::activity(world, observed, id);
        let state = match role {
            _ if world.host_of(id).paused => "paused".to_owned(),
            node_view::IDLE => String::new(),
            role => role.to_lowercase(),
        };
        TreeWatcher { actor: id.0, state, description: detail, tone }
    };
    world.etcd().client_ids().iter().map(card).collect()
}
