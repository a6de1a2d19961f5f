//! Which nodes of a scene are connected, and the lines to draw between them.

use serde::Serialize;

use crate::Order;
use crate::directory::Usage;
use crate::model::{Actor, ActorId, Group, Link, LinkState, Scene};

/// A line between two actors.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Connection {
    /// One end; of a one-way cut, the sender.
    pub from: ActorId,
    /// The other end.
    pub to: ActorId,
    /// The fault, if the link has one.
    pub fault: Option<LinkState>,
    /// Whether the link bypasses a tier. Such links share a lane, where a fault icon would be
    /// ambiguous.
    pub is_bundled: bool,
    /// What one of the endpoints uses the link for.
    pub usage: Option<Usage>,
}

/// How long messages take on a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Latency {
    /// The end with the lower id.
    pub from: ActorId,
    /// The other end.
    pub to: ActorId,
    /// The mean one-way delay, or `None` while the link is clogged.
    pub delay_us: Option<u64>,
}

impl Scene {
    /// The actor with this id.
    pub fn actor(&self, id: ActorId) -> Option<&Actor> {
        self.actors.iter().find(|actor| actor.id == id)
    }

    /// The name of the actor with this id, or an empty string if there is none.
    pub fn actor_name(&self, id: ActorId) -> &str {
        self.actor(id).map_or("", |actor| &actor.name)
    }

    /// The same as people read it: see [`Actor::shown_name`].
    pub fn shown_name(&self, id: ActorId) -> &str {
        self.actor(id).map_or("", Actor::shown_name)
    }

    /// Whether the scene is drawn as tiers rather than as a ring.
    pub const fn has_tiers(&self) -> bool {
        !self.tiers.is_empty()
    }

    /// The actors to which `actor` has a line even while idle.
    pub fn neighbours<'a>(&'a self, actor: &'a Actor) -> impl Iterator<Item = &'a Actor> {
        self.actors
            .iter()
            .filter(move |other| other.id != actor.id && self.has_channel(actor, other))
    }

    /// Whether the links to all neighbours of `actor` are cut.
    pub fn is_isolated(&self, actor: &Actor) -> bool {
        let mut neighbours = self.neighbours(actor).peekable();
        !self.links.is_empty()
            && neighbours.peek().is_some()
            && neighbours.all(|other| self.is_cut(actor.id, other.id))
    }

    /// The lines to draw: those in use, those between neighbours except in a service directory,
    /// those with a fault, and wherever a message is in flight. Faulty ones are last, so that no
    /// other line hides them.
    pub fn connections(&self) -> Vec<Connection> {
        let (mut connections, is_directory) = (Vec::new(), self.is_directory());
        for (index, a) in self.actors.iter().enumerate() {
            for b in self.actors[index + 1..].iter().filter(|b| !a.is_hidden && !b.is_hidden) {
                let mut in_flight = self.packets.iter().map(|packet| (packet.from, packet.to));
                let usage = a.usage(b.id).max(b.usage(a.id));
                let is_drawn = usage.is_some() || !is_directory && self.has_channel(a, b);
                let link = self.link(a.id, b.id);
                if is_drawn || link.is_some() || in_flight.any(|ends| connects(ends, a.id, b.id)) {
                    let (from, to) = link.map_or((a.id, b.id), |link| (link.from, link.to));
                    connections.push(Connection {
                        from,
                        to,
                        fault: link.map(|link| link.state),
                        is_bundled: !is_directory && self.skips_tier(from, to),
                        usage,
                    });
                }
            }
        }
        connections.order_by_key(|connection| (connection.fault.is_some(), connection.usage));
        connections
    }

    /// Whether it has too many servers for a ring, and for a line between any two of them.
    pub fn is_large(&self) -> bool {
        const RING_MAX: usize = 13;
        RING_MAX < self.actors.len()
            && RING_MAX < self.actors.iter().filter(|it| it.group == Group::Server).count()
    }

    /// Whether the link between two actors is cut in both directions.
    pub fn is_cut(&self, a: ActorId, b: ActorId) -> bool {
        self.link(a, b).is_some_and(|link| link.state == LinkState::Cut)
    }

    /// The fault between two actors, in either direction.
    fn link(&self, a: ActorId, b: ActorId) -> Option<&Link> {
        self.links.iter().find(|link| connects((link.from, link.to), a, b))
    }

    fn skips_tier(&self, a: ActorId, b: ActorId) -> bool {
        let tier_of = |id| self.tiers.iter().position(|tier| tier.actors.contains(&id));
        tier_of(a).zip(tier_of(b)).is_some_and(|(a, b)| 1 < a.abs_diff(b))
    }

    fn has_channel(&self, a: &Actor, b: &Actor) -> bool {
        let has_channel = || self.channels.contains(&(a.id.min(b.id), a.id.max(b.id)));
        if self.has_tiers() {
            has_channel()
        } else {
            // Idle lines to clients would clutter a ring. Without channels, all servers are peers.
            let are_servers = a.group == Group::Server && b.group == Group::Server;
            are_servers && !self.is_large() && (self.channels.is_empty() || has_channel())
        }
    }
}

fn connects(ends: (ActorId, ActorId), a: ActorId, b: ActorId) -> bool {
    ends == (a, b) || ends == (b, a)
}
