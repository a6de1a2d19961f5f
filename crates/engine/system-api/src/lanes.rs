//! What a system reports for the lanes that only it knows.
//!
//! Playback reads the leader and the requests by one definition for all systems. For everything
//! else it calls [`Description::lanes`](crate::Description::lanes), which this module helps to write.

use std::collections::BTreeMap;
use std::rc::Rc;

use protocol::{NodeId, NodeSet, SortedMap};
use sim::World;
use view_model::{LaneValue, Resource, SessionKind, Topic, Waiter};

use crate::Cluster;

/// The current value of a lane.
pub type Reading = (Topic, LaneValue);

/// What a running client does about a lock or an election.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Claim {
    /// It believes that it is the only holder.
    Holds,
    /// It believes that it holds the read side of a shared lock.
    Shares,
    /// It wants the resource, and may watch the znode or key with this name in the picture.
    Waits(Option<String>),
}

/// The holder and the queue of each resource that is claimed. Claims are in the order of their clients.
pub fn contention(
    world: &World<Cluster>,
    claims: impl Iterator<Item = (NodeId, Resource, Claim)>,
) -> Vec<Reading> {
    let paused = world.hosts().filter(|(_, host)| host.paused).map(|(node, _)| node).collect();
    readings(claims, paused)
}

fn readings(
    claims: impl Iterator<Item = (NodeId, Resource, Claim)>,
    paused: NodeSet,
) -> Vec<Reading> {
    let mut by_resource: BTreeMap<Resource, Contention> = BTreeMap::new();
    for (node, resource, claim) in claims {
        let contention = by_resource.entry(resource).or_default();
        match claim {
            Claim::Holds => _ = contention.holders.insert(node),
            Claim::Shares => _ = contention.readers.insert(node),
            Claim::Waits(watches) => contention.waiters.push(Waiter { node, watches }),
        }
    }
    let mut readings = Vec::new();
    for (resource, contention) in by_resource {
        readings.push((Topic::Holder(resource.clone()), contention.holder(paused)));
        if !contention.waiters.is_empty() {
            readings.push((Topic::Queue(resource), LaneValue::Queue(contention.waiters.into())));
        }
    }
    readings
}

#[derive(Default)]
struct Contention {
    holders: NodeSet,
    readers: NodeSet,
    waiters: Vec<Waiter>,
}

impl Contention {
    fn holder(&self, paused: NodeSet) -> LaneValue {
        let all = self.holders.union(self.readers);
        match (all.first(), all.count()) {
            // A paused client could not take its turn, so it is no outage that it has none.
            (None, _) if self.waiters.iter().all(|it| paused.contains(it.node)) => LaneValue::Idle,
            (None, _) => LaneValue::Nobody,
            (Some(only), 1) => LaneValue::Holder(only),
            _ if self.holders.is_empty() => LaneValue::Nodes(all),
            _ => LaneValue::Conflict(all),
        }
    }
}

/// Follows the sessions of the clients, to tell those that expire from those that are closed.
/// A client may have several: that of a crashed process outlives its restart.
#[derive(Clone, Debug, Default)]
pub struct SessionLog {
    open: SortedMap<u64, Session>,
    expired: NodeSet,
    /// What the latest expiry has deleted.
    deleted: Rc<[String]>,
    /// How far the server whose sessions were last read had got in the log.
    version: u64,
}

#[derive(Clone, Debug)]
struct Session {
    client: NodeId,
    /// Once it is expiring, the znodes or keys that will be deleted with it.
    expiring: Option<Vec<String>>,
}

impl SessionLog {
    /// Records that a server has found a session expired, which owns these znodes or keys. It ends
    /// when the servers have agreed on that.
    pub fn record_expiry(&mut self, id: u64, keys: Vec<String>) {
        if let Some(session) = self.open.get_mut(id) {
            session.expiring = Some(keys);
        }
    }

    /// Records the sessions of a server, each with its client. A server with an older `version` than
    /// the last one is ignored: it lags, or replays its log after a restart.
    pub fn update(&mut self, version: u64, sessions: impl Iterator<Item = (u64, NodeId)>) {
        if version < self.version {
            return;
        }
        self.version = version;
        let mut ended = std::mem::take(&mut self.open);
        for (id, client) in sessions {
            let known = ended.remove(id);
            if known.is_none() {
                self.expired.remove(client);
            }
            self.open.insert(id, known.unwrap_or(Session { client, expiring: None }));
        }
        let (before, mut deleted) = (self.expired, Vec::new());
        for session in ended.values() {
            if let Some(keys) = &session.expiring {
                self.expired.insert(session.client);
                deleted.extend_from_slice(keys);
            }
        }
        if self.expired != before {
            self.deleted = deleted.into();
        }
    }

    /// The value of the lane. None until a client has had a session.
    pub fn reading(&self, kind: SessionKind) -> Option<Reading> {
        let open: NodeSet = self.open.values().map(|session| session.client).collect();
        let deleted = Rc::clone(&self.deleted);
        let value = LaneValue::Sessions { open, expired: self.expired, deleted };
        (!open.union(self.expired).is_empty()).then_some((Topic::Sessions(kind), value))
    }
}

#[cfg(test)]
mod tests {
    use view_model::ResourceKind;

    use super::*;

    fn set(nodes: &[u8]) -> NodeSet {
        nodes.iter().copied().map(NodeId).collect()
    }

    #[test]
    fn only_readers_may_hold_together() {
        let resource = Resource { kind: ResourceKind::Lock, name: "lock".into() };
        for (claims, expected) in [
            ([Claim::Waits(None), Claim::Waits(None)], LaneValue::Nobody),
            ([Claim::Waits(None), Claim::Holds], LaneValue::Holder(NodeId(1))),
            ([Claim::Shares, Claim::Shares], LaneValue::Nodes(set(&[0, 1]))),
            ([Claim::Shares, Claim::Holds], LaneValue::Conflict(set(&[0, 1]))),
        ] {
            let claims = (0..).zip(claims).map(|(id, claim)| (NodeId(id), resource.clone(), claim));
            assert_eq!(readings(claims, NodeSet::default())[0].1, expected);
        }
    }

    #[test]
    fn closed_session_has_not_expired() {
        let mut log = SessionLog::default();
        log.update(1, [(7, NodeId(0)), (8, NodeId(1)), (9, NodeId(2))].into_iter());
        log.record_expiry(7, vec!["/a".to_owned()]);
        log.update(2, [(9, NodeId(2))].into_iter());
        // A server that lags does not bring the session back.
        log.update(1, [(7, NodeId(0))].into_iter());
        let (_, value) = log.reading(SessionKind::Session).unwrap();
        let deleted = ["/a".to_owned()].into();
        assert_eq!(value, LaneValue::Sessions { open: set(&[2]), expired: set(&[0]), deleted });
    }
}
