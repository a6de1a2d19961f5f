//! The clients beside the key tree, and their watches.

use etcd::{Message, WatchResponse};
use lab::kit::Cluster;
use mvcc::{Event, KeyRange};
use protocol::NodeId;
use scene::{TreeWatch, TreeWatcher};
use sim::World;

use super::outline::{Outline, Subject};
use crate::depict;
use crate::nodes::Nodes;
use crate::observed::Observed;

/// An arrow for a watch stream, or for a batch of events in flight on it.
pub(super) struct Arrow<'a> {
    /// The index of the client.
    client: u8,
    member: String,
    pub(super) keys: KeyRange,
    pub(super) events: &'a [Event],
    /// The send and delivery times of the events.
    flight: Option<(u64, u64)>,
}

impl Arrow<'_> {
    pub(super) fn placed(&self, outline: &Outline) -> Option<TreeWatch> {
        let node = outline.place(&Subject::watched(&self.keys))?;
        let kind = format!("on {}", self.member);
        Some(TreeWatch { watcher: self.client.into(), node, kind, news: self.flight })
    }
}

/// One arrow for each stream that a member serves, or for each batch of events in flight on it.
pub(super) fn arrows(world: &World<Cluster>) -> Vec<Arrow<'_>> {
    let streams = world.members().flat_map(|(id, it)| it.watchers().iter().map(move |it| (id, it)));
    let mut arrows = Vec::new();
    for (member, watcher) in streams {
        let arrow = |events, flight| Arrow {
            client: world.etcd().client_place(watcher.caller.client),
            member: world.name(member),
            keys: watcher.watch.keys.clone(),
            events,
            flight,
        };
        let before = arrows.len();
        for (_, packet) in world.link_sample(member, watcher.caller.client).packets {
            if let Message::Watched(serial, WatchResponse::Events(events)) = packet.message.get()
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

pub(super) fn cards(world: &World<Cluster>, observed: &Observed) -> Vec<TreeWatcher> {
    let card = |id: NodeId| {
        let depict::Activity { role, tone, detail } = depict::activity(world, observed, id);
        let state = match role {
            _ if world.machine(id).paused => "paused".to_owned(),
            depict::IDLE => String::new(),
            role => role.to_lowercase(),
        };
        TreeWatcher { actor: id.0, state, words: detail, tone }
    };
    world.etcd().client_ids().iter().map(card).collect()
}
