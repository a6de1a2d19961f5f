//! Deleted znodes that the tree still shows: those that the last transaction deleted, and those
//! whose deletion a client is being notified of or is reacting to.

use std::collections::BTreeSet;

use sim::World;
use system_api::Cluster;
use zab::{Entry, Zxid};
use zookeeper::{Change, EventKind, Lifetime, Message, Path, Server, ToClient, TxnBody};

/// How far back in the log to search for the creation of a znode.
const ENTRIES_MAX: u64 = 2_000;

/// A deleted znode.
pub(super) struct Tombstone {
    pub(super) path: Path,
    /// The transaction that created it.
    pub(super) created: Zxid,
    pub(super) lifetime: Lifetime,
    /// The transaction that deleted it, if it is in this server's log.
    pub(super) deleted_at: Option<Zxid>,
}

/// The deleted znodes to show. `notified` lists the deletions that clients are reacting to.
pub(super) fn to_show(
    world: &World<Cluster>,
    shown: &Server,
    mut notified: Vec<Path>,
) -> Vec<Tombstone> {
    for (_, packet) in world.sampled_packets() {
        if let Message::ToClient { packet: ToClient::Notify(event), .. } = packet.message.get()
            && event.kind == EventKind::Deleted
            && !notified.contains(&event.path)
        {
            notified.push(event.path.clone());
        }
    }
    let last = super::log_lookup::txn_at(shown, shown.applied());
    let deletes = |change: &Change| matches!(change, Change::Delete { .. });
    let may_delete = last.is_some_and(|txn| {
        txn.body == TxnBody::CloseSession || txn.body.changes().iter().any(deletes)
    });
    if notified.is_empty() && !may_delete {
        return Vec::new();
    }
    let mut deleted = deleted_in_log(shown);
    let is_shown = |znode: &Tombstone| {
        znode.deleted_at == Some(shown.applied()) || notified.contains(&znode.path)
    };
    deleted.retain(|znode| is_shown(znode) && shown.tree().get(&znode.path).is_none());
    // If a path was created and deleted several times, only the last znode is shown.
    let mut paths = BTreeSet::new();
    deleted.into_iter().rev().filter(|znode| paths.insert(znode.path.clone())).collect()
}

/// Every znode that was created and deleted within the log, in creation order.
fn deleted_in_log(shown: &Server) -> Vec<Tombstone> {
    let log = shown.zab().log();
    let last = zab::index_of(log, shown.applied());
    let first = (log.start() + 1).max(last.saturating_sub(ENTRIES_MAX));
    let mut znodes: Vec<Tombstone> = Vec::new();
    for Entry { zxid, txn } in log.range(first, last) {
        for change in txn.body.changes() {
            match change {
                Change::Create { path, lifetime, .. } => znodes.push(Tombstone {
                    path: path.clone(),
                    created: zxid,
                    lifetime: *lifetime,
                    deleted_at: None,
                }),
                Change::Delete { path } => {
                    mark_deleted(&mut znodes, zxid, |znode| znode.path == *path);
                }
                Change::Set { .. } | Change::Check => {}
            }
        }
        if txn.body == TxnBody::CloseSession {
            mark_deleted(&mut znodes, zxid, |it| it.lifetime == Lifetime::Ephemeral(txn.session));
        }
    }
    znodes.retain(|znode| znode.deleted_at.is_some());
    znodes
}

/// Marks the matching znodes as deleted by this transaction.
fn mark_deleted(znodes: &mut [Tombstone], zxid: Zxid, predicate: impl Fn(&Tombstone) -> bool) {
    for znode in znodes.iter_mut().filter(|znode| znode.deleted_at.is_none() && predicate(znode)) {
        znode.deleted_at = Some(zxid);
    }
}
